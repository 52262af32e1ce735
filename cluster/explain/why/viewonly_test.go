package why_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

func TestAViewAloneExplainsAnEntryThatIsSuperseded(t *testing.T) {
	s := session.New("")
	t.Cleanup(func() { _ = s.Close() })
	for _, line := range labtest.Lines("settle; campaign 1; settle; isolate 1; put x 1 via 1; settle; campaign 2; settle") {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	if got := say.English(why.Entry(s.View(), 1, 5)); !strings.Contains(got, "conflicts with a committed entry") || strings.Contains(got, "never") {
		t.Errorf("the answer is %s", got)
	}
}

func TestAViewAloneExplainsEachOpenEntry(t *testing.T) {
	for seed := range labtest.Size(10, 60) {
		d, s := draw.Dice(rand.New(rand.NewPCG(uint64(seed), 0)).IntN), session.New("")
		if _, err := s.Do(d.Setup()); err != nil {
			t.Fatal(err)
		}
		for range 80 {
			_, _ = s.Do(d.Action()) // the cluster can refuse a command
			for _, n := range s.View().Nodes {
				for _, index := range []uint64{n.Commit, n.Log.Last(), n.Log.Last() + 1} {
					if say.English(why.Entry(s.View(), n.ID, index)) == "" {
						t.Fatalf("seed %d has no answer for entry %d of %v", seed, index, n.ID)
					}
				}
			}
		}
		_ = s.Close()
	}
}
