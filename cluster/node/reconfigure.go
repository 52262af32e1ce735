package node

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/confchange"
	"go.etcd.io/etcd/raft/v3/quorum"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/view"
)

// Reconfigure returns the configuration after a committed change, as raft applies it. It returns an error if
// the change is not possible.
func Reconfigure(c *view.Config, change raftpb.ConfChangeI) (*view.Config, error) {
	now := trackerOf(c)
	var err error
	changer, v2 := confchange.Changer{Tracker: now}, change.AsV2()
	if v2.LeaveJoint() {
		now.Config, now.Progress, err = changer.LeaveJoint()
	} else if autoLeave, joint := v2.EnterJoint(); joint {
		now.Config, now.Progress, err = changer.EnterJoint(autoLeave, v2.Changes...)
	} else {
		now.Config, now.Progress, err = changer.Simple(v2.Changes...)
	}
	if err != nil {
		return nil, err
	}
	state := now.ConfState()
	next := FromConfState(&state)
	return &next, nil
}

// trackerOf returns raft's tracker for a configuration. confchange.Restore has the same result, but copies and checks the
// whole tracker for each member.
func trackerOf(c *view.Config) tracker.ProgressTracker {
	t := tracker.MakeProgressTracker(1)
	if len(c.Voters) == 0 {
		return t
	}
	t.Voters = quorum.JointConfig{idSet(c.Voters), idSet(c.Outgoing)}
	t.Learners, t.LearnersNext = idSet(c.Learners), idSet(c.LearnersNext)
	t.AutoLeave = c.AutoLeave && c.Joint()
	for _, id := range slices.Concat(c.Voters, c.Outgoing, c.Learners) {
		t.Progress[uint64(id)] = &tracker.Progress{IsLearner: slices.Contains(c.Learners, id)}
	}
	return t
}

// idSet returns nil for no IDs, as raft's invariants demand.
func idSet(ids []view.NodeID) map[uint64]struct{} {
	if len(ids) == 0 {
		return nil
	}
	set := make(map[uint64]struct{}, len(ids))
	for _, id := range ids {
		set[uint64(id)] = struct{}{}
	}
	return set
}
