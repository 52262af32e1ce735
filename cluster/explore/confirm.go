package explore

import (
	"cmp"

	"raftviz/cluster/say"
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

// confirmAnswer returns an error unless the script of a try also makes its condition true on real files.
func confirmAnswer(t *attempt) error {
	p := player{goal: t.goal, usesRealFiles: true}
	found, err := p.play(append([]string{"cluster"}, t.lines...)) // the first line stands for Question.Start
	if found == nil || found.verdict != reached {
		return cmp.Or(err, errUnconfirmed)
	}
	return err
}
