package truth

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
)

// This file has the experiments on branches that the checks of several speakers share.

// trial is the result of an experiment.
type trial struct {
	happened bool
	on       *branch
}

// is reports whether an experiment had the predicted result.
func (s *statement) is(t trial, predicted bool) bool {
	s.void = t.on.overtaken()
	return t.happened == predicted
}

// electionTicks returns raft's ElectionTick.
func (m *moment) electionTicks() int { return m.lab.Settings().Election }

// quietAfter returns the ticks after which all stalls have ended, and all messages and their answers have arrived.
func (m *moment) quietAfter() (ticks int) {
	for _, n := range m.v.Nodes {
		ticks = max(ticks, longestStall(n))
	}
	for _, f := range m.v.Messages {
		ticks = max(ticks, int(f.Due)-m.v.Tick)
	}
	delay := m.lab.Settings().Delay
	for _, r := range m.v.Links.Rules {
		delay = max(delay, r.MaxDelay)
	}
	return ticks + 4*delay + m.lab.Settings().Linger + m.lab.Settings().Heartbeat
}

// run runs the schedule for a number of ticks.
func (b *branch) run(ticks int) { b.until(ticks, func(*view.View) bool { return false }) }

// settle runs the command settle to its end. Each violation of safety interrupts it.
func (b *branch) settle() {
	b.lab.Watch(b.checkSettles)
	for isViolation(b.lab.Settle()) {
	}
}

// hurry processes all Readies, and delivers the messages that the branch has sent, until there are none. No timer runs. Of
// the messages that were in flight before, it delivers those that are due or wanted.
func (b *branch) hurry(wanted func(*view.Message) bool) {
	const rounds = 100 // with broken rules, messages can cause each other for ever
	old := b.lab.Step(b.from).Messages
	for range rounds {
		b.settle()
		i := slices.IndexFunc(b.view().Messages, func(f view.InFlight) bool {
			isNew := !slices.ContainsFunc(old, func(o view.InFlight) bool { return o.ID == f.ID })
			to := b.view().Node(f.To)
			return (isNew || wanted(f.Message)) && (to == nil || to.StalledTicks == 0)
		})
		if i < 0 {
			return
		}
		b.do("deliver #%d", b.view().Messages[i].ID)
	}
}

// lostByChance reports whether a link with a loss below 100 % has lost a message on the branch.
func (b *branch) lostByChance() bool {
	return b.happened(func(e *view.Event) bool {
		return e.Kind == view.Lost && strings.Contains(e.Reason.Format, "loses") && lossOf(b.view(), e.Node, e.Peer) < 100
	}) != nil
}

// startsElection reports whether an event is raft's own line about the start of an election.
func startsElection(e *view.Event) bool {
	return e.Kind == view.Raft && strings.Contains(e.Reason.String(), "is starting a new election")
}

func isElected(e *view.Event) bool { return e.Became(view.Leader) }

// propose gives a leader a new entry. A node that serves no clients still takes a change of the members.
func (b *branch) propose(leader view.NodeID) {
	if n := b.view().Node(leader); n.WaitsForNil {
		b.do("change +%d", n.Config.Voters[0])
		return
	}
	b.do("put judge 1 via %d", leader)
}

// heldOn reports whether a condition has held after any step of a branch.
func heldOn(b *branch, holds func(*view.View) bool) bool {
	for step := b.lab.Len() - 1; step > b.from; step-- {
		if holds(&b.lab.Step(step).View) {
			return true
		}
	}
	return false
}

// commitsWhile tries whether a leader commits a new entry while a condition holds.
func (m *moment) commitsWhile(id view.NodeID, holds func(v *view.View) bool) trial {
	l, b := m.v.Node(id), m.branch()
	b.propose(id)
	committed := func(v *view.View) bool { return v.Node(id).Commit > l.Log.Last() && v.Node(id).Term == l.Term }
	b.until(2*m.electionTicks(), func(v *view.View) bool { return !holds(v) || !leads(v.Node(id)) || committed(v) })
	return trial{holds(b.view()) && committed(b.view()), b}
}

// future returns a branch on which the schedule has run until each timer has ended twice.
func (m *moment) future() *branch {
	return remember(m, "future", func() *branch {
		b := m.branch()
		b.run(m.quietAfter() + 2*m.electionTicks() + 1)
		return b
	})
}

// eachTick calls f for each step of a branch, with the number of ticks that node id has got up to that step, until f
// returns false.
func (b *branch) eachTick(id view.NodeID, f func(s *view.Step, ticks int) bool) {
	ticks := 0
	for step := b.from + 1; step < b.lab.Len(); step++ {
		s := b.lab.Step(step)
		if s.Kind == view.KindTick && s.Node == id {
			ticks++
		}
		if !f(s, ticks) {
			return
		}
	}
}
