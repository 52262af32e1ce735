package ticksummary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

// This file finds out why a follower has heard nothing from its leader for an election timeout.

// countCutTicks sets cutTicks, if the node's timer has run out and the partition has ended. One that lasts in the view now is
// in the picture.
func (r *Row) countCutTicks(kept *history.Kept, now *view.View) {
	if !r.timedOut() || r.Ticked.Lead == 0 {
		return
	}
	id, lead := r.Ticked.ID, r.Ticked.Lead
	if now.Links.Between(lead, id) != nil {
		return
	}
	elapsed := r.Ticked.ElectionElapsed + 1
	for at := r.tickedAt; elapsed > 0 && at > max(kept.Oldest(), r.tickedAt-maxSteps); at-- {
		step, before := kept.Step(at), kept.Step(at-1).View.Node(id)
		if step.Kind != view.KindTick || step.Node != id || before.ElectionElapsed >= elapsed {
			continue
		}
		elapsed = before.ElectionElapsed
		if step.Links.Between(lead, id) != nil {
			r.cutTicks++
		}
	}
}

// wasCutOff reports whether a partition that has ended has taken most of the node's timeout.
func (r *Row) wasCutOff() bool { return 2*r.cutTicks > int(r.Ticked.ElectionElapsed)+1 }

// isNextHeartbeatLate reports whether a follower has timed out while the first heartbeat since its timer began is still in flight.
// A later heartbeat is not the cause of the timeout. n is the follower before that tick.
func isNextHeartbeatLate(v *view.View, n *view.Node) bool {
	latestSent := v.Tick - int(n.ElectionElapsed) + v.Timing.Heartbeat
	return slices.ContainsFunc(v.Messages, func(m view.InFlight) bool {
		isOfLeader := m.Type == raftpb.MsgHeartbeat && m.From == n.Lead && m.To == n.ID
		return isOfLeader && int(m.Sent) <= latestSent && int(m.Due) > v.Tick
	})
}
