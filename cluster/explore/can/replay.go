package can

import (
	"cmp"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

// replay has the steps of a script that makes the condition of a Question true.
type replay struct {
	*inquiry
	// earlierLines are the lab's commands before the question, and lines those of the script.
	earlierLines, lines []string
	// steps are those of the script. The first toGoal of them end with the one in which the condition has come true.
	steps  []*view.Step
	toGoal int
	// history also has the steps before the question.
	history *history.Kept
}

// confirmAnswer replays the script of a try on real files. It returns an error unless the condition comes true there too.
func (in *inquiry) confirmAnswer(t *engine.Attempt[outcome]) (*replay, error) {
	r := &replay{inquiry: in, lines: t.Lines, toGoal: 1}
	p := &tryJudge{inquiry: in, start: in.Start}
	p.onStep = func(s *view.Step) { r.steps = append(r.steps, s) }
	p.onUndecided = func(*view.View) { r.toGoal++ }
	found, err := engine.Play(p, append([]string{"cluster"}, t.Lines...)) // the first line stands for Question.Start
	if found == nil || found.verdict != reached {
		return nil, cmp.Or(err, engine.ErrUnconfirmed)
	}
	r.history = p.Lab.Kept()
	r.earlierLines = p.Lab.Commands() // a player adds none
	return r, err
}

// before returns the view before the step with an index in r.steps.
func (r *replay) before(i int) *view.View {
	if i == 0 {
		return r.from
	}
	return &r.steps[i-1].View
}
