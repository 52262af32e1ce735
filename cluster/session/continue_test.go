package session

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// overwriting has the commands after which n2 has overwritten the entries 2/5 and 2/6 of n1.
var overwriting = []string{"settle", "campaign 1", "settle", "isolate 1", "put y 2 via 1", "put z 3 via 1", "campaign 2", "settle", "heal", "run 5"}

// stops repeats a line until no breakpoint ends it, and returns what the breakpoints have said.
func stops(t *testing.T, s *Session, line string) (texts []string) {
	t.Helper()
	for {
		_, err := s.Do(line)
		if err == nil {
			return texts
		}
		if !errors.As(err, new(*Break)) || !strings.Contains(err.Error(), fmt.Sprintf(" at step %d: ", s.At())) {
			t.Fatalf("%s shows step %d, and has the error %v", line, s.At(), err)
		}
		texts = append(texts, err.Error())
	}
}

func TestRewindFindsTheStepThatOverwroteAnEntry(t *testing.T) {
	for _, settings := range []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"} {
		s := newSession(t, append([]string{"cluster seed=1 " + settings}, overwriting...)...)
		if got := mustDo(t, s, "watch entry(1, 5).term"); got != "watch 1: entry(1, 5).term = 3\n" {
			t.Errorf("%s: watch says %q", settings, got)
		}
		got := stops(t, s, "rewind")
		want := []string{": 2 → 3; n1 overwrote 2/5 put y=2 with 3/5, and removed 1 entry after it; caused by MsgApp #", ": no value → 2; caused by call of Propose on n1"}
		if !slices.EqualFunc(got, want, strings.Contains) || s.At() != 0 {
			t.Errorf("%s: rewind ends at step %d after %q, want step 0 after %q", settings, s.At(), got, want)
		}
	}
}

func TestRewindAndContinueStopAtTheSameSteps(t *testing.T) {
	for _, line := range []string{"breakpoint entry(1, 5)?.term == 3", "breakpoint commit", "breakpoint len(leaders) == 1", "watch node(3).commit", "watch node(2).progress"} {
		s := newSession(t, slices.Concat([]string{"cluster seed=1"}, overwriting, []string{line})...)
		backwards := stops(t, s, "rewind")
		slices.Reverse(backwards)
		if forwards := stops(t, s, "continue within 1"); len(forwards) == 0 || !slices.Equal(forwards, backwards) {
			t.Errorf("%s: continue stops at\n%q, and rewind at\n%q", line, forwards, backwards)
		}
		if mustDo(t, s, "back 100000"); s.At() != 0 || len(s.Branches()) != 1 {
			t.Errorf("%s: back shows step %d of %v, want step 0 of the only branch", line, s.At(), s.Branches())
		}
	}
}

func TestContinueRunsTheLabAndReplaysWithoutItsWatch(t *testing.T) {
	s := newSession(t, "cluster seed=1")
	if got := mustDo(t, s, "continue"); !strings.HasPrefix(got, "step 0 of 0; no breakpoint is set") {
		t.Errorf("without a breakpoint, continue says %q", got)
	}
	mustDo(t, s, "watch term")
	if got := stops(t, s, "continue within 30"); len(got) != 1 || !strings.Contains(got[0], "term: 1 → 2; caused by call of Tick on n3") {
		t.Errorf("continue stops at %q, want only the election", got)
	}
	want := stateSum(s.View())
	mustDo(t, s, "clear")
	if mustDo(t, s, "fork"); stateSum(s.View()) != want {
		t.Error("the replay ends in another state")
	}
}

func TestAStopNamesEachBreakpointAndTheFieldThatChanged(t *testing.T) {
	s := newSession(t, "cluster", "settle", "breakpoint step > 15", "watch node(1)")
	_, err := s.Do("tick 1")
	for _, want := range []string{"breakpoint 1 at step 16", "watch 2 at step 16", "electionElapsed: 0", "→ … electionElapsed: 1"} {
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q lacks %q", err, want)
		}
	}
}

func TestASearchForABreakpointCanBeStopped(t *testing.T) {
	s := newSession(t, "cluster", "run 20", "goto 50", "watch term")
	stopped := errors.New("stopped")
	s.Progress(func(int, int) error { return stopped })
	for _, line := range []string{"rewind", "continue"} {
		if _, err := s.Do(line); !errors.Is(err, stopped) || s.At() != 50 {
			t.Errorf("%s shows step %d with the error %v, want step 50", line, s.At(), err)
		}
	}
}

func TestPrintShowsAValueOfTheShownStep(t *testing.T) {
	s := newSession(t, "cluster seed=1", "settle", "campaign 1", "settle", "put x 100%", "settle", "put y 2", "ready 1", "crash 1", "back")
	for expression, want := range map[string]string{
		"node(1).commit + 1 # a comment": "6\n",
		"leader == 1":                    "true\n",
		"node(1).voters":                 "[1, 2, 3]\n",
		"entry(1, 99)":                   "nil\n",
		"entry(1, 4)":                    `{term: 2, index: 4, type: "EntryNormal", data: "empty"}`,
		"node(2)":                        `kv: {"x": "100%"}`,
		"[node(1)]":                      "progress: {1: {id: 1, ",
		"messages":                       `data: "put y=2"`,
		"messages[0]":                    "sent: 0, due: 0}",
		"$env":                           "available: true",
	} {
		if got := mustDo(t, s, "print "+expression); !strings.Contains(got, want) || strings.Contains(got, "0x") {
			t.Errorf("print %s says %q, want %q", expression, got, want)
		}
	}
	mustFail(t, s, "print", "print: an expression is missing, such as node(1).commit")
	mustFail(t, s, "print entry(1, 99).term", "print: column 14: cannot get term from <nil>")
}

func TestDiffBeginsWithTheTotalsAndTheStepAtWhichBranchesPart(t *testing.T) {
	long := strings.Repeat("v", 200)
	for name, tt := range map[string]struct{ script, want string }{
		"after the fork":    {"tick 1; tick 2; goto 0; fork; tick 1; tick 3", "the branches part at step 2\n  main: n2 ticked"},
		"one is longer":     {"tick 1; fork; tick 2", "the branches part at step 2\n  main: it ends at step 1\n  branch-1: n2 ticked"},
		"the same":          {"tick 1; back; fork; tick 1", "the steps of both branches have the same events\n"},
		"another seed":      {"cluster seed=2", "the branches part at step 0: "},
		"no common parent":  {"tick 1; tick 2; cluster seed=1; tick 1; crash 2", "the branches part at step 2\n"},
		"long values":       {"settle; campaign 1; settle; put x " + long + "a; back; put x " + long + "b", "the branches part at step "},
		"within one branch": {"tick 1; back", "step 1 of main | step 0 of main\n"},
	} {
		s := newSession(t, labtest.Lines("cluster seed=1; "+tt.script)...)
		got := mustDo(t, s, "diff main")
		if len(s.Branches()) > 1 {
			var table string
			if table, got, _ = strings.Cut(got, "\n\n"); !strings.Contains(table, "split votes") {
				t.Errorf("%s: diff begins with\n%s", name, table)
			}
		}
		if !strings.HasPrefix(got, tt.want) {
			t.Errorf("%s: diff says\n%s\nwant the beginning\n%s", name, got, tt.want)
		}
	}
}
