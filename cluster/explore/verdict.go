package explore

import (
	"cmp"
	"errors"

	"raftviz/cluster"
	"raftviz/cluster/condition"
	"raftviz/cluster/view"
)

// verdict says whether a step ends a try.
type verdict uint8

const (
	undecided verdict = iota
	reached
	missed
)

// judge evaluates the conditions.
func (in *inquiry) judge(v *view.View) (verdict, error) {
	if is, err := holds(in.Wanted, v); is || err != nil {
		return reached, err
	}
	for _, end := range []*condition.Condition{in.Before, in.detourBegins} {
		if is, err := holds(end, v); is || err != nil {
			return missed, err
		}
	}
	return undecided, nil
}

// holds reports whether a condition is true. It is false if it is nil, or reads something that does not exist.
func holds(c *condition.Condition, v *view.View) (bool, error) {
	if c == nil {
		return false, nil
	}
	is, err := c.Holds(v)
	if errors.Is(err, condition.ErrLimit) {
		return false, err
	}
	return is, nil
}

// isUseless reports whether a try is too long, has ended a kept fault, or has repeated an election that the given logs have
// behind them. Raft promises nothing after such an election, so it would prove any loss. In a task, only its Rules decide.
func (in *inquiry) isUseless(lab *cluster.Lab, s *view.Step) bool {
	for i := 0; i < len(s.Events) && in.Rules == nil; i++ {
		if e := &s.Events[i]; e.Kind == view.RoleChanged && e.Subject == view.Leader && e.Term <= lab.Given().LastTerm() {
			return true
		}
	}
	return s.View.Step > in.from.Step+maxTrySteps || in.kept.endIn(&s.View)
}

// errMissed ends the last line of a try.
var errMissed = errors.New("the try has ended")

// lineWatch judges the steps of one line.
type lineWatch struct {
	*inquiry
	player *player
	// verdict is the first one that is not undecided, and `at` is its step.
	verdict verdict
	at      int
	// err ends the search.
	err error
}

// step judges a new step. The line goes on after the condition has come true, because a whole line is easier to read.
func (w *lineWatch) step(number int) error {
	s := w.player.lab.Step(number)
	if w.player.onStep != nil {
		w.player.onStep(s)
	}
	if w.isUseless(w.player.lab, s) {
		w.verdict = cmp.Or(w.verdict, missed)
		return errMissed
	}
	if w.verdict == undecided {
		w.at = number
		w.verdict, w.err = w.judgeStep(s)
		w.player.endsUserFault = w.player.endsUserFault || w.faults.endIn(&s.View)
	}
	if w.verdict == undecided && w.player.onUndecided != nil {
		w.player.onUndecided(&s.View)
	}
	if w.err = cmp.Or(w.err, w.Progress(w.tries)); w.verdict == missed {
		return errMissed
	}
	return w.err
}

func (w *lineWatch) judgeStep(s *view.Step) (verdict, error) {
	if ofTask := w.player.judge; ofTask != nil {
		return ofTask.verdict(w.player.lab, s.View.Step)
	}
	return w.judge(&s.View)
}

// ask is doLine for a Question. The first line stands for its Start. The finding has only a verdict.
func (p *player) ask(l line) (found *Finding, err error) {
	rules := p.inquiry.Rules
	if p.lab == nil {
		if rules != nil {
			p.judge = rules.NewJudge()
		}
		if p.lab, err = p.startForQuestion(); err == nil {
			p.starts += len(p.lab.View().Nodes)
		}
		return nil, err
	}
	if !p.inquiry.admits(l, p.usedFaults) {
		return nil, nil
	}
	before, w := p.steps(), lineWatch{inquiry: p.inquiry, player: p}
	p.lab.Watch(w.step)
	err = p.run(l)
	switch {
	case endsSearch(err):
		return nil, err
	case w.err != nil || p.steps() == before:
		return nil, w.err
	}
	p.inquiry.tried[l.Whole().Spec] = true
	if l.IsFault() {
		p.usedFaults++
	}
	last := p.steps() - 1
	if w.verdict == reached && rules == nil { // a task stays solved
		if still, _ := holds(w.Wanted, p.lab.View()); !still || err != nil {
			last = w.at
		}
	}
	p.noteUpTo(l, before, last, err)
	if w.verdict == undecided {
		return nil, nil
	}
	return p.with(&Finding{verdict: w.verdict}), nil
}

// noteUpTo notes the steps from `first` to `last` of a line that has ended with err. The script expects their violation.
func (p *player) noteUpTo(l line, first, last int, err error) {
	violated, isViolation := errors.AsType[*cluster.Violated](err)
	switch {
	case last < p.steps()-1 || err != nil && !isViolation:
		p.note(l.first(last - first + 1))
	case isViolation:
		p.note(l)
		p.note(parsef("violated %v", violated.Property))
	default:
		p.note(l)
	}
}
