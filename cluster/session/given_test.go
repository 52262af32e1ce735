package session

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// threeLogs follows a command "cluster" with three nodes.
var threeLogs = []string{"given 1 log=1,1,2,2 commit=2", "given 2 log=1,1,2 term=3 vote=3"}

// withThreeLogs returns a session that has run threeLogs, and then more lines.
func withThreeLogs(t *testing.T, settings string, lines ...string) *Session {
	t.Helper()
	return newSession(t, slices.Concat([]string{"cluster " + settings}, threeLogs, lines)...)
}

func TestAGivenStateIsStep0AndSurvivesALossOfPower(t *testing.T) {
	const asGiven = "expect node(1).term == 2 && node(1).commit == 2 && node(1).last == 4 && entry(1, 3).term == 2 && " +
		"node(2).term == 3 && node(2).vote == 3 && node(3).last == 0 && all(1..3, len(node(#).voters) == 3)"
	for _, settings := range []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"} {
		withThreeLogs(t, settings, "expect step == 0", asGiven,
			"crash 1 power", "crash 2 power", "crash 3 power", asGiven, "restart 1", "restart 2", "restart 3", asGiven,
			"until leader != 0", "put x 1", "settle", `expect node(3).kv["x"] == "1" && entry(3, 3).term == 2`)
	}
}

func TestLaterNodesAndSnapshotsKnowTheMembersOfGivenLogs(t *testing.T) {
	for _, settings := range []string{"raft=3.5 catchup=0", "raft=3.7 catchup=0"} {
		withThreeLogs(t, settings, "until leader != 0", "settle", "snapshot 3", "crash 3", "restart 3", "expect len(node(3).voters) == 3",
			"add 4", "run 3", "crash 4", "restart 4", "run 3", "expect all(1..4, len(node(#).voters) == 4)")
	}
}

func TestBranchesFilesAndLinksKeepAGivenState(t *testing.T) {
	s := withThreeLogs(t, "seed=2", "run 30", "back 20", "crash 2", "run 2", "undo", "happened step == 0 && node(1).last == 4")
	if got := s.Lab().Commands()[:2]; !slices.Equal(got, threeLogs) {
		t.Errorf("the first commands are %q", got)
	}
	text, err := s.Saved()
	if err != nil {
		t.Fatal(err)
	}
	linked, compared, err := Shared(text, Limits{Steps: 10_000, Line: 1000}, func(int, int) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	defer linked.Close()
	if again, _ := linked.Saved(); again != text || !strings.Contains(compared.String(), "the same state") {
		t.Errorf("%s; the link is saved as\n%s\nand not as\n%s", compared, again, text)
	}
}

func TestALaterRunStartsFromTheFilesOfGivenLogs(t *testing.T) {
	dir := t.TempDir()
	for _, lines := range [][]string{threeLogs, {"expect node(1).last == 4 && node(3).last == 0", "until leader != 0"}} {
		s := New(dir)
		for _, line := range lines {
			mustDo(t, s, line)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestGivenLogsStayInTheDirectoryOnlyIfTheyAreAccepted(t *testing.T) {
	for script, stays := range map[string]bool{
		"given 1 log=1 commit=1":                         false,
		"given logs=1|1|-; given 1 commit=1":             true,
		"given 2 log=2; given 1 log=1 commit=1":          false,
		"given 1 log=1 commit=1; given 2 log=2 commit=1": false,
		"given 1 log=1 commit=1; given 2 log=1":          true,
	} {
		closed, killed := t.TempDir(), t.TempDir()
		s := New(closed)
		for _, line := range labtest.Lines(script) {
			mustDo(t, s, line)
		}
		saved := os.DirFS(closed)
		for _, pattern := range []string{"*.json", "*/wal/*.wal"} { // the WAL is still preparing other files
			names, _ := fs.Glob(saved, pattern)
			for _, name := range names {
				data, err := fs.ReadFile(saved, name)
				to := filepath.Join(killed, name)
				if err := errors.Join(err, os.MkdirAll(filepath.Dir(to), 0o700), os.WriteFile(to, data, 0o600)); err != nil {
					t.Fatal(err)
				}
			}
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		for end, dir := range map[string]string{"closed": closed, "killed": killed} {
			next := New(dir)
			mustDo(t, next, "until leader != 0")
			if got := next.Lab().Resumed(); got != stays {
				t.Errorf("%s, %s: the next run starts from the logs: %v, want %v", script, end, got, stays)
			}
			next.Close()
		}
	}
}

func TestWrongGivenStatesAreRefusedOrExplained(t *testing.T) {
	for script, want := range map[string]string{
		"given 1 log=1,3,2":                    "falling terms: n1 has term 3 at index 2, and term 2 at index 3",
		"given 1 log=1,3 term=2":               "falling terms: n1 has term 3 at index 2, but term=2",
		"given 1 log=1 commit=2":               "its log ends at index 1",
		"given 1 vote=2":                       "a vote in term 0",
		"given logs=1 | 1":                     "the number of logs is 2, but the cluster has nodes=3",
		"given logs=1|1|1|1":                   "the number of logs is 4",
		"given logs=1 1 1":                     `"|" separates the logs`,
		"given logs=1|1,3|1 term=2":            "falling terms: n2",
		"given logs=1,1,3|1,2,3|-":             "Log Matching",
		"given 1 logs=1|1|1":                   "logs= is for all nodes",
		"given logs=1|1|1 commit=1":            "logs= is for all nodes",
		"given log=1":                          "N or logs= is missing",
		"given 4 log=1":                        "there is no n4",
		"given 1 log=1 vote=5":                 "there is no n5",
		"given 1 log=1,0":                      "is not a log",
		"given 1 log=1,1,3; given 2 log=1,2,3": "Log Matching: n1 and n2 both have term 3 at index 3, but terms 1 and 2 at index 2",
		"given 1 log=1,2; given 3 log=1,1,2":   "two leaders in term 2: it begins at index 2 on n1, and at index 3 on n3",
		"given 1 log=1 commit=1; tick 1":       "no quorum has: n1 has committed term 1 at index 1, which is missing on n2, n3",
		"tick 1; given 1 log=1":                "only before the first step",
		"cluster index=5; given 1 log=1":       "remove index=",
		"first 1 given 1 log=1":                `cannot run "given"`,

		"given 1 log=1,2 commit=2; given 2 log=1,2; given 3 log=1,3": "Leader Completeness: n1 has committed term 2 at index 2; n3 lacks",

		// The safety checks know the given entries.
		"given 1 log=1 commit=1; given 2 log=1; given 3 term=1; crash 2; wipe 2; restart 2; campaign 3; settle": "n3 leads term 2 without",
		"given 1 log=1,1; isolate 1; campaign 2; settle; put x 1":                                               "still let n2 win term 1. Give each node at least term=1",
	} {
		lines := labtest.Lines(script)
		last := len(lines) - 1
		if _, err := newSession(t, lines[:last]...).Do(lines[last]); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", script, err, want)
		}
	}
}

func TestAUserCanCorrectAGivenState(t *testing.T) {
	s := newSession(t, "given 1 log=1,2 commit=2")
	if _, err := s.Do("given 2 log=2"); err == nil {
		t.Error("term 2 can begin at two indexes")
	}
	for _, line := range []string{"given 1 log=2,2", "given 2 log=2", "settle", "expect entry(1, 1).term == 2 && node(1).commit == 0"} {
		mustDo(t, s, line)
	}
}

func TestOnlyALessonGivesLogsToItsCluster(t *testing.T) {
	s := newSession(t)
	for _, line := range []string{"cluster", "given 1 log=1"} {
		if _, err := s.Do(line, OfLesson); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := s.Do("given 1 log=2"); err == nil {
		t.Error("the reader has changed the lesson's cluster")
	}
}
