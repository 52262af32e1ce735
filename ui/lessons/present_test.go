package lessons

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frametest"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

func present(t *testing.T, w, h int, l *walkthrough.Lesson) *lessonScreen {
	p, _ := walkthrough.OpenProgress("")
	return openWalk(t, w, h, Walk{Lesson: l, Progress: p, Presents: walkthrough.Present(filepath.Join(t.TempDir(), "presented"))})
}

func TestAPresenterGetsAdviceOnlyOnRequest(t *testing.T) {
	l := walkthrough.Own("en").Find("five-minutes")
	s := present(t, 80, 24, l)
	s.Lacks("--notes", "serve five")
	s.Press("L")
	s.Click("for the teacher")
	s.Shows("raftviz walk --notes", "raftviz serve five-minutes")
	s.Lacks("larger font")
	s.Resize(200, 55)
	s.Press("esc", "L")
	s.Click("for the teacher")
	s.Shows("A larger font")
	s = openLesson(t, 200, 55, small)
	s.Press("L")
	s.Lacks("teacher")
}

func TestAPresenterHearsOnceThatALargerFontFillsTheScreen(t *testing.T) {
	const advice = "A larger font fills the screen"
	l := walkthrough.OwnLesson("en", "five-minutes")
	s := present(t, 120, 35, l)
	s.Lacks(advice)
	s.Resize(180, 50)
	s.Shows(advice)
	s.Press(" ", " ", " ")
	s.Resize(200, 55)
	s.Lacks(advice)
	present(t, 180, 50, l).Shows(advice)
	openLesson(t, 180, 50, small).Lacks(advice)
}

func TestThePictureOfASlideBeginsInTheSameRow(t *testing.T) {
	const titleAndText = 6
	for _, language := range []string{"en", "zh"} {
		for _, l := range frametest.Some(t, labtest.Sample(walkthrough.Own(language).All(), 6)) {
			s := present(t, 80, 24, l)
			want, page := titleAndText, -1
			for w := walkOf(s.M); w.Current() != nil; s.Press(" ") {
				rows := s.M.Layout().Lesson.H
				switch {
				case w.Question() == nil && w.Task() == nil:
					want = titleAndText
				case w.Step != page: // it has the rows for its premise or its hints, and keeps them
					want, page = max(rows, titleAndText), w.Step
				}
				if rows != want {
					s.failf("the text of %s has %d rows", l.File, rows)
				}
			}
		}
	}
}

func TestTheHeaderHasOneWordingForABlockedCluster(t *testing.T) {
	s := present(t, 84, 24, walkthrough.Own("en").Find("members"))
	s.goTo(lessonstate.Position{Step: 3, Ran: true})
	s.Shows("! n1 cannot commit: n3 is down, link n1->n4 is cut")
	s.goTo(lessonstate.Position{Step: 4})
	s.Lacks("✓ safe", "! n1")
	s.goTo(lessonstate.Position{Step: 4, Ran: true})
	s.Shows("! n1 cannot commit: n3 is down, link n1->n4 is cut")
}

func TestALessonCutsNoEntryAndNoCommand(t *testing.T) {
	course := walkthrough.Own("en")
	s := present(t, 80, 24, course.Find("shape"))
	s.goTo(lessonstate.Position{Step: 5, Ran: true})
	s.Shows("2/5 /greeting=hello")
	s.Resize(200, 55)
	s.Press("4")
	s.Lacks("put /greeting h…")
	s = present(t, 80, 24, course.Find("members"))
	s.goTo(lessonstate.Position{Step: 7, Ran: true})
	s.Press(">", ">")
	s.Shows("learner n4")
}

func TestTheTaskOfALoopCountsNoMovesOrFaults(t *testing.T) {
	l := walkthrough.Own("en").Find("loop")
	s := present(t, 80, 24, l)
	s.goTo(lessonstate.Position{Step: l.Tasks()[0]})
	s.Lacks("0 moves", "no faults")
}

func TestAGuessedViewNamesNoDigitThatWouldAnswer(t *testing.T) {
	s := present(t, 80, 24, walkthrough.Own("en").Find("five-minutes"))
	s.goTo(lessonstate.Position{Step: 2})
	s.Press(":kv", "enter")
	s.Shows("< and > show other views")
}

func TestLeavingATaskSaysWhatBecomesOfItsMoves(t *testing.T) {
	s := openLesson(t, 80, 24, withTask)
	s.Press("T", "X")
	s.Shows("step 1 keeps your moves")
	s.Press("backspace")
	s.Shows("1 move")
	s.Press("H", "q")
	s.Shows("quit without saving?")

	second := "## Second\n```task\nCrash n3.\nstudent faults=1\nexpect !node(3).up\nsolution:\ncrash 3\n```\n"
	twoTasks := strings.Replace(withTask, "## Afterwards", second+"## Afterwards", 1)
	for lines, asks := range map[string]bool{
		"print 1": false, "tick 1": true, "campaign 2; settle": true, "tick 1; save " + filepath.Join(t.TempDir(), "a.raft"): false,
	} {
		s := openLesson(t, 80, 24, twoTasks)
		s.Enter(labtest.Lines(lines)...)
		if s.Press("X"); asks {
			s.Shows("leave the task?", "save it")
			s.Press("y")
		}
		s.Shows("Crash n3.")
	}
	s = present(t, 80, 24, newWalk(t, twoTasks).Lesson)
	s.Press("T", "X")
	s.Shows("Crash n3.")
}

func TestTheListPresentsTheSelectedLesson(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	s := screentest.Open(t, 80, 24, withTools(screen.Options{Lessons: Course()}).Probe)
	notesHave := func(want string) {
		t.Helper()
		if now, _, err := walkthrough.ReadPresented(PresentationFile()); now.Lesson != want {
			t.Errorf("the notes have %q, want %q; error: %v", now.Lesson, want, err)
		}
	}
	s.Enter("walk")
	s.Shows("p present")
	s.Press("down", "p")
	s.Shows("Q hide text")
	notesHave("tour")
	s.Enter("walk shape")
	s.Lacks("--notes")
	notesHave("shape")
	s.Press(" ", "q")
	notesHave("")
	if _, err := os.Stat(screen.ProgressFile()); err == nil {
		t.Error("the presentation has saved a progress")
	}
}
