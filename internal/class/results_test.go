package class

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/internal/class/classfile"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// beginQuiz starts a class with the lesson quiz.
func beginQuiz(t *testing.T, isHomework bool) *savedClass {
	if !isHomework {
		return beginSavedClass(t, quiz(t))
	}
	c := beginSavedClass(t, nil)
	c.homework = []*walkthrough.Lesson{quiz(t)}
	c.hall.SetHomework(c.homework)
	return c
}

// relay is the program of a seat whose screens the test runs. It passes on the functions that the hall sends.
type relay chan func()

func (relay) Init() tea.Cmd { return nil }
func (relay) View() string  { return "" }
func (r relay) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if f, ok := msg.(func()); ok {
		r <- f
	}
	return r, nil
}

// joinWithRelay is join for a seat that can close, and can get a place.
func (c *savedClass) joinWithRelay(place string) seated {
	s, hall := c.join(place), c.hall
	if c.sent == nil {
		c.sent = make(relay)
	}
	s.seat.screens, s.seat.ended = s.Probe.(*screen.Probe).Screens, make(chan struct{})
	s.seat.program = tea.NewProgram(c.sent, tea.WithInput(nil), tea.WithoutRenderer(), tea.WithoutSignalHandler())
	go func() {
		defer close(s.seat.ended)
		_, _ = s.seat.program.Run()
		hall.leave(s.seat)
	}()
	c.t.Cleanup(s.seat.program.Quit)
	return s
}

// give gives a place to a student of joinWithRelay.
func (c *savedClass) give(from int, to seated) {
	c.t.Helper()
	result := make(chan error)
	go func() { result <- c.hall.GivePlace(from, to.seat.guest.number) }()
	select {
	case adopt := <-c.sent:
		to.Send(adopt)
	case err := <-result:
		c.t.Fatal(err)
	}
	if err := <-result; err != nil {
		c.t.Fatal(err)
	}
	to.closeNews()
}

func (s seated) hangUp() {
	s.save()
	s.seat.guest.line.Store(nil)
}

func (s seated) leaveScreen() {
	if s.Press("q"); s.M.Frame().Dialog != nil {
		s.Press("y")
	}
}

func (s seated) leaveOwnScreens() {
	for s.M != s.All()[0] {
		before := s.M
		if s.leaveScreen(); s.M == before {
			return
		}
	}
}

func (p *program) openStep(step int) {
	p.Press("L", strconv.Itoa(step+1), "enter")
	if p.M.Frame().Dialog != nil {
		p.Press("y") // it leaves a task
	}
}

// jump opens a step of the homework past its open questions, as 0.17.0 has allowed. Its saved classes have such students.
// The keys follow in that step.
func (c *savedClass) jump(s seated, step int, keys ...string) {
	c.hall.homework = nil
	s.openStep(step)
	s.Press(keys...)
	c.hall.homework = c.homework
}

// showStep shows a step to a student: on the presenter's screen, or else in their homework.
func (c *savedClass) showStep(s seated, step int) {
	c.t.Helper()
	if c.lesson != nil {
		s.leaveOwnScreens()
		c.teacher.openStep(step)
		s.follow()
	} else {
		if w := s.M.Mode().Lesson(); w == nil || w.Attempt.Moves > 0 { // each solution needs a new attempt
			s.leaveOwnScreens()
			s.Enter("walk quiz")
		}
		c.jump(s, step)
	}
	if w := s.M.Mode().Lesson(); w == nil || w.Step != step {
		c.t.Fatalf("the student is not at step %d:\n%s", step+1, s.M.View())
	}
}

func (c *savedClass) showEnd(s seated) {
	if c.lesson == nil {
		c.showStep(s, len(quizHasTask))
		c.jump(s, len(quizHasTask), " ")
		return
	}
	c.teacher.openStep(len(quizHasTask))
	c.teacher.Press(" ")
	s.follow()
}

// choose answers the shown question of quiz, whose options are shuffled.
func (s seated) choose(text string) {
	at := slices.IndexFunc(s.M.Mode().Lesson().Question().Options, func(o walkthrough.Option) bool { return o.ID() == text })
	s.Press(strconv.Itoa(at + 1))
}

// solve solves the shown task of quiz, with two moves and some ticks.
func (c *savedClass) solve(s seated, ticks int) {
	if c.lesson != nil {
		s.Press("a")
		s.closeMenuWith("enter") // a question has set an earlier copy aside
	}
	s.Enter(append(slices.Repeat([]string{"tick 1"}, ticks), "campaign 2", "settle")...)
}

func TestTheScoreHasTheAnswersFromBeforeTwoResumes(t *testing.T) {
	c := beginQuiz(t, false)
	for i, option := range []string{"right", "wrong"} {
		anna := c.join("anna")
		c.showStep(anna, 2*i)
		anna.choose(option)
		c.restart(anna)
	}
	anna := c.join("anna")
	c.showEnd(anna)
	anna.Shows("1 of 2 questions answered right")
}

func TestTheScoreOutlastsAnExampleOfThePresenter(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	anna.choose("right")
	c.teacher.Enter("examples put")
	anna.follow()
	c.teacher.Press("q")
	c.showEnd(anna)
	anna.Shows("1 of 1 question answered right")
}

func TestATaskThatIsSolvedInClassCountsOnEachScreen(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	for _, step := range []int{1, 3} {
		c.showStep(anna, step)
		c.solve(anna, 0)
	}
	c.teacher.openStep(len(quizHasTask))
	anna.openStep(len(quizHasTask))
	anna.Press(" ")
	anna.Shows("yours", "2 of 2 tasks solved")
	anna.leaveOwnScreens()
	c.showEnd(anna)
	anna.Shows("you: 1", "2 of 2 tasks solved")
	if solved := anna.seat.guest.progress.Solved(c.lesson); solved != 2 {
		t.Errorf("her list of lessons has %d solved tasks", solved)
	}
}

func TestAHandInCountsForTheScoreButOpensNoWithheldStep(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	c.showStep(anna, 1)
	anna.Enter("hand-in Anna")
	c.solve(anna, 0)
	c.teacher.openStep(2)
	c.restart() // her place has neither the name nor the solution
	anna = c.join("anna")
	c.showEnd(anna)
	anna.Shows("1 of 2 tasks solved")

	namesake := c.join("other")
	namesake.Enter("hand-in Anna", "hand-in Anna")
	c.showStep(namesake, 1)
	namesake.Press("a")
	if namesake.M.Mode().Lesson().Passed(1) || namesake.seat.guest.progress.Solved(c.lesson) > 0 {
		t.Error("a name has solved the task")
	}
}

func TestARestoredCopyOfThePresentersLessonLeavesTheProgressAlone(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	c.showStep(anna, 3)
	anna.Press("a")
	c.restart(anna)
	anna = c.join("anna")
	anna.openStep(4)
	if r := anna.seat.guest.progress.Of(c.lesson); r.Step != 0 {
		t.Errorf("her own progress is %+v", r)
	}
}

func TestTheClassFollowsALessonThatThePresenterLoadsAgain(t *testing.T) {
	c := beginQuiz(t, false)
	anna := c.join("anna")
	anna.Press("2")
	edited := quiz(t)
	slices.Reverse(edited.Steps[0].Question.Options)
	progress, _ := walkthrough.OpenProgress("")
	c.teacher.Send(func() { c.teacher.M.Open(lessons.Show(lessons.Walk{Lesson: edited, Progress: progress})) })
	anna.follow()
	anna.Shows("▸ 1 " + edited.Steps[0].Question.Options[0].ID())
}

func TestAGivenPlaceKeepsTheNewerVote(t *testing.T) {
	c := beginQuiz(t, false)
	old := c.join("old")
	old.Press("1")
	c.restart(old)
	now := c.joinWithRelay("new")
	now.Press("esc", "2")
	c.give(1, now)
	if votes := countOptions(c.lesson.Steps[0].Question, c.hall.listChoices(c.lesson, 0)); !slices.Equal(votes, []int{0, 1}) {
		t.Errorf("the votes are %v", votes)
	}
}

// showResults lets a student run some questions of the homework, so that the last page judges their answers.
func (c *savedClass) showResults(s seated, steps ...int) {
	for _, step := range steps {
		c.showStep(s, step)
		c.jump(s, step, " ")
	}
}

func TestAGivenPlaceIsMergedWithTheNewerProgress(t *testing.T) {
	for _, steps := range [][2]int{{2, 4}, {4, 2}} {
		c := beginQuiz(t, true)
		answer := func(s seated, first string, step int) {
			c.showStep(s, 0)
			s.choose(first)
			c.showStep(s, step)
			s.choose("right")
		}
		old, now := c.joinWithRelay("old"), c.joinWithRelay("new")
		answer(old, "wrong", steps[0])
		old.hangUp()
		answer(now, "right", steps[1])
		c.give(1, now)
		if r := now.seat.guest.progress.Of(c.homework[0]); r.Step != 4 || len(r.Chosen) != 3 {
			t.Errorf("%v: the progress is %+v", steps, r)
		}
		c.showResults(now, 0, 2, 4)
		for range 2 { // on the given screen, and on the one below it
			c.showEnd(now)
			now.Shows("3 of 3 questions answered right")
			now.leaveScreen()
		}
	}
}

func TestAnAnswerOnAGivenScreenCountsOnTheOneBelowIt(t *testing.T) {
	c := beginQuiz(t, true)
	old, now := c.joinWithRelay("old"), c.joinWithRelay("new")
	c.showStep(old, 0)
	old.hangUp()
	c.showStep(now, 2)
	c.give(1, now)
	now.choose("right")
	now.leaveScreen()
	c.showResults(now, 0)
	c.showEnd(now)
	now.Shows("1 of 1 question answered right")
}

func TestAGivenSolutionThatWaitsForANameReplacesAHint(t *testing.T) {
	c := beginQuiz(t, false)
	old, now := c.joinWithRelay("old"), c.joinWithRelay("new")
	c.showStep(old, 1)
	c.solve(old, 0)
	old.leaveOwnScreens()
	old.hangUp()
	now.follow()
	now.Press("a", "I")
	c.give(1, now)
	now.Enter("hand-in Anna")
	now.Shows("solutions handed in as Anna: 1")
}

func TestTheDialogOffersNewPlacesFirstAndWarnsOfARestoredOne(t *testing.T) {
	c := beginQuiz(t, false)
	c.restart(c.join("anna"), c.join("ben"))
	c.join("ben")
	c.join("empty")
	voter := c.join("voter")
	voter.Press("esc", "1")
	voter.save()
	c.teacher.Press("A", "g", "enter")
	rest := c.teacher.M.View()
	for _, row := range []string{"student 3 · no name yet · new and empty", "student 4 · no name yet  ", "student 2 · no name yet · restored"} {
		var isFound bool
		if _, rest, isFound = strings.Cut(rest, row); !isFound {
			t.Fatalf("%q is not in its row:\n%s", row, c.teacher.M.View())
		}
	}
	c.teacher.Press("enter")
	c.teacher.Shows("give it to student 3", "this cannot be undone")
	c.teacher.Lacks("already has")
	c.teacher.Press("n", "A", "g", "enter", "down", "down", "enter")
	c.teacher.Shows("student 2 already has a restored place", "this cannot be undone")
}

func TestAPlaceIsNotGivenFromAnOutdatedFile(t *testing.T) {
	c := beginSavedClass(t, nil)
	old := c.sit("old")
	c.sit("new")
	c.hall.noteSolution(old.guest, asked{"lesson", 0}, solution{moves: 1, script: strings.Repeat("x", classfile.MaxBytes)})
	old.Close() // its last save fails, and the file before it stays
	err := c.hall.GivePlace(1, 2)
	if err == nil || !strings.Contains(err.Error(), "the class is not saved") || !c.hall.HasPlace("old") {
		t.Errorf("the error is %v, and the old place exists: %v", err, c.hall.HasPlace("old"))
	}
}

func TestOnlyTheFirstRowOfASlideHasTheWayBack(t *testing.T) {
	anna := beginQuiz(t, false).join(ownCode)
	for _, size := range [][2]int{{80, 24}, {120, 36}, {160, 45}, {60, 45}} {
		anna.Resize(size[0], size[1])
		first, below, _ := strings.Cut(anna.M.View(), "\n")
		if !strings.Contains(first, ownCommand) || strings.Contains(below, ownCommand+" ·") {
			t.Errorf("%v: the student sees\n%s", size, anna.M.View())
		}
	}
}
