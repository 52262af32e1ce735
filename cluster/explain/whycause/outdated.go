package whycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file finds the nodes that act on an outdated configuration, or on a reused ID.

// newestChange returns the committed change with the highest index that a node has applied so far, and the configuration
// after it. Both are nil if there is none.
func (f Finder) newestChange() (change *raftpb.Entry, after *view.Config) {
	f.h.Walk(0, func(step int, events []view.Event) bool {
		for i := range events {
			e := &events[i]
			if e.Kind != view.ConfigChanged {
				continue
			}
			entry, n := e.Entry(), f.h.Step(step).View.Node(e.Node)
			isNewest := change == nil || entry.Index > change.Index
			if isNewest && n.Up && f.v.CommittedTerm(entry.Index) == entry.Term {
				change, after = entry, n.Config
			}
		}
		return step < f.at
	})
	return change, after
}

// OutdatedConfigs returns a cause for each running voter that has not applied the newest change, if that makes it campaign
// as a learner, or costs it its quorum.
func (f Finder) OutdatedConfigs(ids ...view.NodeID) (all []Cause) {
	if f.v.IsRecorded() {
		return nil
	}
	change, newest := f.newestChange()
	var blocked []view.NodeID
	for _, id := range ids {
		n := f.v.Node(id)
		if change == nil || !isRunningVoter(n) || n.HidesApplying() || n.Applied >= change.Index {
			continue
		}
		reaches := func(other view.NodeID) bool { return other == id || !f.v.Exchange(id, other).Lasting() }
		switch {
		case slices.Contains(newest.Learners, id) && n.Role != view.Leader:
			all = append(all, because(say.New("%v is a learner since %s, but has not applied it, so it still counts itself as a voter", id, view.SayEntry(change))))
		case newest.IsVoter(id) && newest.Majority(reaches) && !n.Config.Majority(reaches):
			blocked = append(blocked, id)
		}
	}
	if len(blocked) > 0 {
		all = append(all, because(say.New("%s is committed, but not applied on %s; only the configuration after it would give a quorum",
			view.SayEntry(change), say.Join(blocked, ", "))))
	}
	return all
}

// SurvivedRemoval returns the cause for a running member that has applied its own removal since its start.
func (f Finder) SurvivedRemoval(n *view.Node) Cause {
	if f.v.IsRecorded() || !n.Up || n.Removed || n.Kind == view.SteppedProgram {
		return Cause{}
	}
	step, last := f.h.Last(f.at, func(_ int, e *view.Event) bool {
		return e.Node == n.ID && (e.Kind == view.Started || e.Kind == view.ConfigChanged && isSimpleRemoval(e.Entry(), n.ID))
	})
	if last == nil || last.Kind == view.Started {
		return Cause{}
	}
	if then := f.h.Step(step).View.Node(n.ID); !then.Up || !then.Config.Has(n.ID) {
		return Cause{}
	}
	return because(say.New("%v has a reused ID: it applied %s in step %d, and runs on only because the same Ready added it again; raftexample would have ended",
		n.ID, view.SayEntry(last.Entry()), step))
}

// isSimpleRemoval reports whether an entry removes a node in the way that raftexample knows.
func isSimpleRemoval(e *raftpb.Entry, id view.NodeID) bool {
	var cc raftpb.ConfChange
	return e.Type == raftpb.EntryConfChange && cc.Unmarshal(e.Data) == nil && cc.Type == raftpb.ConfChangeRemoveNode && cc.NodeID == uint64(id)
}
