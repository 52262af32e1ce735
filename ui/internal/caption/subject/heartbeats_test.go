package subject

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

func TestOnlyManyStepsOfWorkAreSkimmed(t *testing.T) {
	t.Parallel()
	work, _ := after(t, elected+"run 1")
	tick, _ := after(t, elected+"tick 2 3")
	request, _ := after(t, elected+"put x 1")
	for name, c := range map[string]struct {
		s              Situation
		steps          int
		isSingle, want bool
	}{
		"playing":             {request.with("plays"), 1, true, true},
		"two steps":           {work, 2, false, true},
		"two ticks":           {tick, 2, false, true},
		"one step":            {work.with("skimmed"), 1, false, false},
		"one step back":       {work.with("skimmed"), -1, false, false},
		"a chosen step":       {work.with("skimmed"), 9, true, false},
		"no step":             {work, 0, false, false},
		"no step, after many": {work.with("skimmed"), 0, true, true},
		"a request":           {request, 9, false, false},
		"one after many":      {request.with("skimmed"), 1, false, true},
	} {
		if got := c.s.SkimmedAfter(c.s.At-c.steps, c.isSingle); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestASkimmingScreenKeepsTheReadyBeforeTheHeartbeats(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		commands, words string
		want            bool
	}{
		{"", "skimmed", true},
		{"", "", false},
		{"", "skimmed lesson", false},
		{"", "skimmed recorded", false},
		{"; tick 1", "skimmed", false},
		{"; tick 1; stage 1", "skimmed", false},
		{"; tick 1", "plays", true},
		{"; put y 2", "plays", false},
		{"; stall 1 5", "skimmed", false},
		{"; crash 1", "skimmed", false},
	} {
		s, _ := after(t, elected+"put x 1; run 3"+c.commands)
		var f frame.Frame
		s.with("n1 pinned " + c.words).Subject().Show(&f)
		if f.KeepsReady != c.want || c.want && len(f.Ready[0].NewReady().CommittedEntries) != 1 {
			t.Errorf("%q, %q: KeepsReady is %t", c.commands, c.words, f.KeepsReady)
		}
	}
}

func TestAnIdleClusterShowsTheNodeWithTheNewestKeptReady(t *testing.T) {
	t.Parallel()
	// n2 applies the put last, and n1 gets the last answer to a heartbeat.
	s, _ := after(t, elected+"put x 1; settle 1,3; settle; run 5; tick 1; ready 1")
	for words, want := range map[string]view.NodeID{"n3": 1, "n3 skimmed": 2, "n3 skimmed live": 3} {
		if got := s.with(words).Acting(); got != want {
			t.Errorf("%q: got %v, want %v", words, got, want)
		}
	}
}

func TestAWaitingReadyHasNewsIfItHasMoreThanMessages(t *testing.T) {
	t.Parallel()
	for _, w := range []view.Waiting{{Soft: true}, {Hard: true}, {Snapshot: true}, {Entries: 1}, {Committed: 1}, {Reads: 1}} {
		if !hasNews(&view.Node{Waiting: &w}) {
			t.Errorf("%+v has no news", w)
		}
	}
}
