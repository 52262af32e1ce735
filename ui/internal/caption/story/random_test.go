package story

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/internal/summary"
)

// randomRun returns the session of a run with puts, faults, snapshots and changes of the members.
func randomRun(t *testing.T, seed int) *session.Session {
	r, s := rand.New(rand.NewPCG(uint64(seed), 0)), session.New("")
	t.Cleanup(func() { _ = s.Close() })
	lines := fmt.Sprintf("cluster seed=%d snapshot=%d catchup=%d;until leader != 0;settle", seed, 3+r.IntN(9), r.IntN(6))
	choices := []string{"put k# v", "put k# v via @", "put k# v;put k#00 v;settle", "run 2", "run 15", "step 7", "crash @", "restart @",
		"restart 1;restart 2;restart 3;run 2", "isolate @", "heal", "heal;run 2", "snapshot @", "add 4;run 1", "remove @"}
	for i := range 40 {
		lines += ";" + strings.NewReplacer("#", fmt.Sprint(i+1), "@", fmt.Sprint(1+r.IntN(4))).Replace(choices[r.IntN(len(choices))])
	}
	for _, line := range labtest.Lines(lines) {
		_, _ = s.Do(line) // some are impossible, such as the restart of a node that is up
	}
	return s
}

// The judge in ui/internal/truth checks that each line is true. This test checks that other news do not hide these stages.
func TestTheStoryTellsEachStageOfAReceivedSnapshot(t *testing.T) {
	verbs, stages := map[view.Stage]string{view.SaveSnapshot: "saved", view.ApplySnapshot: "applied"}, 0
	for seed := range max(labtest.Rounds(20), 20) {
		lab, past := randomRun(t, seed).Lab(), &summary.Summary{}
		past.Grow(lab, lab.Len())
		for at := range lab.Len() {
			s, text := lab.Step(at), At(lab.Step, past, at).Text.String()
			if s.Kind != view.KindStage || verbs[s.Stage] == "" {
				continue
			}
			stages++
			if !strings.HasPrefix(text, fmt.Sprintf("%v has %s the snapshot", s.Node, verbs[s.Stage])) {
				t.Errorf("seed %d: step %d is %v of %v, but the story says: %s", seed, at, s.Stage, s.Node, text)
			}
		}
	}
	if stages == 0 {
		t.Error("no node has received a snapshot")
	}
}
