package cluster

import (
	"slices"

	"raftviz/cluster/view"
)

// stall is the time in which a process does not run, for example because its machine is paused. The
// process keeps its memory, and messages to it wait.
type stall struct {
	// left is the number of remaining ticks, 0 if the process runs. total is the number at the
	// beginning.
	left, total int
	// reports are those that the node's raft receives after the stall.
	reports []Report
}

// Stall pauses the process of node id for a number of ticks. Then it continues with its old state,
// and receives the messages that have waited.
func (l *Lab) Stall(id view.NodeID, ticks int) error {
	m, err := l.running("stall", id)
	if err != nil {
		return err
	}
	m.stall = stall{left: ticks, total: ticks}
	stallThreads(m, ticks)
	l.recorder.Emit(view.Event{Kind: view.Stalled, Node: id, Count: int32(ticks)})
	return l.done(m, nil, view.Step{Kind: view.KindControl})
}

// tickStalled counts a tick of a stalled member. The member's raft does not get this tick. After
// the last tick of the stall, raft gets the reports that have waited.
func (l *Lab) tickStalled(m *member) error {
	m.stall.left--
	if m.fsync.snapshot == nil || m.fsync.ticksLeft > 1 { // a stalled node saves no snapshot
		m.fsync.countTick()
	}
	l.recorder.Emit(view.Event{
		Kind: view.Ticked, Node: m.id, Subject: view.StallTimer,
		Count: int32(m.stall.total - m.stall.left), Bytes: int32(m.stall.total),
	})
	l.tickThreads(m, m.stall.left == 0)
	if m.stall.left == 0 {
		reports := m.stall.reports
		m.stall = stall{}
		for _, r := range reports {
			l.passReport(m, r)
		}
	}
	l.updateMember(m, nil)
	return l.record(view.Step{Kind: view.KindTick, Node: m.id})
}

// stalled reports whether node id is stalled. id can be any number.
func (l *Lab) stalled(id view.NodeID) bool {
	m := l.memberUp(id)
	return m != nil && m.stall.left > 0
}

// passReport gives a report to a member's raft. If the member is stalled, the report waits for the
// end of the stall. Equal reports are given only once then.
func (l *Lab) passReport(m *member, r Report) {
	switch {
	case m.stall.left == 0 && r.Snapshot:
		l.passSnapshotReport(m, r.Peer, r.Status)
	case m.stall.left == 0:
		l.recorder.Emit(view.Event{Kind: view.Unreachable, Node: m.id, Peer: r.Peer})
		l.updateMember(m, m.node.ReportUnreachable(r.Peer))
	case !slices.Contains(m.stall.reports, r):
		m.stall.reports = append(m.stall.reports, r)
	}
}
