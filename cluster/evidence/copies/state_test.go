package copies

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/evidence"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

func TestTheLogsSayWhichMembersRunAtTheStart(t *testing.T) {
	for _, tt := range []struct{ incident, want string }{
		{"data-lost", "the logs show that old files were restored on alpha while the others kept running"},
		{"never-started", "these members are down, because their processes had ended at the end of the logs: alpha"},
		{"member-that-never-started", "these members are down, because their processes had ended at the end of the logs: alpha, beta"},
		{"stalled-leader-with-data", "<nil>"}, // all were stopped in the end
		{"network-cut-refused", "<nil>"},
		{"data-lost/*a", "<nil>"}, // without logs
	} {
		t.Run(tt.incident, func(t *testing.T) {
			paths, err := filepath.Glob("../testdata/incidents/" + tt.incident)
			if err != nil || len(paths) == 0 {
				t.Fatal("there are no files: ", err)
			}
			e := read(t, paths...)
			got := "<nil>"
			if note := Logged(e).Note(); note != nil {
				got = e.Names().Printer().Say(note)
			}
			if got != tt.want {
				t.Errorf("the note is %q, want %q", got, tt.want)
			}
		})
	}
}

func TestAMemberThatHadEndedIsDown(t *testing.T) {
	e := read(t, backup(t, "never-started"))
	l, err := Start(e, 1, Logged(e))
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	var events []string
	for _, event := range l.Step(0).Events {
		events = append(events, l.View().Names.Printer().Say(event))
	}
	if text := strings.Join(events, "\n"); !strings.Contains(text, "alpha is down, because its process had ended") || strings.Contains(text, "alpha started") {
		t.Errorf("the lab begins with\n%s", text)
	}
	if l.View().Leader() != 0 {
		t.Errorf("there is a leader: %s", say.English(l.View().Leader()))
	}
}

func TestTheLabBeginsWithTheLeaderOfTheLogs(t *testing.T) {
	t.Parallel()
	dir := backup(t, "stalled-leader-with-data")
	e := read(t, dir)
	e.Lines = e.Lines[:slices.IndexFunc(e.Lines, func(l evidence.Line) bool { return l.Kind == evidence.Stopping })] // before all were stopped
	state := Logged(e)
	l, err := Start(e, 1, state)
	if err != nil {
		t.Fatal(err)
	}
	s := session.Copied(l, nil)
	defer s.Close()
	if name := e.Names()[l.View().Leader()]; name != "beta" || l.View().Step != 0 {
		t.Fatalf("%q leads in step %d, want beta in step 0", name, l.View().Step)
	}
	if text := plan(t, s, "remove gamma; run 30"); !strings.Contains(text, "it works") {
		t.Errorf("the plan is\n%.300s", text)
	}
}
