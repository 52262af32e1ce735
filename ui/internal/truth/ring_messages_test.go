package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file reads the messages and the clients of the ring.

var (
	ringCount = regexp.MustCompile(`^.. (?:Network · )?(\d+) in flight.*?(?: (?:(\d+) more)?(?:, )?(?:(\d+) (?:routine|heartbeats and repeats|heartbeat or repeat))? ──)?$`)
	ringWave  = regexp.MustCompile(`^.(` + ringNodes + `) → (` + ringNodes + `) +(?:Msg)?(\w+…?) ?(.*?) ?(?:· (arrived|lost|dropped|in (\d+) ticks?)(?: in tick \d+)?)? *$`)
)

// listFaults checks that each message in flight is listed once or is counted, and that each other row has messages that
// have ended.
func (p ringPicture) listFaults() (all []string) {
	unlisted := slices.Clone(p.v.Messages)
	for y := range p.plan.List.H {
		row := ringWave.FindStringSubmatch(p.row(p.plan.List, y))
		if row == nil {
			continue
		}
		for _, from := range parseRingNodes(row[1]) {
			for _, to := range parseRingNodes(row[2]) {
				if !p.takeListed(&unlisted, view.Link{From: from, To: to}, row) {
					all = append(all, fmt.Sprintf("%v→%v has no such message: %q", from, to, row[0]))
				}
			}
		}
	}
	title := ringCount.FindStringSubmatch(p.row(p.plan.List, 0))
	if title == nil && len(p.v.Messages) == 0 { // an empty list has no title
		return all
	}
	if title == nil {
		return append(all, fmt.Sprintf("%d messages are in flight, and the list has no title", len(p.v.Messages)))
	}
	if news := slices.DeleteFunc(slices.Clone(unlisted), p.isRoutine); len(news) > int(parseIndex(title[2])) {
		all = append(all, fmt.Sprintf("%v has no row, and is not routine: %q", news[0].Message, title[0]))
	}
	return append(all, p.countFaults(title, len(unlisted))...)
}

// isRoutine reports whether a message is a heartbeat, or has nothing that its receiver lacks or gets from an older message.
func (p ringPicture) isRoutine(m view.InFlight) bool {
	to := p.v.Node(m.To)
	switch m.Type {
	case raftpb.MsgHeartbeat, raftpb.MsgHeartbeatResp:
		return true
	case raftpb.MsgApp:
		lacks := func(e raftpb.Entry) bool { return to.Log.Term(e.Index) != e.Term && e.Index > to.Log.Compacted }
		return isUp(to) && m.Commit <= to.Commit && !slices.ContainsFunc(m.Entries, lacks)
	case raftpb.MsgAppResp:
		hasProgress := isUp(to) && progressOf(to, m.From) != nil
		return hasProgress && !m.Reject && m.Index <= progressOf(to, m.From).Match || slices.ContainsFunc(p.v.Messages, func(o view.InFlight) bool {
			return o.ID != m.ID && o.Type == m.Type && o.From == m.From && o.To == m.To && o.Index == m.Index && o.Reject == m.Reject
		})
	}
	return false
}

// takeListed reports whether a link has the message of a row. It removes one that is in flight from a list.
func (p ringPicture) takeListed(unlisted *[]view.InFlight, link view.Link, row []string) bool {
	matches := func(m *view.Message) bool {
		kind, isCut := strings.CutSuffix("Msg"+row[3], "…")
		hasType := m.Type.String() == kind || isCut && strings.HasPrefix(m.Type.String(), kind)
		return m.From == link.From && m.To == link.To && hasType && p.carries(m, row[4])
	}
	if fate := row[5]; fate != "" && row[6] == "" {
		e, _ := p.lastEvent(func(e *view.Event) bool {
			m := e.Message()
			hasFate := e.Kind == view.Delivered && fate == "arrived" || (e.Kind == view.Lost || e.Kind == view.Dropped) && fate != "arrived"
			return m != nil && hasFate && matches(m)
		})
		return e != nil
	}
	i := slices.IndexFunc(*unlisted, func(m view.InFlight) bool {
		return max(int(m.Due)-p.v.Tick, 0) == int(parseIndex(row[6])) && matches(m.Message)
	})
	if i >= 0 {
		*unlisted = slices.Delete(*unlisted, i, i+1)
	}
	return i >= 0
}

// carries reports whether a text has only phrases that are true of a message.
func (p ringPicture) carries(m *view.Message, text string) bool {
	text = " " + strings.ReplaceAll(text, ", ", " , ") + " "
	for _, phrase := range phrasesOf(m) {
		text = strings.Replace(text, " "+phrase+" ", " ", 1)
	}
	text = strings.ReplaceAll(strings.Trim(text, " ,"), " , ", ", ")
	switch {
	case text == "":
		return true
	case m.Snapshot != nil:
		return findSnapshotFault(text, m.Snapshot) == ""
	case len(m.LogEntries()) == 1 && p.hasContent(&m.Entries[0], text):
		return true
	}
	return len(m.LogEntries()) > 0 && findEntriesFault(text, m.Entries, nil) == ""
}

func phrasesOf(m *view.Message) []string {
	before, name := fmt.Sprint(m.LogTerm, "/", m.Index), m.Type.String()
	all := []string{fmt.Sprint("commit ", m.Commit), fmt.Sprint("term ", m.Term), name, strings.TrimPrefix(name, "Msg")}
	all = append(all, map[raftpb.MessageType][]string{
		raftpb.MsgVote: {"last entry " + before, "last " + before}, raftpb.MsgPreVote: {"Pre", "last entry " + before, "last " + before},
		raftpb.MsgHeartbeat:  {"Hb"},
		raftpb.MsgTimeoutNow: {"Now"}, raftpb.MsgTransferLeader: {"Lead"}, raftpb.MsgReadIndex: {"Read"},
	}[m.Type]...)
	switch {
	case m.Reject:
		hint := strings.TrimPrefix(fmt.Sprint(m.LogTerm, "/", m.RejectHint), "0/")
		return append(all, fmt.Sprint("no match at ", m.Index), fmt.Sprint("rejected at ", m.Index), "hint "+hint, "✗", "rejected", strings.TrimSuffix(name[len("Msg"):], "Resp"))
	case strings.HasSuffix(name, "VoteResp"):
		return append(all, "✓", "granted")
	case strings.HasSuffix(name, "Resp"):
		return append(all, fmt.Sprint("✓ ", m.Index), "✓", "●", fmt.Sprint("up to ", m.Index))
	case len(m.Entries) == 0:
		return append(all, "●", "no entries", "after "+before)
	}
	return append(all, "●", "after "+before, fmt.Sprint(len(m.Entries), " entries"))
}

// directions has the columns and rows to which each sign points.
var directions = map[rune][2]int{
	'▶': {1, 0}, '▼': {0, 1}, '◀': {-1, 0}, '▲': {0, -1},
}

// laneFaults checks that each message can be selected, and that the words on the lanes are whole and true. Each direction
// must be drawn, as long as there are no more than one broadcast has, and no lane that it could touch. Beyond that, listFaults
// finds a missing one.
func (p ringPicture) laneFaults() (all []string) {
	taken, isDrawn := slices.Clone(p.plan.Boxes), map[view.Link]bool{}
	for _, m := range p.v.Messages {
		i := slices.IndexFunc(p.f.HitAreas, func(a frame.HitArea) bool {
			return a.Item.Kind == frame.Message && a.Item.Number == uint64(m.ID) && !a.ClickOnly
		})
		if i < 0 {
			return []string{fmt.Sprintf("#%d cannot be selected", m.ID)}
		}
		place, link := p.f.HitAreas[i].Rect, view.Link{From: m.From, To: m.To}
		isDrawn[link] = isDrawn[link] || !place.Empty() || isCut(p.v, m.From, m.To) || p.v.Node(m.To) == nil
		switch {
		case place.Empty():
			continue
		case slices.ContainsFunc(taken, func(r grid.Rect) bool { return !r.Intersect(place).Empty() }):
			all = append(all, fmt.Sprintf("#%d covers something", m.ID))
		case !p.plan.HasRays() && !isCut(p.v, m.From, m.To) && !p.hasHeadAt(m.To):
			all = append(all, fmt.Sprintf("no head points at the receiver of #%d", m.ID))
		case !p.isTrueWord(m.Message, place):
			all = append(all, fmt.Sprintf("#%d %v is drawn as %q", m.ID, m.Message, p.row(place, 0)))
		}
		taken = append(taken, place)
	}
	canTouch := !p.plan.HasRays() && p.hasLane()
	for link, ok := range isDrawn {
		if !ok && len(isDrawn) < len(p.v.Nodes) && !canTouch {
			all = append(all, fmt.Sprintf("%v has no lane", link))
		}
	}
	return all
}

// hasLane reports whether the ring has the head or the cross of any message.
func (p ringPicture) hasLane() bool {
	for y := range p.plan.Area.H {
		if strings.ContainsAny(p.row(p.plan.Area, y), "▶◀▲▼▷◁△▽╳") {
			return true
		}
	}
	return false
}

// hasHeadAt reports whether a filled head touches the box of a node, and points at it. A cross can have its cell.
func (p ringPicture) hasHeadAt(id view.NodeID) bool {
	box := p.boxOf(id)
	around := grid.Rect{X: box.X - 1, Y: box.Y - 1, W: box.W + 2, H: box.H + 2}.Intersect(p.plan.Area)
	for y := around.Y; y < around.Bottom(); y++ {
		for x := around.X; x < around.Right(); x++ {
			if d, isHead := directions[p.rows[y][x]]; isHead && box.Contains(x+d[0], y+d[1]) || p.rows[y][x] == '╳' {
				return true
			}
		}
	}
	return false
}

// wallFaults checks that a wall between corners has no gap: it stands between two nodes just if no message can pass, also
// by way of other nodes.
func (p ringPicture) wallFaults() (all []string) {
	if p.plan.HasRays() || !strings.ContainsAny(p.panePicture.String(), "═║") {
		return nil
	}
	isMember := func(n *view.Node) bool { return n.Up || !n.Removed }
	for _, n := range p.v.Nodes {
		reached, isAlone := map[[2]int]bool{}, true
		p.flood(reached, p.boxOf(n.ID).X, p.boxOf(n.ID).Y)
		isBeyond := func(other *view.Node) bool { return !reached[[2]int{p.boxOf(other.ID).X, p.boxOf(other.ID).Y}] }
		for _, other := range p.v.Nodes {
			isLinked := other != n && isMember(n) && isMember(other) && !(isCut(p.v, n.ID, other.ID) && isCut(p.v, other.ID, n.ID))
			if isLinked && isBeyond(other) {
				all = append(all, fmt.Sprintf("the wall stands between %v and %v", n.ID, other.ID))
			}
			isAlone = isAlone && !isLinked
		}
		leaks := func(other *view.Node) bool { return other != n && isMember(other) && !isBeyond(other) }
		if !slices.ContainsFunc(p.v.Nodes, isBeyond) || isAlone && isMember(n) && slices.ContainsFunc(p.v.Nodes, leaks) {
			all = append(all, fmt.Sprintf("the wall around %v has a gap", n.ID))
		}
	}
	return all
}

// flood notes the cells of the ring that no wall separates from a cell. A cross or a head can stand on a wall.
func (p ringPicture) flood(reached map[[2]int]bool, x, y int) {
	if !p.plan.Area.Contains(x, y) || reached[[2]int{x, y}] || strings.ContainsRune("═║╔╗╚╝╠╣╦╩╬╳▶◀▲▼▷◁△▽", p.rows[y][x]) || p.crossesWall(x, y) {
		return
	}
	reached[[2]int{x, y}] = true
	for _, d := range directions {
		p.flood(reached, x+d[0], y+d[1])
	}
}

// crossesWall reports whether a cell has a lane in place of the wall: a piece of the wall leads straight into it.
func (p ringPicture) crossesWall(x, y int) bool {
	leadsBack := map[[2]int]string{{-1, 0}: "═╔╚╠╦╩╬", {1, 0}: "═╗╝╣╦╩╬", {0, -1}: "║╔╗╠╣╦╬", {0, 1}: "║╚╝╠╣╩╬"}
	for d, walls := range leadsBack {
		for i := 0; p.plan.Area.Contains(x+i*d[0], y+i*d[1]); i++ {
			sign := p.rows[y+i*d[1]][x+i*d[0]]
			if strings.ContainsRune(walls, sign) {
				return true
			}
			if !strings.ContainsRune("─│╭╮╰╯╳▶◀▲▼▷◁△▽", sign) {
				break
			}
		}
	}
	return false
}

// isTrueWord checks the text of a message, and that its arrow does not point away from its receiver.
func (p ringPicture) isTrueWord(m *view.Message, place grid.Rect) bool {
	text, from, to := p.row(place, 0), p.boxOf(m.From), p.boxOf(m.To)
	if place.W == 1 {
		from = place
	}
	for sign, d := range directions {
		if strings.ContainsRune(text, sign) && d[0]*(to.X-from.X)+2*d[1]*(to.Y-from.Y) > 0 {
			text = strings.Replace(text, string(sign), "", 1)
		}
	}
	hasShape := place.W == 1 || strings.HasPrefix(text, "(") == strings.HasSuffix(m.Type.String(), "Resp")
	if strings.HasPrefix(text, "(") {
		text = strings.Trim(text, "() ")
	}
	if isSimple := p.f.Level == ringlayout.WithoutNumbers; isSimple && p.meansInSimpleWords(m, strings.TrimSpace(text)) {
		return hasShape
	}
	return hasShape && p.carries(m, strings.TrimSpace(text))
}

var ringClient = regexp.MustCompile(`client at (n\d+) +(waits for|has its answer: ✓ put) (\w+=\w+)[ ,]`)

// clientFaults checks that a client is shown if one waits, and the puts that the list names.
func (p ringPicture) clientFaults() (all []string) {
	waits := slices.ContainsFunc(p.v.Requests, func(r *view.Request) bool { return !r.NoWait })
	if p.has("client waits") && !waits || waits && !strings.Contains(p.words(p.plan.List), "client") && !p.mayOmitClients() {
		all = append(all, fmt.Sprint("a client waits: ", waits))
	}
	for _, row := range ringClient.FindAllStringSubmatch(p.words(p.plan.List), -1) {
		isIt := func(r *view.Request) bool { return r.Node.String() == row[1] && r.Key+"="+r.Value == row[3] }
		isTrue := slices.ContainsFunc(p.v.Requests, isIt)
		if row[2] != "waits for" {
			answer, _ := p.lastEvent(func(e *view.Event) bool {
				r := e.Request()
				return r != nil && e.Kind == view.Acknowledged && isIt(r)
			})
			isTrue = answer != nil
		}
		if !isTrue {
			all = append(all, "no such client: "+row[0])
		}
	}
	return all
}
