package class

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/screen"
)

// hoards are ways to keep memory: lines that run once, and lines that add a few MiB each time.
var hoards = []struct{ name, once, repeated string }{
	{"waiting in a follower", "crash 1", "fill 60000"},
	{"in lost messages", "crash 1", "fill 60000; settle"},
	{"on a hidden branch", "crash 1; cluster nodes=1 seed=2", "branch main; fill 60000; branch seed-2"},
	{"behind a slow disk", "slow-disk all 100; put a 1; run 1", "fill 60000"},
}

// garbage allocates much and keeps little, because each start of a node has new buffers.
var garbage = strings.Repeat("crash 1; restart 1; ", 10) + "settle"

// chores make much garbage, and keep little. The last line begins just before the heap passes its limit.
var chores = []string{
	"run 50; seeds 100 election=5",
	garbage + "; rerun seed=2; rerun seed=3; rerun seed=4; seeds 100",
	"run 30; put x 1; undo; redo; undo; redo; run 100",
}

func (s *student) isStopped() (isStopped bool) {
	s.waitUntil(func(*screen.Model) bool {
		isStopped = s.guest.account.Stopped() || s.guest.isLossNew || !s.guest.lostAt.IsZero()
		return true
	})
	return isStopped
}

func TestNoSmallGuestOfAGeneratedClassLosesACluster(t *testing.T) {
	labtest.OnlyLong(t)
	labtest.RealFiles(t)
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random, h := rand.New(rand.NewPCG(seed, 0)), NewHall(2)
			var small, large []*student
			var grow, work []func()
			for range 2 + random.IntN(2) {
				s, hoard := seatStudent(t, h), hoards[random.IntN(len(hoards))]
				s.run(slices.Concat(withLeader, labtest.Lines(hoard.once))...)
				large, grow = append(large, s), append(grow, func() { s.run(labtest.Lines(hoard.repeated)...) })
			}
			for _, i := range random.Perm(len(chores)) {
				s, lines := seatStudent(t, h), labtest.Lines(chores[i])
				s.run(lines[:len(lines)-1]...)
				work = append(work, func() { s.program.Send(func() { s.screens.Top().Run(lines[len(lines)-1]) }) })
				small = append(small, s)
			}
			limit := guard(t, h)
			for liveBytes() < limit-roomBytes/4 {
				grow[random.IntN(len(grow))]()
			}
			for _, begin := range work {
				begin()
			}
			for !slices.ContainsFunc(large, (*student).isStopped) {
				grow[random.IntN(len(grow))]()
				small[0].awaitGuard(limit)
			}
			if i := slices.IndexFunc(small, (*student).isStopped); i >= 0 {
				t.Errorf("small guest %d has lost their clusters", i)
			}
		})
	}
}

func TestGarbageOnManyBranchesCountsAgainstNobody(t *testing.T) {
	labtest.OnlyLong(t)
	labtest.RealFiles(t)
	h := NewHall(1)
	greedy, busy := seatStudent(t, h), seatStudent(t, h)
	limit := guard(t, h)
	greedy.run(slices.Concat(withLeader, []string{"crash 1", "fill 110000", "fill 110000"})...)
	for seed := 2; seed <= 8; seed++ {
		busy.run(fmt.Sprint("cluster nodes=1 seed=", seed))
		busy.run(labtest.Lines(garbage)...)
	}
	greedy.exhaust(limit, "fill 110000")
	if busy.isStopped() {
		t.Error("the guest with eight small branches has lost them")
	}
}
