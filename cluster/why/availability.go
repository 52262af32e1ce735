package why

import (
	"slices"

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
	quorum  quorum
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
func (a *Availability) Missing() []view.NodeID { return a.quorum.missing() }

// AvailabilityOf estimates the availability of the cluster in v. The other answers get their estimates only from here.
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
	a.outlook = outlookOf(v, never)
	a.predict()
	a.considerRemovedFollower(v)
	a.considerRemote(v)
	a.Candidates = v.Where(asksForVotes)
	return a
}

func asksForVotes(n *view.Node) bool {
	return n.Up && (n.Role == view.Candidate || n.Role == view.PreCandidate)
}

// commitTime returns the ticks in which a leader usually commits a new entry: a follower answers a heartbeat, and then the
// entry. A message that arrives later does not prevent that.
func commitTime(v *view.View) int { return timing(v).Heartbeat + 4*timing(v).Delay }

// hindrance says why a leader cannot commit new entries, nil if it can. l is the leader as it is now.
func (o *outlook) hindrance(l *view.Node) *say.Text {
	v := o.now
	switch quorum := leaderQuorum(v, l); {
	case l.StalledTicks > 0:
		return v.Obstacle(l.ID, l.ID).Text()
	case l.Removed && timing(v).Linger > timing(v).Election:
		return say.New("%v was removed, but runs on for up to %d ticks (linger), and sends heartbeats while it leads", l.ID, timing(v).Linger)
	case l.Removed:
		return o.fates[l.ID]
	case len(l.Config.Voters) == 0: // a recording does not have the configuration
		return say.New("%v leads, but its voters are not known", l.ID)
	case quorum.lost():
		return say.New("%v leads, but reaches %s (%s)", l.ID, quorum.sayReached(), v.Exchange(l.ID, quorum.missing()[0]).Text())
	case l.Transferee != 0:
		return say.New("%v refuses proposals while it transfers its leadership to %v", l.ID, l.Transferee)
	case Unsaved(v, l).Exists():
		return say.New("%v leads, but no quorum can save new entries: %s", l.ID, Unsaved(v, l).Text())
	case RefusesPutsInStall(v, l) != view.NoLane:
		return say.New("%v refuses puts, because its unapplied entries fill MaxUncommittedEntriesSize: %s", l.ID, l.SayStall(RefusesPutsInStall(v, l)))
	case !l.Config.Has(l.ID):
		return say.New("%v is not a member any more, and still leads; it drops all proposals", l.ID)
	case refusesPutsForever(v, l):
		return say.New("%v refuses puts: it does not call Advance, so its entries fill MaxUncommittedEntriesSize", l.ID)
	case UncommittedIsFull(v, l) && !o.ignoresUncommitted:
		return say.New("%v refuses puts, because its uncommitted entries fill MaxUncommittedEntriesSize", l.ID)
	case o.commits(o.Node(l.ID)):
		return nil
	case o.fates[l.ID] != nil:
		return o.fates[l.ID]
	case !countsItself(l):
		return say.New("%v does not call Advance, so raft 3.7 does not count it in its own quorum", l.ID)
	case unreportedSnapshot(v, l) != nil:
		return unreportedSnapshot(v, l)
	}
	return say.New("%v reaches a quorum, but too many of these voters cannot catch up or are about to stop", l.ID)
}

// unreportedSnapshot names a voter that is stuck because the leader does not call ReportSnapshot.
func unreportedSnapshot(v *view.View, l *view.Node) *say.Text {
	for _, id := range members(l.Config) {
		if l.ProgressOf(id).State == view.StateSnapshot && neverCatchesUp(v, l, v.Node(id)) {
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
	a.Node, a.quorum = bestQuorum(&o.View)
	a.held = slices.ContainsFunc(o.Nodes, func(n *view.Node) bool { return needsQuorum(n) && n.Role != view.Leader && o.canWin(n, anyNode) })
	if a.Node != 0 && !a.quorum.lost() {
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
		other := Availability{Cause: a.Cause, outlook: outlookWithUninformed(v, never, n.ID)}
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
	windowCanFill := uint64(timing(v).Inflight) <= unacknowledged || timing(v).InflightBytes > 0
	return windowCanFill || hasRandomDelay(v, l.ID, id)
}

// needsQuorum reports whether a node is up, and is a voter or a leader in a known configuration.
func needsQuorum(n *view.Node) bool {
	knowsVoters := n.Config != nil && len(n.Config.Voters) > 0
	return n.Up && knowsVoters && (n.Config.IsVoter(n.ID) || n.Role == view.Leader)
}

// bestQuorum returns the node with the best quorum among those that need one, 0 for none.
func bestQuorum(v *view.View) (best view.NodeID, q quorum) {
	for _, id := range v.Where(needsQuorum) {
		if other := candidateQuorum(v, v.Node(id)); best == 0 || other.isBetter(q) {
			best, q = id, other
		}
	}
	return best, q
}

// isBetter reports whether q has a majority and the other has none, or else whether it reaches more voters.
func (q quorum) isBetter(other quorum) bool {
	if q.lost() != other.lost() {
		return other.lost()
	}
	return q.reached() > other.reached()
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

// Matters reports whether an event is a usual cause of a change of the availability. A routine step, such as the delivery
// of a message, can change it too.
func Matters(e view.Event) bool {
	switch e.Kind {
	case view.Started, view.Crashed, view.Stopped, view.Ended, view.LinksChanged, view.LoopChanged, view.ConfigChanged, view.AppliedSnapshot,
		view.RoleChanged, view.LeaderChanged, view.Watched, view.Unwatched, view.ActivityChanged,
		view.ConfigSwitched, view.ConnectionLost, view.ConnectionBack, view.LogEnded,
		view.TermChanged, view.Stalled, view.TransferStarted, view.TransferAborted, view.ConfigProposed, view.Dropped, view.Wiped,
		view.RuleBroken, view.RuleObeyed, view.Recovered, view.LaneStalled, view.LaneResumed:
		return true
	case view.Ticked:
		return e.EndsStall()
	}
	return false
}
