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

// announceQuestion acts on the visible screen m if the screen of the class has a new slide. A question closes each box,
// which would cover it.
func (g *guest) announceQuestion(class, m *screen.Model) {
	w := class.Mode().Lesson()
	if w == nil || m.Busy() {
		return
	}
	before, now := g.known, knownSlide{w.Lesson, w.Position, g.following[class].seen.ballot.rounds}
	if now == before || m != class && m.AtHome() && !w.TakesAnswer() {
		return
	}
	g.known = now
	if hasJustCome := before.lesson == nil; w.TakesAnswer() && !hasJustCome { // else the box has the news about their place
		class.CloseBoxes()
		m.CloseBoxes()
	}
	switch isNewRound := before.lesson != nil && now.rounds != before.rounds; {
	case m != class && w.TakesAnswer():
		m.ShowNote(m.F("the class has a new question; %s returns to it", m.KeyOf(keyaction.Quit)))
	case m != class && w.OpenTask() != nil:
		m.ShowNote(m.F("the class has a new task; %s returns to it", m.KeyOf(keyaction.Quit)))
	case isNewRound && w.TakesAnswer():
		m.ShowNote(m.T("the class votes again; your answer stands until you change it"))
	}
}
