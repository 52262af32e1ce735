package availability

import (
	"slices"

	"raftviz/cluster/internal/model/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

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
	// quorum is that of Node, in the outlook.
	quorum  nodefacts.Quorum
	outlook *outlook
	// held is set if the State is Deadlocked only because a leader keeps the others from asking for votes.
	held bool
}

// State says whether a cluster can commit entries.
type State uint8

const (
	// Available: a leader reaches a quorum, so entries can be committed.
	Available State = iota
	// Leaderless: no leader can commit, but a new one can be elected.
	Leaderless
	// Deadlocked: some node reaches a quorum, but no node will win an election. The voters that it reaches have
	// newer logs or answer too late, or the heartbeats of a leader without a quorum keep it from asking for votes.
	Deadlocked
	// QuorumLost: no node reaches a quorum, or no node is up.
	QuorumLost
	// Unknown: the answer depends on nodes in other processes, or the files of a recording do not say
	// whether the nodes run.
	Unknown
	// Waiting: no entry can be committed until something ends by itself, such as a stall or a transfer of the leadership.
	Waiting
)

// Lost reports whether the cluster cannot commit entries until somebody repairs it.
func (s State) Lost() bool { return s == Deadlocked || s == QuorumLost }

// Missing returns the voters that Node cannot reach, sorted by ID. In a joint configuration, it
// leaves out a half in which Node reaches a majority.
func (a *Availability) Missing() []view.NodeID { return a.quorum.Missing() }

// AvailabilityOf estimates the availability of the cluster in v.
func AvailabilityOf(v *view.View) Availability {
	var a Availability
	if leader := v.Leader(); leader != 0 {
		soon := outlookOf(v, commitTime(v))
		for _, l := range v.Nodes {
			if l.Up && l.Role == view.Leader && soon.hindrance(l) == nil {
				return Availability{Node: l.ID}
			}
		}
		a.Cause = soon.hindrance(v.Node(leader))
	}
	a.outlook = outlookOf(v, nodefacts.Forever)
	a.predict()
	a.considerRemovedFollower(v)
	a.considerRemote(v)
	a.Candidates = v.Where(nodefacts.AsksForVotes)
	return a
}

// commitTime returns the ticks in which a leader usually commits a new entry: a follower answers a heartbeat, and then the
// entry. A message that arrives later does not prevent that.
func commitTime(v *view.View) int {
	return nodefacts.TimingOf(v).Heartbeat + 4*nodefacts.TimingOf(v).Delay
}

// hindrance says why a leader cannot commit new entries, nil if it can. l is the leader as it is now.
func (o *outlook) hindrance(l *view.Node) *say.Text {
	v := o.now
	switch quorum := nodefacts.LeaderQuorum(v, l); {
	case l.StalledTicks > 0:
		return v.Obstacle(l.ID, l.ID).Text()
	case l.Removed && nodefacts.TimingOf(v).Linger > nodefacts.TimingOf(v).Election:
		return say.New("%v was removed, but runs on for up to %d ticks (linger), and sends heartbeats while it leads", l.ID, nodefacts.TimingOf(v).Linger)
	case l.Removed:
		return o.fates[l.ID]
	case len(l.Config.Voters) == 0: // a recording does not have the configuration
		return say.New("%v leads, but its voters are not known", l.ID)
	case quorum.Lost():
		return say.New("%v leads, but reaches %s (%s)", l.ID, quorum.SayReached(), v.Exchange(l.ID, quorum.Missing()[0]).Text())
	case l.Transferee != 0:
		return say.New("%v refuses proposals while it transfers its leadership to %v", l.ID, l.Transferee)
	case nodefacts.Unsaved(v, l).Exists():
		return say.New("%v leads, but no quorum can save new entries: %s", l.ID, nodefacts.Unsaved(v, l).Text())
	case nodefacts.RefusesPutsInStall(v, l) != view.NoLane:
		return say.New("%v refuses puts, because its unapplied entries fill MaxUncommittedEntriesSize: %s", l.ID, l.SayStall(nodefacts.RefusesPutsInStall(v, l)))
	case !l.Config.Has(l.ID):
		return say.New("%v is not a member any more, and still leads; it drops all proposals", l.ID)
	case refusesPutsForever(v, l):
		return say.New("%v refuses puts: it does not call Advance, so its entries fill MaxUncommittedEntriesSize", l.ID)
	case nodefacts.UncommittedIsFull(v, l) && !o.ignoresUncommitted:
		return say.New("%v refuses puts, because its uncommitted entries fill MaxUncommittedEntriesSize", l.ID)
	case o.commits(o.Node(l.ID)):
		return nil
	case o.fates[l.ID] != nil:
		return o.fates[l.ID]
	case !nodefacts.CountsItself(l):
		return say.New("%v does not call Advance, so raft 3.7 does not count it in its own quorum", l.ID)
	case unreportedSnapshot(v, l) != nil:
		return unreportedSnapshot(v, l)
	}
	return say.New("%v reaches a quorum, but too many of these voters cannot catch up or are about to stop", l.ID)
}

// unreportedSnapshot names a voter that is stuck because the leader does not call ReportSnapshot.
func unreportedSnapshot(v *view.View, l *view.Node) *say.Text {
	for _, id := range nodefacts.AllVoters(l.Config) {
		if l.ProgressOf(id).State == view.StateSnapshot && nodefacts.NeverCatchesUp(v, l, v.Node(id)) {
			return say.New("%v sends %v no entries, because it still waits for the report about its snapshot", l.ID, id)
		}
	}
	return nil
}

// predict sets the State and the Node of a cluster in which no leader can commit now.
func (a *Availability) predict() {
	o := a.outlook
	commitsPuts := func(l *view.Node) bool {
		return o.commits(l) && l.Config.Has(l.ID) && !refusesPutsForever(o.now, o.now.Node(l.ID))
	}
	if i := slices.IndexFunc(o.Nodes, commitsPuts); i >= 0 && o.outlastsElections(o.Nodes[i]) {
		a.State, a.Node = Waiting, o.Nodes[i].ID
		return
	}
	if ids := o.electableInStalls(); len(ids) > 0 {
		a.State, a.Node = Leaderless, ids[0]
		return
	}
	if ids := o.electableAfterStalls(); len(ids) > 0 {
		a.State, a.Node = Waiting, ids[0]
		if i := slices.IndexFunc(o.now.Nodes, o.getsVotes); i >= 0 {
			a.State, a.Node = Leaderless, o.now.Nodes[i].ID
		}
		return
	}
	if id := o.electedBeforeLeaderRuns(); id != 0 {
		a.State, a.Node = Leaderless, id
		return
	}
	a.State = QuorumLost
	a.Node, a.quorum = nodefacts.BestQuorum(&o.View)
	a.held = slices.ContainsFunc(o.Nodes, func(n *view.Node) bool {
		return nodefacts.NeedsQuorum(n) && n.Role != view.Leader && o.canWin(n, anyNode)
	})
	if a.Node != 0 && !a.quorum.Lost() {
		a.State = Deadlocked
	}
}

// considerRemovedFollower changes a lost State to Leaderless if a removed follower can keep running, and an election is
// possible with it. The leader sends that follower the commit index only once. If it misses this MsgApp, it does not stop.
func (a *Availability) considerRemovedFollower(v *view.View) {
	l := v.Node(v.Leader())
	if !a.State.Lost() || l == nil {
		return
	}
	for _, n := range v.Nodes {
		stops := n.Up && !a.outlook.Node(n.ID).Up
		if n == l || !stops || pendingRemoval(l, n.ID) == 0 || !mayMissCommit(v, l, n.ID) {
			continue
		}
		other := Availability{Cause: a.Cause, outlook: outlookWithUninformed(v, nodefacts.Forever, n.ID)}
		if other.predict(); other.State == Leaderless {
			*a = other
			return
		}
	}
}

// mayMissCommit reports whether a follower can miss the MsgApp with the next commit index, although its link works. The
// leader does not send it if the inflight window is full, and the follower rejects it if it arrives out of order.
func mayMissCommit(v *view.View, l *view.Node, id view.NodeID) bool {
	unacknowledged := l.Log.Last() - l.ProgressOf(id).Match
	windowCanFill := uint64(nodefacts.TimingOf(v).Inflight) <= unacknowledged || nodefacts.TimingOf(v).InflightBytes > 0
	return windowCanFill || hasRandomDelay(v, l.ID, id)
}

// considerRemote corrects a.State if it depends on nodes in other processes. The State is Available
// if a local node follows a leader in another process, and Unknown otherwise. If no node is up, the State
// is QuorumLost, unless nothing is known of most nodes.
func (a *Availability) considerRemote(v *view.View) {
	lead := v.Node(v.KnownLeader())
	switch {
	case lead != nil && lead.Unobserved():
		a.State = Unknown
		for _, n := range v.Nodes {
			if n.Up && n.Lead == lead.ID && n.ElectionElapsed <= n.ElectionTimeout {
				*a = Availability{State: Available, Node: lead.ID}
				return
			}
		}
	case a.Node == 0 && (v.HasRemote() || 2*len(v.Where(isUnclear)) > len(v.Nodes)):
		a.State = Unknown
	}
}

// isUnclear reports whether the files of a recording do not say whether a node runs, or in which configuration.
func isUnclear(n *view.Node) bool { return n.Unobserved() || n.Up && n.Unknown.Has(view.FactConfig) }

// Held reports whether the State is Deadlocked only because the heartbeats of a leader without a quorum keep the others
// from asking for votes.
func (a *Availability) Held() bool { return a.held }

// QuorumIsLost reports whether no voter reaches a quorum at this step. Unlike the State, this is a fact. The estimate only
// makes it false while something under way, such as a start, can bring the quorum back.
func (a *Availability) QuorumIsLost() bool {
	return a.State == QuorumLost && !nodefacts.AnyReachesQuorum(a.outlook.now)
}

// NeedsRemovedFollower reports whether a new leader can only be elected with the vote of a follower that is being removed.
// That follower stops when it applies its removal, so it can vote only if it misses the commit.
func (a *Availability) NeedsRemovedFollower() bool {
	return a.outlook != nil && a.outlook.uninformed != 0
}
