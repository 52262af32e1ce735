package why

import (
	"slices"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// silence has what happened between a leader and a node while the node's election timer ran.
type silence struct {
	// lost and ignored count the leader's messages to the node. whyLost is the reason for the last lost one, and
	// ignoredTerm the term of the last ignored one.
	lost, ignored int
	whyLost       *say.Text
	ignoredTerm   uint64
	// ticks and stalled count the ticks of the leader, and those that it missed.
	ticks, stalled int
	// missed counts the ticks that its clock or its disk has kept from raft. whyMissed is the reason for the last one.
	missed    int
	whyMissed *say.Text
	// inSnapshot counts those in which it saved a snapshot.
	inSnapshot int
}

// tellSilence says why the node got no message from a leader before it asked for votes.
func (q *election) tellSilence(lead view.NodeID) {
	v := &q.h.Step(q.step).View
	if n := v.Node(q.node.ID); n.ClockSkew != 0 {
		q.Linef("the clock of %v ran at %d%% of the usual speed", n.ID, n.ClockPercent())
	}
	switch l := v.Node(lead); {
	case l != nil && l.Unobserved():
		q.Linef("%v runs in another process, so it is not known here whether it was down or cut off", lead)
	case l == nil || !l.Up:
		q.Linef("%v had been down since %s", lead, q.timeOfLast(func(step int, e *view.Event) bool {
			before := q.h.Step(step - 1).View.Node(lead)
			return wentDown(e, lead) && before != nil && before.Up
		}))
	case l.Role != view.Leader || lead == q.node.ID:
		q.sayCause(whycause.At(q.h, q.step).EndOfLead(lead))
	default:
		q.tellNoHeartbeat(v, l)
	}
}

// wentDown reports whether an event says that the process of node id has ended.
func wentDown(e *view.Event, id view.NodeID) bool {
	return e.Node == id && (e.Kind == view.Crashed || e.Kind == view.Stopped || e.Kind == view.Ended)
}

// tellNoHeartbeat says why no heartbeat of a running leader reset the node's election timer.
func (q *election) tellNoHeartbeat(v *view.View, l *view.Node) {
	id, s := q.node.ID, q.silenceOf(l.ID)
	inFlight := slices.IndexFunc(v.Messages, func(f view.InFlight) bool { return f.From == l.ID && f.To == id && nodefacts.IsFromLeader(f.Message) })
	switch cut := v.Links.Between(l.ID, id); {
	case !l.Config.Has(id):
		q.Linef("%v was not in the configuration of %v, which sends heartbeats only to its members", id, l.ID)
	case s.ignored > 0:
		q.sayReason(whycause.At(q.h, q.step).HigherTerm(id, l))
		q.Linef("%d messages from %v arrived, but %v ignored them, because their term %d was lower than its own", s.ignored, l.ID, id, s.ignoredTerm)
	case cut != nil:
		q.Linef("%s, since %s", view.Past(cut), q.timeOfLast(func(step int, e *view.Event) bool {
			return e.Kind == view.LinksChanged && q.h.Step(step-1).View.Links.Between(l.ID, id) == nil
		}))
	case s.lost > 0:
		q.Linef("%d messages from %v were lost: %s", s.lost, l.ID, s.whyLost)
	case s.stalled > 0:
		q.Linef("%v had been stalled for %d ticks of the election timeout, and had sent nothing in them", l.ID, s.stalled)
	case s.missed > 0:
		q.Linef("%v had missed %d ticks of the election timeout: %s", l.ID, s.missed, s.whyMissed)
		if s.inSnapshot > 0 {
			q.Linef("%v had spent %d ticks of it in the fsyncs of trigger-snapshot", l.ID, s.inSnapshot)
		}
	case inFlight >= 0:
		q.Linef("#%d, a %v from %v, was still in flight", v.Messages[inFlight].ID, v.Messages[inFlight].Type, l.ID)
	case !l.Loop.Has(view.Send):
		q.Linef("the Ready loop of %v did not send its heartbeats", l.ID)
	case s.ticks < q.s.Heartbeat:
		q.Linef("%v had not ticked often enough during the election timeout to send a heartbeat", l.ID)
	case l.Ready != nil || l.ReadyWaiting:
		q.Linef("%v had not finished its Ready, so its messages had not been sent", l.ID)
	default:
		q.Linef("%v had sent the candidate no heartbeat during the election timeout", l.ID)
	}
}

// silenceOf reads the steps in which the node's election timer ran.
func (q *election) silenceOf(lead view.NodeID) (s silence) {
	for step := q.timerBegan() + 1; step < q.step; step++ {
		events := q.h.Step(step).Events
		for i := range events {
			e := &events[i]
			m := e.Message()
			switch {
			case m == nil && e.Node == lead:
				s.countTick(e, q.h.Step(step-1).View.Node(lead))
			case m == nil || m.From != lead || m.To != q.node.ID || !nodefacts.IsFromLeader(m):
			case e.Kind == view.Lost || e.Kind == view.Dropped:
				s.lost, s.whyLost = s.lost+1, whyLost(e)
			case e.Kind == view.Ignored && m.Term < e.Term:
				s.ignored, s.ignoredTerm = s.ignored+1, m.Term
			}
		}
	}
	return s
}

// countTick counts an event of the leader, if it is about a tick. before is the leader before the event.
func (s *silence) countTick(e *view.Event, before *view.Node) {
	switch {
	case e.Kind == view.TickMissed:
		s.missed, s.whyMissed = s.missed+1, e.Reason
		if before.FsyncLeft > 0 && before.Stage == view.TriggerSnapshot {
			s.inSnapshot++
		}
	case e.IsTickOf(view.StallTimer):
		s.stalled++
	case e.IsTickOf(view.HeartbeatTimer):
		s.ticks++
	}
}

// ticksOfSilence counts the node's ticks since the last message of its leader, or since its timer began if it knew no
// leader. stalled is the part that raft has not counted. before is the node before its timeout.
func (q *election) ticksOfSilence(before *view.Node) (ticks, stalled int) {
	since := q.silenceBegan(before)
	q.h.Walk(max(since, q.h.Oldest()), func(step int, events []view.Event) bool {
		for i := range events {
			if e := &events[i]; step > since && e.Kind == view.Ticked && e.Node == before.ID {
				ticks++
				if e.IsTickOf(view.StallTimer) {
					stalled++
				}
			}
		}
		return step < q.step
	})
	return max(ticks, int(before.ElectionElapsed)+1+stalled), stalled // the first ticks can be forgotten
}

// silenceBegan returns the step after which ticksOfSilence counts.
func (q *election) silenceBegan(before *view.Node) int {
	if before.Lead == 0 {
		return q.timerBegan()
	}
	step, _ := q.h.Last(q.step, func(_ int, e *view.Event) bool { // a refused campaign also resets the timer
		m := e.Message()
		isReceived := e.Kind == view.Delivered && m.To == before.ID
		return isReceived && m.From == before.Lead && m.Term == before.Term && nodefacts.IsFromLeader(m)
	})
	return step
}

// timerBegan returns the last step before the election that has reset the node's election timer, or has started the node.
func (q *election) timerBegan() int {
	id := q.node.ID
	for step := q.step - 1; step > q.h.Oldest(); step-- {
		before, after := q.h.Step(step-1).View.Node(id), q.h.Step(step).View.Node(id)
		if before == nil || !before.Up || after.ElectionElapsed < before.ElectionElapsed || after.Term != before.Term {
			return step
		}
		if m := q.h.Step(step).Message; q.h.Step(step).Kind == view.KindDeliver && m.To == id && nodefacts.IsFromLeader(m) && m.Term == after.Term {
			return step // the timer was 0 already
		}
	}
	return q.h.Oldest()
}

// timeOfLast returns the time of the last matching event up to the election, or of the oldest step if
// the event is no longer kept.
func (q *election) timeOfLast(matches func(step int, e *view.Event) bool) *say.Text {
	return q.momentOf(q.h.Last(q.step, matches))
}
