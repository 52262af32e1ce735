package class

import (
	"fmt"
	"strings"
	"testing"
)

// This file tests that each way to a solution marks the students, and asks first if the solution is withheld.

const notWithheld = "withhold = true"

// beginAtExamTask returns a class at the task of the exam, and a student with a name.
func beginAtExamTask(t *testing.T, edits ...string) (*savedClass, seated) {
	c := beginSavedClass(t, parseExam(t, edits...))
	c.teacher.openStep(1)
	return c, c.joinAs("Anna")
}

func (c *savedClass) joinAs(name string) seated {
	s := c.join(strings.ToLower(name))
	s.closeNews()
	s.Enter("hand-in " + name)
	return s
}

// checkMark checks whether the list says that a student has seen the solution of the exam.
func (c *savedClass) checkMark(s seated, name string, want bool) {
	c.t.Helper()
	s.follow()
	list := c.hall.roster(c.teacher.M)
	_, row, _ := strings.Cut(list, name+" · ")
	row, _, _ = strings.Cut(strings.ReplaceAll(row, "\n  ", " "), "\n")
	if strings.Contains(row, "saw the solution") != want {
		c.t.Errorf("the mark of %s should be %v in\n%s", name, want, list)
	}
}

// addSolver adds a student who solves the task of the exam.
func (c *savedClass) addSolver() seated {
	ben := c.joinAs("Ben")
	ben.Press("a")
	ben.Enter("campaign 2", "settle")
	return ben
}

// chooseRow opens the menu of the class, and chooses the row that begins with a text.
func (p *program) chooseRow(text string) {
	p.T.Helper()
	p.Press("A", "home")
	for _, item := range p.M.Frame().Dialog.Menu {
		if strings.HasPrefix(item.Does, text) {
			p.Press("enter")
			return
		}
		p.Press("down")
	}
	p.T.Fatalf("the menu has no row %q:\n%s", text, p.M.View())
}

// waysToShowASolution need no further key unless the solution is withheld.
var waysToShowASolution = map[string]func(c *savedClass){
	"Y":                    func(c *savedClass) { c.teacher.Press("Y") },
	"a student's solution": func(c *savedClass) { c.addSolver(); c.teacher.chooseRow("show everybody the solution") },
	"a student's cluster": func(c *savedClass) {
		c.addSolver()
		c.teacher.chooseRow("look at the cluster")
		if c.teacher.M.Frame().Dialog != nil {
			c.teacher.Press("y")
		}
		c.teacher.chooseRow("show this cluster")
	},
}

// waysPastATask lead to a cluster with the solution, unless that is withheld.
var waysPastATask = map[string]func(c *savedClass){
	"X":                 func(c *savedClass) { c.teacher.Press("X") },
	"space":             func(c *savedClass) { c.teacher.Press(" ", " ") },
	"a clicker":         func(c *savedClass) { c.teacher.Press("pgdown", "pgdown") },
	"the list of steps": func(c *savedClass) { c.teacher.openStep(3) },
}

func TestEachWayToASolutionMarksTheClassAndALateStudent(t *testing.T) {
	for _, ways := range []map[string]func(*savedClass){waysToShowASolution, waysPastATask} {
		for name, show := range ways {
			t.Run(name, func(t *testing.T) {
				c, anna := beginAtExamTask(t, notWithheld, "")
				c.checkMark(anna, "Anna", false)
				show(c)
				c.teacher.PlayToTheEnd()
				c.checkMark(anna, "Anna", true)
				c.checkMark(c.joinAs("Carol"), "Carol", true)
			})
		}
	}
}

func TestEachWayToAWithheldSolutionAsksFirst(t *testing.T) {
	for name, show := range waysToShowASolution {
		t.Run(name, func(t *testing.T) {
			c, anna := beginAtExamTask(t)
			show(c)
			c.teacher.Shows("show the solution?")
			c.checkMark(anna, "Anna", false)
			anna.Lacks("Solved in", "secret")
			c.teacher.Press("y")
			c.teacher.PlayToTheEnd()
			c.checkMark(anna, "Anna", true)
		})
	}
}

func TestNoWayPastAWithheldTaskMarksTheClass(t *testing.T) {
	for name, pass := range waysPastATask {
		t.Run(name, func(t *testing.T) {
			c, anna := beginAtExamTask(t)
			pass(c)
			c.teacher.Shows("4 of 4: Summary")
			if c.checkMark(anna, "Anna", false); anna.hasSecret() {
				t.Error("the summary has the solution")
			}
		})
	}
}

func TestTheMenuOfTheClassOpensOnARowThatShowsNoSolution(t *testing.T) {
	for _, edits := range [][]string{nil, {notWithheld, ""}} {
		c, anna := beginAtExamTask(t, edits...)
		c.addSolver()
		c.teacher.Press("A", "enter")
		c.teacher.Lacks("Solved in", "secret", "show the solution?")
		c.checkMark(anna, "Anna", false)
	}
}

func TestAWatchedStudentShowsAWithheldSolutionOnlyAfterAQuestion(t *testing.T) {
	c, anna := beginAtExamTask(t)
	ben := c.joinAs("Ben")
	ben.Press("a")
	c.teacher.Press("A", "enter", "A", "enter")
	ben.Enter("campaign 2", "settle")
	f := followedBy(c.teacher.M)
	c.teacher.Send(func() { f.take(c.teacher.M, f.stage.get()) })
	c.teacher.Lacks("Solved in")
	c.checkMark(anna, "Anna", false)
	c.teacher.chooseRow("show the solution")
	c.teacher.Press("y")
	c.teacher.Shows("Solved in")
	c.checkMark(anna, "Anna", true)
}

func TestALookAtAStudentsSolutionAsksAndMarksNobody(t *testing.T) {
	c, anna := beginAtExamTask(t)
	c.addSolver()
	c.teacher.chooseRow("look at the cluster")
	c.teacher.Shows("show the solution?")
	c.teacher.Press("y")
	c.teacher.Shows("Solved in")
	c.checkMark(anna, "Anna", false)
}

func TestAResumedClassMarksAStudentWhoSeesItsHistory(t *testing.T) {
	c, _ := beginAtExamTask(t, notWithheld, "")
	c.teacher.Press("X")
	c.restart()
	c.checkMark(c.joinAs("Carol"), "Carol", true)
}

func TestAPictureWithoutTheSolutionMarksNobody(t *testing.T) {
	c := beginSavedClass(t, parseExam(t, notWithheld, ""))
	c.teacher.openStep(3) // before the class has come
	c.teacher.openStep(1)
	c.checkMark(c.joinAs("Anna"), "Anna", false)

	c, anna := beginAtExamTask(t, notWithheld, "", "put x 1", "cluster nodes=2")
	c.teacher.Press("X")
	c.checkMark(anna, "Anna", false)
}

func TestAPartOfAPlayedSolutionMarksALateStudent(t *testing.T) {
	c, _ := beginAtExamTask(t)
	c.teacher.Press("Y", "y")
	c.teacher.PlayToTheEnd()
	c.teacher.Press("u")
	c.checkMark(c.joinAs("Carol"), "Carol", true)
	c.teacher.Press("C")
	c.teacher.Enter("tick 1")
	c.checkMark(c.joinAs("Dora"), "Dora", false)
}

func TestTheLastPageWithThePresentersSolutionMarksALateStudent(t *testing.T) {
	_, later, _ := strings.Cut(examText, "## Afterwards")
	c, _ := beginAtExamTask(t, "## Afterwards"+later, "")
	c.teacher.Enter("campaign 2", "settle")
	c.teacher.Press("X")
	c.teacher.Shows("The end")
	c.checkMark(c.joinAs("Carol"), "Carol", true)
}

func TestAStudentWhoGoesOnFromTheSolutionOnTheirCopyIsMarked(t *testing.T) {
	c, anna := beginAtExamTask(t, notWithheld, "")
	anna.Press("a")
	c.checkMark(anna, "Anna", false)
	anna.Press("X")
	anna.Shows("your teacher can see that")
	c.checkMark(anna, "Anna", true)
}

func TestAnAttemptCountsAtItsTaskAndNowhereElse(t *testing.T) {
	c, _ := beginAtExamTask(t)
	c.teacher.Enter("campaign 2", "settle")
	c.teacher.Enter(fmt.Sprint("goto ", c.teacher.M.Mode().Lesson().Attempt.Start)) // the slide still has the moves
	c.checkMark(c.joinAs("Carol"), "Carol", true)
	c.teacher.openStep(0)
	c.checkMark(c.joinAs("Dora"), "Dora", false)
}

func TestTheTextBelowATaskCountsBeforeItsSolutionHasPlayed(t *testing.T) {
	c, _ := beginAtExamTask(t, notWithheld, "")
	start := c.teacher.M.Viewer.At()
	c.teacher.Press("Y")
	c.teacher.PlayToTheEnd()
	c.teacher.Enter(fmt.Sprint("goto ", start))
	c.checkMark(c.joinAs("Carol"), "Carol", true)
}

func TestAStudentWhoseClusterIsShownCanStillImproveTheirSolution(t *testing.T) {
	c, ben := beginAtExamTask(t, notWithheld, "")
	ben.Press("a")
	ben.Enter("tick 1", "campaign 2", "settle")
	c.teacher.chooseRow("look at the cluster")
	c.teacher.chooseRow("show this cluster")
	ben.follow()
	ben.Enter("again", "campaign 2", "settle")
	ben.Shows("this replaces your earlier file")
}

func TestASolutionAfterTheMenuWasDrawnStaysHidden(t *testing.T) {
	c, anna := beginAtExamTask(t)
	anna.Press("a")
	unsolved := anna.seat.guest.stage.get()
	anna.Enter("campaign 2", "settle")
	c.teacher.Send(func() { c.teacher.M.Open(c.teacher.role().followStudent(anna.seat.guest, unsolved)) })
	if c.teacher.Shows("student 1", "0 moves"); followedBy(c.teacher.M).seen != unsolved {
		t.Error("the screen has taken the solution")
	}
}

func TestASolutionThatTheClassHasSeenNeedsNoSecondQuestion(t *testing.T) {
	c, _ := beginAtExamTask(t)
	c.teacher.Press("Y", "y")
	c.addSolver()
	c.teacher.chooseRow("look at the cluster")
	c.teacher.Shows("student 2", "Solved in")
	c.teacher.Lacks("show the solution?")
}

func TestThePresenterSeesASummaryOnlyOnTheUnsolvedCluster(t *testing.T) {
	c, anna := beginAtExamTask(t)
	anna.Press("a", "X")
	ben := c.addSolver()
	ben.openStep(3)
	ben.Shows("4 of 4")
	if ofAnna, ofBen := anna.seat.guest.stage.get(), ben.seat.guest.stage.get(); ofAnna.Step != 3 || ofBen.Step != 1 {
		t.Errorf("the presenter gets the steps %d and %d, want 4 and 2", ofAnna.Step+1, ofBen.Step+1)
	}
}
