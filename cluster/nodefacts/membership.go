package nodefacts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/confchange"
	"go.etcd.io/etcd/raft/v3/quorum"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/view"
)

// This file changes and converts the configuration of a cluster, as raft does. It needs no running node.

// Reconfigure returns the configuration after a committed change, as raft applies it. It returns an error if
// the change is not possible.
func Reconfigure(c *view.Config, change raftpb.ConfChangeI) (*view.Config, error) {
	now, err := trackerOf(c)
	if err != nil {
		return nil, err
	}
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

// trackerOf returns the tracker that confchange.Restore builds for a configuration. Restore copies the whole tracker for
// each member, so trackerOf calls it only for an invalid configuration, which a file can have.
func trackerOf(c *view.Config) (t tracker.ProgressTracker, err error) {
	t = tracker.MakeProgressTracker(1)
	if len(c.Voters) == 0 {
		return t, nil
	}
	if !isValid(c) {
		t.Config, t.Progress, err = confchange.Restore(confchange.Changer{Tracker: t}, ToConfState(c))
		return t, err
	}
	t.Voters = quorum.JointConfig{idSet(c.Voters), idSet(c.Outgoing)}
	t.Learners, t.LearnersNext = idSet(c.Learners), idSet(c.LearnersNext)
	t.AutoLeave = c.AutoLeave && c.Joint()
	for _, id := range slices.Concat(c.Voters, c.Outgoing, c.Learners) {
		t.Progress[uint64(id)] = &tracker.Progress{IsLearner: slices.Contains(c.Learners, id)}
	}
	return t, nil
}

// isValid reports whether a configuration satisfies raft's invariants (checkInvariants in confchange.go), and no ID is 0.
func isValid(c *view.Config) bool {
	isNotLeaving := func(id view.NodeID) bool { return slices.Contains(c.Voters, id) || !slices.Contains(c.Outgoing, id) }
	hasZero := c.IsVoter(0) || slices.Contains(c.Learners, 0)
	return !hasZero && !slices.ContainsFunc(c.Learners, c.IsVoter) && !slices.ContainsFunc(c.LearnersNext, isNotLeaving)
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

// FromConfState converts a configuration for views.
func FromConfState(cs *raftpb.ConfState) view.Config {
	return view.Config{
		Voters: convert[view.NodeID](cs.Voters), Outgoing: convert[view.NodeID](cs.VotersOutgoing),
		Learners: convert[view.NodeID](cs.Learners), LearnersNext: convert[view.NodeID](cs.LearnersNext), AutoLeave: cs.AutoLeave,
	}
}

// ToConfState is the inverse of FromConfState.
func ToConfState(c *view.Config) raftpb.ConfState {
	return raftpb.ConfState{
		Voters: convert[uint64](c.Voters), VotersOutgoing: convert[uint64](c.Outgoing),
		Learners: convert[uint64](c.Learners), LearnersNext: convert[uint64](c.LearnersNext), AutoLeave: c.AutoLeave,
	}
}

func convert[To, From ~uint64](ids []From) []To {
	var out []To
	for _, id := range ids {
		out = append(out, To(id))
	}
	return out
}
