package ringview

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/ticksummary"
	"raftviz/ui/internal/pane/traffic"
)

// This file chooses the messages to draw, and their places on the links.

// trip is a message in the picture. In the picture of a tick, it stands for all that have crossed a link in one direction.
type trip struct {
	traffic.Trip
	rank rank
	// others has one message for each further kind that has crossed the link in the tick.
	others []*view.Message
	// path leads from the sender to the receiver. It is nil if one of them is not in the ring.
	path ringlayout.Path
	// head is the pixel that the message has reached, and end the one at which its motion ends.
	head, end int
	// hasArrowhead is set once its trail is drawn with a solid arrowhead.
	hasArrowhead bool
	// place is that of its label or its sign, empty if it has got none.
	place grid.Rect
}

// rank orders the trips by their right to a label.
type rank uint8

const (
	chosen  rank = iota // selected by the user, or marked by a lesson
	news                // the caption is about it
	crossed             // it has ended in the shown tick
	waiting             // it is in flight
	routine             // it is a plain heartbeat, or the answer to one
	earlier             // it belongs to a Ready that has ended
	crowded             // it is in flight with many others, and gets only a sign
	silent              // it is a usual answer in a tick, and gets only the head of its arrow
)

// maxLabelled is the most messages in flight with which each gets a label. Heartbeats are the first to lose theirs.
const maxLabelled = 8

// flightShare is the part of its link that a message in flight can cover. So two that meet do not rest in the same place.
const flightShare = 0.9

// shownTrips returns the messages to draw, in the order of their ranks.
func (p *picture) shownTrips() []trip {
	if !p.LessonDetail.HasMessages() {
		return nil
	}
	all := p.appendRecalled(p.appendFlights(p.endedTrips()))
	for i := range all {
		if p.isSelected(&all[i]) || p.isMarked(&all[i]) {
			all[i].rank = chosen
		}
		p.placeTrip(&all[i])
	}
	slices.SortStableFunc(all, func(a, b trip) int { // a short link has fewer places for a label
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(len(a.path), len(b.path)))
	})
	return all
}

// appendFlights appends the messages in flight.
func (p *picture) appendFlights(all []trip) []trip {
	flights, withNews := p.View().Messages, 0
	for _, m := range flights {
		if !m.IsPlainHeartbeat() {
			withNews++
		}
	}
	all = slices.Grow(all, len(flights))
	for _, m := range flights {
		t, rivals := trip{Trip: traffic.Trip{InFlight: m, Fate: traffic.Flying}, rank: waiting}, withNews
		if m.IsPlainHeartbeat() {
			t.rank, rivals = routine, len(flights)
		}
		if rivals > maxLabelled {
			t.rank = crowded
		}
		if p.Tick == nil && len(flights) <= maxSearched && p.isSentNow(t) {
			t.rank = news
		}
		all = append(all, t)
	}
	return all
}

func (p *picture) isSentNow(t trip) bool {
	done, _ := t.Start(p.Frame)
	return done == 0
}

// maxSearched is the most messages in flight that are looked up in the step before. It limits the time for a frame.
const maxSearched = 200

// endedTrips returns the messages that the shown step or tick has ended. It adds the cause of the shown Ready, and those of
// its messages that the network has lost.
func (p *picture) endedTrips() (all []trip) {
	if p.Tick != nil {
		return crossingsOf(p.Tick)
	}
	if p.isStillPage() {
		return nil
	}
	if isRunning := p.Live && p.Playing && !p.Past(); isRunning && p.Timers != nil { // a frame sees only few of its steps
		return crossingsOf(p.Timers())
	}
	for _, t := range traffic.EndedIn(nil, p.Step(p.At)) {
		all = append(all, trip{Trip: t, rank: news})
	}
	if p.ReadyOwner() == nil {
		return all
	}
	ofReady := earlier
	if traffic.IsReadyCurrent(p.Frame) {
		ofReady = news
	}
	if cause := traffic.Cause(p.Frame); cause.Exists() && cause.IsPast(p.Frame) {
		all = append(all, trip{Trip: cause, rank: ofReady})
	}
	for _, step := range p.Ready {
		if step.Step == p.At || step.Links != p.View().Links {
			continue
		}
		for _, t := range traffic.EndedIn(nil, step) {
			if t.Fate == traffic.Lost && !t.IsStale(p.Frame) {
				all = append(all, trip{Trip: t, rank: ofReady})
			}
		}
	}
	return all
}

// crossingsOf returns a trip for each direction of a link in which messages have arrived in a tick, and one for each in
// which messages were lost.
func crossingsOf(tick *ticksummary.Summary) (all []trip) {
	for _, wave := range tick.Waves {
		if wave.Fate == ticksummary.InFlight {
			continue
		}
		for _, peer := range wave.Peers {
			t := crossingOf(wave, peer, tick.After.Step)
			if seemsToCrossCut := t.Fate == traffic.Delivered && !traffic.IsOpen(tick.After.Links, t.From, t.To); !seemsToCrossCut {
				all = addCrossing(all, t)
			}
		}
	}
	for i := range all {
		isAnswered := func(back trip) bool { return back.From == all[i].To && back.To == all[i].From && !isUsualAnswer(back) }
		if isUsualAnswer(all[i]) && slices.ContainsFunc(all, isAnswered) {
			all[i].rank = silent
		} else if all[i].IsPlainHeartbeat() {
			all[i].rank = routine
		}
	}
	return all
}

// crossingOf returns the part of a wave that goes to a peer or comes from it. Only its kind is known.
func crossingOf(wave ticksummary.Wave, peer view.NodeID, step int) trip {
	m := &view.Message{Type: wave.First.Type, Reject: wave.First.Reject, Partial: true, From: wave.Hub, To: peer}
	if wave.IsAnswer {
		m.From, m.To = m.To, m.From
	}
	t := trip{Trip: traffic.Trip{InFlight: view.InFlight{Message: m}, Fate: traffic.Delivered, Ended: step}, rank: crossed}
	if wave.Fate == ticksummary.Lost {
		t.Fate = traffic.Lost
	}
	return t
}

// addCrossing adds a trip, or adds its kind to the one with the same way and fate. A heartbeat or a usual answer is never
// the main message of several.
func addCrossing(all []trip, t trip) []trip {
	i := slices.IndexFunc(all, func(other trip) bool { return other.From == t.From && other.To == t.To && other.Fate == t.Fate })
	if i < 0 {
		return append(all, t)
	}
	first := &all[i]
	if isRoutine(first.Message) && !isRoutine(t.Message) {
		first.Message, t.Message = t.Message, first.Message
	}
	first.others = append(first.others, t.Message)
	return all
}

func isRoutine(m *view.Message) bool {
	return m.IsPlainHeartbeat() || m.Type == raftpb.MsgAppResp && !m.Reject
}

// isUsualAnswer reports whether a trip has only answers that arrive and agree, and no vote.
func isUsualAnswer(t trip) bool {
	return t.Fate == traffic.Delivered && isRoutine(t.Message) && t.Type != raftpb.MsgHeartbeat
}

func (p *picture) isSelected(t *trip) bool {
	return t.Fate == traffic.Flying && p.Focus == frame.MessagesPane && p.Cursors[frame.MessagesPane] == t.Item(p.Frame)
}

// placeTrip sets the path of a trip, and its place there.
func (p *picture) placeTrip(t *trip) {
	from, to := p.indexOf(t.From), p.indexOf(t.To)
	if from < 0 || to < 0 || from == to {
		return
	}
	t.path = p.path(from, to)
	start := 0
	if t.rank != crowded && p.Tick == nil {
		start = t.pixelAt(t.Start(p.Frame))
	}
	switch {
	case t.Fate == traffic.Flying:
		t.end = t.pixelAt(traffic.Progress(t.InFlight, p.View().Tick))
	case t.Fate == traffic.Delivered, t.FoundReceiverDown(p.Frame):
		t.end = len(t.path) - 1
	case start > 0:
		t.end = start
	default:
		t.end = t.path.At(middle)
	}
	t.head = t.end
	if t.rank != crowded && !t.IsPast(p.Frame) {
		t.head = p.Moved(min(start, t.end), t.end)
	}
}

func (t *trip) pixelAt(done, all int) int {
	return t.path.At(flightShare * float64(done) / float64(all))
}

// hasEnded reports whether the message has its fate, and its motion is over.
func (t *trip) hasEnded() bool { return t.Fate != traffic.Flying && t.head == t.end }

// isLost reports whether the message has ended without arriving.
func (t *trip) isLost() bool { return t.hasEnded() && t.Fate != traffic.Delivered }

// countFeatured returns the number of the first trips, whose labels matter more than those of the faults.
func countFeatured(trips []trip) int {
	if i := slices.IndexFunc(trips, func(t trip) bool { return t.rank > news }); i >= 0 {
		return i
	}
	return len(trips)
}
