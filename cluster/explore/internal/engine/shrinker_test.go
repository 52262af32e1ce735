package engine

import (
	"slices"
	"testing"

	"raftviz/cluster"
)

// twoDown is a judge whose finding is that n2 and n3 are both down. It is also the target of a shrinker.
type twoDown struct{ Player }

func (*twoDown) NewJudge() Judge[string] { return &twoDown{Player{NewLab: cluster.NewInMemory}} }

func (*twoDown) Accepts(t *Attempt[string]) bool { return t.Found != nil }

func (*twoDown) Conclude() (*string, error) { return nil, nil }

func (j *twoDown) DoLine(l Line) (*string, error) {
	if err := j.Run(l); err != nil {
		return nil, nil // the line has become impossible
	}
	j.Note(l)
	if v := j.Lab.View(); v.Node(2).Down() && v.Node(3).Down() {
		return new("two are down"), nil
	}
	return nil, nil
}

var longRun = []string{"cluster", "settle", "crash 1", "crash 2", "restart 1", "run 3", "crash 3", "restart 2"}

func TestARunEndsAtItsFinding(t *testing.T) {
	j := new(twoDown).NewJudge()
	found, err := Play(j, longRun)
	if lines := j.Embedded().Lines; found == nil || err != nil || !slices.Equal(lines, longRun[:7]) {
		t.Errorf("the finding is %v after %q; the error is %v", found, lines, err)
	}
}

func TestTheShrinkerKeepsTheSetupAndWhatTheFindingNeeds(t *testing.T) {
	for work, want := range map[int][]string{0: {"cluster", "settle", "crash 2", "crash 3"}, maxWork: longRun[:7]} {
		var actions []Action
		for _, l := range ParseAll(longRun) {
			actions = append(actions, Action{Line: l})
		}
		s := NewShrinker(&Budget{Ctx: t.Context(), Work: work}, new(twoDown))
		s.Best = s.Attempt(actions)
		s.RemoveParts(BeginsScene, 0)
		if !slices.Equal(s.Best.Lines, want) {
			t.Errorf("after the work %d, the run is %q, want %q", work, s.Best.Lines, want)
		}
	}
}
