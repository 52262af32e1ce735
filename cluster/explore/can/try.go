package can

import (
	"cmp"
	"errors"
	"slices"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// try is one run for a Question. Its methods are moves, which look at the cluster and run a few commands.
type try struct {
	*engine.Attempt[outcome]
	inquiry *inquiry
	chance  *random.Stream
	puts    int
	// writes are those of the clues, or a part of them.
	writes []write
	// kinds are the moves from which it chooses.
	kinds []tryMove
	// closest has the step 0 until the try comes closer to the condition.
	closest approach
}

// try runs a plan on a new lab.
func (in *inquiry) try(plan func(*try)) *engine.Attempt[outcome] {
	in.tries++
	j := in.newTryJudge()
	t := &try{Attempt: engine.NewAttempt(j), inquiry: in, chance: random.NewStream(in.Seed<<32 + uint64(in.tries))}
	t.writes = in.clues.writes
	if len(t.writes) > 1 && in.tries > 1 && t.chance.OneIn(2) { // the condition can also name a write that must be missing
		t.writes = []write{oneOf(t, t.writes)}
	}
	if in.Wanted != nil {
		t.closest.distance, j.onUndecided = in.Wanted.Distance(in.from), t.measure
	}
	if t.command("cluster"); t.GoesOn() {
		plan(t)
	}
	t.Err = errors.Join(t.Err, t.Close())
	in.charge(t.Attempt)
	in.remember(t)
	return t.Attempt
}

// command runs a line, unless the try has ended. It skips a line that is not possible.
func (t *try) command(format string, args ...any) {
	if t.GoesOn() {
		t.Perform(engine.LineAction(format, args...))
	}
}

// commandFor runs a line that depends on the state of a node. It keeps its meaning if earlier lines are removed.
func (t *try) commandFor(id view.NodeID, lineFor func(*view.Node) engine.Line) {
	t.repeat([]engine.Action{{Renew: func(v *view.View) engine.Line { return lineFor(cmp.Or(v.Node(id), &view.Node{})) }}})
}

func oneOf[T any](t *try, choices []T) T { return choices[t.chance.Below(len(choices))] }

// someNode returns a random node. It prefers those that the condition names.
func (t *try) someNode() view.NodeID {
	v := t.Lab.View()
	if named := t.inquiry.clues.nodes; named != nil && t.chance.OneIn(2) {
		if id := oneOf(t, named); v.Node(id) != nil {
			return id
		}
	}
	return oneOf(t, v.Nodes).ID
}

// amount returns a random count up to usual. Sometimes it just exceeds a number of the condition, up to most.
func (t *try) amount(usual, most int) int {
	if numbers := t.inquiry.clues.numbers; numbers != nil && t.chance.OneIn(3) {
		return min(oneOf(t, numbers), most-1) + 1
	}
	return t.chance.Between(1, usual)
}

// longestWait returns the ticks in which each election timeout ends, as far as a try has steps for them.
func (t *try) longestWait() int { return min(2*t.Lab.Settings().Election, maxTrySteps) }

// carryOn finishes what is pending, and then the puts that the condition names, or one put, and a heartbeat.
func (t *try) carryOn() {
	t.settle()
	leader := t.Lab.View().Leader()
	if leader == 0 {
		return
	}
	writes := t.writes
	if writes == nil {
		writes = []write{{key: usualKey}}
	}
	for _, w := range writes {
		t.write(w, leader)
	}
	t.settle()
	t.command("run %d", t.Lab.Settings().Heartbeat)
}

// settle finishes what is pending. On slow links, it waits for two round trips.
func (t *try) settle() {
	t.command("settle")
	delay := 0
	for _, m := range t.Lab.View().Messages {
		_, longest := t.Lab.View().Delays(m.From, m.To)
		delay = max(delay, longest)
	}
	if delay > 0 {
		t.command("run %d", min(4*delay, t.longestWait()))
	}
}

// wait runs the cluster for a heartbeat, for all election timeouts, or for a random time.
func (t *try) wait(view.NodeID) {
	t.command("run %d", oneOf(t, []int{t.Lab.Settings().Heartbeat, t.longestWait(), t.amount(t.longestWait(), maxTrySteps)}))
}

func (t *try) tick(id view.NodeID) {
	t.command("tick %d %d", id, t.amount(t.longestWait(), maxTrySteps))
}

// untilCommit runs the pending work until a node commits more.
func (t *try) untilCommit(id view.NodeID) {
	number := t.numberOf(id)
	t.commandFor(id, func(n *view.Node) engine.Line {
		return engine.Parsef("until node(%d).commit > %d within 0", number, n.Commit)
	})
}

// leaderOr returns the leader, or id if there is none.
func (t *try) leaderOr(id view.NodeID) view.NodeID { return cmp.Or(t.Lab.View().Leader(), id) }

// groupWith returns a node and others at random, size in all.
func (t *try) groupWith(id view.NodeID, size int) []view.NodeID {
	group := say.Each(t.Lab.View().Nodes, func(n *view.Node) view.NodeID { return n.ID })
	for len(group) > size {
		if i := t.chance.Below(len(group)); group[i] != id {
			group = slices.Delete(group, i, i+1)
		}
	}
	return group
}

// minorityWith returns a node, and in a large cluster often others that do not lead.
func (t *try) minorityWith(id view.NodeID) []view.NodeID {
	v, group := t.Lab.View(), []view.NodeID{id}
	for range len(v.Nodes) / 2 {
		if other := t.someNode(); 2*(len(group)+1) < len(v.Nodes) && other != v.Leader() {
			group = withNode(group, other)
		}
	}
	return group
}

// quorumWith returns a bare majority with some nodes. If possible, it adds neither the leader nor a node that must stay out.
func (t *try) quorumWith(ids ...view.NodeID) []view.NodeID {
	v := t.Lab.View()
	quorum := v.Where(func(n *view.Node) bool { return !n.Removed && !n.Learner || slices.Contains(ids, n.ID) })
	size := view.Quorum(len(quorum))
	for _, id := range slices.Concat(t.inquiry.kept.nodes, []view.NodeID{v.Leader()}, t.shuffled(quorum)) {
		if len(quorum) > size && !slices.Contains(ids, id) {
			quorum = slices.DeleteFunc(quorum, func(other view.NodeID) bool { return other == id })
		}
	}
	return quorum
}

func (t *try) shuffled(ids []view.NodeID) (out []view.NodeID) {
	for _, id := range ids {
		out = slices.Insert(out, t.chance.Below(len(out)+1), id)
	}
	return out
}

// replicateToSome lets the leader reach only some nodes. The messages to the others wait, or are lost.
func (t *try) replicateToSome(id view.NodeID) {
	size := t.chance.Between(1, len(t.Lab.View().Nodes))
	t.command("settle %s", engine.ListOf(t.groupWith(t.leaderOr(id), size)))
	if t.chance.OneIn(2) {
		t.command("drop all")
	}
}

// exchange lets a node save what the leader sends. The leader does not get the answer yet.
func (t *try) exchange(id view.NodeID) {
	t.command("settle %d", t.leaderOr(id))
	t.command("settle %d", id)
}

// receive lets the other nodes finish their work. The node then gets all their messages before its next Ready.
func (t *try) receive(id view.NodeID) {
	t.command("settle %s", engine.ListOf(t.Lab.View().Where(func(n *view.Node) bool { return n.ID != id })))
	t.command("deliver ->%d", id)
}
