// Package steplog records the steps of a lab. It collects the events and the changed nodes of the current step, checks
// the finished step, and forgets old steps. It runs no node.
package steplog

import (
	"cmp"
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/contract"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/internal/slab"
	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Recorder collects the events and changes of the current step, and has all recorded steps. Only one goroutine may use
// it, but all may read its History.
type Recorder struct {
	History *history.History
	// Events are the events of the current step. They can be changed until Record ends the step.
	Events []view.Event
	// Calls has the calls into raft of the current step.
	Calls raftcalls.Log
	// Line is the line of a loop in Go that the last stage ran, zero for none.
	Line view.Source
	// Safety checks each step. If it is nil, Contract does not check the steps either.
	Safety   *safety.Checker
	Contract contract.Checker
	// Watch is called with the number of each new step, nil for none.
	Watch func(step int) error
	// Charge is called before Watch, with the size of the messages that the step has duplicated. It can be nil.
	Charge func(bytes int)

	// steps is equal to History.Len(), which needs a lock.
	steps int
	// changed are the nodes that the current step has changed.
	changed []*view.Node
	// nodes are the nodes of the last step. Steps share the slice.
	nodes []*view.Node
	// raftLogs has the arguments of SetRaftLog, and shown the nodes that the last step has got for them.
	raftLogs map[view.NodeID]*view.Log
	shown    map[view.NodeID]*view.Node
	slabs    slabs
	large    largeSteps
	// violations are all violations so far. Steps share the slice.
	violations []*view.Violation
	committed  view.Committed
	newestPuts newestPuts
	// asked is the request of the last command while it has no answer, else nil.
	asked *view.Request
	// timing is shared by all steps between rounds of ticks. inRound has those within a round, by their field Ticked.
	timing  *view.Timing
	inRound map[view.NodeID]*view.Timing
	// otherAnswer is an earlier Timing that differs from timing only in its Answer, or nil. Puts alternate between the two.
	otherAnswer *view.Timing
	// machineError is the result of the next Record, nil for none.
	machineError error
}

// New returns a recorder without steps. timing is nil for steps that come from outside.
func New(checker *safety.Checker, timing *view.Timing) Recorder {
	return Recorder{History: history.New(), Safety: checker, timing: timing}
}

// NewChecker returns the checker of safety for a cluster with these settings.
func NewChecker(s setting.Settings) *safety.Checker {
	return safety.New().WithLeaseReads(s.ReadOnly == "lease")
}

// Len returns the number of recorded steps, which is the number of the current step.
func (r *Recorder) Len() int { return r.steps }

// Emit adds an event to the current step.
func (r *Recorder) Emit(e view.Event) { r.Events = append(r.Events, e) }

// EmitAll adds events to the current step.
func (r *Recorder) EmitAll(events []view.Event) { r.Events = append(r.Events, events...) }

// Change notes that the current step has changed a node. Record copies the node.
func (r *Recorder) Change(n *view.Node) {
	if !slices.Contains(r.changed, n) {
		r.changed = append(r.changed, n)
	}
}

// Changed returns the nodes that the current step has changed so far.
func (r *Recorder) Changed() []*view.Node { return r.changed }

// Violate adds violations to the current step.
func (r *Recorder) Violate(found []*view.Violation) {
	for _, v := range found {
		r.Emit(view.Event{Kind: view.Violated, Node: v.Nodes[0], Term: v.Term, Index: v.Index}.About(v))
	}
	if len(found) > 0 {
		r.violations = append(slices.Clip(r.violations), found...)
	}
}

// FailWith makes the next Record return err. It is for a failure of the host machine, such as a full disk.
func (r *Recorder) FailWith(err error) { r.machineError = err }

// Record ends the current step. The caller has set what only the lab knows, such as the step's Kind and its messages.
// Record sets its number, nodes, events, committed entries, Timing and violations. ticked is the node that got the last
// tick of the current round, 0 between rounds.
//
// The step is always recorded. Record returns only the most important result: the error of FailWith, else the first
// violation that the checks have found in this step, else the error of Watch.
func (r *Recorder) Record(s *view.Step, ticked view.NodeID) (*view.Violation, error) {
	for _, n := range r.changed {
		r.committed = r.committed.With(n)
	}
	s.View.Step, s.Nodes, s.Committed, s.Events = r.steps, r.nodesNow(), r.committed, r.Events
	r.noteAnswers(&s.View)
	s.Timing = r.timingOf(s, ticked)
	found := r.check(s)
	s.Nodes = r.withRaftLogs(s.Nodes)
	s.Events, s.Violations = slab.Keep(&r.slabs.events, r.Events), r.violations
	if r.Charge != nil {
		r.Charge(duplicatedBytes(s))
	}
	r.History.AddCalls(&s.View, r.Calls.EndStep())
	r.History.AddQueues(r.Calls.TakeQueues())
	r.append(s)
	r.Events, r.changed = r.Events[:0], r.changed[:0]
	r.steps++

	var watched error
	if r.Watch != nil {
		watched = r.Watch(r.steps - 1)
	}
	if err := r.machineError; err != nil {
		r.machineError = nil
		return nil, err
	}
	if len(found) > 0 {
		return found[0], nil
	}
	return nil, watched
}

// check adds the breaches and the violations of the current step, and returns the violations.
func (r *Recorder) check(s *view.Step) []*view.Violation {
	if r.Safety == nil {
		return nil
	}
	r.checkContract(s)
	found := r.Safety.Check(s)
	r.Violate(found)
	return found
}

// checkContract adds the breaches of the current step.
func (r *Recorder) checkContract(s *view.Step) {
	for _, b := range r.Contract.Check(s) {
		b.Step, b.Source = s.Step, cmp.Or(b.Source, s.Source())
		if r.Line.File != "" && (s.Kind == view.KindTake || s.Kind == view.KindStage && !s.Stage.InStart()) {
			b.Source = new(r.Line)
		}
		r.History.AddBreach(b)
		r.Emit(view.Event{Kind: view.Breached, Node: b.Node, Index: uint64(b.Ready), Reason: say.New("%s", b)})
	}
}
