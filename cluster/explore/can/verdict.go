package can

import (
	"cmp"
	"errors"

	"raftviz/cluster"
	"raftviz/cluster/condition"
	"raftviz/cluster/explore/internal/engine"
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
		if e := &s.Events[i]; e.Became(view.Leader) && e.Term <= lab.Given().LastTerm() {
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
	try *tryJudge
	// verdict is the first one that is not undecided, and `at` is its step.
	verdict verdict
	at      int
	// err ends the search.
	err error
}

// step judges a new step. The line goes on after the condition has come true, because a whole line is easier to read.
func (w *lineWatch) step(number int) error {
	s := w.try.Lab.Step(number)
	if w.try.onStep != nil {
		w.try.onStep(s)
	}
	if w.isUseless(w.try.Lab, s) {
		w.verdict = cmp.Or(w.verdict, missed)
		return errMissed
	}
	if w.verdict == undecided {
		w.at = number
		w.verdict, w.err = w.judgeStep(s)
		w.try.endsUserFault = w.try.endsUserFault || w.faults.endIn(&s.View)
	}
	if w.verdict == undecided && w.try.onUndecided != nil {
		w.try.onUndecided(&s.View)
	}
	if w.err = cmp.Or(w.err, w.Progress(w.tries)); w.verdict == missed {
		return errMissed
	}
	return w.err
}

func (w *lineWatch) judgeStep(s *view.Step) (verdict, error) {
	if ofTask := w.try.ofTask; ofTask != nil {
		return ofTask.verdict(w.try.Lab, s.View.Step)
	}
	return w.judge(&s.View)
}

// outcome is the end of a try.
type outcome struct {
	verdict       verdict
	endsUserFault bool
}

// tryJudge judges the lines of one try.
type tryJudge struct {
	engine.Player
	inquiry *inquiry
	start   func() (*cluster.Lab, error)
	// ofTask and usedFaults are for the Rules of a Question.
	ofTask     Judge
	usedFaults int
	// endsUserFault is set once a fault has ended that the lab had at the Question.
	endsUserFault bool
	// onUndecided gets each step after which the try goes on. It can be nil.
	onUndecided func(*view.View)
	// onStep gets each step. It can be nil.
	onStep func(*view.Step)
}

func (in *inquiry) newTryJudge() *tryJudge {
	if in.StartTry == nil {
		return &tryJudge{inquiry: in, start: in.Start}
	}
	return &tryJudge{inquiry: in, start: in.StartTry}
}

// Conclude finds nothing, because only a step decides a try.
func (*tryJudge) Conclude() (*outcome, error) { return nil, nil }

// DoLine runs a line of the try. The first one stands for Question.Start.
func (j *tryJudge) DoLine(l engine.Line) (found *outcome, err error) {
	rules := j.inquiry.Rules
	if j.Lab == nil {
		if rules != nil {
			j.ofTask = rules.NewJudge()
		}
		if j.Lab, err = j.start(); err == nil {
			j.Starts += len(j.Lab.View().Nodes)
		}
		return nil, err
	}
	if !j.inquiry.admits(l, j.usedFaults) {
		return nil, nil
	}
	before, w := j.Steps(), lineWatch{inquiry: j.inquiry, try: j}
	j.Lab.Watch(w.step)
	err = j.Run(l)
	switch {
	case engine.EndsSearch(err):
		return nil, err
	case w.err != nil || j.Steps() == before:
		return nil, w.err
	}
	j.inquiry.tried[l.Whole().Spec] = true
	if l.IsFault() {
		j.usedFaults++
	}
	last := j.Steps() - 1
	if w.verdict == reached && rules == nil { // a task stays solved
		if still, _ := holds(w.Wanted, j.Lab.View()); !still || err != nil {
			last = w.at
		}
	}
	j.noteUpTo(l, before, last, err)
	if w.verdict == undecided {
		return nil, nil
	}
	return &outcome{w.verdict, j.endsUserFault}, nil
}

// noteUpTo notes the steps from `first` to `last` of a line that has ended with err. The script expects their violation.
func (j *tryJudge) noteUpTo(l engine.Line, first, last int, err error) {
	violated, isViolation := errors.AsType[*cluster.Violated](err)
	switch {
	case last < j.Steps()-1 || err != nil && !isViolation:
		j.Note(l.CutAfter(last - first + 1))
	case isViolation:
		j.Note(l)
		j.Note(engine.Parsef("violated %v", violated.Property))
	default:
		j.Note(l)
	}
}
