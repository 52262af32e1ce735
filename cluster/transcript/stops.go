package transcript

import (
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/fromcopies"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// failure is the error for what a script does not expect: a user's code has panicked, ended or breached the Ready contract,
// or a repair fails.
type failure struct {
	*command.Unmet
	// reason is for the summary.
	reason string
}

func (f failure) Unwrap() error { return f.Unmet }

const unexpectedStop = "the script does not expect that the program panics or ends"

// stop is a panic or an exit of a user's program, of one of its HTTP handlers, or of a loop in Go.
type stop struct {
	err *script.Error
	// without returns a view as it would be without the stop.
	without func(view.View) *view.View
}

// stops finds the stops that a script does not expect. It expects one if the condition of a check holds in some step, and would
// not hold there without the stop.
type stops struct {
	script *script.Script
	// isSaved is set for a saved session that nobody has changed.
	isSaved bool
	// conditions has those of the checks.
	conditions []*condition.Condition
	// line is the line that runs.
	line int
	// open has the stops that no check has expected so far. handlerPanics counts all those of handlers.
	open          []stop
	handlerPanics int
	// breach is the first one that the script does not expect, nil for none.
	breach *script.Error
}

func newStops(of *script.Script) *stops {
	s := &stops{script: of, isSaved: session.StoredIn(of).IsIntact()}
	for _, l := range of.Lines {
		if c := l.Command.Condition(); c != nil {
			s.conditions = append(s.conditions, c.Fresh())
		}
	}
	return s
}

// see is called with each step.
func (s *stops) see(lab *cluster.Lab, step *view.Step) {
	for _, e := range step.Events {
		if e.StopCause() != view.StoppedByFailure {
			continue
		}
		if n := step.View.Node(e.Node); act.HasUserCodeFailed(lab.Sim, n) {
			s.add(say.New("%v stopped: %s", n.ID, n.Failure), withoutFailure(n.Failure.String()))
		}
	}
	for _, b := range lab.History.Breaches(step.Step) {
		if b.Step == step.Step && s.breach == nil && s.failsOn(lab, b) {
			s.breach = s.errorOf(say.New(`%s; to expect it, end the script with "breached %v"`, b, b.Obligation),
				"the script does not expect a breach of the Ready contract")
		}
	}
	for _, text := range lab.Processes().HandlerPanics(step.Step)[s.handlerPanics:] {
		s.handlerPanics++
		s.add(text, withAnswer)
	}
	s.open = slices.DeleteFunc(s.open, func(x stop) bool { return s.needs(&step.View, x.without(step.View)) })
}

// failsOn reports whether a user's code has made a breach that the script does not expect. raftviz's own nodes breach the contract
// only if the script asks for that, and a saved session only repeats what its user has seen.
func (s *stops) failsOn(lab *cluster.Lab, b *view.Breach) bool {
	isOfUser := lab.Program() != nil || b.Source != nil && lab.Step(b.Step).Source() == nil // a recording has a Source too
	expects := func(l script.Line) bool {
		return l.Command.Spec.Does(command.ExpectsBreach) && l.Command.Args["OBLIGATION"] == b.Obligation
	}
	return isOfUser && !s.isSaved && !slices.ContainsFunc(s.script.Lines, expects)
}

func (s *stops) add(text *say.Text, without func(view.View) *view.View) {
	s.open = append(s.open, stop{s.errorOf(text, unexpectedStop), without})
}

// needs reports whether the condition of a check holds in a view, but not in another one.
func (s *stops) needs(v, other *view.View) bool {
	return slices.ContainsFunc(s.conditions, func(c *condition.Condition) bool {
		if holds, err := c.Holds(v); !holds || err != nil {
			return false
		}
		holds, _ := c.Holds(other)
		return !holds
	})
}

// withoutFailure removes a failure from all nodes that have it, so one check is enough for the same panic on several nodes.
func withoutFailure(text string) func(view.View) *view.View {
	return func(v view.View) *view.View {
		v.Nodes = say.Each(v.Nodes, func(n *view.Node) *view.Node {
			if n.Failure.String() == text {
				n = new(*n)
				n.Failure = nil
			}
			return n
		})
		return &v
	}
}

// withAnswer gives an answer to a request that has lost its connection.
func withAnswer(v view.View) *view.View {
	if a := v.Timing.Answer; a.Status == 0 && a.Body != "" {
		v.Timing = new(*v.Timing)
		v.Timing.Answer = view.Answer{Status: 200}
	}
	return &v
}

// verdict returns the error of a run whose lines have ended with err. A stop also replaces the refusal of a later command.
func (s *stops) verdict(lab *cluster.Lab, err error) error {
	isRefusal := errors.As(err, new(*script.Error)) && ExitStatus(err) == ExitWrong
	if len(s.open) > 0 && (err == nil || isRefusal && s.open[0].err.Line < s.line) {
		return s.open[0].err
	}
	if exit, ok := errors.AsType[*debuggee.Exit](err); ok && exit.Panic != "" { // at the start of the cluster
		return s.errorOf(exit.Say(), unexpectedStop)
	}
	if err != nil || lab == nil {
		return err
	}
	if s.breach != nil {
		return s.breach
	}
	plan, _ := fromcopies.Plan(lab.Sim, lab.Len()-1)
	switch {
	case plan == nil:
	case plan.Fails != nil:
		return s.errorOf(say.New("the repair fails: %s", plan.Fails), "the repair fails")
	case plan.Loss.Discards() != nil && !s.script.Expects(view.Durability):
		return s.errorOf(say.New("the repair fails: %s", plan.Loss.Discards()), "the repair discards newer data")
	}
	return nil
}

// errorOf returns a failure in the current line.
func (s *stops) errorOf(text *say.Text, reason string) *script.Error {
	return &script.Error{Name: s.script.Name, Line: max(s.line, 1), Err: failure{&command.Unmet{Text: text}, reason}}
}
