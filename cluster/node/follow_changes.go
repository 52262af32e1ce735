package node

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// A program can reject a committed change of the members in two ways. raft's node.go says that it must not call
// ApplyConfChange then. raft's doc.go says that it must call it, with the NodeID set to zero.

// followChange follows a call of ApplyConfChange.
func (n *Node) followChange(note *wire.Note) {
	f := n.follower
	var given raftpb.ConfChangeV2
	_ = given.Unmarshal(note.Data) // raft has encoded it
	isGiven := func(e *raftpb.Entry) bool {
		cc, err := view.DecodeConfChange(e)
		return err == nil && cc.AsV2().Transition == given.Transition && slices.Equal(cc.AsV2().Changes, given.Changes)
	}
	switch i := slices.IndexFunc(f.changes, isGiven); {
	case i >= 0:
		n.skipChanges(i)
	case isCancelled(given) && len(f.changes) > 0:
		n.rejectChange(say.New("the program has set its NodeID to zero"))
		n.raw.ApplyConfChange(nil)
		n.observeConfig()
		return
	default: // the program has altered the oldest change for which raft does not panic
		for len(f.changes) > 0 && n.whyImpossible(f.changes[0]) != nil {
			n.skipChanges(1)
		}
	}
	if len(f.changes) > 0 && n.whyImpossible(f.changes[0]) == nil {
		n.applyConfChange(f.changes[0])
		f.changes = f.changes[1:]
		return
	}
	n.raw.ApplyConfChange(nil)
	n.observeConfig()
	n.emit(view.Event{Kind: view.ConfigSwitched, Reason: say.New("%v", n.seen.config)})
}

// isCancelled reports whether a change names no node. A change without parts ends a joint configuration.
func isCancelled(cc raftpb.ConfChangeV2) bool {
	return len(cc.Changes) > 0 && !slices.ContainsFunc(cc.Changes, func(c raftpb.ConfChangeSingle) bool { return c.NodeID != 0 })
}

// endChanges notes that the program has skipped the remaining changes of its Ready. The calls of a stopped node are not seen.
func (n *Node) endChanges() {
	if n.cfg.Process.StoppedAt == nil {
		n.skipChanges(len(n.follower.changes))
	}
}

// skipChanges notes that the program has not called ApplyConfChange for the oldest changes.
func (n *Node) skipChanges(count int) {
	for range count {
		reason := say.New("the program has not called ApplyConfChange for it")
		if err := n.whyImpossible(n.follower.changes[0]); err != nil {
			reason = say.New("%s; raft's ApplyConfChange panics on this, and the program skips it", say.OfError(err))
		}
		n.rejectChange(reason)
	}
}

// rejectChange notes that the program has rejected the oldest change.
func (n *Node) rejectChange(reason *say.Text) {
	f := n.follower
	e := view.Event{Kind: view.ConfigRejected, Index: f.changes[0].Index, Reason: reason}.About(f.changes[0])
	if n.whyImpossible(f.changes[0]) == nil {
		e.SetRejectedByProgram()
	}
	n.emit(e)
	f.changes = f.changes[1:]
}

// whyImpossible returns an error if raft would panic on the change in an entry.
func (n *Node) whyImpossible(e *raftpb.Entry) error {
	cc, err := view.DecodeConfChange(e)
	if err == nil {
		_, err = Reconfigure(n.seen.config, cc.AsV2())
	}
	return err
}
