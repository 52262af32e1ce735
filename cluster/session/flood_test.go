package session

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

const (
	leads37 = "cluster raft=3.7; settle; campaign 1; settle; "
	// After these lines, n3 leads without an entry that the others have committed.
	lostCommit = leads37 + "violate vote-for-any-log; isolate 3; put x 1; settle; heal; campaign 3; settle; settle; settle; put y 1"
	// After these lines, n1 has only a snapshot that n4 ignores.
	oldSnapshot = "cluster raft=3.7 index=5 catchup=0; violate skip-snapshot-confstate; settle; campaign 1; settle; " +
		"snapshot 1; add 4"
	// After these lines, n3 lacks entries that it has acknowledged, and 16 MsgApp are on their way to it.
	lostLog = leads37 + "crash 3; wipe 3; restart 3; unreachable 1->3; put x 1; settle 1; " +
		"duplicate 1->3; duplicate 1->3; duplicate 1->3; duplicate 1->3"
)

// despiteViolations runs lines that are separated by semicolons.
func despiteViolations(t *testing.T, lines string) *Session {
	s := newSession(t)
	for _, line := range labtest.Lines(lines) {
		if _, err := s.Do(line); err != nil && !errors.As(err, new(*cluster.Violated)) {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return s
}

func TestAUsersCommandEndsAtAFloodAndReplays(t *testing.T) {
	const otherEntry = "n1 rejects the message: it has 2/5 in place of the previous entry 3/5"
	cases := map[string]struct{ setup, line, want string }{
		"run":        {lostCommit, "run 20", "n3 and n1 flood the network"},
		"until":      {lostCommit, "until leader == 2 within 20", otherEntry},
		"continue":   {lostCommit + "; breakpoint leader == 2", "continue within 20", otherEntry},
		"settle":     {lostCommit + "; put y 2; settle; tick 3 20", "settle", "n3 does not go back, because n1 has acknowledged index 5 before"},
		"rounds":     {lostCommit + "; put y 2; settle; tick 3 20", "settle rounds", otherEntry},
		"slow links": {lostCommit + "; link all delay=1", "run 90", otherEntry},
		"threads":    {strings.Replace(lostLog, "3.7", "3.7 async=true", 1), "settle", "n1 and n3 flood"},
		"lost log":   {lostLog, "settle", "n3 rejects the message: it lacks"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 4) {
		c := cases[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := despiteViolations(t, c.setup)
			_, err := s.Do(c.line, UntilFlood)
			if text := fmt.Sprint(err); !strings.Contains(text, "stopped early") || !strings.Contains(text, c.want) {
				t.Fatalf("the error is %v, want an early end with %q", err, c.want)
			}
			if output, err := loadText(t, newSession(t), mustSave(t, s)); err != nil || !strings.Contains(output, sameState) {
				t.Errorf("load says %q, %v", output, err)
			}
		})
	}
}

func TestAScriptRunsThroughAFloodAndNamesIt(t *testing.T) {
	t.Parallel()
	for line, options := range map[string][]Option{"run 10": nil, "first 100000 run 10": {UntilFlood}} {
		s := despiteViolations(t, lostCommit)
		output, err := s.Do(line, options...)
		if err != nil || s.View().Tick != 10 || !strings.Contains(say.English(output), "n3 and n1 flood the network in tick 6") {
			t.Errorf("%s ends in tick %d with %q, %v", line, s.View().Tick, output, err)
		}
	}
}

func TestACommandThatFailsInAFloodNamesIt(t *testing.T) {
	t.Parallel()
	_, err := despiteViolations(t, lostCommit).Do("until leader == 2 within 10")
	if !errors.As(err, new(*command.Unmet)) || !strings.Contains(err.Error(), "n3 and n1 flood") {
		t.Errorf("the error is %v", err)
	}
}

func TestManyMessagesAreNoFlood(t *testing.T) {
	labtest.OnlyLong(t)
	const behind = leads37 + "isolate 3; put x 1; settle; heal; "
	for name, setup := range map[string]string{
		"puts":          leads37 + strings.Repeat("put x 1 via 2; ready 2; ", 70),
		"reads":         leads37 + strings.Repeat("read x via 2; ready 2; ", 70),
		"heartbeats":    behind + "tick 1 70",
		"duplicates":    leads37 + "put x 1; settle 1" + strings.Repeat("; duplicate 1->3", 6),
		"stall":         behind + "stall 3 70; run 69",
		"held snapshot": oldSnapshot,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, line := range []string{"run 15", "settle rounds"} {
				if output, err := despiteViolations(t, setup).Do(line, UntilFlood); output != nil || err != nil {
					t.Errorf("%s returns %v, %v", line, output, err)
				}
			}
		})
	}
}

func TestALoopThatSendsTwiceFloodsWithAnIgnoredSnapshot(t *testing.T) {
	t.Parallel()
	const send = "go n.Send(rd.Messages)\n"
	path := filepath.Join(t.TempDir(), "twice.go")
	source := strings.Replace(readFile(t, "testdata/released/loops/parallel.go"), send, send+send, 1)
	if err := os.WriteFile(path, []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	output := mustDo(t, despiteViolations(t, oldSnapshot+"; loop all "+path), "first 1500 run 1")
	if !strings.Contains(output, "n4 ignores the message: the snapshot's ConfState") {
		t.Errorf("the output is %q", output)
	}
}

// raftviz run does not print the error of an interrupt.
func TestAStoppedCommandNamesTheFloodInItsOutput(t *testing.T) {
	t.Parallel()
	for _, stop := range []error{context.Canceled, &Break{say.New("hit")}} {
		s := despiteViolations(t, lostCommit)
		s.Watch(func(int) error {
			if s.View().Tick == 7 {
				return stop
			}
			return nil
		})
		if output, err := s.Do("run 10"); err != stop || !strings.Contains(say.English(output), "n3 and n1 flood") {
			t.Errorf("run returns %v, %v", output, err)
		}
	}
}
