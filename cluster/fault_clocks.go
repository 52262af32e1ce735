package cluster

import (
	"cmp"

	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// speed says how the machine of a member differs from the others. It outlasts a restart. See the fields of view.Node.
type speed struct {
	clockSkew  int16
	fsyncTicks uint8
}

// ticker is the time.Ticker of a process whose machine has its own speed.
type ticker struct {
	// percent is the part of a tick that has passed since it last fired.
	percent int
	// isKept is set if it has fired while the loop waited for the disk. Its channel keeps one tick, and drops the others.
	isKept bool
	// due is view.Node.TicksDue.
	due uint8
}

// advance lets one tick of the cluster pass, and returns how often the ticker has fired.
func (t *ticker) advance(clockPercent int) (fired int) {
	t.percent += clockPercent
	fired, t.percent = t.percent/100, t.percent%100
	return fired
}

// SetClock makes the clock of node id run at a percentage of the cluster's clock, from 0 to 1000. The node can be down.
func (l *Lab) SetClock(id view.NodeID, percent int) error {
	m, err := l.member("clock", id)
	if err := cmp.Or(l.checkSpeed("clock", percent, setting.MaxClockPercent), err); err != nil {
		return err
	}
	l.recorder.Emit(view.Event{Kind: view.ClockSet, Node: id, Count: int32(percent)})
	m.speed.clockSkew = int16(percent - 100)
	l.publishSpeed(m)
	return l.record(view.Step{Kind: view.KindControl, Node: id})
}

// checkSpeed returns an error if a command cannot set a speed of the nodes to a value.
func (l *Lab) checkSpeed(command string, value, highest int) error {
	switch {
	case l.Live() != nil || l.processes != nil:
		return say.Errorf(`%s: this needs raftviz's own nodes in virtual time; "stall" also works here`, command)
	case value < 0 || value > highest:
		return say.Errorf("%s: %d is out of range; 0-%d is allowed", command, value, highest)
	}
	return nil
}

// publishSpeed puts the changed speed of a member into the current step.
func (l *Lab) publishSpeed(m *member) {
	l.hasSpeeds = true
	m.showSpeed()
	l.recorder.Change(&m.now)
	l.updateMember(m, nil)
}

func (m *member) showSpeed() {
	m.now.ClockSkew, m.now.FsyncTicks = m.speed.clockSkew, m.speed.fsyncTicks
	m.now.FsyncLeft, m.now.TicksDue = m.fsync.ticksLeft, m.ticker.due
	if m.fsync.snapshot != nil { // as in a stage, the loop does not ask for the next Ready
		m.now.ReadyWaiting = false
	}
}

// The reasons of a TickMissed event.
var (
	clockIsBehind = say.New("its clock had not reached the next tick")
	loopIsInFsync = say.New("its Ready loop was waiting for the disk")
)

// tickAtOwnSpeed lets one tick of the cluster pass for a member that is not stalled.
func (l *Lab) tickAtOwnSpeed(m *member) error {
	fired := m.ticker.advance(m.now.ClockPercent())
	switch {
	case m.fsync.ticksLeft > 0:
		m.fsync.countTick()
		m.ticker.isKept = m.ticker.isKept || fired > 0
		return l.missTick(m, loopIsInFsync)
	case fired == 0:
		return l.missTick(m, clockIsBehind)
	}
	m.ticker.due += uint8(fired - 1)
	return l.tickMember(m)
}

func (l *Lab) missTick(m *member, why *say.Text) error {
	l.recorder.Emit(view.Event{Kind: view.TickMissed, Node: m.id, Reason: why})
	l.tickThreads(m, false)
	l.updateMember(m, finishSnapshot(m))
	return l.record(view.Step{Kind: view.KindTick, Node: m.id})
}

// nodeWithDueTick returns the first member that has a due tick, nil for none. If ids is not empty, it considers only these.
func (l *Lab) nodeWithDueTick(ids []view.NodeID) *member {
	if !l.hasSpeeds {
		return nil
	}
	for _, m := range l.members {
		if m.now.HasDueTick() && among(ids, m.id) {
			return m
		}
	}
	return nil
}

// runDueTick gives the raft of m a due tick. No time passes for its storage threads.
func (l *Lab) runDueTick(m *member) error {
	m.ticker.due--
	return l.recordTick(m, l.tickRaft(m))
}
