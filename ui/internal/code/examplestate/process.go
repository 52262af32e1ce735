// Package examplestate describes a node at a step as a debugger would describe the program raftexample: the functions that run,
// the data that they move, the places of the goroutines, and the values of channels and fields.
//
// raftviz's nodes do not have these goroutines and channels. The package derives them from the recorded steps. Each text
// has a check in ui/internal/truth.
package examplestate

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/raftexample"
)

// Process is a node after a step.
type Process struct {
	*view.Node
	Step *view.Step
	// Calls are the calls of the node in this step, in their order.
	Calls []Call
	f     *frame.Frame
	at    int
}

// At returns a node at a step of a frame. It returns nil if the node does not exist then, or if its inside is not known.
func At(f *frame.Frame, step int, id view.NodeID) *Process {
	s := f.Step(step)
	n := s.View.Node(id)
	if n == nil || n.Unobserved() || n.Unknown.Has(view.FactReady|view.FactStages) {
		return nil
	}
	return &Process{Node: n, Step: s, Calls: AppendCallsAt(nil, f, step, id), f: f, at: step}
}

// Before returns the node before the step, nil if its inside is not known. A new node was not running then.
func (p *Process) Before() *Process {
	s := p.f.Step(p.at - 1)
	if s.View.Node(p.ID) != nil {
		return At(p.f, p.at-1, p.ID)
	}
	down := *p.Node
	down.Up, down.WaitsForNil, down.ReadyWaiting = false, false, false
	return &Process{Node: &down, Step: s, f: p.f, at: p.at - 1}
}

// Line is a line of an outline.
type Line struct{ Function, Key string }

// Call is something that a function of raftexample does in a step.
type Call struct {
	// Function is the name of an identifier.
	Function string
	// Line is zero if raftexample has no line for it.
	Line Line
	// Way is the channel, the call or the field through which data moves, "" for none. It is the name of an identifier, or Request
	// or Answer. Back is set if the data moves against the usual direction, such as from the WAL.
	Way  string
	Back bool
	Does say.Word
	// when reports whether the call runs. It is nil if the call runs for each event of its kind.
	when func(occasion) bool
	// cargo returns a short name for the data on the Way.
	cargo func(*frame.Frame, occasion) string
	occasion
}

// The ways between a client and the REST API.
const (
	Request = "request"
	Answer  = "answer"
)

// occasion is the event that a call belongs to, with its node after its step.
type occasion struct {
	step  *view.Step
	node  *view.Node
	event *view.Event
}

// AppendCallsAt is AppendCalls for a step of a frame. It also knows whether a stop has interrupted the node.
func AppendCallsAt(list []Call, f *frame.Frame, step int, id view.NodeID) []Call {
	s := f.Step(step)
	isStop := func(e view.Event) bool { return e.Node == id && e.StopCause() == view.StoppedByUser }
	if step > f.Oldest && slices.ContainsFunc(s.Events, isStop) {
		if before := f.Step(step - 1).View.Node(id); before != nil && before.Stage != view.NoStage {
			return append(list, stopBetweenStages)
		}
	}
	return AppendCalls(list, s, id)
}

// AppendCalls appends the calls of a node in a step. A call that several events have is appended once for each group of them.
func AppendCalls(list []Call, s *view.Step, id view.NodeID) []Call {
	start := len(list)
	for i := range s.Events {
		o := occasion{s, s.View.Node(id), &s.Events[i]}
		if o.event.Node != id || o.node == nil {
			continue
		}
		if o.beginsGroup(list[start:]) {
			start = len(list)
		}
		candidates := calls[o.event.Kind]
		for k := range candidates {
			c := &candidates[k]
			isSame := func(other Call) bool { return other.Does == c.Does && other.Line == c.Line }
			if (c.when == nil || c.when(o)) && !slices.ContainsFunc(list[start:], isSame) {
				at := start + o.placeAmong(list[start:])
				list = slices.Insert(slices.Grow(list, len(candidates)-k), at, *c)
				list[at].occasion = o
			}
		}
	}
	return list
}

// Cargo returns a short name for the data that a call moves, "" for none.
func (p *Process) Cargo(c *Call) string {
	if c.cargo == nil {
		return ""
	}
	return c.cargo(p.f, c.occasion)
}

// Outline returns the outline of a function, in the version that the node runs.
func (p *Process) Outline(function string) raftexample.Outline {
	o := raftexample.OutlineOf(function, p.loop(), p.broken())
	if function == startLine.Function && p.RaftStarter() != "" {
		o.Lines = slices.Clone(o.Lines)
		i := slices.IndexFunc(o.Lines, func(l raftexample.OutlineLine) bool { return l.Key == startLine.Key })
		o.Lines[i] = raftexample.OutlineLine{Key: startLine.Key, Code: p.RaftStarter()}
	}
	return o
}

// startLine is the line that starts raft.
var startLine = Line{raftexample.StartRaft, "node"}

// RaftStarter returns the function that starts raft in the step, "" for none.
func (p *Process) RaftStarter() string {
	switch i := slices.IndexFunc(p.Calls, func(c Call) bool { return c.Line == startLine }); {
	case i < 0:
		return ""
	case callsStartNode(p.Calls[i].occasion):
		return "raft.StartNode"
	}
	return "raft.RestartNode"
}

// loop returns the node's Ready loop. It returns the usual one while the node ends a Ready with a stage that a new loop lacks.
func (p *Process) loop() view.Loop {
	lacks := func(s view.Stage) bool { return s != view.NoStage && !s.InStart() && !p.Loop.Has(s) }
	if p.Loop.Own && (lacks(p.Stage) || lacks(p.RanStage())) {
		return view.Loop{}
	}
	return p.Loop
}

// RanStage returns the stage that the node has run in the step, view.NoStage for none.
func (p *Process) RanStage() view.Stage {
	if p.Step.Node != p.ID {
		return view.NoStage
	}
	return p.Step.Stage
}

// Remark says why the node serves no clients, "" if it serves them or does not run.
func (p *Process) Remark() string {
	switch {
	case !p.WaitsForNil:
		return ""
	case p.Disk.Snapshot > 0:
		return p.f.T("newKVStore waits for ever in the first readCommits: nil loads the snapshot")
	}
	return p.f.T("newKVStore waits in the first readCommits for the nil that ends the replay")
}
