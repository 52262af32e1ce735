package session

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/explore"
	"raftviz/cluster/view"
)

func TestExploreShowsARunThatBreaksTheLoopOfTheNodes(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster", "settle", "loop all append-storage send publish advance")
	if out := mustDo(t, s, "explore"); !strings.Contains(out, "in found-1") {
		t.Errorf("explore says %q", out)
	}
	hasProblem := func() bool {
		return len(s.View().Violations) > 0 || slices.ContainsFunc(s.View().Nodes, func(n *view.Node) bool { return n.Failure != nil })
	}
	if !hasProblem() {
		t.Error("the last step of the new branch has no violation and no node that stopped")
	}
	mustDo(t, s, "back")
	if hasProblem() {
		t.Error("the step before the last one has the problem already")
	}
	if text, err := s.Saved(); err != nil || !strings.Contains(text, "loop all append-storage send publish advance") {
		t.Errorf("the saved run is %q (%v)", text, err)
	}
	mustDo(t, s, "branch main")
}

func TestExploreEndsWhenTheUserStopsIt(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster")
	stopped := errors.New("stopped")
	s.Progress(func(done, total int) error { return stopped })
	if _, err := s.Do("explore"); !errors.Is(err, stopped) {
		t.Errorf("explore returns %v, want %v", err, stopped)
	}
	shows(t, s, "main", 0, 0)
	if n := len(s.Branches()); n != 1 {
		t.Errorf("there are %d branches, want 1", n)
	}
}

func TestExploreNamesABreachWithoutHarm(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster", "settle", "loop all save-snapshot apply-snapshot append-storage advance save-wal send publish")
	if out := mustDo(t, s, "explore runs=2"); !strings.Contains(out, "nothing was violated in 2 runs") || !strings.Contains(out, "breached save-before-advance") {
		t.Errorf("explore says %q", out)
	}
	mustDo(t, s, "loop all default")
	if out := mustDo(t, s, "explore runs=2"); strings.Contains(out, "breached") {
		t.Errorf("with the usual loop, explore says %q", out)
	}
}

func TestExploreRunsOnlyTheLoopsThatTheNodesStillHave(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster", "loop 1 send", "violate no-fsync", "loop all advance", "loop all send advance", "loop 2 publish")
	const want = "settle; violate no-fsync; loop all send advance; loop 2 publish"
	if got := strings.Join(setupFor(s.current.behaviour()), "; "); got != want {
		t.Errorf("the runs begin with %q, want %q", got, want)
	}
}

// BenchmarkWhatBreaks runs the command of the key "!" for each loop with one call moved or switched off.
func BenchmarkWhatBreaks(b *testing.B) {
	var loops []string
	for i, stage := range view.Stages() {
		others := slices.Delete(view.Stages(), i, i+1)
		loops = append(loops, view.LoopOf(others).String())
		for place := range view.Stages() {
			loops = append(loops, view.LoopOf(slices.Insert(slices.Clone(others), place, stage)).String())
		}
	}
	slices.Sort(loops)
	for b.Loop() {
		slowest := map[bool]time.Duration{}
		for _, loop := range slices.Compact(slices.Clone(loops)) {
			s, began := newSession(b, "settle", "loop all "+loop), time.Now()
			out, err := s.Do("explore runs=100")
			if err != nil {
				b.Fatal(err)
			}
			hasHarm := out.(explore.Explored).Harm != nil
			slowest[hasHarm] = max(slowest[hasHarm], time.Since(began))
		}
		b.ReportMetric(slowest[true].Seconds(), "max-s/harm")
		b.ReportMetric(slowest[false].Seconds(), "max-s/no-harm")
	}
}
