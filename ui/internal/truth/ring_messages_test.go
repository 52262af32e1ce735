package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// This file reads the messages and the client of the ring.

var ringCount = regexp.MustCompile(`(\d+) more in flight| \+(\d+) `)

// messageFaults checks that each message in flight is drawn whole or is counted, and that each other label is that of a
// message which has ended.
func (p ringPicture) messageFaults() (all []string) {
	var taken []grid.Rect
	for _, n := range p.v.Nodes {
		taken = append(taken, p.boxOf(n.ID))
	}
	hidden := 0
	for _, m := range p.v.Messages {
		i := slices.IndexFunc(p.f.HitAreas, func(a frame.HitArea) bool { return a.Item.Kind == frame.Message && a.Item.Number == uint64(m.ID) })
		if i < 0 {
			return []string{fmt.Sprintf("#%d cannot be selected", m.ID)}
		}
		place := p.f.HitAreas[i].Rect
		switch {
		case place.Empty():
			hidden++
		case slices.ContainsFunc(taken, func(r grid.Rect) bool { return !r.Intersect(place).Empty() }):
			all = append(all, fmt.Sprintf("#%d covers something", m.ID))
		case !p.isTrueLabel(m.Message, place):
			all = append(all, fmt.Sprintf("#%d %v is drawn as %q", m.ID, m.Message, p.row(place, 0)))
		}
		taken = append(taken, place)
	}
	outside := p.without(taken)
	if counted := countedIn(outside[len(outside)-1]); counted != hidden {
		all = append(all, fmt.Sprintf("%d messages have no place, and %d are counted", hidden, counted))
	}
	return append(all, p.endedFaults(strings.Join(outside, "\n"))...)
}

func countedIn(row string) int {
	match := ringCount.FindStringSubmatch(" " + row + " ")
	if match == nil {
		return 0
	}
	n, _ := strconv.Atoi(match[1] + match[2])
	return n
}

// without returns the rows of the picture, in which some rectangles are blank.
func (p ringPicture) without(blank []grid.Rect) (rows []string) {
	for y, row := range p.rows {
		row = slices.Clone(row)
		for x := range row {
			if slices.ContainsFunc(blank, func(r grid.Rect) bool { return r.Contains(x, y) }) {
				row[x] = ' '
			}
		}
		rows = append(rows, string(row))
	}
	return rows
}

var (
	ringLabel = regexp.MustCompile(`^ (?:(n\d)?([←↖↙]) )?▸?(?:Msg)?(\w+) ?(.*?) ?(?:([→↘↗↑↓])(n\d)?)? $`)
	// directions has the columns and rows to which each sign points.
	directions = map[string][2]int{
		"→": {1, 0}, "↘": {1, 1}, "↓": {0, 1}, "↙": {-1, 1}, "←": {-1, 0}, "↖": {-1, -1}, "↑": {0, -1}, "↗": {1, -1},
		"▶": {1, 0}, "▼": {0, 1}, "◀": {-1, 0}, "▲": {0, -1},
	}
)

func (p ringPicture) isTrueLabel(m *view.Message, place grid.Rect) bool {
	text := p.row(place, 0)
	if place.W == 1 {
		return p.pointsAlong(text, m)
	}
	label := ringLabel.FindStringSubmatch(text)
	if label == nil {
		return false
	}
	receiver, sign := label[1]+label[6], label[2]+label[5]
	isAddressed := receiver == m.To.String() || receiver == "" && len(p.v.Nodes) <= 3
	return isAddressed && "Msg"+label[3] == m.Type.String() && p.carries(m, label[4]) && p.pointsAlong(sign, m)
}

// pointsAlong reports whether a sign does not point against the way from the sender to the receiver. A bent link can begin
// across that way.
func (p ringPicture) pointsAlong(sign string, m *view.Message) bool {
	d, isSign := directions[sign]
	from, to := p.boxOf(m.From), p.boxOf(m.To)
	x, y := d[0]*(to.X-from.X), 2*d[1]*(to.Y-from.Y)
	return isSign && (x > 0 || y > 0 || x+y == 0)
}

// carries reports whether a text is true of a message.
func (p ringPicture) carries(m *view.Message, text string) bool {
	texts := []string{"", fmt.Sprint("commit ", m.Commit), fmt.Sprint(len(m.Entries), " entries")}
	switch {
	case m.Reject:
		texts = []string{"", "no"}
	case m.Snapshot != nil:
		texts = append(texts, fmt.Sprint(m.Snapshot.Term, "/", m.Snapshot.Index))
	case len(m.Entries) == 1 && m.Type.String() == "MsgApp" && len(m.Entries[0].Data) == 0:
		texts = []string{"", fmt.Sprint(m.Entries[0].Term, "/", m.Index+1)}
	case len(m.Entries) == 1:
		return strings.Contains(p.f.Say(view.SayData(&m.Entries[0])), strings.TrimSuffix(text, "…"))
	case strings.HasSuffix(m.Type.String(), "VoteResp"):
		texts = append(texts, "yes")
	}
	return slices.Contains(texts, text) || text == fmt.Sprint("✓ up to ", m.Index)
}

// ringEnded matches a label: its receiver and its sign, its type, its content, and its sign and its receiver.
var ringEnded = regexp.MustCompile(`(?:(n\d)?([←↖↙✗]) )?\b(?:Msg)?((?:App|Vote|PreVote|Heartbeat|Snap|Prop|ReadIndex|Time|Transfer)\w*)` +
	`([,…]?(?: [^ ←↖↙→↘↗↑↓✗\n]+)*)(?: ([→↘↗↑↓✗])(n\d)?)?`)

// endedFaults checks the labels of the messages that are not in flight.
func (p ringPicture) endedFaults(text string) (all []string) {
	for _, label := range ringEnded.FindAllStringSubmatch(text, -1) {
		receiver, sign := label[1], label[2]
		if sign == "" {
			receiver, sign = label[6], label[5]
		}
		e, step := p.lastEvent(func(e *view.Event) bool {
			m, isMessage := e.Subject.(*view.Message)
			if !isMessage || m.Type.String() != "Msg"+label[3] || receiver != "" && receiver != m.To.String() {
				return false
			}
			if sign == "✗" {
				return e.Kind == view.Lost || e.Kind == view.Dropped
			}
			return e.Kind == view.Delivered && p.pointsAlong(sign, m) && p.concerns(m)
		})
		if e == nil || p.f.Tick != nil && step <= p.f.Tick.Before.Step {
			all = append(all, fmt.Sprintf("no such message has ended: %q", label[0]))
		}
	}
	return all
}

// concerns reports whether the picture may still show a message that has arrived.
func (p ringPicture) concerns(m *view.Message) bool {
	return p.f.Tick != nil || m.To == p.f.ReadyNode() || m == p.step(p.at).Message
}

// clientFaults checks that a client is shown exactly if one waits, apart from one that has an answer.
func (p ringPicture) clientFaults() []string {
	waits := slices.ContainsFunc(p.v.Requests, func(r *view.Request) bool { return !r.NoWait })
	saysWaits := p.has("client waits") || p.has("clients wait")
	if saysWaits && !waits {
		return []string{"no client waits"}
	}
	if waits && !p.has("client") && !p.has("204") {
		return []string{"the client is missing"}
	}
	return nil
}
