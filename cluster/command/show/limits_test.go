package show_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	. "raftviz/cluster/command/show"
	"raftviz/cluster/disk"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// squeezed returns a text with "|" between its lines, and single blanks.
func squeezed(text say.Sayer) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(strings.TrimSpace(say.English(text)), "\n", " | ")), " ")
}

// withPuts returns a view whose only node has applied so many puts of different keys.
func withPuts(count int) *view.View {
	n := &view.Node{ID: 1, Up: true, Log: view.NewLog(0, 0), Config: &view.Config{}, Disk: &view.Disk{}, KV: kv.NewState(nil)}
	for i := range uint64(count) {
		e := raftpb.Entry{Term: 1, Index: i + 1, Data: kv.Put{Key: fmt.Sprintf("k%02d", i+1), Val: "v"}.Encode()}
		n.Log = n.Log.Append(e)
		n.KV, _ = n.KV.Apply(e.Data)
	}
	return &view.View{Nodes: []*view.Node{n}, Links: &view.Links{}}
}

func TestATableHasFiftyRows(t *testing.T) {
	t.Parallel()
	empty, full, over := withPuts(0), withPuts(50), withPuts(51)
	for _, c := range []struct {
		text       say.Sayer
		has, lacks string
	}{
		{Log(full), "index n1 | 1 ○ 1 put k01=v", "are shown"},
		{Log(over), "the logs have indexes 1 to 51; the last 50 are shown | index n1 | 2 ○", "k01"},
		{KV(full), "k50 v", "more"},
		{KV(over), "k50 v | and 1 more", "k51"},
		{Diff(empty, full), "n1: kv k50: · | v", "not compared"},
		{Diff(empty, over), "n1: entries after index 50 are not compared", "k51"},
		{Diff(over, empty), "n1: kv k50: v | · | n1: keys after k50 are not compared", "k51"},
	} {
		if got := squeezed(c.text); !strings.Contains(got, c.has) || strings.Contains(got, c.lacks) {
			t.Errorf("the text must have %q, and must lack %q:\n%s", c.has, c.lacks, got)
		}
	}
}

func TestFilesHaveFortyRecordsAndWhatARestartDoes(t *testing.T) {
	t.Parallel()
	records := func(count int) []disk.Record {
		return slices.Repeat([]disk.Record{{Kind: "entry", Text: say.New("%s", "x")}}, count)
	}
	const head, nothing = "WAL record content bytes state", "a restart now recovers nothing: the node starts without any data"
	for _, c := range []struct {
		files        disk.Listing
		begins, ends string
	}{
		{disk.Listing{Records: records(40)}, head, "no snapshot file | " + nothing},
		{disk.Listing{Records: records(42), Killed: disk.Left{Err: errors.New("torn")}}, "2 older records are not shown | " + head, "a restart now fails: torn"},
		{disk.Listing{Snapshots: []disk.SnapshotFile{{Name: "a.snap", Term: 1, Index: 2, Bytes: 3, Why: say.New("%s", "old")}}}, head,
			"a.snap, 1/2, 3 bytes | not chosen: old | " + nothing},
	} {
		if got := squeezed(Files(&c.files)); !strings.HasPrefix(got, c.begins) || !strings.HasSuffix(got, c.ends) {
			t.Errorf("the text must begin with %q, and end with %q:\n%s", c.begins, c.ends, got)
		}
	}
}

func TestATraceListsTenOtherPuts(t *testing.T) {
	t.Parallel()
	ids := []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}
	for count, want := range map[int]string{10: "1 2 3 4 5 6 7 8 9 10", 12: "2 earlier ones and 3 4 5 6 7 8 9 10 11 12"} {
		story := &trace.Story{Request: &view.Request{Key: "x"}, Outcome: say.New("%s", "end"), Others: ids[:count]}
		if _, got, _ := strings.Cut(squeezed(Trace(story)), "other puts of x: "); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
