package node

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Ignores returns the reason why raft will ignore a message without an error, nil if it will not. The caller asks
// before it calls Step. raft logs only some of these cases, so the rules follow Step and the step functions in raft.go.
//
// Step itself reports a vote request within a lease, and the messages for which raft returns an error. An answer to a
// vote request of the node's term is not reported: each election has answers that come after its end.
func (n *Node) Ignores(m *view.Message) *say.Text {
	s := &n.seen
	var why *say.Text
	switch {
	case m.Term != 0 && m.Term < s.term:
		why = n.ignoresOldTerm(m)
	case m.Term > s.term: // the node becomes a follower first
		why = n.ignoresAs(view.Follower, m)
	default:
		why = n.ignoresAs(s.role, m)
	}
	if why != nil && n.raw.IsResponse(m.Type) && !s.config.Has(m.From) {
		return nil // RawNode.Step returns an error before raft sees the message
	}
	return why
}

// ignoresOldTerm is Ignores for a message whose term is lower than the node's.
func (n *Node) ignoresOldTerm(m *view.Message) *say.Text {
	fromLeader := m.Type == raftpb.MsgApp || m.Type == raftpb.MsgHeartbeat
	switch {
	case m.Type == raftpb.MsgPreVote:
		return nil // raft rejects it
	case fromLeader && (n.cfg.Raft.CheckQuorum || n.cfg.Raft.PreVote):
		return say.New("its term %d is lower than %v's term %d; the answer has only the higher term", m.Term, n.cfg.ID, n.seen.term)
	}
	return say.New("its term %d is lower than %v's term %d", m.Term, n.cfg.ID, n.seen.term)
}

// ignoresAs is Ignores for a message whose term raft accepts. role is the node's role at that term.
func (n *Node) ignoresAs(role view.Role, m *view.Message) *say.Text {
	switch m.Type {
	case raftpb.MsgApp, raftpb.MsgHeartbeat, raftpb.MsgSnap:
		return n.ignoresLeader(role, m)
	case raftpb.MsgAppResp, raftpb.MsgHeartbeatResp:
		if role != view.Leader && m.Term <= n.seen.term { // a higher term has an effect
			return say.New("%v does not lead term %d", n.cfg.ID, n.seen.term)
		}
	case raftpb.MsgTimeoutNow:
		if role != view.Follower {
			return n.notFollower()
		}
		return n.cannotCampaign()
	case raftpb.MsgReadIndexResp:
		if role != view.Follower {
			return n.notFollower()
		}
	case raftpb.MsgReadIndex:
		if n.seen.lead == 0 {
			return say.OfError(n.leaderless())
		}
	case raftpb.MsgTransferLeader:
		return n.ignoresTransfer(m.From, m.Term)
	}
	return nil
}

func (n *Node) notFollower() *say.Text {
	return say.New("%v is a %v, and only a follower accepts this message", n.cfg.ID, say.Word(n.seen.role.String()))
}

// ignoresLeader is ignoresAs for the messages that only a leader sends.
func (n *Node) ignoresLeader(role view.Role, m *view.Message) *say.Text {
	s := &n.seen
	switch {
	case role == view.Leader: // only after a broken rule
		return say.New("%v leads term %d itself", n.cfg.ID, s.term)
	case m.Snapshot != nil:
		return n.ignoresSnapshot(m.Snapshot)
	case m.Index < s.commit && len(m.Entries) > 0 && m.Entries[len(m.Entries)-1].Index > s.log.Last():
		// handleAppendEntries also skips entries that the log has already, but this loses nothing.
		return say.New("its entries follow index %d, which is below %v's commit index %d", m.Index, n.cfg.ID, s.commit)
	}
	return nil
}

// ignoresSnapshot returns the reason why raft will not restore a snapshot (restore in raft.go), nil if it will.
func (n *Node) ignoresSnapshot(snap *view.Snapshot) *say.Text {
	s := &n.seen
	switch {
	case snap.Index <= s.commit:
		return say.New("the snapshot ends at index %d, and %v's commit index is %d already", snap.Index, n.cfg.ID, s.commit)
	case !snap.Config.Has(n.cfg.ID):
		return say.New("the snapshot's ConfState %v lacks %v", &snap.Config, n.cfg.ID)
	case s.log.Term(snap.Index) == snap.Term:
		return say.New("%v has the snapshot's last entry %d/%d already, so it only advances its commit index", n.cfg.ID, snap.Term, snap.Index)
	}
	return nil
}

// ignoresTransfer returns the reason why raft will ignore a leadership transfer to a node (stepLeader, for
// MsgTransferLeader), nil if it will not. term is that of a forwarded request, else 0.
func (n *Node) ignoresTransfer(to view.NodeID, term uint64) *say.Text {
	s := &n.seen
	switch {
	case term > s.term: // raft moves to that term first
		return say.New("%v knows no leader at term %d", n.cfg.ID, term)
	case s.lead == 0:
		return say.OfError(n.leaderless())
	case s.lead == to:
		return say.New("%v leads already", to)
	case s.role != view.Leader: // raft forwards it to the leader
	case !s.config.Has(to):
		return say.New("%v is not in the configuration", to)
	case slices.Contains(s.config.Learners, to):
		return say.New("%v is a learner", to)
	case to == view.NodeID(*n.raft.Transferee):
		return say.New("the transfer to %v has not ended yet", to)
	}
	return nil
}

// cannotCampaign returns the reason why raft will not start an election on a follower, nil if it will.
func (n *Node) cannotCampaign() *say.Text {
	state, _ := n.deciding()
	state.Role = view.Follower // a MsgTimeoutNow can have a higher term
	switch state.DeniesCampaign() {
	case view.DeniedBySnapshot:
		if n.threads != nil && n.applied >= state.Log.Compacted {
			return say.New("%v has applied a snapshot, but its append thread has not told raft yet", n.cfg.ID)
		}
		return say.New("%v must apply a snapshot first", n.cfg.ID)
	case view.DeniedAsLearner:
		return n.withUnapplied(say.New("%v is a learner", n.cfg.ID))
	case view.DeniedByChange:
		return say.New("%v must apply configuration changes first", n.cfg.ID)
	case view.DeniedAsOutsider:
		return n.withUnapplied(say.New("%v is not in the configuration that it has applied", n.cfg.ID))
	}
	return nil
}

// withUnapplied adds the first configuration change that the node has not applied to a reason, if there is one.
func (n *Node) withUnapplied(reason *say.Text) *say.Text {
	if change := n.unappliedChange(); change != nil {
		return say.New("%s; it has not applied %s", reason, view.SayEntry(change))
	}
	return reason
}

// unappliedChange returns the first configuration change in the log that the node has not applied, nil for none.
func (n *Node) unappliedChange() *raftpb.Entry {
	return n.seen.log.Entry(n.seen.log.NextConfChange(n.applied + 1))
}
