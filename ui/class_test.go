package ui

import (
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/walkthrough"
)

// openOnStage returns a program of 80 by 24 cells that others can follow on a stage.
func openOnStage(t *testing.T, o Options, on *published[*stage]) *openProgram {
	t.Helper()
	m, err := o.open()
	if err != nil {
		t.Fatal(err)
	}
	s := &screens{open: []*Model{m}, quit: func() {}, stage: on}
	t.Cleanup(func() {
		for _, m := range s.open {
			_ = m.close()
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
	presenter = openOnStage(t, o, &h.stage)
	seat := &Seat{guest: &guest{hall: h}}
	seat.guest.line.Store(&line{})
	h.enter(seat)
	return presenter, openOnStage(t, Options{guest: seat.guest, follow: &h.stage}, &seat.stage)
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
	h := presenter.m.hall
	says(openOnStage(t, Options{guest: &guest{hall: h}, follow: &h.stage}, nil), "student 12 runs the next one")
}
