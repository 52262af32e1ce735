package session

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
)

func TestAComparisonWithNilThatNeverChangesIsAnError(t *testing.T) {
	s := newWithLeader(t)
	for _, value := range []string{
		"ready(1).readStates", "ready(1).entries", "ready(1).committedEntries", "ready(1).messages", "readies(1)",
		"ready(1).number", "ready(1).hardState.vote", "ready(1).snapshot.index", "messages", "leaders", "violations", "leader",
		"node(9)", "node(1).outgoing", `node(1).kv["y"]`, "node(1).snapshot",
	} {
		if _, err := s.Do("print " + value + " != nil"); !strings.Contains(fmt.Sprint(err), " nil") {
			t.Errorf("%s: the error is %v", value, err)
		}
	}
	for _, value := range []string{
		"ready(1)", "ready(1).snapshot", "ready(1)?.messages", "ready(1).softState", "entry(1, 99)", "entry(1, 99)?.term", "find(messages, .reject)",
	} {
		if got := mustDo(t, s, "print "+value+" != nil"); got != "false\n" {
			t.Errorf("%s: got %q, want only false", value, got)
		}
	}
}

func TestEachCommandWithAConditionRefusesAMistake(t *testing.T) {
	s := newWithLeader(t)
	for _, name := range []string{"until", "expect", "happened", "breakpoint", "watch", "first 3 until", "can", "can leader == 2 before"} {
		for _, condition := range []string{"ready(1).readStates != nil", "any(readies(1), nil == .entries)"} {
			if _, err := s.Do(name + " " + condition); !strings.Contains(fmt.Sprint(err), "is a list") {
				t.Errorf("%s %s: the error is %v", name, condition, err)
			}
		}
	}
}

func TestABreakpointThatHoldsAlreadyGetsAWarning(t *testing.T) {
	s := newWithLeader(t)
	if got := mustDo(t, s, "breakpoint leader == 2"); !strings.HasPrefix(got, "warning: the condition holds already") {
		t.Errorf("got %q", got)
	}
	if got := mustDo(t, s, "breakpoint leader == 1"); got != "breakpoint 2: leader == 1\n" {
		t.Errorf("got %q", got)
	}
}

func TestAMisspeltNameIsAnError(t *testing.T) {
	s := newWithLeader(t)
	for value, want := range map[string]string{
		`node(1).role != "Leader"`:                                      `no role is called "Leader"; try "leader"`,
		`node(1).stage != "save_wal"`:                                   `try "save-wal"`,
		`node(1).crashAt != "sned"`:                                     `try "send"`,
		`node(1).role not in ["leader", "Candidate"]`:                   `try "candidate"`,
		`"Leader" in map(1..3, node(#).role)`:                           `try "leader"`,
		`any(messages, .type == "MsgAppend")`:                           `try "MsgApp"`,
		`node(2).progress[1].state == "StateProbe"`:                     `try "probe"`,
		`node(1).stage == "save_wal"`:                                   `no stage is called`,
		`"saveWAL" in node(1).loop`:                                     `no stage is called`,
		`!("durabilty" in violations)`:                                  `try "durability"`,
		`violations != ["durabilty"]`:                                   `try "durability"`,
		`violations[0] == "durabilty"`:                                  `try "durability"`,
		`none(violations, # == "durabilty")`:                            `try "durability"`,
		`"vote_twice" in node(1).broken`:                                `no rule is called`,
		`entry(1, 4).data == "no-op"`:                                   `the data of a no-op is "empty"`,
		`node(1).role in ["leader", ""]`:                                "",
		`node(1).kv.role == "Leader"`:                                   "",
		`"durability" in violations`:                                    "",
		`none(violations, node(1).failure == "x" || # == "durability")`: "",
		`none(violations, any(["a"], # == "a"))`:                        "",
	} {
		for _, name := range []string{"print ", "breakpoint "} {
			if _, err := s.Do(name + value); (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("%s%s: the error is %v, want %q", name, value, err, want)
			}
		}
	}
}

func TestAStoredMistakeStillReplays(t *testing.T) {
	t.Parallel()
	const mistake = `node(1).role != "Leader"`
	s := newWithLeader(t)
	for _, line := range []string{"until tick > 30 && " + mistake, "expect " + mistake, "breakpoint step < 0 && " + mistake} {
		c, _ := command.Parse(line)
		if _, err := s.Run(c); err != nil {
			t.Fatal(err)
		}
	}
	path := filepath.Join(t.TempDir(), "a.raft")
	mustDo(t, s, "save "+command.Quote(path))
	if got := mustDo(t, newSession(t), "load "+command.Quote(path)); !strings.Contains(got, "same") || !strings.Contains(got, "restored: 1 of 1") {
		t.Errorf("load prints %q", got)
	}
	saved, _ := s.Saved()
	linked, _, err := Shared(saved, Limits{Steps: 10_000, Kept: 10_000, Line: 100}, func(int, int) error { return nil })
	if err != nil || linked.View().Step != s.View().Step {
		t.Fatalf("the link has the error %v", err)
	}
	defer linked.Close()
	if _, err := s.Do("expect "+mistake, OfLesson); err != nil {
		t.Errorf("the lesson of a link has the error %v", err)
	}
	if err := os.WriteFile(path, []byte(strings.Replace(saved, "expect ", "expect true && ", 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Do("load " + command.Quote(path)); !strings.Contains(fmt.Sprint(err), "expect: no role is called") {
		t.Errorf("an edited check has the error %v", err)
	}
	for _, text := range []string{"expect " + mistake, saved + "expect " + mistake} {
		if _, err := script.Parse("a", text); !strings.Contains(fmt.Sprint(err), "expect: no role is called") {
			t.Errorf("the error is %v for\n%s", err, text)
		}
	}
}
