package class

import (
	"testing"

	"raftviz/walkthrough"
)

func TestAQuestionBringsAStudentBackFromACopyThatKeepsItsWork(t *testing.T) {
	for _, isResumed := range []bool{false, true} {
		c := beginSavedClass(t, pollLesson(t))
		anna := c.join("anna")
		c.answer(0, anna)
		anna.Press("a")
		anna.Enter("put mine 1")
		anna.Press(":note")
		c.teacher.openStep(2)
		anna.follow()
		anna.Press(" 1") // she is typing
		anna.Shows("note 1")
		anna.Press("enter")
		anna.Shows("a returns to your cluster")
		if isResumed {
			c.restart(anna)
			anna = c.join("anna")
		}
		anna.Press("2")
		anna.Shows("you chose answer 2")
		c.answer(2, anna)
		anna.Press("a", "n", "q", "a", "r")
		if commands := anna.M.Viewer.State().Commands; commands[len(commands)-1] != "put mine 1" { // the vote has refused the note
			t.Errorf("the copy has the commands %q", commands)
		}
	}
}

func TestTheTextAndThePictureFollowTogether(t *testing.T) {
	c := beginSavedClass(t, walkthrough.OwnLesson("en", "five-minutes"))
	anna := c.join("anna")
	c.showStep(anna, 3)
	if anna.Press("{"); !anna.M.Frame().Lesson.HidesText {
		t.Errorf("the text is above the first picture:\n%s", anna.M.View())
	}
	c.showStep(anna, 1)
	if anna.M.Viewer.At() != c.teacher.M.Viewer.At() || anna.M.Frame().Lesson.HidesText {
		t.Errorf("the student is at step %d, and the class at %d", anna.M.Viewer.At(), c.teacher.M.Viewer.At())
	}
}

func TestNoLessonIsAheadOfThePresenter(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	c.showStep(anna, 1)
	anna.Press("a")
	anna.openStep(4)
	anna.Shows("2 of 6", "has not answered the question of step 3")
	anna.openStep(0)
	anna.Press("1", " ")
	anna.Shows("has not answered the question of step 1")
	anna.Enter("walk five-minutes step 5")
	anna.Shows("── 2 of ", "has not answered the question of step 3")
}

func TestAStudentIsAskedBeforeTheyLeaveTheClass(t *testing.T) {
	anna := beginQuiz(t, false).join("anna")
	hasLeft := false
	anna.seat.guest.line.Store(&line{cut: func() { hasLeft = true }})
	if anna.Press("q", "enter"); hasLeft {
		t.Error("q and enter disconnect")
	}
	if anna.Press("q", "y"); !hasLeft {
		t.Error("q and y do not disconnect")
	}
}
