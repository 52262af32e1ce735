package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/confchange"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// nextChange returns the index of the first change of the configuration that a node has not applied, 0 if there is none up
// to the index last.
func nextChange(n *view.Node, last uint64) uint64 {
	for i := max(n.Applied+1, n.Log.First()); i <= min(last, n.Log.Last()); i++ {
		if n.Log.Entry(i).Type != raftpb.EntryNormal {
			return i
		}
	}
	return 0
}

// appliesChanges reports whether a node calls ApplyConfChange for its committed changes.
func appliesChanges(n *view.Node) bool {
	return !n.Broken.Has(rule.DropConfChangeApply) && (!n.Loop.Own || n.Loop.Has(view.Publish))
}

// changed returns a configuration after the change in an entry. Like a node, it skips a change that is not possible.
func changed(c *view.Config, e *raftpb.Entry) *view.Config {
	cc, err := view.DecodeConfChange(e)
	if err != nil {
		return c
	}
	t := tracker.MakeProgressTracker(1)
	if t.Config, t.Progress, err = confchange.Restore(confchange.Changer{Tracker: t}, node.ToConfState(c)); err != nil {
		return c
	}
	changer, v2 := confchange.Changer{Tracker: t}, cc.AsV2()
	if autoLeave, joint := v2.EnterJoint(); v2.LeaveJoint() {
		t.Config, t.Progress, err = changer.LeaveJoint()
	} else if joint {
		t.Config, t.Progress, err = changer.EnterJoint(autoLeave, v2.Changes...)
	} else {
		t.Config, t.Progress, err = changer.Simple(v2.Changes...)
	}
	if err != nil {
		return c
	}
	state := t.ConfState()
	return new(node.FromConfState(&state))
}

// sameVoters reports whether two configurations need the same quorum.
func sameVoters(a, b *view.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing)
}
