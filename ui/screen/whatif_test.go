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
	s.Shows("rerun nodes=4 election=2", "ticks without a working leader", "★ leads", "★★★")
	if v := s.M.Viewer.View(); len(v.Nodes) != 4 || v.Tick != 12 || len(s.M.Viewer.State().Branches) != 2 {
		t.Errorf("%d nodes in tick %d, with the branches %v", len(v.Nodes), v.Tick, s.M.Viewer.State().Branches)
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
	if got := fmt.Sprint("rerun seed=", s.M.Viewer.State().Settings.Seed); got != want || len(s.M.Viewer.State().Branches) != 2 {
		t.Errorf("the screen shows %q, want %q on a new branch", got, want)
	}
}

func TestTheChartNamesASlowDiskAndAClock(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 40, "cluster", "settle", "campaign 1", "settle", "slow-disk 1 5", "clock 2 50%", "put x 1", "settle")
	s.Press(".", ".", ".")
	s.Shows("★≈≈≈ ── fsync: 2  ", "slow disk: 5 ticks", "fsync: 2 left", "clock 50% · timer")
	s.Press(" ") // the whole chart has a legend
	s.Shows("≈≈≈", "≈ slow disk", "clock 50%")
}

func TestKeysReachTheLimitsAndLeaseReads(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, "cluster", "run 1")
	s.Enter("readonly")
	s.Press("right", "down", "right", "right", "down", "left", "enter")
	if got := s.M.Viewer.State().Settings; got.ReadOnly != "lease" || !got.CheckQuorum || got.Inflight != 2 || got.Uncommitted != 240 {
		t.Errorf("the settings are %+v", got)
	}
	s.Press("esc")
	s.Enter("set checkq")
	s.Press("right", "enter")
	if got := s.M.Viewer.State().Settings; got.ReadOnly != "safe" || got.CheckQuorum {
		t.Errorf("without CheckQuorum, the settings are %+v", got)
	}
}

func TestTheNameOfASettingLeadsToIt(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"set": "other settings", "settings": "other settings", "checkquorum=true": "other settings", "catchup 2": "rerun catchup=", "set x 1": "put",
	} {
		s := open(t, 80, 24, "cluster")
		s.Enter(line)
		s.Shows(want)
	}
}

func TestTheScreenNamesOwnSettingsAndANewCluster(t *testing.T) {
	t.Parallel()
	for width, want := range map[int]string{80: "seed 1 · checkquorum inflight=2 · seed-1", 100: "checkquorum inflight=2", 140: "seed 1 · checkquorum inflight=2 · seed-1"} {
		s := open(t, width, 24, "cluster", "run 1")
		s.Enter("cluster checkquorum=true inflight=2")
		s.Shows(want, "the old one is a branch")
	}
}
