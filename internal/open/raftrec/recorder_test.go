package raftrec

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// recordings is a directory with recordings that the test of a recorder has made. `make recorder` sets it,
// so that the recorders and this package are tested together.
var recordings = flag.String("recordings", "testdata", "the directory with the recordings to read")

// files returns the files of the example in cluster/recorder/etcd/record_test.go.
func files() []string {
	var paths []string
	for _, name := range []string{"gamma", "alpha", "beta"} {
		paths = append(paths, filepath.Join(*recordings, name+".raftrec"))
	}
	return paths
}

func replay(t *testing.T, paths ...string) *cluster.Recording {
	t.Helper()
	members, problems, err := Read(t.Context(), paths, Options{})
	if err != nil || len(problems) > 0 {
		t.Fatal(err, problems)
	}
	return Replay(members)
}

func TestThreeFilesAreOneCluster(t *testing.T) {
	t.Parallel()
	r := replay(t, files()...)
	sent, leaders := map[int]bool{}, []view.NodeID{}
	var changed, restarts, lost int
	var time int64
	for i := range r.Len() {
		s := r.Step(i)
		for _, e := range s.Events {
			switch e.Kind {
			case view.Sent:
				for _, m := range e.Ready().Messages {
					sent[m.ID] = true
				}
			case view.Delivered:
				if !sent[e.Message().ID] {
					t.Errorf("step %d: %v, but nobody has sent it", i, e.String())
				}
			case view.RoleChanged:
				if e.Became(view.Leader) {
					leaders = append(leaders, e.Node)
				}
			case view.ConfigChanged:
				changed++
			case view.Started:
				if e.StartedAs(view.StartRecorded) {
					restarts++
				}
			case view.Lost:
				lost++
			case view.Violated, view.Noted, view.Breached, view.SavedWAL, view.AppendedStorage, view.Published:
				t.Errorf("step %d: %v", i, e.String())
			}
		}
		if s.Time() < time {
			t.Errorf("step %d is %d ns before the one before it", i, time-s.Time())
		}
		time = s.Time()
	}
	if len(leaders) < 3 || leaders[0] == leaders[1] {
		t.Errorf("the leaders were %v, want at least three", leaders)
	}
	// Each member applies the three first voters and the learner, and the restarted one does it again.
	if changed != 16 || restarts != 1 || lost > len(sent)/10 {
		t.Errorf("%d changes of the configuration, %d restarts and %d lost messages", changed, restarts, lost)
	}
	v := r.View()
	for id, name := range map[view.NodeID]string{1: "alpha", 2: "beta", 3: "gamma"} {
		n := v.Node(id)
		if v.Names[id] != name || n.Up || len(n.Config.Learners) != 1 {
			t.Errorf("%v: name %q, up %v, configuration %v", id, v.Names[id], n.Up, n.Config)
		}
		if e := n.Log.Entry(5); e == nil || !strings.Contains(view.SayEntry(e).String(), "(10 bytes: city=)") {
			t.Errorf("%v has the entry %v at index 5", id, e)
		}
	}
	if last := v.Node(leaders[len(leaders)-1]); last.Commit < 12 || last.Applied != last.Commit || last.Saved() != last.Log.Last() {
		t.Errorf("the last leader ended with commit %d, applied %d, saved %d of %d", last.Commit, last.Applied, last.Saved(), last.Log.Last())
	}
}

func TestOneFileIsEnough(t *testing.T) {
	t.Parallel()
	r := replay(t, files()[0])
	received := 0
	for i := range r.Len() {
		if s := r.Step(i); s.Kind == view.KindDeliver {
			received++
		}
	}
	if received < 10 || len(r.View().Violations) > 0 {
		t.Errorf("gamma received %d messages, and there are the violations %v", received, r.View().Violations)
	}
	if n := len(r.View().Messages); n > 3 {
		t.Errorf("%d messages to members without a recording are in flight", n)
	}
}

func TestCutTailIsNoProblem(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile(files()[0])
	if err != nil {
		t.Fatal(err)
	}
	records := func(data []byte) (n int) {
		runs, problems := parse("gamma", data, 0)
		if len(problems) > 0 {
			t.Fatalf("%d bytes: %v", len(data), problems[0].Text)
		}
		for _, run := range runs {
			n += len(run)
		}
		return n
	}
	all := records(data)
	before := 0
	for end := len(magic); end < len(data); end++ {
		n := records(data[:end])
		if n < before || n > all {
			t.Fatalf("%d bytes have %d records, and fewer bytes have %d", end, n, before)
		}
		before = n
	}
	// A program that was killed appends to the same file when it starts again.
	if n := records(append(slices.Clone(data[:len(data)-1]), data...)); n != 2*all-1 {
		t.Errorf("both runs together have %d records, want %d", n, 2*all-1)
	}
}

func TestRecordingCanBeginInTheMiddle(t *testing.T) {
	t.Parallel()
	var members []Member
	for _, path := range files() {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		// The beginning of a new file differs from the start of a node only in the kind of the record, which
		// follows the record's length and the tag of the field.
		data[len(magic)+2] = byte(Continued)
		runs, problems := parse(path, data, 100)
		if len(problems) > 0 {
			t.Fatal(problems)
		}
		members = append(members, joinRuns(runs)...)
	}
	r := Replay(members)
	if e := r.Step(0).Events[0]; e.Kind != view.Watched || len(r.View().Violations) > 0 {
		t.Errorf("the recording begins with %v and has the violations %v", e.String(), r.View().Violations)
	}
}

func TestLeaderWithoutRecordedEntriesLacksNothing(t *testing.T) {
	t.Parallel()
	members, _, err := Read(t.Context(), files(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	last := members[0].Records[len(members[0].Records)-1]
	members[2].Records = []Record{{
		Kind: Continued, Gap: true, Time: last.Time + 1e9, Source: members[2].Records[0].Source, Config: &view.Config{},
		State: &State{ID: members[2].ID, Hard: raftpb.HardState{Term: 9, Commit: 100}, Soft: raft.SoftState{Lead: 3, RaftState: raft.StateLeader}},
	}}
	v := Replay(members).View()
	if n := v.Node(3); n.Role != view.Leader || n.Log.Compacted != 100 || len(v.Violations) > 0 {
		t.Errorf("role %v, compacted up to %d, violations %v", n.Role, n.Log.Compacted, v.Violations)
	}
}

func TestOnlyTheNewestClusterIsShown(t *testing.T) {
	t.Parallel()
	var older, newer [][]Record
	for _, path := range files() {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		first, _ := parse(path, data, 0)
		again, _ := parse(path, data, 0)
		for _, run := range again {
			for i := range run {
				run[i].Time += 3600e9
			}
		}
		older, newer = append(older, first...), append(newer, again...)
	}
	if got := newestCluster(older); len(got) != len(older) {
		t.Errorf("one cluster with a restart: %d of %d runs are shown", len(got), len(older))
	}
	if got := newestCluster(slices.Concat(older, newer)); len(got) != len(newer) || got[0][0].Time < 3600e9+older[0][0].Time-1e9 {
		t.Errorf("two clusters: %d runs are shown, want the newer %d", len(got), len(newer))
	}
	// A single member that starts with an empty log has lost its files.
	if got := newestCluster(slices.Concat(older, newer[:1])); len(got) != len(older)+1 {
		t.Errorf("a member without files: %d runs are shown, want %d", len(got), len(older)+1)
	}
}

func TestWhyElection(t *testing.T) {
	t.Parallel()
	r := replay(t, files()...)
	var causes []string
	for i := range r.Len() {
		for _, e := range r.Step(i).Events {
			if e.Became(view.Leader) {
				causes = append(causes, say.English(why.Election(r.Kept(), i, r.Settings())))
			}
		}
	}
	want := []string{"^the program had told n1 to campaign", "^leader n1 had begun to transfer its leadership", "^.*\nits election timeout had ended"}
	for i, cause := range want {
		if i >= len(causes) || !regexp.MustCompile(cause).MatchString(causes[i]) {
			t.Errorf("the causes are %q, want %q", causes, want)
		}
	}
}

func TestFailedDecoderIsAnError(t *testing.T) {
	t.Parallel()
	for _, decoder := range []string{"no-such-decoder", "'"} {
		if _, _, err := Read(t.Context(), []string{"testdata/whole.raftrec"}, Options{Decoder: decoder}); err == nil || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: the error is %v", decoder, err)
		}
	}
}

func TestDamageIsReported(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile(files()[0])
	if err != nil {
		t.Fatal(err)
	}
	whole, _ := parse("gamma", data, 0)
	at := whole[0][10].Source.Offset
	data[at+1] = 0xff // the first field of the record
	runs, problems := parse("gamma", data, 0)
	if len(runs) != len(whole) || len(runs[0]) != 10 || len(problems) != 1 || problems[0].Offset != at {
		t.Errorf("after damage at %d, there are %d records and the problems %v", at, len(runs[0]), problems)
	}
	if runs, problems := parse("notes", []byte("no recording"), 0); len(runs) != 0 || len(problems) != 1 {
		t.Errorf("a text file has %d runs and the problems %v", len(runs), problems)
	}
}

func TestEntriesAreHiddenOrDecoded(t *testing.T) {
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("the decoder is a program of Unix")
	}
	for _, test := range []struct {
		options Options
		want    string
	}{
		{Options{}, "(14 bytes: door code 4711)"},
		{Options{Values: true}, "(14 bytes: door code 4711)"},
		{Options{Decoder: "sed s/^.*$/OK|decoded/"}, "decoded"},
	} {
		// One node, recorded with DataBytes -1. Its last entry has the data "door code 4711".
		members, problems, err := Read(t.Context(), []string{"testdata/whole.raftrec"}, test.options)
		if err != nil || len(problems) > 0 {
			t.Fatal(err, problems)
		}
		log := Replay(members).View().Nodes[0].Log
		if got := view.SayEntry(log.Entry(log.Last())).String(); got != "2/3 "+test.want {
			t.Errorf("%+v: got %q, want %q", test.options, got, test.want)
		}
	}
}

// gamma is a correct member that makes the optional calls. It restarts, and gets a snapshot.
const gamma = "testdata/3.7/send-first/gamma.raftrec"

// findingsAfter returns the findings in the changed records of gamma.
func findingsAfter(t *testing.T, change func([]Record) []Record) string {
	members, _, err := Read(t.Context(), []string{gamma}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	members[0].Records = change(members[0].Records)
	return strings.Join(say.Each(play(members, func(float64) {}).result.Findings, func(f evidence.Finding) string {
		if f.Breach == nil {
			return f.Violation.String()
		}
		return f.Breach.Obligation.String()
	}), " ")
}

func TestAdvanceCanBeEarlyButNotBeforeTheSave(t *testing.T) {
	t.Parallel()
	for want, passed := range map[string][]Kind{"": {didSend, didApply, Configured, Stepped}, "save-before-advance": {didSave, didSend, didApply, Configured, Stepped}} {
		got := findingsAfter(t, func(rs []Record) []Record {
			for i := range rs {
				for ; rs[i].Kind == Advanced && slices.Contains(passed, rs[i-1].Kind); i-- {
					rs[i], rs[i-1] = rs[i-1], rs[i]
				}
			}
			return rs
		})
		if got != want {
			t.Errorf("found %q, want %q", got, want)
		}
	}
}

func TestOnlyEntriesWithDataMustBeReported(t *testing.T) {
	t.Parallel()
	for index, want := range map[uint64]string{4: "", 7: "", 8: "apply-in-order", 9: "apply-in-order"} { // 9 is the last one
		got := findingsAfter(t, func(rs []Record) []Record {
			return slices.DeleteFunc(rs, func(r Record) bool { return r.Kind == didApply && r.Runs[0].Index == index })
		})
		if got != want {
			t.Errorf("without index %d: found %q, want %q", index, got, want)
		}
	}
}

func TestLostRecordsRaiseNoAlarm(t *testing.T) {
	t.Parallel()
	for i := 1; i < 90; i++ {
		for _, n := range []int{1, 3, 8} {
			got := findingsAfter(t, func(rs []Record) []Record {
				if slices.ContainsFunc(rs[i:i+n+1], Record.begins) {
					return rs
				}
				rs[i+n].Lost = uint64(n)
				return slices.Delete(rs, i, i+n)
			})
			if got != "" {
				t.Errorf("without %d records from %d on: %s", n, i, got)
			}
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, path := range append(files(), gamma, "testdata/3.6/async/beta.raftrec") {
		data, err := os.ReadFile(path)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if runs, _ := parse("file", data, 0); len(runs) > 0 {
			if r := Replay(joinRuns(runs)); r.Len() == 0 {
				t.Error("the recording is empty")
			}
		}
	})
}

func TestTheNumberOfReadStatesIsRead(t *testing.T) {
	message := []byte{0x08, byte(Took), 0x90, 0x01, 3} // the fields kind and read_states
	if r, valid := new(decoder).record(message); !valid || r.RecordedReads != 3 {
		t.Errorf("the record is %+v, want a Ready with 3 reads", r)
	}
}
