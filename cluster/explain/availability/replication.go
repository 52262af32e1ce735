package availability

import (
	"cmp"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// This file lets the leaders of an outlook send their logs, and commit.

// lead lets a leader send its log, and commit and apply its next change of the configuration. It reports whether that has
// changed the leader.
func (o *outlook) lead(l *view.Node) bool {
	change := uint64(0)
	if l.PendingConfIndex > l.Applied {
		change = nodefacts.NextChange(l, l.Log.Last())
	}
	if by := o.answersWithHigherTerm(l); by != nil && !o.appliesBeforeAnswer(l, change, by.ID) {
		depose(l, by.Term)
		return true
	}
	isOvertaken := o.transferOvertakes(l, change)
	if !isOvertaken {
		// A leader that does not wait for the commit has applied its change already.
		o.commitChange(l, cmp.Or(change, l.PendingConfIndex))
	}
	o.broadcast(l)
	if change != 0 && o.applyChanges(l) {
		return true
	}
	if (isOvertaken || !o.commits(l)) && o.completesTransfer(l) {
		o.campaign(o.Node(l.Transferee), nodefacts.CampaignTransfer)
		o.deliver()
		return true
	}
	return false
}

// completesTransfer reports whether a leader's transferee is going to start an election.
func (o *outlook) completesTransfer(l *view.Node) bool {
	n := o.Node(l.Transferee)
	return n != nil && o.getsTimeoutNow(l, n) && o.mayCampaign(n)
}

// mayCampaign reports whether a node asks for votes when its election timeout ends. raft refuses while a committed change
// of the configuration is not applied (hup in raft.go), and it learns of applied entries only in Advance.
func (o *outlook) mayCampaign(later *view.Node) bool {
	now := o.now.Node(later.ID)
	if !later.Up || later.Config == nil || !later.Config.IsVoter(later.ID) {
		return false
	}
	return nodefacts.Advances(now) && !nodefacts.OwesAdvance(now) || !hasUnadvancedChange(now, later.Log, later.Commit)
}

// getsTimeoutNow reports whether a leader is going to send MsgTimeoutNow to a node. It does that when the transferee has
// caught up.
func (o *outlook) getsTimeoutNow(l, n *view.Node) bool {
	return n.ID == l.Transferee && o.acknowledges(l, n.ID) && l.ProgressOf(n.ID).Match < l.Log.Last()
}

// transferOvertakes reports whether a transferee deposes a leader while the commit of a change waits for a stalled voter.
func (o *outlook) transferOvertakes(l *view.Node, change uint64) bool {
	if change <= l.Commit || !o.completesTransfer(l) {
		return false
	}
	stall := max(int(o.now.Node(l.ID).StalledTicks), nodefacts.CanPromiseIn(o.now.Node(l.Transferee)))
	caughtUpIn := stall + commitTime(o.now)
	deposedIn := caughtUpIn + o.now.RoundTrip(l.ID, l.Transferee) // MsgTimeoutNow to the transferee, and its MsgVote back
	return !l.Config.Majority(func(id view.NodeID) bool {
		return o.matchOf(l, id) >= change || o.acknowledges(l, id) && nodefacts.CanPromiseIn(o.now.Node(id)) <= deposedIn
	})
}

// commitChange lets a leader commit the change at an index, if it can.
func (o *outlook) commitChange(l *view.Node, index uint64) {
	switch {
	case index <= l.Commit || index > l.Log.Last() || !o.commitsUpTo(l, index):
	case o.commitsBacklogAtOnce(l, index):
		l.Commit = l.Log.Last()
	default:
		l.Commit = index
	}
}

// commitsBacklogAtOnce reports whether a leader commits a change together with the changes after it. This happens if it has
// not sent the change to a quorum yet, and one MsgApp has room for all of them. It needs DisableConfChangeValidation.
func (o *outlook) commitsBacklogAtOnce(l *view.Node, change uint64) bool {
	isLeader := func(id view.NodeID) bool { return id == l.ID }
	switch last := l.Log.Last(); {
	case !o.Timing.NoValidation:
		return false
	case l.Config.Majority(isLeader): // one Ready saves all of them
		return lastTakenEntry(o.now.Node(l.ID)) < change
	case lastThatFits(l.Log, max(change, l.Log.First()), last, o.Timing.MessageBytes) < last:
		return false
	}
	return !l.Config.Majority(func(id view.NodeID) bool { return isLeader(id) || l.ProgressOf(id).Next > change })
}

// answersWithHigherTerm returns a member that answers the leader's next message with a higher term, nil for none. Without
// PreVote and CheckQuorum, raft ignores such a message in silence.
func (o *outlook) answersWithHigherTerm(l *view.Node) *view.Node {
	if !o.Timing.PreVote && !o.Timing.CheckQuorum {
		return nil
	}
	for _, n := range o.Nodes {
		if l.Config.Has(n.ID) && o.Exchange(l.ID, n.ID).Kind == view.TermTooLow && nodefacts.ThreadStall(n, view.AppendLane) == 0 {
			return n
		}
	}
	return nil
}

// appliesBeforeAnswer reports whether a leader applies a change before it gets a member's next answer. If the change removes
// the member, raft ignores that answer. A paused member answers only after the next heartbeat.
func (o *outlook) appliesBeforeAnswer(l *view.Node, change uint64, id view.NodeID) bool {
	if change == 0 || !appliesChanges(l) {
		return false
	}
	needsNoTick := o.Timing.Delay == 0 && !hasUnequalDelays(o.now) && len(stalled(o.now)) == 0
	now := o.now.Node(l.ID)
	isPaused := now.ProgressOf(id).Paused && !now.ReadyWaiting
	return change <= l.Commit || needsNoTick && isPaused && o.commitsUpTo(l, change)
}

// sendNewCommit lets a leader send what the answers so far have committed, before it steps down.
func (o *outlook) sendNewCommit(n *view.Node) {
	if n.Role == view.Leader && n.Commit > o.now.Node(n.ID).Commit {
		o.broadcast(n)
	}
}

// broadcast gives the leader's log to the members that answer it.
func (o *outlook) broadcast(l *view.Node) {
	for _, n := range o.Nodes {
		isRival := n.Role == view.Leader && n.Term == l.Term
		if !n.Up || isRival || !nodefacts.HearsHeartbeats(&o.View, l, n) || o.isAboutToLeaveTerm(n, l) {
			continue
		}
		n.Term, n.Role, n.Lead = l.Term, view.Follower, l.ID
		if o.acknowledges(l, n.ID) {
			catchUp(l, n)
		} else {
			o.sendWithoutAnswers(l, n)
		}
		o.applyChanges(n)
	}
}

// catchUp gives a member the leader's log, and the configuration of the entries that the leader has compacted.
func catchUp(l, n *view.Node) {
	if n.Applied < l.Log.Compacted {
		n.Config, n.Applied = l.Config, l.Applied
	}
	n.Log, n.Commit = l.Log, max(n.Commit, l.Commit)
}

// sendWithoutAnswers is broadcast for a member whose further answers do not arrive. It gets the log after its last answer.
// A heartbeat has the commit index only up to the acknowledged entries (sendHeartbeat in raft.go), but the MsgApp after a
// commit has all of it.
func (o *outlook) sendWithoutAnswers(l, n *view.Node) {
	n.Commit = max(n.Commit, min(o.matchOf(l, n.ID), l.Commit, n.Log.Last()))
	if !o.Obstacle(n.ID, l.ID).Lasting() || !isPrefix(n.Log, l.Log) {
		return
	}
	p := l.ProgressOf(n.ID)
	_, isAnswered := o.answers[view.Link{From: n.ID, To: l.ID}]
	isUpToDate := p.State == view.StateReplicate && !p.Paused && n.Log.Last() >= p.Next-1
	now := o.now.Node(l.ID)
	hasNews := l.Commit > now.Commit || l.Log.Last() > now.Log.Last()
	if isAnswered || isUpToDate && hasNews {
		catchUp(l, n)
	}
}

// isPrefix reports whether a log has the last entry of another one.
func isPrefix(short, long *view.Log) bool {
	return short.Last() <= long.Last() && long.Term(short.Last()) == short.Term(short.Last())
}

// matchOf returns the highest index that a member has acknowledged to a leader, or is about to.
func (o *outlook) matchOf(l *view.Node, id view.NodeID) uint64 {
	return max(l.ProgressOf(id).Match, o.answers[view.Link{From: id, To: l.ID}])
}

// acknowledges reports whether a member acknowledges the new entries of a leader.
func (o *outlook) acknowledges(l *view.Node, id view.NodeID) bool {
	if id == l.ID && !nodefacts.CountsItself(l) {
		return false
	}
	return !o.Promise(l.ID, id).Exists() && !nodefacts.NeverCatchesUp(o.now, o.now.Node(l.ID), o.now.Node(id))
}

// commits reports whether a node leads, and a quorum acknowledges its entries.
func (o *outlook) commits(l *view.Node) bool {
	return l.Up && l.Role == view.Leader && l.Config.Majority(func(id view.NodeID) bool { return o.acknowledges(l, id) })
}

// commitsUpTo reports whether a leader commits the entry at an index. A voter that has acknowledged the entry counts, even if
// the leader does not reach it any more.
func (o *outlook) commitsUpTo(l *view.Node, index uint64) bool {
	for index < l.Log.Last() && l.Log.Term(index) != l.Term { // a leader counts only entries of its own term
		index++
	}
	return l.Config.Majority(func(id view.NodeID) bool { return o.acknowledges(l, id) || o.matchOf(l, id) >= index })
}
