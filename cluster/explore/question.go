package explore

import (
	"cmp"
	"context"
	"errors"

	"raftviz/cluster"
	"raftviz/cluster/condition"
	"raftviz/cluster/view"
)

// Question asks whether a condition can come true in a lab.
type Question struct {
	// Start returns a new lab in the state from which each try begins.
	Start func() (*cluster.Lab, error)
	// Wanted is the condition. A try ends when Before holds and Wanted does not. Before can be nil.
	Wanted, Before *condition.Condition
	// Rules is nil unless the question is about a task. Both conditions are nil then.
	Rules *Rules
	// Progress is called after each step with the number of the try. Its error ends the search.
	Progress func(try int) error
	// StartTry returns a cheaper lab that makes the same steps as that of Start. If it is set, the tries use it, and Start
	// only confirms the answer.
	StartTry func() (*cluster.Lab, error)
}

// Answer is the result of Ask.
type Answer struct {
	// Found is set if the condition has come true. Otherwise it can still be possible.
	Found bool
	// Script has the commands after which the condition holds.
	Script []string
	// Tries is 0 if one of the two conditions holds from the beginning.
	Tries int
}

// effort says when a search gives up. It counts work, and not time, so that a question always has the same answer.
type effort struct {
	// work is the sum of player.work.
	work int
	// randomTries are also made if long replays have used up the work.
	randomTries int
}

// usualEffort takes about a second on one core.
var usualEffort = effort{work: 120_000, randomTries: 10}

// maxTrySteps ends a try in which the nodes do not come to rest.
const maxTrySteps = 5000

// Ask searches for a short script that makes the condition true. from is the view of the labs that q.Start returns.
func Ask(q Question, from *view.View) (Answer, error) { return usualEffort.ask(q, from) }

func (e effort) ask(q Question, from *view.View) (Answer, error) {
	in := &inquiry{Question: q, firstStep: from.Step}
	if v, err := in.judge(from); v != undecided || err != nil {
		return Answer{Found: v == reached}, err
	}
	plain := append(q.Rules.plans(), plainPlans(from)...)
	for work := 0; work < e.work || in.tries < len(plain)+e.randomTries; {
		plan := (*try).moveAtRandom
		if in.tries < len(plain) {
			plan = plain[in.tries]
		}
		in.tries++
		t := in.try(plan)
		switch {
		case t.err != nil:
			return Answer{}, t.err
		case t.found != nil && t.found.verdict == reached:
			script, err := shorten(t)
			return Answer{Found: true, Script: script, Tries: in.tries}, err
		}
		work += t.player.work()
	}
	return Answer{Tries: in.tries}, nil
}

// inquiry is what all tries for a Question share.
type inquiry struct {
	Question
	firstStep, tries int
}

// verdict says whether a step ends a try.
type verdict uint8

const (
	undecided verdict = iota
	reached
	missed
)

// judge evaluates both conditions.
func (in *inquiry) judge(v *view.View) (verdict, error) {
	if is, err := holds(in.Wanted, v); is || err != nil {
		return reached, err
	}
	if is, err := holds(in.Before, v); is || err != nil {
		return missed, err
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

// isUseless reports whether a try is too long, or has repeated an election that the given logs have behind them. Raft
// promises nothing after such an election, so it would prove any loss. In a task, only its Rules decide.
func (in *inquiry) isUseless(lab *cluster.Lab, s *view.Step) bool {
	for i := 0; i < len(s.Events) && in.Rules == nil; i++ {
		if e := &s.Events[i]; e.Kind == view.RoleChanged && e.Subject == view.Leader && e.Term <= lab.Given().LastTerm() {
			return true
		}
	}
	return s.View.Step > in.firstStep+maxTrySteps
}

// errMissed ends the last line of a try.
var errMissed = errors.New("the try has ended")

// lineWatch judges the steps of one line.
type lineWatch struct {
	*inquiry
	lab *cluster.Lab
	// ofTask is nil without Rules.
	ofTask Judge
	// verdict is the first one that is not undecided, and `at` is its step.
	verdict verdict
	at      int
	// err ends the search.
	err error
}

// step judges a new step. The line goes on after the condition has come true, because a whole line is easier to read.
func (w *lineWatch) step(number int) error {
	s := w.lab.Step(number)
	if w.isUseless(w.lab, s) {
		w.verdict = cmp.Or(w.verdict, missed)
		return errMissed
	}
	if w.verdict == undecided {
		w.at = number
		w.verdict, w.err = w.judgeStep(s)
	}
	if w.err = cmp.Or(w.err, w.Progress(w.tries)); w.verdict == missed {
		return errMissed
	}
	return w.err
}

func (w *lineWatch) judgeStep(s *view.Step) (verdict, error) {
	if w.ofTask != nil {
		return w.ofTask.verdict(w.lab, s.View.Step)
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
	if rules != nil && l.Spec != nil && !rules.Admits(l.Command, p.usedFaults) {
		return nil, nil
	}
	before, w := p.steps(), lineWatch{inquiry: p.inquiry, lab: p.lab, ofTask: p.judge}
	p.lab.Watch(w.step)
	err = p.run(l)
	switch {
	case endsSearch(err):
		return nil, err
	case w.err != nil || p.steps() == before:
		return nil, w.err
	}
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

// shorten returns the script of a try without the lines that it does not need.
func shorten(t *attempt) ([]string, error) {
	s := &shrinker{minimiser: &minimiser{ctx: context.Background(), finding: t.found}, best: t, failed: map[string]bool{}}
	s.removeParts(beginsScene, 0)
	s.untilStable(func() {
		s.preferSettle()
		s.removeEach(func(int) bool { return true })
	})
	if s.err != nil {
		return nil, s.err
	}
	return s.best.lines, confirmAnswer(s.best)
}

// preferSettle tries a plain `settle` in place of each other command that runs the schedule.
func (s *shrinker) preferSettle() {
	settle := lineAction("settle")
	for at := 1; at < len(s.best.done); at++ {
		if l := s.best.done[at].line; l.Spec.OnlyRunsSchedule() && l.text != settle.line.text {
			s.replace(at, at+1, settle)
		}
	}
}
