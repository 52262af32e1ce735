package readycause

import (
	"cmp"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file explains the committed entries that raft hands out again after a restart.

// replayAfter returns the replay of a call's node after that call, nil for none.
func replayAfter(h *history.Kept, p *Part) *view.Replay {
	if n := h.Step(p.Step).View.Node(p.Call.Node); n != nil && n.Replay() != nil {
		return n.Replay()
	}
	if p.Call.Method != raftcalls.NewRawNode {
		return nil
	}
	// In a start in stages, the node is up one stage later.
	for at := p.Step; at < h.Len(); at++ {
		if n := h.Step(at).View.Node(p.Call.Node); n == nil || !n.Starting() {
			return cmp.Or(n, &view.Node{}).Replay()
		}
	}
	return nil
}

// repeats reports whether the first entry that a call has added to CommittedEntries comes again.
func repeats(r *view.Replay, p *Part) bool {
	return r != nil && p.Committed.Len() > 0 && p.Committed.At(0).Index <= r.Applied
}

// sayReplay says which of a call's committed entries come again, and why. It returns nil if none does.
func sayReplay(h *history.Kept, p *Part) []say.Sayer {
	r, id := replayAfter(h, p), p.Call.Node
	if !repeats(r, p) {
		return nil
	}
	first := p.Committed.At(0).Index
	last := min(r.Applied, first+uint64(p.Committed.Len())-1)
	if r.KeepsStore {
		return []say.Sayer{say.New("the entries up to index %d come again, because Config.Applied is %d; the store of %v has them, so the loop must skip them; raft has the store's ConfState from InitialState", last, r.ConfigApplied, id)}
	}
	lines := []say.Sayer{
		say.New("the entries up to index %d come again: the store of %v was only in memory, and Config.Applied is 0", last, id),
		say.New("a store on disk must save its applied index and skip them; it must first load raft's snapshot if that is newer, and InitialState must then return the store's ConfState"),
	}
	for i := range int(last + 1 - first) {
		if e := p.Committed.At(i); e.Type != raftpb.EntryNormal {
			return append(lines, say.New("%v must call ApplyConfChange again from %d/%d on: raft has only the members of the last snapshot, if there is one", id, e.Term, e.Index))
		}
	}
	return lines
}
