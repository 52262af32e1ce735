package lessonstate

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// The steps of testdata/lesson.md.
const (
	text = iota
	question
	neededTask
	lastTask
	newCluster
	end
)

// begun returns a walk at the beginning of the lesson. Its progress is only in memory.
func begun(t *testing.T) *Walk {
	t.Helper()
	l, err := walkthrough.Open("testdata/lesson.md", nil)
	if err != nil {
		t.Fatal(err)
	}
	progress, _ := walkthrough.OpenProgress("")
	w := New(l, progress, nil, nil)
	w.Begin(Location{"main", 0})
	return w
}

// goTo reaches each position up to p, as the screen does. Each command counts as one step of the cluster, in which n2 leads.
// It returns the names of the commands for each position.
func goTo(t *testing.T, w *Walk, p Position) (commands []string) {
	t.Helper()
	v := &view.View{Nodes: []*view.Node{{ID: 2, Up: true, Role: view.Leader}}}
	for here, reached := w.Place(p); !reached; here, reached = w.Place(p) {
		names := say.Each(w.Advance(), func(l script.Line) string { return l.Command.Spec.Name })
		commands = append(commands, strings.Join(names, " "))
		if err := w.Reached(Location{here.Branch, here.At + len(names)}, v, names); err != nil {
			t.Fatal(err)
		}
	}
	w.Position, w.Running = p, false
	return commands
}

func walkAt(t *testing.T, step int, ran bool) *Walk {
	t.Helper()
	w := begun(t)
	goTo(t, w, Position{step, ran})
	return w
}

// equal compares values as fmt.Sprintln prints them.
func equal(t *testing.T, want string, got ...any) {
	t.Helper()
	if text := strings.TrimSpace(fmt.Sprintln(got...)); text != want {
		t.Errorf("got %s, want %s", text, want)
	}
}

func TestEachPositionHasItsCommands(t *testing.T) {
	t.Parallel()
	w := begun(t)
	equal(t, "|settle|campaign settle||put settle||crash put settle|cluster|settle|", strings.Join(goTo(t, w, Position{end, false}), "|"))
	w = begun(t)
	w.ChooseAudience(walkthrough.Audience{Withholds: true}.Knowing(w.Lesson, neededTask))
	equal(t, "|settle|campaign settle||put settle|||cluster|settle|", strings.Join(goTo(t, w, Position{end, false}), "|"))
}

func TestGoingBackLeavesOutSolutions(t *testing.T) {
	t.Parallel()
	w := walkAt(t, newCluster, true)
	var back []Position
	for p, ok := w.Before(); ok; p, ok = w.Before() {
		w.Position, back = p, append(back, p)
	}
	equal(t, "[{4 false} {3 false} {2 false} {1 true} {1 false} {0 true}]", back)
}

func TestAPassageHasTheStepsAfterTheSetup(t *testing.T) {
	t.Parallel()
	w := walkAt(t, question, true)
	p := w.Passage()
	equal(t, "{main 1 3}", p)
	equal(t, "false true true false false", p.Has(Location{"main", 0}), p.Has(Location{"main", 1}), p.Has(Location{"main", 3}), p.Has(Location{"main", 4}), p.Has(Location{"other", 2}))
	w.places[w.Position] = Location{"explored", 9}
	equal(t, "{explored 0 9}", w.Passage())
	w.Ran = false
	equal(t, "{ 0 0} { 0 0}", w.Passage(), walkAt(t, text, true).Passage())
}

func TestTheReaderIsAwayOutsideThePlaceOrTheAttempt(t *testing.T) {
	t.Parallel()
	w := walkAt(t, question, true)
	equal(t, "false true true", w.Away(Location{"main", 3}), w.Away(Location{"main", 2}), w.Away(Location{"other", 3}))
	w.Running = true
	equal(t, "false", w.Away(Location{"main", 2}))
	w = walkAt(t, neededTask, false)
	w.Attempt.Branch, w.Attempt.Start = "try", 3
	equal(t, "true false true", w.Away(Location{"try", 2}), w.Away(Location{"try", 3}), w.Away(Location{"main", 3}))
}

func TestAnOpenQuestionUrgesOnce(t *testing.T) {
	t.Parallel()
	w := walkAt(t, question, false)
	equal(t, "true false", w.Urge(), w.Urge())
	for name, change := range map[string]func(*Walk){
		"it is answered":  func(w *Walk) { w.Answers[question] = 1 },
		"it has run":      func(w *Walk) { w.Ran = true },
		"it runs":         func(w *Walk) { w.Running = true },
		"it is presented": func(w *Walk) { w.Presents = walkthrough.Present("") },
	} {
		w := walkAt(t, question, false)
		if change(w); w.Urge() {
			t.Errorf("%s, but the question urges", name)
		}
	}
}

func TestTheResultIsHiddenUntilItHasPlayed(t *testing.T) {
	t.Parallel()
	w := walkAt(t, question, true)
	w.Answers[question] = 1
	shown := func(away bool) string {
		var f frame.Frame
		w.Conceal(&f)
		l := w.Shown(lang.English, away)
		return fmt.Sprint(l.Number, l.Steps, l.Ran, f.HasOpenQuestion, l.Chosen, l.Right, len(l.Marks), l.Outputs, l.Solves, w.Scroll)
	}
	w.Scroll = 4
	w.Follow(w.Position, false, 0, w.Done)
	equal(t, "2 5 true false 0 1 1 [campaign settle] false 4", shown(false))
	equal(t, "2 5 true false 0 1 0 [campaign settle] false 4", shown(true))
	w.Follow(w.Position, true, 0, w.Done)
	equal(t, "2 5 false true 0 1 0 [campaign settle] false 0", shown(false))
	w.Scroll = 4
	w.Follow(Position{question, false}, true, 0, w.Done)
	equal(t, "2 5 false true 0 -1 0 [] false 0", shown(false))
}

func TestAStepWithoutAViewKeepsTheDetailOfTheOneBefore(t *testing.T) {
	t.Parallel()
	w := begun(t)
	w.Running = false
	for i := range w.Lesson.Steps {
		w.Lesson.Steps[i].Looks.Detail = walkthrough.Detail(i + 1)
	}
	var details []int
	for step := range end + 1 {
		w.Position = Position{step, true}
		details = append(details, int(w.Detail()))
	}
	w.Position, w.Lesson.Steps[question].Question.Looks.Detail = Position{question, false}, 9
	equal(t, "[0 2 3 4 4 4] 9", details, int(w.Detail()))
}

func TestTheEndHasTheScore(t *testing.T) {
	t.Parallel()
	for option, want := range []string{"", "0 of 1 question answered right", "1 of 1 question answered right"} {
		w := walkAt(t, end, false)
		if option > 0 {
			w.Answers[question] = ChoiceOf(option - 1)
		}
		equal(t, "", w.Shown(lang.English, false).Result) // the reader has not seen the step's result
		w.Progress.Set(w.Lesson, walkthrough.Reached{Seen: []int{question}})
		l := w.Shown(lang.English, false)
		equal(t, want, l.Result)
		equal(t, "0 of 2 tasks solved", l.Solved)
	}
}

func TestAQuestionWithoutARightOptionIsAnError(t *testing.T) {
	t.Parallel()
	w := walkAt(t, question, false)
	w.Advance()
	if err := w.Reached(Location{}, &view.View{}, nil); err == nil || w.Done[question].Right != 0 {
		t.Errorf("the error is %v, and the result %v", err, w.Done[question])
	}
}

func TestAStepThatWasClosedHasNeitherAResultNorASolution(t *testing.T) {
	t.Parallel()
	lesson, err := walkthrough.Parse("a.md", "+++\ntitle = 'A'\nlang = 'en'\nminutes = 1\n+++\n"+
		strings.Repeat("## T\n~~~raft\nsettle\n~~~\n~~~task\nElect.\nstudent\nexpect leader != 0\nsolution:\nrun 30\n~~~\n", 2)+"## Q\n~~~question\nQ?\n- [x] a\n- b\n~~~\n")
	if err != nil {
		t.Fatal(err)
	}
	progress, _ := walkthrough.OpenProgress("")
	w := New(lesson.For(walkthrough.Audience{Withholds: true}), progress, nil, nil)
	w.Begin(Location{Branch: "main"})
	goTo(t, w, Position{3, false})
	progress.Set(lesson, walkthrough.Reached{Seen: []int{2}, Solved: map[string]int{"0": 1}})
	w.Answers[2] = 1
	w.OpenSolved()
	end, _ := w.Place(Position{3, false})
	equal(t, "false []", w.IsMissed(2), w.SolutionsBefore(end, []session.Branch{{Name: "main"}}))
}
