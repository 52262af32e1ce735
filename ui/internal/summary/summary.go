// Package summary collects facts about a whole run: the terms, important moments, and the clients'
// operations. A Summary reads each step once, so that a screen does not have to read all steps.
package summary

import (
	"maps"
	"slices"
	"sort"

	"raftviz/cluster"
	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/view"
)

// Summary covers the steps that Grow has read. The zero value is empty. It is not safe for
// concurrent use.
type Summary struct {
	// Operations are the clients' operations, in the order of the requests.
	Operations []Operation
	// Refusals are the configuration changes that failed, ordered by step.
	Refusals []Refusal
	// Readies has the rows of the table of Readies.
	Readies readylist.List

	// failed are the comparisons of the stores that have found a wrong answer, ordered by step.
	failed []*view.Comparison
	// proposals are the puts that a leader has appended, and whose fate is open.
	proposals []proposal
	// putSteps has for the ID of each put the step in which the client made the request.
	putSteps map[uint64]int
	// hasLate204 is set once an operation has a late204.
	hasLate204 bool
	// untaken has for each node the puts that it has received since its last Ready.
	untaken map[view.NodeID][]*way
	// unsafe is the first step that has voided Raft's guarantees, 0 for none.
	unsafe int

	terms  []term
	states []State
	// losses has the results of QuorumLostSince.
	losses []State
	marks  marks
	// idle has the idle ranges. Only the last one can be without heartbeats.
	idle []Idle
	work map[view.NodeID]*nodeWork
	// removals has the changes of RemovedBy for each node.
	removals map[view.NodeID][]removals
	// loopChanged is the first step that has changed a Ready loop or the rules that it breaks, 0 for none.
	loopChanged int
	// steps is the number of the next step to read. oldest is the oldest step that the
	// cluster still has.
	steps, oldest int
	// highestAcknowledged is the highest AcknowledgedIndex of all operations.
	highestAcknowledged uint64
}

// term is a term with the first step in which a node had this term.
type term struct {
	first int
	term  uint64
}

// State is the why.Standing of a cluster: Available for a leader that nothing hinders, Waiting for one with an obstacle, or
// else QuorumLost, Unknown or Leaderless. Step and Tick say when this state began.
type State struct {
	Step, Tick int
	why.State
}

// stepped is a value that belongs to a step.
type stepped interface{ step() int }

func (t term) step() int      { return t.first }
func (s State) step() int     { return s.Step }
func (r Refusal) step() int   { return r.Step }
func (o Operation) step() int { return o.Asked }

// upTo returns the elements of a list that belong to a step or to an earlier one. The list must be
// ordered by step.
func upTo[T stepped](list []T, step int) []T {
	return list[:sort.Search(len(list), func(i int) bool { return list[i].step() > step })]
}

// last returns the last element that upTo returns, or the zero value if there is none.
func last[T stepped](list []T, step int) (element T) {
	if list = upTo(list, step); len(list) > 0 {
		return list[len(list)-1]
	}
	return element
}

// TermAt returns the highest term of the cluster after a step, 0 for none.
func (s *Summary) TermAt(step int) uint64 { return last(s.terms, step).term }

// Since returns the state of the cluster after a step, and when this state began.
func (s *Summary) Since(step int) State { return last(s.states, step) }

// QuorumLostSince is like Since, but its State is Unknown for all steps in which it is not QuorumLost.
func (s *Summary) QuorumLostSince(step int) State { return last(s.losses, step) }

// LoopChangedUpTo reports whether a step up to this one has changed a Ready loop or the rules that it breaks. A node can
// keep the damage of such a loop after it has the usual one again.
func (s *Summary) LoopChangedUpTo(step int) bool { return s.loopChanged > 0 && s.loopChanged <= step }

// OperationsUpTo returns the operations that clients requested in the steps up to a step.
func (s *Summary) OperationsUpTo(step int) []Operation { return upTo(s.Operations, step) }

// RefusalsUpTo returns the refusals in the steps up to a step.
func (s *Summary) RefusalsUpTo(step int) []Refusal { return upTo(s.Refusals, step) }

// Grow reads the new steps of the cluster. steps is the number of steps that the cluster has now.
// Grow also removes the facts about steps that the cluster has dropped.
func (s *Summary) Grow(lab *cluster.Lab, steps int) {
	if steps <= s.steps {
		return
	}
	kept := lab.Kept()
	if oldest := kept.Oldest(); s.steps < oldest {
		s.skipTo(kept.Step(oldest))
	}
	kept.Walk(s.steps, func(step int, events []view.Event) bool {
		if step >= steps {
			return false
		}
		for i := range events {
			e := &events[i]
			if e.Kind == view.TermChanged || e.Kind == view.RoleChanged {
				s.addTerm(step, e.Term)
			}
			s.addOperation(kept, step, e)
			s.followWays(step, e)
			s.addRefusal(kept, step, e)
			s.addLoopChange(step, e)
			s.addRemovals(step, e)
			s.marks.add(step, e)
		}
		if slices.ContainsFunc(events, why.Matters) {
			s.addState(kept.Step(step))
		}
		now, before := kept.Step(step), kept.Step(step-1)
		s.addComparison(now)
		s.Readies.Add(now, before)
		work := s.workOf(now.Node)
		work.add(now, before)
		s.addIdle(now, before, work)
		s.steps = step + 1
		return true
	})
	s.forget(kept.Oldest())
}

// addTerm adds a term if it is higher than the last one.
func (s *Summary) addTerm(step int, number uint64) {
	if n := len(s.terms); number > 0 && (n == 0 || s.terms[n-1].term < number) {
		s.terms = append(s.terms, term{step, number})
	}
}

// addLoopChange notes the first event that changes a Ready loop.
func (s *Summary) addLoopChange(step int, e *view.Event) {
	if s.loopChanged == 0 && (e.Kind == view.LoopChanged || e.Kind == view.RuleBroken || e.Kind == view.RuleObeyed) {
		s.loopChanged = step
	}
}

// addState adds the state of the cluster after a step if it has changed.
func (s *Summary) addState(step *view.Step) {
	state := stateOf(why.StandingOf(&step.View))
	s.states = withState(s.states, step, state)
	if state != why.QuorumLost {
		state = why.Unknown
	}
	s.losses = withState(s.losses, step, state)
}

func stateOf(s why.Standing) why.State {
	switch {
	case s.Leader != 0:
		return why.Available
	case s.Unknown:
		return why.Unknown
	case s.QuorumLost:
		return why.QuorumLost
	case s.Obstacle != nil:
		return why.Waiting
	}
	return why.Leaderless
}

func withState(states []State, step *view.Step, state why.State) []State {
	if n := len(states); n > 0 && states[n-1].State == state {
		return states
	}
	return append(states, State{step.View.Step, step.View.Tick, state})
}

// skipTo is called if the cluster has dropped steps that the Summary has not read. first is the
// oldest step that is left. skipTo takes the missing facts from the state of the cluster after this
// step. It removes requests that ended in a dropped step, because their result is unknown.
func (s *Summary) skipTo(first *view.Step) {
	s.addTerm(first.View.Step, first.Term())
	s.addState(first)
	s.work = nil
	s.marks.finder.SkipTo(&first.View)
	s.Operations = slices.DeleteFunc(s.Operations, func(o Operation) bool {
		return o.Fate == Pending && !slices.ContainsFunc(first.Requests, func(r *view.Request) bool { return r.ID == o.ID })
	})
	for i := range s.Operations {
		s.Operations[i].way = nil
	}
}

// forget removes the facts about steps before step oldest. It keeps pending operations. It also
// keeps the term and the state that the cluster still had at step oldest.
func (s *Summary) forget(oldest int) {
	if oldest <= s.oldest {
		return
	}
	s.oldest = oldest
	s.forgetIdle(oldest)
	s.Readies.Forget(oldest)
	for _, work := range s.work {
		work.forget(oldest)
	}
	s.terms = slices.Clone(s.terms[max(len(upTo(s.terms, oldest))-1, 0):])
	s.states = slices.Clone(s.states[max(len(upTo(s.states, oldest))-1, 0):])
	s.losses = slices.Clone(s.losses[max(len(upTo(s.losses, oldest))-1, 0):])
	s.Refusals = slices.Clone(s.Refusals[len(upTo(s.Refusals, oldest-1)):])
	for k, steps := range s.marks.steps {
		i, _ := slices.BinarySearch(steps, oldest)
		s.marks.steps[k] = slices.Clone(steps[i:])
	}
	// A busy cluster has 100,000 operations, so they stay in their array.
	s.Operations = slices.DeleteFunc(s.Operations, func(o Operation) bool { return o.Asked < oldest && o.Fate != Pending })
	maps.DeleteFunc(s.putSteps, func(id uint64, step int) bool { return step < oldest && s.put(id) == nil })
}
