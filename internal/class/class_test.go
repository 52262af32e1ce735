package class

import (
	"cmp"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/tools"
	"raftviz/walkthrough"
)

// program has the screens of a member of a class.
type program struct {
	*screentest.Driver[*screen.Model]
}

// openOnStage returns a program of 80 by 24 cells for a member of a class.
func openOnStage(t *testing.T, o screen.Options) *program {
	t.Helper()
	o.Lessons, o.Tools = cmp.Or(o.Lessons, lessons.Course()), tools.All
	return &program{screentest.Open(t, 80, 24, o.Probe)}
}

// present returns the program of the presenter of a hall.
func present(t *testing.T, h *Hall, o screen.Options) *program {
	t.Helper()
	o.Role = Presenter(h)
	return openOnStage(t, o)
}

// join returns the program of a further student, who is connected.
func join(t *testing.T, h *Hall) *program {
	t.Helper()
	g := newGuest(h, GuestKey{}, Terminal{}, Return{})
	g.line.Store(&line{})
	seat := &Seat{guest: g}
	h.enter(seat)
	return openOnStage(t, seat.beginAccount(screen.Appearance{}))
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
func openClassOfOne(t *testing.T, lesson string) (presenter, student *program) {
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
func (p *program) header(width int) string {
	p.Send(tea.WindowSizeMsg{Width: width, Height: 24})
	row, _, _ := strings.Cut(p.M.View(), "\n")
	return row
}

func TestABranchDoesNotHideWhoseClusterTheHeaderShows(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	shows := func(p *program, first string, texts ...string) {
		t.Helper()
		for width := 130; width >= 80; width-- {
			if header := p.header(width); !strings.Contains(header, first) || !strings.Contains(header, " step ") {
				t.Fatalf("the first row of %d columns has no %q, or no step:\n%s", width, first, header)
			}
			p.Shows(texts...)
		}
	}
	student.Press("a", ":until leader != 0", "enter", "3") // in view 1, the boxes have the leader
	shows(student, "yours, student 12 · branch-1", "n3 ★ leader", "✓")
	student.Press(":settle", "enter", ":fork a-long-name-of-a-branch", "enter", ":back 3", "enter")
	shows(student, "yours, student 12 · a-long-name", "◀ step", "n3 ★ leader", "✓")
	presenter.Press("A", "enter", "A", "enter")
	shows(student, "the class sees your cluster · a-lo", "◀ step", "n3 ★ leader", "✓")
	presenter.Press("q", ":fork mine", "enter", "3")
	shows(presenter, "ssh -p 2222 192.168.10.20 · code 123456", "no leader")
}

func TestThePresentersHeaderHasTheAddressAndTheLeader(t *testing.T) {
	for _, width := range []int{80, 110} {
		h := NewHall(1)
		h.Join = "ssh -p 2222 192.168.100.100 · code 123456"
		p := present(t, h, screen.Options{Commands: []string{"cluster seed=1", "until leader != 0", "settle"}})
		p.Resize(width, 24)
		p.Shows(h.Join, "n3 ★")
		p.Press("3") // a view without the boxes
		p.Shows(h.Join, "leader ★ n3")
		p.Press("{")
		p.Shows(h.Join, "◀ step 0", "no leader")
	}
}

func TestAFollowedScreenSaysWhoRunsTheNextStep(t *testing.T) {
	presenter, student := openClassOfOne(t, "")
	says := func(p *program, want string) {
		t.Helper()
		for _, key := range []string{" ", "P"} {
			if p.Press(key); !strings.HasSuffix(p.M.Status.Current().Note, "this is the newest step; "+want) {
				t.Errorf("the key %q says %q, want %q", key, p.M.Status.Current().Note, want)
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
func (p *program) role() *presenter { return p.M.Role().(*presenter) }

func TestEveryKeyOfALessonHasAnActionOrARefusal(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	for who, p := range map[string]*program{"reader": presenter, "follower": student} {
		for _, name := range p.UnsuppliedKeys() {
			t.Errorf("the %s has no action for %s; add it in supplyKeys", who, name)
		}
	}
}

func TestAFollowerHasTheKeysOfALessonOnlyWhileItIsShown(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	follow := func() {
		student.Send(func() { followedBy(student.M).take(student.M, presenter.role().hall.stage.get()) })
	}
	presenter.Enter("examples put")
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
	student.M.Role().(*guest).line.Store(nil)
	presenter.Shows("show this cluster to the class")
	presenter.Press("enter")
	presenter.Shows("shown to the class")
}

func TestTheClassSeesTheBranchAtWhichThePresenterLooks(t *testing.T) {
	presenter, student := openClassOfOne(t, "")
	student.Press("a")
	student.Enter("step 50")
	presenter.Press("A", "enter", "left")
	student.Enter("goto 5", "crash 1")
	f := followedBy(presenter.M)
	presenter.Send(func() { f.take(presenter.M, f.stage.get()) })
	presenter.Press("A", "enter")
	if s := presenter.role().hall.stage.get(); s.At != 49 || s.reader.Len() != 51 {
		t.Errorf("the class gets step %d of a branch with %d steps, want 49 and 51", s.At, s.reader.Len())
	}
}

func TestARoleForgetsAFollowerThatHasClosed(t *testing.T) {
	presenter, student := openClassOfOne(t, "")
	student.Press("a")
	presenter.Press("A", "enter")
	following := presenter.role().following
	if following[presenter.M] == nil {
		t.Fatalf("the presenter does not follow the student:\n%s", presenter.M.View())
	}
	presenter.Press("q")
	if len(following) > 0 {
		t.Error("the presenter's role keeps the screen that has closed")
	}
}

func TestAStudentsNoteEndsWithThePresentersStep(t *testing.T) {
	for _, leave := range []string{"L down enter", ":examples enter enter"} {
		presenter, student := openClassOfOne(t, "election")
		follow := func() {
			student.Send(func() { followedBy(student.M).take(student.M, presenter.role().hall.stage.get()) })
		}
		student.Send(func() { student.M.Status.ShowNote("you chose answer 1") })
		presenter.Press("3")
		follow()
		student.Shows("you chose answer 1")
		presenter.Press(strings.Fields(leave)...)
		follow()
		student.Lacks("you chose answer 1")
	}
}
