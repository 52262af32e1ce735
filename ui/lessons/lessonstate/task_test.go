package lessonstate

import (
	"fmt"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/ui/lang"
)

func TestATaskIsOpenUntilItsSolutionPlays(t *testing.T) {
	t.Parallel()
	w, try := walkAt(t, lastTask, false), session.Branch{Name: "try"}
	w.Attempt.Branch, w.Attempt.Moves = "try", 3
	state := func() string {
		l := w.Shown(lang.English, false)
		return fmt.Sprint(w.OpenTask() != nil, w.IsAttempt(try), w.IsAttempt(session.Branch{Name: "main"}), l.Solves, l.Task.Moves)
	}
	equal(t, "true true false false 3", state())
	w.Running = true
	equal(t, "false false false false 0", state())
	goTo(t, w, Position{lastTask, true})
	equal(t, "false false false true 0", state())
}

func TestEachTaskKeepsItsHeader(t *testing.T) {
	t.Parallel()
	w := walkAt(t, neededTask, false)
	first := w.Header()
	w.Step = lastTask
	second := w.Header()
	w.Step = neededTask
	if w.Header() != first || second.Task != w.Lesson.TaskID(lastTask) || walkAt(t, question, false).Header() != nil {
		t.Errorf("the headers are %v and %v", first, second)
	}
}

func TestATaskIsAboutAReadyIfItsSolutionNamesAStage(t *testing.T) {
	t.Parallel()
	isAbout := func(step int) bool { return walkAt(t, step, false).Shown(lang.English, false).Task.IsAboutReady }
	equal(t, "false true", isAbout(neededTask), isAbout(lastTask))
	for line, want := range map[string]bool{"stage 1": true, "crash 1": false} {
		c, err := command.Parse(line)
		task := *begun(t).Lesson.Steps[neededTask].Task
		task.Solution = []script.Line{{Command: c}}
		if got := ActsAtStage(&task); err != nil || got != want {
			t.Errorf("%s: got %t and the error %v", line, got, err)
		}
	}
}

func TestAHistoryHasTheSolutionsBeforeItsForks(t *testing.T) {
	t.Parallel()
	// The solutions have the steps 4-5 and 6-8 of main.
	w := walkAt(t, end, false)
	branches := []session.Branch{
		{Name: "main", Newest: 6},
		{Name: "before", Parent: "main", Fork: 3, Newest: 20},
		{Name: "within", Parent: "main", Fork: 4, Newest: 20},
		{Name: "child", Parent: "within", Fork: 15, Newest: 20},
		{Name: "new", Newest: 20},
	}
	equal(t, "[[2 3] [] [2] [2] []]", say.Each(branches, func(b session.Branch) []int { return w.SolutionsOn(b, branches) }))
	equal(t, "[] [2]", w.SolutionsBefore(Location{"child", 3}, branches), w.SolutionsBefore(Location{"main", 5}, branches))
}

func TestOnlyCommandsOrAQuestionBuildOnASolution(t *testing.T) {
	t.Parallel()
	w := begun(t)
	w.Lesson.Steps[question].Lines = nil
	equal(t, "true true false false", w.Lesson.BuildsOn(text), w.Lesson.BuildsOn(neededTask), w.Lesson.BuildsOn(lastTask), w.Lesson.BuildsOn(newCluster))
}
