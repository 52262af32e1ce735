package sim

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/network"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Host does the work of one node at a time, and lets it meet its faults.
type Host struct {
	*Env
	members *Members
	log     *Log
	clients *Clients
}

// Done records a step in which a method of m.Node was called. failure is the error of that method.
// If it is not nil, the node stops.
func (h *Host) Done(m *Member, failure error, s view.Step) error {
	s.Node = m.ID
	if m.Node != nil {
		h.log.Line = m.Node.Line()
	}
	h.Update(m, failure)
	return h.log.Record(s)
}

// Update updates m after a method of its node was called, and stops it after a failure. It does nothing if m is not up.
func (h *Host) Update(m *Member, failure error) {
	if m.Node != nil {
		h.Runner.Update(m, failure)
	}
}

// Refresh records the events and the state of a running node, and answers its confirmed reads.
func (h *Host) Refresh(m *Member) {
	h.log.EmitAll(m.Node.Events())
	if h.clients.AnswersReadsEarly || !m.Node.IsBeforeReads() {
		for _, context := range m.Node.Confirmed() {
			h.clients.answerRead(m, context)
		}
	}
	m.Node.View(&m.Now)
	if h.members.hasSpeeds {
		h.followDisk(m)
		m.showSpeed()
	}
	if m.Node.HasDropped() {
		h.followDrops(m)
	}
	h.log.NotePromotions(&m.Now)
	if now := (leadership{m.Now.Term, m.Now.Role == view.Leader}); now != m.leadership {
		h.clients.abandonReads(m)
		m.leadership = now
	}
	m.Now.CrashAt, m.Now.FailDiskAt, m.Now.Broken = m.crash.at, m.failDisk, m.Broken
	m.Now.StalledTicks = int32(m.stall.left)
	m.Removed = m.Removed || m.Now.Removed
	h.log.Change(&m.Now)
}

// followDrops records the log of a node whose raft has dropped data.
func (h *Host) followDrops(m *Member) {
	h.log.SetRaftLog(m.ID, m.Node.RaftLog())
	if !nodefacts.HasDropped(h.log.View()) {
		h.log.ChangeTiming().Dropper = m.ID
	}
}

// Work runs the next stage of a node's start or of a Ready, or else gives raft responses, or else takes the next Ready.
func (h *Host) Work(m *Member) error {
	if lane := m.Now.BusyLane(); lane != view.NoLane {
		return h.Runner.RunStage(m, lane)
	}
	if m.Now.HasResponses() {
		return h.stepOldestResponses(m)
	}
	return h.Runner.Take(m)
}

// Finish works until m has ended its start or its Ready. m must have one.
func (h *Host) Finish(m *Member) error {
	for {
		if err := h.Work(m); err != nil {
			return err
		}
		if !m.IsBusy() { // also after a crash
			return nil
		}
	}
}

// StageIn runs the next stage of a lane that has work.
func (h *Host) StageIn(m *Member, lane view.Lane) error {
	if rd, _ := m.Now.Work(lane); rd != nil {
		return h.Runner.RunStage(m, lane)
	}
	if !m.Now.ReadyWaiting {
		return h.stepOldestResponses(m)
	}
	if err := h.Runner.Take(m); err != nil || m.Now.Stage == view.NoStage {
		return err
	}
	return h.Runner.RunStage(m, lane)
}

// ReadyIn runs the remaining stages that a lane with work has for its next Ready.
func (h *Host) ReadyIn(m *Member, lane view.Lane) error {
	first, _ := m.Now.Work(lane)
	for {
		if err := h.StageIn(m, lane); err != nil {
			return err
		}
		if now, _ := m.Now.Work(lane); now == nil || now != first {
			return nil
		}
	}
}

// stepOldestResponses gives the raft of m the oldest responses of its threads.
func (h *Host) stepOldestResponses(m *Member) error {
	m.responsesAfter = m.responsesAfter[1:]
	return h.Done(m, m.Node.Threads().StepResponses(), view.Step{Kind: view.KindResponses})
}

// StepResponses gives the raft of node id the responses that wait. With onlyOlder, it leaves those that are behind a message
// in flight to it.
func (h *Host) StepResponses(id view.NodeID, onlyOlder bool) error {
	m := h.members.GetUp(id)
	comesFirst := func(f view.InFlight) bool { return onlyOlder && f.ID == m.responsesAfter[0] }
	for m != nil && m.Now.HasResponses() && !slices.ContainsFunc(h.Net.InFlight(), comesFirst) {
		if err := h.stepOldestResponses(m); err != nil {
			return err
		}
	}
	return nil
}

// PassReport gives a report to a member's raft. If the member is stalled, the report waits for the
// end of the stall. Equal reports are given only once then.
func (h *Host) PassReport(m *Member, r network.Report) {
	switch {
	case m.stall.left == 0 && r.Snapshot:
		h.passSnapshotReport(m, r.Peer, r.Status)
	case m.stall.left == 0:
		h.log.Emit(view.Event{Kind: view.Unreachable, Node: m.ID, Peer: r.Peer})
		h.Update(m, m.Node.ReportUnreachable(r.Peer))
	case !slices.Contains(m.stall.reports, r):
		m.stall.reports = append(m.stall.reports, r)
	}
}

// passSnapshotReport reports the status of a MsgSnap to the raft of its sender, unless the node
// breaks rule.NoReportSnapshot.
func (h *Host) passSnapshotReport(from *Member, peer view.NodeID, status raft.SnapshotStatus) {
	how := view.SaySnapshotStatus(status == raft.SnapshotFailure)
	if from.Broken.Has(rule.NoReportSnapshot) {
		what := say.New("tell raft that its snapshot to %v %s", peer, how)
		h.log.Emit(view.Event{Kind: view.Omitted, Node: from.ID, Peer: peer, Reason: what}.About(rule.NoReportSnapshot))
		return
	}
	h.log.Emit(view.Event{Kind: view.SnapshotReported, Node: from.ID, Peer: peer, Reason: how})
	h.Update(from, from.Node.ReportSnapshot(peer, status))
}
