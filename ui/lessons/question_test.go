package lessons

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// This file tests that a question stands alone: the screen has what decides it, and nothing that answers it.

// visitQuestions shows each open question of the course, or else of two of its lessons.
func visitQuestions(t *testing.T, isWhole bool, open func(*testing.T, *walkthrough.Lesson) *lessonScreen, visit func(*lessonScreen, *walkthrough.Step)) {
	for _, l := range walkthrough.Own("en").All() {
		if !isWhole && l.Name != "replication" && l.Name != "minority" {
			continue
		}
		t.Run(l.Name, func(t *testing.T) {
			s := open(t, l)
			for i := range l.Steps {
				if l.Steps[i].Question != nil {
					s.goTo(lessonstate.Position{Step: i})
					visit(s, &l.Steps[i])
				}
			}
		})
	}
}

func readAt(w, h int) func(*testing.T, *walkthrough.Lesson) *lessonScreen {
	return func(t *testing.T, l *walkthrough.Lesson) *lessonScreen {
		progress, _ := walkthrough.OpenProgress("")
		return openWalk(t, w, h, Walk{Lesson: l, Progress: progress})
	}
}

// showsText fails unless the screen has a text without its aside, however its rows are broken.
func (s *lessonScreen) showsText(spans []walkthrough.Span) {
	s.T.Helper()
	text := ""
	for _, span := range spans {
		if span.IsAside {
			break
		}
		text += span.Text
	}
	withoutBlanks := func(text string) string { return strings.Join(strings.Fields(strings.ReplaceAll(text, "│", "")), "") }
	if !strings.Contains(withoutBlanks(s.M.View()), withoutBlanks(text)) {
		s.failf("the screen lacks %q", text)
	}
}

func TestAQuestionHasItsPremiseAndStaysWithItsAnswer(t *testing.T) {
	t.Parallel()
	check := func(s *lessonScreen, step *walkthrough.Step) {
		for _, b := range step.Before {
			s.showsText(b.Spans)
		}
		s.showsText(step.Question.Text)
		if step.Question.Several { // the reasons for wrong marks would take the rows of the question
			walkOf(s.M).Urge()
		} else {
			s.Press("1")
		}
		s.Press(" ")
		for s.showsText(step.Question.Text); HasMoreText(s.M); s.showsText(step.Question.Text) {
			s.Press(" ")
		}
	}
	t.Run("reader", func(t *testing.T) { visitQuestions(t, labtest.Long(), readAt(80, 24), check) })
	t.Run("slide", func(t *testing.T) {
		visitQuestions(t, labtest.Long(), func(t *testing.T, l *walkthrough.Lesson) *lessonScreen { return present(t, 80, 24, l) }, check)
	})
}

func TestTheQuestionOfAUsersLessonTakesNoRowFromThePicture(t *testing.T) {
	const head = "+++\ntitle = 'A'\nlang = 'en'\nminutes = 1\n+++\n## A\n~~~question ordered\nWhich one?\n- [x] one\n- two\n~~~\n~~~raft commands=fold\nsettle\n~~~\n"
	for after, stays := range map[string]bool{"Short.": true, "One.\n\nTwo.": false} {
		s := openLesson(t, 80, 24, head+after)
		s.Press("1", " ")
		if got := strings.Contains(s.M.View(), "Which one?"); got != stays {
			s.failf("above %q, the question stays: %t", after, got)
		}
	}
}

// verdict matches what the views conclude from the values of a cluster.
var verdict = regexp.MustCompile(`needs \d|held back|conflict|majority +has|to commit|paused until|a restart recovers|` +
	`■ quorum|not known to|This code would|raftexample would`)

func TestNoViewAnswersAnOpenQuestion(t *testing.T) {
	t.Parallel()
	visitQuestions(t, labtest.Long(), readAt(200, 55), func(s *lessonScreen, step *walkthrough.Step) {
		isAboutReady := s.M.Frame().MarksKind(frame.ReadyField) || s.M.Frame().MarksKind(frame.Stage)
		const views = 9
		for range views {
			s.Press(">")
			rows, textWidth := strings.Split(s.M.View(), "\n"), s.M.Layout().Lesson.W
			for _, row := range rows[:len(rows)-1] { // the last one has the keys
				picture := string([]rune(row)[min(textWidth, len([]rune(row))):])
				if found := verdict.FindString(picture); found != "" {
					s.failf("%s: the picture has %q", step.Title, found)
				}
				if strings.Contains(picture, "the last one") && !isAboutReady {
					s.failf("%s: the picture has a finished Ready", step.Title)
				}
			}
		}
	})
}

func TestEnterPlaysNoSolution(t *testing.T) {
	s := present(t, 80, 24, newWalk(t, withTask).Lesson)
	for range 4 {
		s.Press("enter")
	}
	if walkOf(s.M).OpenTask() == nil {
		s.failf("the task is over")
	}
}

func TestATaskWithoutFaultsLeftOffersUndo(t *testing.T) {
	s := presentAt(t, "ready", 14, false)
	offersUndo := func() bool { return strings.Contains(strings.Split(s.M.View(), "\n")[frame.FullHeight-1], "u undo") }
	if s.Press("c"); offersUndo() {
		s.failf("the bottom line offers undo, although a fault is left")
	}
	if s.Press("tab", "c"); !offersUndo() {
		s.failf("the bottom line lacks undo")
	}
}

func TestATaskThatDropsAMessageOffersTheFaults(t *testing.T) {
	presentAt(t, "replication", 12, false).Shows("f faults")
}

func TestTheEndKeepsTheClusterOfASolvedTask(t *testing.T) {
	s := presentAt(t, "shape", 13, false)
	s.Do("campaign 3", "settle", "put own 7", "settle")
	s.Press(" ")
	s.Shows("The end", "own=7")
	s.Lacks("free play")
}

func TestATallScreenHasTheReadyBelowTheRing(t *testing.T) {
	s := readAt(200, 50)(t, walkthrough.OwnLesson("en", "members"))
	s.goTo(lessonstate.Position{Step: 3, Ran: true})
	s.Shows("Ready #")
}
