package ringview

import (
	"cmp"
	"math"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/traffic"
)

// This file chooses the messages to draw.

// trip is a message in the picture. In the picture of a tick, it stands for all of its kind on one lane.
type trip struct {
	traffic.Trip
	rank rank
	// importance and isRare are the results of Notation.Rank.
	importance int
	isRare     bool
	// isCause is set if the shown step has delivered the message, or if it has caused the shown Ready.
	isCause bool
	// isNamed is set for a heartbeat that the caption is about. crossesCut is set if it has arrived over a link that is cut now.
	isNamed, crossesCut bool
	// news are those of its messages that are neither heartbeats nor repeats. Only the picture of a tick has them.
	news []*view.Message
	// isQuiet is set if it gets no word and no row. isOutdated is set for a heartbeat whose sender no longer leads.
	isQuiet, isOutdated bool
	// place is that of its word or its sign on the lane, empty if it has none.
	place grid.Rect
	// sequence orders the trips of a tick by their first messages. repeats counts the further messages of its kind in that
	// tick, on the first of their lanes.
	sequence, repeats int
}

// rank orders the trips by their right to a word, and to a row of the list.
type rank uint8

const (
	chosen  rank = iota // selected by the user, or marked by a lesson
	news                // the caption is about it
	waiting             // it is in flight
	crossed             // it has ended in the shown tick
	routine             // it is a plain heartbeat or the answer to one, or it repeats what its receiver knows after a tick
	earlier             // it was lost, and its Ready has ended
	silent              // it is a usual answer in a tick, and has only a head in a large ring
)

// shownTrips returns the messages to draw, in the order of their ranks.
func (p *picture) shownTrips() []trip {
	if !p.LessonDetail.HasMessages() {
		return nil
	}
	all := p.appendRecalled(p.appendFlights(p.endedTrips()))
	for i := range all {
		t := &all[i]
		if p.isSelected(t) || p.isMarked(t) {
			t.rank = chosen
		}
		isMinorLoss := t.IsPlainHeartbeat() && p.Tick != nil && len(p.View().Messages) > 0 // the caption tells of those that get through
		t.importance, t.isRare = p.notation.Rank(t.Message, t.isLost() && !isMinorLoss, t.rank == news)
		if t.isCause || t.isNamed && t.isFlying() {
			t.importance = math.MinInt
		}
	}
	if p.trips = all; p.hasFlightsAfterTick() {
		p.quieten(all)
	}
	slices.SortStableFunc(all, func(a, b trip) int {
		return cmp.Or(cmp.Compare(a.order(), b.order()), cmp.Compare(a.importance, b.importance))
	})
	return all
}

// order is the rank, but a rare message of the present comes with the news.
func (t *trip) order() rank {
	if t.isRare && t.rank != earlier {
		return min(t.rank, news)
	}
	return t.rank
}

// appendFlights appends the messages in flight.
func (p *picture) appendFlights(all []trip) []trip {
	flights := p.View().Messages
	all = slices.Grow(all, len(flights))
	namesHeartbeats := slices.ContainsFunc(all, func(t trip) bool { return t.isNamed && t.Type == raftpb.MsgHeartbeat })
	for i, m := range flights {
		isTwin := func(o view.InFlight) bool {
			return o.From == m.From && o.To == m.To && o.Type == m.Type && m.Type == raftpb.MsgAppResp && hasSameContent(o.Message, m.Message)
		}
		t := trip{Trip: traffic.Trip{InFlight: m, Fate: traffic.Flying}, rank: waiting}
		if m.IsPlainHeartbeat() || p.Tick != nil && (ticksummary.IsRepeat(p.View(), m.Message) || slices.ContainsFunc(flights[max(i-maxSearched, 0):i], isTwin)) {
			t.rank, t.isNamed = routine, namesHeartbeats && m.Type == raftpb.MsgHeartbeat
		} else if p.Tick != nil {
			t.news = []*view.Message{m.Message}
		} else if len(flights) <= maxSearched && (p.isSentNow(t) || p.isOfCurrentReady(t)) {
			t.rank = news
		}
		all = append(all, t)
	}
	return all
}

// quieten takes the words and the rows from the routine messages of a tick that has news, and from the last heartbeats of a
// leader that has stepped down. An entry that has arrived gets its name.
func (p *picture) quieten(all []trip) {
	hasNews := len(p.Tick.News()) > 0 || slices.ContainsFunc(all, func(t trip) bool { return t.news != nil })
	for i := range all {
		t := &all[i]
		if t.Fate == traffic.Delivered && len(t.news) == 1 && len(t.news[0].LogEntries()) > 0 {
			t.Message, t.rank = t.news[0], min(t.rank, news)
		}
		from := p.View().Node(t.From)
		t.isOutdated = t.Type == raftpb.MsgHeartbeat && from != nil && from.Up && from.Role != view.Leader
		isRoutine := t.news == nil && (hasNews && (!t.isNamed || t.isFlying()) || t.isOutdated)
		t.isQuiet = isRoutine && t.rank != chosen && p.Focus != frame.MessagesPane && !p.Unfolded
	}
}

func (p *picture) isOfCurrentReady(t trip) bool {
	if t.From != p.ReadyNode() || p.ReadyOwner() == nil || !traffic.IsReadyCurrent(p.Frame) {
		return false
	}
	rd := p.ShownReady()
	return rd != nil && slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.ID == t.ID })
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
	if p.Tick != nil && !p.isBeforePage() {
		return crossingsOf(p.Tick)
	}
	if p.isStillPage() {
		return nil
	}
	if isRunning := p.Live && p.Playing && !p.Past(); isRunning && p.Timers != nil { // a frame sees only few of its steps
		return crossingsOf(p.Timers())
	}
	for _, t := range traffic.EndedIn(nil, p.Step(p.At)) {
		all = append(all, trip{Trip: t, rank: news, isCause: t.Fate == traffic.Delivered})
	}
	if p.ReadyOwner() == nil {
		return all
	}
	ofReady := earlier
	if traffic.IsReadyCurrent(p.Frame) {
		ofReady = news
	}
	if cause := traffic.Cause(p.Frame); cause.Exists() && cause.IsPast(p.Frame) && ofReady == news {
		all = append(all, trip{Trip: cause, rank: ofReady, isCause: true})
	}
	for _, step := range p.Ready {
		if step.Step == p.At || step.Links != p.View().Links {
			continue
		}
		for _, t := range traffic.EndedIn(nil, step) {
			if lost, ok := p.recallLoss(t, ofReady); ok {
				all = append(all, lost)
			}
		}
	}
	return all
}

// recallLoss returns a message that an earlier step of the shown Ready has lost. Only a loss of the shown
// tick counts, but that one comes before the answers in flight.
func (p *picture) recallLoss(t traffic.Trip, ofReady rank) (lost trip, ok bool) {
	if t.Fate != traffic.Lost || t.IsStale(p.Frame) {
		return lost, false
	}
	if !t.IsPlainHeartbeat() {
		ofReady = min(ofReady, waiting)
	}
	return trip{Trip: t, rank: ofReady}, p.Live || p.Step(t.Ended).Tick == p.View().Tick
}

// crossingsOf returns a trip for each kind of message that has arrived or was lost on a lane in a tick.
func crossingsOf(tick *ticksummary.Summary) (all []trip) {
	isQuiet := len(tick.News()) == 0
	for sequence, wave := range tick.Waves {
		if wave.Fate == ticksummary.InFlight {
			continue
		}
		for i, peer := range wave.Peers {
			t := crossingOf(wave, peer, tick.After.Step)
			if t.sequence = sequence; i == 0 {
				t.repeats = wave.Count - len(wave.Peers)
			}
			if t.Fate == traffic.Delivered {
				t.crossesCut = !traffic.IsOpen(tick.After.Links, t.From, t.To)
				t.isNamed = t.Type == raftpb.MsgHeartbeat && (isQuiet || tick.Row(t.To).GaveWayTo(t.From))
			}
			all = append(all, t)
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
	t := trip{Trip: traffic.Trip{InFlight: view.InFlight{Message: m}, Fate: traffic.Delivered, Ended: step}, rank: crossed, news: wave.News[peer]}
	if wave.Fate == ticksummary.Lost {
		t.Fate = traffic.Lost
	}
	return t
}

func isRoutine(m *view.Message) bool {
	return m.IsPlainHeartbeat() || m.Type == raftpb.MsgAppResp && !m.Reject
}

// isUsualAnswer reports whether a trip is an answer that arrives and agrees, and no vote.
func isUsualAnswer(t trip) bool {
	return t.Fate == traffic.Delivered && isRoutine(t.Message) && t.Type != raftpb.MsgHeartbeat
}

func (p *picture) isSelected(t *trip) bool {
	return t.Fate == traffic.Flying && p.Focus == frame.MessagesPane && p.Cursors[frame.MessagesPane] == t.Item(p.Frame)
}

func (t *trip) isFlying() bool { return t.Fate == traffic.Flying }

// isLost reports whether the message has ended without arriving.
func (t *trip) isLost() bool { return !t.isFlying() && t.Fate != traffic.Delivered }

// addAreas lets the user select the messages in flight, oldest first. The keys also reach one that has no place. It
// reorders the trips.
func (p *picture) addAreas() {
	trips := slices.DeleteFunc(p.trips, func(t trip) bool { return !t.isFlying() })
	slices.SortFunc(trips, func(a, b trip) int { return cmp.Compare(a.ID, b.ID) })
	for i := range trips {
		p.Hit(frame.MessagesPane, p.c, trips[i].place, trips[i].Item(p.Frame))
	}
	if len(trips) > 0 {
		p.Ends[frame.MessagesPane] = [2]frame.Item{trips[0].Item(p.Frame), trips[len(trips)-1].Item(p.Frame)}
	}
}
