package replay

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/cluster/walltime"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/load"
)

// incident reads files of a recorded incident.
func incident(t testing.TB, files ...string) *evidence.Evidence {
	t.Helper()
	for i := range files {
		files[i] = filepath.Join("../testdata/incidents", files[i])
	}
	e, err := load.Open(t.Context(), files, load.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// story returns the events of all steps as text, with the time and the place of each step.
func story(e *evidence.Evidence) string {
	r, names := Of(e), e.Names()
	p := say.Printer{NodeName: func(id uint64) string { return names[view.NodeID(id)] }}
	var b strings.Builder
	for i := range r.Len() {
		s := r.Step(i)
		at, place := "            ", ""
		if s.Time() != 0 {
			at = walltime.Clock(s.Time())
		}
		if s.Source() != nil {
			place = "  (" + filepath.Base(s.Source().String()) + ")"
		}
		for k, event := range s.Events {
			fmt.Fprintf(&b, "%s %s%s\n", at, event.In(p), place)
			if k == 0 {
				at, place = "            ", ""
			}
		}
	}
	return b.String()
}

func TestLogsOfAStalledLeader(t *testing.T) {
	golden.RequireEqual(t, story(incident(t, "stalled-leader-with-data/alpha.log", "stalled-leader-with-data/beta.log", "stalled-leader-with-data/gamma.log")))
}

// The panic says that the leader had committed index 49 before.
func TestTheCommitThatCausedAPanicComesBeforeIt(t *testing.T) {
	text := story(incident(t, "data-lost"))
	before, _, found := strings.Cut(text, "alpha stopped: panic: tocommit(49)")
	if !found || !strings.Contains(before, "commit index is now 49") {
		t.Errorf("no member has committed index 49 before alpha panicked:\n%s", text)
	}
}

// etcd follows raft's rules, also in an incident. So the checks must find nothing.
func TestRealClustersViolateNothing(t *testing.T) {
	all, err := os.ReadDir("../testdata/incidents")
	if err != nil || len(all) == 0 {
		t.Fatal("there are no incidents", err)
	}
	for _, dir := range all {
		if strings.HasPrefix(dir.Name(), "mixed-clusters") {
			continue // two clusters have two leaders
		}
		t.Run(dir.Name(), func(t *testing.T) {
			t.Parallel()
			r := Of(incident(t, dir.Name()))
			for _, v := range r.View().Violations {
				t.Error(v)
			}
			for i := range r.Len() {
				for _, n := range r.Step(i).Nodes {
					if n.Log == nil || n.KV == nil || n.Config == nil || n.Disk == nil {
						t.Fatalf("step %d: %v has a nil pointer", i, n.ID)
					}
				}
			}
		})
	}
}

// A directory can be copied while its member runs, and a WAL can be damaged later.
func TestAWALThatEndsEarlyViolatesNothing(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"alpha", "beta", "gamma"} {
		e := incident(t, "stalled-leader-with-data")
		data := e.Member(e.Names().Find(name)).Data
		data.Records = data.Records[:len(data.Records)/8]
		for _, r := range data.Records {
			if r.Hard.Term > 0 {
				data.Hard = r.Hard
			}
		}
		for _, v := range Of(e).View().Violations {
			t.Errorf("with the beginning of the WAL of %s: %v", name, v)
		}
	}
}

// newest returns the state of a member after the last step.
func newest(t *testing.T, r *cluster.Recording, name string) *view.Node {
	t.Helper()
	n := r.View().Node(r.View().Names.Find(name))
	if n == nil {
		t.Fatalf("there is no %s", name)
	}
	return n
}

func TestStateComesFromLogsAndFiles(t *testing.T) {
	r := Of(incident(t, "stalled-leader-with-data"))
	for i := range r.Len() {
		s := r.Step(i)
		for _, n := range s.Nodes {
			// A member becomes leader with all entries that it had saved in earlier terms.
			if i > 0 && n.Role == view.Leader && n.Term == 3 && n.Log.Last() < 138 {
				t.Fatalf("step %d: %v leads term 3 with a log up to %d", i, n.ID, n.Log.Last())
			}
		}
	}
	alpha, gamma := newest(t, r, "alpha"), newest(t, r, "gamma")
	if alpha.Log.Last() != 141 || alpha.Term != 3 || alpha.Up || alpha.KV.Len() == 0 || len(alpha.Config.Voters) != 3 {
		t.Errorf("alpha ends with the log up to %d, term %d, up %v, %d keys, %v", alpha.Log.Last(), alpha.Term, alpha.Up, alpha.KV.Len(), alpha.Config)
	}
	for i := uint64(1); i <= 138; i++ {
		if !alpha.Log.Holds(gamma.Log.Entry(i)) {
			t.Fatalf("alpha and gamma do not share entry %d", i)
		}
	}
}

func TestMessageIsInFlightWhileTheReceiverStands(t *testing.T) {
	r := Of(incident(t, "stalled-leader-with-data/beta.log", "stalled-leader-with-data/gamma.log"))
	sent, received := 0, 0
	for i := range r.Len() {
		s := r.Step(i)
		to := s.Names.Find("gamma")
		if m := s.Message; m != nil && m.To == to && m.Type == raftpb.MsgVote && m.Term == 3 {
			received = i
		}
		if sent == 0 && slices.ContainsFunc(s.Messages, func(f view.InFlight) bool { return f.To == to && f.Type == raftpb.MsgVote && f.Term == 3 }) {
			sent = i
		}
	}
	if d := r.Step(received).Time() - r.Step(sent).Time(); sent == 0 || d < 2_800_000_000 {
		t.Errorf("the request was sent in step %d and received in step %d, %d ns later", sent, received, d)
	}
}

func TestWhatTheEvidenceDoesNotSayIsUnknown(t *testing.T) {
	r := Of(incident(t, "stalled-leader-with-data/beta.log"))
	beta, gamma := newest(t, r, "beta"), newest(t, r, "gamma")
	if want := view.FactLog | view.FactApplied | view.FactStore | view.FactDisk; beta.Unknown&want != want || beta.Unknown.Has(view.FactTerm|view.FactConfig) {
		t.Errorf("of beta, the facts %b are unknown", beta.Unknown)
	}
	if !gamma.Unobserved() || gamma.Log.Last() != 0 {
		t.Errorf("gamma has no log, but its state is known: %+v", gamma)
	}
	r = Of(incident(t, "stalled-leader-with-data/beta"))
	beta = newest(t, r, "beta")
	if !beta.Unknown.Has(view.FactRole) || beta.Unknown.Has(view.FactLog|view.FactTerm|view.FactConfig|view.FactStore) {
		t.Errorf("of beta's files, the facts %b are unknown", beta.Unknown)
	}
}

// wal returns the evidence of members with these records.
func wal(members ...[]evidence.Record) *evidence.Evidence {
	e := &evidence.Evidence{Files: []*evidence.File{{Path: "0.wal"}}}
	for i, records := range members {
		id := view.NodeID(i + 1)
		e.Members = append(e.Members, &evidence.Member{ID: id, Data: &evidence.Data{Member: id, Records: records}})
	}
	return e
}

// saved returns a record with a HardState, and entries from an index on. The term of each entry is in terms.
func saved(term, vote, commit, from uint64, terms ...uint64) evidence.Record {
	r := evidence.Record{Hard: raftpb.HardState{Term: term, Vote: vote, Commit: commit}}
	for i, entryTerm := range terms {
		index := from + uint64(i)
		r.Entries = append(r.Entries, raftpb.Entry{Term: entryTerm, Index: index, Data: fmt.Appendf(nil, "entry %d", index)})
	}
	return r
}

func TestBrokenPromisesAreFound(t *testing.T) {
	other := saved(2, 1, 0, 3, 2)
	other.Entries[0].Data = []byte("another entry")
	for name, c := range map[string]struct {
		e    *evidence.Evidence
		want string
	}{
		"the same history": {wal(
			[]evidence.Record{saved(2, 1, 0, 1, 2, 2), saved(2, 1, 2, 0)},
			[]evidence.Record{saved(2, 1, 0, 1, 2), saved(2, 1, 2, 2, 2)}), ""},
		"an entry that was not committed is replaced": {wal(
			[]evidence.Record{saved(2, 1, 1, 1, 2, 2, 2), saved(3, 2, 1, 2, 3), saved(3, 2, 2, 0)},
			[]evidence.Record{saved(2, 1, 1, 1, 2), saved(3, 2, 1, 2, 3), saved(3, 2, 2, 0)}), ""},
		"two committed entries differ": {wal(
			[]evidence.Record{saved(2, 1, 0, 1, 2, 2), saved(2, 1, 2, 0)},
			[]evidence.Record{saved(2, 1, 0, 1, 2), saved(3, 2, 2, 2, 3)}),
			"state-machine-safety: n1 committed 2/2"},
		"two logs differ in one term": {wal(
			[]evidence.Record{saved(2, 1, 0, 1, 2, 2, 2)},
			[]evidence.Record{saved(2, 1, 0, 1, 2, 2), other}),
			"log-matching: n1 has 2/3"},
		"two votes in one term": {wal(
			[]evidence.Record{saved(4, 2, 0, 1, 2), saved(4, 3, 0, 0)}),
			"single-vote: n1 voted for n2 and for n3 in term 4"},
		"the commit index goes back": {wal(
			[]evidence.Record{saved(2, 1, 0, 1, 2, 2, 2), saved(2, 1, 3, 0), saved(2, 1, 1, 0)}),
			"commit-monotonicity: n1 had saved the commit index 3, and then saved 1"},
	} {
		t.Run(name, func(t *testing.T) {
			got := ""
			for _, v := range Of(c.e).View().Violations {
				got += fmt.Sprintf("%v: %v\n", v.Property, v.Text)
			}
			if c.want == "" && got != "" || !strings.HasPrefix(got, c.want) || strings.Count(got, "\n") > 1 {
				t.Errorf("found %q, want %q", got, c.want)
			}
		})
	}
}

func TestManyRecordsAreJoined(t *testing.T) {
	const records = 3 * maxSteps
	var all []evidence.Record
	for i := uint64(1); i <= records; i++ {
		all = append(all, saved(2, 1, i-1, i, 2))
	}
	r := Of(wal(all))
	n := r.View().Node(1)
	if r.Len() > maxSteps+10 || n.Log.Last() != records || n.Commit != records-1 {
		t.Errorf("%d steps end with the log up to %d and the commit index %d", r.Len(), n.Log.Last(), n.Commit)
	}
}

// FuzzOf checks that no lines lead to a panic: logs can have gaps, and be of any program.
func FuzzOf(f *testing.F) {
	f.Add([]byte{45, 1, 0, 1, 7, 1, 2, 1, 8, 2, 1, 1, 14, 2, 1, 2, 5, 1, 0, 2, 16, 2, 1, 2})
	f.Add([]byte{7, 1, 2, 3, 13, 1, 2, 3, 5, 1, 0, 3, 35, 2, 1, 0, 42, 1, 0, 0, 1, 1, 0, 0})
	f.Fuzz(func(t *testing.T, text []byte) {
		e := &evidence.Evidence{Files: []*evidence.File{{Path: "a.log"}}}
		for id := view.NodeID(1); id <= 3; id++ {
			e.Members = append(e.Members, &evidence.Member{ID: id, HasLog: id < 3, Data: wal([]evidence.Record{saved(2, 1, 1, 1, 2, 2)}).Members[0].Data})
		}
		messages := []raftpb.MessageType{raftpb.MsgVote, raftpb.MsgPreVote, raftpb.MsgApp, raftpb.MsgVoteResp}
		for ; len(text) >= 4; text = text[4:] {
			e.Lines = append(e.Lines, evidence.Line{
				Kind: evidence.Kind(int(text[0]) % evidence.Kinds), Member: view.NodeID(text[1]%3 + 1), Peer: view.NodeID(text[2] % 5),
				Term: uint64(text[3] % 8), Index: uint64(text[3]), Message: messages[text[2]%4], Time: int64(len(e.Lines)),
				Text: &evidence.Text{Config: &view.Config{Voters: []view.NodeID{1, 2}}},
			})
		}
		if r := Of(e); r.Len() == 0 {
			t.Error("there is no step")
		}
	})
}

func TestLastStepHasTheProcessesThatRun(t *testing.T) {
	t.Parallel()
	for name, leads := range map[string]bool{"second-process": true, "joined-newest-first": true, "closed-but-running": false} {
		e := incident(t, "../../diagnose/testdata/"+name+".tar.gz")
		if n := newest(t, Of(e), "pike"); n.Up != leads || (n.Role == view.Leader) != leads {
			t.Errorf("%s: pike is a %v, and up is %v:\n%s", name, n.Role, n.Up, story(e))
		}
		if err := load.Close(e); err != nil {
			t.Error(err)
		}
	}
}
