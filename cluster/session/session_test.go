package session

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func TestTheFirstCommandSetsUpTheCluster(t *testing.T) {
	for _, tt := range []struct {
		line  string
		nodes int
	}{
		{"cluster nodes=5", 5},
		{"settle", 3},
	} {
		t.Run(tt.line, func(t *testing.T) {
			s := newSession(t)
			for _, line := range []string{"", "# nothing yet", "help", "tick", "cluster nodes=12"} {
				_, _ = s.Do(line)
			}
			if s.Lab() != nil {
				t.Fatal("a line that sets up no cluster has started one")
			}
			if _, err := s.Do(tt.line); err != nil {
				t.Fatal(err)
			}
			if got := len(s.Lab().View().Nodes); got != tt.nodes {
				t.Errorf("%d nodes, want %d", got, tt.nodes)
			}
		})
	}
}

func TestASecondClusterIsABranch(t *testing.T) {
	s := newSession(t)
	for _, tt := range []struct{ line, output string }{
		{"cluster seed=7", ""}, {"tick all", ""},
		{"cluster nodes=5 seed=9", "step 0 of 0 in seed-9\n"},
		{"cluster seed=9", "step 0 of 0 in seed-9-1\n"},
		{"branch seed-9", "step 0 of 0 in seed-9\n"},
	} {
		if output, err := s.Do(tt.line); err != nil || say.English(output) != tt.output {
			t.Errorf("%s returns %q, %v; want %q", tt.line, output, err, tt.output)
		}
	}
	if n := len(s.View().Nodes); n != 5 {
		t.Errorf("seed-9 has %d nodes, want 5", n)
	}
	if _, err := s.Do("branch main"); err != nil || s.View().Tick != 1 || len(s.Branches()) != 3 {
		t.Errorf("main is at tick %d, want 1; the branches are %v, want 3; the error is %v", s.View().Tick, s.Branches(), err)
	}
}

func TestStepsBelongToTheirCommand(t *testing.T) {
	s := newSession(t)
	for _, line := range []string{"cluster nodes=1", "tick n1 # one", "note   hello"} {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	lab := s.Lab()
	if got := lab.Commands(); len(got) != 2 || got[0] != "tick 1" || got[1] != "note hello" {
		t.Errorf("the commands are %q, want tick 1 and note hello", got)
	}
	for i, want := range []int32{0, 1, 2} {
		if got := lab.Step(i).Command; got != want {
			t.Errorf("step %d belongs to command %d, want %d", i, got, want)
		}
	}
}

func TestWatchIsCalledForEachStepAndCanStop(t *testing.T) {
	s := newSession(t)
	var seen []int
	stop := errors.New("stop")
	s.Watch(func(step int) error {
		seen = append(seen, step)
		if len(seen) == 4 {
			return stop
		}
		return nil
	})
	if _, err := s.Do("tick all 5"); !errors.Is(err, stop) {
		t.Errorf("the error is %v, want %v", err, stop)
	}
	if len(seen) != 4 || seen[0] != 0 || seen[3] != 3 {
		t.Errorf("the function was called for the steps %v, want 0 to 3", seen)
	}
	s.Watch(nil)
	if _, err := s.Do("tick all"); err != nil || len(seen) != 4 {
		t.Errorf("after Watch(nil), the error is %v, and the function was called for %v", err, seen)
	}
}

func TestASessionWithoutAClusterCanBeClosed(t *testing.T) {
	if err := New("").Close(); err != nil {
		t.Error(err)
	}
}

func TestOnlyALessonChangesItsBranch(t *testing.T) {
	s := newSession(t)
	for _, line := range []string{"cluster", "settle"} {
		if _, err := s.Do(line, OfLesson); err != nil {
			t.Fatal(err)
		}
	}
	newest := s.Lab().Len() - 1
	for _, line := range []string{"timeout 9 3", "rules", "show cluster", "bogus", "undo", "delete-branch main", "rename-branch main other"} {
		_, _ = s.Do(line)
		if all := s.Branches(); len(all) != 1 || all[0].Newest != newest || all[0].Name != "main" {
			t.Errorf("%s: the branches are %+v, want only main without new steps", line, all)
		}
	}
	if out := mustDo(t, s, "tick all"); !strings.HasPrefix(out, "branch-1 begins at step ") {
		t.Errorf("tick all returns %q; want the new branch-1", out)
	}
	if all := s.Branches(); len(all) != 2 || all[0].Newest != newest || !all[1].Current {
		t.Errorf("the branches are %+v; want main without new steps, and branch-1", all)
	}
	mustDo(t, s, "tick all")
	if len(s.Branches()) != 2 {
		t.Errorf("there are %d branches after the next command, want 2", len(s.Branches()))
	}
}
