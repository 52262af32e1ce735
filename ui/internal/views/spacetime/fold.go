package spacetime

import (
	"slices"
	"time"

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
	// early has the messages that ended before any step sent them. The steps of another process can be late.
	early []trip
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

// mayFold reports whether the diagram of a frame has folds. Log files get none, because they lack most steps.
func mayFold(f *frame.Frame) bool { return !f.Unfolded && (!f.Recorded() || f.Unknown().Foreign()) }

// foldsOf returns the folds of the steps from..to. The selected message always keeps its arrow.
func foldsOf(f *frame.Frame, from, to int, jumps []jump) folds {
	if !mayFold(f) {
		return folds{}
	}
	keep := -1
	if selected := f.Cursors[frame.SpaceTimePane]; selected.Kind == frame.Message {
		keep = int(selected.Number)
	}
	secondHand := f.Recorded() || f.Step(to).View.HasRemote()
	size := (to - from - unreadIn(jumps)) / 3 // a message takes at least that many steps, unless it is lost
	fs := folds{trips: make([]trip, 0, size), index: make(map[int]int, size)}
	idleFrom := 0 // the first trip since the last step that was not idle
	for i := range stepsWithout(from, to, jumps, func(j jump) span { return j.unread }) {
		s := f.Step(i)
		idle := isIdle(s) && (!secondHand || isComplete(s, f.Step(max(i-1, from))))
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
	if !secondHand { // the ticks of such steps do not say how long a message took
		fs.foldSameWays(f.At, keep)
	}
	return fs
}

// isComplete reports whether a step of a recording or of a cluster with other processes has everything that happened since
// the step before it. This is not known while a node is unobserved, or after a long time without steps.
func isComplete(s, before *view.Step) bool {
	paused := time.Duration(s.Time()-before.Time()) >= longPause
	return !paused && !slices.ContainsFunc(s.Nodes, (*view.Node).Unobserved)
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

// hidesAsRound reports whether a message is a heartbeat of a folded round. The heartbeats for reads can only share an arrow.
func (fs *folds) hidesAsRound(m *view.Message) bool {
	return m.Type == raftpb.MsgHeartbeat && m.IsPlainHeartbeat() && fs.hides(m)
}

// add notes the messages that a step sends, and those that arrive or are lost in it.
func (fs *folds) add(s *view.Step) {
	for _, m := range sentIn(s) {
		t := trip{Message: m, end: never, endTick: never}
		if i := slices.IndexFunc(fs.early, func(t trip) bool { return t.ID == m.ID }); i >= 0 {
			t = fs.early[i]
			fs.early = slices.Delete(fs.early, i, i+1)
		}
		t.sent, t.sentTick = s.View.Step, s.Tick
		fs.index[m.ID] = len(fs.trips)
		fs.trips = append(fs.trips, t)
	}
	for i := range s.Events {
		e := &s.Events[i]
		lost := e.Kind == view.Lost || e.Kind == view.Dropped
		m := e.Message()
		if m == nil || !lost && e.Kind != view.Delivered {
			continue
		}
		if t := fs.trip(m.ID); t != nil {
			t.end, t.endTick, t.lost = s.View.Step, s.Tick, lost
		} else if sender := s.View.Node(m.From); sender != nil && sender.Watched {
			fs.early = append(fs.early, trip{Message: m, end: s.View.Step, endTick: s.Tick, lost: lost})
		}
	}
}

// isIdle reports whether the diagram has nothing to show of a step but heartbeats.
func isIdle(s *view.Step) bool {
	switch s.Kind {
	case view.KindTick, view.KindTake, view.KindStage, view.KindResponses:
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
	rounds, lastBegins := countRounds(trips)
	if rounds <= minRounds {
		return
	}
	for len(trips) > 0 && trips[0].sent < lastBegins {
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

// countRounds returns the number of rounds in trips that begin with a heartbeat, and the step in which the last one
// begins. A round begins whenever the link of the first heartbeat has another one. Ticks would not do, because a
// recording has none.
func countRounds(trips []trip) (rounds, lastBegins int) {
	first := trips[0].Message
	lastBegins = -1
	for i := range trips {
		t := &trips[i]
		repeats := t.Type == raftpb.MsgHeartbeat && t.From == first.From && t.To == first.To
		if repeats && t.sent != lastBegins {
			rounds, lastBegins = rounds+1, t.sent
		}
	}
	return rounds, lastBegins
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
	heads := map[way]int{} // the positions of the last messages with arrows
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
