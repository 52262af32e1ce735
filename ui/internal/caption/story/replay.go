package story

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/notate"
)

// This file has the captions of a restart, and of the Readies after it.

// replay tells about committed entries that the node had applied before its restart.
func (c caption) replay(entries []raftpb.Entry) *say.Text {
	id, r, places := c.node.ID, c.node.Replay(), formatRange(entries)
	if len(entries) == 1 {
		places = notate.Position(entries[0].Term, entries[0].Index)
	}
	if r.KeepsStore {
		return say.New("%v gets %s again, because Config.Applied is %d. It must skip what its store already has.", id, places, r.ConfigApplied)
	}
	again := say.New("%v gets %s again: its store was only in memory, and Config.Applied is 0.", id, places)
	if _, lastChange := (notation.Writer{}).Survey(entries); lastChange > 0 {
		return say.New("%s It must call ApplyConfChange again, as only a snapshot keeps the members.", again)
	}
	return again
}

// hasReadCommit reports whether the node has started with a commit index that covers an index. Without a Replay, only the first
// Ready shows this: it has no HardState while the commit index is still the saved one.
func (c caption) hasReadCommit(index uint64) bool {
	if r := c.node.Replay(); r != nil {
		return index <= r.Commit
	}
	return c.Number == 1 && raft.IsEmptyHardState(c.Hard)
}

// keptStore tells about a node that a step has started with its old store. It returns nil for other steps.
func keptStore(s *view.Step) *say.Text {
	for i := range s.Events {
		switch e := &s.Events[i]; {
		case e.Kind != view.KeptStore:
		case e.Term != 0:
			return say.New("%v has kept its store, but must load the newer snapshot at index %d into it. It has started raft with Config.Applied %d.", e.Node, e.Index, e.ConfigApplied())
		default:
			return say.New("%v has read its log, and has kept its store at index %d. It has started raft with Config.Applied %d.", e.Node, e.Index, e.ConfigApplied())
		}
	}
	return nil
}
