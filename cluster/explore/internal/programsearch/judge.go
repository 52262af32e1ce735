package programsearch

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file judges the lines of a user's program. The lines of a run include its checks, so its script judges itself.

// ranLine is a line that has run.
type ranLine struct {
	engine.Line
	// before is the number of steps before it.
	before int
	err    error
	// wait is the zero value unless the line has waited for the members to catch up.
	wait recoveryWait
}

// criteria says how a run is judged.
type criteria struct {
	program *debuggee.Program
	// contract makes a breach of the Ready contract end the run.
	contract bool
}

// harmJudge looks for the harms in one run.
type harmJudge struct {
	engine.Player
	criteria
	// isAnswerOwed is set if the last line has sent a put or a read, in a healthy cluster.
	isAnswerOwed bool
}

func (c criteria) newJudge() *harmJudge {
	newLab := func(s cluster.Settings) (*cluster.Lab, error) { return cluster.NewOfProgram(s, c.program) }
	return &harmJudge{Player: engine.Player{NewLab: newLab}, criteria: c}
}

// Conclude finds nothing, because the lines include the checks.
func (*harmJudge) Conclude() (*finding, error) { return nil, nil }

// DoLine runs a line, and returns the harm that it has done or shown.
func (j *harmJudge) DoLine(l engine.Line) (*finding, error) {
	if l.Spec == nil || l.CheckProgram() != nil {
		return nil, nil
	}
	ran, wasHealthy := ranLine{Line: l, before: j.Steps()}, j.Lab != nil && isHealthy(j.Lab)
	if waitsFor(l, "caughtUp") {
		ran.err = ran.wait.run(j.Lab)
	} else {
		ran.err = j.Run(l)
	}
	if j.Lab == nil || engine.EndsSearch(ran.err) || errors.Is(ran.err, context.Canceled) {
		return nil, ran.err
	}
	if f := j.harmOf(ran); f != nil {
		return f, nil
	}
	made := j.Steps() - ran.before
	j.isAnswerOwed = wasHealthy && made == 1 && requestOf(j.Lab.Step(ran.before)) != nil
	if made == 0 {
		return nil, nil
	}
	if ran.err != nil {
		l = l.CutAfter(made)
	}
	if j.Note(l); j.contract {
		return j.breached(), nil
	}
	return nil, nil
}

// harmOf returns the finding for the harm that a line has done or shown, nil for none.
func (j *harmJudge) harmOf(ran ranLine) *finding {
	stuck, isStuck := errors.AsType[*debuggee.StillRunning](ran.err)
	violated, isViolation := errors.AsType[*cluster.Violated](ran.err)
	waitsInVain := j.isAnswerOwed && waitsFor(ran.Line, "answer") && ran.err != nil
	switch stopped := stoppedMember(j.Lab.View()); {
	case isStuck:
		return j.harmed(ran.Line, &finding{Node: stuck.Node, kind: stuckLoop, detail: stuck.Text, isExplained: true})
	case j.Steps() == ran.before:
		return nil
	case stopped != nil:
		return j.stopped(ran.Line, stopped, ran.before)
	case isViolation:
		return j.harmed(ran.Line, j.violated(violated.Violation))
	case ran.wait.isInVain:
		return j.harmed(engine.Parsef("%s within %d", caughtUpLine, ran.wait.ticks), j.lagging(ran.wait.ticks))
	case j.hasPanicked(ran.before):
		return j.harmed(ran.Line, j.panicked())
	case waitsInVain && j.wasUndisturbed(ran.before):
		return j.harmed(ran.Line, j.unanswered(ran.before-1))
	}
	return nil
}

// harmed notes the line that has a finding, and completes that.
func (j *harmJudge) harmed(l engine.Line, f *finding) *finding {
	j.Note(l)
	return j.completed(f)
}

func (j *harmJudge) completed(f *finding) *finding {
	f.Lines, f.steps, f.lab, f.ends = j.Lines, j.Steps(), j.Lab, j.Ends
	return f
}

// waitsFor reports whether a line waits for a condition that begins with a name, such as caughtUp, and is not cut short.
func waitsFor(l engine.Line, name string) bool {
	return l.Spec.Does(command.RunsUntil) && strings.HasPrefix(engine.Arg[*condition.Condition](l, "COND").String(), name)
}

// requestOf returns the put or the read that a client sends in a step, nil for none.
func requestOf(s *view.Step) *view.Request {
	if e := &s.Events[0]; e.Kind == view.Proposed {
		return e.Subject.(*view.Request)
	}
	return nil
}

// stoppedMember returns the first node that has stopped by itself, nil for none. A removed node may end in any way.
func stoppedMember(v *view.View) *view.Node {
	for _, n := range v.Nodes {
		if n.Failure != nil && !n.Removed {
			return n
		}
	}
	return nil
}

// stopped returns the finding for a node that has stopped in a line. The script then ends at that step.
func (j *harmJudge) stopped(l engine.Line, n *view.Node, before int) *finding {
	f := &finding{Node: n.ID, kind: stoppedNode, detail: n.Failure, check: fmt.Sprintf(`expect node(%d).failure == ""`, n.ID)}
	switch steps := j.FailedAt(n.ID, before) - before + 1; {
	case waitsFor(l, "caughtUp") && hasNoFault(j.Lab, &j.Lab.Step(before-1).View):
		l = engine.Parsef(`%s || node(%d).failure != ""`, caughtUpLine, n.ID)
	case before+steps < j.Steps() || l.Spec.Does(command.RunsUntil):
		l = l.CutAfter(steps)
	}
	return j.harmed(l, f)
}

func (j *harmJudge) violated(v *view.Violation) *finding {
	f := &finding{Property: v.Property, Node: v.Nodes[0], kind: violatedProperty, detail: v.Text, subject: v.Property.String()}
	if c := j.Lab.View().Timing.Compared; c != nil && c.Step == j.Steps()-1 && c.FirstWrong() != nil {
		f.kind, f.subject = wrongStore, c.FirstWrong().Request
	}
	if v.Property == view.Linearizability {
		f.Node = j.Lab.Step(v.Steps[1]).Node // it has answered the read
	}
	return f
}

// breached returns the finding for the first breach so far, nil for none.
func (j *harmJudge) breached() *finding {
	b := j.FirstBreach()
	if b == nil {
		return nil
	}
	f := &finding{Node: b.Node, kind: onlyBreach, detail: say.New("%s", b), subject: keyOf(b), check: "contract"}
	return j.completed(f)
}

// hasPanicked reports whether a handler has panicked from a step on, and the last request has lost its connection.
func (j *harmJudge) hasPanicked(from int) bool {
	answer := j.Lab.View().Timing.Answer
	hasFailed := answer.Status == 0 && answer.Body != ""
	return hasFailed && len(j.Lab.HandlerPanics(j.Steps()-1)) > len(j.Lab.HandlerPanics(from-1))
}

func (j *harmJudge) panicked() *finding {
	all := j.Lab.HandlerPanics(j.Steps() - 1)
	const keepsConnection = `expect answer.status != 0 || answer.body == ""`
	return &finding{kind: handlerPanic, detail: all[len(all)-1], check: keepsConnection, isExplained: true}
}

// wasUndisturbed reports whether the cluster has had the same leader from a step on.
func (j *harmJudge) wasUndisturbed(from int) bool {
	then, now := j.Lab.Step(from), j.Lab.View()
	return then.Leader() == now.Leader() && then.Term() == now.Term()
}

// unanswered returns the finding for the request of a step, which has not succeeded in a healthy cluster.
func (j *harmJudge) unanswered(step int) *finding {
	s, answer := j.Lab.Step(step), j.Lab.View().Timing.Answer
	request := requestOf(s)
	f := &finding{Node: s.Node, kind: noAnswer, subject: fmt.Sprint(request.Kind, answer.Status)}
	f.detail = say.New("%v has not answered %s within %d ticks", s.Node, request.Asks(), answerTicks)
	if answer.Status != 0 {
		const maxBytes = 100
		f.detail = say.New("%v answers %s with %d %q", s.Node, request.Asks(), answer.Status, say.Shorten(strings.TrimSpace(answer.Body), maxBytes))
	}
	return f
}
