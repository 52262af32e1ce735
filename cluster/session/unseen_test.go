package session

import (
	"fmt"
	"strings"
	"testing"
)

// lastWords runs lines, and returns the output and the error of the last one in one line.
func lastWords(t *testing.T, s *Session, lines ...string) (words string) {
	t.Helper()
	for i, line := range lines {
		output, err := s.Do(line)
		if err != nil && i < len(lines)-1 {
			t.Fatalf("%s: %v", line, err)
		}
		words = fmt.Sprintln(output, err)
	}
	return strings.Join(strings.Fields(words), " ")
}

func TestWhyDoesNotDateWhatBeganBeforeTheKeptSteps(t *testing.T) {
	t.Parallel()
	s := New("")
	defer s.Close()
	if got := lastWords(t, s, "cluster nodes=3", "run 30", "why leader"); strings.Contains(got, "or earlier") {
		t.Errorf("the election is kept, but the answer is: %s", got)
	}
	s.Lab().Keep(100)
	if got := lastWords(t, s, "run 300", "why leader"); !strings.Contains(got, ") or earlier") {
		t.Errorf("the election is not kept, but the answer is: %s", got)
	}
	if got := lastWords(t, s, "partition 1 | 2 | 3", "run 900", "why leader more"); !strings.Contains(got, "or earlier: no voter") {
		t.Errorf("the partition is not kept, but the answer is: %s", got)
	}
}

func TestTraceKnowsTheKeysOfAnEarlierRun(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	first := New(dir)
	lastWords(t, first, "cluster nodes=3", "run 30", "put /x 1", "settle")
	first.Close()
	s := New(dir)
	defer s.Close()
	lastWords(t, s, "cluster nodes=3", "step")
	for key, want := range map[string]string{"/x": "it came from files", "x": `did you mean "/x"`, "y": "put it first"} {
		if got := lastWords(t, s, "trace "+key); !strings.Contains(got, want) {
			t.Errorf("trace %s: %s; want %q", key, got, want)
		}
	}
}

func TestMistakesInAConditionAreNamed(t *testing.T) {
	t.Parallel()
	s := New("")
	defer s.Close()
	for line, want := range map[string]string{
		`breakpoint node(3).role == "Leader"`:                         `try "leader"`,
		`breakpoint any(messages, .type in ["MsgVote", "MsgAppend"])`: `try "MsgApp"`,
		`breakpoint "probing" == node(1).progress[2]?.state`:          `try "probe"`,
		`print node(n1).term`:                                         "write 1 for its number",
	} {
		if got := lastWords(t, s, line); !strings.Contains(got, want) {
			t.Errorf("%s: %s; want %q", line, got, want)
		}
	}
	for _, right := range []string{`node(1).role == "pre-candidate"`, `node(1).kv["role"] == "x"`, `entry(1, 1)?.type == "EntryNormal"`} {
		if got := lastWords(t, s, "breakpoint "+right); !strings.HasPrefix(got, "breakpoint ") {
			t.Errorf("%s: %s", right, got)
		}
	}
}
