package session

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// askInOneLine returns an answer without its line breaks.
func askInOneLine(t *testing.T, s *Session, question string) string {
	t.Helper()
	return strings.Join(strings.Fields(mustDo(t, s, question)), " ")
}

func TestAnAnswerNamesTheDiskOrTheClockFirst(t *testing.T) {
	t.Parallel()
	const (
		slowFollower = withLeader + "; slow-disk 2 20; put x 1; settle; read x via 2; put y 1 via 2; run 3 settled"
		slowLeader   = withLeader + "; slow-disk 1 8; put x 1; settle; read x via 1; run 3 settled"
		stoppedClock = "cluster checkquorum=true prevote=true; settle; campaign 1; run 5 settled; clock 2 0%; crash 1; run 60 settled"
		slowVoter    = "cluster; settle; slow-disk 3 25; timeout 1 10; timeout 2 10; timeout 3 19; run 10 settled; until term == 3"
	)
	for _, c := range []struct{ script, question, want string }{
		{slowFollower, "why read", "it is in n2, whose Ready loop waits for the disk because n2 waits in save-wal for its slow disk, for 17 more"},
		{slowFollower, "why put", "it is in n2, whose Ready loop waits for the disk"},
		{slowFollower, "why 2", "because n2 waits in save-wal"},
		{slowLeader, "why read", "it is in n1, whose Ready loop waits for the disk because n1 waits in save-wal for its slow disk, for 5 more"},
		{slowLeader, "why put", "because n1 waits in save-wal"},
		{stoppedClock, "why leader", "because the clock of n2 is stopped"},
		{stoppedClock, "why leader", "try clock 2 100%"},
		{stoppedClock, "why election", "because the clock of n2 is stopped"},
		{slowVoter, "why election", "because the election of n1 ended in step 106, while it waited for the slow disk of n3"},
		{"cluster snapshot=4 catchup=1; settle; campaign 1; settle; slow-disk 1 9; put x 1; run 40 settled", "why election", "in the fsyncs of trigger-snapshot"},
		{"cluster; settle; timeout 1 12; clock 1 400%; run 3", "why election", "that took 3 ticks of the cluster"},
		{"cluster raft=3.7 async=true; settle; campaign 1; run 5 settled; slow-disk 2 6; slow-disk 3 6; put x 1; run 2 settled", "why put", "because the append thread of n2 waits for its slow disk, for 4 more"},
	} {
		if got := askInOneLine(t, scripted(t, c.script), c.question); !strings.Contains(got, c.want) {
			t.Errorf("%s; %s:\n%s\nwant %s", c.script, c.question, got, c.want)
		}
	}
}

func TestATermWithAMajorityForOneNodeIsNoSplitVote(t *testing.T) {
	t.Parallel()
	s := scripted(t, "cluster nodes=5; settle; link all delay=3; campaign 1; campaign 2; campaign 3; run 2 settled; campaign 1; run 15 settled")
	if got := mustDo(t, s, "why election more"); strings.Contains(got, "split") {
		t.Error(got)
	}
}

func TestAnAnswerNamesEachSpeedThatProlongsItsWait(t *testing.T) {
	t.Parallel()
	commits := func(v *view.View) bool { return v.Committed.Index > 4 }
	answers := func(v *view.View) bool {
		return !slices.ContainsFunc(v.Requests, func(r *view.Request) bool { return r.Node == 2 })
	}
	waits := []struct {
		begin, question string
		hasEnded        func(*view.View) bool
	}{
		{"crash 1", "why leader", commits},
		{"crash 3; put x 1", "why commit", commits},
		{"put x 1 via 2", "why put", answers},
		{"put x 1; read x via 2", "why read", answers},
		{"isolate 2; put x 1; run 2; heal", "why 2 5", func(v *view.View) bool { return v.Node(2).Applied > 4 }},
	}
	prolonged := 0
	for seed := range labtest.Size(15, 300) {
		dice, w := rand.New(rand.NewPCG(uint64(seed), 0)), waits[seed%len(waits)]
		id := 1 + dice.IntN(3)
		fault, repair, name := fmt.Sprintf("slow-disk %d %d", id, 1+dice.IntN(6)), "slow-disk %d 0", `n%[1]d waits [a-z -]*for its slow disk|fsync of n%[1]d`
		if dice.IntN(3) == 0 {
			fault, repair, name = fmt.Sprintf("clock %d %d%%", id, 25*dice.IntN(3)), "clock %d 100%%", "clock of n%d"
		}
		settings := []string{"", "checkquorum=true prevote=true", "raft=3.7 async=true", "delay=1"}[dice.IntN(4)]
		script := fmt.Sprintf("cluster seed=%d %s; settle; campaign 1; run 7 settled; %s; %s", seed, settings, fault, w.begin)
		endOf := func(script string) int {
			s := scripted(t, script)
			hasEnded := func(v *view.View) (bool, error) { return w.hasEnded(v), nil }
			if act.Until(s.Lab().Sim, hasEnded, 80) != nil {
				return math.MaxInt
			}
			return s.View().Tick
		}
		if endOf(script+"; "+fmt.Sprintf(repair, id)) >= endOf(script) {
			continue
		}
		prolonged++
		if got := askInOneLine(t, scripted(t, script), w.question); !regexp.MustCompile(fmt.Sprintf(name, id)).MatchString(got) {
			t.Errorf("%s; %s:\n%s", script, w.question, got)
		}
	}
	if t.Logf("%d waits were prolonged", prolonged); prolonged == 0 {
		t.Fail()
	}
}
