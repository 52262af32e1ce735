package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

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

func isElected(e *view.Event) bool { return e.Kind == view.RoleChanged && e.Subject == view.Leader }

// propose gives a leader a new entry. A node that serves no clients still takes a change of the members.
func (b *branch) propose(leader view.NodeID) {
	if n := b.view().Node(leader); n.WaitsForNil {
		b.do("change +%d", n.Config.Voters[0])
		return
	}
	b.do("put judge 1 via %d", leader)
}

// commitsAtOnce tries whether a leader commits a new entry in its term. It runs the schedule. If a timer or a pre-vote ends
// first, or a message is lost by chance, it tries again without chance and pre-votes, and with only the leader's clock.
func (m *moment) commitsAtOnce(id view.NodeID) trial {
	return remember(m, fmt.Sprint("commits ", id), func() trial {
		l := m.v.Node(id)
		grown := func(v *view.View) bool { return v.Node(id).Log.Last() > l.Log.Last() }
		committed := func(v *view.View) bool { return v.Node(id).Commit > l.Log.Last() && v.Node(id).Term == l.Term }
		attempt := func(b *branch, rounds int, pass func()) trial {
			for range rounds {
				if !grown(b.view()) { // raft drops a proposal while too many entries are not committed
					b.propose(id)
				}
				pass()
				if heldOn(b, committed) {
					return trial{true, b}
				}
			}
			return trial{false, b}
		}
		b := m.branch()
		plain := attempt(b, m.quietAfter()+m.electionTicks()+m.backlogTicks(l), func() { b.until(1, committed) })
		preVotes := slices.ContainsFunc(m.v.Nodes, func(n *view.Node) bool { return n.Role == view.PreCandidate })
		if raced := b.timerEnded() || preVotes || b.lostByChance(); plain.happened || !raced {
			return plain
		}
		b = m.branchWithoutChance()
		if preVotes {
			b.dropPreVotes()
		}
		return attempt(b, 40, func() {
			b.hurry(func(x *view.Message) bool { return x.Term == l.Term && x.Type != raftpb.MsgTimeoutNow })
			b.do("tick %d", id)
		})
	})
}

// timerEnded reports whether an election timeout has ended on the branch. An only voter leads at once then, so its tick has
// the heartbeat timer.
func (b *branch) timerEnded() bool {
	ends := func(e *view.Event) bool {
		return e.Kind == view.Ticked && e.Subject == view.ElectionTimer && e.Count == 0 || isElected(e)
	}
	for step := b.from + 1; step < b.lab.Len(); step++ {
		if s := b.lab.Step(step); s.Kind == view.KindTick && hasEvent(s, ends) {
			return true
		}
	}
	return false
}

// backlogTicks returns the time that a leader needs to send its whole log, if flow control allows one entry at a time.
func (m *moment) backlogTicks(l *view.Node) int {
	return int(l.Log.Last()-l.Log.Compacted) * (2*m.lab.Settings().Delay + m.lab.Settings().Heartbeat)
}

// dropPreVotes lets each node send its messages, and drops those of pre-votes.
func (b *branch) dropPreVotes() {
	for _, n := range b.view().Nodes {
		b.do("ready %d", n.ID)
		b.do("ready %d", n.ID) // the one that waited behind the current one
	}
	b.do("drop MsgPreVote")
	b.do("drop MsgPreVoteResp")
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

// branchWithoutChance returns a branch whose links have no random loss, and their shortest delays.
func (m *moment) branchWithoutChance() *branch {
	b := m.branch()
	for _, r := range m.v.Links.Rules {
		link, loss := "all", r.LossPercent/100*100
		if r.Link != (view.Link{}) {
			link = fmt.Sprintf("%d->%d", r.From, r.To)
		}
		b.do("link %s delay=%d loss=%d%%", link, r.MinDelay, loss)
	}
	return b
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
