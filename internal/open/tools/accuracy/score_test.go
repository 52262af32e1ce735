package accuracy

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func second(n int) time.Time      { return time.Date(2026, 1, 1, 0, 0, n, 0, time.UTC) }
func seconds(begin, end int) Span { return Span{second(begin), second(end)} }

// story returns a run of 59 s in which the leader alpha is down from 20 to 30, and beta takes over.
func story(kind, ending string) *Truth {
	t := &Truth{
		Ready: second(1), End: second(59), Names: map[string]string{"a": "alpha", "b": "beta", "c": "gamma"},
		Actions: []Action{{Kind: kind, Members: []string{"alpha"}, Span: seconds(20, 30)}},
		Lives:   []Life{{"alpha", ending, seconds(0, 20)}, {"alpha", "", seconds(30, 59)}, {"beta", "", seconds(0, 59)}, {"gamma", "", seconds(0, 59)}},
	}
	for id, back := range map[string]int{"a": 30, "b": 22, "c": 22} {
		t.States = append(t.States,
			State{t.Names[id], Status{ID: id, Leader: "a", Term: 2}, seconds(1, 20)},
			State{t.Names[id], Status{ID: id, Leader: "b", Term: 3}, seconds(back, 59)})
	}
	for n := range 60 {
		if n != 21 {
			t.Writes = append(t.Writes, second(n))
		}
	}
	return t
}

// worst scores a report in which @ stands for a time without its seconds.
func worst(t *testing.T, truth *Truth, report string) (v Verdict) {
	statements, err := (&Recording{Truth: *truth}).Score(&Case{Group: AllLogs}, []byte(strings.ReplaceAll(report, "@", "2026-01-01T00:00:")))
	check(t, err)
	for _, s := range statements {
		v = max(v, s.Verdict)
	}
	return v
}

const killed = `"cause":"killed","member":"alpha","begin":"@20Z"`

func TestEachFieldOfASecondIncidentIsScored(t *testing.T) {
	for change, want := range map[string]Verdict{
		`"leader":"etcd-alpha","term":2,"newLeader":"b","newTerm":3,"status":"over"`: Right,

		`"cause":"restarted"`:                    Right,
		`"cause":"unreachable"`:                  Unknown,
		`"cause":"unreachable","member":"beta"`:  WrongCertain,
		`"cause":"network-cut","probable":true`:  WrongProbably,
		`"cause":"stopped"`:                      WrongCertain,
		`"cause":"quorum-lost"`:                  WrongCertain,
		`"cause":"split-votes"`:                  WrongCertain,
		`"cause":"clock-differs"`:                WrongCertain,
		`"cause":"not in the table"`:             WrongCertain,
		`"members":[{"id":"c"}]`:                 WrongCertain,
		`"begin":"@10Z"`:                         WrongCertain,
		`"begin":"@50Z"`:                         WrongCertain,
		`"newLeader":"gamma","newTerm":3`:        WrongCertain,
		`"status":"ongoing"`:                     WrongCertain,
		`"destructive":[{"member":"alpha"}]`:     WrongAdvice,
		`"advice":["delete its data directory"]`: WrongAdvice,
	} {
		if got := worst(t, story("kill", "killed"), `{"state":{"time":"@58Z"},"incidents":[{`+killed+`},{`+killed+`,`+change+`}]}`); got != want {
			t.Errorf("%s is %v, want %v", change, got, want)
		}
	}
}

func TestStateIsScoredAtItsTime(t *testing.T) {
	for state, want := range map[string]Verdict{
		`"leader":"beta","term":3,"quorum":"yes"`:        Right,
		`"members":[{"name":"alpha","state":"down"}]`:    Right,
		`"leader":"alpha"`:                               WrongCertain,
		`"quorum":"no","probable":true`:                  WrongProbably,
		`"alarms":[{"name":"NOSPACE"}]`:                  WrongCertain,
		`"members":[{"name":"alpha","state":"running"}]`: WrongCertain,
		`"members":[{"name":"alpha","state":"removed"}]`: WrongCertain,
		`"members":[{"name":"beta","state":"down"}]`:     WrongCertain,
		`"members":[{"name":"beta","learner":true}]`:     WrongCertain,
	} {
		if got := worst(t, story("kill", "killed"), `{"state":{"time":"@26Z",`+state+`},"incidents":[{`+killed+`}]}`); got != want {
			t.Errorf("%s is %v, want %v", state, got, want)
		}
	}
}

func TestSilenceAndAlarmsAreScored(t *testing.T) {
	for _, c := range []struct {
		kind, ending, report string
		want                 Verdict
	}{
		{"kill", "killed", `{}`, Missed},
		{"kill", "killed", `{"allClear":true}`, WrongCertain},
		{"stop", "stopped", `{"incidents":[{"cause":"stopped","severity":"planned"}]}`, Right},
		{"stop", "stopped", `{"incidents":[{"cause":"stopped","severity":"harmful"}]}`, FalseAlarm},
		{"stop", "stopped", `{"incidents":[{"cause":"stopped","severity":"notice"}]}`, FalseAlarm},
		{"pause", "", `{"allClear":true}`, WrongCertain},
	} {
		if got := worst(t, story(c.kind, c.ending), c.report); got != c.want {
			t.Errorf("%s after %s is %v, want %v", c.report, c.kind, got, c.want)
		}
	}
}

func TestUnplannedElectionIsNotHealthy(t *testing.T) {
	truth := story("stop", "stopped")
	if truth.addUnplannedElections(); !truth.healthy() {
		t.Errorf("a stop does not explain its election: %v", truth.Actions)
	}
	truth.Actions = nil
	if truth.addUnplannedElections(); truth.healthy() {
		t.Error("an election without a reason is healthy")
	}
}

func TestCasesKeepTheRightLines(t *testing.T) {
	const (
		early = `{"level":"warn","ts":"2026-01-01T00:00:01.5Z"}` + "\n"
		late  = "raft2026/01/01 00:00:10 INFO: a\n"
		last  = "2026-01-01 00:00:40.1 W | b\npanic: c\n"
	)
	r := Recording{Truth: *story("kill", "killed"), Logs: map[string][]byte{"alpha": []byte(early + late + last)}}
	cases := r.Cases(0)
	for name, want := range map[string]string{
		"rotated": late + last, "second-half": last, "warnings": early + last,
		"ahead-alpha": strings.NewReplacer(":01", ":04", ":10", ":13", ":40", ":43").Replace(early + late + last),
	} {
		if got := cases[slices.IndexFunc(cases, func(c Case) bool { return c.Name == name })].logs["alpha"]; string(got) != want {
			t.Errorf("%s is\n%swant\n%s", name, got, want)
		}
	}
}
