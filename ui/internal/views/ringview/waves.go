package ringview

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file has the rows of the list for the messages.

// wave is a row of the list: equal requests of one node, or equal answers to one node.
type wave struct {
	*trip
	// peers has the other end of each message.
	peers []view.NodeID
	// count is the number of its messages, and newsCount that of their news.
	count, newsCount int
}

// ends returns the node that the messages of a wave share, and the other end of this one.
func (t *trip) ends() (hub, peer view.NodeID) {
	if isAnswer(t.Message) {
		return t.To, t.From
	}
	return t.From, t.To
}

// accepts reports whether the row of a wave is also true of another message. That can be one to a peer of the row.
func (w *wave) accepts(t *trip, tick int) bool {
	if w.Type != t.Type || w.Fate != t.Fate || w.ticksLeft(tick) != t.ticksLeft(tick) {
		return false
	}
	ownHub, _ := w.ends()
	hub, _ := t.ends()
	return hub == ownHub && hasSameContent(w.Message, t.Message)
}

func hasSameContent(a, b *view.Message) bool {
	numbers := func(m *view.Message) [6]uint64 {
		return [...]uint64{m.Term, m.LogTerm, m.Index, m.Commit, m.RejectHint, uint64(len(m.Entries))}
	}
	if numbers(a) != numbers(b) || a.Reject != b.Reject || a.Partial != b.Partial || a.Snapshot != b.Snapshot {
		return false
	}
	return len(a.Entries) == 0 || slices.Equal(a.Entries[0].Data, b.Entries[0].Data)
}

// ticksLeft returns the ticks until a message is due, 0 if it is due or if that is unknown.
func (t *trip) ticksLeft(tick int) int {
	if !t.isFlying() || t.Due == view.OnWire {
		return 0
	}
	return max(int(t.Due)-tick, 0)
}

// isUrgent reports whether a message gets a row before the notes get theirs.
func (t *trip) isUrgent() bool {
	isRareNews := t.isRare && t.rank != earlier
	return t.isFlying() || t.isCause || t.rank == chosen || isRareNews
}

const lastTurn = 2

// turnOf says when a message gets its row: 0 is first. One that an earlier step has delivered waits for those in flight,
// except for heartbeats.
func (p *picture) turnOf(t *trip) int {
	switch {
	case p.hasFlightsAfterTick() && (t.isNamed || t.news != nil) && !t.isFlying():
		return 1
	case p.hasFlightsAfterTick() && t.rank == routine, !t.isUrgent():
		return lastTurn
	case t.rank == routine, t.Fate == traffic.Delivered && t.rank != chosen && t.IsPast(p.Frame):
		return 1
	}
	return 0
}

// hasFlightsAfterTick reports whether the picture is that of a tick whose messages take time. Most of them are then routine.
func (p *picture) hasFlightsAfterTick() bool {
	return p.Tick != nil && (len(p.View().Messages) > 0 || slices.ContainsFunc(p.trips, func(t trip) bool { return t.crossesCut }))
}

// findWaves returns at most count waves, the most important first. The selected message has its own.
func (p *picture) findWaves(count int) (waves []wave) {
	tick := p.View().Tick
	for turn := range lastTurn + 1 {
		for i := range p.trips {
			t := &p.trips[i]
			if t.isQuiet || p.turnOf(t) != turn {
				continue
			}
			_, peer := t.ends()
			isAlike := func(w wave) bool { return w.accepts(t, tick) && !p.isSelected(w.trip) && p.haveSameMarks(w.trip, t) }
			k := slices.IndexFunc(waves, func(w wave) bool { return isAlike(w) && !slices.Contains(w.peers, peer) })
			switch {
			case k >= 0 && !p.isSelected(t):
				waves[k].peers = append(waves[k].peers, peer)
				waves[k].count += 1 + t.repeats
				waves[k].newsCount += len(t.news)
			case p.Tick != nil && t.rank != chosen && slices.ContainsFunc(waves, isAlike): // the title counts a twin
			case len(waves) < count:
				waves = append(waves, wave{t, []view.NodeID{peer}, 1 + t.repeats, len(t.news)})
			}
		}
	}
	return waves
}

// countNeeded returns how many of the first waves come before the stores and a lost put. These are the urgent ones, that of the
// shown step, and at least one. A lost heartbeat can wait, because its lane shows it in each tick.
func (p *picture) countNeeded(waves []wave) int {
	for i, w := range slices.Backward(waves) {
		isRoutine := w.isLost() && w.IsPlainHeartbeat() && w.rank != chosen || p.Tick != nil && w.rank == routine
		isOfStep := p.Tick == nil && w.Ended == p.At
		if isOfStep || w.isUrgent() && !isRoutine {
			return i + 1
		}
	}
	return 1
}

// sortByTime puts the messages that have ended first, in the order in which they have, and then the oldest in flight.
func sortByTime(waves []wave) {
	end := func(w wave) int {
		if w.isFlying() {
			return math.MaxInt
		}
		return w.Ended
	}
	slices.SortStableFunc(waves, func(a, b wave) int {
		return cmp.Or(cmp.Compare(end(a), end(b)), cmp.Compare(a.sequence, b.sequence), cmp.Compare(a.ID, b.ID))
	})
}

// formatNodes returns "n1 n2", or "n1 n3…n7" for many nodes without names of their own.
func (p *picture) formatNodes(ids []view.NodeID) string {
	const few = 3
	return p.notation.Nodes(ids, len(ids) > few)
}

func (p *picture) formatRoute(w wave) string {
	peers := p.formatNodes(slices.Sorted(slices.Values(w.peers)))
	if isAnswer(w.Message) {
		return peers + " → " + p.Node(w.To)
	}
	return p.Node(w.From) + " → " + peers
}

// fateOf returns what has become of a message, or when it is due.
func (p *picture) fateOf(t *trip) paint.Piece {
	switch left := t.ticksLeft(p.View().Tick); {
	case t.isLost():
		return paint.In(paint.LossStyle(p.View(), t.Message), " · "+p.Say(t.Fate.Word())+p.formatOldTick(t))
	case !t.isFlying():
		return paint.Label(" · " + p.T("arrived") + p.formatOldTick(t))
	case left > 0:
		return paint.Label(" · " + p.Plural(left, "in 1 tick", "in %d ticks"))
	}
	return paint.Piece{}
}

// formatOldTick names the tick in which a message has ended. It returns "" for the shown tick.
func (p *picture) formatOldTick(t *trip) string {
	if !p.isOfEarlierTick(t) {
		return ""
	}
	return " " + p.F("in tick %d", p.Step(t.Ended).Tick)
}

// isOfEarlierTick reports whether a message has ended before the shown tick. The text of a lesson can be about such a one, and
// a live cluster ticks all the time.
func (p *picture) isOfEarlierTick(t *trip) bool {
	hasOwnTime := t.isFlying() || p.Tick != nil || p.Live || p.isMarked(t)
	return !hasOwnTime && t.Ended >= p.Oldest && p.Step(t.Ended).Tick < p.View().Tick
}

// drawWave draws a row of the list. The type of the messages begins in column x, if the route leaves room for that.
func (p *picture) drawWave(c grid.Canvas, x int, w wave) {
	style, kind, fate := paint.Text, paint.In(colorOf(w.Message), w.Type.String()), p.fateOf(w.trip)
	if !w.isFlying() {
		style, kind.Style = paint.Dim, paint.Dim
	} else if kind.Style == paint.Heartbeat {
		kind.Style = paint.Text
	}
	var details []string
	switch plain := p.lessonWords(w.trip); {
	case plain != "":
		kind.Text = plain
	case p.hasPlainWords() && !w.Reject && w.Snapshot == nil:
		details = notate.Payload(p.Frame, w.Message)
	default:
		details = notate.Values(p.Frame, w.Message)
	}
	least := c.Text(1, 0, style, p.formatRoute(w)) + 1
	x = max(x, least)
	room := c.W() - x - grid.Width(kind.Text+fate.Text)
	if lack := min(measureLeastDetail(w.Message)-room, x-least); lack > 0 { // the name or the hint comes before the alignment
		x, room = x-lack, room+lack
	}
	if n := len(details); n > 0 && room == grid.Width(details[n-1]) && x > least+1 { // it lacks only its blank
		x, room = x-1, room+1
	}
	if room < 0 || details != nil && room < measureLeastDetail(w.Message) {
		kind.Text = strings.TrimPrefix(kind.Text, "Msg")
		x = max(min(x, c.W()-grid.Width(kind.Text+fate.Text)), least)
		room = c.W() - x - grid.Width(kind.Text+fate.Text)
	}
	detail := strings.TrimRight(" "+grid.Fit(max(room-1, 0), append(details, "")...), " ")
	end := paint.Write(c, x, 0, c.W()-grid.Width(fate.Text), kind, paint.In(style, detail))
	c.Text(end, 0, fate.Style, fate.Text)
	place := grid.Rect{X: x, W: end - x, H: 1}
	p.locateTrip(c, grid.Rect{W: c.W(), H: 1}, w.trip)
	if !w.isFlying() {
		return
	}
	p.HitClickOnly(frame.MessagesPane, c, place, w.Item(p.Frame))
	if p.isSelected(w.trip) {
		c.Text(0, 0, paint.AccentStrong, "▸")
		c.Select()
	}
}

// measureLeastDetail returns the room for which a row shortens the name of its message: a refusal keeps its sign and its hint.
func measureLeastDetail(m *view.Message) int {
	switch {
	case !m.Reject:
		return 0
	case m.Type == raftpb.MsgAppResp:
		return len(" x hint 2/12")
	}
	return len(" x")
}
