package explore

import (
	"cmp"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// errUnconfirmed ends a search whose result depends on its files in memory: see cluster.NewInMemory.
var errUnconfirmed = say.Errorf("the script that was found has another result on real files; this is a bug of raftviz")

// confirm returns an error unless the lines of a finding end on real files as they do in memory.
func confirm(f *Finding) error {
	inMemory, onFiles := player{goal: f.goal()}, player{goal: f.goal(), usesRealFiles: true}
	want, err := inMemory.play(f.faults())
	if err != nil {
		return err
	}
	got, err := onFiles.play(f.faults())
	if onFiles.steps() != inMemory.steps() || textOf(got) != textOf(want) {
		return cmp.Or(err, errUnconfirmed)
	}
	return err
}

// textOf returns the Text of a finding, "" for nil.
func textOf(f *Finding) string {
	if f == nil {
		return ""
	}
	return f.Text
}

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
func confirmAnswer(t *attempt) (*replay, error) {
	r := &replay{inquiry: t.inquiry, lines: t.lines, toGoal: 1}
	p := player{goal: t.goal, usesRealFiles: true}
	p.onStep = func(s *view.Step) { r.steps = append(r.steps, s) }
	p.onUndecided = func(*view.View) { r.toGoal++ }
	found, err := p.play(append([]string{"cluster"}, t.lines...)) // the first line stands for Question.Start
	if found == nil || found.verdict != reached {
		return nil, cmp.Or(err, errUnconfirmed)
	}
	r.history = p.lab.Kept()
	r.earlierLines = p.lab.Commands() // a player adds none
	return r, err
}

// before returns the view before the step with an index in r.steps.
func (r *replay) before(i int) *view.View {
	if i == 0 {
		return r.from
	}
	return &r.steps[i-1].View
}
