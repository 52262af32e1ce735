package seeds

import (
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestAReportCountsOnlyWholeRuns(t *testing.T) {
	var r Report
	for i, ticks := range []int{2, 2, 99, 99, 6, 3, 99} {
		run := Run{Seed: i + 1, Totals: Totals{LeaderlessLater: ticks}}
		if ticks == 99 {
			run.Stopped = say.New("no message")
		}
		if ticks > 3 {
			run.Totals[SplitVotes] = 1
		}
		r.Runs = append(r.Runs, run)
	}
	got := strings.Join(strings.Fields(say.English(r.Text())), " ")
	for _, want := range []string{"leader 3 3.2 6 5 2 ▇▄··▄ 6", "3 of the runs, which stopped early: seed 3-4, 7", "seed 3: no message", "split in 1 of"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
	if seed := r.WorstSeed(); seed != 5 {
		t.Errorf("the worst seed is %d, want 5", seed)
	}
	r.Runs[1].Violated = view.Properties()[:1]
	if seed := r.WorstSeed(); seed != 2 {
		t.Errorf("the worst seed is %d, want the one with a violation", seed)
	}
}
