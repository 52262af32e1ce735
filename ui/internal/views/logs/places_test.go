package logs

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/logconflict"
)

// nodeWith returns a node whose log has entries of these terms. The log is compacted up to the index
// compacted, which has the term compactedTerm.
func nodeWith(id view.NodeID, compacted, compactedTerm uint64, terms ...uint64) *view.Node {
	n := &view.Node{ID: id, Up: true, Log: view.NewLog(compacted, compactedTerm)}
	for i, t := range terms {
		n.Log = n.Log.Append(raftpb.Entry{Term: t, Index: compacted + uint64(i) + 1})
	}
	return n
}

func TestFirstConflict(t *testing.T) {
	for _, tt := range []struct {
		name string
		n    *view.Node
		lead *view.Node
		want uint64
	}{
		{"another term", nodeWith(1, 0, 0, 1, 1, 2, 2), nodeWith(2, 0, 0, 1, 1, 3), 3},
		{"the same log", nodeWith(1, 0, 0, 1, 1, 2), nodeWith(2, 0, 0, 1, 1, 2), 0},
		{"a shorter log", nodeWith(1, 0, 0, 1), nodeWith(2, 0, 0, 1, 1, 2), 0},
		{"a longer log", nodeWith(1, 0, 0, 1, 1, 1), nodeWith(2, 0, 0, 1, 1), 3},
		{"a conflict in the first entry", nodeWith(1, 0, 0, 2, 2), nodeWith(2, 0, 0, 3), 1},
		{"the leader has compacted entries that both have", nodeWith(1, 0, 0, 1, 1, 1, 2), nodeWith(2, 2, 1, 1, 3), 4},
		{"a conflict at the last index that the leader has compacted", nodeWith(1, 0, 0, 1, 2), nodeWith(2, 2, 1, 3), 2},
		{"the node has compacted entries that both have", nodeWith(1, 2, 1, 1, 2), nodeWith(2, 0, 0, 1, 1, 1, 3), 4},
		{"no leader", nodeWith(1, 0, 0, 1), nil, 0},
		{"an empty log", nodeWith(1, 0, 0), nodeWith(2, 0, 0, 1), 0},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got := logconflict.First(&view.View{}, tt.n, tt.lead); got != tt.want {
				t.Errorf("the first conflict is at %d, want %d", got, tt.want)
			}
			for i := uint64(1); i <= tt.n.Log.Last(); i++ {
				if got, want := logconflict.At(&view.View{}, tt.n, tt.lead, i), tt.want > 0 && i >= tt.want; got != want {
					t.Errorf("entry %d conflicts: %v, want %v", i, got, want)
				}
			}
		})
	}
}

// TestNextPlaceGoesThroughNotableEntries goes through n1's log, forwards and back. From entry 6 on the
// log conflicts with the log of n2.
func TestNextPlaceGoesThroughNotableEntries(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, frametest.Divided()...)
	want := []string{
		"n1 1/1: first index, first of term 1",
		"n1 2/4: first of term 2",
		"n1 2/5: commit index, applied",
		"n1 2/6: next, first conflict",
		"n1 2/7: last on disk, last index",
	}
	f.Cursors[frame.LogsPane] = frame.Item{Kind: frame.Entry, Node: 1, Number: 1}
	got := []string{want[0]}
	for place, text := NextPlace(f, 1); place != (frame.Item{}); place, text = NextPlace(f, 1) {
		f.Cursors[frame.LogsPane] = place
		got = append(got, text)
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("forwards the places are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	f.Cursors[frame.LogsPane] = frame.Item{}
	got = nil
	for place, text := NextPlace(f, -1); place != (frame.Item{}); place, text = NextPlace(f, -1) {
		f.Cursors[frame.LogsPane] = place
		got = append([]string{text}, got...)
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("back the places are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestEmptyLogHasNoPlaces(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, "cluster nodes=3", "settle", "campaign 1", "settle", "add 4", "ready 1")
	frametest.Select(f, 4)
	if place, text := NextPlace(f, -1); place != (frame.Item{}) {
		t.Errorf("n4's empty log has a place: %v, %s", place, text)
	}
}

// TestLastEntriesAreShownUntilOneIsSelected has more entries than rows.
func TestLastEntriesAreShownUntilOneIsSelected(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, "cluster nodes=3 snapshot=100", "settle", "campaign 1", "settle")
	lengthenLogs(f, 1000, 3)
	shown := func() string { return frametest.Panes(f, 80, 24, panes).Render(grid.Plain()) }
	if got := shown(); !strings.Contains(got, "994…1000 of 1000") {
		t.Errorf("the last entries are not shown:\n%s", got)
	}
	f.Cursors[frame.LogsPane] = frame.Item{Kind: frame.Entry, Node: 1, Number: 500}
	if got := shown(); !strings.Contains(got, "▸  500") {
		t.Errorf("entry 500 is not shown:\n%s", got)
	}
	next := f.Next(frame.LogsPane, f.Cursors[frame.LogsPane], 1)
	if want := (frame.Item{Kind: frame.Entry, Node: 1, Number: 501}); next != want {
		t.Errorf("the item below entry 500 is %v, want %v", next, want)
	}
	if ends := f.Ends[frame.LogsPane]; ends[0].Number != 1 || ends[1].Number != 1000 {
		t.Errorf("the first and the last item are %v, want the entries 1 and 1000", ends)
	}
}

// TestEachCellCanBeClicked clicks on every column of the row that has the entries at index 7.
func TestEachCellCanBeClicked(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, frametest.Divided()...)
	rows := strings.Split(frametest.Panes(f, 80, 24, panes).Render(grid.Plain()), "\n")
	found := map[frame.Item]bool{}
	y := slices.IndexFunc(rows, func(row string) bool { return strings.HasPrefix(strings.TrimSpace(row), "7 ") })
	for x := range 80 {
		if s := f.HitAt(x, y); s != nil {
			found[s.Item] = true
		}
	}
	for id := view.NodeID(1); id <= 3; id++ {
		if !found[frame.Item{Kind: frame.Entry, Node: id, Number: 7}] {
			t.Errorf("entry 7 of %v cannot be clicked, only %v", id, found)
		}
	}
}

// lengthenLogs gives each node of the frame a log with that many entries and terms.
func lengthenLogs(f *frame.Frame, entries, terms uint64) {
	log := view.NewLog(0, 0)
	data := kv.Put{Key: "x", Val: "a value that is cut"}.Encode()
	for i := uint64(1); i <= entries; i++ {
		log = log.Append(raftpb.Entry{Term: 1 + i*terms/(entries+1), Index: i, Data: data})
	}
	s := *f.Step(f.At)
	s.Nodes = append([]*view.Node(nil), s.Nodes...)
	for i, n := range s.Nodes {
		changed := *n
		changed.Log, changed.Commit, changed.Applied, changed.Disk = log, entries-2, entries-3, &view.Disk{Last: entries - 1}
		s.Nodes[i] = &changed
	}
	f.Step = func(int) *view.Step { return &s }
}

// BenchmarkDraw draws the logs of nine nodes with 100,000 entries at 200x60.
func BenchmarkDraw(b *testing.B) {
	f := frametest.Of(b, frame.LogsPage, "cluster nodes=9", "settle", "campaign 1", "settle")
	lengthenLogs(f, 100_000, 50)
	b.ReportAllocs()
	for b.Loop() {
		g := grid.New(200, 54)
		f.HitAreas = nil
		Draw(f, g.Canvas())
	}
}
