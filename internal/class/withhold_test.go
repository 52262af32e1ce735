package class

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/ui/config"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file tests the law that no key and no command leads a student to a withheld solution.

// examText has a question that sends the reader behind the task. Only the solution has the note "secret".
const examText = "+++\ntitle = 'Exam'\nlang = 'en'\nminutes = 1\ncluster = 'nodes=2 seed=1'\nwithhold = true\n+++\n" +
	"## Warm-up\n```question ordered review=exam review-step=3\nWhich?\n- [x] right\n- wrong\n```\n" +
	"## Elect\n```raft\nsettle\n```\n```task\nElect n2.\nstudent\nexpect leader == 2\nsolution:\nnote secret\ncampaign 2\nsettle\n```\nThe secret is n2.\n" +
	"## Afterwards\n```raft\nput x 1\nsettle\n```\nDone.\n## Summary\nThat is all.\n"

func parseExam(t *testing.T, edits ...string) *walkthrough.Lesson {
	l, err := walkthrough.Parse("exam.md", strings.NewReplacer(edits...).Replace(examText))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// beginExam returns a class whose homework is the exam, and a student at its task.
func beginExam(t *testing.T, edits ...string) (*savedClass, seated) {
	c := beginSavedClass(t, nil)
	c.homework = []*walkthrough.Lesson{parseExam(t, edits...)}
	c.hall.SetHomework(c.homework)
	s := c.joinWithRelay("anna")
	s.Enter("walk exam")
	s.Press("1", " ")
	s.Enter("walk exam step 2")
	return c, s
}

// hasSecret reports whether a screen of the student shows the solution, or has it on any branch.
func (s seated) hasSecret() bool {
	for _, m := range s.All() {
		if work, ok := screen.CopyWork(m); ok {
			if commands, _ := work.Shelf.MarshalJSON(); strings.Contains(string(commands), "note secret") {
				return true
			}
		}
	}
	return strings.Contains(s.M.View(), "secret")
}

// listAllKeys returns each key of the main screen and of a lesson once, but for those that end the connection.
func listAllKeys() (keys []string) {
	for _, action := range screen.ActionsWith(nil) {
		if !action.Fixed && !action.Typed {
			keys = append(keys, action.Keys...)
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// listAllLines returns an example of each command, and each word that the prompt completes.
func listAllLines(t *testing.T, p *program) (lines []string) {
	for _, spec := range command.Specs() {
		lines = append(lines, spec.Examples[0])
	}
	p.Press(":", "tab")
	for _, choice := range p.M.Frame().Prompt.Choices {
		if command.Find(choice.Text) == nil {
			lines = append(lines, choice.Text)
		}
	}
	p.Press("esc")
	if !slices.Contains(lines, "walk") {
		t.Fatalf("the words of the prompt are missing in %q", lines)
	}
	return lines
}

// closeBoxes closes the dialogs, menus and prompts of a screen.
func (p *program) closeBoxes() {
	for range 3 {
		if f := p.M.Frame(); f.Dialog != nil || f.Prompt != nil || f.Home != nil {
			p.Press("esc")
		}
	}
}

// tryEachItem gives an input, and then again for each item of the menu that it opens. start restores the screen.
func tryEachItem(p *program, start, input, check func()) {
	const mostItems = 6 // the list of lessons has the teacher's first
	for item := range mostItems {
		start()
		input()
		check()
		d := p.M.Frame().Dialog
		if d == nil || item >= len(d.Menu) {
			return
		}
		p.Press("home")
		p.Press(slices.Repeat([]string{"down"}, item)...)
		p.Press("enter")
		check()
	}
}

func TestNoKeyAndNoCommandLeadsToAWithheldSolution(t *testing.T) {
	_, s := beginExam(t)
	start := func() {
		s.seat.guest.line.Store(&line{cut: func() {}}) // some keys hang up
		s.closeBoxes()
		s.leaveOwnScreens()
		s.Enter("walk exam step 2")
		if w := s.M.Mode().Lesson(); w == nil || w.OpenTask() == nil {
			t.Fatalf("the student is not at the task:\n%s", s.M.View())
		}
	}
	try := func(name string, input func()) {
		tryEachItem(s.program, start, input, func() {
			if s.hasSecret() {
				t.Fatalf("%q leads to the solution:\n%s", name, s.M.View())
			}
		})
	}
	for _, key := range labtest.Sample(listAllKeys(), 4) {
		try(key, func() { s.Send(config.Press(key)) })
	}
	lines := listAllLines(t, s.program)
	for _, line := range labtest.Sample(lines, 4) {
		try(line, func() { s.Enter(line) })
	}
	for _, word := range slices.DeleteFunc(lines, func(line string) bool { return command.SpecOf(line) != nil }) {
		for step := 3; step <= 4; step++ {
			line := fmt.Sprintf("%s exam step %d", word, step)
			try(line, func() { s.Enter(line) })
		}
	}
	try("the list of steps", func() { s.Press("L") })
}

func TestATypedStepStopsAtTheTaskUntilItIsSolved(t *testing.T) {
	_, s := beginExam(t)
	s.Enter("walk exam step 3")
	s.Shows("2 of 4: Elect", "solve the task first")
	s.Enter("campaign 2", "settle", "walk exam step 3")
	s.closeMenuWith("y")
	s.Shows("3 of 4: Afterwards")
	if !s.hasSecret() {
		t.Error("the judge does not find the solution in the history")
	}
}

func TestASavedProgressBehindTheBarOpensAtTheTask(t *testing.T) {
	c, s := beginExam(t, "withhold = true", "")
	s.Enter("walk exam step 3")
	s.Press(" ")
	s.leaveOwnScreens()
	c.homework = []*walkthrough.Lesson{parseExam(t)}
	c.restart(s)
	s = c.join("anna")
	s.Enter("walk exam")
	if s.Shows("2 of 4: Elect"); s.hasSecret() {
		t.Error("the lesson has the solution")
	}
}

// closeMenuWith presses a key if a menu is open.
func (s seated) closeMenuWith(key string) {
	if s.M.Frame().Dialog != nil {
		s.Press(key)
	}
}

// In 0.15.0, a student has typed a step behind the task. Their file has that step, and the solution in the history.
func TestAPlaceThatIsBehindTheBarReturnsToItsTask(t *testing.T) {
	for _, isGiven := range []bool{false, true} {
		c, s := beginExam(t, "withhold = true", "")
		s.Enter("walk exam step 3", "put y 2")
		s.hangUp()
		c.editPlace("anna", `"withholds":false`, `"withholds":true`)
		c.editPlace("anna", `"firstStep":0`, `"firstStep":2`)
		c.homework = []*walkthrough.Lesson{parseExam(t)}
		c.restart()
		if isGiven {
			s = c.joinWithRelay("new")
			s.closeNews()
			c.give(1, s)
		} else {
			s = c.join("anna")
			s.closeNews()
		}
		s.Shows("2 of 4: Elect")
		if s.hasSecret() {
			t.Errorf("given %v: the restored place has the solution", isGiven)
		}
	}
}

func TestOnlyACopyOfThePresentersLessonIsBehindTheTasksThatTheyHaveShown(t *testing.T) {
	c := beginSavedClass(t, parseExam(t))
	s := c.join("anna")
	s.Press("1")
	c.showStep(s, 1)
	s.Press("a", "X")
	s.Shows("solve the task first")
	if s.hasSecret() {
		t.Fatal("the copy of the open task has the solution")
	}
	c.teacher.Press("Y", "y")
	c.showStep(s, 2)
	s.Press("a")
	c.restart(s)
	s = c.join("anna")
	s.Press("L", "4", "enter")
	s.Shows("yours", "4 of 4: Summary")
}

func TestARestoredCopyStaysBehindTheTaskThatTheStudentHasSolved(t *testing.T) {
	c := beginSavedClass(t, parseExam(t))
	s := c.join("anna")
	c.showStep(s, 1)
	s.Press("a")
	s.Enter("campaign 2", "settle")
	s.Press("X")
	c.lesson = parseExam(t, "put x 1", "put x 2")
	c.restart(s)
	s = c.join("anna")
	s.closeNews()
	s.Shows("3 of 4: Afterwards")
}

func TestSkippingATaskSaysThatItsLaterStepsStayClosed(t *testing.T) {
	_, s := beginExam(t)
	s.Press("X")
	if s.Shows("4 of 4: Summary", "solve the task first"); s.hasSecret() {
		t.Error("the summary has the solution")
	}
}

func TestThePresenterLearnsWhatTheStepAfterATaskShows(t *testing.T) {
	for _, tt := range []struct {
		edits      []string
		skip, note string
	}{
		{nil, "X skip", "the next steps need the solution: Y shows it"},
		{[]string{"put x 1", "cluster nodes=2"}, "X skip", "again goes on without it"},
		{[]string{"withhold = true", ""}, "X go on from the solution", "the next step builds on the solution"},
		{[]string{"withhold = true", "", "```raft\nput x 1\nsettle\n```", ""}, "X go on from the solution", "the next step builds on the solution"},
		{[]string{"withhold = true", "", "put x 1", "cluster nodes=2"}, "X skip", "again goes on without it"},
	} {
		c := beginSavedClass(t, parseExam(t, tt.edits...))
		c.showStep(c.join("anna"), 1)
		c.teacher.Press(" ")
		c.teacher.Shows(tt.skip, tt.note)
	}
}

func TestTheFooterOfAFullSlideSaysThatXGoesOnFromTheSolution(t *testing.T) {
	presenter, _ := openClassOfOne(t, "members")
	presenter.Enter("walk members step 15")
	if rows := strings.Split(presenter.M.View(), "\n"); !strings.Contains(rows[len(rows)-1], "X go on from the solution") {
		t.Errorf("the screen is\n%s", presenter.M.View())
	}
}

func TestAnOldErrorDoesNotReturnAfterALesson(t *testing.T) {
	_, s := beginExam(t)
	s.leaveOwnScreens()
	s.Enter("walk bad")
	s.Shows("no lesson")
	s.Enter("walk exam")
	s.Press("q")
	s.Lacks("no lesson")
}

func TestTheStepsFromTheNextClusterOnStayOpen(t *testing.T) {
	c, s := beginExam(t, "## Summary", "## Ask\n```question\nIs x there?\n- yes :: len(node(1).kv) > 0\n- no :: len(node(1).kv) == 0\n```\n```raft\nrun 1\n```\n"+
		"## Anew\n```raft\ncluster nodes=3\nsettle\n---\n```\n## Summary")
	s.Press("X")
	s.Shows("5 of 6: Anew")
	s.Shows("solve the task first")
	s.Press("backspace")
	s.Shows("2 of 6: Elect")
	s.Press("X")
	c.restart(s)
	s = c.join("anna")
	s.openStep(5)
	if s.Shows("6 of 6: Summary"); s.hasSecret() {
		t.Fatal("the lesson has run the solution")
	}
	s.openStep(1)
	s.Enter("campaign 2", "settle")
	s.openStep(3)
	s.Press("1", " ")
	s.PlayToTheEnd()
	if w := s.M.Mode().Lesson(); w.Question().Options[w.Done[3].Right.Options()[0]].ID() != "len(node(1).kv) > 0" || !s.hasSecret() {
		t.Errorf("the steps that were left out have not run:\n%s", s.M.View())
	}
	s.openStep(4)
	s.Shows("5 of 6: Anew")
}

func TestATextAmongClosedStepsStaysOpenAndTheLaterStepsCatchUp(t *testing.T) {
	_, s := beginExam(t, "## Afterwards", "## Remark\nA text.\n## Afterwards")
	s.Press("X")
	s.Shows("3 of 5: Remark")
	s.Press(" ")
	s.Shows("5 of 5: Summary")
	s.Press("backspace")
	if s.Shows("3 of 5: Remark"); s.hasSecret() {
		t.Fatal("the lesson has run the solution")
	}

	_, s = beginExam(t, "## Afterwards", "## Remark\nA text.\n## Afterwards")
	s.Press("X", "backspace") // no closed step has been passed
	s.Enter("campaign 2", "settle")
	s.openStep(3)
	if s.Shows("4 of 5: Afterwards"); s.M.Viewer.View().Leader() != 2 {
		t.Errorf("the step runs on the unsolved cluster:\n%s", s.M.View())
	}
}
