package class

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftviz/ui/lessons"
	"raftviz/walkthrough"
)

// readAnswers brings the file of the answers up to date, and returns its lines by their second cell.
func (c *savedClass) readAnswers() map[string]string {
	c.hall.solveAhead()
	c.hall.keepAnswers(&writer{hall: c.hall, file: c.hall.files.Class()})
	rows := map[string]string{}
	for line := range strings.Lines(c.readScores("answers.csv")) {
		rows[strings.Split(line, ",")[1]] = strings.TrimSpace(line)
	}
	return rows
}

func (c *savedClass) readHandIn(name string) string {
	text, _ := os.ReadFile(filepath.Join(c.handIns, name))
	return string(text)
}

// readScores returns a file of the answers without its keys and times.
func (c *savedClass) readScores(name string) string {
	text := c.readHandIn(name)
	dropped := strings.Count(text, " (time)") + strings.Count(text, ",key,")
	return regexp.MustCompile(fmt.Sprintf(`(?m)(,[^,\n]*){%d}$`, dropped)).ReplaceAllString(text, "")
}

func beginPollAsHomework(t *testing.T) *savedClass {
	c := beginSavedClass(t, nil)
	c.homework = []*walkthrough.Lesson{pollLesson(t)}
	c.hall.SetHomework(c.homework)
	c.hall.solveAhead()
	return c
}

func TestALookAtTheLastPageMakesNoAnswerFinal(t *testing.T) {
	c := beginPollAsHomework(t)
	anna := c.join("anna")
	anna.Enter("walk poll")
	c.jump(anna, pollQuestions, " ")
	anna.openStep(0)
	anna.Press("2", "1", " ", " ", "1", "2", " ")
	if got := c.readAnswers()["1"]; got != ",1,1,1+2,2,2" {
		t.Errorf("the row is %q", got)
	}
}

func TestNoScreenJudgesAnAnswerThatCanStillChange(t *testing.T) {
	var screens [2]string
	for i, digit := range []string{"1", "2"} {
		c := beginPollAsHomework(t)
		anna := c.join("anna")
		anna.Enter("walk poll")
		anna.Press(digit)
		c.jump(anna, pollQuestions, " ")
		screens[i] = anna.M.View()
		anna.Press("L")
		screens[i] += anna.M.View()
		screens[i] += lessons.ProgressText(anna.M.Mode().Lesson().Lesson, anna.seat.guest.progress)
	}
	if screens[0] != screens[1] || !strings.Contains(screens[0], "and 1 whose result") || strings.Contains(screens[0], "✓ 0 of") {
		t.Errorf("a right answer gives\n%s\nand a wrong one\n%s", screens[0], screens[1])
	}
}

func TestTheLastPageHasTheScoreOfTheFile(t *testing.T) {
	c := beginPollAsHomework(t)
	anna := c.join("anna")
	anna.Enter("walk poll")
	anna.Press("2", " ", "backspace", "1", " ", " ", "1", "2", " ")
	c.jump(anna, pollQuestions, " ")
	anna.Shows("2 of 2 questions answered right", "your teacher gets your first answers: 1 of 2 right")
	if got := c.readAnswers()["1"]; got != ",1,2,1+2,1,2" {
		t.Errorf("the row is %q", got)
	}
}

func TestHomeworkCountsTheAnswerFromBeforeItsResult(t *testing.T) {
	c := beginPollAsHomework(t)
	anna, ben := c.join("anna"), c.join("ben")
	anna.Enter("hand-in Anna", "walk poll")
	anna.Press("3", "2", " ", "backspace", "1", " ", " ", "1", "2")
	ben.Enter("walk poll")
	ben.Press(" ", " ", "backspace", "1")
	ben.Shows("your teacher does not get this answer")
	ben.Press(" ", " ", "3")
	c.jump(ben, pollQuestions, " ")
	ben.openStep(1)
	ben.Press(" ", "backspace", "1", "2")
	for range 2 {
		c.readAnswers()
		const want = "\ufeffstudent,place,poll 1: One (right: 1),poll 2: Several (right: 1+2),score,out of\nAnna,1,2,1+2,1,2\n,2,,3,0,2\n"
		if got := c.readScores("answers.csv"); got != want {
			t.Errorf("the file is\n%s", got)
		}
		c.restart(anna, ben)
	}
}

func TestTheFileOfTheAnswersReplacesNoFileOfTheTeacher(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna := c.join("anna")
	anna.Press("1")
	c.readAnswers()
	_ = os.WriteFile(filepath.Join(c.handIns, "answers.csv"), []byte("my,notes\n"), 0o600)
	c.readAnswers()
	c.restart(anna)
	c.join("anna").Press("2")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	c.hall.SaveChanges(ctx)
	if own, now := c.readHandIn("answers.csv"), c.readScores("answers-2.csv"); own != "my,notes\n" || !strings.HasSuffix(now, "(right: 1),score,out of\n,1,2,0,1\n") {
		t.Errorf("the files are %q and %q", own, now)
	}
	t.Chdir(c.handIns)
	c.teacher.Press("A", "n", "s")
	c.teacher.Shows("the answers are in answers-3.csv")
	if got := c.readHandIn("answers-3.csv"); got != c.readHandIn("answers-2.csv") {
		t.Errorf("the saved file is %q", got)
	}
}

func TestADigitVotesUntilTheNameHasBegun(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna := c.join("anna")
	anna.Send(func() { anna.seat.guest.lacksName = true })
	anna.Shows("your name", "esc skip")
	anna.Press("=", "enter")
	anna.Shows("give your name")
	anna.Press("backspace", " ", "2")
	anna.Shows("1 … 3 answer")
	anna.Press("O", "l", "a", " ", "0", "1")
	anna.Lacks("1 … 3 answer")
	c.showStep(anna, 2)
	anna.Press("3", "enter", "3")
	anna.Lacks("your name")
	if got := c.readAnswers()["1"]; got != "Ola 013,1,2,3,0,2" {
		t.Errorf("the row is %q", got)
	}
}

func TestAQuestionWithoutVotesIsAskedAboutOnceAndCountsForNobody(t *testing.T) {
	c := beginSavedClass(t, pollLesson(t))
	anna := c.join("anna")
	c.teacher.Press(" ")
	c.teacher.Shows("nobody has voted yet", "0 of 1 have answered")
	c.teacher.Press(" ")
	c.showStep(anna, 2)
	anna.Press("1")
	c.teacher.Press("2", " ")
	c.teacher.Lacks("nobody has voted yet")
	c.teacher.openStep(pollQuestions)
	c.teacher.Press(" ")
	anna.follow()
	anna.Shows("1 of 1 question answered right")
	c.teacher.Lacks("answered right")
}
