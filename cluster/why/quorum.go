package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// quorum has the voters of a node's configuration, and says which of them the node reaches. A joint configuration has two
// halves, the incoming one first.
type quorum []half

// half is the set of voters of a configuration, or of one half of a joint configuration. A majority
// of each half must agree.
type half struct {
	voters []view.NodeID
	// missing has the voters that are not reached.
	missing []view.NodeID
}

// need returns how many voters are a majority.
func (h half) need() int { return len(h.voters)/2 + 1 }

// have returns how many voters are reached.
func (h half) have() int { return len(h.voters) - len(h.missing) }

// lost reports whether the voters that are reached are no majority.
func (h half) lost() bool { return h.have() < h.need() }

// quorumOf returns the quorum of a configuration. reaches reports whether a voter is reached.
func quorumOf(c *view.Config, reaches func(view.NodeID) bool) quorum {
	all := quorum{{voters: c.Voters}}
	if c.Joint() {
		all = append(all, half{voters: c.Outgoing})
	}
	for i := range all {
		for _, id := range all[i].voters {
			if !reaches(id) {
				all[i].missing = append(all[i].missing, id)
			}
		}
	}
	return all
}

// leaderQuorum returns the voters that answer a leader now.
func leaderQuorum(v *view.View, l *view.Node) quorum {
	return quorumOf(l.Config, func(id view.NodeID) bool { return !v.Exchange(l.ID, id).Exists() })
}

// candidateQuorum returns the voters that can answer a node's request for votes in a later term.
func candidateQuorum(v *view.View, n *view.Node) quorum {
	return quorumOf(n.Config, func(id view.NodeID) bool { return !v.Exchange(n.ID, id).Lasting() })
}

// lost reports whether a majority of a half is not reached.
func (q quorum) lost() bool { return slices.ContainsFunc(q, half.lost) }

// reached returns how many voters are reached. A voter of both halves counts twice.
func (q quorum) reached() (n int) {
	for _, h := range q {
		n += h.have()
	}
	return n
}

// missing returns the voters that are not reached, sorted by ID. It leaves out a half that has a majority.
func (q quorum) missing() []view.NodeID {
	var all []view.NodeID
	for _, h := range q {
		if h.lost() {
			all = append(all, h.missing...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// sayReached returns the end of a sentence that begins with "it reaches": "2 of 3 voters and needs 2".
func (q quorum) sayReached() *say.Text {
	in := q[0]
	if len(q) == 1 {
		return say.New("%d of %d voters and needs %d", in.have(), len(in.voters), in.need())
	}
	out := q[1]
	return say.New("%d of %d incoming voters (it needs %d) and %d of %d outgoing ones (it needs %d)",
		in.have(), len(in.voters), in.need(), out.have(), len(out.voters), out.need())
}

// sayMajority says how many voters a configuration needs: "2 of 3 voters".
func sayMajority(c *view.Config) say.Sayer {
	need := func(h half) *say.Text { return say.New("%d of %d voters", h.need(), len(h.voters)) }
	return say.Join(say.Each(quorumOf(c, func(view.NodeID) bool { return true }), need), " and ")
}

// members returns the voters of both halves of a configuration by ID, without duplicates.
func members(c *view.Config) []view.NodeID {
	ids := slices.Concat(c.Voters, c.Outgoing)
	slices.Sort(ids)
	return slices.Compact(ids)
}

// lostAcknowledged reports whether a member has lost committed entries that it had acknowledged to
// the leader. Then the leader sends it a commit index after the end of its log, and raft panics:
// "tocommit is out of range" (commitTo in log.go). The log of a member in another process arrives
// late, so lostAcknowledged is true for it only if the member has stopped with an error.
func lostAcknowledged(l, n *view.Node) bool {
	if n.Unobserved() || isEndedProcess(n) || n.Remote && n.Failure == nil {
		return false
	}
	return min(l.ProgressOf(n.ID).Match, l.Commit) > n.Log.Last()
}

// neverCatchesUp reports whether a member that answers the leader can still not acknowledge new entries. It has lost
// acknowledged ones, it ignores the leader's snapshot, or the leader waits for a report about a snapshot and never gets one.
func neverCatchesUp(v *view.View, l, n *view.Node) bool {
	if n == nil || n.Unobserved() || n.ID == l.ID {
		return false
	}
	p := l.ProgressOf(n.ID)
	unreported := p.State == view.StateSnapshot && l.Broken.Has(rule.NoReportSnapshot)
	willPanic := lostAcknowledged(l, n) && !mayBeRepaired(v, l, n)
	isStuckInSnapshot := unreported && !snapshotUnderWay(v, l, n)
	return willPanic || ignoresSnapshot(v, l, n) || isStuckInSnapshot
}

// mayBeRepaired reports whether a probe or a snapshot can repair a member's log before a heartbeat makes it panic.
func mayBeRepaired(v *view.View, l, n *view.Node) bool {
	p := l.ProgressOf(n.ID)
	isAppend := func(f view.InFlight) bool { return f.Type == raftpb.MsgApp && f.From == l.ID && f.To == n.ID }
	isAnswer := func(f view.InFlight) bool { return f.Type == raftpb.MsgAppResp && f.From == n.ID && f.To == l.ID }
	if p.State == view.StateReplicate { // the rejection of a new entry starts a probe
		return slices.ContainsFunc(v.Messages, func(f view.InFlight) bool { return isAppend(f) && f.Index > p.Match })
	}
	isInFlight := slices.ContainsFunc(v.Messages, isAppend) || slices.ContainsFunc(v.Messages, isAnswer)
	return !p.Paused || isAboutToSend(l, n.ID) || hasReadyAhead(n) || isInFlight
}

// ignoresSnapshot reports whether a new member needs the leader's snapshot, whose ConfState lacks it because it was added
// later (restore in raft.go). It is false if the leader is about to take a snapshot that has the member.
func ignoresSnapshot(v *view.View, l, n *view.Node) bool {
	if !l.Broken.Has(rule.SkipSnapshotConfState) || n.Log.Last() > 0 || l.Log.Compacted == 0 {
		return false
	}
	nextSnapshot := l.Disk.Snapshot + timing(v).Snapshot + 1
	isDue := nextSnapshot <= max(l.Commit, l.PendingConfIndex) && l.Loop.Has(view.TriggerSnapshot)
	for i := l.Log.NextConfChange(l.Disk.Snapshot + 1); i != 0; i = l.Log.NextConfChange(i + 1) {
		cc, err := view.DecodeConfChange(l.Log.Entry(i))
		isAbout := func(c raftpb.ConfChangeSingle) bool { return view.NodeID(c.NodeID) == n.ID }
		if err == nil && slices.ContainsFunc(cc.AsV2().Changes, isAbout) {
			nextSnapshotHasMember := isDue && i <= nextSnapshot
			return !nextSnapshotHasMember
		}
	}
	return false
}

// snapshotUnderWay reports whether the leader's snapshot or the answer to it may still arrive.
func snapshotUnderWay(v *view.View, l, n *view.Node) bool {
	belongs := func(m *view.Message) bool {
		return m.Snapshot != nil && m.To == n.ID || acknowledges(m, n.ID, l.ID, l.ProgressOf(n.ID).PendingSnapshot)
	}
	return l.ReadyWaiting || n.ReadyWaiting || slices.ContainsFunc(pendingMessages(v, never), belongs)
}
