package explore

import (
	"errors"
	"slices"

	"raftviz/cluster/random"
	"raftviz/cluster/view"
)

// try is one run for a Question. Its methods are moves, which look at the cluster and run a few commands.
type try struct {
	*attempt
	chance *random.Stream
	puts   int
}

// try runs a plan on a new lab.
func (in *inquiry) try(plan func(*try)) *attempt {
	t := &try{attempt: newAttempt(goal{inquiry: in}), chance: random.NewStream(uint64(in.tries))}
	if t.command("cluster"); t.goesOn() {
		plan(t)
	}
	t.err = errors.Join(t.err, t.close())
	return t.attempt
}

// command runs a line, unless the try has ended. It skips a line that is not possible.
func (t *try) command(format string, args ...any) {
	if t.goesOn() {
		t.perform(lineAction(format, args...))
	}
}

// plainPlans returns the first tries. The cluster runs as it is, and then each node gets its best chance to lead: first
// with all others, then without the present leader.
func plainPlans(v *view.View) []func(*try) {
	plans := []func(*try){(*try).carryOn}
	for _, n := range v.Nodes {
		plans = append(plans, func(t *try) {
			t.repair()
			t.campaign(n.ID)
			t.carryOn()
		})
	}
	for _, n := range v.Nodes {
		if old := v.Leader(); old != 0 && old != n.ID {
			plans = append(plans, func(t *try) { t.replaceLeader(old, n.ID) })
		}
	}
	return plans
}

// tryMove is a move that a try can make with a node that is chosen at random.
type tryMove struct {
	// weight is the chance of the move, relative to the others.
	weight int
	play   func(t *try, id view.NodeID)
}

var tryMoves = []tryMove{
	{3, (*try).electByQuorum},
	{3, (*try).electAndCutOff},
	{3, (*try).replicateToSome},
	{2, (*try).exchange},
	{3, (*try).put},
	{2, (*try).crashOrRestart},
	{1, (*try).crashInReady},
	{1, func(t *try, id view.NodeID) { t.command("campaign %d", id) }},
	{1, func(t *try, id view.NodeID) { t.command("isolate %d", t.leaderOr(id)) }},
	{1, func(t *try, id view.NodeID) { t.command("drop ->%d", id) }},
	{1, func(t *try, _ view.NodeID) { t.command("run %d", t.chance.Between(1, t.longestWait())) }},
	{1, func(t *try, _ view.NodeID) { t.repair() }},
	{2, func(t *try, _ view.NodeID) { t.command("settle") }},
}

// randomMoves is the number of moves in a try. It leaves room for several elections.
const randomMoves = 16

func (t *try) moveAtRandom() {
	var weighted []tryMove
	for _, m := range t.inquiry.Rules.moves() {
		weighted = append(weighted, slices.Repeat([]tryMove{m}, m.weight)...)
	}
	for range randomMoves {
		nodes := t.lab.View().Nodes
		weighted[t.chance.Below(len(weighted))].play(t, nodes[t.chance.Below(len(nodes))].ID)
	}
	t.repair()
	t.carryOn()
}

// longestWait returns the ticks in which each election timeout ends, as far as a try has steps for them.
func (t *try) longestWait() int { return min(2*t.lab.Settings().Election, maxTrySteps) }

// carryOn finishes what is pending, and then a put and a heartbeat.
func (t *try) carryOn() {
	t.command("settle")
	if leader := t.lab.View().Leader(); leader != 0 {
		t.put(leader)
		t.command("settle")
		t.command("run %d", t.lab.Settings().Heartbeat)
	}
}

// repair ends all faults.
func (t *try) repair() {
	t.heal()
	for _, n := range t.lab.View().Nodes {
		t.wake(n.ID)
	}
}

// heal lets each link deliver at once.
func (t *try) heal() {
	if l := t.lab.View().Links; l != nil && len(l.Cut)+len(l.Groups)+len(l.Rules) > 0 {
		t.command("heal")
	}
	if t.lab.Settings().Delay > 0 {
		t.command("link all delay=0")
	}
}

// wake restarts a member that is down, or waits for the end of its stall.
func (t *try) wake(id view.NodeID) {
	switch n := t.lab.Node(id); {
	case !n.Up && !n.Removed:
		t.command("restart %d", id)
	case n.StalledTicks > 0:
		t.command("run %d", n.StalledTicks)
	}
}

// leaderOr returns the leader, or id if there is none.
func (t *try) leaderOr(id view.NodeID) view.NodeID {
	if leader := t.lab.View().Leader(); leader != 0 {
		return leader
	}
	return id
}

// groupWith returns a node and others at random, size in all.
func (t *try) groupWith(id view.NodeID, size int) (group []view.NodeID) {
	for _, n := range t.lab.View().Nodes {
		group = append(group, n.ID)
	}
	for len(group) > size {
		if i := t.chance.Below(len(group)); group[i] != id {
			group = slices.Delete(group, i, i+1)
		}
	}
	return group
}

// put gives the next value to a node that leads, also if it is a stale leader.
func (t *try) put(id view.NodeID) {
	if !isLeader(t.lab.Node(id)) {
		id = t.leaderOr(0)
	}
	if id != 0 {
		t.puts++
		t.command("put x %d via %d", t.puts, id)
	}
}

// replicateToSome lets the leader reach only some nodes. The messages to the others wait, or are lost.
func (t *try) replicateToSome(id view.NodeID) {
	size := t.chance.Between(1, len(t.lab.View().Nodes))
	t.command("settle %s", listOf(t.groupWith(t.leaderOr(id), size)))
	if t.chance.OneIn(2) {
		t.command("drop all")
	}
}

// exchange lets a node save what the leader sends. The leader does not get the answer yet.
func (t *try) exchange(id view.NodeID) {
	t.command("settle %d", t.leaderOr(id))
	t.command("settle %d", id)
}

func (t *try) crashOrRestart(id view.NodeID) {
	switch {
	case !t.lab.Node(id).Up:
		t.wake(id)
	case t.chance.OneIn(3):
		t.command("crash %d power", id)
	default:
		t.command("crash %d", id)
	}
}

// crashInReady crashes a node between two stages, and restarts it.
func (t *try) crashInReady(id view.NodeID) {
	const usualStages = 4
	t.command("deliver ->%d", id)
	t.command("stage %d %d", id, t.chance.Between(1, usualStages))
	t.crashOrRestart(id)
	t.wake(id)
}
