package raftrec

import (
	"fmt"
	"testing"

	"raftviz/cluster/condition"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

func TestAConditionSeesEachRecordedReady(t *testing.T) {
	async := labtest.Glob(t, "testdata/3.6/async/*.raftrec")
	for _, paths := range [][]string{files(), async} {
		r, taken := replay(t, paths...), 0
		for step := range r.Len() {
			s := r.Step(step)
			for _, e := range s.Events {
				if e.Kind != view.Took {
					continue
				}
				taken++
				rd := e.Ready()
				x, _ := condition.CompileExpression(fmt.Sprintf("let r = ready(%d); [r.number, len(r.entries), len(r.messages), r.hardState.commit]", s.Number(e.Node)))
				want := fmt.Sprintf("[%d, %d, %d, %d]", rd.Number, len(rd.Entries), len(rd.Messages), rd.Hard.Commit)
				if got, err := x.Value(&s.View); got != want {
					t.Fatalf("step %d: %s (%v), want %s", step, got, err, want)
				}
			}
		}
		if taken == 0 {
			t.Errorf("%v have no Ready", paths)
		}
	}
}
