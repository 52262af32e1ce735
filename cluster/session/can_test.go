package session

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/explore"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

// withLogs returns the lines that start a cluster with one node for each log.
func withLogs(settings string, logs ...string) []string {
	lines := []string{fmt.Sprintf("cluster nodes=%d %s", len(logs), settings)}
	for i, log := range logs {
		lines = append(lines, fmt.Sprintf("given %d log=%s", i+1, log))
	}
	return lines
}

// The figures of the Raft paper. In figure 7, n1 is the old leader, and n2 to n7 are a to f.
var (
	figure7 = withLogs("", "1,1,1,4,4,5,5,6,6,6", "1,1,1,4,4,5,5,6,6", "1,1,1,4", "1,1,1,4,4,5,5,6,6,6,6",
		"1,1,1,4,4,5,5,6,6,6,7,7", "1,1,1,4,4,4,4", "1,1,1,2,2,2,3,3,3,3,3")
	figure8c = withLogs("", "1,2,4", "1,2", "1,2", "1", "1,3")
	figure8e = withLogs("", "1,2,4", "1,2,4", "1,2,4", "1", "1,3")
)

const overwrites = "can entry(1, 2).term == 3"

func leadsNext(id int) string { return fmt.Sprintf("can leader == %d before leader != 0", id) }

// ask returns the script that a question finds after some lines, nil for "not found". It checks that the session stays
// as it is, and that the script makes the condition true on a new lab.
func ask(t *testing.T, setup []string, question string) []string {
	t.Helper()
	s := newSession(t, setup...)
	before, _ := s.Saved()
	output, err := s.Do(question)
	if after, _ := s.Saved(); err != nil || after != before || len(s.Branches()) != 1 {
		t.Fatalf("%s: the error is %v, and the session is\n%s", question, err, after)
	}
	way, found := output.(*explore.Way)
	if !found && strings.HasPrefix(say.English(output), "no: ") {
		return []string{"no"}
	}
	if !found {
		if !strings.HasPrefix(say.English(output), "not found in ") {
			t.Fatalf("%s: the answer is %s", question, output)
		}
		return nil
	}
	fresh := newSession(t, setup...)
	for _, line := range way.Script {
		_, err := fresh.Do(line)
		if v, ok := errors.AsType[*cluster.Violated](err); err != nil && !(ok && slices.Contains(way.Script, "violated "+v.Property.String())) {
			t.Fatalf("%s: %q fails: %v", question, way.Script, err)
		}
	}
	mustDo(t, fresh, "expect "+way.Condition)
	return way.Script
}

func TestCanAnswersTheFiguresOfThePaper(t *testing.T) {
	for _, tt := range []struct {
		setup          []string
		question, want string
	}{
		{figure7, leadsNext(2), "campaign 2; campaign 2; settle"},
		{figure7, leadsNext(4), "campaign 4; campaign 4; settle"},
		{figure7, leadsNext(5), "campaign 5; settle"},
		{figure7, "can leader in [3, 6, 7] before leader != 0", ""},
		{figure8c, overwrites, "campaign 5; campaign 5; settle"},
		{figure8e, overwrites, "no"},
	} {
		if tt.want == "" && !labtest.Long() {
			continue // it takes the whole effort
		}
		if got := strings.Join(ask(t, tt.setup, tt.question), "; "); got != tt.want {
			t.Errorf("%s finds %q, want %q", tt.question, got, tt.want)
		}
	}
}

func TestCanFindsShortScriptsInOtherLabs(t *testing.T) {
	const led = "settle; campaign 1; settle"
	for _, tt := range labtest.Sample([]struct{ setup, question string }{
		{"cluster", `can node(3).kv["x"] == "1" before node(1).kv["a before b"] == "1"`},
		{led, "can len(leaders) == 2"},
		{"settle", `can all(1..3, node(#).role == "candidate" && node(#).term == term)`},
		{led, `can any(messages, .type == "MsgSnap")`},
		{led, `can node(7).kv["a b"] == "it's"`},
		{"cluster nodes=5; " + led, "can len(leaders) == 3"},
		{"violate forget-vote-on-restart; settle", `can "election-safety" in violations`},
		{led, `can node(2).role == "candidate"`},
		{led + "; crash 2; crash 3; isolate 1", "can leader == 3"},
		{led + "; put x 1; settle 1", "can entry(1, 5).term > 2"},
		{led + "; put x 1; settle; goto 3", "can leader == 2 && term == 2"},
		{"cluster prevote=true checkquorum=true; " + led, "can leader == 2"},
		{"violate forget-hardstate; " + led, "can len(violations) > 0"},
	}, 7) {
		script := ask(t, labtest.Lines(tt.setup), tt.question)
		if script == nil || len(script) > 12 {
			t.Errorf("%s; %s finds %q", tt.setup, tt.question, script)
		}
	}
}

func TestCanKeepsTheUsersFaultsOrSaysThatItDoesNot(t *testing.T) {
	const endsFault = "This script ends"
	for _, tt := range labtest.Sample([]struct{ setup, question, want, unwanted string }{
		{"crash 1", "can leader == 2", "yes", "restart"},
		{"isolate 1", `can node(2).kv["a"] == "1"`, "yes", endsFault},
		{"cut 1->2", "can leader == 2", "yes", "heal"},
		{"isolate 3", "can leader == 3", endsFault, "not found"},
		{"crash 3", "can node(3).up", endsFault, "not found"},
		{"isolate 3", "can leader == 3 without=heal", "no proof", "yes"},
		{"settle", "can leader == 2 only=put", "tick 2", "campaign"},
		{"settle", "can !node(1).up only=crash faults=0", "crash,", "yes"},
	}, 4) {
		t.Run(tt.setup+"/"+tt.question, func(t *testing.T) {
			t.Parallel()
			got := mustDo(t, newSession(t, "settle", "campaign 1", "settle", tt.setup), tt.question)
			if !strings.Contains(got, tt.want) || strings.Contains(got, tt.unwanted) {
				t.Errorf("the answer is %s", got)
			}
		})
	}
}

func TestCanFindsAStaleReadThatHasHappened(t *testing.T) {
	const setup = "cluster checkquorum=true readonly=lease; settle; campaign 1; settle; isolate 1; stall 1 30; run 29; " +
		"put x 1; settle; run 1; read x via 1; settle"
	got := ask(t, labtest.Lines(setup), "can len(violations) > 0")
	if !slices.Equal(got, []string{"check", "violated linearizability"}) {
		t.Errorf("the script is %q", got)
	}
}

func TestCanNeedsNoTryIfAConditionHolds(t *testing.T) {
	s := newSession(t, "cluster")
	for question, want := range map[string]string{"can true before true": "yes: ", "can false before true": "not found: "} {
		if got := mustDo(t, s, question); !strings.HasPrefix(got, want) {
			t.Errorf("%s: the answer is %q", question, got)
		}
	}
}

func TestAGuestCanStopASearch(t *testing.T) {
	s := ForGuest(Limits{Steps: 1000, Branches: 1, Line: 100})
	defer s.Close()
	stopped := errors.New("stopped")
	s.Progress(func(try, _ int) error {
		if try == 3 {
			return stopped
		}
		return nil
	})
	if _, err := s.Do("can false"); !errors.Is(err, stopped) || s.Lab().Len() != 1 {
		t.Errorf("the error is %v, and the lab has %d steps", err, s.Lab().Len())
	}
}

// BenchmarkCan measures the time to the answer. A "yes" must take no longer than the slowest rule of BenchmarkExplore, and
// "not found" at most five times as long.
func BenchmarkCan(b *testing.B) {
	for _, tt := range []struct {
		name     string
		setup    []string
		question string
	}{
		{"figure7/yes", figure7, leadsNext(4)}, {"figure7/not-found", figure7, leadsNext(3)},
		{"figure8/yes", figure8c, overwrites}, {"figure8/no", figure8e, overwrites},
		{"healthy/not-found", []string{"settle", "campaign 1", "settle"}, "can len(violations) > 0"},
	} {
		b.Run(tt.name, func(b *testing.B) {
			s := newSession(b, tt.setup...)
			tries := 0
			s.Progress(func(try, _ int) error {
				tries = try
				return nil
			})
			for b.Loop() {
				mustDo(b, s, tt.question)
			}
			b.ReportMetric(float64(tries*b.N)/b.Elapsed().Seconds(), "tries/s")
		})
	}
}

func TestACrashBeforeTheFirstSaveViolatesNothingWithoutARuleOfRaft(t *testing.T) {
	s := newSession(t, "cluster", "violate fixed-timeout", "crash 2", "crash 3", "settle", "restart 3")
	if _, err := s.Do("crash 3 power"); err != nil {
		t.Error(err)
	}
}

func TestCanNamesLikelyMistakes(t *testing.T) {
	for _, tt := range labtest.Sample([]struct{ line, want string }{
		{`expect !("election_safety" in violations)`, `try "election-safety"`},
		{`expect "vote_twice" not in broken`, `no rule is called "vote_twice"`},
		{`expect node(2).role != "Leader"`, `no role is called "Leader"; try "leader"`},
		{`can node(2).role == "StateLeader" before step > 2`, `no role is called "StateLeader"; try "leader"`},
		{`can leader == 2 before step > 2 without=crash, isolate`, "commit-old-term needs: cluster msgsize=0"},
		{`can leader == n2`, "write 2 for its number"},
	}, 5) {
		output, err := newSession(t, "cluster", "violate commit-old-term").Do(tt.line)
		if got := fmt.Sprint(say.English(output), err); !strings.Contains(got, tt.want) {
			t.Errorf("%s: got %s, want %q", tt.line, got, tt.want)
		}
	}
}
