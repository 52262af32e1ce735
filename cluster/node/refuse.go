package node

import (
	"errors"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// deciding returns the fields from which package view derives a Denial. Unlike View, it can run during a call into raft.
func (n *Node) deciding() (view.Node, view.Timing) {
	s, c := &n.seen, &n.cfg.Raft
	state := view.Node{
		ID: n.cfg.ID, Role: s.role, Lead: s.lead, Commit: s.commit, Applied: n.applied, Log: s.log, Config: s.config,
		Transferee: view.NodeID(*n.raft.Transferee), PendingConfIndex: *n.raft.PendingConfIndex, Backlog: n.backlog(),
	}
	return state, view.Timing{UncommittedBytes: c.MaxUncommittedEntriesSize, NoForwarding: c.DisableProposalForwarding}
}

// dropped replaces raft's error for a dropped proposal or message with one that has the reason.
// raft has one error for several reasons (stepLeader, stepCandidate and stepFollower in raft.go).
// It returns nil for nil. proposal has the entries of the message.
func (n *Node) dropped(err error, proposal []raftpb.Entry) error {
	s := &n.seen
	switch {
	case errors.Is(err, raft.ErrStepPeerNotFound):
		return say.Errorf("raft ignored a response from a node that is not in its configuration")
	case !errors.Is(err, raft.ErrProposalDropped):
		return err
	}
	state, timing := n.deciding()
	switch denial := state.DeniesProposal(&timing, 0); {
	case denial == view.DeniedForwarding:
		return say.Errorf("%v does not forward proposals to the leader %v (DisableProposalForwarding)", n.cfg.ID, s.lead)
	case denial == view.DeniedLeaderless:
		return n.leaderless()
	case denial == view.DeniedAsOutsider:
		return say.Errorf("%v leads, but was removed from the configuration, so it takes no proposals", n.cfg.ID)
	case denial == view.DeniedByTransfer:
		return say.Errorf("%v transfers its leadership to %v", n.cfg.ID, state.Transferee)
	}
	bytes := 0
	for i := range proposal {
		bytes += len(proposal[i].Data)
	}
	return say.Errorf("%s: raft counts %d bytes, the proposal has %d, and the limit is %d",
		n.tooManyEntries(), state.Backlog.UncommittedBytes, bytes, timing.UncommittedBytes)
}

// tooManyEntries names the entries that a leader counts towards its limit of uncommitted bytes.
func (n *Node) tooManyEntries() *say.Text {
	switch s := &n.seen; {
	case s.commit == s.log.Last() && n.threads != nil:
		return say.New("%v has too many committed entries that its apply thread has not reported (MaxUncommittedEntriesSize)", n.cfg.ID)
	case s.commit == s.log.Last(): // raft counts an entry until Advance
		return say.New("%v has too many committed entries for which it has not called Advance (MaxUncommittedEntriesSize)", n.cfg.ID)
	}
	return say.New("%v has too many entries that are not committed (MaxUncommittedEntriesSize)", n.cfg.ID)
}

// Accepts reports whether raft would certainly append or forward a proposal of this size, also after the node has
// processed its Readies.
func (n *Node) Accepts(bytes int) bool {
	state, timing := n.deciding()
	// raft exempts the first proposal from its limit. A batch of several puts must not use that exception.
	isTooLarge := timing.UncommittedBytes > 0 && uint64(bytes) > timing.UncommittedBytes
	mayBeRemoved := state.Role == view.Leader && (state.PendingConfIndex > n.applied || state.Config.Joint())
	return !isTooLarge && !mayBeRemoved && state.DeniesProposal(&timing, bytes) == view.NoDenial
}

func (n *Node) leaderless() error {
	return say.Errorf("%v knows no leader at term %d", n.cfg.ID, n.seen.term)
}

func (n *Node) refuse(format string, args ...any) {
	n.emit(view.Event{Kind: view.Refused, Reason: say.New(format, args...)})
}

// refuseTransfer emits the reason if raft will ignore a leadership transfer. raft does not return an error then.
func (n *Node) refuseTransfer(to view.NodeID, term uint64) {
	if why := n.ignoresTransfer(to, term); why != nil {
		n.refuse("a transfer: %s", why)
	}
}

// refuseChange emits the event for a configuration change that raft is about to replace with an empty entry.
func (n *Node) refuseChange() {
	s, at := &n.seen, n.refusedChange()
	cc, _ := view.DecodeConfChange(&n.proposal[at]) // raft has decoded it too
	change := view.SayConfChange(cc)
	n.proposal[at] = raftpb.Entry{}
	state, timing := n.deciding()
	last := n.lastIndex()
	pending, applied := state.PendingConfIndex, state.RaftApplied()
	var why *say.Text
	switch denial := state.DeniesChange(&timing, 0, len(cc.AsV2().Changes) == 0); {
	case denial == view.DeniedInJoint:
		why = say.New("%s is not allowed in a joint configuration", change)
	case denial == view.DeniedOutsideJoint:
		why = say.New("%s is allowed only in a joint configuration", change)
	case denial == view.DeniedByLostChange, n.HasDropped() && pending > last:
		why = say.New("%s is not allowed until a new entry has index %d: raft has dropped an earlier change, but still counts it as pending", change, pending)
	case pending == s.inherited:
		why = say.New("%s is not allowed until the new leader has applied its old entries up to index %d; raft's applied index is %d", change, pending, applied)
	case n.HasDropped(): // another entry can have taken the place of the change
		why = say.New("%s is not allowed until index %d is applied; raft's applied index is %d", change, pending, applied)
	case pending <= n.applied:
		why = say.New("%s is not allowed yet: %v has applied the change at index %d, but raft learns this only from %s", change, n.cfg.ID, pending, n.applyReport())
	default:
		why = say.New("%s is not allowed until the change at index %d is applied; raft's applied index is %d", change, pending, applied)
	}
	n.emit(view.ReplacedChangeEvent(n.cfg.ID, s.term, last+1+uint64(at), why))
}

// lastIndex is raftLog.lastIndex. It is below the end of the observed log if raft has dropped entries.
func (n *Node) lastIndex() uint64 {
	unstable, _, _ := n.raw.Unfinished()
	snapshot, _ := n.raw.UnstableSnapshot()
	if n.HasDropped() && unstable == 0 && snapshot == 0 {
		return n.seen.storageLast
	}
	return n.seen.log.Last()
}

// applyReport names the call or message that tells raft which entries are applied.
func (n *Node) applyReport() string {
	if n.threads != nil {
		return "MsgStorageApplyResp"
	}
	return "Advance"
}

// refusedChange returns the position in n.proposal of the entry that raft is about to replace. The MsgProp of another
// program can have several entries. raft has accepted the changes before this one, or refuseChange has cleared them.
func (n *Node) refusedChange() int {
	isChange := func(e raftpb.Entry) bool { return e.Type != raftpb.EntryNormal }
	first := n.seen.log.Last() + 1
	for i, e := range n.proposal {
		if isChange(e) && first+uint64(i) > *n.raft.PendingConfIndex {
			return i
		}
	}
	// The pending change was in a proposal that raft has dropped.
	return slices.IndexFunc(n.proposal, isChange)
}
