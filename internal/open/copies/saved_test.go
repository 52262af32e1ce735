package copies

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/load"
	"raftviz/internal/open/replay"
)

// A saved data directory opens whole: a later lab, "open" and "open --lab" find the members, logs and stores of the lab
// that has written it.
func TestASavedDataDirectoryOpensWhole(t *testing.T) {
	t.Parallel()
	for i, scene := range labtest.Sample(scenes, 4) {
		t.Run(fmt.Sprint("scene ", i), func(t *testing.T) {
			t.Parallel()
			for _, setup := range []string{"cluster", "given 1 log=1,1,1"} {
				writeDirectory(t, labtest.Lines(setup+";settle;campaign 1;settle;"+scene)).check(t)
			}
		})
	}
	for seed := range uint64(labtest.Rounds(labtest.Size(1, 100))) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			writeDirectory(t, randomLines(rand.New(rand.NewPCG(seed, 0)).IntN)).check(t)
		})
	}
}

func TestADirectoryOpensAfterAForcedRestartInTermZero(t *testing.T) {
	writeDirectory(t, []string{"cluster index=5", "crash 3", "restart 3 alone", "settle"}).check(t)
}

func TestADirectoryOpensAfterEntriesWereSavedAgainAndAgain(t *testing.T) {
	const script = "cluster;settle;campaign 1;settle;fill 90;loop all save-wal append-storage;run 9"
	writeDirectory(t, labtest.Lines(script)).check(t)
}

func randomLines(d draw.Dice) []string {
	script := d.One(d.Setup(), d.Setup(), d.Setup()+" index=5", "cluster snapshot=1000")
	for range d(2) * (1 + d(3)) {
		script += ";" + d.Of(command.Find("given"))
	}
	script += d.One("", ";until leader != 0", ";settle;campaign 1;settle;"+d.One(scenes...))
	for range d(1 + d(80)) {
		script += ";" + d.Action()
	}
	return labtest.Lines(script)
}

// longTail leaves n1 with uncommitted entries that reach beyond the snapshot of the next leader.
const longTail = "isolate 1;put a 1;put a 2;put a 3;put a 4;settle;campaign 2;settle;put b 1;settle;compact 2 6;"

// scenes lead to files that single commands rarely reach. n1 leads before them.
var scenes = []string{
	"add 4;run 3;put x 1;settle",
	"change +4 -3 explicit;run 3",
	longTail + "heal;run 3",
	longTail + "heal;run 3;put c 1;settle",
	"isolate 3;put x 1;add 4;run 3;compact 1 6;heal;run 3;put y 1;settle;snapshot 3",
	"isolate 3;put x 1;put x 2;settle;compact 1 6;heal;until node(3).snapshot > 0 within 9;crash 3",
}

// savedLab is a data directory, and what the lab that has written it knew at its end.
type savedLab struct {
	dir      string
	settings setting.Settings
	last     *view.View
	// refused is set if the given logs were refused.
	refused bool
	// wrongLoop is set if a node has ever broken a rule or run another loop. Its files can then differ from its memory.
	wrongLoop bool
}

func writeDirectory(t *testing.T, lines []string) savedLab {
	saved := savedLab{dir: t.TempDir()}
	s := session.New(saved.dir)
	for _, line := range lines {
		_, _ = s.Do(line, session.WithoutForecast) // the lab can refuse a drawn line
		saved.wrongLoop = saved.wrongLoop || slices.ContainsFunc(s.View().Nodes, func(n *view.Node) bool {
			return n.Broken != 0 || !slices.Equal(n.Loop.Stages(), new(view.Loop).Stages())
		})
	}
	t.Log(strings.Join(lines, "; "))
	saved.settings, saved.last, saved.refused = s.Lab().Settings(), s.View(), s.Lab().CheckGiven() != nil
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	return saved
}

func (s savedLab) check(t *testing.T) {
	e, readErr := load.Open(t.Context(), []string{s.dir}, load.Options{Values: true})
	lab, err := cluster.New(s.settings, s.dir)
	if s.wrongLoop && errors.As(err, new(*disk.Damaged)) {
		return
	}
	if err != nil {
		t.Fatal(err)
	}
	defer lab.Close()
	if lab.Resumed() == s.refused || (readErr != nil) != s.refused {
		t.Fatalf("the logs were refused: %v; the next lab starts from them: %v; open fails with: %v", s.refused, lab.Resumed(), readErr)
	}
	if !s.refused {
		s.compare(t, lab, e)
	}
}

// compare compares each node of the next lab with the first lab and with the evidence.
func (s savedLab) compare(t *testing.T, lab *cluster.Lab, e *evidence.Evidence) {
	copied, err := Start(e, 1, State{})
	if err != nil {
		t.Fatal(err)
	}
	defer copied.Close()
	recording := replay.Of(e).View()
	for _, was := range s.last.Nodes {
		if was.Disk.Last == 0 && was.Disk.Term == 0 {
			continue // it has saved nothing, so it begins like a new node
		}
		want := applyLog(lab, was.ID)
		if !want.Up && s.wrongLoop {
			continue
		}
		if want.Failure != nil {
			t.Fatalf("%v fails in the next lab: %v", want.ID, want.Failure)
		}
		if !s.wrongLoop && (!was.Up || isIdle(was) && was.FsyncLeft == 0) {
			compareNodes(t, "the first lab", was, want)
		}
		compareNodes(t, "the report", reported(e, was.ID), want)
		if !s.wrongLoop { // it follows the entries, from which a wrong snapshot differs
			compareNodes(t, "the recording", recording.Node(was.ID), want)
		}
		compareNodes(t, "the lab from copies", copied.Node(was.ID), want)
	}
}

// isIdle reports whether a running node has saved and applied all that it knows.
func isIdle(n *view.Node) bool {
	appending, _ := n.Work(view.AppendLane)
	return n.Ready == nil && !n.ReadyWaiting && n.Applied == n.Commit && appending == nil
}

// applyLog returns a node after it has applied the committed entries. No time passes.
func applyLog(lab *cluster.Lab, id view.NodeID) *view.Node {
	for errors.As(lab.Settle(id), new(*cluster.Violated)) { // the drawn faults can lose data
	}
	return lab.View().Node(id)
}

// reported returns what the reader has found in the files of a member.
func reported(e *evidence.Evidence, id view.NodeID) *view.Node {
	d := e.Member(id).Data
	n := &view.Node{ID: id, Up: true, Term: d.Hard.Term, Vote: view.NodeID(d.Hard.Vote), Commit: d.Hard.Commit, Log: d.Log, Config: d.Config, Unknown: view.FactStore}
	if n.Config == nil {
		n.Config = &view.Config{}
	}
	return n
}

func compareNodes(t *testing.T, source string, got, want *view.Node) {
	t.Helper()
	same := func(what string, a, b any) {
		t.Helper()
		if fmt.Sprint(a) != fmt.Sprint(b) {
			t.Fatalf("%v: %s has the %s %v, and the next lab %v", want.ID, source, what, a, b)
		}
	}
	same("term, vote and commit", []any{got.Term, got.Vote, got.Commit}, []any{want.Term, want.Vote, want.Commit})
	same("last index", got.Log.Last(), want.Log.Last())
	for i := max(got.Log.First(), want.Log.First()); i <= want.Log.Last(); i++ {
		same("entry", *got.Log.Entry(i), *want.Log.Entry(i))
	}
	if !got.Up || !want.Up {
		return // a node that is down has applied nothing
	}
	same("members", got.Config, want.Config)
	if !got.Unknown.Has(view.FactStore) {
		same("store", maps.Collect(got.KV.All), maps.Collect(want.KV.All))
	}
}
