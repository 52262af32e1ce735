package class

import (
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/screen/keyaction"
	"raftviz/walkthrough"
)

// This file draws a guest's attention to a new question or task of the presenter.

// knownSlide is a position in a lesson. rounds is that of the ballot, so that a second round is a new question.
type knownSlide struct {
	lesson *walkthrough.Lesson
	lessonstate.Position
	rounds int
}

// announceQuestion acts on the visible screen if the screen of the class has a new slide. A question brings the guest back
// from their own screens, and closes each box, which would cover it.
func (g *guest) announceQuestion(class *screen.Model, s *screen.Screens) {
	w, m := class.Mode().Lesson(), s.Top()
	if w == nil || m.Busy() || g.isBeingRestored() {
		return
	}
	before, now := g.known, knownSlide{w.Lesson.Whole(), w.Position, g.following[class].seen.ballot.rounds}
	if now == before || m != class && m.AtHome() && !w.TakesAnswer() {
		return
	}
	hasJustCome, isCalled := before.lesson == nil, w.TakesAnswer()
	if isCalled && m != class && !s.SetAside() {
		m.Status.ShowNote(m.F("the class has a new question; %s returns to it", m.Keys.Of(keyaction.Quit)))
		return // the next update tries again
	}
	g.known = now
	if isCalled && m != class && s.HasAside() {
		class.Status.ShowNote(m.F("the class has a question; after the answer, %s returns to your cluster", m.Keys.Of(keyaction.Try)))
	}
	if hasJustCome { // a box has the news about their place
		return
	}
	switch {
	case isCalled:
		if class.CloseBoxes(); now.rounds != before.rounds {
			class.Status.ShowNote(m.T("the class votes again; answer again, or your first answer stands"))
		}
	case m != class && w.OpenTask() != nil:
		m.Status.ShowNote(m.F("the class has a new task; %s returns to it", m.Keys.Of(keyaction.Quit)))
	}
}

func (g *guest) isBeingRestored() bool { return g.isReturning || g.reopens > 0 || g.afterLesson != nil }

// askName asks a new guest without a key for their name, as soon as their screen is free.
func (g *guest) askName(m *screen.Model) {
	if g.lacksName && len(g.news) == 0 {
		g.lacksName = !askName(m, func(name string) error {
			defer g.saving.skip()
			defer g.hall.changed()
			return g.student.SetName(name)
		})
	}
}
