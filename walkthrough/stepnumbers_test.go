package walkthrough

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// shortened returns a lesson that has had six steps, and has lost the second, the third and the last.
func shortened() *Lesson {
	return &Lesson{Name: "short", own: true, Steps: make([]Step, 3), retired: []int{1, 2, 5}}
}

func progressIn(t *testing.T, text string) (p *Progress, file string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "progress.toml")
	if err := os.WriteFile(file, []byte("[lessons.short]\n"+text), 0o600); err != nil {
		t.Fatal(err)
	}
	p, err := OpenProgress(file)
	if err != nil {
		t.Fatal(err)
	}
	return p, file
}

func TestProgressKeepsItsMeaningInAShorterLesson(t *testing.T) {
	for text, want := range map[string]Reached{
		"step = 0\ndone = true":     {Done: true, Seen: []int{0}},
		"step = 2\ndone = true":     {Step: 1, Seen: []int{0}},
		"step = 3\ndone = true":     {Step: 1, Done: true, Seen: []int{0, 1}},
		"step = 5\ndone = true":     {Step: 2, Seen: []int{0, 1}},
		"finished = true":           {Finished: true, Seen: []int{0, 1, 2}},
		"step = 4\nseen = []":       {Step: 2, Seen: []int{}},
		"step = 4\nseen = [1, 3]":   {Step: 2, Seen: []int{1}},
		"solved = {4 = 7}":          {Solved: map[string]int{"2": 7}, Seen: []int{}},
		"chosen = {1 = 'a', 3='b'}": {Chosen: map[string]string{"1": "b"}, Seen: []int{}},
	} {
		p, _ := progressIn(t, text)
		if got := p.Of(shortened()); !reflect.DeepEqual(got, want) {
			t.Errorf("%q is read as %+v, want %+v", text, got, want)
		}
	}
}

func TestProgressIsStoredWithTheReleasedNumbers(t *testing.T) {
	p, file := progressIn(t, "")
	want := Reached{Step: 2, Chosen: map[string]string{"1": "b"}, Solved: map[string]int{"2": 7}, Seen: []int{1}}
	p.Set(shortened(), want)
	if err := p.Save(); err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(file)
	for _, line := range []string{"step = 4", "3 = 'b'", "4 = 7", "seen = [3]"} {
		if !strings.Contains(string(text), line+"\n") {
			t.Errorf("the file lacks %q:\n%s", line, text)
		}
	}
	if got := p.Of(shortened()); !reflect.DeepEqual(got, want) {
		t.Errorf("the progress is %+v, want %+v", got, want)
	}
}

// releasedSteps has a letter for each step of the course in release 1a549184: Q for a question, and T for a task.
var releasedSteps = map[string]string{
	"five-minutes":     "..QQQ.",
	"tour":             ".Q....T",
	"shape":            "..Q...Q.Q.Q...T",
	"election":         "..Q..Q.QQ..Q..TT",
	"ready":            "...QQ.Q..Q.QQ.",
	"replication":      ".QQ.QQ...Q..T",
	"save-before-send": "..QQ..Q.Q.QQ.T",
	"crash":            "....Q..Q.QQ.Q..T",
	"snapshot":         "....Q.Q..Q.Q..Q.T",
	"nil":              "...Q..QQ.Q.Q..Q.",
	"confstate":        "...Q.Q..QQ.",
	"loop":             "Q.QQQ.QQQ...",
	"minority":         ".Q.Q.QQ.....Q.TT",
	"figure8":          "....Q.Q.QQ...Q..T",
	"members":          ".Q.Q....Q...Q.Q.T",
	"prevote":          ".Q....Q.QQ..Q..T",
	"reads":            "...Q..QQQ.Q...T",
	"find-the-bug":     "..Q..Q.QQ....T",
	"versions":         ".Q.QQ..Q.",
	"async":            "..QQ.QQ...",
	"rules":            ".T.T.T.T..",
	"clients":          ".Q.QQQ..T",
}

// In each practice lesson, the reader of 0.14.0 has chosen the first option of seven questions, and two were right.
func TestReleasedAnswersOfThePracticeKeepTheirQuestions(t *testing.T) {
	p, err := OpenProgress("../cmd/raftviz/testdata/released/13c8252a/course.toml")
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range listPracticeLessons("en") {
		right, _ := l.RightChoices(t.Context())
		chosen, score := p.Of(l).Chosen, 0
		for step := 1; step <= 7; step++ {
			if choice := l.Steps[step].Question.FindChoice(chosen[strconv.Itoa(step)]); choice != 0 {
				t.Errorf("%s: the answer of step %d is option %d", l.Name, step+1, choice+1)
			} else if right[step] == 0 {
				score++
			}
		}
		if score != p.Of(l).Right {
			t.Errorf("%s: %d answers are right, and %d were", l.Name, score, p.Of(l).Right)
		}
	}
}

func TestEachReleasedQuestionAndTaskKeepsItsNumber(t *testing.T) {
	for name, kinds := range releasedSteps {
		l := OwnLesson("en", name)
		if numbers := len(l.Steps) + len(l.retired); numbers < len(kinds) || !slices.IsSorted(l.retired) {
			t.Errorf("%s had %d steps, and now has %d and the retired numbers %v", name, len(kinds), len(l.Steps), l.retired)
			continue
		}
		for number, kind := range kinds {
			step, isSame := l.StepOfNumber(number)
			s := l.Steps[step]
			losesTask := kind == 'T' && (!isSame || s.Task == nil)
			losesQuestion := kind == 'Q' && isSame && s.Question == nil && s.Task == nil
			if losesTask || losesQuestion {
				t.Errorf("%s: the number %d was a %c, and is now the step %q", name, number, kind, s.Title)
			}
		}
	}
}
