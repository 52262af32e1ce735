package session

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

// newSession returns a session that has run lines, none of which may fail.
func newSession(t testing.TB, lines ...string) *Session {
	t.Helper()
	s := New("")
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, line := range lines {
		mustDo(t, s, line)
	}
	return s
}

// newWithLeader returns a session of 122 steps in which n2 is leader and x is 1.
func newWithLeader(t testing.TB) *Session {
	return newSession(t, "cluster seed=3", "settle", "campaign 2", "settle", "put x 1", "settle")
}

// mustFail checks that a line fails with the error want and has no output.
func mustFail(t testing.TB, s *Session, line, want string) {
	t.Helper()
	output, err := s.Do(line)
	if err == nil || err.Error() != want || output != nil {
		t.Errorf("%s:\n got %v\nwant %s", line, err, want)
	}
}

func TestEveryCommandOfASessionIsImplemented(t *testing.T) {
	count := 0
	for _, spec := range command.Specs() {
		if spec.OfSession() {
			count++
			if ownCommands[spec.Name] == nil {
				t.Errorf("ownCommands has no function for %s", spec.Name)
			}
		}
	}
	if count != len(ownCommands) {
		t.Errorf("ownCommands has %d functions for %d commands", len(ownCommands), count)
	}
}

func TestEveryExampleOfASessionRuns(t *testing.T) {
	for _, spec := range command.Specs() {
		for _, line := range spec.Examples {
			if !spec.OfSession() || spec.Name == "goto" && strings.Contains(line, ":") {
				continue // only a recording has wall-clock times: see TestCommandsThatReadWorkInARecording
			}
			t.Run(line, func(t *testing.T) {
				if spec.Name == "explore" {
					labtest.OnlyLong(t)
				}
				t.Chdir(t.TempDir())
				s := newWithLeader(t)
				for _, line := range []string{"goto 30", "fork", "back 6", "breakpoint term == 9"} {
					mustDo(t, s, line)
				}
				if spec.Name != "save" {
					mustDo(t, s, "save election.raft") // load and save! need this file
				}
				switch spec.Name {
				case "redo":
					mustDo(t, s, "undo")
				case "rebuild": // it needs a program, so package debug tests it
					return
				case "delete-branch":
					mustDo(t, s, "branch main")
				}
				mustDo(t, s, line)
			})
		}
	}
}

func TestBackForwardAndGotoShowOtherSteps(t *testing.T) {
	s := newSession(t, "cluster", "tick all 3") // steps 0-9
	for _, tt := range []struct{ line, output, err string }{
		{"forward", "", `forward: step 9 is the newest; the command "step" makes another one`},
		{"back", "step 8 of 9\n", ""},
		{"back 3", "step 5 of 9\n", ""},
		{"forward", "step 6 of 9\n", ""},
		{"back 100", "step 0 of 9\n", ""},
		{"back", "", `back: step 0 is the first; "forward" and "goto" show later steps`},
		{"goto 4", "step 4 of 9\n", ""},
		{"expect step == 4 && tick == 2", "", ""},
		{"goto 10", "", "goto: there is no step 10 in main; steps are 0-9"},
		{"expect step == 4", "", ""},
		{"forward 100", "step 9 of 9\n", ""},
	} {
		output, err := s.Do(tt.line)
		if say.English(output) != tt.output || fmt.Sprint(err) != tt.err && (err != nil || tt.err != "") {
			t.Errorf("%s: got %q, %v; want %q, %q", tt.line, output, err, tt.output, tt.err)
		}
	}
	if s.Lab().Len() != 10 || len(s.Branches()) != 1 {
		t.Error("showing other steps has changed the steps or the branches")
	}
}

func TestShowUsesTheCurrentStep(t *testing.T) {
	s := newWithLeader(t)
	mustDo(t, s, "goto 0")
	if out := mustDo(t, s, "show cluster"); !strings.HasPrefix(out, "step 0, tick 0, term 1, leader -") {
		t.Errorf("show cluster does not print step 0, but\n%s", out)
	}
	if out := mustDo(t, s, "show kv"); out != "every store is empty\n" {
		t.Errorf("show kv prints\n%s", out)
	}
	if s.View().Step != 0 || s.At() != 0 {
		t.Errorf("the current step is %d, want 0", s.At())
	}
}

func TestACommandAtAnOldStepStartsABranch(t *testing.T) {
	s := newWithLeader(t)
	newest := s.Lab().Len() - 1
	mustDo(t, s, `back 5`)
	at := s.At()
	if out, want := mustDo(t, s, "crash 3"), fmt.Sprintf("branch-1 begins at step %d of main\n", at); out != want {
		t.Errorf("got %q, want %q", out, want)
	}
	want := []Branch{{"main", "", 0, newest, at, false, false}, {"branch-1", "main", at, at + 1, at + 1, true, false}}
	if got := s.Branches(); fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("the branches are %v, want %v", got, want)
	}
	sameSteps(t, s.find("main"), s.current, at+1)

	mustDo(t, s, "branch main")
	mustDo(t, s, "forward 100")
	mustDo(t, s, "tick all")
	if got := s.Branches(); got[0].Newest != newest+3 || !got[0].Current || len(got) != 2 {
		t.Errorf("the branches are %v; want two, and main with three new steps", got)
	}
}

func TestAFailedCommandAtAnOldStepStartsNoBranch(t *testing.T) {
	labtest.RealFiles(t)
	t.Setenv("TMPDIR", t.TempDir())
	s := newWithLeader(t)
	mustDo(t, s, "goto 2")
	mustFail(t, s, "tick 7", "tick: unknown node 7; nodes are 1, 2, 3")
	if len(s.Branches()) != 1 || s.At() != 2 {
		t.Errorf("step %d of the branches %v is shown, want step 2 of main only", s.At(), s.Branches())
	}
	if n := clusterDirs(t); n != 1 {
		t.Errorf("there are directories of %d clusters, want 1", n)
	}
}

// clusterDirs returns the number of clusters that have a directory in TMPDIR.
func clusterDirs(t *testing.T) int {
	t.Helper()
	entries, err := os.ReadDir(os.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return len(entries)
}

func TestBranchesHaveNames(t *testing.T) {
	s := newWithLeader(t)
	for _, line := range []string{"goto 10", "fork", "fork what-if", "branch main", "fork"} {
		mustDo(t, s, line)
	}
	want := "  branch    began        newest  looked at\n" +
		"  main      -            121     10\n" +
		"  branch-1  main@10      10      10\n" +
		"  what-if   branch-1@10  10      10\n" +
		"* branch-2  main@10      10      10\n"
	if got := mustDo(t, s, "branches"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	mustFail(t, s, "fork main", "fork: there is a branch main already; give another name")
	mustFail(t, s, "branch nope", "branch: unknown branch nope; branches are main, branch-1, what-if, branch-2")
}

func TestTheNumberOfBranchesIsLimited(t *testing.T) {
	s := newSession(t, "cluster nodes=1")
	for range maxBranches - 1 {
		mustDo(t, s, "fork")
	}
	mustFail(t, s, "fork", "fork: there are 100 branches, and no more are allowed; save those that you need, and start raftviz again")
}

func TestAForkCanBeCancelled(t *testing.T) {
	labtest.RealFiles(t)
	t.Setenv("TMPDIR", t.TempDir())
	s := newSession(t, "cluster", "until leader != 0", "run 300")
	before := fmt.Sprint(s.Branches(), s.At())
	cancelled := errors.New("cancelled")
	var reports []int
	s.Progress(func(done, total int) error {
		if reports = append(reports, done, total); len(reports) == 6 {
			return cancelled
		}
		return nil
	})
	mustDo(t, s, fmt.Sprint("goto ", s.current.newest()-1))
	if _, err := s.Do("tick all"); !errors.Is(err, cancelled) {
		t.Errorf("the error is %v, want %v", err, cancelled)
	}
	mustDo(t, s, "forward")
	if after := fmt.Sprint(s.Branches(), s.At()); after != before {
		t.Errorf("the branches and the step are %s, want %s", after, before)
	}
	if n := clusterDirs(t); n != 1 {
		t.Errorf("there are directories of %d clusters, want 1", n)
	}
	total := s.Lab().Len() - 1
	if want := fmt.Sprint([]int{1024, total, 2048, total, 3072, total}); fmt.Sprint(reports) != want {
		t.Errorf("the progress is %v, want %s", reports, want)
	}
}

func TestWatchIsNotCalledForReplayedSteps(t *testing.T) {
	s := newWithLeader(t)
	var seen []int
	s.Watch(func(step int) error {
		seen = append(seen, step)
		if s.Lab().Step(step).View.Step != step {
			t.Errorf("the Lab does not have step %d yet", step)
		}
		return nil
	})
	mustDo(t, s, "goto 20")
	mustDo(t, s, "step 2")
	if fmt.Sprint(seen) != "[21 22]" {
		t.Errorf("the function was called for the steps %v, want 21 and 22", seen)
	}
}

func TestAClusterThatStartedFromOldFilesCannotBeReplayed(t *testing.T) {
	dir := t.TempDir()
	for run := range 2 {
		s := New(dir)
		mustDo(t, s, "settle")
		_, err := s.Do("fork")
		switch {
		case run == 0 && err != nil:
			t.Error(err)
		case run == 1:
			const why = `the nodes of main started from files of an earlier run, which a replay does not have; start without --data-dir, or type "cluster" on the screen`
			mustFail(t, s, "fork", "fork: "+why)
			mustFail(t, s, "save "+dir+"/a.raft", "save: "+why)
			mustDo(t, s, "back")
			mustDo(t, s, "pause")
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAStoppedCommandIsReplayedUpToTheSameStep(t *testing.T) {
	stop := errors.New("stop")
	for _, tt := range []struct {
		name, line string
		stopAfter  int
		written    string
	}{
		{"stopped", "run 20", 7, "first 7 run 20"},
		{"stopped first", "first 9 run 20", 7, "first 7 run 20"},
		{"first", "first 9 run 20", 0, "first 9 run 20"},
		{"failed", "stage 1 3", 0, "first 1 stage 1 3"},
		{"until without success", "until leader == 9 within 3", 0, "first 107 until leader == 9 within 3"},
		{"complete", "tick all 3", 0, "tick all 3"},
		{"at a breakpoint", "tick all 5", -1, "first 5 tick all 5"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			s := newSession(t, "cluster", "settle", "campaign 1", "stage 1 3")
			if tt.stopAfter < 0 {
				mustDo(t, s, "breakpoint node(2).electionElapsed == 2")
			}
			left := tt.stopAfter
			s.Watch(func(int) error {
				if left--; left == 0 {
					return stop
				}
				return nil
			})
			_, err := s.Do(tt.line)
			t.Log(err)
			s.Watch(nil)
			d := s.current.done[len(s.current.done)-1]
			begin := s.current.done[len(s.current.done)-2].end
			if got := d.written(d.end - begin); got != tt.written {
				t.Errorf("the command is saved as %q, want %q", got, tt.written)
			}
			main := s.current
			mustDo(t, s, "fork")
			sameSteps(t, main, s.current, main.lab.Len())
			if s.Lab().Len() != main.lab.Len() {
				t.Errorf("the fork has %d steps, want %d", s.Lab().Len(), main.lab.Len())
			}
		})
	}
}

func TestDiffListsTheDifferences(t *testing.T) {
	s := newWithLeader(t)
	mustDo(t, s, "fork other")
	mustDo(t, s, "put y 2")
	mustDo(t, s, "cut 1->3")
	here, there := s.find("main").newest(), s.current.newest()
	got := mustDo(t, s, "diff main")
	for _, line := range []string{
		fmt.Sprintf("step %d of main | step %d of other", here, there),
		"n1: the same", "n2: last 5 | 6", "n2: log 6: · | 2 put y=2", "n2: readyWaiting - | true", "n3: the same",
		"links: · | link n1->n3 is cut", fmt.Sprintf("requests: · | unanswered since step %d: put y=2 (request 2) at n2", there-1),
	} {
		if !strings.Contains(got, line+"\n") {
			t.Errorf("%q is missing in\n%s", line, got)
		}
	}
	for _, line := range []string{fmt.Sprintf("diff main@%d other", here), fmt.Sprintf("diff main other@%d", there)} {
		if again := mustDo(t, s, line); again != got {
			t.Errorf("%s prints\n%s\nwant the same as diff main", line, again)
		}
	}
	same := mustDo(t, s, fmt.Sprintf("diff main %d", here))
	if strings.Contains(same[strings.Index(same, "\n"):], "|") {
		t.Errorf("a step that both branches share differs:\n%s", same)
	}
	mustFail(t, s, "diff nope", "diff: unknown branch nope; branches are main, other")
	mustFail(t, s, "diff main@999", fmt.Sprintf("diff: there is no step 999 in main; steps are 0-%d", here))
}

func TestDiffShowsAStaleReadWithoutACheck(t *testing.T) {
	s := New("")
	defer s.Close()
	const script = "cluster readonly=lease checkquorum=true; settle; campaign 1; settle; isolate 1; tick 2 25; tick 3 25; settle; " +
		"campaign 2; settle; put x 2 via 2; settle; fork stale; read x via 1; settle"
	for _, line := range labtest.Lines(script) {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	if output, err := s.Do("diff main stale"); !strings.Contains(say.English(output), "linearizability") {
		t.Error(say.English(output), err)
	}
}
