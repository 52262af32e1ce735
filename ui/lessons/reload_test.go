package lessons

import (
	"path/filepath"
	"strings"
	"testing"

	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

const plainQuestions = "+++\ntitle = 'Two'\nlang = 'en'\nminutes = 1\n+++\n" +
	"## One\n```question ordered\nOne?\n- [x] yes\n- no\n```\n## Two\n```question ordered\nTwo?\n- [x] yes\n- no\n```\n"

func TestTheScoreHasTheAnswersOfTwoWindows(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "progress.toml")
	lesson, err := walkthrough.Parse("two.md", plainQuestions)
	if err != nil {
		t.Fatal(err)
	}
	open := func() *walkthrough.Progress {
		p, err := walkthrough.OpenProgress(file)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	first := screentest.Open(t, 80, 24, withTools(Show(Walk{Lesson: lesson, Progress: open()})).Probe)
	second := screentest.Open(t, 80, 24, withTools(Show(Walk{Lesson: lesson, Progress: open()})).Probe)
	first.Press("1", " ")
	second.Press(" ", " ", " ", "1", " ", " ")
	if got := ProgressText(lesson, open()); got != "✓ 2 of 2 questions right" {
		t.Errorf("the list of lessons says %q", got)
	}
	if stored := readFile(t, file); strings.Contains(stored, "right =") {
		t.Errorf("the file has a score:\n%s", stored)
	}

	second.Press("L", "1", "enter", "2")
	if got := ProgressText(lesson, open()); got != "✓ 1 of 2 questions right" {
		t.Errorf("after a wrong answer, the list of lessons says %q", got)
	}
}

// finishPlainQuestions answers both questions right, and returns the link to their lesson.
func finishPlainQuestions(t *testing.T) (p *lessonScreen, address string) {
	p, address = openAtHome(t, 80, 24), testPage+"#"+screentest.LessonLink(plainQuestions)
	p.Paste(address)
	p.Press("1", " ", " ", "1", " ", " ")
	p.Shows("2 of 2 questions answered right")
	return p, address
}

func TestAReloadOnAnEarlierPageKeepsAllAnswers(t *testing.T) {
	p, address := finishPlainQuestions(t)
	p.Press("L", "1", "enter", "q")
	p.Paste(address + "&step=1")
	p.Press(" ", " ", " ", " ")
	p.Shows("2 of 2 questions answered right")
}

func TestAReloadOfASecondRunHasOnlyItsAnswers(t *testing.T) {
	p, address := finishPlainQuestions(t)
	reload := func(step string, want int) {
		t.Helper()
		p.Press("q")
		if p.Paste(address + step); len(walkOf(p.M).Answers) != want {
			t.Errorf("the link with %q has the answers %v, want %d", step, walkOf(p.M).Answers, want)
		}
	}
	reload("", 0)
	p.Press("1", " ", " ")
	reload("&step=2", 1)
	if w := walkOf(p.M); ProgressText(w.Lesson, w.Progress) != "✓ 2 of 2 questions right" {
		t.Errorf("the list of lessons says %q", ProgressText(w.Lesson, w.Progress))
	}
	p.Press("2", " ")
	reload("&step=1", 2)
}

func TestLeavingAsksAfterCommandsBeyondTheGoalOfATask(t *testing.T) {
	p := openAtHome(t, 100, 30)
	p.Enter("walk election step 15", "campaign 2", "settle", "campaign 3", "settle")
	if p.Shows("Solved in"); p.M.Work.WouldBeLost(p.M) {
		t.Error("the solution of a task of the course counts as unsaved work")
	}
	p.Enter("campaign 2")
	p.Press("q")
	p.Shows("leave without saving?")
}

func TestTheProgressHasNoRightAnswerThatTheReaderHasNotSeen(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Paste(testPage + "#" + screentest.LessonLink(plainQuestions) + "&step=2")
	p.Press("1", " ")
	if w := walkOf(p.M); len(w.Progress.Of(w.Lesson).RightChoices) != 1 {
		t.Errorf("the progress is %+v", w.Progress.Of(w.Lesson))
	}
}
