package class

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/muesli/termenv"

	"raftviz/cluster/command"
	"raftviz/internal/class/classfile"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/display"
	"raftviz/walkthrough"
)

// savedClass is a class whose server can be started several times. Nothing is saved but by the test's calls.
type savedClass struct {
	t              *testing.T
	state, handIns string
	lesson         *walkthrough.Lesson
	hall           *Hall
	teacher        *program
	code           string
	// said has what the last start has told the teacher before its question.
	said string
	// homework has the lessons of a class without a presenter.
	homework []*walkthrough.Lesson
	// sent is that of joinWithRelay.
	sent relay
}

// seated is a student of a savedClass.
type seated struct {
	*program
	seat *Seat
}

func week5(t *testing.T, edits ...string) *walkthrough.Lesson {
	text, _ := os.ReadFile("testdata/week5.md")
	lesson, err := walkthrough.Parse("week5.md", strings.NewReplacer(edits...).Replace(string(text)))
	if err != nil {
		t.Fatal(err)
	}
	return lesson
}

// beginSavedClass starts a class. Without a lesson, it has no presenter.
func beginSavedClass(t *testing.T, lesson *walkthrough.Lesson) *savedClass {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	c := &savedClass{t: t, state: filepath.Join(t.TempDir(), "class"), handIns: t.TempDir(), lesson: lesson}
	c.start("first", true)
	return c
}

func (c *savedClass) start(code string, resumes bool) {
	c.hall = NewHall(1)
	c.hall.AcceptHandIns(c.handIns)
	if c.lesson != nil {
		c.hall.SetLessons([]*walkthrough.Lesson{c.lesson})
	}
	if c.homework != nil {
		c.hall.SetHomework(c.homework)
	}
	ask := func(SavedClass) (bool, error) {
		c.said = fmt.Sprint(c.hall.DescribeSaved())
		return resumes, nil
	}
	var err error
	if c.code, err = c.hall.Keep(c.state, code, ask); err != nil {
		c.t.Fatal(err)
	}
	if c.lesson != nil {
		progress, _ := walkthrough.OpenProgress("")
		walk := lessons.Walk{Lesson: c.lesson, Progress: progress, Presents: walkthrough.Present(lessons.PresentationFile())}
		c.teacher = present(c.t, c.hall, lessons.Show(c.hall.ResumeLesson(walk)))
	}
}

// restart saves the class and some students, and resumes it.
func (c *savedClass) restart(students ...seated) {
	for _, s := range students {
		s.save()
	}
	c.hall.saveClass(&writer{hall: c.hall, file: c.hall.files.Class()})
	c.start("second", true)
}

func (c *savedClass) join(place string) seated { return c.joinWithKey(place, GuestKey{}) }

func (c *savedClass) joinWithKey(place string, key GuestKey) seated {
	g := newGuest(c.hall, key, Terminal{}, Return{Place: place, Command: "ssh -p 2222 " + place + "@192.168.10.20"})
	g.line.Store(&line{})
	seat := &Seat{guest: g}
	first := seat.beginAccount(screen.Appearance{})
	c.hall.enter(seat)
	seat.resumePlace()
	return seated{openOnStage(c.t, first), seat}
}

func (s seated) save() {
	reply := make(chan placeCopy, 1)
	s.Send(copyRequest(reply))
	s.seat.savePlace(<-reply)
}

func (c *savedClass) listHandIns() []string {
	files, _ := filepath.Glob(filepath.Join(c.handIns, "*.raft"))
	return files
}

func (c *savedClass) checkSaid(texts ...string) {
	c.t.Helper()
	for _, text := range texts {
		if !strings.Contains(c.said, text) {
			c.t.Errorf("the start does not say %q, but %s", text, c.said)
		}
	}
}

// editPlace replaces a text in the file of a place, and gives it a valid checksum.
func (c *savedClass) editPlace(place, old, now string) {
	c.t.Helper()
	var content json.RawMessage
	file := c.hall.files.Place(place)
	if err := file.Read(&content); err != nil || !strings.Contains(string(content), old) {
		c.t.Fatalf("%v: the place has no %s:\n%s", err, old, content)
	}
	if err := file.Write([]byte(strings.ReplaceAll(string(content), old, now))); err != nil {
		c.t.Fatal(err)
	}
}

func beginAtTask(t *testing.T) *savedClass {
	c := beginSavedClass(t, week5(t))
	c.teacher.Press("L", "down", "enter")
	return c
}

func TestAResumedLabHasItsBranchesAndBreakpoints(t *testing.T) {
	c := beginSavedClass(t, nil)
	anna := c.join("anna")
	anna.Press("H")
	anna.Do("cluster nodes=2 seed=7 prevote=true", "given 1 log=1,2 term=2", "campaign 1", "settle", "put x 1", "settle",
		"fork mine", "breakpoint leader == 2", "crash 2", "back 3")
	want := anna.M.Viewer.State()
	branches, breakpoints := want.Branches, len(want.Breakpoints)
	script, _ := anna.M.Saved()
	for range 2 { // the second time from the restored screen
		c.restart(anna)
		anna = c.join("anna")
		anna.Shows("your work is restored")
		got, _ := anna.M.Saved()
		if now := anna.M.Viewer.State(); got != script || !slices.Equal(now.Branches, branches) || len(now.Breakpoints) != breakpoints {
			t.Fatalf("the branches are %v, want %v, and the session is\n%s", now.Branches, branches, got)
		}
	}
	c.join("ben").Lacks("restored")
}

func TestAResumedTaskHasItsMovesItsHintsAndItsRules(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join("anna")
	anna.Press("a", "I")
	anna.Enter("hand-in Anna", "campaign 3")
	c.restart(anna)
	c.teacher.Shows("Task A")
	anna = c.join("anna")
	anna.Shows("your work is restored", "Who would vote for n3?")
	anna.Enter("crash 1")
	anna.Shows("allow")
	anna.Enter("settle")
	anna.Shows("task 1 is handed in as Anna")
	if c.code != "first" || !strings.Contains(c.hall.roster(c.teacher.M), "2 moves · hints: 1") {
		t.Errorf("the code is %s, and the list is\n%s", c.code, c.hall.roster(c.teacher.M))
	}
}

func TestAHandInAfterTheLastSaveIsNeitherLostNorDoubled(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join("anna")
	anna.Press("a")
	anna.Enter("hand-in Anna Li", "tick 1", "campaign 3", "settle")
	c.restart() // her place has no name yet
	anna = c.join("anna")
	c.teacher.Send(func() {})
	c.teacher.Shows("1 of 1 have solved it")
	anna.Press("a")
	anna.Enter("campaign 3", "settle")
	anna.Shows("replaces your earlier file")
	if files := c.listHandIns(); len(files) != 1 {
		t.Errorf("the files are %v", files)
	}
	other := c.join("other")
	other.Enter("hand-in Anna Li")
	other.Shows("is in use")
}

func TestASolutionThatWaitsForANameIsResumed(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join("anna")
	anna.Press("a")
	anna.Enter("campaign 3", "settle")
	anna.Press("q")
	c.restart(anna)
	anna = c.join("anna")
	anna.Enter("hand-in Anna")
	anna.Shows("solutions handed in as Anna: 1")
	c.teacher.Press("A")
	c.teacher.Shows("the solution of student 1")
}

func TestMovesAtAnEditedTaskComeBackAsABranch(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join("anna")
	anna.Press("a")
	anna.Enter("campaign 3")
	want := anna.M.Viewer.State().Branch.Newest
	c.lesson = week5(t, "leader == 3", "leader == 2")
	c.restart(anna)
	c.checkSaid("the lesson has changed", `the task of "Task A: a short log wins" has changed`)
	anna = c.join("anna")
	anna.Shows("The lesson has changed", ":branch task shows them")
	anna.Press("esc")
	if moves := anna.M.Viewer.State().Task.Moves; moves != 0 || anna.M.Mode().Lesson().OpenTask() == nil {
		t.Errorf("the new task has %d moves", moves)
	}
	anna.Do("branch task")
	if got := anna.M.Viewer.State().Branch.Newest; got != want {
		t.Errorf("the branch has %d steps, want %d", got, want)
	}
}

func TestVotesAreResumedUnlessTheClassHasVotedAgain(t *testing.T) {
	c := beginSavedClass(t, walkthrough.OwnLesson("en", "five-minutes"))
	c.teacher.Press("L", "down", "down", "enter")
	for lessons.HasMoreText(c.teacher.M) {
		c.teacher.Press(" ")
	}
	anna, ben := c.join("anna"), c.join("ben")
	anna.Press("2")
	ben.Press("1")
	c.restart(anna, ben)
	c.join("anna").Shows("▸ 2")
	c.teacher.Send(func() {})
	c.teacher.Shows("2 of 2 have answered")
	c.teacher.Press("A", "v")
	c.restart()
	c.join("ben").Shows("▸ 1")
	c.teacher.Send(func() {})
	c.teacher.Shows("0 of 2 have voted again")
}

func TestAVoteForAnOptionThatTheLessonHasLostDoesNotCount(t *testing.T) {
	presenter, student, follow := openVote(t)
	presenter.role().hall.castAt(askedIn(presenter.M.Mode().Lesson()), 12, 9, past)
	follow()
	presenter.Send(func() {})
	presenter.Shows("0 of 1 have answered")
	if answers := student.M.Mode().Lesson().Answers; len(answers) > 0 {
		t.Errorf("the student has the answers %v", answers)
	}
}

func TestThePresenterResumesAtTheSamePartOfASlide(t *testing.T) {
	c := beginSavedClass(t, walkthrough.OwnLesson("en", "tour"))
	for c.teacher.M.Mode().Lesson().Step == 0 || c.teacher.M.Mode().Lesson().Click == 0 {
		c.teacher.Press(" ")
		c.teacher.PlayToTheEnd()
	}
	want := c.teacher.M.Mode().Lesson()
	c.restart()
	if got := c.teacher.M.Mode().Lesson(); got.Position != want.Position || got.Click != want.Click {
		t.Errorf("the presenter is at %v, part %d, want %v, part %d", got.Position, got.Click, want.Position, want.Click)
	}
}

func TestADamagedPlaceCostsOnlyItsOwnWorkAndIsKept(t *testing.T) {
	c := beginSavedClass(t, nil)
	for _, place := range []string{"anna", "ben"} {
		s := c.join(place)
		s.Press("H")
		s.Do("run 3")
		s.save()
	}
	file := string(c.hall.files.Place("anna"))
	text, _ := os.ReadFile(file)
	edited := strings.Replace(string(text), "run 3", "run 4", 1)
	if err := os.WriteFile(file, []byte(edited), 0o600); err != nil {
		t.Fatal(err)
	}
	c.restart()
	c.join("anna").Shows("Your saved work cannot be read.")
	c.join("ben").Do("expect tick == 3")
	if kept, _ := os.ReadFile(file + ".1.unread"); string(kept) != edited || c.hall.warning.get() == nil {
		t.Errorf("the warning is %v, and the kept file has %q", c.hall.warning.get(), kept)
	}
}

func TestANewClassHasANewCodeAndKeepsTheFilesOfTheOldOne(t *testing.T) {
	c := beginAtTask(t)
	c.join("anna")
	c.restart()
	c.start("third", false)
	c.start("fourth", false) // it has had no student
	c.teacher.Lacks("I hint")
	if kept := classfile.Folder(c.state + ".previous"); c.code != "fourth" || c.hall.HasPlace("anna") || len(kept.Places()) != 1 {
		t.Errorf("the code is %s, and %d places are kept", c.code, len(kept.Places()))
	}
}

func TestScreensThatTheGuardHasClosedWaitForRecover(t *testing.T) {
	c := beginSavedClass(t, nil)
	anna := c.join("anna")
	anna.Press("H")
	anna.Do("run 3")
	anna.loseClusters()
	c.restart(anna)
	anna = c.join("anna")
	anna.Shows(":recover restores your work")
	anna.Press("esc")
	anna.Enter("recover")
	anna.Do("expect tick == 3")
}

func TestTheOldestScreensOfALargePlaceAreLeftOut(t *testing.T) {
	c := beginSavedClass(t, nil)
	anna := c.join("anna")
	anna.Press("H")
	anna.Do("run 3")
	p := anna.seat.guest.copyScreens([]*screen.Model{anna.M})
	large := json.RawMessage(`"` + strings.Repeat("x", classfile.MaxBytes) + `"`)
	p.Open = slices.Insert(p.Open, 0, storedScreen[json.Marshaler]{Shelf: large})
	anna.seat.savePlace(p)
	c.restart()
	c.join("anna").Shows("too large to be saved")
}

func TestACommandIsSavedWhileTheNextOneRuns(t *testing.T) {
	s := seatStudent(t, NewHall(1))
	s.run("run 3")
	s.waitUntil(func(m *screen.Model) bool {
		m.BeginWork(command.Line{Text: "seeds", Spec: command.Find("seeds")}, func(e *cmdrunner.Engine) cmdrunner.Outcome {
			<-t.Context().Done()
			return e.Run(command.Read("print tick"))
		}, func(screen.Outcome) {})
		return true
	})
	reply := make(chan placeCopy, 1)
	s.program.Send(copyRequest(reply))
	if text, _ := json.Marshal(<-reply); !strings.Contains(string(text), "run 3") {
		t.Errorf("the place is %s", text)
	}
}

func TestScreensDoNotOpenByThemselvesAfterAnError(t *testing.T) {
	c := beginSavedClass(t, nil)
	anna := c.join("anna")
	anna.Press("H")
	anna.Do("run 3")
	anna.seat.screens, anna.seat.err = screen.NewScreens(anna.M), errors.New("a bug")
	anna.seat.saveLastState()
	c.join("anna").Shows(":recover restores your work")
}

func TestTheTeacherLearnsThatTheClassIsNotSaved(t *testing.T) {
	c := beginSavedClass(t, nil)
	anna := c.join("anna")
	if err := os.RemoveAll(c.state); err != nil || os.WriteFile(c.state, nil, 0o600) != nil {
		t.Fatal("the folder cannot be replaced")
	}
	anna.Press("H")
	anna.Do("run 3")
	anna.save()
	if warning := c.hall.warning.get(); warning == nil || !strings.Contains(warning.String(), "the class is not saved") {
		t.Errorf("the warning is %v", warning)
	}
	_ = os.Remove(c.state)
	anna.save()
	if warning := c.hall.warning.get(); warning != nil || !c.hall.HasPlace("anna") {
		t.Errorf("the warning is still %v", warning)
	}
}

func TestCtrlCAsksBeforeItEndsAClass(t *testing.T) {
	presenter, _ := openClassOfOne(t, "election")
	presenter.Press("ctrl+c")
	presenter.Shows("end the class? students connected: 1")
	presenter.Press("n", "ctrl+c")
	presenter.Shows("end the class?")
	if !presenter.role().Accept(presenter.M, tea.KeyMsg{Type: tea.KeyCtrlC}) {
		t.Error("a second ctrl-c does not end the class")
	}
}

func TestTheVoteOpensWithTheQuestion(t *testing.T) {
	head, premise := "+++\ntitle = 'A'\nlang = 'en'\nminutes = 1\n+++\n## A\n", strings.Repeat("A long premise.\n\n", 9)
	long, err := walkthrough.Parse("long.md", head+premise+"~~~question\nWhich?\n- one\n- [x] two\n~~~\n")
	if err != nil {
		t.Fatal(err)
	}
	c := beginSavedClass(t, long)
	if !lessons.HasMoreText(c.teacher.M) {
		t.Fatal("the test needs a question that is not on the first part of its slide")
	}
	early := c.join("early")
	early.Press("1")
	early.Shows("the vote opens when the question is on the screen")
	c.teacher.Press("A")
	c.teacher.Lacks("show the votes")
	c.teacher.Press("esc", " ")
	c.join("late").Press("1")
	c.teacher.Send(func() {})
	c.teacher.Shows("1 of 2 have answered")
}

func TestAHomeScreenHasTheHintForTheThemeOnce(t *testing.T) {
	student := join(t, NewHall(1))
	student.Send(display.Display{Name: "tmux-256color", Colours: termenv.ANSI256, Replies: true})
	if view := student.M.View(); strings.Count(view, ":theme light") != 1 {
		t.Errorf("the student sees\n%s", view)
	}
}
