package whycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the causes that come from the way in which a node has started or joined.

// RecentStart returns the cause for a node that has started after the cluster, and has not known a leader since.
func (f Finder) RecentStart(n *view.Node) Cause {
	step, e := f.h.Last(f.at, func(_ int, e *view.Event) bool {
		return e.Node == n.ID && (e.Kind == view.Started || e.Kind == view.LeaderChanged || e.Kind == view.RoleChanged)
	})
	if e == nil || e.Kind != view.Started || step == 0 || n.Lead != 0 {
		return Cause{}
	}
	return because(say.New("%v started in step %d, and has not followed a leader since", n.ID, step))
}

// EarlierWipe returns the cause for a node whose log is still empty after the loss of its files.
func (f Finder) EarlierWipe(n *view.Node) Cause {
	if n.Log.Last() > 0 {
		return Cause{}
	}
	step, e := f.h.Last(f.at, func(_ int, e *view.Event) bool { return e.Kind == view.Wiped && e.Node == n.ID })
	if e == nil {
		return Cause{}
	}
	return First(f.Wipe(n), Of(LostFiles, n.ID, say.New("%v lost its files in step %d, and was restarted with its old ID", n.ID, step)))
}

// RestartAlone returns the cause for the last node that was restarted without the other members.
func (f Finder) RestartAlone() Cause {
	step, n := f.lastAlone()
	if n == nil {
		return Cause{}
	}
	return Of(Alone, n.ID, say.New("%v was restarted alone in step %d: it began a second history, in which it removed the other members", n.ID, step))
}

// SecondHistory is RestartAlone while a member of the first history runs, or while the node has not left its term.
func (f Finder) SecondHistory() Cause {
	_, alone := f.lastAlone()
	if alone == nil {
		return Cause{}
	}
	isFresh := f.v.Node(alone.ID).Term == alone.Term
	if isFresh || slices.ContainsFunc(f.v.Nodes, func(n *view.Node) bool { return n.Up && f.WasDropped(n) }) {
		return f.RestartAlone()
	}
	return Cause{}
}

// WasDropped reports whether a node was a member when another one was restarted alone.
func (f Finder) WasDropped(n *view.Node) bool {
	step, alone := f.lastAlone()
	if alone == nil || alone.ID == n.ID {
		return false
	}
	then := f.h.Step(step - 1).View.Node(n.ID)
	return then != nil && !then.Removed
}

// lastAlone returns the last step in which a node was restarted alone and has removed members, and the node after that step.
// The node is nil for none.
func (f Finder) lastAlone() (int, *view.Node) {
	step, e := f.h.Last(f.at, func(step int, e *view.Event) bool {
		isAlone := e.StartedAs(view.StartAlone)
		return isAlone && e.Index > f.commitBefore(step, e.Node)
	})
	if e == nil {
		return 0, nil
	}
	return step, f.h.Step(step).View.Node(e.Node)
}

// commitBefore returns the commit index of a node before a step, 0 if the node is new.
func (f Finder) commitBefore(step int, id view.NodeID) uint64 {
	if n := f.h.Step(step - 1).View.Node(id); n != nil {
		return n.Commit
	}
	return 0
}

// isForced reports whether a node has written an entry when it was restarted alone. No quorum has agreed to such an entry.
func (f Finder) isForced(e *raftpb.Entry) bool {
	step, n := f.lastAlone()
	return n != nil && e.Index > f.commitBefore(step, n.ID) && n.Log.Term(e.Index) == e.Term
}

// ReusedID returns the cause for a node that has stopped because of its removal, if its ID was added again.
func (f Finder) ReusedID(n *view.Node) Cause {
	if !n.Down() || n.Starting() {
		return Cause{}
	}
	stopped, end := f.h.Last(f.at, func(_ int, e *view.Event) bool {
		return e.Node == n.ID && (e.Kind == view.Started || e.StopCause() == view.StoppedByRemoval)
	})
	if end == nil || end.Kind == view.Started {
		return Cause{}
	}
	added, change := f.h.Last(f.at, func(_ int, e *view.Event) bool {
		return e.Kind == view.ConfigProposed && names(e.ProposedChange(), n.ID)
	})
	if change == nil || f.h.Step(added).Refusal() != nil || !adds(change.ProposedChange(), n.ID) {
		return Cause{}
	}
	if then := f.h.Step(added - 1).View.Node(n.ID); then == nil || !then.Removed || !f.isCounted(n.ID) {
		return Cause{}
	}
	return Of(Down, n.ID, say.New("%v stopped in step %d, after it had applied its own removal; the change of step %d uses its ID again, which is unsafe",
		n.ID, stopped, added))
}

func adds(change raftpb.ConfChangeI, id view.NodeID) bool {
	return slices.ContainsFunc(change.AsV2().Changes, func(c raftpb.ConfChangeSingle) bool {
		return c.NodeID == uint64(id) && c.Type != raftpb.ConfChangeRemoveNode
	})
}

// WithoutMembers says why some of the nodes know no members. It leaves out a node that only has to apply its log.
func WithoutMembers(nodes ...*view.Node) []Cause {
	var empty, uncommitted []view.NodeID
	for _, n := range nodes {
		switch {
		case !n.Up || n.Unknown != 0 || len(n.Config.Voters) > 0:
		case n.Log.Last() == 0:
			empty = append(empty, n.ID)
		case n.Log.NextConfChange(n.Log.First()) > n.Commit:
			uncommitted = append(uncommitted, n.ID)
		}
	}
	return known([]Cause{
		ofEach(NoCampaign, uncommitted, say.New("%s cannot ask for votes: no members are known, because the commit index does not cover the ConfChange entries in the log", say.Join(uncommitted, ", "))),
		ofEach(NoCampaign, empty, say.New("%s cannot ask for votes: no members are known until a leader fills the empty log", say.Join(empty, ", "))),
	})
}

// ofEach returns one cause for the same fault of several nodes. It is zero for no nodes.
func ofEach(kind Kind, ids []view.NodeID, text *say.Text) Cause {
	if len(ids) == 0 {
		return Cause{}
	}
	return Group(text, say.Each(ids, func(id view.NodeID) Cause { return Of(kind, id, text) })...)
}
