package session

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"pgregory.net/rapid"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/seeds"
	"raftviz/cluster/labtest"
)

const crashOfLeader = "cluster nodes=5 election=4 delay=1; until leader != 0; put x 1; run 5; crash leader; run 20"

func TestARoleMeansThePresentNode(t *testing.T) {
	t.Parallel()
	const start = "cluster; settle; campaign 2; settle; crash 1; put x 1; ready 2"
	numbers := strings.NewReplacer("leader", "2", "follower", "3")
	for _, line := range []string{
		"crash leader", "isolate follower", "put x 1 via follower", "cut leader->follower", "drop leader->follower MsgApp",
		"partition leader,1 | follower", "first 1 settle follower", "change -follower", "show node leader", "why follower",
	} {
		byRole, byNumber := scripted(t, start), scripted(t, start)
		if got, want := mustDo(t, byRole, line), mustDo(t, byNumber, numbers.Replace(line)); got != want {
			t.Errorf("%s prints %q, want %q", line, got, want)
		}
		sameRun(t, byRole.current, byNumber.current)
		if c, _ := command.Parse(line); c.String() != line {
			t.Errorf("%s is saved as %s", line, c)
		}
	}
	scripted(t, "cluster names=a,b,follower; crash follower; expect !node(3).up")
	scripted(t, withLeader+`; put leader follower via leader; settle; expect node(1).kv["leader"] == "follower"`)
	mustFail(t, scripted(t, "cluster"), "crash leader", `crash: no node leads at this step; "until leader != 0" waits for one`)
	mustFail(t, scripted(t, withLeader), "cut leader->1", `cut: 1->2 "1->1" is not a link; a link has two different nodes, such as 1->2`)
}

func TestARerunWithoutChangesIsTheRun(t *testing.T) {
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		s := editingSession(t, dir)
		if run := s.current; run.lab.CheckGiven() == nil {
			mustDo(t, s, "rerun")
			sameRun(t, run, s.current)
		}
	})
}

func TestARerunIsTheScriptWithOtherSettings(t *testing.T) {
	t.Parallel()
	file := command.Quote(t.TempDir() + "/a.raft") // the file pins the steps of "until"
	s := scripted(t, crashOfLeader+"; expect tick < 40; save "+file+"; load "+file+"; rerun election=30")
	sameRun(t, s.current, scripted(t, strings.Replace(crashOfLeader, "election=4", "election=30", 1)).current)
}

func TestARerunStopsAtACommandWithoutMeaning(t *testing.T) {
	t.Parallel()
	s := scripted(t, withLeader+"; run 2; crash 3; run 5")
	if got := mustDo(t, s, "rerun nodes=2"); !strings.HasPrefix(got, `the run stops in tick 2, at "crash 3": crash: unknown node 3`) || s.View().Tick != 2 {
		t.Errorf("in tick %d, the output is %s", s.View().Tick, got)
	}
}

func TestARerunOfALessonEndsAtTheShownPage(t *testing.T) {
	t.Parallel()
	s := newSession(t)
	for _, line := range []string{"cluster", "run 3", "run 4"} {
		if _, err := s.Do(line, OfLesson); err != nil {
			t.Fatal(err)
		}
	}
	mustDo(t, s, "goto tick 3")
	if got := mustDo(t, s, "rerun nodes=5"); !strings.Contains(got, "those of the lesson") {
		t.Errorf("the output does not name the lesson: %s", got)
	}
	mustDo(t, s, "expect tick == 3")
}

func TestOtherRunsSayWhatTheirTotalsHide(t *testing.T) {
	t.Parallel()
	const staleRead = "cluster readonly=lease checkquorum=true; run 30; clock leader 25%; isolate leader; run 20; put x 2; run 1; read x via 3"
	for _, c := range []struct{ script, line, want string }{
		{staleRead, "rerun readonly=safe", "main: violated: linearizability\nreadonly-safe: no property is violated"},
		{staleRead, "seeds 1", `"read x via 3" means n3 in each run; choose the first leader`},
		{"cluster; link all delay=1", "rerun delay=8", `"link all delay=1" overrides the setting delay`},
		{"cluster; link all delay=1", "seeds 1 delay=8", `"link all delay=1" overrides the setting delay`},
	} {
		s := scripted(t, c.script)
		if _, err := s.Do("run 2"); !isRepeatable(err) {
			t.Fatal(err)
		}
		if got := mustDo(t, s, c.line); !strings.Contains(got, c.want) {
			t.Errorf("%s prints\n%s\nwant %s", c.line, got, c.want)
		}
	}
}

func TestAWrongVariationSaysWhatToDo(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"seeds election=3 5": "COUNT comes first", "rerun slow-disk=10": "edit the file", "seeds loss=5%": "edit the file",
	} {
		if _, err := command.Parse(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s gives %v, want %s", line, err, want)
		}
	}
}

func TestTheTotalsOfKnownRuns(t *testing.T) {
	t.Parallel()
	for lines, want := range map[string]seeds.Totals{
		"cluster; run 3; campaign 1; settle; isolate 1; run 4":       {seeds.Elections: 1, seeds.Leaderless: 7, seeds.LeaderlessLater: 4},
		withLeader + "; crash 1; timeout 2 12; timeout 3 12; run 12": {seeds.Elections: 2, seeds.SplitVotes: 1, seeds.Leaderless: 12},
		"cluster nodes=4 delay=1; settle; link 1->4 delay=14; link 2->3 delay=3; link 2->4 delay=11; " +
			"timeout 4 19; campaign 1; campaign 2; timeout 1 10; timeout 2 19; run 20 settled": {seeds.SplitVotes: 1},
		"cluster nodes=5 election=6 seed=16; settle; link all delay=1..6; run 150 settled":        {seeds.SplitVotes: 12}, // n5 can still win the last term
		"cluster; settle; campaign 1; run 5 settled; slow-disk leader 40; put x 1; run 9 settled": {seeds.Leaderless: 0, seeds.DiskBlocked: 9},
		withLeader + "; slow-disk 2 40; put x 1; run 9 settled":                                   {seeds.DiskBlocked: 0, seeds.EndsLeaderless: 0},
		withLeader + "; slow-disk 2 4; crash 3; put x 1; run 9 settled":                           {seeds.DiskBlocked: 4},
		"cluster; link all loss=100%; run 40":                                                     {seeds.SplitVotes: 0, seeds.Leaderless: 40},
		"cluster; settle; campaign 1; campaign 2; settle":                                         {seeds.Elections: 1, seeds.SplitVotes: 0},
		withLeader + "; put a 1; settle; slow-disk 1 2; put b 1; run 2 settled; slow-disk 1 7; put c 1; run 7 settled; put d 1; read a": {
			seeds.Ticks: 9, seeds.MedianWait: 2, seeds.LongestWait: 7, seeds.UnansweredPuts: 1, seeds.Leaderless: 0,
		},
	} {
		s := scripted(t, lines)
		got := seeds.TotalsOf(s.Lab().Kept(), s.At())
		for f := range want {
			if got[f] != want[f] {
				t.Errorf("%s: %s is %d, want %d", lines, f.Name(), got[f], want[f])
			}
		}
	}
}

func TestEachFigureOfASeedIsThatOfItsBranch(t *testing.T) {
	labtest.RealFiles(t)
	s := scripted(t, crashOfLeader)
	output, err := s.Do(fmt.Sprint("seeds ", labtest.Size(2, 10), " election=3"))
	if err != nil || len(s.branches) != 1 {
		t.Fatal(err, s.Branches())
	}
	for _, table := range output.(*Seeds).Records {
		for _, run := range table.Seeds {
			mustDo(t, s, "branch main")
			mustDo(t, s, fmt.Sprintf("rerun seed=%d %s", run.Seed, table.Changes))
			opened := seeds.Report{Runs: []seeds.Run{{Totals: seeds.TotalsOf(s.Lab().Kept(), s.At())}}}
			if want := opened.Record().Seeds[0].Totals; !slices.Equal(run.Totals, want) {
				t.Errorf("seed %d has %v, and its branch %v", run.Seed, run.Totals, want)
			}
		}
	}
}

func TestStoppedRunsChangeNothing(t *testing.T) {
	t.Parallel()
	s, stop := scripted(t, "cluster; run 100"), errors.New("stopped by the test")
	s.Progress(func(int, int) error { return stop })
	for _, line := range []string{"seeds 10000", "rerun nodes=5"} {
		if _, err := s.Do(line); !errors.Is(err, stop) || len(s.branches) != 1 {
			t.Errorf("%s gives %v, and the branches %v", line, err, s.Branches())
		}
	}
}

func TestOtherRunsKeepTheLimitsOfAGuest(t *testing.T) {
	t.Parallel()
	var noSearch atomic.Bool
	s := ForGuest(Limits{Steps: 50, Kept: 50, Branches: 2, Line: 100, NoSearch: &noSearch})
	defer s.Close()
	mustDo(t, s, "run 5")
	for _, line := range []string{"seeds 2 nodes=9", "rerun nodes=9"} {
		if got := mustDo(t, s, line); !strings.Contains(got, "the cluster has 50 steps") {
			t.Errorf("%s prints %s", line, got)
		}
	}
	mustFail(t, s, "rerun", "rerun: there are 2 branches, and no more are allowed here; delete-branch deletes one")
	mustFail(t, s, "seeds 101", "seeds: at most 100 are allowed here")
	noSearch.Store(true)
	mustFail(t, s, "seeds 2", "seeds: the lesson of the class withholds its solutions, and allows no search")
}

// BenchmarkSeeds runs 100 seeds of 300 ticks with five nodes.
func BenchmarkSeeds(b *testing.B) {
	s := scripted(b, "cluster nodes=5; run 300")
	for b.Loop() {
		mustDo(b, s, "seeds")
	}
}
