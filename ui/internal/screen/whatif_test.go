package screen

import (
	"fmt"
	"testing"
)

func TestTheMenuRunsTheCommandsWithOtherSettings(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, "cluster election=3", "run 12")
	s.Press("C", "right", "down", "left", "left")
	s.Shows("← 4 →", "← 2 →", "200 ms in etcd", "out of range")
	s.Press("enter")
	s.Shows("rerun nodes=4 election=2", "ticks without a leader", "★ leads", "★★★")
	if v := s.M.view(); len(v.Nodes) != 4 || v.Tick != 12 || len(s.M.state.Branches) != 2 {
		t.Errorf("%d nodes in tick %d, with the branches %v", len(v.Nodes), v.Tick, s.M.state.Branches)
	}
}

func TestEnterOpensTheWorstSeed(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, "cluster", "until leader != 0", "crash 3", "run 5")
	s.Enter("seeds 4")
	s.Shows("median", `"crash 3" means n3 in each run`, "open the worst run")
	s = open(t, 80, 24, "cluster", "until leader != 0 within 20")
	s.Enter("seeds 21")
	const want = "rerun seed=20" // only this run elects nobody in time
	s.Press("enter")
	if got := fmt.Sprint("rerun seed=", s.M.state.Settings.Seed); got != want || len(s.M.state.Branches) != 2 {
		t.Errorf("the screen shows %q, want %q on a new branch", got, want)
	}
}

func TestTheChartNamesASlowDiskAndAClock(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 40, "cluster", "settle", "campaign 1", "settle", "slow-disk 1 5", "clock 2 50%", "put x 1", "settle")
	s.Press(".", ".", ".")
	s.Shows("~~~", "~ slow disk", "fsync: 2 left", "clock 50%")
}
