package entrytable

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// frameAfter returns the frame of n1, which has won an election before the commands.
func frameAfter(t *testing.T, settings, commands string) *frame.Frame {
	f := frametest.Of(t, frame.ReadyPage, labtest.Lines("cluster "+settings+";settle;campaign 1;settle;"+commands)...)
	frametest.Select(f, 1)
	return f
}

func TestPictures(t *testing.T) {
	const deposed = "isolate 1;put a 1 via 1;put a 2 via 1;put a 3 via 1;campaign 2;settle;"
	const received = deposed + "snapshot 2;heal;until node(1).unstableSnapshot == 5"
	tests := map[string]struct{ settings, commands string }{
		"proposed":          {"", "put x 1"},
		"appended":          {"", "put x 1;stage 1 2"},
		"published":         {"", "put x 1;until node(1).applied == 5"},
		"conflict":          {"", deposed + "heal;until node(1).last == 5;stage 1"},
		"received snapshot": {"catchup=0", received},
		"saved snapshot":    {"catchup=0", received + ";stage 1"},
		"crashed":           {"", "put x 1;settle;put y 2;crash 1"},
		"async":             {"raft=3.7 async=true", "put x 1;until node(1).storageLast == 5"},
		"stale response":    {"raft=3.7", "campaign 2;settle;put x 1;ready 2;deliver 2->1;stage 1;campaign 1;ready 1"},
		"long log":          {"catchup=20", strings.Repeat("put x 1;", 100) + "settle;snapshot 1" + strings.Repeat(";put y 2", 30)},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			f, g := frameAfter(t, tt.settings, tt.commands), grid.New(80, 7)
			Draw(f, g.Canvas())
			frametest.RequireEqual(t, g)
		})
	}
}

// n1 has the entries 1 to 4, which are committed, and 5 to 7, which are not. It receives a snapshot of another term.
func TestASnapshotReplacesOnlyEntriesThatAreKnownToDiffer(t *testing.T) {
	const deposed = "isolate 1;put a 1 via 1;put a 2 via 1;put a 3 via 1;campaign 2;settle;"
	const receive = "snapshot 2;heal;until node(1).unstableSnapshot != 0"
	tests := map[string]struct {
		commands string
		want     []cellKind
	}{
		"at index 5": {deposed + receive, []cellKind{committed, replaced, replaced, replaced}},
		// n1 cannot see whether the snapshot contains its entry 5.
		"at index 6": {deposed + "put b 1 via 2;settle;" + receive, []cellKind{committed, uncommitted, replaced, replaced}},
	}
	for name, tt := range tests {
		n := nodeOf(frameAfter(t, "catchup=0", tt.commands).View().Node(1))
		for i, want := range tt.want {
			index := uint64(4 + i)
			if wal, storage := n.inWAL(index).kind, n.inStorage(index).kind; wal != want || storage != want {
				t.Errorf("%s: entry %d has the kind %d in the WAL and %d in MemoryStorage, want %d", name, index, wal, storage, want)
			}
		}
	}
}

func TestANodeWithoutABacklogHasUnknownPlaces(t *testing.T) {
	f, g := frameAfter(t, "", "put x 1"), grid.New(80, 7)
	step, n := *f.Step(f.At), *f.View().Node(1)
	n.Backlog, step.Nodes = nil, []*view.Node{&n}
	f.Step = func(int) *view.Step { return &step }
	Draw(f, g.Canvas())
	if got := g.Render(grid.Plain()); !strings.Contains(got, "unknown") || strings.Contains(got, "unstable") {
		t.Errorf("the picture does not say that the places are unknown:\n%s", got)
	}
}

// n3 has applied 5, but has only commit index 4 on its disk, when a snapshot replaces its log.
func TestAnAppliedEntryStaysFilledWhileASnapshotWaits(t *testing.T) {
	const commands = "put x 1;settle;isolate 3;put a 1;put b 2;settle;snapshot 1;heal;until node(3).unstableSnapshot != 0"
	n := nodeOf(frameAfter(t, "catchup=0", commands).View().Node(3))
	if kind := n.inWAL(5).kind; kind != committed || n.wal.Commit != 4 {
		t.Errorf("the entry has the kind %d, and the disk has the commit index %d", kind, n.wal.Commit)
	}
}

func TestANarrowPictureKeepsTheNewestColumns(t *testing.T) {
	commands := strings.Repeat("put x 1;", 100) + "settle;snapshot 1" + strings.Repeat(";put y 2", 30)
	f, g := frameAfter(t, "catchup=20", commands), grid.New(36, 7)
	Draw(f, g.Canvas())
	if got := g.Render(grid.Plain()); !strings.Contains(got, "unstable      …") || !strings.Contains(got, "[105-134]") {
		t.Errorf("the picture lacks the sign for its oldest columns, or the newest entries:\n%s", got)
	}
}
