package class

import (
	"testing"

	"raftviz/walkthrough"
)

// This file tests a student's own copy of the presenter's lesson.

func TestNoStepOfACopyTakesACommandDuringAVote(t *testing.T) {
	c := beginSavedClass(t, walkthrough.OwnLesson("en", "ready"))
	anna := c.join("anna")
	c.showStep(anna, 3)
	anna.Enter("walk ready step 4")
	anna.Press("backspace")
	before := anna.M.Viewer.State().Branch
	anna.Enter("crash 1; restart 1; ready 1")
	anna.Shows("the class is voting")
	anna.Press("c", ")", "S")
	if f := anna.M.Frame(); anna.M.Viewer.State().Branch != before || !f.HasOpenQuestion {
		t.Errorf("the copy has run a command, or shows conclusions:\n%s", anna.M.View())
	}
	c.teacher.Press(" ", " ", " ", " ")
	c.teacher.PlayToTheEnd()
	anna.Enter("walk ready step 3")
	anna.Do("crash 1")
}

func TestAnOlderCopyRunsNoStepDuringAVote(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	c.showStep(anna, 1)
	anna.Press("a")
	anna.Enter("campaign 2")
	c.teacher.openStep(2) // the student's screen has not followed yet
	before := anna.M.Viewer.Newest()
	if anna.Press("right"); anna.M.Viewer.Newest() != before {
		t.Errorf("the copy has run a step:\n%s", anna.M.View())
	}
}

func TestACopyPassesASkippedQuestionInBothDirections(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	c.showStep(anna, 1)
	anna.Press("a", "backspace")
	anna.Shows("1 of 6")
	anna.Press(" ")
	anna.Shows("2 of 6", "has not answered the question of step 1")
}

// presentQuestions presents a lesson with two questions, each of which has a text behind it.
func presentQuestions(t *testing.T) *savedClass {
	const question = "```question ordered\nWhich?\n- [x] a\n- b\n```\n"
	l, err := walkthrough.Parse("two.md", "+++\ntitle = 'Two'\nlang = 'en'\nminutes = 1\n+++\n"+
		"## First\n"+question+"## Between\nA text.\n## Second\n"+question+"## Last\nA text.\n")
	if err != nil {
		t.Fatal(err)
	}
	c := beginSavedClass(t, l)
	c.hall.lecture = []*walkthrough.Lesson{l}
	return c
}

func TestASkippedQuestionStaysPassableAfterItsLesson(t *testing.T) {
	for _, hasAudience := range []bool{true, false} {
		c := presentQuestions(t)
		if hasAudience {
			c.join("ben")
		}
		c.teacher.openStep(1)
		c.teacher.Enter("walk tour")
		anna := c.join("anna")
		anna.Enter("walk two step 2")
		if isOpen := anna.M.Mode().Lesson().Step == 1; isOpen != hasAudience {
			t.Errorf("audience %v: the student sees\n%s", hasAudience, anna.M.View())
		}
	}
}

func TestAQuestionBeforeAnAnsweredOneStaysPassable(t *testing.T) {
	c := presentQuestions(t)
	anna := c.join("anna")
	c.showStep(anna, 2)
	anna.Press("1")
	c.teacher.Press(" ")
	c.showStep(anna, 1)
	anna.Enter("walk two step 4")
	anna.Shows("4 of 4")
	c.teacher.Enter("walk tour")
	c.restart()
	c.hall.lecture = []*walkthrough.Lesson{c.lesson}
	ben := c.join("ben")
	ben.Enter("walk two step 4")
	ben.Shows("4 of 4")
}

func TestTheLastPageOfACopyNamesTheNextLesson(t *testing.T) {
	c, _ := presentFolder(t, "01-first", "02-second")
	anna := c.join("anna")
	anna.Press("1")
	c.teacher.Press(" ")
	anna.follow()
	anna.Press("a", " ")
	anna.Shows("yours", "My 02-second")
	anna.Lacks("last lesson")
}

func TestARestoredCopyKeepsItsCourseAndThePresentersStep(t *testing.T) {
	c := beginSavedClass(t, walkthrough.OwnLesson("en", "tour"))
	anna := c.join("anna")
	c.answer(1, anna)
	anna.Press("a")
	c.restart(anna)
	anna = c.join("anna")
	anna.Shows("yours")
	if w := anna.M.Mode().Lesson(); w.Next() == nil || w.PresenterStep != 1 {
		t.Errorf("the copy has a next lesson: %v, and the presenter's step %d", w.Next() != nil, w.PresenterStep)
	}
}
