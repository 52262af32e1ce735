package readycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file says why one step has changed a leader's progress (stepLeader in raft.go). It compares the input and the recorded
// calls with the progress around the step. It does not read the version of raft: 3.5 and 3.7 differ in what they have done.

// finding is one reason. Its text names the peer once, and reads as well with a list of peers.
type finding struct {
	text *say.Text
	rank rank
	// node has made the call. peer is the follower, or the node itself in an election.
	node, peer view.NodeID
	// term is the node's term after the step.
	term uint64
	// lasts reports whether the text is still true of a later progress. It is nil for a text about the past.
	lasts func(view.Progress) bool
	// awaited is the index whose answer the text misses, 0 for none. That is no news while the entry or the answer is in flight.
	awaited uint64

	isReport, explainsMessage bool
}

// rank orders the findings, the most important first.
type rank uint8

const (
	snapshotRank rank = iota
	transferRank
	heartbeatInWindowRank
	unreachableRank
	fullWindowRank
	freedSlotRank
	backtrackRank
	probeRank
	recoveryRank
)

// holdsIn reports whether a later view still has the term of the finding, and the progress that its text describes.
func (x finding) holdsIn(v *view.View) bool {
	n := v.Node(x.node)
	isOnItsWay := func(m view.InFlight) bool {
		isEntry := m.Type == raftpb.MsgApp && m.To == x.peer && len(m.Entries) > 0
		isAnswer := m.Type == raftpb.MsgAppResp && m.From == x.peer && !m.Reject
		return (isEntry || isAnswer) && m.Term == x.term && m.Index+uint64(len(m.Entries)) >= x.awaited
	}
	isInSameTerm := n != nil && n.Up && n.Term == x.term
	isAnswerComing := x.awaited > 0 && slices.ContainsFunc(v.Messages, isOnItsWay)
	if !isInSameTerm || isAnswerComing {
		return false
	}
	p := n.ProgressOf(x.peer)
	return x.lasts == nil || p.ID != 0 && x.lasts(p)
}

// findings returns the reasons of the step. e can be nil.
func (e *effect) findings() (all []finding) {
	if e == nil || e.now.Remote || e.step.IsRecorded() || !e.step.RunsRaft() {
		return nil
	}
	add := func(x finding, peer view.NodeID) {
		if x.text != nil {
			x.node, x.peer, x.term = e.now.ID, peer, e.now.Term
			all = append(all, x)
		}
	}
	add(finding{text: e.sayTransfer(), rank: transferRank}, e.now.ID)
	for _, p := range e.now.Progress {
		if old := e.was.ProgressOf(p.ID); old.ID != 0 && p.ID != e.now.ID && e.was.Term == e.now.Term {
			add(move{e, old, p}.explain(), p.ID)
		}
	}
	return all
}

// received returns the message that the node's raft has processed in the step, nil for none.
func (e *effect) received() *view.Message {
	if e.step.Kind != view.KindDeliver || !e.has(view.Delivered) || e.has(view.Ignored) {
		return nil
	}
	return e.step.Message
}

// sayTransfer says which rule the node has skipped for a transfer (campaignTransfer in raft.go), nil for none.
func (e *effect) sayTransfer() *say.Text {
	m, timing := e.received(), *e.step.Timing
	switch {
	case m == nil || e.now.Term == e.was.Term:
	case m.Type == raftpb.MsgTimeoutNow && timing.PreVote && e.now.Vote == e.now.ID:
		return say.New("A transfer has let %s skip the pre-vote.", e.now.ID)
	case m.Type == raftpb.MsgVote && m.Context == nodefacts.CampaignTransfer && nodefacts.InLease(e.was, m, timing):
		return say.New("The MsgVote of a transfer has overridden the lease on %s.", e.now.ID)
	}
	return nil
}

// move is what a step has done to the progress of one peer.
type move struct {
	*effect
	old, new view.Progress
}

func (m move) queues(t raftpb.MessageType) bool {
	return slices.Contains(m.queued(), raftcalls.Envelope{Type: t, To: m.new.ID})
}

// got reports whether the step has delivered a message of a type from the peer.
func (m move) got(t raftpb.MessageType) bool {
	in := m.received()
	return in != nil && in.Type == t && in.From == m.new.ID
}

func (m move) hasReport(kind view.EventKind) bool {
	return slices.ContainsFunc(m.step.Events, func(e view.Event) bool { return e.Kind == kind && e.Node == m.now.ID && e.Peer == m.new.ID })
}

// isUnanswered reports whether a later progress still waits for the answer that the move has asked for. An acknowledgement
// raises match, and a rejection lowers next. It is finding.lasts for each text about such a wait.
func (m move) isUnanswered(p view.Progress) bool {
	return p.State == m.new.State && p.Match == m.new.Match && p.Next >= m.new.Next
}

// explain returns the reason for the move. Its text is nil if the step has only streamed entries, or has done nothing.
func (m move) explain() finding {
	switch {
	case m.queues(raftpb.MsgSnap):
		return m.explainSnapshot()
	case m.new.State == view.StateProbe:
		return m.explainProbe()
	case m.new.State == view.StateSnapshot:
		return finding{}
	case m.old.State == view.StateReplicate:
		return m.explainWindow()
	case m.old.State == view.StateProbe && m.old.Match == 0: // each election ends so
		return finding{}
	}
	text := say.New("An acknowledgement of %s has ended the state %v, so %v sends entries without waiting for each answer.", m.new.ID, m.old.State, m.now.ID)
	return finding{text: text, rank: recoveryRank, lasts: func(p view.Progress) bool { return p.State == view.StateReplicate && !p.Paused }}
}

func (m move) explainSnapshot() finding {
	leader, peer := m.now.ID, m.new.ID
	if m.new.Match >= m.now.Log.Compacted { // a stale rejection or a violation has moved next
		return finding{}
	}
	x := finding{rank: snapshotRank, explainsMessage: true}
	switch last := lastSnapshot(m.h, m.step.Step, m.now, peer); {
	case last.isOutdated() && m.new.Match <= last.index:
		x.text = say.New("%v has queued another snapshot for %s: it compacted entry %d while the one at index %d was on its way. A larger catchup avoids that.",
			leader, peer, last.index+1, last.index)
	case last.isLost && m.new.Match < last.index:
		x.text = say.New("%v has queued a snapshot for %s again: the last one was lost, and the next entry is still compacted.", leader, peer)
	default:
		x.text = say.New("%v had compacted the next entry for %s, so it has queued a snapshot. Its log began at index %d.", leader, peer, m.now.Log.First())
	}
	return x
}

// explainProbe explains a step after which the progress has the state probe.
func (m move) explainProbe() finding {
	leader, peer := m.now.ID, m.new.ID
	probes := func(p view.Progress) bool { return p.State == view.StateProbe }
	switch {
	case m.old.State == view.StateSnapshot && m.hasReport(view.SnapshotReported):
		return m.explainReport()
	case m.old.State == view.StateReplicate && m.hasReport(view.Unreachable):
		text := say.New("ReportUnreachable has told %v of a failed send to %s, so it probes again after the match.", leader, peer)
		return finding{text: text, rank: unreachableRank, isReport: true, lasts: probes}
	case !m.queues(raftpb.MsgApp):
		return finding{}
	}
	x := finding{rank: probeRank, explainsMessage: true, lasts: m.isUnanswered}
	switch backtrack := m.step.Backtrack(&m.h.Step(m.step.Step - 1).View); {
	case backtrack != nil:
		x.text, x.rank, x.lasts = backtrack, backtrackRank, nil
	case m.new.Paused: // raft pauses only after a probe with entries
		x.text = say.New("%v has queued a probe for %s: one MsgApp from index %d on, filled up to MaxSizePerMsg. raft sends more only after an answer.", leader, peer, m.new.Next)
	default:
		x.text = say.New("%v has queued a probe for %s: an empty MsgApp, which checks the entry at index %d.", leader, peer, m.new.Next-1)
	}
	return x
}

// explainReport explains a call of ReportSnapshot. Only after a success, next follows the snapshot (Progress.BecomeProbe).
func (m move) explainReport() finding {
	x := finding{isReport: true, lasts: func(p view.Progress) bool { return p == m.new }}
	switch {
	case m.old.PendingSnapshot <= m.old.Match: // both reports have the same result
	case m.new.Next <= m.old.PendingSnapshot:
		x.text = say.New("ReportSnapshot has told %v that its snapshot for %s was lost. raft tries again after the next answer to a heartbeat.", m.now.ID, m.new.ID)
		x.rank = snapshotRank
	default:
		x.text = say.New("ReportSnapshot has told %v that its snapshot has reached %s. raft waits for an answer.", m.now.ID, m.new.ID)
		x.rank = recoveryRank
	}
	return x
}

// explainWindow explains a step in the state replicate, where Paused means that the inflights are full.
func (m move) explainWindow() finding {
	leader, peer := m.now.ID, m.new.ID
	hasEntries := m.new.Next > max(m.old.Next, m.new.Match+1)
	hasNews := m.now.Log.Last() > m.was.Log.Last() || m.now.Commit > m.was.Commit
	switch {
	case m.got(raftpb.MsgHeartbeatResp) && m.queues(raftpb.MsgApp):
		return m.explainHeartbeat(hasEntries)
	case m.got(raftpb.MsgAppResp) && m.old.Paused && hasEntries:
		text := say.New("An acknowledgement of %s has freed a slot of the full window, so %v has queued entries that waited.", peer, leader)
		return finding{text: text, rank: freedSlotRank, explainsMessage: true}
	case m.new.Paused && (hasEntries || hasNews):
		text := say.New("The window of %v for %s is full (inflights: %d), so new entries wait.", leader, peer, m.new.Inflight)
		if isWaiting := m.new.Next <= m.now.Log.Last(); !isWaiting {
			text = say.New("The window of %v for %s is full (inflights: %d), so a new entry would wait.", leader, peer, m.new.Inflight)
		}
		isFull := func(p view.Progress) bool {
			return p.State == view.StateReplicate && p.Paused && p.Inflight == m.new.Inflight
		}
		return finding{text: text, rank: fullWindowRank, lasts: isFull}
	}
	return finding{}
}

// explainHeartbeat explains the MsgApp that follows the answer to a heartbeat in the state replicate.
func (m move) explainHeartbeat(hasEntries bool) finding {
	leader, peer := m.now.ID, m.new.ID
	x := finding{rank: heartbeatInWindowRank, explainsMessage: true}
	switch hasFreed := hasEntries || m.new.Inflight < m.old.Inflight; {
	case m.old.Paused && hasFreed:
		x.text = say.New("In raft 3.5, a heartbeat's answer frees a slot of a full window. %v has queued a MsgApp for %s.", leader, peer)
	case m.old.Paused:
		x.text = say.New("Unlike in raft 3.5, a heartbeat's answer frees no slot, so %v has queued an empty MsgApp for %s.", leader, peer)
	case !hasEntries:
		x.text = say.New("%v still lacks the answer of %s for index %d, so it has queued an empty MsgApp to ask again.",
			leader, peer, m.now.Log.Last())
		x.rank, x.lasts, x.awaited = probeRank, m.isUnanswered, m.now.Log.Last()
	}
	return x
}

// sentSnapshot is a MsgSnap whose way has ended. The zero value stands for none.
type sentSnapshot struct {
	index uint64
	// step has ended its way, and compacted is the leader's last compacted index then.
	step      int
	compacted uint64
	isLost    bool
}

// isOutdated reports whether the leader had compacted the entry after the snapshot when that arrived.
func (s sentSnapshot) isOutdated() bool { return !s.isLost && HasCompactedNext(s.index, s.compacted) }

// HasCompactedNext reports whether a log that is compacted up to an index lacks the entry after a snapshot.
func HasCompactedNext(snapshot, compacted uint64) bool { return compacted > snapshot }

// lastSnapshot returns the last snapshot of a leader's term for a peer, in the recent steps up to `at`.
func lastSnapshot(h *history.Kept, at int, leader *view.Node, peer view.NodeID) sentSnapshot {
	step, e := h.Since(at-snapshotSteps).Last(at, func(_ int, e *view.Event) bool {
		if e.Kind != view.Delivered && e.Kind != view.Lost && e.Kind != view.Dropped {
			return false
		}
		m := e.Message()
		return m.Snapshot != nil && m.From == leader.ID && m.To == peer && m.Term == leader.Term
	})
	if e == nil {
		return sentSnapshot{}
	}
	compacted := h.Step(step).View.Node(leader.ID).Log.Compacted
	return sentSnapshot{e.Message().Snapshot.Index, step, compacted, e.Kind != view.Delivered}
}

// snapshotSteps limits the search for an earlier snapshot. On a slow link, it has arrived many ticks ago.
const snapshotSteps = 4 * recentSteps

// OutdatedSnapshots counts the snapshots in a row that have not let a peer catch up, because the leader compacted the next
// entry while they were on their way. index is that of the last one. The count is 0 unless a newer snapshot is pending.
func OutdatedSnapshots(h *history.Kept, at int, leader *view.Node, peer view.NodeID) (count int, index uint64) {
	newer := leader.ProgressOf(peer).PendingSnapshot
	for at > h.Oldest() {
		s := lastSnapshot(h, at, leader, peer)
		hasFollowed := h.Step(at).View.Node(leader.ID).ProgressOf(peer).Match > s.index
		if !s.isOutdated() || s.index >= newer || hasFollowed {
			break
		}
		count, index, newer, at = count+1, max(index, s.index), s.index, s.step-1
	}
	return count, index
}
