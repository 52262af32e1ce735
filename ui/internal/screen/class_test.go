package screen

import (
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/walkthrough"
)

// openOnStage returns a program of 80 by 24 cells for a member of a class.
func openOnStage(t *testing.T, o Options) *openProgram {
	t.Helper()
	m, err := o.Open()
	if err != nil {
		t.Fatal(err)
	}
	s := &Screens{open: []*Model{m}, quit: func() {}}
	t.Cleanup(func() {
		for _, m := range s.open {
			_ = m.Close()
		}
	})
	p := &openProgram{&screen{t, m}, s}
	p.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	return p
}

// openClassOfOne returns the programs of a presenter and of student 12, who follows the presenter. Without a lesson, the
// presenter shows a lab.
func openClassOfOne(t *testing.T, lesson string) (presenter, student *openProgram) {
	t.Helper()
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	h := NewHall(1)
	h.Join, h.begun = "ssh -p 2222 192.168.10.20 · code 123456", 11
	o := Options{Hall: h}
	if lesson != "" {
		course := walkthrough.Own("en")
		progress, _ := walkthrough.OpenProgress("")
		o.Walk = &Walk{Lesson: course.Find(lesson), Course: course, Progress: progress}
	}
	presenter = openOnStage(t, o)
	seat := &Seat{guest: &guest{hall: h}}
	seat.guest.line.Store(&line{})
	h.enter(seat)
	return presenter, openOnStage(t, Options{Role: seat.guest, follow: seat.guest.followPresenter()})
}

// header returns the first row of the screen in a terminal of this width.
func (p *openProgram) header(width int) string {
	p.send(tea.WindowSizeMsg{Width: width, Height: 24})
	row, _, _ := strings.Cut(p.m.View(), "\n")
	return row
}

func TestABranchDoesNotHideWhoseClusterTheHeaderShows(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	shows := func(p *openProgram, texts ...string) {
		t.Helper()
		for width := 130; width >= 80; width-- {
			header := p.header(width)
			if i := slices.IndexFunc(texts, func(text string) bool { return !strings.Contains(header, text) }); i >= 0 {
				t.Errorf("the header of %d columns has no %q:\n%s", width, texts[i], header)
				return
			}
		}
	}
	student.press("a", ":until leader != 0", "enter")
	shows(student, "yours, student 12 · branch-1", "leader ★ n3", "✓")
	student.press(":settle", "enter", ":fork a-long-name-of-a-branch", "enter", ":back 3", "enter")
	shows(student, "yours, student 12 · a-long-name", "◀ step", "leader ★ n3", "✓")
	presenter.press("A", "enter", "A", "enter")
	shows(student, "the class sees your cluster · a-lo", "◀ step", "leader ★ n3", "✓")
	presenter.press("q", ":fork mine", "enter")
	shows(presenter, "ssh -p 2222 192.168.10.20 · code 123456", "no leader", "✓")
}

func TestAFollowedScreenSaysWhoRunsTheNextStep(t *testing.T) {
	presenter, student := openClassOfOne(t, "")
	says := func(p *openProgram, want string) {
		t.Helper()
		for _, key := range []string{" ", "P"} {
			if p.press(key); !strings.HasSuffix(p.m.status.Note, "this is the newest step; "+want) {
				t.Errorf("the key %q says %q, want %q", key, p.m.status.Note, want)
			}
		}
	}
	says(student, "the presenter runs the next one")
	student.press("a", "S")
	presenter.press("A", "enter")
	says(presenter, "student 12 runs the next one")
	presenter.press("A", "enter")
	g := &guest{hall: presenter.role().hall}
	says(openOnStage(t, Options{Role: g, follow: g.followPresenter()}), "student 12 runs the next one")
}

// role returns the role of a presenter's program.
func (p *openProgram) role() *presenter { return p.m.role.(*presenter) }

func TestEveryKeyOfALessonHasAnActionOrARefusal(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	for who, m := range map[string]*Model{"reader": presenter.m, "follower": student.m} {
		for _, b := range m.keys {
			if b.place == onLesson && b.do == nil && b.whyNot(m) == "" {
				t.Errorf("the %s has no action for %s; add it in supplyKeys", who, b.id.Name())
			}
		}
	}
}

func TestAFollowerHasTheKeysOfALessonOnlyWhileItIsShown(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	follow := func() {
		student.send(func() { followedBy(student.m).take(student.m, presenter.role().hall.stage.get()) })
	}
	presenter.enter("examples put")
	follow()
	student.press("backspace")
	student.status("", "does nothing here")
	presenter.press("q")
	follow()
	student.press("backspace")
	student.status("", "this is not your cluster")
}

func TestTheMenuOfTheClassSurvivesThatTheSelectedStudentLeaves(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	student.press("a")
	presenter.press("A", "enter", "A", "down")
	presenter.shows("look at the cluster of student 12")
	student.m.role.(*guest).line.Store(nil)
	presenter.shows("show this cluster to the class")
	presenter.press("enter")
	presenter.shows("shown to the class")
}

func TestTheClassSeesTheBranchAtWhichThePresenterLooks(t *testing.T) {
	presenter, student := openClassOfOne(t, "")
	student.press("a")
	student.enter("step 50")
	presenter.press("A", "enter", "left")
	student.enter("goto 5", "crash 1")
	f := followedBy(presenter.m)
	presenter.send(func() { f.take(presenter.m, f.stage.get()) })
	presenter.press("A", "enter")
	if s := presenter.role().hall.stage.get(); s.at != 49 || s.reader.Len() != 51 {
		t.Errorf("the class gets step %d of a branch with %d steps, want 49 and 51", s.at, s.reader.Len())
	}
}
