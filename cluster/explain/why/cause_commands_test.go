package why_test

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// do runs commands, and returns the output of the last one in one line.
func do(t testing.TB, s *session.Session, lines ...string) (text string) {
	t.Helper()
	for _, line := range lines {
		output, err := s.Do(line)
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		text = strings.Join(strings.Fields(say.English(output)), " ")
	}
	return text
}

func TestAnswers(t *testing.T) {
	for name, c := range map[string]struct{ script, want string }{
		"an election timeout": {"cluster seed=1;until leader != 0;why message 3", "with the election timeout of n3"},
		"a heartbeat":         {"cluster" + elected + "run 1;why message 15", "with the heartbeat timeout of n1"},
		"a forwarded put":     {"cluster" + elected + "put x 1 via 2;settle;why message #16", "step 80: client asks n2: put x=1"},
		"a duplicate":         {"cluster;settle;campaign 1;ready 1;duplicate #1;why message 3 more", "#3 is a duplicate of #1 step 16, n1: call of Campaign"},
		"a snapshot by hand":  {"cluster" + elected + "send-snapshot 1->2;why message 13", "raft has not asked for it"},
		"a restart":           {"cluster" + elected + "stop 2;restart 2;why ready", "n2: call of NewRawNode adds CommittedEntries 1/1 to 2/4"},
		"an own vote":         {"cluster nodes=1 raft=3.7;settle;campaign 1;ready 1;why ready", "Advance for Ready #2 changes role candidate→leader"},
		"two calls of a step": {"cluster nodes=1 raft=3.7 async=true" + elected + "why ready", "adds HardState step 24, n1: MsgStorageAppendResp for Ready #4 adds CommittedEntries"},
		"a new member":        {"cluster nodes=1" + elected + "add 2;settle;why message 1", "ApplyConfChange of entry 2/3"},
		"a long batch":        {"cluster" + elected + strings.Repeat("put x 1;", 50) + "why ready", "… 10 more calls step 110,"},
		"the past":            {"cluster" + elected + "goto 60;why ready 1", "adds a MsgApp to n3"},
		"a removed leader":    {"cluster raft=3.7 stepdown=true" + elected + "change ~1;until leader == 0;step;why ready 1", "n1 stepped down: it is no voter after 2/5"},
		"an older Ready":      {"cluster" + elected + "why ready 2 2", "n2 took Ready #2"},
		"a stalled sender":    {"cluster raft=3.7 async=true;settle;stall 2 9 lane=append;campaign 1;settle;why message 4", "stalled"},
		"an unsent vote":      {"cluster raft=3.7 async=true;settle;crash 3;stall 2 9 lane=append;campaign 1;settle;why election", "append queue"},
		"no Ready":            {"cluster;crash 1;why ready 1", "n1 has no Ready"},
	} {
		t.Run(name, func(t *testing.T) {
			s := session.New("")
			defer s.Close()
			if got := do(t, s, labtest.Lines(c.script)...); !strings.Contains(got, c.want) {
				t.Errorf("the answer lacks %q:\n%s", c.want, got)
			}
		})
	}
}

func TestDroppedStepsAreNotGuessed(t *testing.T) {
	s := session.New("")
	defer s.Close()
	s.Keep(16)
	do(t, s, "settle", "campaign 1", "tick 2 9", "tick 3 9", "ready 1")
	for _, line := range []string{"why ready 1", "why message 1"} {
		if got := do(t, s, line); !strings.Contains(got, "not in the steps that are kept") {
			t.Errorf("%s: %s", line, got)
		}
	}
}
