package disk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	files "raftviz/cluster/disk"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/disk"
	"raftviz/ui/lang"
)

var panes = map[frame.Pane]func(*frame.Frame, grid.Canvas){
	frame.FilesPane:    disk.Draw,
	frame.RecoveryPane: disk.DrawRecovery,
}

// draw draws the panes of the view on a screen of w by h.
func draw(f *frame.Frame, w, h int) *grid.Grid { return frametest.Panes(f, w, h, panes) }

// check compares the view with its golden files.
func check(t *testing.T, f *frame.Frame) {
	t.Helper()
	frametest.Golden(t, f, panes)
}

// started makes a cluster that n1 leads. Its nodes often take snapshots.
var started = []string{"cluster seed=1 snapshot=4 catchup=2", "settle", "campaign 1", "settle"}

// with returns the commands of started and more commands.
func with(lines ...string) []string { return append(started[:len(started):len(started)], lines...) }

func TestABufferedHardState(t *testing.T) {
	check(t, frametest.Files(t, 2, "cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle"))
}

// TestDataInMemoryIsLost has a vote and entries that are not in the files yet.
func TestDataInMemoryIsLost(t *testing.T) {
	check(t, frametest.Files(t, 2, "cluster seed=1", "settle", "campaign 1", "ready 1", "deliver 1->2"))
	f := frametest.Files(t, 1, with("put x 1", "put y 1")...)
	if got := draw(f, 200, 60).Render(grid.Plain()); !strings.Contains(got, "✗ lost: entries 2/5 to 2/6") {
		t.Errorf("the lost entries are not shown:\n%s", got)
	}
}

func TestACommitIndexThatIsOnlyInMemoryIsLost(t *testing.T) {
	f := frametest.Files(t, 1, with("put x 1", "until node(1).commit == 5")...)
	if got := draw(f, 200, 60).Render(grid.Plain()); !strings.Contains(got, "✗ lost: the commit index 5, which raft learns again") {
		t.Errorf("the lost commit index is not shown:\n%s", got)
	}
}

func TestWithoutFsync(t *testing.T) {
	check(t, frametest.Files(t, 1, with("put x 1", "settle", "violate no-fsync on 1", "put y 1", "settle", "put z 1", "settle", "put x 2", "settle", "put x 3", "settle")...))
}

func TestAfterSnapshotAndCompaction(t *testing.T) {
	check(t, frametest.Files(t, 3, with("put x 1", "settle", "put y 1", "settle", "put z 1", "settle", "put x 2", "settle", "put x 3", "settle", "put x 4", "settle", "put x 5", "settle")...))
}

func TestACrashedNode(t *testing.T) {
	check(t, frametest.Files(t, 2, with("put x 1", "settle", "crash 2")...))
}

func TestThePast(t *testing.T) {
	check(t, frametest.Files(t, 2, with("put x 1", "settle", "put y 语言", "settle", "back 40")...))
}

func TestRuleThatTheNextRestartBreaksIsShown(t *testing.T) {
	f := frametest.Files(t, 1, with("put x 1", "settle", "violate load-newest-snapshot on 1", "crash 1")...)
	if got := draw(f, 200, 60).Render(grid.Plain()); !strings.Contains(got, "n1 has the fault load-newest-snapshot") {
		t.Errorf("the rule that the restart breaks is not shown:\n%s", got)
	}
}

// damaged returns the listing of files from which a restart fails.
func damaged(t *testing.T) *files.Listing {
	t.Helper()
	d, err := files.Open("", files.Contents{Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Close() })
	f, err := d.Create(1)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	entries := []raftpb.Entry{{Term: 1, Index: 1}, {Term: 1, Index: 2}, {Term: 1, Index: 4}}
	if _, err := f.Save(raftpb.HardState{Term: 1, Commit: 1}, entries); err != nil {
		t.Fatal(err)
	}
	taken, err := f.Take()
	if err != nil {
		t.Fatal(err)
	}
	l, err := taken.List()
	if err != nil || l.Killed.Err == nil {
		t.Fatalf("a restart can read the files: %v, %v", l, err)
	}
	return l
}

func TestDamagedFiles(t *testing.T) {
	f := frametest.Files(t, 1, "cluster seed=1", "settle")
	f.Disk.Listing = damaged(t)
	check(t, f)
}

func TestFilesThatAreBeingRead(t *testing.T) {
	f := frametest.Files(t, 1, "cluster seed=1", "settle")
	f.Disk = nil
	check(t, f)
}

// TestRecordsAndFilesCanBeSelected also checks that the selected row is visible.
func TestRecordsAndFilesCanBeSelected(t *testing.T) {
	f := frametest.Files(t, 1, with("put x 1", "settle", "put y 1", "settle")...)
	draw(f, 120, 40)
	l := f.Disk.Listing
	if got := len(frametest.Items(f, frame.Record)); got != len(l.Records) {
		t.Errorf("%d of %d records can be selected", got, len(l.Records))
	}
	if got, want := len(frametest.Items(f, frame.File)), len(l.Snapshots)+len(l.Segments); got != want || want < 2 {
		t.Errorf("%d of %d files can be selected", got, want)
	}
	for _, s := range slices.Clone(f.HitAreas) {
		f.Cursors[frame.FilesPane] = s.Item
		rows := strings.Split(draw(f, 80, 24).Render(grid.Plain()), "\n")
		at := slices.IndexFunc(rows, func(line string) bool { return strings.HasPrefix(line, "  ▸") })
		if at < 0 || !strings.Contains(rows[at], s.Item.Name) || s.Item.Number > 0 && !strings.Contains(rows[at][:9], fmt.Sprint(s.Item.Number)) {
			t.Fatalf("%+v is selected, but the row that is marked as selected is %d in\n%s", s.Item, at, strings.Join(rows, "\n"))
		}
	}
}

// BenchmarkDraw draws each pane with a WAL of 10,000 records. A third of them are not fsynced.
func BenchmarkDraw(b *testing.B) {
	f := frametest.Files(b, 1, "cluster seed=1", "settle")
	l := &files.Listing{Snapshots: f.Disk.Listing.Snapshots}
	for i := range 10_000 {
		if i%1000 == 0 {
			l.Segments = append(l.Segments, files.Segment{Name: fmt.Sprintf("%016x-%016x.wal", i/1000, i), Bytes: 1 << 20, Used: 1 << 19, First: i})
		}
		r := files.Record{Kind: "entry", Term: 2, Index: uint64(i), Text: say.New("2/%d put x=1", i), Bytes: 60, Used: i > 5000}
		if i >= 6666 {
			r.Where = files.HandedOver
		}
		l.Records = append(l.Records, r)
	}
	l.Killed = files.Left{Hard: raftpb.HardState{Term: 2}, First: raftlog.Position{Term: 2, Index: 1}, Last: raftlog.Position{Term: 2, Index: 9999}, Records: 10_000}
	l.PowerLost = l.Killed
	l.PowerLost.Records = 6666
	f.Disk.Listing = l
	g := grid.New(200, 60)
	at := frame.Compute(frame.Screen{W: 200, H: 60, Nodes: 3, Page: frame.DiskPage})
	for p, draw := range panes {
		b.Run(p.String(), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				f.HitAreas = f.HitAreas[:0]
				draw(f, g.Canvas().Sub(at.Panes[p]))
			}
		})
	}
}

func TestInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	unread := frametest.Files(t, 1, "cluster seed=1", "settle")
	unread.Disk = nil
	broken := frametest.Files(t, 1, "cluster seed=1", "settle")
	broken.Disk.Listing = damaged(t)
	missing := frametest.Files(t, 1, with("add 4", "settle", "back 40")...)
	frametest.Select(missing, 4)
	snapshots := with("put x 1", "settle", "put y 1", "settle", "put z 1", "settle", "put x 2", "settle", "put x 3", "settle", "put x 4", "settle")
	for _, f := range []*frame.Frame{
		unread, broken, missing,
		frametest.Files(t, 3, snapshots...),
		frametest.Files(t, 1, with("put x 1", "settle", "violate no-fsync on 1", "put y 1", "settle", "put x 2", "settle", "put x 3", "settle")...),
		frametest.Files(t, 2, with("put x 1", "settle", "crash 2")...),
		frametest.Files(t, 1, with("violate load-newest-snapshot on 1", "crash 1")...),
		frametest.Files(t, 2, "cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle"),
	} {
		for _, size := range frametest.Screens {
			frametest.OnlyTerms(t, draw(f, size[0], size[1]).Render(grid.Plain()), "CRC", "slice", "bounds", "out", "range")
		}
	}
	frametest.RequireEqual(t, draw(frametest.Files(t, 3, snapshots...), 120, 40))
}

func TestFilesThatCannotBeKnownAreNotShown(t *testing.T) {
	f := frametest.Files(t, 1, with("put x 1", "settle", "back 20")...)
	f.Disk.Listing, f.Disk.Err = nil, files.ErrGone
	got := draw(f, 200, 60).Render(grid.Plain())
	if !strings.Contains(got, "are not known any more") || strings.Contains(got, "recovers") || strings.Contains(got, "cannot be read") {
		t.Errorf("want only that the files are not known:\n%s", got)
	}
}

func TestOnlyANodeThatIsDownIsCalledSo(t *testing.T) {
	for want, lines := range map[string][]string{
		"n3 was removed; a restart (:restart 3) recovers": with("remove 3", "until !node(3).up within 40"),
		"n3 is starting, and recovers":                    with("crash 3", "restart 3 slowly"),
	} {
		if got := draw(frametest.Files(t, 3, lines...), 200, 60).Render(grid.Plain()); !strings.Contains(got, want) {
			t.Errorf("%q is not shown:\n%s", want, got)
		}
	}
}

func TestANarrowPaneKeepsTheContentOfTheRecords(t *testing.T) {
	g := grid.New(44, 22)
	disk.Draw(frametest.Files(t, 1, with("put x 1", "settle", "put y 2", "settle")...), g.Canvas())
	frametest.RequireEqual(t, g)
}

func TestTheCacheKeepsTheContentOfARecordForEachWidth(t *testing.T) {
	cached := frametest.Files(t, 1, "settle", "campaign 1", "settle", "change +4 +5 -3", "settle")
	plain := *cached
	plain.Memo = nil
	for _, width := range []int{200, 40, 80} {
		if got, want := draw(cached, width, 40).Render(grid.Plain()), draw(&plain, width, 40).Render(grid.Plain()); got != want {
			t.Errorf("%d columns have\n%s\nwithout the cache, they have\n%s", width, got, want)
		}
	}
}
