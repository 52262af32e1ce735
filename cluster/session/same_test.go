package session

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
)

// busyCluster has a leader n1, a follower n2, and a node n3 that is down. A Ready waits, messages are in flight, and a
// round of ticks has begun.
var busyCluster = []string{
	"cluster seed=3", "settle", "campaign 1", "settle", "put a 1", "settle", "crash 3", "cut 2->3",
	"put b 2", "ready 1", "put c 3", "first 1 tick all",
}

// moreExamples are the lines that the table's examples lack: those that fit busyCluster, and those that differ from
// another line in one argument.
var moreExamples = []string{
	"crash 2 at send", "crash 2 power", "get a", "get b", "get a via 2", "read a", "read b", "put x 2", "note a", "note b",
	"restart 3", "restart 3 slowly", "restart 3 alone", "wipe 3", "mend 2->3", "fail-disk 2 at save-snapshot", "stall 1 31",
	"timeout 1 13", "compact 1 4", "compact 1 5", "tick 1", "tick all", "deliver 1->2", "drop 1->2", "drop 1->3",
	"delay 1->2 3", "delay 1->2 4", "link 1->2 loss=10%", "link 1->2 loss=90%", "first 1 crash 2 at send power",
}

// actingLines returns the examples of all commands that make steps in busyCluster.
func actingLines(t *testing.T) (lines []string) {
	all := slices.Clone(moreExamples)
	for _, spec := range command.Specs() {
		if spec.Run != nil && spec.Name != "cluster" {
			all = append(all, spec.Examples...)
		}
	}
	s := newSession(t, busyCluster...)
	before := s.At()
	for _, line := range all {
		_, _ = s.Do(line) // an example need not fit the cluster
		if s.At() > before {
			lines = append(lines, line)
			mustDo(t, s, "undo")
		}
	}
	return lines
}

// future returns all events from step `from` to the shown step, and those that come if the cluster runs on from there.
func future(t *testing.T, s *Session, from int) string {
	t.Helper()
	mustDo(t, s, "fork")
	_, _ = s.Do("run 2") // a line can leave a cluster that violates a property
	var text strings.Builder
	for i := from; i < s.Lab().Len(); i++ {
		fmt.Fprintln(&text, s.Lab().Step(i).Tick, s.Lab().Step(i).Events)
	}
	return text.String()
}

// checkSecondLine runs a line, goes back, and runs a second line. The cluster must be as if only the second line had run.
// Only "next" starts no branch, and goes through the steps of the first line.
func checkSecondLine(t *testing.T, first, second string) {
	s := newSession(t, busyCluster...)
	fork := s.At()
	_, _ = s.Do(first) // a line can fail after some steps
	mustDo(t, s, fmt.Sprint("goto ", fork))
	_, _ = s.Do(second)
	if command.SpecOf(second).Does(command.RunsToReady) {
		if len(s.Branches()) > 1 || s.At() == fork {
			t.Errorf("it went from step %d to %d, with %d branches", fork, s.At(), len(s.Branches()))
		}
		return
	}
	if len(s.Branches()) > 1 { // only the second line has run on the new branch
		if first == second {
			t.Errorf("the same line has started a branch")
		}
		return
	}
	alone := newSession(t, busyCluster...)
	_, _ = alone.Do(second)
	if got, want := future(t, s, fork), future(t, alone, fork); got != want {
		t.Errorf("the steps are\n%swant\n%s", got, want)
	}
	if got, want := stateSum(s.View()), stateSum(alone.View()); got != want {
		t.Errorf("the state is %08x, want %08x", got, want)
	}
}

func TestALineAtAnOlderStepHasItsOwnEffect(t *testing.T) {
	t.Parallel()
	var similar, different [][2]string
	lines := actingLines(t)
	for _, first := range lines {
		for _, second := range lines {
			if strings.Fields(first)[0] == strings.Fields(second)[0] {
				similar = append(similar, [2]string{first, second})
			} else {
				different = append(different, [2]string{first, second})
			}
		}
	}
	pairs := labtest.Sample(similar, 75)
	for i := 0; i < len(different); i += labtest.Size(300, 13) { // all of them need minutes
		pairs = append(pairs, different[i])
	}
	for _, pair := range pairs {
		t.Run(pair[0]+", "+pair[1], func(t *testing.T) { checkSecondLine(t, pair[0], pair[1]) })
	}
}

func TestAnotherCommandWithSimilarStepsIsSaved(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		before        []string
		first, second string
	}{
		{nil, "crash 2 at send", "crash 2 at send power"},
		{nil, "crash 2", "crash 2 power"},
		{nil, "get a", "get b"},
		{nil, "note a", "note b"},
		{[]string{"first 1 tick all"}, "step", "tick 2"},                        // only "step" goes on with the round
		{[]string{"crash 1", "crash 2", "crash 3 at send"}, "run 30", "run 40"}, // the clock moves on without steps
	} {
		s := newSession(t, slices.Concat([]string{"cluster", "settle"}, tt.before)...)
		fork := s.At()
		mustDo(t, s, tt.first)
		mustDo(t, s, fmt.Sprint("goto ", fork))
		mustDo(t, s, tt.second)
		if saved, err := s.Saved(); err != nil || !strings.Contains(saved, "\n"+tt.second+"\n"+endMark) {
			t.Errorf("after %q and %q, the saved session is\n%s%v", tt.first, tt.second, saved, err)
		}
	}
}

func TestACommandThatReadsAFileStartsABranch(t *testing.T) {
	t.Parallel()
	const line = "loop 1 testdata/released/loop.go"
	s := newSession(t, "cluster", "settle", line, "back", line) // the file can have changed meanwhile
	if n := len(s.Branches()); n != 2 {
		t.Errorf("there are %d branches, want 2", n)
	}
}

func TestALongerBranchDoesNotReplaceWhatAnotherMustKeep(t *testing.T) {
	t.Parallel()
	withCheck := newSession(t, "cluster", "tick all 2", "expect tick == 2")
	ofLesson, withFiles := newSession(t), New(t.TempDir())
	t.Cleanup(func() { _ = withFiles.Close() })
	mustDo(t, withFiles, "tick all 2")
	if _, err := ofLesson.Do("tick all 2", OfLesson); err != nil {
		t.Fatal(err)
	}
	for name, s := range map[string]*Session{"a check": withCheck, "a lesson": ofLesson, "files": withFiles} {
		mustDo(t, s, "goto 3")
		mustDo(t, s, "tick all 3")
		if all := s.Branches(); len(all) != 2 || all[0].Newest != 6 {
			t.Errorf("%s: the branches are %+v; want main with its 6 steps, and another one", name, all)
		}
	}
}

func TestACopyOfRunUnderAnotherNameStartsNoBranch(t *testing.T) {
	wait := *command.Find("run")
	wait.Name = "wait"
	s := newWithLeader(t)
	fork := s.At()
	mustDo(t, s, "run 3")
	mustDo(t, s, fmt.Sprint("goto ", fork))
	if _, err := s.Run(command.Command{Spec: &wait, Args: command.Args{"TICKS": 2}}); err != nil {
		t.Fatal(err)
	}
	if len(s.Branches()) != 1 || s.At() == fork {
		t.Errorf("step %d of the branches %v is shown, want a step after %d of one branch", s.At(), s.Branches(), fork)
	}
}
