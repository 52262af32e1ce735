package cluster

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Upcoming describes the step that Next(1) would make. It returns nil if the cluster is live and
// not paused, and for a recording. It is safe to call at any time.
func (l *Lab) Upcoming() *say.Text {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.MovesByHand() {
		return nil
	}
	if m := l.nodeWithDueTick(nil); m != nil {
		return say.New("tick %v", m.id)
	}
	tick := l.tick
	if l.round == 0 {
		tick++ // the next round begins with it
		if m := l.pendingNode(nil); m != nil {
			return upcomingWork(m)
		}
		if i := l.pendingMessage(nil); i >= 0 {
			m := l.net.InFlight()[i]
			if l.isResent(m.Message) {
				return say.New("hold #%d %v->%v %v until the next tick", m.ID, m.From, m.To, m.Type)
			}
			return say.New("deliver #%d %v->%v %v", m.ID, m.From, m.To, m.Type)
		}
	}
	switch m := l.nextUp(l.round); {
	case m == nil:
		return say.New("nothing: no node is up")
	case m.stall.left > 0:
		return say.New("%v is stalled: %d more ticks", m.id, m.stall.left)
	case m.retires(tick):
		return say.New("%v stops, because it was removed", m.id)
	case m.fsync.ticksLeft > 0:
		return m.now.SayDisk()
	case m.ticker.percent+m.now.ClockPercent() < 100:
		return m.now.SayClock()
	default:
		return say.New("tick %v", m.id)
	}
}

func upcomingWork(m *member) *say.Text {
	if text := upcomingInLanes(&m.now); text != nil {
		return text
	}
	switch {
	case m.stepped != nil && m.now.Ready != nil:
		return say.New("%v runs %v of Ready #%d", m.id, m.now.NextStage(), m.now.Ready.Number)
	case m.now.Stage == view.NoStage:
		return say.New("%v takes its Ready", m.id)
	case m.starting != nil && m.now.Stage == m.crash.at:
		return say.New("%v crashes before the stage %v of its start", m.id, m.now.Stage)
	case m.starting != nil:
		return say.New("%v runs the stage %v of its start", m.id, m.now.Stage)
	case m.now.Stage == m.crash.at:
		return say.New("%v crashes before %v of Ready #%d", m.id, m.now.Stage, m.now.Ready.Number)
	}
	return say.New("%v runs %v of Ready #%d", m.id, m.now.Stage, m.now.Ready.Number)
}
