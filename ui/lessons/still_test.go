package lessons

import (
	"fmt"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// A page has one layout for each view that it names. Its clicks, an answer, a hint, a fault and its result move nothing.
func TestAPageHasOneLayout(t *testing.T) {
	for _, language := range []string{"en", "zh"} {
		for _, l := range labtest.Sample(walkthrough.Own(language).Lessons, 8) {
			for _, size := range [][2]int{{80, 24}, {120, 35}} {
				t.Run(fmt.Sprintf("%s/%s/%dx%d", language, l.Name, size[0], size[1]), func(t *testing.T) {
					t.Parallel()
					reader := openOwn(t, l, screen.Appearance{NoMotion: true})
					reader.Resize(size[0], size[1])
					checkPagesStandStill(reader, l)
					checkPagesStandStill(present(t, size[0], size[1], l), l)
				})
			}
		}
	}
}

func checkPagesStandStill(s *lessonScreen, l *walkthrough.Lesson) {
	type look struct {
		view   string
		zoom   frame.Pane
		detail walkthrough.Detail
		nodes  int
	}
	for page, step := range l.Steps {
		seen := map[look]frame.Layout{}
		check := func(after string) {
			s.M.Overlay = nil
			f := s.M.Frame()
			key, now := look{s.M.Viewer.ViewName(), f.Zoom, f.LessonDetail, len(f.Nodes())}, s.M.Layout()
			if before, ok := seen[key]; ok && before != now && f.Lesson.Step == &l.Steps[page] {
				s.failf("%s has changed the layout from\n%+v to\n%+v", after, before, now)
			}
			seen[key] = now
		}
		s.goTo(walkOf(s.M).Beginning(page))
		check("")
		switch {
		case step.Task != nil:
			s.Press("I")
			check("a hint")
		case step.Question != nil:
			s.Press("2")
			check("an answer")
		}
		s.goTo(lessonstate.Position{Step: page, Ran: true})
		check("the result")
		s.Enter("isolate 1")
		check("a fault")
	}
}

func TestAPageHasTheReadyBeforeItsResultMarksAField(t *testing.T) {
	s := openLesson(t, 80, 24, lessonWith("## A\nBefore.\n~~~raft view=ring\ncampaign 1\n~~~\nIt has a [HardState](raft:field/HardState).\n"))
	s.goTo(walkOf(s.M).Beginning(0))
	before := s.M.Layout()
	s.goTo(lessonstate.Position{Ran: true})
	if s.M.Layout() != before || before.Panes[frame.FieldsPane].Empty() {
		s.failf("the result has changed the layout, or the page has no Ready")
	}
}
