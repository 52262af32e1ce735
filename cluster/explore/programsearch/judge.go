package programsearch

import (
	"context"
	"errors"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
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
	// asked is nil unless the line has waited for an answer that is owed.
	asked *owedRequest
}

// criteria says how a run is judged.
type criteria struct {
	program *debuggee.Program
	// contract makes a breach of the Ready contract end the run.
	contract bool
	// safety lets a run go on after each harm that violates no property, except for a loop that hangs.
	safety bool
}

// harmJudge looks for the harms in one run.
type harmJudge struct {
	engine.Player
	criteria
	// owed is the request of the last line, if each correct program must answer it. Otherwise it is nil.
	owed *owedRequest
	// hasPaused is set if the last lines have only let a healthy cluster run for an election timeout.
	hasPaused bool
}

func (c criteria) newJudge() *harmJudge {
	newLab := func(s setting.Settings) (*cluster.Lab, error) { return cluster.NewOfProgram(s, c.program) }
	return &harmJudge{Player: engine.Player{NewLab: newLab}, criteria: c}
}

// Conclude finds nothing, because the lines include the checks.
func (*harmJudge) Conclude() (*finding, error) { return nil, nil }

// DoLine runs a line, and returns the harm that it has done or shown.
func (j *harmJudge) DoLine(l engine.Line) (*finding, error) {
	if l.Spec == nil || l.CheckProgram() != nil {
		return nil, nil
	}
	wasHealthy := j.Lab != nil && isHealthy(j.Lab)
	ran := j.runLine(l)
	if j.Lab == nil || engine.EndsSearch(ran.err) || errors.Is(ran.err, context.Canceled) {
		return nil, ran.err
	}
	if err := j.Lab.Processes().Debuggee.Unsupported; err != nil {
		return nil, err
	}
	if last, f := j.harmOf(ran); f != nil && j.counts(f) {
		if b := j.FirstBreach(); j.contract && b != nil { // the run ends before the harm
			j.Note(j.runPast(ran.Line, b.Step))
			f = j.breached()
			f.steps, f.ends[len(f.ends)-1] = b.Step+1, b.Step+1
			return f, nil
		}
		j.Note(last)
		return j.completed(f), nil
	}
	made := j.Steps() - ran.before
	if made == 0 {
		return nil, nil
	}
	j.noteRequest(ran, wasHealthy)
	if ran.err != nil {
		ran.Line = ran.CutAfter(made)
	}
	if j.Note(ran.Line); j.contract {
		return j.breached(), nil
	}
	return nil, nil
}

// runLine runs a line. The judge itself decides how long a check waits, and skips the wait for an answer that is not owed.
func (j *harmJudge) runLine(l engine.Line) ranLine {
	ran := ranLine{Line: l, before: j.Steps()}
	switch {
	case waitsFor(l, caughtUp):
		ran.err = ran.wait.run(j.Lab)
		if ran.err == nil && ran.wait.ticks >= l.Args.Int("within") {
			ran.Line = l.With("within", 2*ran.wait.ticks)
		}
	case !waitsFor(l, isAnswered) && !waitsFor(l, isServed):
		ran.err = j.Run(l)
	case j.owed != nil:
		ran.asked, j.owed = j.owed, nil
		ran.asked.mustBeServed = waitsFor(l, isServed)
		ran.Line = engine.Parsef("until %s within %d", isAnswered, answerTicks)
		ran.err = j.Run(ran.Line)
	}
	return ran
}

// counts reports whether a harm ends the run. After a jump of its clock, a correct program can end leases or stop. But its
// nodes must still show the same store.
func (j *harmJudge) counts(f *finding) bool {
	if j.Lab.Processes().Debuggee.LaterSeconds == 0 {
		return true
	}
	return f.kind == wrongStore && showStores(j.Lab.View().Timing.Compared.FirstWrong())
}

// showStores reports whether each node has shown its store.
func showStores(row *view.ComparedRow) bool {
	return !slices.ContainsFunc(row.Answers, func(a view.Answer) bool { return !a.ShowsStore() })
}

// harmOf returns the finding for the harm that a line has done or shown, nil for none. last replaces the line in its script.
func (j *harmJudge) harmOf(ran ranLine) (last engine.Line, f *finding) {
	stuck, isStuck := errors.AsType[*debuggee.StillRunning](ran.err)
	violated, isViolation := errors.AsType[*cluster.Violated](ran.err)
	switch stopped := failedNode(j.Lab, j.Lab.View()); {
	case isStuck:
		return ran.Line, &finding{Node: stuck.Node, kind: stuckLoop, detail: stuck.Text, isExplained: true}
	case j.Steps() == ran.before && ran.asked == nil:
		return ran.Line, nil
	case stopped != nil && !j.safety:
		return j.stopped(ran.Line, stopped, ran.before)
	case isViolation:
		return ran.Line, j.violated(violated.Violation)
	case j.safety:
		return ran.Line, nil
	case ran.wait.isInVain:
		return engine.Parsef("%s within %d", caughtUpLine, ran.wait.ticks), j.lagging(ran.wait.ticks)
	case j.hasPanicked(ran.before):
		return ran.Line, j.panicked()
	case ran.asked != nil:
		return j.judgeAnswer(ran.asked)
	}
	return ran.Line, nil
}

func (j *harmJudge) completed(f *finding) *finding {
	f.Lines, f.steps, f.lab, f.ends = j.Lines, j.Steps(), j.Lab, j.Ends
	return f
}

// waitsFor reports whether a line waits for one of the search's conditions or for an alternative to it, and is not cut short.
func waitsFor(l engine.Line, wanted string) bool {
	return l.Spec.Does(command.RunsUntil) && slices.Contains(strings.Split(l.Condition().String(), " || "), wanted)
}

func (j *harmJudge) violated(v *view.Violation) *finding {
	f := &finding{Property: v.Property, Node: v.Nodes[0], kind: violatedProperty, detail: v.Text, subject: v.Property.String()}
	if c := j.Lab.View().Timing.Compared; c != nil && c.Step == j.Steps()-1 && c.FirstWrong() != nil {
		f.kind, f.subject = wrongStore, c.FirstWrong().Request
		if c.FirstWrong().Overlap != nil {
			f.subject = "overlap"
		}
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
	return hasFailed && len(j.Lab.Processes().HandlerPanics(j.Steps()-1)) > len(j.Lab.Processes().HandlerPanics(from-1))
}

func (j *harmJudge) panicked() *finding {
	all := j.Lab.Processes().HandlerPanics(j.Steps() - 1)
	const keepsConnection = `expect answer.status != 0 || answer.body == ""`
	return &finding{kind: handlerPanic, detail: all[len(all)-1], check: keepsConnection, isExplained: true}
}
