package view

// This file says which requests raft would accept on a node that is up. The rules are those of hup, stepLeader and
// stepFollower in raft.go, and are the same in all versions.

// Backlog is the work that raft does not know to be done. It has distances instead of indexes, so that many steps can
// share one value. The methods of Node turn them into indexes.
type Backlog struct {
	// Unapplied is the distance from raft's applied index to its commit index.
	Unapplied uint64
	// Unstored is the distance from the end of Storage to the end of the log. If Storage is longer after a conflict or a
	// snapshot, Surplus is the distance instead.
	Unstored, Surplus uint64
	// UncommittedBytes is the size that a leader counts towards MaxUncommittedEntriesSize.
	UncommittedBytes uint64
	// Snapshot is set while raft's unstable log has a snapshot.
	Snapshot bool
	// Unstable is the number of unstable entries. Saving counts those of them that were in a Ready, and Applying the
	// unapplied entries that were. raft 3.5 counts neither.
	Unstable, Saving, Applying uint64
	// Stored describes MemoryStorage.
	Stored *Stored
	// Reads is nil if no read waits.
	Reads *WaitingReads
	// Replay is the result of Node.Replay.
	Replay *Replay
	// WithDropped is the result of Node.WithDropped, nil for the node itself.
	WithDropped *Node `json:"-"`
}

// backlog returns n.Backlog. If the source lacks it, the result is an estimate from the current Ready, without a size.
func (n *Node) backlog() Backlog {
	if n.Backlog != nil {
		return *n.Backlog
	}
	applied, rd := min(n.Applied, n.Commit), n.Ready
	if rd != nil && len(rd.CommittedEntries) > 0 {
		applied = min(applied, rd.CommittedEntries[0].Index-1)
	}
	return Backlog{Unapplied: n.Commit - applied, Snapshot: rd != nil && rd.Snapshot != nil}
}

// RaftApplied returns raft's applied index. raft learns it only from Advance, or from the response of a thread.
func (n *Node) RaftApplied() uint64 { return n.Commit - min(n.backlog().Unapplied, n.Commit) }

// StorageLast returns the last index of the node's MemoryStorage.
func (n *Node) StorageLast() uint64 {
	b := n.backlog()
	return n.Log.Last() + b.Surplus - b.Unstored
}

// AwaitsSnapshot reports whether raft has a snapshot from the leader, and does not know that it is applied.
func (n *Node) AwaitsSnapshot() bool { return n.backlog().Snapshot }

// Denial is the reason why raft would refuse a request.
type Denial uint8

const (
	NoDenial           Denial = iota
	DeniedAsLeader            // The node leads already.
	DeniedAsLearner           // The node is a learner.
	DeniedAsOutsider          // The node is not in the configuration that it has applied.
	DeniedBySnapshot          // See Node.AwaitsSnapshot.
	DeniedByChange            // An entry that is or may be a configuration change is not applied.
	DeniedByLostChange        // PendingConfIndex is after the log, because raft has dropped that change for its size.
	DeniedByTransfer          // The leader transfers its leadership.
	DeniedBySize              // The entry exceeds MaxUncommittedEntriesSize.
	DeniedLeaderless          // The node knows no leader.
	DeniedForwarding          // DisableProposalForwarding is set.
	DeniedInJoint             // The configuration is joint, and the change does not leave it.
	DeniedOutsideJoint        // There is no joint configuration to leave.
)

// DeniesCampaign returns the reason why raft would not start an election.
func (n *Node) DeniesCampaign() Denial {
	isMember := n.Config.Has(n.ID)
	switch {
	case n.Role == Leader:
		return DeniedAsLeader
	case n.AwaitsSnapshot():
		return DeniedBySnapshot
	case isMember && !n.Config.IsVoter(n.ID):
		return DeniedAsLearner
	}
	change := n.Log.ConfChangeIn(n.RaftApplied()+1, n.Commit)
	mayJoin := change > n.Applied
	switch {
	case !isMember && !mayJoin:
		return DeniedAsOutsider
	case change != 0:
		return DeniedByChange
	}
	return NoDenial
}

// DeniesProposal returns the reason why raft would neither append nor forward an entry with this many bytes of data.
// A nil Timing stands for raft's defaults.
func (n *Node) DeniesProposal(t *Timing, bytes int) Denial {
	switch {
	case n.Role != Leader && n.Lead == 0:
		return DeniedLeaderless
	case n.Role != Leader && t != nil && t.NoForwarding:
		return DeniedForwarding
	case n.Role != Leader:
		return NoDenial
	case !n.Config.Has(n.ID):
		return DeniedAsOutsider
	case n.Transferee != 0:
		return DeniedByTransfer
	case !t.Fits(n.backlog().UncommittedBytes, bytes):
		return DeniedBySize
	}
	return NoDenial
}

// DeniesChange is DeniesProposal for a configuration change. It also says why a leader would replace the change with an
// empty entry.
func (n *Node) DeniesChange(t *Timing, bytes int, leavesJoint bool) Denial {
	isValidated := n.Role == Leader && (t == nil || !t.NoValidation)
	switch {
	case !isValidated || n.DeniesProposal(t, 0) != NoDenial:
	case n.PendingConfIndex > n.Log.Last():
		return DeniedByLostChange
	case n.PendingConfIndex > n.RaftApplied():
		return DeniedByChange
	case n.Config.Joint() && !leavesJoint:
		return DeniedInJoint
	case !n.Config.Joint() && leavesJoint:
		return DeniedOutsideJoint
	}
	return n.DeniesProposal(t, bytes)
}

// Fits reports whether a leader that has counted some uncommitted bytes has room for more. The first entry and an empty
// entry always fit.
func (t *Timing) Fits(counted uint64, more int) bool {
	hasLimit := t != nil && t.UncommittedBytes > 0
	return !hasLimit || counted == 0 || more == 0 || counted+uint64(more) <= t.UncommittedBytes
}
