package sim

import (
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

func (m *Member) showSpeed() {
	m.Now.ClockSkew, m.Now.FsyncTicks = m.speed.clockSkew, m.speed.fsyncTicks
	m.Now.FsyncLeft, m.Now.TicksDue = m.fsync.ticksLeft, m.ticker.due
	if m.fsync.snapshot != nil { // as in a stage, the loop does not ask for the next Ready
		m.Now.ReadyWaiting = false
	}
}

// SetSpeed sets the speed of m's clock, as a percentage of the cluster's, and the time that each later fsync takes.
func (h *Host) SetSpeed(m *Member, clockPercent, fsyncTicks int) {
	m.speed = speed{int16(clockPercent - 100), uint8(fsyncTicks)}
	h.members.hasSpeeds = true
	m.showSpeed()
	h.log.Change(&m.Now)
	h.Update(m, nil)
}

// Tick ticks the raft and the threads of m, and records a step.
func (h *Host) Tick(m *Member) error {
	failure := h.tickRaft(m)
	h.tickThreads(m, false)
	return h.recordTick(m, failure)
}

func (h *Host) tickRaft(m *Member) (failure error) {
	failure = m.Node.Tick()
	m.Node.View(&m.Now)
	h.log.Emit(ticked(&m.Now, h.Settings))
	return failure
}

func (h *Host) recordTick(m *Member, failure error) error {
	if failure == nil {
		failure = h.Server.AfterTick(m)
	}
	h.Update(m, failure)
	return h.log.Record(view.Step{Kind: view.KindTick, Node: m.ID})
}

// ticked returns the event for a tick of n. Its Count is the value of the node's timer, and its
// Bytes is the value at which the timer ends.
func ticked(n *view.Node, s setting.Settings) view.Event {
	e := view.Event{Kind: view.Ticked, Node: n.ID, Count: n.ElectionElapsed, Bytes: n.ElectionTimeout}.About(view.ElectionTimer)
	if n.Role == view.Leader {
		e.Count, e.Bytes = n.HeartbeatElapsed, int32(s.Heartbeat)
		e.SetSubject(view.HeartbeatTimer)
	}
	return e
}

// The reasons of a TickMissed event.
var (
	clockIsBehind = say.New("its clock had not reached the next tick")
	loopIsInFsync = say.New("its Ready loop was waiting for the disk")
)

// tickAtOwnSpeed lets one tick of the cluster pass for a member that is not stalled.
func (h *Host) tickAtOwnSpeed(m *Member) error {
	fired := m.ticker.advance(m.Now.ClockPercent())
	switch {
	case m.fsync.ticksLeft > 0:
		m.fsync.countTick()
		m.ticker.isKept = m.ticker.isKept || fired > 0
		return h.missTick(m, loopIsInFsync)
	case fired == 0:
		return h.missTick(m, clockIsBehind)
	}
	m.ticker.due += uint8(fired - 1)
	return h.Tick(m)
}

func (h *Host) missTick(m *Member, why *say.Text) error {
	h.log.Emit(view.Event{Kind: view.TickMissed, Node: m.ID, Reason: why})
	h.tickThreads(m, false)
	h.Update(m, finishSnapshot(m))
	return h.log.Record(view.Step{Kind: view.KindTick, Node: m.ID})
}

// runDueTick gives the raft of m a due tick. No time passes for its storage threads.
func (h *Host) runDueTick(m *Member) error {
	m.ticker.due--
	return h.recordTick(m, h.tickRaft(m))
}

// tickStalled counts a tick of a stalled member. The member's raft does not get this tick. After
// the last tick of the stall, raft gets the reports that have waited.
func (h *Host) tickStalled(m *Member) error {
	m.stall.left--
	if m.fsync.snapshot == nil || m.fsync.ticksLeft > 1 { // a stalled node saves no snapshot
		m.fsync.countTick()
	}
	h.log.Emit(view.Event{
		Kind: view.Ticked, Node: m.ID,
		Count: int32(m.stall.total - m.stall.left), Bytes: int32(m.stall.total),
	}.About(view.StallTimer))
	h.tickThreads(m, m.stall.left == 0)
	if m.stall.left == 0 {
		reports := m.stall.reports
		m.stall = stall{}
		for _, r := range reports {
			h.PassReport(m, r)
		}
	}
	h.Update(m, nil)
	return h.log.Record(view.Step{Kind: view.KindTick, Node: m.ID})
}

// tickThreads counts a tick of the stalled threads of m. If they continue together with raft's lane, the Ticked event
// has said so.
func (h *Host) tickThreads(m *Member, stallHasEnded bool) {
	threads := m.Node.Threads()
	if threads == nil {
		return
	}
	for _, lane := range threads.Tick() {
		if !stallHasEnded {
			h.log.Emit(view.Event{Kind: view.LaneResumed, Node: m.ID}.About(lane))
		}
	}
}
