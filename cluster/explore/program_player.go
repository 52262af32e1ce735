package explore

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file judges the lines of a user's program. The lines of a run include its checks, so its script judges itself.

// ranLine is a line that has run.
type ranLine struct {
	line
	// before is the number of steps before it.
	before int
	err    error
	// wait is the zero value unless the line has waited for the members to catch up.
	wait recoveryWait
}

// doProgramLine is doLine for a user's program.
func (p *player) doProgramLine(l line) (*Finding, error) {
	if l.Spec == nil || l.CheckProgram() != nil {
		return nil, nil
	}
	ran, wasHealthy := ranLine{line: l, before: p.steps()}, p.lab != nil && isHealthy(p.lab)
	if waitsFor(l, "caughtUp") {
		ran.err = ran.wait.run(p.lab)
	} else {
		ran.err = p.run(l)
	}
	if p.lab == nil || endsSearch(ran.err) || errors.Is(ran.err, context.Canceled) {
		return nil, ran.err
	}
	if f := p.harmOf(ran); f != nil {
		return f, nil
	}
	made := p.steps() - ran.before
	p.isAnswerOwed = wasHealthy && made == 1 && requestOf(p.lab.Step(ran.before)) != nil
	if made == 0 {
		return nil, nil
	}
	if ran.err != nil {
		l = l.first(made)
	}
	if p.note(l); p.contract {
		return p.breached(), nil
	}
	return nil, nil
}

// harmOf returns the finding for the harm that a line has done or shown, nil for none.
func (p *player) harmOf(ran ranLine) *Finding {
	stuck, isStuck := errors.AsType[*debuggee.StillRunning](ran.err)
	violated, isViolation := errors.AsType[*cluster.Violated](ran.err)
	waitsInVain := p.isAnswerOwed && waitsFor(ran.line, "answer") && ran.err != nil
	switch stopped := stoppedMember(p.lab.View()); {
	case isStuck:
		return p.harmed(ran.line, &Finding{Node: stuck.Node, harm: &harm{kind: stuckLoop, detail: stuck.Text, isExplained: true}})
	case p.steps() == ran.before:
		return nil
	case stopped != nil:
		return p.stopped(ran.line, stopped, ran.before)
	case isViolation:
		return p.harmed(ran.line, p.violated(violated.Violation))
	case ran.wait.isInVain:
		return p.harmed(parsef("%s within %d", caughtUpLine, ran.wait.ticks), p.lagging(ran.wait.ticks))
	case p.hasPanicked(ran.before):
		return p.harmed(ran.line, p.panicked())
	case waitsInVain && p.wasUndisturbed(ran.before):
		return p.harmed(ran.line, p.unanswered(ran.before-1))
	}
	return nil
}

// harmed notes the line that has a finding, and completes that.
func (p *player) harmed(l line, f *Finding) *Finding {
	p.note(l)
	return p.completed(f)
}

func (p *player) completed(f *Finding) *Finding {
	f.Text, f.harm.lab, f.harm.ends = f.harm.detail.String(), p.lab, p.ends
	return p.with(f)
}

// waitsFor reports whether a line waits for a condition that begins with a name, such as caughtUp, and is not cut short.
func waitsFor(l line, name string) bool {
	return l.Spec.Does(command.RunsUntil) && strings.HasPrefix(arg[*condition.Condition](l, "COND").String(), name)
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
func (p *player) stopped(l line, n *view.Node, before int) *Finding {
	f := &Finding{Node: n.ID, harm: &harm{kind: stoppedNode, detail: n.Failure, check: fmt.Sprintf(`expect node(%d).failure == ""`, n.ID)}}
	switch steps := p.failedAt(f, before) - before + 1; {
	case waitsFor(l, "caughtUp") && hasNoFault(p.lab, &p.lab.Step(before-1).View):
		l = parsef(`%s || node(%d).failure != ""`, caughtUpLine, n.ID)
	case before+steps < p.steps() || l.Spec.Does(command.RunsUntil):
		l = l.first(steps)
	}
	return p.harmed(l, f)
}

func (p *player) violated(v *view.Violation) *Finding {
	f := &Finding{Property: v.Property, Node: v.Nodes[0], harm: &harm{kind: violatedProperty, detail: v.Text, subject: v.Property.String()}}
	if c := p.lab.View().Timing.Compared; c != nil && c.Step == p.steps()-1 && c.FirstWrong() != nil {
		f.harm.kind, f.harm.subject = wrongStore, c.FirstWrong().Request
	}
	if v.Property == view.Linearizability {
		f.Node = p.lab.Step(v.Steps[1]).Node // it has answered the read
	}
	return f
}

// breached returns the finding for the first breach so far, nil for none.
func (p *player) breached() *Finding {
	b := p.firstBreach()
	if b == nil {
		return nil
	}
	h := &harm{kind: onlyBreach, detail: say.New("%s", b), subject: keyOf(b), check: "contract"}
	return p.completed(&Finding{Node: b.Node, breached: b.Obligation, harm: h})
}

// hasPanicked reports whether a handler has panicked from a step on, and the last request has lost its connection.
func (p *player) hasPanicked(from int) bool {
	answer := p.lab.View().Timing.Answer
	hasFailed := answer.Status == 0 && answer.Body != ""
	return hasFailed && len(p.lab.HandlerPanics(p.steps()-1)) > len(p.lab.HandlerPanics(from-1))
}

func (p *player) panicked() *Finding {
	all := p.lab.HandlerPanics(p.steps() - 1)
	const keepsConnection = `expect answer.status != 0 || answer.body == ""`
	return &Finding{harm: &harm{kind: handlerPanic, detail: all[len(all)-1], check: keepsConnection, isExplained: true}}
}

// wasUndisturbed reports whether the cluster has had the same leader from a step on.
func (p *player) wasUndisturbed(from int) bool {
	then, now := p.lab.Step(from), p.lab.View()
	return then.Leader() == now.Leader() && then.Term() == now.Term()
}

// unanswered returns the finding for the request of a step, which has not succeeded in a healthy cluster.
func (p *player) unanswered(step int) *Finding {
	s, answer := p.lab.Step(step), p.lab.View().Timing.Answer
	request := requestOf(s)
	h := &harm{kind: noAnswer, subject: fmt.Sprint(request.Kind, answer.Status)}
	h.detail = say.New("%v has not answered %s within %d ticks", s.Node, request.Asks(), answerTicks)
	if answer.Status != 0 {
		const maxBytes = 100
		h.detail = say.New("%v answers %s with %d %q", s.Node, request.Asks(), answer.Status, say.Shorten(strings.TrimSpace(answer.Body), maxBytes))
	}
	return &Finding{Node: s.Node, harm: h}
}
