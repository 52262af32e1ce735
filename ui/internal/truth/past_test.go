package truth

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/scene"
)

// This file compares an earlier step of a run with the end of a run that has stopped there.

// runWithLosses returns a seeded run that ends with commands which remove parts of the files.
func runWithLosses(seed int) *run {
	g := &generator{Rand: rand.New(rand.NewPCG(uint64(seed), 38)), run: generate(seed)}
	g.commands("violate no-fsync")
	for range 8 {
		g.commands("put $key $value;settle;" + pick(g,
			"crash $node power;restart $down", "crash $node;restart $down slowly", "crash $node;wipe $down;restart $down",
			"snapshot $node", "stop $node;restart $down", "obey no-fsync", "violate no-fsync"))
	}
	return g.run
}

func TestTheFilesOfEachStepAreThoseThatTheNodeHadThen(t *testing.T) {
	labtest.RealFiles(t)
	defer disk.SetSegmentBytes(wal.SegmentSizeBytes)
	disk.SetSegmentBytes(512) // so that each run fills some
	for seed := 1; seed <= labtest.Size(2, 25); seed++ {
		long, short := runWithLosses(seed), session.New("")
		short.Watch(func(step int) error {
			for _, n := range short.Lab().View().Nodes {
				if acted := short.Lab().Step(step).Node; n.ID == acted || int(n.ID) == 1+step%view.MaxNodes {
					compareFiles(t, long, short, n.ID)
				}
			}
			return nil
		})
		for _, l := range long.lines {
			_, _ = doLine(short, l.text) // it can fail in the same way as in the run
		}
		if short.Lab().Len() != long.lab.Len() {
			t.Errorf("%s: the replay has %d steps, want %d", long.name, short.Lab().Len(), long.lab.Len())
		}
		_, _ = long.session.Close(), short.Close()
	}
}

// compareFiles compares the present files of a node in the short run with those of the same step in the long one.
func compareFiles(t *testing.T, long *run, short *session.Session, id view.NodeID) {
	f := &frame.Frame{Selected: id, At: short.Lab().Len() - 1}
	frametest.ReadFiles(f, long.lab)
	want, err := act.ListFiles(short.Lab().Sim, id, short.Lab().Len()-1)
	if err != nil || !reflect.DeepEqual(f.Disk.Listing, want) {
		t.Fatalf("%s, step %d: the files of %v are\n%+v (%v), want\n%+v (%v)", long.name, f.At, id, f.Disk.Listing, f.Disk.Err, want, err)
	}
}

// looksAhead has the panes that show on purpose that the run goes on: space-time draws the later steps below a line, and
// the others say that the step is past, or leave room for the number of the newest one. They are compared in a frame that
// does not know the newest step, but has all other data of the long run.
var looksAhead = []frame.Pane{frame.SpaceTimePane, frame.StoresPane, frame.OperationsPane, frame.EventsPane}

// shownFrame returns the frame of a view at the step that a session shows.
func shownFrame(s *session.Session, page frame.Page, id view.NodeID) *frame.Frame {
	f := frametest.Showing(s, page)
	frametest.Select(f, id)
	if page == frame.DiskPage {
		frametest.ReadFiles(f, s.Lab())
	}
	return f
}

// panesOf returns the text of each pane. It draws a copy of the frame.
func panesOf(f frame.Frame, size [2]int) (texts [frame.Panes]string) {
	f.Texts, f.Memo = nil, nil
	rows := rowsOf(drawInto(&f, size[0], size[1]))
	for pane, r := range scene.Layout(&f, size[0], size[1]).Panes {
		for _, row := range rows[r.Y : r.Y+r.H] {
			texts[pane] += string(row[r.X:r.X+r.W]) + "\n"
		}
	}
	return texts
}

// comparePanes compares a view at a step of the long run with the view at the end of the short one.
func comparePanes(t *testing.T, name string, long, short *frame.Frame, size [2]int) {
	short.Commands = long.Commands // its last command is "first 5 settle" instead of "settle"
	got, want := panesOf(*long, size), panesOf(*short, size)
	long.Newest = long.At
	gotAtEnd := panesOf(*long, size)
	for pane := range frame.Pane(frame.Panes) {
		if slices.Contains(looksAhead, pane) {
			got[pane] = gotAtEnd[pane]
		}
		if got[pane] != want[pane] && pane != frame.TimelinePane {
			t.Fatalf("%s, step %d, view %v: the pane %v is\n%s\nwant\n%s", name, long.At, long.Page, pane, got[pane], want[pane])
		}
	}
}

func TestEachViewShowsAnEarlierStepAsItWas(t *testing.T) {
	for seed := 1; seed <= labtest.Size(2, 60); seed++ {
		r, random := generate(seed), rand.New(rand.NewPCG(uint64(seed), 0))
		for _, size := range frametest.Screens {
			at := random.IntN(r.lab.Len())
			m := &moment{run: r, at: at, v: &r.lab.Step(at).View, results: map[string]any{}}
			if _, err := r.session.Do(fmt.Sprint("goto ", at)); err != nil {
				t.Fatal(err)
			}
			id := m.nodesOfPanes()[0]
			for page := range frame.Pages {
				comparePanes(t, r.name, shownFrame(r.session, page, id), shownFrame(m.still(), page, id), size)
			}
			m.close()
		}
		_ = r.session.Close()
	}
}
