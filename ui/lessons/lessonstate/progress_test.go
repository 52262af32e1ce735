package lessonstate

import (
	"testing"

	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

func saved(t *testing.T, w *Walk) walkthrough.Reached {
	t.Helper()
	if err := w.Save(); err != nil {
		t.Fatal(err)
	}
	return w.Progress.Of(w.Lesson)
}

func TestALessonResumesWithItsAnswers(t *testing.T) {
	t.Parallel()
	for at, want := range map[Position]string{
		{question, true}:    "{1 true} map[1:2]",
		{neededTask, false}: "{2 false} map[1:2]",
		{end, false}:        "{0 true} map[]",
	} {
		w := walkAt(t, at.Step, at.Ran)
		w.Answers[question] = 2
		w.Progress.Set(w.Lesson, walkthrough.Reached{Seen: []int{question}})
		r, next := saved(t, w), New(w.Lesson, w.Progress, nil, nil)
		equal(t, "1 {0 true}", r.Score(), next.Resume(true))
		equal(t, want, next.Resume(false), next.Answers)
	}
}

func TestAStepIsPassedIfItsResultWasSeenOrItsTaskIsSolved(t *testing.T) {
	t.Parallel()
	w := walkAt(t, question, false)
	saved(t, w)
	equal(t, "false", w.Passed(question))
	goTo(t, w, Position{question, true})
	saved(t, w)
	goTo(t, w, Position{neededTask, false})
	w.Attempt.Moves = 2
	saved(t, w)
	equal(t, "false true false", w.Passed(text), w.Passed(question), w.Passed(neededTask))
	w.Attempt.Reached = true
	equal(t, "2 true", saved(t, w).Moves(neededTask), w.Passed(neededTask))
}

func TestAJumpToATaskRecordsNoStepsAsRead(t *testing.T) {
	t.Parallel()
	w := walkAt(t, lastTask, false)
	w.VisitedTask = lastTask
	equal(t, "0", saved(t, w).Step)
	w.Position = Position{neededTask, false}
	equal(t, "2", saved(t, w).Step)
	equal(t, "0", w.VisitedTask)
}

func TestAUsersLessonHasNoNextOne(t *testing.T) {
	t.Parallel()
	own := begun(t)
	equal(t, "false true", IsOfCourse(own.Lesson), own.Next() == nil)
}

func TestTheEndNamesTheNextLessonOrTheGroup(t *testing.T) {
	t.Parallel()
	course, group := walkthrough.Own("en"), walkthrough.Groups[0]
	for name, want := range map[string]string{group.Names[0]: course.Find(group.Names[1]).Title + "|", group.Names[len(group.Names)-1]: "|" + string(group.Title)} {
		w := New(course.Find(name), begun(t).Progress, course, nil)
		w.Step = len(w.Lesson.Steps)
		l := w.Shown(lang.English, false)
		equal(t, want, l.Next+"|"+l.EndedGroup)
	}
}
