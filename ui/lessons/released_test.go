package lessons

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// reopened opens a lesson with a progress file, and lets it save. It returns what the file stores before and afterwards.
func reopened(t *testing.T, l *walkthrough.Lesson, content []byte) (before, after map[string]walkthrough.Reached) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "progress.toml")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	open := func() *walkthrough.Progress {
		p, err := walkthrough.OpenProgress(file)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	before = open().Lessons
	s := screentest.Open(t, 80, 24, withTools(Show(Walk{Lesson: l, Progress: open()})).Probe)
	if err := walkOf(s.M).Save(); err != nil {
		t.Fatal(err)
	}
	return before, open().Lessons
}

// checkKept fails if a stored result is gone.
func checkKept(t *testing.T, name string, before, after walkthrough.Reached) {
	t.Helper()
	for number, condition := range before.Chosen {
		if after.Chosen[number] != condition {
			t.Errorf("%s: the answer of step %s is %q, was %q", name, number, after.Chosen[number], condition)
		}
	}
	lacksSeen := slices.ContainsFunc(before.Seen, func(number int) bool { return !slices.Contains(after.Seen, number) })
	hasOtherResults := !maps.Equal(after.Solved, before.Solved) || !maps.Equal(after.Answers, before.Answers)
	if lacksSeen || hasOtherResults || after.Right < before.Right || after.Finished != before.Finished {
		t.Errorf("%s: the progress is %+v, was %+v", name, after, before)
	}
}

// The releases have written the files: see cmd/raftviz/testdata/released/record. Each course.toml has all lessons.
func TestReleasedProgressSurvivesEachLesson(t *testing.T) {
	const released = "../../cmd/raftviz/testdata/released/*/"
	files, _ := filepath.Glob(released + "progress.toml")
	courses, _ := filepath.Glob(released + "course.toml")
	if len(files) < 8 || len(courses) < 2 {
		t.Fatalf("files are missing: %v, %v", files, courses)
	}
	lessons := labtest.Sample(walkthrough.Own("en").Lessons, 8)
	if !labtest.Long() {
		files, lessons = nil, []*walkthrough.Lesson{walkthrough.OwnLesson("en", "loop")}
	}
	for _, file := range append(files, courses...) {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(filepath.Base(filepath.Dir(file))+"/"+filepath.Base(file), func(t *testing.T) {
			for _, l := range lessons {
				before, after := reopened(t, l, content)
				for name := range before {
					checkKept(t, fmt.Sprint(name, " after ", l.Name), before[name], after[name])
				}
			}
		})
	}
}

// Up to release 1a549184, the numbers of the lesson's four tasks were those of other steps.
func TestAnOlderReaderHasNotSeenTheTasksOfTheLessonLoop(t *testing.T) {
	l := walkthrough.OwnLesson("en", "loop")
	for stored, want := range map[string][]int{
		"step = 4\ndone = true":      {},
		"step = 6":                   {},
		"step = 8":                   {6, 11},
		"step = 11\nfinished = true": {6, 11},
		"step = 3\nseen = [2]":       {2},
	} {
		if _, after := reopened(t, l, []byte("[lessons.loop]\n"+stored)); !slices.Equal(after["loop"].Seen, want) {
			t.Errorf("after %q, the steps %v are seen, want %v", stored, after["loop"].Seen, want)
		}
	}
}

func TestTheAnswersOf0170StillBelongToTheirQuestions(t *testing.T) {
	content, err := os.ReadFile("../../cmd/raftviz/testdata/released/fc5f9183/course.toml")
	if err != nil {
		t.Fatal(err)
	}
	for _, language := range []string{"en", "zh"} {
		for name, steps := range map[string][]int{"shape": {2, 4, 5}, "ready": {3, 4, 6}} {
			l := walkthrough.OwnLesson(language, name)
			before, after := reopened(t, l, content)
			checkKept(t, name, before[name], after[name])
			progress, _ := walkthrough.OpenProgress("")
			progress.Lessons[name] = after[name]
			chosen := progress.Of(l).Chosen
			for _, step := range steps {
				if q := l.Steps[step].Question; q == nil || q.FindChoice(chosen[fmt.Sprint(step)]) < 0 {
					t.Errorf("%s: step %d has no option for the stored answers %q", l.File, step+1, chosen)
				}
			}
		}
	}
}
