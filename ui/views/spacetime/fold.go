package spacetime

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// folds says which messages of a range of steps get no arrow of their own. There are two kinds:
//
//   - Rounds of heartbeats that change nothing. One row stands for them, and only the last round has arrows.
//   - Messages with the same way as an earlier one. The arrow of that one has their number.
//
// The zero value folds nothing.
type folds struct {
	// trips has the messages that were sent in the range, in that order. index has their positions by ID.
	trips []trip
	index map[int]int
}

// trip is what became of a message in a range of steps.
type trip struct {
	*view.Message
	// sent and end are steps, sentTick and endTick their ticks. end and endTick are never for a message that is still in
	// flight after the range.
	sent, end, sentTick, endTick int
	lost                         bool
	// folded is set if the message has no arrow. followers is the number of folded messages that its arrow stands for.
	folded    bool
	followers int
}

const (
	// minRounds is the least number of rounds that a row replaces.
	minRounds = 2
	// minSameWay is the least number of messages that share an arrow. Two arrows are easy to read, and their labels differ.
	minSameWay = 3
)

// foldsOf returns the folds of the steps from..to. It folds nothing if some steps can be missing: in a recording, and with
// nodes of other processes. The selected message always keeps its arrow.
func foldsOf(f *frame.Frame, from, to int) folds {
	if f.Unfolded || f.Recorded() || slices.ContainsFunc(f.Step(to).Nodes, func(n *view.Node) bool { return n.Remote }) {
		return folds{}
	}
	keep := -1
	if selected := f.Cursors[frame.SpaceTimePane]; selected.Kind == frame.Message {
		keep = int(selected.Number)
	}
	size := (to - from) / 3 // a message takes at least that many steps, unless it is lost
	fs := folds{trips: make([]trip, 0, size), index: make(map[int]int, size)}
	idleFrom := 0 // the first trip since the last step that was not idle
	for i := from; i <= to; i++ {
		s := f.Step(i)
		idle := isIdle(s)
		if !idle {
			foldRounds(fs.trips[idleFrom:], keep)
		}
		if i == 0 || i > f.Oldest {
			fs.add(s)
		}
		if idle && (i == f.At || i == to) {
			foldRounds(fs.trips[idleFrom:], keep)
		}
		if !idle || i == f.At {
			idleFrom = len(fs.trips)
		}
	}
	fs.foldSameWays(f.At, keep)
	return fs
}

// trip returns the trip of a message, nil if it was not sent in the range.
func (fs *folds) trip(id int) *trip {
	if i, ok := fs.index[id]; ok {
		return &fs.trips[i]
	}
	return nil
}

// hides reports whether a message has no arrow.
func (fs *folds) hides(m *view.Message) bool {
	t := fs.trip(m.ID)
	return t != nil && t.folded
}

// add notes the messages that a step sends, and those that arrive or are lost in it.
func (fs *folds) add(s *view.Step) {
	for _, m := range sentIn(s) {
		fs.index[m.ID] = len(fs.trips)
		fs.trips = append(fs.trips, trip{Message: m, sent: s.View.Step, sentTick: s.Tick, end: never, endTick: never})
	}
	for i := range s.Events {
		e := &s.Events[i]
		lost := e.Kind == view.Lost || e.Kind == view.Dropped
		if m, ok := e.Subject.(*view.Message); ok && (lost || e.Kind == view.Delivered) {
			if t := fs.trip(m.ID); t != nil {
				t.end, t.endTick, t.lost = s.View.Step, s.Tick, lost
			}
		}
	}
}

// isIdle reports whether the diagram has nothing to show of a step but heartbeats.
func isIdle(s *view.Step) bool {
	switch s.Kind {
	case view.KindTick, view.KindTake, view.KindStage:
	case view.KindDeliver:
		if !s.Message.IsPlainHeartbeat() {
			return false
		}
	default:
		return false
	}
	if hasGlyph(s) || slices.ContainsFunc(s.Events, func(e view.Event) bool { return isBanner(&e) }) {
		return false
	}
	return !slices.ContainsFunc(sentIn(s), func(m *view.Message) bool { return !m.IsPlainHeartbeat() })
}

// foldRounds gets the trips that began in a run of idle steps. It folds those of all rounds but the last one. The
// messages of one stage keep their arrows if one of them has not ended, or has the ID keep.
func foldRounds(trips []trip, keep int) {
	first := slices.IndexFunc(trips, func(t trip) bool { return t.Type == raftpb.MsgHeartbeat })
	if first < 0 {
		return
	}
	trips = trips[first:] // earlier answers belong to a round that has arrows
	rounds, lastTick := 0, -1
	for i := range trips {
		if t := &trips[i]; t.Type == raftpb.MsgHeartbeat && t.sentTick != lastTick {
			rounds, lastTick = rounds+1, t.sentTick
		}
	}
	if rounds <= minRounds {
		return
	}
	for len(trips) > 0 && trips[0].sentTick < lastTick {
		n := 1
		for n < len(trips) && trips[n].sent == trips[0].sent {
			n++
		}
		folded := !slices.ContainsFunc(trips[:n], func(t trip) bool { return t.end == never || t.ID == keep })
		for i := range n {
			trips[i].folded = folded
		}
		trips = trips[n:]
	}
}

// way is what the messages of one arrow have in common. They are also on the same sides of the shown step, so that no
// arrow says that a message has arrived which is still in flight.
type way struct {
	from, to                  view.NodeID
	kind                      raftpb.MessageType
	term                      uint64
	sentTick, endTick         int
	reject, sentLate, endLate bool
}

// foldSameWays folds each message that follows another one on the same way while that one is in flight. at is the shown
// step, and keep the ID of a message that must not be folded.
func (fs *folds) foldSameWays(at, keep int) {
	heads := make(map[way]int, len(fs.trips)) // the positions of the last messages with arrows
	headOf := make([]int, len(fs.trips))
	for i := range fs.trips {
		t := &fs.trips[i]
		headOf[i] = i
		if t.folded || t.lost || t.IsPlainHeartbeat() {
			continue
		}
		w := way{t.From, t.To, t.Type, t.Term, t.sentTick, t.endTick, t.Reject, t.sent > at, t.end > at}
		head, ok := heads[w]
		switch follows := ok && t.sent < fs.trips[head].end && t.end >= fs.trips[head].end; {
		case !follows:
			heads[w] = i
		case t.ID != keep:
			headOf[i] = head
			fs.trips[head].followers++
		}
	}
	for i, head := range headOf {
		if head != i {
			fs.trips[i].folded = fs.trips[head].followers+1 >= minSameWay
		}
	}
}

// followers returns the number of folded messages that the arrow of a message stands for.
func (fs *folds) followers(m *view.Message) int {
	if t := fs.trip(m.ID); t != nil && t.followers+1 >= minSameWay {
		return t.followers
	}
	return 0
}
