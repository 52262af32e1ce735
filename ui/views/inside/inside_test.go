package inside

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestMain(m *testing.M) { labtest.MainWithSmallWAL(m) }

func TestThePicturesAndTheirMasksHaveTheSameSize(t *testing.T) {
	for _, height := range []int{len(small.picture), len(large.picture)} {
		d := drawingFor(height)
		if len(d.picture) != height || len(d.mask) != height {
			t.Fatalf("for %d rows, the picture has %d rows, the mask %d", height, len(d.picture), len(d.mask))
		}
		for y, row := range d.picture {
			cells := []rune(row)
			if len(cells) != len(d.mask[y]) {
				t.Errorf("row %d of the picture has %d characters, the mask %d", y, len(cells), len(d.mask[y]))
				continue
			}
			for x, r := range cells {
				if r != ' ' && d.mask[y][x] == ' ' {
					t.Errorf("the mask has no place for %q in row %d, column %d", r, y, x)
				}
			}
		}
	}
}

// allCalls returns every call that the view can name.
func allCalls() []call {
	all := slices.Concat([]call{sendSnapshot, saveRecordFirst}, put, read, removed, closed, stop, fail)
	for _, list := range calls {
		all = append(all, list...)
	}
	for _, list := range starts {
		all = append(all, list...)
	}
	return all
}

func TestEachCallGoesThroughPlacesOfThePicture(t *testing.T) {
	for _, c := range allCalls() {
		for _, place := range c.places {
			if !strings.ContainsRune(strings.Join(large.mask, ""), place) {
				t.Errorf("%s goes through %q, which the picture does not have", c.function, place)
			}
		}
	}
}

// TestAPutGoesThroughAllParts follows a put on the leader, from the client to the store.
func TestAPutGoesThroughAllParts(t *testing.T) {
	f := frametest.Of(t, frame.InsidePage, "cluster seed=1", "until leader == 3", "settle", "put x 1", "settle")
	first := f.Newest
	for f.Step(first).Kind != view.KindRequest {
		first--
	}
	var functions []string
	for i := first; i <= f.Newest; i++ {
		for _, c := range callsOf(f.Step(i), 3) {
			functions = append(functions, c.function)
		}
	}
	story, at := strings.Join(functions, "\n"), 0
	for _, name := range []string{
		"httpKVAPI.ServeHTTP", "kvstore.Propose", "raftNode.serveChannels", "node.Ready", "wal.Save", "raftStorage.Append", "transport.Send",
		"node.Advance", "raftNode.Process", "node.Ready", "raftNode.publishEntries", "kvstore.readCommits", "node.Advance",
	} {
		next := strings.Index(story[at:], name)
		if next < 0 {
			t.Fatalf("%s is missing after this part of the story:\n%s", name, story[:at])
		}
		at += next + len(name)
	}
}

func TestMemoryStorageKeepsItsEntriesUntilTheSnapshotIsApplied(t *testing.T) {
	lines := []string{"cluster seed=1 snapshot=2 catchup=0", "until leader == 3", "settle", "isolate 1", "put x 1", "settle", "put x 2", "settle",
		"put x 3", "settle", "heal", `until node(1).stage == "apply-snapshot" within 40`}
	for _, want := range []string{"entries ", "empty"} {
		f := frametest.Of(t, frame.InsidePage, lines...)
		if got := stored(f, f.View().Node(1))[0].Text; got != want {
			t.Errorf("after %q, MemoryStorage has %q, want %q", lines[len(lines)-1], got, want)
		}
		lines = append(lines, "stage 1")
	}
}

func TestTheBoxesShowTheValuesOfTheProgram(t *testing.T) {
	led := []string{"cluster nodes=3", "settle", "campaign 1", "settle"}
	for want, lines := range map[string][]string{
		// raft has replaced 2/5 and 2/6, but MemoryStorage still has them.
		"entries 1–6":     {"isolate 1", "put a 1 via 1", "put b 2 via 1", "settle", "campaign 2", "settle", "heal", "until entry(1, 5).term == 3"},
		"snapshotIndex 5": {"put x 1", "settle", "snapshot 1"},
		"to 4 nodes":      {"change +4 +5 -2 -3 explicit", "run 2"},
	} {
		g := grid.New(120, 24)
		Draw(frametest.Of(t, frame.InsidePage, slices.Concat(led, lines)...), g.Canvas())
		if got := g.Render(grid.Plain()); !strings.Contains(got, want) {
			t.Errorf("%q is not shown:\n%s", want, got)
		}
	}
}

func TestDraw(t *testing.T) {
	for name, lines := range map[string][]string{
		"put":      {"put x 1"},
		"publish":  {"put x 1", "settle", "put x 2", "until node(3).kv[\"x\"] == \"2\" within 5"},
		"snapshot": {"snapshot 3"},
		"removed":  {"remove 3", "until !node(3).up within 40"},
		"crashed":  {"crash 3"},
		"starting": {"crash 3", "restart 3 slowly", "stage 3 2"},
	} {
		t.Run(name, func(t *testing.T) {
			f := frametest.Of(t, frame.InsidePage, append([]string{"cluster seed=1", "until leader == 3", "settle"}, lines...)...)
			frametest.Select(f, view.NodeID(3))
			frametest.Golden(t, f, map[frame.Pane]func(*frame.Frame, grid.Canvas){frame.InsidePane: Draw})
		})
	}
}

// TestASmallPaneShowsAllParts draws the view with the rows that the text of a lesson leaves to it on a small screen.
func TestASmallPaneShowsAllParts(t *testing.T) {
	f := frametest.Of(t, frame.InsidePage, "cluster seed=1", "until leader == 3", "settle", "put x 1")
	frametest.Select(f, view.NodeID(3))
	g := grid.New(80, 8)
	Draw(f, g.Canvas())
	frametest.RequireEqual(t, g)
}

func TestAConfChangeDoesNotGoThroughCommitC(t *testing.T) {
	f := frametest.Of(t, frame.InsidePage, "cluster seed=1", "until leader == 3", "settle", "add 4 learner", `until node(3).stage == "publish"`, "stage 3")
	list := callsOf(f.Step(f.At), 3)
	if !slices.ContainsFunc(list, func(c call) bool { return c.function == "node.ApplyConfChange" }) {
		t.Errorf("ApplyConfChange is missing in %v", list)
	}
	for _, c := range list {
		if strings.ContainsAny(c.places, "mK") {
			t.Errorf("%s lights commitC or the store", c.function)
		}
	}
}

func TestANarrowPaneListsTheBoxes(t *testing.T) {
	f := frametest.Of(t, frame.InsidePage, "cluster seed=1", "until leader == 3", "settle", "put x 1", "settle")
	g := grid.New(44, 20)
	Draw(f, g.Canvas())
	text := strings.Join(strings.Fields(g.Render(grid.Plain())), " ")
	for _, want := range []string{"kvstore x=1", "transport to 2 nodes", "appliedIndex 5", "WAL last 5", "MemoryStorage entries 1–5"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing in %q", want, text)
		}
	}
}
