package availability

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/model/nodefacts"
	"raftviz/cluster/view"
)

// mayCampaign reports whether a node asks for votes when its election timeout ends. raft refuses while a committed change
// of the configuration is not applied (hup in raft.go), and it learns of applied entries only in Advance.
func (o *outlook) mayCampaign(later *view.Node) bool {
	now := o.now.Node(later.ID)
	if !later.Up || later.Config == nil || !later.Config.IsVoter(later.ID) {
		return false
	}
	return nodefacts.Advances(now) && !nodefacts.OwesAdvance(now) || !hasUnadvancedChange(now, later.Log, later.Commit)
}

// timesOut reports whether a node asks for votes when its timer ends, also if no further message reaches it.
func (o *outlook) timesOut(id view.NodeID) bool {
	alone := *o.now.Node(id)
	if campaignsIn(&alone) >= nodefacts.TimeoutIn(&alone) {
		return false
	}
	alone.Role, alone.Threads = view.Follower, nil
	(&outlook{View: *o.now, now: o.now}).applyChanges(&alone)
	return o.mayCampaign(&alone) && o.mayCampaign(o.Node(id))
}

// canWin reports whether n could be elected in a later term: it reaches enough voters whose log is
// not newer than its own (Raft 5.4.1), and their answers arrive before its longest election timeout. An unobserved node
// has an empty log here, so it counts as a voter for n. usable leaves out voters.
func (o *outlook) canWin(n *view.Node, usable func(view.NodeID) bool) bool {
	return o.mayCampaign(n) && n.Config.Majority(func(id view.NodeID) bool { return o.canGrant(id, n) && usable(id) })
}

// canGrant reports whether a candidate can get the vote of a voter in time.
func (o *outlook) canGrant(voter view.NodeID, candidate *view.Node) bool {
	if o.Exchange(candidate.ID, voter).Lasting() || voter == candidate.ID && !nodefacts.CountsItself(candidate) {
		return false
	}
	return !o.Node(voter).Log.NewerThan(candidate.Log) && !tooSlow(&o.View, candidate.ID, voter)
}

// anyNode is the argument of canWin that leaves out no node.
func anyNode(view.NodeID) bool { return true }

// tooSlow reports whether a candidate always starts its next election before the answer of a voter arrives.
func tooSlow(v *view.View, candidate, voter view.NodeID) bool {
	return v.Timing != nil && v.RoundTrip(candidate, voter) >= longestTimeout(v)
}

// getsVotes reports whether a candidate wins its present election without a stalled node. The requests and the answers can
// still be in flight. c is the candidate as it is now.
func (o *outlook) getsVotes(c *view.Node) bool {
	if !c.Up || c.Role != view.Candidate || c.StalledTicks > 0 {
		return false
	}
	return c.Config.Majority(func(id view.NodeID) bool {
		n := o.now.Node(id)
		isGranted := func(f view.InFlight) bool {
			isRequest := f.Type == raftpb.MsgVote && f.From == c.ID && f.To == id && f.Term == c.Term
			return isRequest && n.Up && n.StalledTicks == 0 && nodefacts.WouldGrant(n, f.Message, nodefacts.TimingOf(o.now))
		}
		return n != nil && (n.Term == c.Term && n.Vote == c.ID || slices.ContainsFunc(o.now.Messages, isGranted))
	})
}

// winners returns the nodes that could be elected.
func (o *outlook) winners() []view.NodeID {
	return o.Where(func(n *view.Node) bool { return o.canWin(n, anyNode) })
}

// electableInStalls returns the nodes that can be elected without waiting for a stall: they run, and so do enough voters
// by the end of their election timeouts.
func (o *outlook) electableInStalls() []view.NodeID {
	restless := o.restless(false)
	return o.Where(func(n *view.Node) bool {
		now := o.now.Node(n.ID)
		runsInTime := func(id view.NodeID) bool {
			stall := nodefacts.CanPromiseIn(o.now.Node(id))
			return stall == 0 || now.Role == view.Follower && stall < nodefacts.TimeoutIn(now)
		}
		return restless[n.ID] && now.StalledTicks == 0 && o.canWin(n, runsInTime)
	})
}

// electableAfterStalls returns the nodes that can be elected when all stalls have ended.
func (o *outlook) electableAfterStalls() []view.NodeID {
	restless := o.restless(true)
	return o.Where(func(n *view.Node) bool { return restless[n.ID] && o.canWin(n, anyNode) })
}

// electedBeforeLeaderRuns returns a node that can be elected because a pre-vote succeeds while the leader is stalled, 0 for
// none. It uses an outlook without the leader, because the entries that the leader sends after its stall arrive too late.
func (o *outlook) electedBeforeLeaderRuns() view.NodeID {
	l, t := o.now.Node(o.now.Leader()), nodefacts.TimingOf(o.now)
	if l == nil || l.StalledTicks == 0 || !t.PreVote {
		return 0
	}
	stall, winners, without := int(l.StalledTicks), o.winners(), outlookWithout(o.now, l)
	for _, id := range without.electableInStalls() {
		n := o.now.Node(id)
		timeout, _ := timeoutAfterMessages(o.now, n)
		hasNoLease := func(voter view.NodeID) bool {
			return voter == id || leaseEndsIn(o.now, o.now.Node(voter)) <= timeout+t.Delay
		}
		asksBeforeLeaderSends := timeout < stall || timeout == stall && !nodefacts.HasReadyAhead(l)
		switch {
		case !without.canWin(without.Node(id), hasNoLease):
		case timeout+2*t.Delay < stall: // its MsgVotes arrive before the leader's messages
			return id
		case asksBeforeLeaderSends && !nodefacts.HearsHeartbeats(o.now, l, n) && len(winners) > 0: // its new term deposes the leader
			return winners[0]
		}
	}
	return 0
}

// outlastsElections reports whether the cluster has a leader after the elections that leader l cannot prevent: one of
// them can succeed, or the higher terms leave l a quorum.
func (o *outlook) outlastsElections(l *view.Node) bool {
	if len(o.winners()) > 0 {
		return true
	}
	candidates := o.Where(func(n *view.Node) bool {
		isHeard := nodefacts.HearsHeartbeats(&o.View, l, n) && heardInTime(o.now, o.now.Node(l.ID), o.now.Node(n.ID))
		timesOut := !isHeard && (!nodefacts.TimingOf(o.now).PreVote || o.winsLatePreVote(l, n))
		return n != l && o.mayCampaign(n) && (timesOut || o.getsTimeoutNow(l, n))
	})
	keepsTerm := func(id view.NodeID) bool {
		return !slices.ContainsFunc(candidates, func(from view.NodeID) bool { return o.disturbs(from, id) })
	}
	return keepsTerm(l.ID) && l.Config.Majority(func(id view.NodeID) bool { return o.acknowledges(l, id) && keepsTerm(id) })
}

// winsLatePreVote reports whether a node gets a quorum of pre-votes that were granted before a stalled leader's next
// heartbeat. Unlike a candidate, it also counts answers that arrive after its election timeout.
func (o *outlook) winsLatePreVote(l, n *view.Node) bool {
	grants := func(id view.NodeID) bool { return !o.Exchange(n.ID, id).Lasting() && !o.Node(id).Log.NewerThan(n.Log) }
	return !o.endsPreVotes(l, n) && n.Config.Majority(grants)
}

// getsTimeoutNow reports whether a leader is going to send MsgTimeoutNow to a node. It does that when the transferee has
// caught up.
func (o *outlook) getsTimeoutNow(l, n *view.Node) bool {
	return n.ID == l.Transferee && o.acknowledges(l, n.ID) && l.ProgressOf(n.ID).Match < l.Log.Last()
}

// disturbs reports whether a node gets the higher term of a candidate. With CheckQuorum, it ignores the request for a vote,
// but the candidate answers a leader's heartbeat with its term.
func (o *outlook) disturbs(candidate, id view.NodeID) bool {
	if nodefacts.TimingOf(o.now).CheckQuorum && candidate != id {
		return !o.Exchange(id, candidate).Lasting() && o.Node(id).Role == view.Leader
	}
	return !o.Obstacle(candidate, id).Lasting()
}

// restless returns the nodes whose election timeouts will end again and again, if no leader can commit. The heartbeats of a
// leader keep the others quiet, unless CheckQuorum makes it step down, or a higher term gets to them. If afterStalls is set,
// it leaves out the pre-votes during the stall of a leader, if they have no lasting effect.
func (o *outlook) restless(afterStalls bool) map[view.NodeID]bool {
	restless := map[view.NodeID]bool{}
	// disturbed has the nodes that get ever higher terms from a restless one. PreVote prevents that.
	disturbed := map[view.NodeID]bool{}
	for changed := true; changed; {
		changed = false
		for _, n := range o.Nodes {
			if restless[n.ID] || !o.mayCampaign(n) || o.isQuiet(n, disturbed, afterStalls) {
				continue
			}
			restless[n.ID], changed = true, true
			for _, id := range nodefacts.AllVoters(n.Config) {
				if !nodefacts.TimingOf(o.now).PreVote && o.disturbs(n.ID, id) {
					disturbed[id] = true
				}
			}
		}
	}
	return restless
}

// isQuiet reports whether a node keeps its lead, or keeps hearing a leader.
func (o *outlook) isQuiet(n *view.Node, disturbed map[view.NodeID]bool, afterStalls bool) bool {
	if o.Timing == nil || disturbed[n.ID] {
		return false
	}
	for _, l := range o.Nodes {
		if !l.Up || l.Role != view.Leader || disturbed[l.ID] || o.Timing.CheckQuorum && nodefacts.LeaderQuorum(&o.View, l).Lost() {
			continue
		}
		inTime := afterStalls && o.endsPreVotes(l, n) || heardInTime(o.now, o.now.Node(l.ID), o.now.Node(n.ID))
		if l == n || nodefacts.HearsHeartbeats(&o.View, l, n) && inTime {
			return true
		}
	}
	return false
}

// endsPreVotes reports whether node n loses a pre-vote that it starts while leader l is stalled. After the stall:
//   - with CheckQuorum, the leader ignores the MsgPreVote;
//   - if its log is newer, it rejects the MsgPreVote;
//   - if it sends another message first, n becomes a follower again.
func (o *outlook) endsPreVotes(l, n *view.Node) bool {
	t, now := nodefacts.TimingOf(o.now), o.now.Node(l.ID)
	sendsFirst := nodefacts.HasReadyAhead(now) || l.Commit > now.Commit
	refuses := t.CheckQuorum || o.received[l.ID].NewerThan(o.received[n.ID])
	return t.PreVote && (refuses || now.StalledTicks == 0 || sendsFirst)
}

// WillCampaign reports whether a node can ask for votes, and no leader keeps its election timeout from ending.
func WillCampaign(v *view.View, id view.NodeID) bool {
	return outlookOf(v, nodefacts.Forever).restless(false)[id]
}
