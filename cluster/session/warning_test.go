package session

import (
	"strings"
	"testing"

	"raftviz/cluster/say"
)

func TestAComparisonWithNilThatNeverChangesGetsAWarning(t *testing.T) {
	s := newWithLeader(t)
	for _, value := range []string{
		"ready(1).readStates", "ready(1).entries", "ready(1).committedEntries", "ready(1).messages", "readies(1)",
		"ready(1).number", "ready(1).hardState.vote", "ready(1).snapshot.index", "messages", "leaders", "violations", "leader",
		"node(9)", "node(1).outgoing", `node(1).kv["y"]`, "node(1).snapshot",
	} {
		if got := mustDo(t, s, "print "+value+" != nil"); !strings.HasPrefix(got, "warning: ") || !strings.HasSuffix(got, "\ntrue\n") {
			t.Errorf("%s: got %q, want a warning and true", value, got)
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

func TestEachCommandWithAConditionWarnsOfNil(t *testing.T) {
	s := newWithLeader(t)
	for _, name := range []string{"until", "expect", "happened", "breakpoint", "watch", "can", "can leader == 2 before"} {
		for _, condition := range []string{"ready(1).readStates != nil", "any(readies(1), nil == .entries)"} {
			if name == "can" && strings.HasPrefix(condition, "any") {
				continue // the search takes a second
			}
			if output, _ := s.Do(name + " " + condition); !strings.Contains(say.English(output), "is a list") {
				t.Errorf("%s %s: got %q", name, condition, say.English(output))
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

func TestTheScreensWordForANoOpGetsAWarning(t *testing.T) {
	if got := mustDo(t, newWithLeader(t), `breakpoint entry(1, 4).data == "no-op"`); !strings.Contains(got, `the data of a no-op is "empty"`) {
		t.Errorf("got %q", got)
	}
}
