package copies

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/fromcopies"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/tools/logforms"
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

func TestOnlyAPanicThatItsFilesStillExplainMarksAMemberAsRestored(t *testing.T) {
	t.Parallel()
	m := &evidence.Member{ID: 1, Data: &evidence.Data{Log: view.NewLog(20, 2)}}
	for line, want := range map[evidence.Line]bool{
		{Kind: evidence.CommitLost, Member: 1, Index: 21}:    true,
		{Kind: evidence.CommitLost, Member: 1, Index: 20}:    false,
		{Kind: evidence.CommitLost, Member: 2, Index: 21}:    false,
		{Kind: evidence.SavedSnapshot, Member: 1, Index: 21}: false,
	} {
		if lacksAcknowledged([]evidence.Line{line}, m) != want {
			t.Errorf("%+v: want %t", line, want)
		}
	}
}

func TestAMemberThatHasVotedSinceItsStartIsNotRestored(t *testing.T) {
	t.Parallel()
	const panics = "b1 2 tocommit(8) is out of range [lastIndex(7)]. Was the raft log corrupted, truncated, or lost? | level=panic"
	for story, want := range map[string]int{"b1 0 starts\n": 1, "b1 0 starts\n b1 1 grants a1 2\n": 0} {
		dir := t.TempDir()
		if err := logforms.Save(dir, logforms.Sketch(story+panics)); err != nil {
			t.Fatal(err)
		}
		if got := len(lossPanics(read(t, dir))); got != want {
			t.Errorf("after %q, %d panics show a loss", story, got)
		}
	}
}

func TestWithoutAQuorumNoLeaderRemembersARestoredMember(t *testing.T) {
	t.Parallel()
	for _, config := range []*view.Config{nil, {Voters: []view.NodeID{1, 2, 3}}} {
		e := read(t, "../testdata/incidents/data-lost")
		e.Newest().Config = config
		if s := Logged(e); len(s.Restored) > 0 || len(s.Ended) != 1 {
			t.Errorf("with %v, the state is %+v", config, s)
		}
	}
}

func TestAFaultThatIsOverLeavesTheVerdictAlone(t *testing.T) {
	t.Parallel()
	if fault := lastingFault(read(t, "../testdata/incidents/network-cut")); fault != nil {
		t.Error(fault)
	}
}

func TestTheLabHasTheMembersOfTheLastConfiguration(t *testing.T) {
	t.Parallel()
	opened := &evidence.Data{Member: 1, Log: view.NewLog(0, 0)}
	e := &evidence.Evidence{Members: []*evidence.Member{{ID: 1, Data: opened}, {ID: 2}, {ID: 3}}}
	for config, want := range map[*view.Config]int{nil: 1, {Voters: []view.NodeID{1, 2}}: 2} {
		opened.Config = config
		if all, err := of(e); err != nil || len(all) != want {
			t.Errorf("with %v, there are %d members (%v)", config, len(all), err)
		}
	}
	opened.Member = 0
	if _, err := of(e); err == nil {
		t.Error("a directory without a member is accepted")
	}
}

func TestTheLabHasTheSettingsOfTheVersionAndTheLogs(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		program    string
		minor      int
		flag       string
		preVote    bool
		snapshotAt uint64
	}{
		"an unknown version": {"etcd", 0, "", true, 100_000},
		"3.5":                {"etcd", 5, "", true, 100_000},
		"3.6":                {"etcd", 6, "", true, 10_000},
		"--pre-vote=false":   {"etcd", 5, "false", false, 100_000},
		"raftexample":        {"raftexample", 5, "", false, 100_000},
	} {
		e := read(t, "../testdata/incidents/data-lost/beta")
		d := e.Newest()
		d.Program, d.Etcd.Minor = c.program, c.minor
		e.Files = append(e.Files, &evidence.File{})
		for _, text := range []*evidence.Text{{PreVote: c.flag}, nil} {
			e.Lines = append(e.Lines, evidence.Line{Kind: evidence.Starting, Member: d.Member, Text: text})
		}
		l, err := Start(e, 1, State{})
		succeed(t, err)
		if s := l.Settings(); s.PreVote != c.preVote || uint64(s.Snapshot) != c.snapshotAt {
			t.Errorf("%s: pre-vote is %t, and the snapshot count %d", name, s.PreVote, s.Snapshot)
		}
		succeed(t, l.Close())
	}
}

func TestOnlyTheLastStartOfAMemberHasItsVersion(t *testing.T) {
	t.Parallel()
	e := &evidence.Evidence{Lines: []evidence.Line{
		{Kind: evidence.Starting, Member: 1, Text: &evidence.Text{Version: "3.6.1"}},
		{Kind: evidence.PeerInactive, Member: 1, Text: &evidence.Text{Reason: "EOF"}},
	}}
	if got := startedVersions(e, []fromcopies.Copy{{ID: 1}, {ID: 2}}); !slices.Equal(got, []int{6}) {
		t.Errorf("the versions are %v", got)
	}
}

func TestRestoreTakesTheDirectoryOfOneMember(t *testing.T) {
	t.Parallel()
	if _, err := Read("../testdata/incidents/data-lost", datadir.Options{}); err == nil || !strings.Contains(err.Error(), "3 members") {
		t.Errorf("the error is %v", err)
	}
}
