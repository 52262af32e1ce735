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

// doProgramLine is doLine for a user's program.
func (p *player) doProgramLine(l line) (*Finding, error) {
	if l.Spec == nil || l.CheckProgram() != nil {
		return nil, nil
	}
	before, isAnswerOwed := p.steps(), p.isAnswerOwed
	wasHealthy := p.lab != nil && isHealthy(p.lab.View())
	var err error
	var wait *recoveryWait
	if waitsFor(l, "caughtUp") {
		wait = &recoveryWait{}
		err = wait.run(p.lab)
	} else {
		err = p.run(l)
	}
	if p.lab == nil || endsSearch(err) || errors.Is(err, context.Canceled) {
		return nil, err
	}
	made := p.steps() - before
	p.isAnswerOwed = wasHealthy && made == 1 && requestOf(p.lab.Step(before)) != nil
	stuck, isStuck := errors.AsType[*debuggee.StillRunning](err)
	if made == 0 && !isStuck {
		return nil, nil
	}
	violated, isViolation := errors.AsType[*cluster.Violated](err)
	switch stopped := stoppedMember(p.lab.View()); {
	case stopped != nil:
		return p.stopped(l, stopped, before), nil
	case isViolation:
		return p.harmed(l, p.violated(violated.Violation)), nil
	case isStuck:
		return p.harmed(l, &Finding{Node: stuck.Node, harm: &harm{kind: stuckLoop, detail: stuck.Text, isExplained: true}}), nil
	case wait != nil && wait.isInVain:
		return p.harmed(parsef("%s within %d", caughtUpLine, wait.ticks), p.lagging(wait.ticks)), nil
	case p.hasPanicked(before):
		return p.harmed(l, p.panicked()), nil
	case isAnswerOwed && waitsFor(l, "answer") && err != nil && p.wasUndisturbed(before):
		return p.harmed(l, p.unanswered(before-1)), nil
	case err != nil:
		l = l.first(made)
	}
	if p.note(l); p.contract {
		return p.breached(), nil
	}
	return nil, nil
}

// harmed notes the line that has a finding, and completes that.
func (p *player) harmed(l line, f *Finding) *Finding {
	p.note(l)
	return p.completed(f)
}

func (p *player) completed(f *Finding) *Finding {
	f.Text, f.harm.lab = f.harm.detail.String(), p.lab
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
	case waitsFor(l, "caughtUp") && hasNoFault(&p.lab.Step(before-1).View):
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
