package class

import (
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/internal/lessons"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/screen/screentest"
	"raftviz/walkthrough"
)

// openOnStage returns a program of 80 by 24 cells for a member of a class.
func openOnStage(t *testing.T, o screen.Options) *screen.openProgram {
	t.Helper()
	o.Lessons = lessons.Course()
	return &screen.openProgram{&screen.screen{screentest.Open(t, 80, 24, o.Probe)}}
}

// present returns the program of the presenter of a hall.
func present(t *testing.T, h *Hall, o screen.Options) *screen.openProgram {
	t.Helper()
	o.Role = Presenter(h)
	return openOnStage(t, o)
}

// join returns the program of a further student, who is connected.
func join(t *testing.T, h *Hall) *screen.openProgram {
	t.Helper()
	g := newGuest(h, GuestKey{}, Terminal{}, Return{})
	g.line.Store(&line{})
	h.enter(&Seat{guest: g})
	return openOnStage(t, g.firstScreen(screen.Appearance{}))
}

// followedBy returns the mode with which a screen follows another one, nil if it does not.
func followedBy(m *screen.Model) *follows {
	if p, presents := m.Role().(*presenter); presents {
		return p.following[m]
	}
	return m.Role().(*guest).following[m]
}

// openClassOfOne returns the programs of a presenter and of student 12, who follows the presenter. Without a lesson, the
// presenter shows a lab.
func openClassOfOne(t *testing.T, lesson string) (presenter, student *screen.openProgram) {
	t.Helper()
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	h := NewHall(1)
	h.Join, h.begun = "ssh -p 2222 192.168.10.20 · code 123456", 11
	var o screen.Options
	if lesson != "" {
		course := walkthrough.Own("en")
		progress, _ := walkthrough.OpenProgress("")
		o = lessons.Show(lessons.Walk{Lesson: course.Find(lesson), Course: course, Progress: progress})
	}
	presenter = present(t, h, o)
	return presenter, join(t, h)
}

// header returns the first row of the screen in a terminal of this width.
func (p *screen.openProgram) header(width int) string {
	p.Send(tea.WindowSizeMsg{Width: width, Height: 24})
	row, _, _ := strings.Cut(p.M.View(), "\n")
	return row
}

func TestABranchDoesNotHideWhoseClusterTheHeaderShows(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	shows := func(p *screen.openProgram, texts ...string) {
		t.Helper()
		for width := 130; width >= 80; width-- {
			header := p.header(width)
			if i := slices.IndexFunc(texts, func(text string) bool { return !strings.Contains(header, text) }); i >= 0 {
				t.Errorf("the header of %d columns has no %q:\n%s", width, texts[i], header)
				return
			}
		}
	}
	student.Press("a", ":until leader != 0", "enter")
	shows(student, "yours, student 12 · branch-1", "leader ★ n3", "✓")
	student.Press(":settle", "enter", ":fork a-long-name-of-a-branch", "enter", ":back 3", "enter")
	shows(student, "yours, student 12 · a-long-name", "◀ step", "leader ★ n3", "✓")
	presenter.Press("A", "enter", "A", "enter")
	shows(student, "the class sees your cluster · a-lo", "◀ step", "leader ★ n3", "✓")
	presenter.Press("q", ":fork mine", "enter")
	shows(presenter, "ssh -p 2222 192.168.10.20 · code 123456", "no leader", "✓")
}

func TestAFollowedScreenSaysWhoRunsTheNextStep(t *testing.T) {
	presenter, student := openClassOfOne(t, "")
	says := func(p *screen.openProgram, want string) {
		t.Helper()
		for _, key := range []string{" ", "P"} {
			if p.Press(key); !strings.HasSuffix(p.M.status.Note, "this is the newest step; "+want) {
				t.Errorf("the key %q says %q, want %q", key, p.M.status.Note, want)
			}
		}
	}
	says(student, "the presenter runs the next one")
	student.Press("a", "S")
	presenter.Press("A", "enter")
	says(presenter, "student 12 runs the next one")
	presenter.Press("A", "enter")
	says(join(t, presenter.role().hall), "student 12 runs the next one")
}

// role returns the role of a presenter's program.
func (p *screen.openProgram) role() *presenter { return p.M.role.(*presenter) }

func TestEveryKeyOfALessonHasAnActionOrARefusal(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	for who, m := range map[string]*screen.Model{"reader": presenter.M, "follower": student.M} {
		for _, b := range m.keys {
			if b.place == screen.onLesson && b.do == nil && b.whyNot(m) == "" {
				t.Errorf("the %s has no action for %s; add it in supplyKeys", who, b.id.Name())
			}
		}
	}
}

func TestAFollowerHasTheKeysOfALessonOnlyWhileItIsShown(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	follow := func() {
		student.Send(func() { followedBy(student.M).take(student.M, presenter.role().hall.stage.get()) })
	}
	presenter.enter("examples put")
	follow()
	student.Press("backspace")
	student.Status("", "does nothing here")
	presenter.Press("q")
	follow()
	student.Press("backspace")
	student.Status("", "this is not your cluster")
}

func TestTheMenuOfTheClassSurvivesThatTheSelectedStudentLeaves(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	student.Press("a")
	presenter.Press("A", "enter", "A", "down")
	presenter.Shows("look at the cluster of student 12")
	student.M.role.(*guest).line.Store(nil)
	presenter.Shows("show this cluster to the class")
	presenter.Press("enter")
	presenter.Shows("shown to the class")
}

func TestTheClassSeesTheBranchAtWhichThePresenterLooks(t *testing.T) {
	presenter, student := openClassOfOne(t, "")
	student.Press("a")
	student.enter("step 50")
	presenter.Press("A", "enter", "left")
	student.enter("goto 5", "crash 1")
	f := followedBy(presenter.M)
	presenter.Send(func() { f.take(presenter.M, f.stage.get()) })
	presenter.Press("A", "enter")
	if s := presenter.role().hall.stage.get(); s.At != 49 || s.reader.Len() != 51 {
		t.Errorf("the class gets step %d of a branch with %d steps, want 49 and 51", s.At, s.reader.Len())
	}
}
