package pictures

import (
	"path/filepath"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

const lessonWithFewViews = "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 1\n+++\n" +
	"## No view\nText.\n```raft\nsettle\ncampaign 1\nready 1\n---\n```\n" +
	"## A view for the question\n```question view=kv\nWell?\n- yes :: true\n- no :: false\n```\n```raft\nnote asked\n---\nsettle\n```\n" +
	"## A ring\nText.\n```raft view=ring\nput x 1\n```\n" +
	"## No view again\nText.\n```raft\nsettle\n```\n" +
	"## Logs\nText.\n```raft view=logs zoom\nput y 1\n```\n"

type chosenView struct {
	page       frame.Page
	ring, zoom bool
}

func viewOf(m *screen.Model) chosenView {
	f := m.Frame()
	return chosenView{f.Page, f.Ring && f.Page == frame.ClusterPage, f.Zoom != frame.NoPane}
}

// openWalk returns a screen that starts with the ring, as that of a user does.
func openWalk(t *testing.T, w lessons.Walk, firstView string) (d *screentest.Driver[*screen.Model], goTo func(lessonstate.Position)) {
	w.Progress, _ = walkthrough.OpenProgress("")
	o, walkTo := lessons.Drive(w)
	o.NoMotion, o.StartsWithRing, o.View = true, true, firstView
	d = screentest.Open(t, 80, 24, withTools(o).Probe)
	return d, func(p lessonstate.Position) { d.Send(func() { walkTo(d.M, p) }) }
}

func TestTheReaderThePresenterAndTheHandoutHaveTheSamePictures(t *testing.T) {
	l := parse(t, lessonWithFewViews)
	reader, moveReader := openWalk(t, lessons.Walk{Lesson: l}, "")
	presenter, movePresenter := openWalk(t, lessons.Walk{Lesson: l, Presents: walkthrough.Present(filepath.Join(t.TempDir(), "notes"))}, "")
	reader.Shows("HardState")
	presenter.Shows("HardState")
	headless, err := Picture{Width: 80, Height: 24}.startLesson(l) // the check and the handout use it
	if err != nil {
		t.Fatal(err)
	}
	defer headless.Close()
	row, ring := chosenView{page: frame.ClusterPage}, chosenView{page: frame.ClusterPage, ring: true}
	for _, tt := range []struct {
		step int
		ran  bool
		want chosenView
	}{
		{0, true, row}, {1, false, chosenView{page: frame.KeyValuePage}}, {1, true, row}, {3, true, ring},
		{4, true, chosenView{page: frame.LogsPage, zoom: true}}, {3, true, ring}, {0, true, row},
	} {
		at := lessonstate.Position{Step: tt.step, Ran: tt.ran}
		moveReader(at)
		movePresenter(at)
		headless.goTo(headless.Model, at)
		for name, m := range map[string]*screen.Model{"reader": reader.M, "presenter": presenter.M, "handout": headless.Model} {
			if got := viewOf(m); got != tt.want {
				t.Errorf("%+v: the %s has %+v, want %+v", at, name, got, tt.want)
			}
		}
	}
}

func TestAReadersOwnViewStaysUntilTheLessonHasAnother(t *testing.T) {
	d, goTo := openWalk(t, lessons.Walk{Lesson: parse(t, lessonWithFewViews)}, "disk")
	if got := viewOf(d.M); got.page != frame.DiskPage {
		t.Errorf("with --view disk, the lesson begins with %+v", got)
	}
	goTo(lessonstate.Position{Step: 2, Ran: true})
	d.Press("4")
	if goTo(lessonstate.Position{Step: 3, Ran: true}); viewOf(d.M).page != frame.SpaceTimePage {
		t.Errorf("a step without a view shows %+v", viewOf(d.M))
	}
}
