package sim

import (
	"cmp"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Upcoming describes the step that Next would make.
func (sc *Schedule) Upcoming() *say.Text {
	if m := sc.members.withDueTick(nil); m != nil {
		return say.New("tick %v", m.ID)
	}
	tick := sc.log.Tick
	if sc.log.Round == 0 {
		tick++ // the next round begins with it
		if m := sc.members.nextToWork(nil); m != nil {
			return upcomingWork(m)
		}
		if i := sc.wire.NextDue(nil); i >= 0 {
			m := sc.Net.InFlight()[i]
			if sc.wire.isResent(m.Message) {
				return say.New("hold #%d %v->%v %v until the next tick", m.ID, m.From, m.To, m.Type)
			}
			return say.New("deliver #%d %v->%v %v", m.ID, m.From, m.To, m.Type)
		}
	}
	switch m := sc.members.NextUp(sc.log.Round); {
	case m == nil:
		return say.New("nothing: no node is up")
	case m.stall.left > 0:
		return say.New("%v is stalled: %d more ticks", m.ID, m.stall.left)
	case m.retires(tick):
		return say.New("%v stops, because it was removed", m.ID)
	case m.fsync.ticksLeft > 0:
		return m.Now.SayDisk()
	case m.ticker.percent+m.Now.ClockPercent() < 100:
		return m.Now.SayClock()
	default:
		return say.New("tick %v", m.ID)
	}
}

func upcomingWork(m *Member) *say.Text {
	if text := upcomingInLanes(&m.Now); text != nil {
		return text
	}
	switch {
	case m.Now.Kind == view.SteppedProgram && m.Now.Ready != nil:
		return say.New("%v runs %v of Ready #%d", m.ID, m.Now.NextStage(), m.Now.Ready.Number)
	case m.Now.Stage == view.NoStage:
		return say.New("%v takes its Ready", m.ID)
	case m.starting != nil && m.Now.Stage == m.crash.at:
		return say.New("%v crashes before the stage %v of its start", m.ID, m.Now.Stage)
	case m.starting != nil:
		return say.New("%v runs the stage %v of its start", m.ID, m.Now.Stage)
	case m.Now.Stage == m.crash.at:
		return say.New("%v crashes before %v of Ready #%d", m.ID, m.Now.Stage, m.Now.Ready.Number)
	}
	return say.New("%v runs %v of Ready #%d", m.ID, m.Now.Stage, m.Now.Ready.Number)
}

// upcomingInLanes is upcomingWork for a node with lanes. It returns nil if raft's lane goes on with a Ready.
func upcomingInLanes(n *view.Node) *say.Text {
	lane := cmp.Or(n.BusyLane(), view.RaftLane)
	rd, stage := n.Work(lane)
	switch {
	case rd == nil && n.HasResponses():
		return say.New("%v gives raft the responses of its %s", n.ID, n.Threads.Responses[0].Lane.Title())
	case lane == view.RaftLane:
		return nil
	case stage == n.CrashAt:
		return say.New("%v crashes before %v of Ready #%d", n.ID, stage, rd.Number)
	}
	return say.New("the %s of %v runs %v of Ready #%d", lane.Title(), n.ID, stage, rd.Number)
}
