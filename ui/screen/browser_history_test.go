package screen

import (
	"strings"
	"testing"

	"raftviz/ui/internal/link"
)

// visit goes to a place as the browser's Back does, and reports whether the screen has followed.
func (p *openProgram) visit(to visiblePlace) (followed bool) {
	fragment := ""
	if to.link != (link.Link{}) {
		fragment = to.link.String()
	}
	p.Send(func() {
		p.M.Overlay = nil
		followed = visit(p.M, &to.placeID, fragment)
	})
	return followed
}

func TestBackReturnsToTheScreenBefore(t *testing.T) {
	p := openAtHome(t, 120, 40)
	home := placeOf(p.M)
	p.Enter("walk election")
	p.Press(" ", " ", " ")
	lesson := placeOf(p.M)
	p.Enter("examples put")
	example := placeOf(p.M)
	if !isSettled(p.M) || example.title != "A write, stage by stage" || lesson.link.String() != "v=3&lesson=election&step=2" {
		t.Fatalf("the places are %+v and %+v", lesson, example)
	}
	for _, want := range []visiblePlace{lesson, home} {
		if !p.visit(want) || placeOf(p.M) != want {
			t.Errorf("got %+v, want %+v", placeOf(p.M), want)
		}
	}
	if !p.visit(lesson) || placeOf(p.M).link != lesson.link { // its screen is closed
		t.Errorf("forward leads to %+v, want %+v", placeOf(p.M), lesson)
	}
}

func TestBackLosesNoWork(t *testing.T) {
	p := openAtHome(t, 120, 40)
	home := placeOf(p.M)
	p.Enter("walk election")
	lesson := placeOf(p.M)
	p.Enter("examples put", "put y 2")
	work := p.M
	if p.visit(lesson) || p.M != work {
		t.Error("the work is closed without a question")
	}
	p.Shows("leave without saving?")
	if !p.visit(home) || p.M != work {
		t.Error("the home screen has closed the work")
	}
	p.Shows("Back to the example")
}

func TestBackKeepsTheMovesOfATask(t *testing.T) {
	p := openAtHome(t, 120, 40)
	home := placeOf(p.M)
	p.Enter("walk election step 14", "tick 1")
	task := placeOf(p.M)
	p.visit(home)
	p.visit(task)
	p.Shows("1 move")
}

func TestReplayPlaysAnExampleFromItsBeginning(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.Enter("examples put")
	first := p.M.Viewer.At()
	p.Press("}")
	p.Send(buttonPress("replay"))
	if p.M.Viewer.At() != first || !p.M.Player.On() {
		t.Errorf("at step %d, want to play from step %d", p.M.Viewer.At(), first)
	}
}

func TestAScreenReaderGetsTheTexts(t *testing.T) {
	p := openAtHome(t, 48, 30)
	hears := func(part func(spoken) string, want string) {
		t.Helper()
		if s := spokenOf(p.M, p.M.Frame()); !strings.Contains(part(s), want) {
			t.Errorf("got %+v, want %q", s, want)
		}
	}
	hears(func(s spoken) string { return s.choice }, "Explore a cluster")
	p.Enter("open " + testPage + "#v=3&lesson=election&step=2")
	hears(func(s spoken) string { return s.lesson }, "2 of 15: Ticks\nraft reads no clock. The program calls its function Tick regularly")
	p.Enter("why leader")
	hears(func(s spoken) string { return s.dialog }, "no node has led yet")
	p.Enter("crash 9")
	hears(func(s spoken) string { return s.status }, "unknown node 9")
	p.Enter("examples election")
	hears(func(s spoken) string { return s.status }, "Nobody leads")
}
