package can

import (
	"errors"
	"testing"

	"raftviz/cluster/condition"
	"raftviz/cluster/explore/internal/engine"
)

func TestAnAnswerMustHoldOnTheRealLab(t *testing.T) {
	wanted, err := condition.Compile("leader == 1")
	if err != nil {
		t.Fatal(err)
	}
	wins, loses := labWithLogs(t, "", [][]uint64{{1}, {1}, {1}}), labWithLogs(t, "", [][]uint64{{1}, {1, 1}, {1, 1}})
	q := Question{Wanted: wanted, Start: wins.StartAgain, StartTry: wins.StartInMemory, Progress: func(int) error { return nil }}
	if answer, err := Ask(q, wins.View()); err != nil || !answer.Found {
		t.Errorf("with the same lab: %+v, %v", answer, err)
	}
	q.Start = loses.StartAgain
	if _, err := Ask(q, wins.View()); !errors.Is(err, engine.ErrUnconfirmed) {
		t.Errorf("with another lab, the error is %v", err)
	}
}
