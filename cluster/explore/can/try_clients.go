package can

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// usualKey is the key of the puts and reads, unless the condition names others.
const usualKey = "x"

// put gives a value to a node that leads, also if it is a stale leader.
func (t *try) put(id view.NodeID) {
	if !engine.IsLeader(t.Lab.Node(id)) {
		id = t.needLeader(id)
	}
	t.putVia(id)
}

// putVia gives a value to any node.
func (t *try) putVia(id view.NodeID) {
	w := write{key: usualKey}
	switch {
	case t.writes != nil:
		if w = oneOf(t, t.writes); t.chance.OneIn(5) {
			w.value = ""
		}
	case t.inquiry.clues.mentions("kv"): // the number of keys can matter
		w.key = fmt.Sprint(usualKey, t.puts+1)
	}
	t.write(w, id)
}

func (t *try) write(w write, via view.NodeID) {
	t.puts++
	t.command("put %s %s via %d", command.Quote(w.key), command.Quote(cmp.Or(w.value, fmt.Sprint(t.puts))), via)
}

// putMany makes several puts, in one Ready or each in its own.
func (t *try) putMany(id view.NodeID) {
	const usual, most = 4, 40
	leader, isSpread := t.needLeader(id), t.chance.OneIn(3)
	if engine.IsLeader(t.Lab.Node(id)) {
		leader = id
	}
	for range t.amount(usual, most) {
		if t.putVia(leader); isSpread {
			t.command("ready %d", leader)
		}
	}
}

// putOnSome makes a put that reaches only some nodes.
func (t *try) putOnSome(id view.NodeID) {
	t.put(id)
	t.replicateToSome(id)
}

// read gives a node some reads.
func (t *try) read(id view.NodeID) {
	const usual, most = 2, 10
	t.needLeader(id)
	for range t.amount(usual, most) {
		t.command("read %s via %d", usualKey, id)
	}
}

// readAfterPut reads a key after a put that it must see, often in a new term. It asks a node, and each stale leader.
func (t *try) readAfterPut(id view.NodeID) {
	if t.chance.OneIn(2) {
		t.depose(id)
	}
	t.settle()
	leader := t.needLeader(id)
	t.write(write{key: usualKey}, leader)
	t.untilCommit(leader)
	t.command("settle %d", leader)
	request := "read"
	if t.inquiry.clues.mentions("gotStale") {
		request = "get"
	}
	for _, n := range t.Lab.View().Nodes {
		if n.ID == id || engine.IsLeader(n) && n.ID != leader {
			t.command("%s %s via %d", request, usualKey, n.ID)
		}
	}
}

// check looks for a stale read, if the question can depend on it. No other command finds that violation.
func (t *try) check() {
	if t.inquiry.Rules != nil || t.inquiry.clues.mentions("violations") {
		t.command("check")
	}
}

// compact removes the applied entries from a node's log.
func (t *try) compact(id view.NodeID) {
	t.commandFor(id, func(n *view.Node) engine.Line { return engine.Parsef("compact %d %d", id, n.Applied) })
}

func (t *try) snapshot(id view.NodeID) {
	if t.chance.OneIn(2) {
		t.putMany(id)
		t.settle()
	}
	t.command("snapshot %d", id)
}

// newcomer returns a node that is no voter, preferably one that the condition names. It returns 0 if there is none.
func (t *try) newcomer() view.NodeID {
	v := t.Lab.View()
	isVoter := func(id view.NodeID) bool { return v.Node(id) != nil && !v.Node(id).Learner }
	if named := slices.DeleteFunc(slices.Clone(t.inquiry.clues.nodes), isVoter); len(named) > 0 {
		return oneOf(t, named)
	}
	return oneOf(t, append(v.Where(engine.IsLearner), cmp.Or(v.Unused()...)))
}

// addMember adds a voter or a learner, or promotes a learner.
func (t *try) addMember(id view.NodeID) {
	t.needLeader(id)
	t.command(oneOf(t, []string{"add %d", "add %d", "add %d learner"}), t.newcomer())
}

// removeMember removes a node. Often it prefers one that the condition does not name, because the named ones may have to stay.
func (t *try) removeMember(id view.NodeID) {
	t.needLeader(id)
	unnamed := t.Lab.View().Where(func(n *view.Node) bool { return !n.Removed && !slices.Contains(t.inquiry.clues.nodes, n.ID) })
	if len(unnamed) > 0 && t.chance.OneIn(2) {
		id = oneOf(t, unnamed)
	}
	t.command("remove %d", id)
}

// changeMembers enters a joint configuration, or leaves it.
func (t *try) changeMembers(id view.NodeID) {
	if config := t.Lab.Node(t.needLeader(id)).Config; config != nil && config.Joint() {
		t.command("leave-joint")
		return
	}
	var changes []string
	var changed []view.NodeID
	for range t.chance.Between(1, 4) {
		node, signs := t.someNode(), []string{"-", "-", "~"}
		if t.chance.OneIn(2) {
			node, signs = t.newcomer(), []string{"+", "+", "~"}
		}
		if !slices.Contains(changed, node) {
			changed, changes = append(changed, node), append(changes, fmt.Sprintf("%s%d", oneOf(t, signs), node))
		}
	}
	t.command("change %s %s", strings.Join(changes, " "), oneOf(t, []string{"implicit", "explicit"}))
}
