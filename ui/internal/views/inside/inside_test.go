package inside

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// Commands that several tests begin with.
var (
	applied  = []string{"put x 1", "until node(1).applied == 5"}
	oldStart = []string{"put x 1", "settle", "violate wait-for-nil on 1", "crash 1"}
	forEver  = []string{"put x 1", "settle", "snapshot 1", "violate wait-for-nil on 1", "crash 1", "restart 1"}
	// behind ends when n1 has taken a Ready with a snapshot.
	behind = []string{"transfer 2", "settle", "isolate 1", "put x 1", "settle", "put x 2", "settle", "compact 2 7", "heal", "until node(1).ready > 0 && node(1).last == 7 within 40"}
)

func then(lines []string, more ...string) []string { return slices.Concat(lines, more) }

// led returns the frame for n1 after some commands in a cluster that n1 leads.
func led(t *testing.T, lines ...string) *frame.Frame {
	return frametest.Of(t, frame.InsidePage, then([]string{"cluster seed=1", "settle", "campaign 1", "settle"}, lines...)...)
}

func gridOf(f *frame.Frame, w, h int) *grid.Grid {
	g := grid.New(w, h)
	f.HitAreas = nil
	Draw(f, g.Canvas())
	return g
}

// textOf returns the pane with single blanks between its words.
func textOf(f *frame.Frame, w, h int) string {
	var rows []string
	for row := range strings.Lines(gridOf(f, w, h).Render(grid.Plain())) {
		rows = append(rows, strings.Join(strings.Fields(row), " "))
	}
	return strings.Join(rows, "\n")
}

func TestDraw(t *testing.T) {
	for name, lines := range map[string][]string{
		"put":      {"put x 1"},
		"publish":  applied,
		"snapshot": {"snapshot 1"},
		"removed":  {"remove 1", "until !node(1).up within 40"},
		"crashed":  {"crash 1"},
		"starting": {"crash 1", "restart 1 slowly", "stage 1 2"},
		"old":      forEver,
	} {
		t.Run(name, func(t *testing.T) {
			frametest.Golden(t, led(t, lines...), frametest.Draw{frame.InsidePane: Draw})
		})
	}
}

// TestSmallPanes draws the view below the text of a lesson, and in narrow windows.
func TestSmallPanes(t *testing.T) {
	f := led(t, "put x 1")
	frametest.EachSize(t, [][2]int{{80, 8}, {44, 20}, {50, 56}}, func(t *testing.T, w, h int) { frametest.RequireEqual(t, gridOf(f, w, h)) })
}

// TestEachPartThatArticlesDescribeHasAStep goes through the parts of raftexample that articles on its source explain.
func TestEachPartThatArticlesDescribeHasAStep(t *testing.T) {
	type sight struct{ lines, shows []string }
	see := func(lines []string, shows ...string) sight { return sight{lines, shows} }
	one := func(line string) []string { return []string{line} }
	slowly := []string{"put x 1", "settle", "snapshot 1", "put y 2", "settle", "crash 1", "restart 1 slowly"}
	for part, sights := range map[string][]sight{
		"httpKVAPI.ServeHTTP": {
			see(one("put x 1"), "PUT x=1 → kvstore.Propose → proposeC → 204", "» answer 204 at once"),
			see(then(applied, "get x"), `GET x → kvstore.Lookup → "1"`),
			see(one("remove 3"), "DELETE /3 → confChangeC → 204"),
			see(then(one("add 4"), "back"), "POST /4 → confChangeC → 204"),
		},
		"kvstore: proposeC, mu, kvStore, snapshotter": {
			see(one("put x 1"), "encodes key and value with gob"),
			see(applied, "│ x=1", " mu ╯", "✓ puts: lock mu, set kvStore"),
			see(then(applied, "snapshot 1"), "getSnapshot: the map as JSON", "│ at 5"),
		},
		"newKVStore, readCommits": {
			see(then(oldStart, "restart 1"), "» readCommits until it returns", "main › newKVStore › readCommits ← commitC", "readCommits not started"),
			see(then(oldStart, "restart 1", "until !node(1).waitsForNil within 60"), "» go readCommits a second time", "readCommits ← commitC"),
		},
		"the nil on commitC": {
			see(then(oldStart, "restart 1", "until !node(1).waitsForNil within 60"), "» at lastIndex: nil on commitC", "» nil, no snapshot: return"),
			see(then(behind, "until node(1).applied == 7"), "» send nil on commitC", "» nil: load the snapshot"),
			see(forEver, "» none: send nil on commitC", "» nil, a snapshot: load it,", "newKVStore waits for ever"),
		},
		"raftNode's fields": {see(then(oldStart, "restart 1"),
			"lastIndex 5", "confState empty", "snapshotIndex 0", "appliedIndex 0", "snapCount 20", "waldir raftexample-1", "raftexample-1-snap", "getSnapshot func", "join false")},
		"newRaftNode, startRaft": {
			see(slowly, "» newRaftNode: go startRaft", "» create the snapshotter", "main ← snapshotterReady"),
			see(then(slowly, "stage 1 4"), "✓ send on snapshotterReady", "✓ raft.RestartNode", "» go serveRaft, serveChannels"),
			see(then(slowly, "stage 1 5"), "» load the snapshot file"),
		},
		"replayWAL, loadSnapshot, openWAL": {
			see(slowly, "» loadSnapshot", "snapshot 5"),
			see(then(slowly, "stage 1"), "» openWAL at that snapshot"),
			see(then(slowly, "stage 1 2"), "» wal.ReadAll after it", "ReadAll"),
		},
		"serveChannels, first goroutine": {
			see(one("put x 1"), "» proposeC: node.Propose", "proposals ← proposeC confChangeC"),
			see(one("remove 3"), "» confChangeC:"),
			see(one("stop 1"), "» one is closed: close stopc"),
		},
		"serveChannels, event loop": {
			see(nil, "○ ticker.C: node.Tick", "○ node.Ready:", "○ transport.ErrorC: writeError", "○ stopc: stop"),
			see(one("tick 1"), "» ticker.C: node.Tick"),
		},
		"the Ready case": {
			see(then(behind, "stage 1"), "» saveSnap", "▶ wal.Save"),
			see(applied, "✓ wal.Save", "✓ raftStorage.Append", "✓ transport.Send", "» publishEntries", "▶ node.Advance"),
		},
		"entriesToApply, publishEntries": {
			see(applied, "entriesToApply: new ones", "» send all puts on commitC"),
			see([]string{"remove 3", "until node(1).applied == 5"}, "✓ ConfChange: ApplyConfChange", "» AddPeer or RemovePeer", "confState n1 n2 │"),
			see([]string{"remove 1", "until !node(1).up within 40"}, "» own removal: stop"),
		},
		"maybeTriggerSnapshot": {
			see([]string{"cluster snapshot=8 catchup=1", "settle", "campaign 1", "settle", "put a 1", "put b 1", "put c 1", "put d 1", "settle", "put e 1", "until node(1).snapshot == 9"},
				"✓ over snapCount new entries?", "✓ raftStorage.Compact", "snapshotIndex 9", "│ 9–9"),
		},
		"stopc, httpstopc, httpdonec, errorC": {see(one("stop 1"), "✗ stopc ✗ httpstopc ✗ httpdonec ✗ errorC", "» stopc: stop", "» close errorC")},
		"MemoryStorage as stable storage": {
			see(then(slowly, "stage 1 2"), "▶ fill raftStorage with both"),
			see(then(slowly, "stage 1 3"), "» fill raftStorage with both", "│ 6–6"),
		},
	} {
		t.Run(part, func(t *testing.T) {
			t.Parallel()
			for _, s := range sights {
				text := textOf(led(t, s.lines...), 140, 70)
				for _, want := range s.shows {
					if !strings.Contains(text, want) {
						t.Errorf("after %q, %q is missing in\n%s", s.lines, want, text)
					}
				}
			}
		})
	}
}

func TestAnOldNodeSavesTheHardStateBeforeTheSnapshot(t *testing.T) {
	text := textOf(led(t, "violate save-hardstate-before-snapshot"), 80, 19)
	if wal, snap := strings.Index(text, "wal.Save"), strings.Index(text, "saveSnap"); wal < 0 || wal > snap || !strings.Contains(text, "etcd ≤ 3.5") {
		t.Errorf("this is not the old event loop:\n%s", text)
	}
}

// rowWith returns the number of the last row of the picture in which a text is, and its column. Both are -1 if it is missing.
func rowWith(g *grid.Grid, text string) (x, y int) {
	x, y = -1, -1
	for i, row := range strings.Split(g.Render(grid.Plain()), "\n")[1 : 1+medium.rows] {
		if before, _, found := strings.Cut(string([]rune(row)[:usualPicture]), text); found {
			x, y = grid.Width(before), i
		}
	}
	return x, y
}

func TestDataTravelsThroughThePicture(t *testing.T) {
	const pictures = 60
	for _, test := range []struct {
		lines []string
		cargo string
		// rows are the rows of the picture that the cargo goes through.
		rows []int
	}{
		{[]string{"put x 1"}, "x=1", []int{medium.client, medium.calls, medium.channels[1]}},
		{[]string{"put x 1", "stage 1"}, "x=1", []int{medium.resources.y}},
		{[]string{"put x 1", "stage 1 3"}, "MsgApp", []int{medium.resources.y + 3}},
		{[]string{"remove 3"}, "remove n3", []int{medium.channels[0]}},
		{then(behind, "until node(1).applied == 7"), "nil", []int{medium.channels[2]}},
		{[]string{"stop 1"}, "close", []int{medium.channels[1], medium.signals, medium.channels[2]}},
	} {
		f := led(t, test.lines...)
		columns := map[int][]int{}
		for i := pictures - 1; i > 0; i-- {
			f.Motion = float64(i) / pictures
			x, y := rowWith(gridOf(f, 80, 19), test.cargo)
			columns[y] = slices.Compact(append(columns[y], x))
		}
		for _, y := range test.rows {
			if len(columns[y]) < 2 {
				t.Errorf("after %q, %s does not move in row %d: %v", test.lines, test.cargo, y, columns)
			}
		}
	}
}

func TestTheMapChangesWhenThePutArrives(t *testing.T) {
	f := led(t, applied...)
	for motion, want := range map[float64][]string{0.7: {"│ empty", "» send all puts on commitC"}, 0.1: {"│ x=1", "» close applyDoneC"}} {
		f.Motion = motion
		if text := textOf(f, 80, 19); !strings.Contains(text, want[0]) || !strings.Contains(text, want[1]) {
			t.Errorf("with the motion %v, %q are not both in\n%s", motion, want, text)
		}
	}
}

func TestEachItemCanBeSelectedAndShowsItsValue(t *testing.T) {
	f := led(t, forEver...)
	gridOf(f, 80, 19)
	var items []frame.Item
	for item := f.Next(frame.InsidePane, frame.Item{}, 1); !slices.Contains(items, item); item = f.Next(frame.InsidePane, item, 1) {
		items = append(items, item)
	}
	if len(items) < len(selectable) {
		t.Fatalf("the arrow keys reach only %v", items)
	}
	for _, item := range items {
		f.Cursors[frame.InsidePane] = item
		if id := raftexample.Find(item.Name); id == nil || id.Name != item.Name {
			t.Errorf("%s has no description", item.Name)
		}
		if text := textOf(f, 80, 19); !strings.Contains(text, newPane(f, item.Node).label(item.Name)+": ") {
			t.Errorf("the value of %s is missing in\n%s", item.Name, text)
		}
		isClickable := func(a frame.HitArea) bool {
			return a.Item == item && !a.Rect.Empty() && f.HitAt(a.Rect.X, a.Rect.Y).Item == item
		}
		if !slices.ContainsFunc(f.HitAreas, isClickable) {
			t.Errorf("no click selects %s", item.Name)
		}
	}
}

func TestAWidePaneHasSeveralNodes(t *testing.T) {
	for _, test := range []struct {
		nodes, w, h int
		selected    view.NodeID
		want        []view.NodeID
	}{
		{3, 120, 35, 2, []view.NodeID{2}},
		{3, 160, 45, 2, []view.NodeID{1, 2, 3}},
		{3, 200, 20, 2, []view.NodeID{2}},
		{3, 250, 20, 2, []view.NodeID{1, 2, 3}},
		{7, 200, 55, 5, []view.NodeID{4, 5, 6}},
		{7, 200, 55, 7, []view.NodeID{5, 6, 7}},
	} {
		f := frametest.Of(t, frame.InsidePage, fmt.Sprint("cluster nodes=", test.nodes))
		frametest.Select(f, test.selected)
		if got := shownNodes(f, test.w, test.h); !slices.Equal(got, test.want) {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

func TestEachSizeCanBeDrawnInEachLanguage(t *testing.T) {
	f := led(t, then(forEver, "put "+strings.Repeat("k", 300)+" 值 via 2", "settle")...)
	for _, in := range lang.Languages() {
		f.Language = in
		for w := 40; w < 170; w += 13 {
			for h := 2; h < 60; h += 5 {
				f.At, f.Motion = f.Newest-(w+h)%40, float64(h%3)/3
				if text := textOf(f, w, h); !strings.Contains(text, "raftexample") || h > medium.rows && !strings.Contains(text, "commitC") && f.Motion == 0 {
					t.Fatalf("%dx%d:\n%s", w, h, text)
				}
			}
		}
	}
}

func TestTheTitleHasTheCallsThatRun(t *testing.T) {
	for want, lines := range map[string][]string{
		"kvStore → JSON → saveSnap → raftStorage.Compact ─": {"put x 1", "put x 2", "put x 3", "settle", "snapshot 1"},
		"remove n3 → confState → transport.RemovePeer ─":    {"remove 3", "until node(1).applied == 5"},
		"add n4 → confState → transport.AddPeer ─":          {"add 4", "until node(1).applied == 5"},
	} {
		if title, _, _ := strings.Cut(textOf(led(t, lines...), 120, 35), "\n"); !strings.Contains(title, want) {
			t.Errorf("the title is %q, want %q", title, want)
		}
	}
}

func TestOnlyTheWaitOfTheStoreIsRed(t *testing.T) {
	p := newPane(led(t, forEver...), 1)
	for function, isRed := range map[string]bool{raftexample.NewKVStore: true, raftexample.ReadCommits: true, raftexample.EventLoop: false} {
		o := raftexample.Outline{Function: function, Until: "3.4"}
		if got := p.lineStyle(o, raftexample.OutlineLine{}, markWaits) == paint.Bad; got != isRed {
			t.Errorf("the wait in %s is red: %t", function, got)
		}
	}
}
