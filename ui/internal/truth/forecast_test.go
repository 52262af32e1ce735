package truth

import (
	"fmt"
	"slices"

	"raftviz/cluster/view"
)

// This file judges the events in the rows "next" and "then", and what remains after them. hints_test.go judges the goals.

const (
	inTickFormat     = "in this tick, %s"
	afterTicksFormat = "after %d ticks, %s"
	thenFormat       = "then      %s"
	electedFormat    = "%v is elected"
	putsCommitFormat = "new puts commit"
	putNowFormat     = "a put made now commits"
	putTakesFormat   = "a put made now takes %d ticks to commit"
	putWaitsFormat   = "a put made now does not commit"
	withPutFormat    = "%s, and with it %s"
)

// tick returns the tick that the clause around a statement names.
func (s *statement) tick() int {
	if clause := s.within(inTickFormat, afterTicksFormat); clause.format == afterTicksFormat {
		return s.v.Tick + clause.int(0)
	}
	return s.v.Tick
}

// untouched returns a new branch on which the pending work has ended, and the clock has run up to a tick.
func (m *moment) untouched(tick int) *branch {
	b := m.branch()
	b.do("settle")
	for b.view().Tick < tick && b.do("run 1") {
	}
	return b
}

// told returns the branch that a statement in "next" or "then" is about. It ends with the tick of the statement.
func (s *statement) told() *branch {
	if s.within(thenFormat) != nil {
		return s.branchAfter(s.beside(tryFormat).text(0))
	}
	return remember(s.moment, fmt.Sprint("untouched ", s.tick()), func() *branch { return s.untouched(s.tick()) })
}

// happens returns the check that a step in the tick of the statement matches.
func happens(matches func(s *statement, step, before *view.Step) bool) check {
	return prediction(func(s *statement) bool {
		b, isInTime := (*branch)(nil), func(*view.Step) bool { return true }
		if s.within(withPutFormat) != nil {
			b = s.putNow().branch
		} else {
			b, isInTime = s.told(), func(step *view.Step) bool { return step.Tick == s.tick() }
		}
		for at := b.from + 1; at < b.lab.Len(); at++ {
			if step := b.lab.Step(at); isInTime(step) && matches(s, step, b.lab.Step(at-1)) {
				return true
			}
		}
		return false
	})
}

// happensTo is happens for an event of the node in argument 0.
func happensTo(matches func(s *statement, e *view.Event) bool) check {
	return happens(func(s *statement, step, _ *view.Step) bool {
		return hasEvent(step, func(e *view.Event) bool { return e.Node == s.nodeID(0) && matches(s, e) })
	})
}

// stepsDown is happens for a step in which the node in argument 0 ends its lead, and stays up.
func stepsDown(how func(s *statement, step *view.Step, was, n *view.Node) bool) check {
	return happens(func(s *statement, step, before *view.Step) bool {
		was, n := before.View.Node(s.nodeID(0)), step.View.Node(s.nodeID(0))
		return leads(was) && n.Up && (!leads(n) || n.Term > was.Term) && how(s, step, was, n)
	})
}

// excludes reports whether a node has committed an entry that rules out the entry term/index.
func excludes(v *view.View, term, index uint64) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		last := min(n.Commit, index)
		if last < n.Log.Compacted {
			return v.Committed.Term(last) != term
		}
		return last == index && n.Log.Term(last) != term || n.Log.Term(last) > term
	})
}

func replayEventChecks() checks {
	stops := func(cause view.StopCause) check {
		return happensTo(func(_ *statement, e *view.Event) bool { return e.StopCause() == cause })
	}
	return checks{
		electedFormat:                happensTo(func(_ *statement, e *view.Event) bool { return isElected(e) }),
		"%v crashes":                 happensTo(func(_ *statement, e *view.Event) bool { return e.Kind == view.Crashed }),
		"%v stops after its removal": stops(view.StoppedByRemoval), "%v stops with an error": stops(view.StoppedByFailure),
		"%v steps down": stepsDown(func(*statement, *view.Step, *view.Node, *view.Node) bool { return true }),
		"%v steps down for the higher term of %v": stepsDown(func(s *statement, step *view.Step, was, _ *view.Node) bool {
			return step.Message.From == s.nodeID(1) && step.Message.Term > was.Term
		}),
		"%v steps down for lack of a quorum": stepsDown(func(s *statement, step *view.Step, was, n *view.Node) bool {
			return step.Kind == view.KindTick && s.lab.Settings().CheckQuorum && n.Term == was.Term
		}),
		"%v overwrites %d/%d": happensTo(func(s *statement, e *view.Event) bool {
			old := e.Entry()
			return e.Kind == view.Overwrote && old.Term == s.number(1) && old.Index == s.number(2)
		}),
		"%v aborts its transfer to %v": happens(func(s *statement, step, before *view.Step) bool {
			was, n := before.View.Node(s.nodeID(0)), step.View.Node(s.nodeID(0))
			return was != nil && was.Transferee == s.nodeID(1) && leads(n) && n.Transferee != was.Transferee
		}),
		"a stall of %v ends": happens(func(s *statement, step, before *view.Step) bool {
			stalled := func(x *view.Step) int {
				raft, appending, applying := stallsOf(x.View.Node(s.nodeID(0)))
				return min(raft, 1) + min(appending, 1) + min(applying, 1)
			}
			return stalled(step) < stalled(before)
		}),
		"%d/%d is lost": happens(func(s *statement, step, _ *view.Step) bool { return excludes(&step.View, s.number(0), s.number(1)) }),
		"the property %v is violated": happens(func(s *statement, step, _ *view.Step) bool {
			return hasEvent(step, func(e *view.Event) bool {
				return e.Kind == view.Violated && e.Violation().Property == s.args[0]
			})
		}),
	}
}

// remains returns the check of a statement about the end of a replay. n is the node in argument 0, if that is one.
func remains(holds func(s *statement, v *view.View, n *view.Node) bool) check {
	return prediction(func(s *statement) bool {
		v := s.told().view()
		var n *view.Node
		if len(s.args) > 0 {
			if id, isNode := s.args[0].(view.NodeID); isNode {
				n = v.Node(id)
			}
		}
		return v.Tick == s.tick() && holds(s, v, n)
	})
}

func remainsChecks() checks {
	hasRole := func(role view.Role) check {
		return remains(func(s *statement, _ *view.View, n *view.Node) bool {
			return n.Up && n.Role == role && n.Term == s.number(1)
		})
	}
	takes := func(holds func(s *statement, v *view.View, id, lead view.NodeID) bool) check {
		return remains(func(s *statement, v *view.View, n *view.Node) bool {
			return n.Up && n.Lead == s.nodeID(1) && holds(s, v, n.ID, n.Lead)
		})
	}
	return checks{
		"%v is a candidate at term %d": hasRole(view.Candidate), "%v is a pre-candidate at term %d": hasRole(view.PreCandidate),
		"%v is the leader of term %d": hasRole(view.Leader),
		"%v still leads term %d":      prediction(func(s *statement) bool { return leadsTerm(s, 0) && hasRole(view.Leader).holds(s) }),
		"%s, without a quorum": remains(func(s *statement, v *view.View, _ *view.Node) bool {
			l := v.Node(s.part(0).nodeID(0))
			return !hasQuorumOf(l.Config, func(id view.NodeID) bool { return answers(v, l.ID, id) })
		}),
		"no node leads":                                remains(func(_ *statement, v *view.View, _ *view.Node) bool { return !slices.ContainsFunc(v.Nodes, leads) }),
		"%v knows no leader":                           remains(func(_ *statement, _ *view.View, n *view.Node) bool { return n.Up && n.Lead == 0 }),
		"%v gets no messages from its leader %v":       takes(func(_ *statement, v *view.View, id, lead view.NodeID) bool { return !arrives(v, lead, id) }),
		"%v follows %v, which gets no answers from it": takes(func(_ *statement, v *view.View, id, lead view.NodeID) bool { return !arrives(v, id, lead) }),
		"%v takes %v for its leader, at term %d":       takes(func(s *statement, v *view.View, id, _ view.NodeID) bool { return v.Node(id).Term == s.number(2) }),
		"the applied index of %v is %d":                remains(func(s *statement, _ *view.View, n *view.Node) bool { return n.Up && n.Applied == s.number(1) }),
		"the configuration of %v is still joint":       remains(func(_ *statement, _ *view.View, n *view.Node) bool { return len(n.Config.Outgoing) > 0 }),
		"%d/%d is still not committed": remains(func(s *statement, _ *view.View, _ *view.Node) bool {
			return !heldOn(s.told(), func(v *view.View) bool { return commits(v, s.number(0), s.number(1)) })
		}),
		"the read of step %d has no answer": remains(func(s *statement, _ *view.View, _ *view.Node) bool {
			return s.told().happened(func(e *view.Event) bool { return answersRead(e, s.id, s.int(0)) }) == nil
		}),
		"the put of step %d is not acknowledged": remains(func(s *statement, _ *view.View, _ *view.Node) bool {
			return s.traced().Step == s.int(0) && s.told().happened(s.isAbout(view.Acknowledged)) == nil
		}),
		"%v stays down": prediction(func(s *statement) bool {
			return !s.node(0).Up && !s.untouched(s.v.Tick+s.electionTicks()).view().Node(s.nodeID(0)).Up
		}),
	}
}

// commits reports whether a node has committed an entry.
func commits(v *view.View, term, index uint64) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Commit >= index && n.Log.Term(index) == term })
}

// put is a branch on which a leader has got a put. ticks is the time up to its commit, negative if there was none.
type put struct {
	*branch
	isRefused   bool
	term, index uint64
	ticks       int
}

// put gives a leader a put, and runs at most some ticks until that is committed, is ruled out, or has violated safety.
func (b *branch) put(leader view.NodeID, ticks int) put {
	l := b.view().Node(leader)
	p := put{branch: b, term: l.Term, index: l.Log.Last() + 1, ticks: -1}
	violations := len(b.view().Violations)
	b.do("put x 1 via %d", leader)
	if p.isRefused = b.view().Node(leader).Log.Last() < p.index; p.isRefused {
		return p
	}
	b.do("settle")
	for tick := 0; len(b.view().Violations) == violations; tick++ {
		if commits(b.view(), p.term, p.index) || b.view().Committed.Term(p.index) == p.term {
			p.ticks = tick
			break
		}
		if tick == ticks || b.view().RunsRaft() && p.isRuledOut() || !b.do("run 1") {
			break
		}
	}
	return p
}

// isRuledOut reports whether a node has committed an entry that rules the put out. A crash can have forgotten that since.
func (p put) isRuledOut() bool {
	isUnsaved := func(n *view.Node) bool { return leads(n) && n.Threads == nil && n.Saved() < min(n.Commit, p.index) }
	for step := p.lab.Len() - 1; step >= 0; step-- {
		v := p.lab.Step(step).View
		v.Nodes = slices.DeleteFunc(slices.Clone(v.Nodes), isUnsaved)
		if excludes(&v, p.term, p.index) {
			return true
		}
	}
	return false
}

// putNow returns the put of "a put made now". It waits as long as the manual says.
func (s *statement) putNow() put {
	l := s.leader()
	if s.id != 0 && leads(s.subject()) {
		l = s.subject()
	}
	wait := 0
	for _, n := range s.v.Nodes {
		if wait = max(wait, longestStall(n)); n.Up && n.Removed {
			wait = max(wait, s.lab.Settings().Linger)
		}
	}
	for _, n := range s.v.Nodes {
		wait = max(wait, int(n.FsyncLeft)+4*s.fsyncOf(n.ID))
	}
	return remember(s.moment, "put via "+l.ID.String(), func() put { return s.branch().put(l.ID, min(wait+10*s.electionTicks(), 1000)) })
}

// commitsPut reports whether the leader of a branch takes a put, and commits it within a heartbeat and two round trips.
func (b *branch) commitsPut() bool {
	v := b.view()
	delay := b.lab.Settings().Delay
	for _, r := range b.lab.Step(b.from).Links.Rules {
		delay = max(delay, r.MaxDelay)
	}
	return v.Leader() != 0 && b.put(v.Leader(), b.lab.Settings().Heartbeat+4*delay+1).ticks >= 0
}

func putChecks() checks {
	ofPut := func(holds func(s *statement, p put) bool) check {
		return prediction(func(s *statement) bool { return holds(s, s.putNow()) })
	}
	return checks{
		putNowFormat:                ofPut(func(_ *statement, p put) bool { return p.ticks == 0 }),
		putTakesFormat:              ofPut(func(s *statement, p put) bool { return p.ticks == s.int(0) }),
		putWaitsFormat:              ofPut(func(_ *statement, p put) bool { return !p.isRefused && p.ticks < 0 }),
		"a put made now is refused": ofPut(func(_ *statement, p put) bool { return p.isRefused }),
		"a put made now is lost":    ofPut(func(_ *statement, p put) bool { return p.ticks < 0 && p.isRuledOut() }),
		"a put made now ends in a violation of safety": ofPut(func(_ *statement, p put) bool {
			return p.happened(func(e *view.Event) bool { return e.Kind == view.Violated }) != nil
		}),
		putsCommitFormat: prediction(func(s *statement) bool {
			if s.within(thenFormat) != nil {
				return s.told().view().Tick == s.tick() // adviceLasts tries the put
			}
			return s.untouched(s.tick()).commitsPut() && s.waitHelps()
		}),
	}
}

// waitHelps reports whether the time of "new puts commit" means something: the forecast names an event up to then, or a
// put made now does not commit after it.
func (s *statement) waitHelps() bool {
	clause, takes := s.within(inTickFormat, afterTicksFormat), s.after(putTakesFormat)
	namesEvent := clause.after(inTickFormat, afterTicksFormat) != nil || clause.size() > s.size()+1
	return namesEvent || takes == nil || s.v.Tick+s.putNow().ticks <= s.tick()
}

func forecastChecks() checks {
	return checks{
		"%v has its own Ready loop": fact(func(s *statement) bool { return s.node(0).Loop.Own }),
		"the links have other settings than at the start": fact(func(s *statement) bool {
			return len(s.v.Links.Rules)+len(s.v.Links.Groups) > 0
		}),
	}.and(
		replayEventChecks(), remainsChecks(), putChecks(),
		wording(inTickFormat, afterTicksFormat, withPutFormat, "%s, and %s"), // the checks of their parts read them
		wording("because   %s", "but %s", "also      %s", "next      %s", thenFormat, "in a replay, %s", "unknown: %s", "there is no forecast: %s"),
		wording("only a new lab can be replayed", "replays are switched off now", "a program is not replayed", "there is no replay after step %d"),
	)
}
