package harmstory

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// violation returns the violation that the last step has found, nil for none.
func (r Run) violation() *view.Violation {
	if all := r.end().Violations; len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

// lostEntry returns the acknowledged entry whose loss is the harm, nil for none.
func (r Run) lostEntry() *raftpb.Entry {
	v := r.violation()
	if v == nil || v.Property != view.Durability {
		return nil
	}
	s := r.Steps[v.Steps[0]]
	for _, e := range s.Events {
		if e.Kind == view.Acknowledged && e.Index == v.Index {
			return s.View.Node(e.Node).Log.Entry(e.Index)
		}
	}
	return nil
}

func holds(n *view.Node, e *raftpb.Entry) bool {
	return n.Log.Compacted >= e.Index || n.Log.Last() >= e.Index && n.Log.Term(e.Index) == e.Term
}

func (r Run) hasHeld(id view.NodeID, e *raftpb.Entry) bool {
	return slices.ContainsFunc(r.Steps, func(s *view.Step) bool { return s.View.Node(id) != nil && holds(s.View.Node(id), e) })
}

// SayViolation returns the harm of a run that ends with a violation.
func (r Run) SayViolation() *say.Text {
	v, lost := r.violation(), r.lostEntry()
	leader, actor := r.end().View.Node(r.end().Leader()), r.end().View.Node(r.end().Node)
	switch {
	case v.Property == view.ElectionSafety && len(v.Nodes) == 2:
		return say.New("Now term %d has had two leaders, %v and %v.", v.Term, v.Nodes[0], v.Nodes[1])
	case v.Property == view.StateMachineSafety && r.appliedAgain() != nil:
		return say.New("%v gets %s from raft again, and applies it a second time.", r.end().Node, sayEntry(r.appliedAgain()))
	case v.Property == view.StateMachineSafety && lacksPut(actor, v.Index):
		return say.New("Now %s is committed, but the store of %v goes on without it.", sayEntry(actor.Log.Entry(v.Index)), actor.ID)
	case v.Property == view.LeaderAppendOnly && r.end().Kind == view.KindRequest:
		return say.New("Now %v gets a put, and raft uses index %d a second time.", r.end().Node, v.Index)
	case lost == nil:
		return say.New("The harm: %s.", v.Text)
	case leader != nil && !holds(leader, lost):
		return say.New("%v leads now, and %s is gone.", leader.ID, sayEntry(lost))
	case !slices.ContainsFunc(r.end().Nodes, func(n *view.Node) bool { return holds(n, lost) }):
		return say.New("Now no node has %s, so the confirmed put is gone.", sayEntry(lost))
	}
	return say.New("The harm: %s.", v.Text)
}

// lacksPut reports whether a node has gone past the committed put at an index, and its store lacks that key. n can be nil.
func lacksPut(n *view.Node, index uint64) bool {
	if n == nil || n.KV == nil || index > min(n.Applied, n.Commit) || n.Log.Entry(index) == nil {
		return false
	}
	put, _ := kv.Decode(n.Log.Entry(index).Data)
	_, has := n.KV.Get(put.Key)
	return !has && isPutOf(n.Log.Entry(index), put.Key)
}

// appliedAgain returns an entry that a node applies in the last step, and has applied since its start. It returns nil for none.
func (r Run) appliedAgain() (again *raftpb.Entry) {
	applied := map[uint64]bool{}
	r.EachEvent(func(s *view.Step, e *view.Event) {
		switch {
		case e.Node != r.end().Node:
		case e.Kind == view.Started:
			clear(applied)
		case e.Kind == view.Applied:
			entry := e.Entry()
			if applied[entry.Index] && s == r.end() {
				again = entry
			}
			applied[entry.Index] = true
		}
	})
	return again
}

// notices has the plain words for the checks that stop a node, by a part of their text. The first ones are raft's panics. The
// others are the node's own, which come a moment before raft would panic.
var notices = []struct {
	part  string
	plain say.Word
}{
	{"tocommit(", say.Word("the leader counts on entries that are not in its log")},
	{"state.commit", say.Word("its saved commit index is beyond the end of its saved log")},
	{"out of bound", say.Word("raft has looked for entries that are not in its storage")},
	{"missing log entry", say.Word("its log would have a gap")},
	{" has not added ", say.Word("raft has dropped its own copy, and cannot find it in the storage")},
	{"append-storage cannot add entry", say.Word("its log would have a gap")},
	{"a snapshot at index", say.Word("the last entry of that snapshot is not in its storage")},
	{"publish cannot apply entry", say.Word("its store would skip committed entries")},
}

// SayStop returns the harm of a run in which a node has stopped by itself. isPlain is false if it quotes the failure.
func (r Run) SayStop() (harm *say.Text, isPlain bool) {
	n := r.stopped()
	var notice say.Sayer = n.Failure
	for _, known := range notices {
		if strings.Contains(n.Failure.String(), known.part) {
			notice, isPlain = known.plain, true
		}
	}
	switch {
	case !isPlain:
		return say.New("%v stopped: %s", n.ID, notice), false
	case r.FailsToStart():
		return say.New("%v cannot start again: %s.", n.ID, notice), true
	}
	return say.New("%v stops with an error: %s.", n.ID, notice), true
}

// SayWait returns the harm of a run at whose end a node has waited in vain for a put of key=1.
func (r Run) SayWait(id view.NodeID, key string) *say.Text {
	hasPut := func(n *view.Node) bool {
		if !n.Up {
			return false
		}
		_, has := n.KV.Get(key)
		return has
	}
	l := r.end().View.Node(r.end().Leader())
	switch {
	case slices.ContainsFunc(r.end().Nodes, hasPut):
		return say.New("Now %s=1 is committed, but the store of %v does not get it.", key, id)
	case l != nil && nodefacts.Halt(l) != nil:
		return say.New("Now raft gives %v no further Ready, so no put can commit.", l.ID)
	case l == nil:
		return say.New("Now no node leads, so no put can commit.")
	case isPutOf(l.Log.Entry(l.Commit), key):
		return say.New("Now %s=1 is committed, but no store has it, and the client gets no answer.", key)
	}
	return say.New("Now %v leads, but no store gets a new put.", l.ID)
}

// isPutOf reports whether an entry is a put of a key. e can be nil.
func isPutOf(e *raftpb.Entry, key string) bool {
	if e == nil || e.Type != raftpb.EntryNormal {
		return false
	}
	put, err := kv.Decode(e.Data)
	return err == nil && put.Key == key
}
