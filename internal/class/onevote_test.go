package class

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/walkthrough"
)

// This file tests the rule of the ledger, as the class sees it.

// answer lets the teacher show the answer to the question of a step.
func (c *savedClass) answer(step int, students ...seated) {
	if w := c.teacher.M.Mode().Lesson(); w.Step != step {
		c.teacher.openStep(step)
	}
	if c.teacher.Press(" "); !c.teacher.M.Mode().Lesson().Ran {
		c.teacher.Shows("nobody has voted yet")
		c.teacher.Press(" ")
	}
	for _, s := range students {
		s.follow()
	}
}

func TestADigitInAnOpenBoxIsAVote(t *testing.T) {
	for _, keys := range []string{"?", "E", "H", ":", ":walk enter", ":examples enter"} {
		c := beginQuiz(t, false)
		anna := c.join("anna")
		anna.Press(strings.Fields(keys)...)
		anna.choose("right")
		anna.Shows("you chose answer")
		if f := anna.M.Frame(); f.Dialog != nil || f.Prompt != nil || f.Home != nil {
			t.Errorf("the box of %q is still open:\n%s", keys, anna.M.View())
		}
		c.showEnd(anna)
		anna.Shows("1 of 1 question answered right")
	}
}

func TestADigitInATypedLineIsText(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	anna.Press(":hand-in Anna ")
	c.showStep(anna, 2)
	anna.Press("2")
	anna.Shows("hand-in Anna 2")
	c.teacher.Send(func() {})
	c.teacher.Shows("0 of 1 have answered")
}

func TestANewQuestionClosesEachBox(t *testing.T) {
	c := beginQuiz(t, false)
	anna, ben := c.join("anna"), c.join("ben")
	c.answer(0, anna, ben)
	anna.Press("?")
	ben.Press("a", "?")
	c.teacher.openStep(2)
	for _, s := range []seated{anna, ben} {
		if s.follow(); s.M.Frame().Dialog != nil {
			t.Errorf("the box is still open:\n%s", s.M.View())
		}
	}
	ben.Press("1")
	ben.Shows("you chose answer 1")
}

func TestADigitSelectsInTheMenusOfAStudentsOwnCopy(t *testing.T) {
	presenter, student, _ := openVote(t)
	student.Enter("walk five-minutes")
	student.openStep(2)
	student.Press("1")
	student.Shows("no vote; q returns to the class")
	student.openStep(0)
	student.Shows("── 1 of ")
	presenter.Shows("0 of 1 have answered")
}

func TestAQuestionOnAStudentsClusterTakesNoVotes(t *testing.T) {
	c := beginQuiz(t, false)
	anna, ben := c.join("anna"), c.join("ben")
	c.showStep(anna, 3)
	anna.Press("a")
	anna.openStep(2) // the teacher has skipped it
	c.teacher.chooseRow("look at the cluster")
	c.teacher.chooseRow("show this cluster")
	ben.follow()
	ben.Press("1")
	ben.Shows("student 1", "the vote is closed")
}

func TestTheVotesOfAReleasedClassAreFrozenBeforeItsQuestion(t *testing.T) {
	forEachReleased(t, "2dece1d2", "practice-replication", func(t *testing.T, c releasedClass) {
		c.lesson = walkthrough.OwnLesson("en", "practice-replication")
		c.start("other", true)
		erik := c.comeBack("erik-practice-replication")
		erik.Press("2")
		erik.Shows("you chose answer 2")
		c.showStep(erik, 1)
		erik.Press("2")
		erik.Shows("the vote is closed")
	})
}

func TestAVoteIsFrozenWhenItsAnswerIsFirstShown(t *testing.T) {
	for _, isResumed := range []bool{false, true} {
		c := beginQuiz(t, false)
		anna, late := c.join("anna"), c.join("late")
		anna.choose("wrong")
		c.answer(0, anna)
		late.choose("right") // their screen still has the question
		late.Shows("the vote is closed")
		c.teacher.Press("backspace")
		if isResumed {
			c.restart(anna, late)
			anna, late = c.join("anna"), c.join("late")
		}
		anna.follow()
		anna.choose("right")
		anna.Shows("the vote is closed")
		c.teacher.Shows("the vote is closed")
		c.teacher.Press("A")
		c.teacher.Lacks("vote again")
		c.teacher.Press("esc")
		for _, s := range []seated{anna, late} {
			c.showEnd(s)
			s.Shows("0 of 1 question answered right")
		}
	}
}

func TestAnAnswerThatNobodySeesFreezesNothing(t *testing.T) {
	c := beginQuiz(t, false)
	c.teacher.Press(" ", "backspace")
	anna := c.join("anna")
	anna.choose("right")
	c.showEnd(anna)
	anna.Shows("1 of 1 question answered right")
}

func TestAVoteStandsInTheSecondRound(t *testing.T) {
	c := beginQuiz(t, false)
	anna, ben := c.join("anna"), c.join("ben")
	anna.choose("right")
	ben.choose("wrong")
	ben.Press("?")
	c.turn("Av", anna, ben)
	ben.Shows("the class votes again")
	ben.choose("right")
	c.showEnd(anna)
	anna.Shows("1 of 1 question answered right")
	c.teacher.Shows("100% (2 of 2)")
}

func TestAVoteCountsAfterItsStudentHasLeft(t *testing.T) {
	for name, leave := range map[string]func(*savedClass, seated, seated){
		"hang up": func(_ *savedClass, _, ben seated) { ben.hangUp() },
		"idle":    func(_ *savedClass, _, ben seated) { ben.hangUp(); ben.seat.Close() },
		"resume":  func(c *savedClass, anna, ben seated) { c.restart(anna, ben); c.join("anna") },
	} {
		t.Run(name, func(t *testing.T) {
			c := beginQuiz(t, false)
			anna, ben := c.join("anna"), c.joinWithRelay("ben")
			anna.choose("right")
			ben.choose("wrong")
			leave(c, anna, ben)
			c.teacher.Send(func() {})
			c.teacher.Shows("2 of 2 have answered")
			c.teacher.openStep(len(quizHasTask))
			c.teacher.Press(" ")
			c.teacher.Shows("50% (1 of 2)")
		})
	}
}

func TestAScoreIsOutOfTheQuestionsThatWereAsked(t *testing.T) {
	c := beginQuiz(t, false)
	anna, ben := c.join("anna"), c.join("ben")
	anna.Enter("hand-in Anna")
	anna.choose("right")
	c.answer(0, anna, ben)
	c.teacher.openStep(4) // the teacher leaves out the second question
	ben.follow()
	ben.choose("wrong")
	c.answer(4, anna, ben)
	c.teacher.openStep(3)
	c.teacher.Press("backspace", "backspace") // it shows the answer of the second question, and then the question
	c.showEnd(anna)
	anna.Shows("1 of 2 questions answered right, 1 skipped", "C asks the missed question again")
	c.teacher.Press("A", "n")
	c.teacher.Shows("quiz: 1 of 2 questions answered right, 1 skipped", "quiz: 0 of 2 questions answered right, 1 skipped")
	anna.Press("C")
	anna.Shows("5 of 6")
	anna.choose("right")
	anna.Press(" ", " ")
	anna.Shows("with your second try: 2 of 2 questions")
	anna.leaveScreen()
	anna.Shows("1 of 2 questions answered right")
}

func TestAFinishedClassResumesAtItsEnd(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	anna.choose("right")
	c.showEnd(anna)
	c.lesson.Steps = append(c.lesson.Steps, parseQuiz(t, "```raft view=ring\nsettle\n---\n", "```raft\ncluster\nsettle\n---\n").Steps[0])
	c.restart(anna)
	anna = c.join("anna")
	anna.Shows("1 of 1 question answered right")
	anna.Lacks("skipped", "the node n1")
	c.teacher.Shows("100% (1 of 1)")
}

func TestAStudentStaysOnTheirBranchIfTheLessonHasChanged(t *testing.T) {
	c := beginSavedClass(t, parseQuiz(t))
	anna := c.join("anna")
	c.answer(0, anna)
	anna.Press("a")
	anna.Enter("fork mine", "put x kept", "settle")
	c.lesson = parseQuiz(t, "put x 1", "put x 2")
	c.restart(anna)
	anna = c.join("anna")
	anna.Shows("your branch mine")
	anna.closeNews()
	anna.Do(`expect node(1).kv["x"] == "kept"`)
	anna.Press("L")
	anna.Lacks("free play")
	c.lesson = parseQuiz(t, "put x 1", "put x 3")
	c.restart(anna)
	anna = c.join("anna")
	anna.Lacks("your branch")
	anna.closeNews()
	anna.Do("branch mine", `expect node(1).kv["x"] == "kept"`)
}

// hiddenText has a question before which the leader lacks a quorum. Each text that the vote must hide is in hiddenWords.
const hiddenText = "+++\ntitle = 'Hidden'\nlang = 'en'\nminutes = 1\n+++\n## Put\n```question ordered\nWhat happens to x?\n" +
	"- it is stored :: node(1).kv['x'] == '1'\n- it is not :: node(1).kv['x'] != '1'\n```\n" +
	"```raft view=ring\nsettle\ncampaign 1\nsettle\ncrash 2\ncrash 3\nput x 1\nsettle\n---\nrun 1\nexpect leader == 1\n```\n" +
	"## Summary\n```raft\nnote later-step\n---\n```\n"

var hiddenWords = []string{"later-step", "leader == 1", "still needed", "it needs", "no quorum", "cannot commit"}

// findHidden tries each key and command on a student's screen, and returns the hidden words that they have shown.
func findHidden(t *testing.T, s seated, sample func([]string) []string) (shown []string) {
	start := func() {
		s.seat.guest.line.Store(&line{cut: func() {}}) // some keys hang up
		s.closeBoxes()
		s.leaveOwnScreens()
		s.Enter("return")
	}
	try := func(name string, input func()) {
		tryEachItem(s.program, start, input, func() {
			if f := s.M.Frame(); s.M.AwaitsVote() && !f.HasOpenQuestion {
				shown = append(shown, name+" lets the views conclude")
			}
			isManual := strings.HasPrefix(name, "help") || name == "?" || len(s.All()) > 1 || s.M.AtHome()
			for _, word := range hiddenWords {
				if strings.Contains(s.M.View(), word) && !isManual {
					shown = append(shown, name+" shows "+word)
				}
			}
		})
	}
	for _, key := range sample(listAllKeys()) {
		try(key, func() { s.Send(config.Press(key)) })
	}
	for _, line := range append(sample(listAllLines(t, s.program)), "why commit", "goto 999", "forward") {
		try(line, func() { s.Enter(line) })
	}
	for _, keys := range []string{"enter", "}", "right", "left P", "] ] ] ] ] ] ] ] > > > > > > >", "> enter", "> > > > > > > down enter"} {
		try(keys, func() { s.Press(strings.Fields(keys)...) })
	}
	try("a click", func() { s.ClickAt(s.FindItem(frame.Item{Kind: frame.Node, Node: 1})) }) // n1 is selected already
	return shown
}

func TestNoKeyAndNoCommandShowsWhatAnOpenVoteHides(t *testing.T) {
	lesson, err := walkthrough.Parse("hidden.md", hiddenText)
	if err != nil {
		t.Fatal(err)
	}
	c := beginSavedClass(t, lesson)
	c.teacher.openStep(1) // so the later steps exist
	c.teacher.openStep(0)
	anna := c.join("anna")
	anna.Resize(120, 40)
	if shown := findHidden(t, anna, func(all []string) []string { return labtest.Sample(all, 3) }); shown != nil {
		t.Errorf("during the vote, %s", strings.Join(shown, "; "))
	}
	anna.Press("y")
	anna.Shows("the class is voting")
	c.teacher.Press(" ", " ", "backspace")
	anna.follow()
	shown := strings.Join(findHidden(t, anna, func([]string) []string { return nil }), "; ")
	for _, want := range []string{"enter shows", "a click shows", "why commit shows"} {
		if !strings.Contains(shown, want) {
			t.Errorf("the judge does not find that %s after the vote, but: %s", want, shown)
		}
	}
	if strings.Contains(shown, "later-step") {
		t.Errorf("the steps after the presenter's can have later answers, but: %s", shown)
	}
	c.showStep(anna, 1)
	anna.closeBoxes()
	anna.Press("8")
	anna.Shows("later-step") // so the judge could have found it
}
