package class

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/walkthrough"
)

// taskClass is a presenter and a student without a key, at the first task of testdata/week5.md.
type taskClass struct {
	t                *testing.T
	hall             *Hall
	teacher, student *program
}

// openTaskClass replaces pairs of texts in the lesson, and opens it.
func openTaskClass(t *testing.T, edits ...string) taskClass {
	return openPresentedTaskClass(t, nil, edits...)
}

// openPresentedTaskClass is openTaskClass with a presentation, which has the keys of a remote control.
func openPresentedTaskClass(t *testing.T, p *walkthrough.Presentation, edits ...string) taskClass {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	text, _ := os.ReadFile("testdata/week5.md")
	lesson, err := walkthrough.Parse("week5.md", strings.NewReplacer(edits...).Replace(string(text)))
	if err != nil {
		t.Fatal(err)
	}
	h := NewHall(1)
	h.AcceptHandIns(t.TempDir())
	progress, _ := walkthrough.OpenProgress("")
	teacher := present(t, h, lessons.Show(lessons.Walk{Lesson: lesson, Progress: progress, AtTask: true, Presents: p}))
	return taskClass{t, h, teacher, join(t, h)}
}

// tells checks the student's screen after some lines.
func (c taskClass) tells(want string, lines ...string) {
	c.t.Helper()
	c.student.Enter(lines...)
	if view := c.student.M.View(); !strings.Contains(view, want) {
		c.t.Fatalf("after %q, the student does not see %q:\n%s", lines, want, view)
	}
}

func (c taskClass) lists(want string) {
	c.t.Helper()
	if got := c.hall.roster(c.teacher.M); got != want {
		c.t.Fatalf("the list is\n%s\nwant\n%s", got, want)
	}
}

func TestAStudentGetsTheViewThatATaskInherits(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	if got := c.student.M.Frame().Page.String(); got != "logs" {
		t.Errorf("the view is %s", got)
	}
}

func TestALateNameHandsInAllTasksWithTheirHelp(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a", "I", "q", "a")
	c.tells("type :hand-in and your name", "campaign 3", "settle")
	c.student.Enter("skip", "solution")
	c.student.Press("y")
	c.student.Enter("again", "timeout 4 10", "run 15")
	c.student.Press("q")
	c.tells("solutions handed in as Anna Li: 2", "hand-in Anna Li")
	c.lists("Anna Li · student 1\n  ✓ week5, task 1 · 2 moves · hints: 1\n  ✓ week5, task 2 · 2 moves · saw the solution")
	c.teacher.Press("A")
	if view := c.teacher.M.View(); strings.Contains(view, "Anna") {
		t.Errorf("the projector shows a name:\n%s", view)
	}
}

func TestAWorseAttemptReplacesASolutionOnlyOnRequest(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.tells("task 1 is handed in as Anna", "hand-in Anna", "campaign 3", "settle")
	c.tells("earlier solution stays", "again", "tick 1", "campaign 3", "settle")
	c.tells("repeat :hand-in", "again", "campaign 1", "hand-in")
	c.lists("Anna · student 1\n  ✓ week5, task 1 · 2 moves")
	c.tells("unsolved as Anna; this replaces", "hand-in")
	c.lists("Anna · student 1\n  ✓ week5, task 1 · 2 moves") // the best attempt counts
}

func TestAWithheldSolutionIsInNoHistory(t *testing.T) {
	c := openTaskClass(t, "minutes =", "withhold = true\nminutes =")
	c.student.Press("a")
	c.tells("withholds its solutions", "solution")
	c.tells("no further hint", "hint", "hint")
	c.tells("the class withholds", "can leader == 3")
	c.tells("the class withholds", "explore")
	c.teacher.Enter("skip", "solution")
	c.teacher.Press("y")
	if !c.teacher.M.Mode().Lesson().Attempt.Reached {
		t.Error("the teacher cannot play the solution")
	}
	c.teacher.Enter("skip")
	c.tells("Term first", "skip", "skip")
	for _, m := range []*screen.Model{c.teacher.M, c.student.M} {
		if history := strings.Join(m.Viewer.State().Commands, "\n"); strings.Contains(history, "timeout 4") {
			t.Errorf("the summary has the solution:\n%s", history)
		}
	}
}

func TestStepsThatBuildOnAWithheldSolutionWaitForTheStudent(t *testing.T) {
	c := openTaskClass(t, "minutes =", "withhold = true\nminutes =", "## Task B", "## Onwards\n\n```raft\nput x 1\n```\n\n## Task B")
	c.student.Press("a")
	c.student.openStep(2)
	c.student.Shows("solve the task first")
	c.tells("Onwards", "campaign 3", "settle", "skip")
}

func TestLeavingAsksBeforeWorkOnATaskIsLost(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("campaign 3")
	c.student.Press("q")
	c.tells("leave without saving?")
	c.student.Press("esc")
	c.student.Enter("settle")
	c.student.Press("q", "q")
	c.tells("a solution is not handed in")
	c.teacher.Press("q")
	c.teacher.Shows("not handed in: 1")
	c.student.Press("s", "Anna", "enter")
	c.tells("solutions handed in as Anna: 1")
}

func TestARemoteControlDoesNotRevealAWithheldSolution(t *testing.T) {
	p := walkthrough.Present(filepath.Join(t.TempDir(), "presented.toml"))
	c := openPresentedTaskClass(t, p, "minutes =", "withhold = true\nminutes =")
	c.teacher.Press("pgdown")
	if c.teacher.M.Mode().Lesson().Attempt.Reached || !strings.Contains(c.teacher.M.Status.Current().Note, "Y shows the solution") {
		t.Errorf("the status is %+v", c.teacher.M.Status.Current())
	}
	c.teacher.Press("pgdown")
	if w := c.teacher.M.Mode().Lesson(); w.Step != w.Lesson.Tasks()[1] || w.Attempt.Reached {
		t.Errorf("the second press has not skipped the task:\n%s", c.teacher.M.View())
	}
}

// guest returns the student's side of the server.
func (c taskClass) guest() *guest { return c.student.M.Role().(*guest) }

func TestAStudentWhoPlaysTheSolutionHasSeenIt(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("hand-in Anna", "solution")
	if c.student.M.Mode().Lesson().Header().SawSolution {
		t.Error("the solution plays before the student has confirmed it")
	}
	c.student.Press("y")
	c.lists("Anna · student 1\n  ✗ week5, task 1 · saw the solution")
}

func TestOnlyAConnectedStudentSeesThePresenterSolveATask(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("hand-in Anna")
	connection := c.guest().line.Swap(nil)
	c.teacher.Enter("campaign 3", "settle")
	c.guest().watch(c.teacher.M)
	c.lists("Anna · not connected · student 1")
	c.guest().line.Store(connection)
	c.guest().watch(c.teacher.M)
	c.lists("Anna · student 1\n  ✗ week5, task 1 · saw the solution")
}

func TestAStudentLearnsThatTheirWorkIsNotHandedIn(t *testing.T) {
	c := openTaskClass(t)
	dir := filepath.Join(t.TempDir(), "homework")
	c.hall.AcceptHandIns(dir)
	c.guest().student = c.hall.folder.Join(1, "", nil)
	c.student.Press("a")
	c.student.Enter("hand-in Anna")
	if err := os.WriteFile(dir, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	c.tells("not handed in: the teacher's folder", "hint")
	c.tells("not handed in: the teacher's folder", "campaign 3", "settle")
	c.tells("hand-in: the teacher's folder", "hand-in")
	if err := os.Remove(dir); err != nil {
		t.Fatal(err)
	}
	c.tells("task 1 is handed in as Anna", "hand-in")
}

func TestAStudentConfirmsANameThatIsInUse(t *testing.T) {
	c := openTaskClass(t)
	if err := c.hall.folder.Join(2, "", nil).SetName("Anna"); err != nil {
		t.Fatal(err)
	}
	c.student.Press("a")
	c.tells("if that is you", "campaign 3", "settle", "hand-in Anna")
	c.tells("task 1 is handed in as Anna", "hand-in Anna")
}

func TestOutsideTheAttemptAStudentHandsInASession(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("hand-in Anna", "campaign 3", "settle", "fork own", "crash 1")
	c.tells("steps are handed in as Anna", "hand-in")
	c.lists("Anna · student 1 · other files: 1\n  ✓ week5, task 1 · 2 moves")
}

func TestASolutionThatIsPlayedAfterTheOwnOneIsNoHelp(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("hand-in Anna", "campaign 3", "settle", "again", "solution")
	c.student.Press("y")
	c.lists("Anna · student 1\n  ✓ week5, task 1 · 2 moves")
	if h := c.student.M.Mode().Lesson().Header(); h.SawSolution {
		t.Errorf("a saved file would have the header %+v", h)
	}
}

func TestACopyOfThePlayedSolutionDoesNotReplaceTheOwnOne(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("hand-in Anna", "tick 1", "campaign 3", "settle", "again", "solution")
	c.student.Press("y")
	c.tells("earlier solution stays", "again", "campaign 3", "settle")
}

func TestAnotherBranchIsNeverHandedInAsTheSolution(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("campaign 3", "settle", "fork own", "crash 1")
	c.guest().offered = taskState{} // as if the guest had left the attempt before the folder learned of it
	c.guest().Worked(c.student.M)
	if got := c.guest().offered.script; got != "" {
		t.Errorf("the branch is handed in for the moves %q", got)
	}
}

// beginEndlessCommand starts a command that runs until the test ends.
func (p *program) beginEndlessCommand() {
	ended := p.T.Context().Done()
	wait := func(*cmdrunner.Engine) cmdrunner.Outcome {
		<-ended
		return cmdrunner.Outcome{}
	}
	p.SetMaxWait(0)
	p.Update(func() {
		p.M.BeginWork(command.Line{Text: "wait", Spec: command.Find("wait")}, wait, func(screen.Outcome) {})
	})
}

func TestNothingIsHandedInWhileACommandRuns(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("hand-in Anna", "campaign 3", "settle")
	m, g := c.student.M, c.guest()
	walk := m.Mode().Lesson()

	g.offered, walk.Running = taskState{}, true
	g.Worked(m)
	walk.Running = false
	c.student.beginEndlessCommand()
	g.Worked(m)
	if g.offered != (taskState{}) {
		t.Errorf("an unfinished state is handed in: %+v", g.offered)
	}
	g.handIn(m, nil)
	if !strings.Contains(m.Status.Current().Note, "a command is running") {
		t.Errorf("the status is %+v", m.Status.Current())
	}
}

func TestAHandedInSessionSaysWhetherItHasTheLessonsSolution(t *testing.T) {
	c := openTaskClass(t)
	dir := t.TempDir()
	c.hall.AcceptHandIns(dir)
	c.guest().student = c.hall.folder.Join(1, "", nil)
	c.student.Press("a")
	c.tells("steps are handed in as own", "fork own", "campaign 3", "settle", "hand-in own")
	c.tells("steps are handed in as lazy", "return", "skip", "skip", "tick 1", "hand-in lazy", "hand-in lazy")
	for file, want := range map[string]bool{"own.raft": false, "lazy.raft": true} {
		if h := grade.ReadHeader(filepath.Join(dir, file)); h.SawSolution != want {
			t.Errorf("%s has the header %+v", file, h)
		}
	}
}

func TestAHandedInSessionHasNoWithheldSolution(t *testing.T) {
	c := openTaskClass(t, "minutes =", "withhold = true\nminutes =")
	dir := t.TempDir()
	c.hall.AcceptHandIns(dir)
	c.guest().student = c.hall.folder.Join(1, "", nil)
	c.student.Press("a")
	c.tells("1 step is handed in as Anna", "skip", "skip", "tick 1", "hand-in Anna")
	if h := grade.ReadHeader(filepath.Join(dir, "anna.raft")); h.SawSolution {
		t.Errorf("the header is %+v", h)
	}
}

func TestAPresentersFileSaysThatItHasAWithheldSolution(t *testing.T) {
	c := openTaskClass(t, "minutes =", "withhold = true\nminutes =")
	file := filepath.Join(t.TempDir(), "shown.raft")
	c.teacher.Press("Y", "y")
	c.teacher.Enter("save " + strconv.Quote(file))
	if h := grade.ReadHeader(file); !h.SawSolution {
		t.Errorf("the header is %+v", h)
	}
}

func TestANameCanHaveApostrophesAndQuotes(t *testing.T) {
	for typed, want := range map[string]string{
		`Bob O'Neil`: "Bob O'Neil", `D'Arcy O'Neil`: "D'Arcy O'Neil", `"Bob O'Neil"`: "Bob O'Neil", `Bob O\'Neil`: "Bob O'Neil",
		`'Anna Li'`: "Anna Li", `Anna\ Li`: "Anna Li", `"Anna Li`: "Anna Li",
	} {
		c := openTaskClass(t)
		c.tells("solutions handed in as "+want+": 0", "hand-in "+typed)
	}
}

func TestEscapeSaysWhatQuitDoesInAClass(t *testing.T) {
	c := openTaskClass(t)
	c.teacher.Press("esc")
	c.teacher.Shows("q ends the class")
	c.student.Press("esc")
	c.tells("q leaves the class")
}

func TestTheQuestionsOfHandInAreShownWhole(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.tells("count for Carl Partner", "hand-in Bob Ray", "hand-in Carl Partner")
	c.guest().student = c.hall.folder.Join(2, "a", func() string { return "Anna" })
	c.tells("steps are handed in", "fork own", "step 2", "hand-in")
	c.tells("this replaces", "step 1", "hand-in")
	c.tells(":hand-in WORD", "undo", "hand-in")
	c.tells("this replaces", "hand-in")
}

func TestAHandInSavesTheMovesOfAnUnsolvedTask(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.tells("leave the task?", "tick 1", "walk tour")
	c.student.Press("esc")
	if c.tells("handed in unsolved", "hand-in Anna"); c.student.M.Work.HasUnsavedMoves(&c.student.M.State) {
		t.Error("the moves count as unsaved")
	}
	c.student.Press("q")
	c.student.Lacks("without saving")
}

func TestNobodyInAClassPresentsFromTheList(t *testing.T) {
	c := openTaskClass(t)
	for _, user := range []*program{c.teacher, c.student} {
		user.Enter("walk")
		user.Shows("the course")
		user.Lacks("p present")
	}
}

func TestEnterAloneEndsNoClassAndNoAttempt(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.tells("leave the task?", "tick 1", "walk tour")
	if c.student.Press("enter"); !c.student.M.Work.HasUnsavedMoves(&c.student.M.State) {
		t.Error("the student's moves are lost")
	}
	c.teacher.Press("q")
	c.teacher.Shows("end the class?", "▸ n  stay here")
}
