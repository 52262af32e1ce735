package class

import (
	"path/filepath"
	"testing"

	"raftviz/ui/lessons/journal"
)

// openVote returns a class of one at the first question of five-minutes. follow shows the student what the presenter shows.
func openVote(t *testing.T) (presenter, student *program, follow func()) {
	presenter, student = openClassOfOne(t, "five-minutes")
	class := student.M
	follow = func() { student.Send(func() { followedBy(class).take(class, presenter.role().hall.stage.get()) }) }
	presenter.Press("L", "down", "down", "enter")
	follow()
	return presenter, student, follow
}

func TestAClassSeesItsVotesAndVotesAgainBeforeTheAnswer(t *testing.T) {
	const bar = "2 ████"
	presenter, student, follow := openVote(t)
	student.Press("2")
	presenter.Shows("1 of 1 have answered")
	presenter.Lacks(bar)
	presenter.Press("A", "b")
	follow()
	for _, p := range []*program{presenter, student} {
		p.Shows(bar)
		p.Lacks("✓ 1", "Both writes")
	}
	presenter.Press("A", "v")
	follow()
	presenter.Shows("0 of 1 have voted again", "each vote stands")
	student.Shows("the class votes again", "▸ 2")
	student.Press("1")
	presenter.Shows("1 of 1 have voted again")
	presenter.Lacks("█████")
	presenter.Press("1", " ")
	presenter.PlayToTheEnd()
	presenter.Shows("0→1  all have", "1→0  n1 has")
}

func TestAStudentCannotRunAheadOfAnOpenVote(t *testing.T) {
	presenter, student, follow := openVote(t)
	student.Press("a")
	student.Shows("the class is voting; try it after the answer")
	student.Enter("walk five-minutes")
	student.Press("L", "down", "down", "enter", " ", " ")
	student.Shows("the class is voting on step 3")
	student.Lacks("Both writes")
	student.Press("q")
	presenter.Press("1", " ", " ")
	follow()
	student.Press("a")
	student.Shows("yours, student 12", "Both writes")
}

func TestTheMenuWarnsThatAShownSolutionCountsAsHelp(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("campaign 2", "settle", "campaign 3", "settle")
	c.teacher.Press("A", "down")
	c.teacher.Shows("show everybody the solution", "“saw the solution”")
}

// No test of a savedClass runs the server's loop that saves, so this is a kill at once.
func TestAVoteAndItsResultSurviveAKillAtOnce(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	c.join("anna").Press("2")
	c.teacher.Press(" ")
	for _, dir := range []string{c.state, c.handIns} {
		events, _, err := journal.Read(filepath.Join(dir, journal.FileName))
		if err != nil {
			t.Fatal(err)
		}
		class, first := journal.Replay(events)[0], journal.Step{Lesson: c.lesson.Key()}
		if got := journal.FormatChoice(class.Answer(first, 1).Choice); got != "2" || !class.IsShown(first, 0) {
			t.Errorf("the journal has the vote %q, and its result: %v", got, class.IsShown(first, 0))
		}
	}
}

func TestEscapeStaysInAVote(t *testing.T) {
	_, student, _ := openVote(t)
	student.Press("esc")
	student.Shows("the class is voting; q leaves its screen")
}
