package availability

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// This file predicts whether CheckQuorum lets a leader outlast a change of the voters.

// checkPassedByNewMembers returns when a leader first checks its quorum after it has added voters. It returns 0 if c adds
// none, or if that check fails. raft sets RecentActive for a new member (initProgress in confchange), so this check counts
// the member even if it has never answered.
func checkPassedByNewMembers(v *view.View, l *view.Node, c *view.Config) int {
	isNew := func(id view.NodeID) bool { return !l.Config.Has(id) }
	if !nodefacts.TimingOf(v).CheckQuorum || !slices.ContainsFunc(c.Voters, isNew) {
		return 0
	}
	check := nodefacts.QuorumCheckIn(v, l)
	for check <= max(nodefacts.ThreadStall(l, view.AppendLane), nodefacts.ThreadStall(l, view.ApplyLane)) {
		check += nodefacts.TimingOf(v).Election
	}
	isActive := func(id view.NodeID) bool {
		return id == l.ID || isNew(id) || nodefacts.NextAnswerIn(v, l, id, check-nodefacts.TimingOf(v).Election) < check
	}
	if c.Majority(isActive) {
		return check
	}
	return 0
}
