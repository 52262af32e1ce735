package tickbox

import (
	"strings"
	"testing"

	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/lang"
)

func TestTheChartsOfTwoRunsHaveTheSameTicks(t *testing.T) {
	s := session.New("")
	defer s.Close()
	var output any
	for _, line := range []string{"cluster nodes=1 election=2", "settle", "campaign 1", "run 12", "slow-disk 1 3", "put x 1", "run 700 settled", "rerun"} {
		var err error
		if output, err = s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	runs := output.(*session.Rerun).Runs
	runs[0].Last = runs[0].Kept.Tick(14, runs[0].Last).Last
	pager := dialog.Pager{Lines: func(int) []frame.Line { return Compare(runs[:]...).Lines(lang.English, 30) }}
	const want = `▁▄▇ timer  ★ leads  ≈ slow disk
main  0         10
  n1  ★★★★★★★★★★★★★≈≈
rerun 0         10
  n1  ★★★★★★★★★★★★★≈≈≈★★★★

main  20        30
`
	if got := pager.Plain(); !strings.HasPrefix(got, want) || !strings.HasSuffix(got, "  n1  ★\nthe charts end at tick 600\n") {
		t.Errorf("the charts are\n%s", got)
	}
}
