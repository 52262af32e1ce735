package summary

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

func TestAReadIsStaleOnlyIfTheNewerValueCameBeforeIt(t *testing.T) {
	for name, tt := range map[string]struct {
		first, second string
		stale         bool
	}{
		"the put comes first":  {"put x 1 via 2", "read x via 1", true},
		"the read comes first": {"read x via 1", "put x 1 via 2", false},
	} {
		lab := run(t, "cluster seed=1 checkquorum=true readonly=lease", "settle", "campaign 1", "settle", "isolate 1",
			"crash 3", "restart 3", "settle", "campaign 2", "settle", tt.first, "settle 2,3", tt.second, "settle 2,3", "settle").Lab()
		var s Summary
		s.Grow(lab, lab.Len())
		a, b := s.Operations[0], s.Operations[1]
		if a.Fate != Acknowledged || b.Fate != Acknowledged || a.Stale != nil || (b.Stale != nil) != tt.stale {
			t.Errorf("%s: the operations are %v (%v) and %v (%v)", name, a.Fate, a.Stale, b.Fate, b.Stale)
		}
	}
}

// staleVerdicts reports whether the summary marks the last operation, and whether got-stale holds.
func staleVerdicts(on *session.Session) (marked, holds bool) {
	var s Summary
	s.Grow(on.Lab(), on.Lab().Len())
	_, err := on.Do("got-stale")
	return s.Operations[len(s.Operations)-1].Stale != nil, err == nil
}

func TestAPutWithoutAnAcknowledgementMakesNoGetStale(t *testing.T) {
	s := run(t, "cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle", "put x 2 via 3", "settle 3", "settle 1,2",
		`expect node(1).kv["x"] == "2"`, "get x via 3")
	if marked, holds := staleVerdicts(s); marked || holds {
		t.Errorf("the get is marked: %v; got-stale holds: %v", marked, holds)
	}
}

func TestGotStaleHoldsExactlyIfAGetIsMarked(t *testing.T) {
	gets := map[bool]int{}
	for seed := range labtest.Size(12, 150) {
		d := draw.Dice(rand.New(rand.NewPCG(uint64(seed), 0)).IntN)
		version := []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"}[seed%3]
		s := run(t, "cluster seed=1 "+version, "settle", "campaign 1", "settle")
		for range 60 {
			_, _ = s.Do(d.One(d.Action(), fmt.Sprintf("put x %d via %d", d(3), 1+d(3)), "settle 1,2", "step 5")) // it can be refused
			if _, err := s.Do(fmt.Sprint("get x via ", 1+d(3))); err != nil || s.Lab().Step(s.Lab().Len()-1).Refusal() != nil {
				continue
			}
			marked, holds := staleVerdicts(s)
			if marked != holds {
				t.Fatalf("seed %d: the get is marked: %v; got-stale holds: %v", seed, marked, holds)
			}
			gets[holds]++
			if holds {
				break // it holds from now on
			}
		}
	}
	t.Logf("%d gets are stale, and %d are not", gets[true], gets[false])
	if len(gets) < 2 {
		t.Error("the runs lack one kind of get")
	}
}
