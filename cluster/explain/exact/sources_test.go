package exact_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/exact"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/live"
	"raftviz/kv"
)

func TestEachValueOfALiveNodeIsTheOneThatRaftHasReturned(t *testing.T) {
	readies := watchRaft(t)
	config := live.Config{Settings: live.Defaults(3), Tick: 10 * time.Millisecond, Peers: slices.Repeat([]string{"http://127.0.0.1:0"}, 3)}
	config.Settings.Snapshot, config.Settings.CatchUp = 4, 1
	c, err := live.Start(config)
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Run(); err != nil {
		t.Fatal(err)
	}
	s := session.Live(c.Lab())
	script := "until leader != 0; crash 3; until leader != 0; " + strings.Repeat("put x 1; ", 8) + "read x; until node(leader).snapshot > 4 within 3000; restart 3; " +
		"until all(1..3, node(#).snapshot > 4) within 3000"
	for line := range strings.SplitSeq(script, "; ") {
		if _, err := s.Do(line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	seen := map[string]bool{}
	if readies.compareAll(t, s.Lab(), seen); !seen["MsgSnap"] {
		t.Error("no Ready has had a MsgSnap")
	}
}

func TestWhatARecordingLacksIsUnknownAndNotZero(t *testing.T) {
	n := &view.Node{ID: 1, Kind: view.RecordedProgram, Unknown: view.FactStages}
	cut := []raftpb.Entry{{Term: 2, Index: 7, Data: kv.HidePart(nil, []byte("beginning"), 900)}}
	rd := &view.Ready{
		Number: 3, Foreign: true, RecordedReads: 2, Entries: cut, Snapshot: &view.Snapshot{Term: 2, Index: 6}, LacksEntries: true,
		Messages: []*view.Message{{Type: raftpb.MsgApp, From: 1, To: 2, Entries: []raftpb.Entry{{Term: 1, Index: 1}}}},
	}
	r := exact.Source{}.Taken(0, n, rd)
	rows := r.Rows(exact.FoldNothing, "")
	for path, want := range map[string]string{
		"ReadStates": "[len 2]", "ReadStates[1]": "[Index:? RequestCtx:?]", "Entries[0]": "[Term:2 Index:7 Type:EntryNormal Data:?]",
		"Snapshot.Data": "[Data:?]", "CommittedEntries": "[?]", "Messages[0].Entries": "[Entries:?]",
	} {
		if got := fmt.Sprint(rows[rows.Find(path)].Fields); got != want {
			t.Errorf("%s is %s, want %s", path, got, want)
		}
	}
	if got := r.Literal(); strings.Count(got, "unknown") != 5 || strings.Contains(got, "beginning") {
		t.Errorf("the literal is\n%s", got)
	}
}

func TestTheMessagesThatWaitInAnotherProcessAreUnknown(t *testing.T) {
	l := run(t, "cluster; settle; campaign 1; settle; put x 1").Lab()
	rows := exact.Source{}.Waiting(l.Len()-1, l.View().Node(1)).Rows(exact.FoldNothing, "")
	if row := rows[rows.Find("Messages[1]")]; fmt.Sprint(row.Fields) != "[Type:MsgApp To:3 From:1 Term:?]" || say.English(row.Gloss) != "unknown until it is taken" {
		t.Errorf("the row is %+v", row)
	}
}

func TestShowExactPrintsTheRowsAndTheBytes(t *testing.T) {
	s := run(t, `cluster; settle; campaign 1; settle; put x "\x1b[2J"; stage 1 2`)
	output, err := s.Do("show exact 1")
	if err != nil {
		t.Fatal(err)
	}
	got := say.English(output)
	for _, want := range []string{"Ready #6 of n1; next: send\n", "\n▶ Messages ", "LogTerm:2 Index:4 ", " the previous entry is 2/4\n", `Data="'\x7f`, "Type:MsgApp To:3 From:1"} {
		if !strings.Contains(got, want) || strings.Contains(got, "\x1b") {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}

// printLiterals is a program that prints the fields of some Readies. It has the functions of this package's tests.
const printLiterals = `package main
import ("encoding/json"; "fmt"; "os"; "reflect"; "strconv"; "strings"; %[1]q; "%[1]s/raftpb")
%[2]s
func main() {
	var all []values
	for _, rd := range []raft.Ready{%[3]s} {
		all = append(all, flatten(rd))
	}
	json.NewEncoder(os.Stdout).Encode(all)
}`

func TestALiteralCompilesWithItsRaftAndHasTheSameValues(t *testing.T) {
	labtest.OnlyLong(t)
	source, err := os.ReadFile("exact_test.go")
	if err != nil {
		t.Fatal(err)
	}
	_, functions, _ := strings.Cut(string(source), "// values has")
	functions, _, _ = strings.Cut("// "+functions, "// returned has")
	modules := []string{"go.etcd.io/etcd/raft/v3", "go.etcd.io/raft/v3", "go.etcd.io/raft/v3"}
	for _, i := range labtest.Sample([]int{0, 1, 2}, 3) {
		module, readies, s := modules[i], watchRaft(t), run(t)
		for line := range strings.SplitSeq(clusters[i]+" snapshot=4 catchup=1; "+tour, "; ") {
			_, _ = s.Do(line)
		}
		var literals string
		var want, got []values
		readies.eachReady(s.Lab(), func(_ *view.Step, rd *exact.Ready, ofRaft values) {
			literals, want = literals+"\n"+strings.TrimSpace(rd.Literal())+",", append(want, ofRaft)
		})
		path := filepath.Join(t.TempDir(), "main.go")
		if err := os.WriteFile(path, fmt.Appendf(nil, printLiterals, module, functions, literals), 0o600); err != nil {
			t.Fatal(err)
		}
		output, err := exec.Command("go", "run", path).CombinedOutput()
		if err != nil || json.Unmarshal(output, &got) != nil || len(got) != len(want) {
			t.Fatalf("%s: %v\n%.2000s", clusters[i], err, output)
		}
		for k := range want {
			compare(t, fmt.Sprintf("%s, literal %d", clusters[i], k), got[k], want[k])
		}
	}
}
