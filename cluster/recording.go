package cluster

import (
	"fmt"
	"slices"

	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/realtime"
	"raftviz/cluster/rule"
	"raftviz/cluster/safety"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Recording is a Lab whose steps come from outside, for example from the log files of a real cluster. It runs no nodes,
// so the commands that change nodes return errors. The methods that read steps work as usual.
//
// One goroutine may call Add while others read the steps.
type Recording struct{ *Lab }

// recorded is the sim.Mode of a Recording. It has no members, so there is nothing that could run.
type recorded struct{ sim.Mode }

func (recorded) Local(view.NodeID) bool { return false }

// NewRecording returns a recording without steps. The caller must add at least one step before the recording is shown.
func NewRecording(names view.Names) *Recording {
	c := sim.New(setting.Defaults(), nil)
	c.Mode, c.Log.Names, c.Log.Recorder = recorded{c.Mode}, names, steplog.New(safety.New(), nil)
	return &Recording{&Lab{Monitor: new(realtime.Monitor), Sim: c, History: c.Log.History}}
}

// NewReader returns a Lab that has the steps of l, also those that l makes later. It copies nothing. Other goroutines can use
// it while one uses l.
func NewReader(l *Lab) *Recording {
	r := NewRecording(l.Sim.Log.Names)
	r.Sim.Settings, r.Sim.Log.History, r.History = l.Sim.Settings, l.History, l.History
	return r
}

// Recorded reports whether the Lab belongs to a Recording.
func (l *Lab) Recorded() bool {
	_, ok := l.Sim.Mode.(recorded)
	return ok
}

// Add adds a step. The caller sets Kind, Events, Origin and, if the step has them, Node, Stage and Message. Add sets
// the other fields. A message of a Sent event is in flight until it is the Message of a step of KindDeliver, or until
// an event says that it was lost.
//
// changed has the new states of the nodes that the step changes. Their Log, KV, Config and Disk must not be nil. Add
// copies the nodes, but not the values to which they point. So the caller must not change these values. A node
// without a Kind gets the one that its unknown facts imply.
//
// If the step violates a safety property, Add adds a Violated event to it.
func (r *Recording) Add(s view.Step, changed ...*view.Node) {
	if s.Kind == view.KindDeliver {
		r.Forget(s.Message)
	}
	for _, e := range s.Events {
		switch e.Kind {
		case view.Sent:
			for _, m := range e.Ready().Messages {
				r.Sim.Net.Put(m, 0, view.OnWire)
			}
		case view.Lost, view.Untracked:
			r.Forget(e.Message())
		}
		r.Sim.Log.Emit(e)
	}
	for _, n := range changed {
		r.Sim.Log.Change(withKind(n))
	}
	_ = r.Sim.Log.Record(s) // the error is a violation, which the step has as an event
}

// withKind returns a node that has a Kind. That is a copy if the Kind must be derived from the unknown facts.
func withKind(n *view.Node) *view.Node {
	if n.Kind != view.OwnNode || n.Unknown == 0 {
		return n
	}
	derived := *n
	derived.Kind = view.NodeFromFiles
	if n.Unknown.Foreign() {
		derived.Kind = view.RecordedProgram
	}
	return &derived
}

// Forget removes a message from the messages in flight. Use it if it is unknown whether the message was received.
func (r *Recording) Forget(m *view.Message) {
	if i := slices.IndexFunc(r.Sim.Net.InFlight(), func(f view.InFlight) bool { return f.ID == m.ID }); i >= 0 {
		r.Sim.Net.Remove(i)
	}
}

// Overdue says that a node has had enough time for rule.AdvanceEach or rule.ApplyConfChanges, or has run for this time
// without rule.Tick. If the obligation is open, the next step has a breach.
func (r *Recording) Overdue(id view.NodeID, o rule.Obligation, waited fmt.Stringer) {
	r.Sim.Log.Contract.Overdue(id, o, waited)
}
