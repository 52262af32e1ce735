package can

import (
	"slices"
	"strings"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// repair ends all faults that need not be kept.
func (t *try) repair() {
	t.heal()
	for _, n := range t.Lab.View().Nodes {
		t.wake(n.ID)
	}
}

// heal lets each link deliver at once. If the user's links are kept, it only returns to their partition.
func (t *try) heal() {
	links := t.Lab.View().Links
	if kept := t.inquiry.kept.links; kept != nil {
		if !slices.EqualFunc(links.Groups, kept.Groups, slices.Equal) {
			t.partition(nil)
		}
		return
	}
	if links.IsDisturbed() {
		t.command("heal")
	}
	if t.Lab.Settings().Delay > 0 {
		t.command("link all delay=0")
	}
}

// wake restarts a member that is down, or waits for the end of its stall.
func (t *try) wake(id view.NodeID) {
	switch n := t.Lab.Node(id); {
	case slices.Contains(t.inquiry.kept.nodes, id):
	case engine.IsDown(n):
		t.command("restart %d", id)
	case engine.IsStalled(n):
		t.command("run %d", max(n.StalledTicks, n.StalledIn(n.StalledLane())))
	}
}

// partition separates a group from the other nodes.
func (t *try) partition(group []view.NodeID) {
	t.separate(func(a, b view.NodeID) bool { return slices.Contains(group, a) == slices.Contains(group, b) })
}

// separate makes a partition. It also separates the nodes that a kept partition does.
func (t *try) separate(areTogether func(a, b view.NodeID) bool) {
	kept := t.inquiry.kept
	var parts [][]view.NodeID
	for _, n := range t.Lab.View().Nodes {
		at := slices.IndexFunc(parts, func(part []view.NodeID) bool {
			return kept.sideOf(part[0]) == kept.sideOf(n.ID) && areTogether(part[0], n.ID)
		})
		if at < 0 {
			at, parts = len(parts), append(parts, nil)
		}
		parts[at] = append(parts[at], n.ID)
	}
	t.command("partition %s", strings.Join(say.Each(parts, engine.ListOf), " | "))
}

// divide makes a random partition, or separates all nodes.
func (t *try) divide(id view.NodeID) {
	all := t.Lab.View().Where(engine.IsAny)
	if t.chance.OneIn(4) {
		t.separate(func(_, _ view.NodeID) bool { return false })
		return
	}
	t.partition(t.groupWith(id, t.chance.Between(1, max(1, len(all)-1))))
}

// cutOff isolates a node. Its messages in flight would still arrive, so they are mostly lost too.
func (t *try) cutOff(id view.NodeID) {
	if t.chance.OneIn(3) {
		t.command("isolate %d", id)
		return
	}
	t.silence(id)
}

// silence isolates a node, and drops its messages in flight.
func (t *try) silence(id view.NodeID) {
	t.command("isolate %d", id)
	for _, n := range t.Lab.View().Nodes {
		if n.ID != id {
			t.command("drop %d->%d", id, n.ID)
		}
	}
}

// cutLink cuts one direction between a node and the leader.
func (t *try) cutLink(id view.NodeID) {
	from, to := id, t.leaderOr(t.someNode())
	if t.chance.OneIn(2) {
		from, to = to, from
	}
	t.command("cut %d->%d", from, to)
}

// stir makes the leader send something, if no message is in flight.
func (t *try) stir(id view.NodeID) {
	if len(t.Lab.View().Messages) == 0 {
		t.put(id)
		t.command("settle %d", t.leaderOr(id))
	}
}

func (t *try) loseMessages(id view.NodeID) {
	t.stir(id)
	t.command("drop ->%d", id)
}

// shuffle delivers, drops and copies some messages in a random order.
func (t *try) shuffle(id view.NodeID) {
	t.stir(id)
	for left := t.chance.Between(2, 8); left > 0 && len(t.Lab.View().Messages) > 0; left-- {
		m := oneOf(t, t.Lab.View().Messages)
		switch {
		case t.chance.OneIn(6):
			t.command("drop %s", engine.LinkAndType(m.Message))
		case t.chance.OneIn(5) && m.Term > 0: // a forwarded request has no term, and its copy would be a second request
			t.command("duplicate %s", engine.LinkAndType(m.Message))
		default:
			t.command("deliver %s", engine.LinkAndType(m.Message))
			t.command("ready %d", m.To)
		}
	}
}

// deliverLate holds the leader's entries back until a bare majority has committed others, in this term or in the next.
func (t *try) deliverLate(id view.NodeID) {
	leader := t.needLeader(id)
	t.settle()
	t.stir(leader)
	t.command("delay MsgApp %d", t.longestWait())
	if t.chance.OneIn(2) {
		t.partition(t.quorumWith(leader))
		t.putVia(leader)
	} else {
		leader = t.electApart()
	}
	t.untilCommit(leader)
	t.heal()
	t.command("deliver MsgApp")
	if t.chance.OneIn(2) {
		t.depose(id)
	}
}

// takeOut isolates or crashes some nodes.
func (t *try) takeOut(ids []view.NodeID) {
	format := oneOf(t, []string{"isolate %d", "isolate %d", "crash %d"})
	for _, id := range ids {
		t.command(format, id)
	}
}

// outage takes some nodes out until all timers have ended. Often they return then.
func (t *try) outage(id view.NodeID) {
	t.takeOut(t.minorityWith(id))
	if t.command("run %d", t.longestWait()); t.chance.OneIn(2) {
		t.repair()
		t.command("run %d", t.Lab.Settings().Heartbeat)
	}
}

// fallBehind lets some nodes miss entries, which the leader may compact. Then they return.
func (t *try) fallBehind(id view.NodeID) {
	if t.needLeader(id) == id {
		t.depose(t.someNode())
	} else {
		t.takeOut(t.minorityWith(id))
	}
	leader := t.leaderOr(id)
	t.putMany(leader)
	if t.settle(); t.chance.OneIn(2) {
		t.compact(leader)
	}
	t.repair()
	t.command("tick %d %d", leader, t.Lab.Settings().Heartbeat)
}

func (t *try) crashOrRestart(id view.NodeID) {
	switch {
	case !t.Lab.Node(id).Up:
		t.wake(id)
	case t.chance.OneIn(3):
		t.command("crash %d power", id)
	default:
		t.command("crash %d", id)
	}
}

// reboot crashes a node and restarts it. If the condition asks for a stage, the start can have a step for each.
func (t *try) reboot(id view.NodeID) {
	t.command(oneOf(t, []string{"crash %d", "crash %d power"}), id)
	if t.inquiry.clues.mentions("stage") && t.chance.OneIn(2) {
		t.command("restart %d slowly", id)
		return
	}
	t.wake(id)
}

// crashInReady crashes a node between two stages. Often the leader depends on it for its quorum, and so does the next one.
func (t *try) crashInReady(id view.NodeID) {
	if leader := t.leaderOr(id); t.chance.OneIn(2) {
		t.partition(t.quorumWith(leader, id))
	}
	stage := oneOf(t, []string{"save-wal", "save-wal", "append-storage", "send", "publish", "advance"})
	if left := t.Lab.Node(id).StagesLeft(); len(left) > 0 {
		stage = oneOf(t, left).String()
	}
	t.command(oneOf(t, []string{"crash %d at %s", "crash %d at %s power"}), id, stage)
	t.put(id)
	if t.settle(); t.chance.OneIn(3) {
		return
	}
	if t.wake(id); t.chance.OneIn(2) {
		t.electApart()
	}
}

// stall stalls a node, or one of its threads.
func (t *try) stall(id view.NodeID) {
	lane := ""
	if t.Lab.Node(id).Threads != nil {
		lane = oneOf(t, []string{"", " lane=append", " lane=append", " lane=apply", " lane=apply"})
	}
	t.command("stall %d %d%s", id, t.amount(t.longestWait(), maxTrySteps), lane)
	if t.chance.OneIn(2) {
		t.putMany(id)
	}
}
