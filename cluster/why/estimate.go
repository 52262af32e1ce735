package why

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/model/availability"
	"raftviz/cluster/internal/model/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the released names of the packages availability and nodefacts. An alias would change their types.

// Availability estimates whether a cluster can commit entries, and if not, why. It assumes that the user does nothing more.
// It does not consider a crash or a failed write that is only planned, the random loss of messages, or a race that a
// leader with a quorum can still win: an election timeout or a pre-vote that ends before its next entry is committed.
type Availability struct {
	State State
	// Node is the leader that can commit entries. Without one, it is a node that can be elected, or else the voter that
	// reaches most voters. It is 0 if no voter is up.
	Node view.NodeID
	// Cause says why the leader with the highest term cannot commit new entries. It is nil if it can, or if no node leads.
	Cause *say.Text
	// Candidates has the nodes that ask for votes now. It can be nil if State is Available.
	Candidates []view.NodeID
	// computed has the rest of the estimate.
	computed availability.Availability
}

// State says whether a cluster can commit entries.
type State availability.State

const (
	// Available: a leader reaches a quorum, so entries can be committed.
	Available = State(availability.Available)
	// Leaderless: no leader can commit, but a new one can be elected.
	Leaderless = State(availability.Leaderless)
	// Deadlocked: some node reaches a quorum, but no node will win an election. The voters that it reaches have
	// newer logs or answer too late, or the heartbeats of a leader without a quorum keep it from asking for votes.
	Deadlocked = State(availability.Deadlocked)
	// QuorumLost: no node reaches a quorum, or no node is up.
	QuorumLost = State(availability.QuorumLost)
	// Unknown: the answer depends on nodes in other processes, or the files of a recording do not say
	// whether the nodes run.
	Unknown = State(availability.Unknown)
	// Waiting: no entry can be committed until something ends by itself, such as a stall or a transfer of the leadership.
	Waiting = State(availability.Waiting)
)

// Lost reports whether the cluster cannot commit entries until somebody repairs it.
func (s State) Lost() bool { return availability.State(s).Lost() }

// AvailabilityOf estimates the availability of the cluster in v.
func AvailabilityOf(v *view.View) Availability {
	a := availability.AvailabilityOf(v)
	return Availability{State: State(a.State), Node: a.Node, Cause: a.Cause, Candidates: a.Candidates, computed: a}
}

// current returns the estimate with the exported fields of a, which a caller can have changed.
func (a *Availability) current() *availability.Availability {
	e := a.computed
	e.State, e.Node, e.Cause, e.Candidates = availability.State(a.State), a.Node, a.Cause, a.Candidates
	return &e
}

// Missing returns the voters that Node cannot reach, sorted by ID. In a joint configuration, it
// leaves out a half in which Node reaches a majority.
func (a *Availability) Missing() []view.NodeID { return a.current().Missing() }

// Held reports whether the State is Deadlocked only because the heartbeats of a leader without a quorum keep the others
// from asking for votes.
func (a *Availability) Held() bool { return a.current().Held() }

// QuorumIsLost reports whether no voter reaches a quorum at this step. Unlike the State, this is a fact. The estimate only
// makes it false while something under way, such as a start, can bring the quorum back.
func (a *Availability) QuorumIsLost() bool { return a.current().QuorumIsLost() }

// NeedsRemovedFollower reports whether a new leader can only be elected with the vote of a follower that is being removed.
// That follower stops when it applies its removal, so it can vote only if it misses the commit.
func (a *Availability) NeedsRemovedFollower() bool { return a.current().NeedsRemovedFollower() }

// NeedsLastCommit reports whether the State is Leaderless only if the others learn that the removal of the leader is
// committed. Until then they need its vote. The leader stops when it has applied the removal, so flow control or a slow link
// can prevent that.
//
// Deprecated: This is an estimate. The command "can" asks the real nodes.
func (a *Availability) NeedsLastCommit() bool { return a.current().NeedsLastCommit() }

// Rivals returns two nodes that keep starting elections, where the candidate needs the vote of the other. That voter does
// not have the candidate among its own voters, so it sends it no MsgVote with its term. The candidate wins only if its own
// term happens to be higher.
//
// Both results are 0 if some node can win without such a voter. They are also 0 with PreVote, because a failed pre-vote
// raises no term.
//
// Deprecated: This is an estimate. The command "can" asks the real nodes.
func (a *Availability) Rivals() (candidate, voter view.NodeID) { return a.current().Rivals() }

// ReleasedAvailable returns the earlier meanings of the condition "available" in a lab, newest first. The sessions of
// these releases need them, because they do not say how many steps each "until" has made.
func ReleasedAvailable() []func(*view.View) bool { return availability.ReleasedAvailable() }

// WillCampaign reports whether a node can ask for votes, and no leader keeps its election timeout from ending.
func WillCampaign(v *view.View, id view.NodeID) bool { return availability.WillCampaign(v, id) }

// AnyReachesQuorum reports whether a voter or a leader reaches a quorum of the configuration that it has applied.
func AnyReachesQuorum(v *view.View) bool { return nodefacts.AnyReachesQuorum(v) }

// CanApply reports whether the change in an entry is possible in a configuration. A node skips one that is not.
func CanApply(c *view.Config, e *raftpb.Entry) bool { return nodefacts.CanApply(c, e) }

// Unsaved returns the reason why a leader that reaches a quorum gets too few acknowledgements now: the shortest stall of an
// append thread that it needs. It returns the zero Obstacle if there is no such reason.
func Unsaved(v *view.View, leader *view.Node) view.Obstacle { return nodefacts.Unsaved(v, leader) }

// UncommittedIsFull reports whether a leader's uncommitted entries leave no room for a put.
func UncommittedIsFull(v *view.View, l *view.Node) bool { return nodefacts.UncommittedIsFull(v, l) }

// RefusesPutsInStall returns the stalled thread for which a leader has no room for another put, NoLane for none. raft counts
// an entry towards MaxUncommittedEntriesSize until it knows that the entry is applied.
func RefusesPutsInStall(v *view.View, l *view.Node) view.Lane {
	return nodefacts.RefusesPutsInStall(v, l)
}
