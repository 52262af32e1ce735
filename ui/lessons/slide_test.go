package lessons

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftviz/ui/frame"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

func presentFirstLesson(t *testing.T, at lessonstate.Position) *lessonScreen {
	s := present(t, 80, 24, walkthrough.OwnLesson("en", "five-minutes"))
	s.goTo(at)
	return s
}

// lessonWith returns the text of a lesson with these steps.
func lessonWith(steps string) string {
	head, _, _ := strings.Cut(screentest.OwnLesson("settle"), "## ")
	return head + steps
}

func TestASlideHasOnlyTheControlsThatAreUsed(t *testing.T) {
	const tabs, header = "4time", "✓ safe"
	s := presentFirstLesson(t, lessonstate.Position{Step: 1, Ran: true})
	s.Lacks(tabs, header, "●\n")
	s.Press("3")
	s.Shows(tabs)
	s.Lacks(header)
	s.Press("1", "left")
	s.Shows(header)
	s.Lacks(tabs)
	if s.M.Layout().Panes[frame.TimelinePane].Empty() {
		s.failf("there is no timeline")
	}
	about := newWalk(t, lessonWith("## A\nSee.\n```raft view=cluster controls=show\nsettle\n```\n")).Lesson
	present(t, 80, 24, about).Shows(tabs, header)
}

func TestTheRingFillsACenteredSlide(t *testing.T) {
	s := presentFirstLesson(t, lessonstate.Position{Step: 1})
	for _, size := range [][2]int{{80, 24}, {120, 35}, {200, 55}} {
		s.Resize(size[0], size[1])
		const borders = 2
		l := s.M.Layout()
		ring, fillsRows := l.Panes[frame.NodesPane], l.Status.Bottom()-l.Lesson.Y+l.Keys.H == min(size[1], 35)
		if ring.W != min(size[0], 120)-borders || ring.X != (size[0]-ring.W)/2 || ring.Y != l.Lesson.Bottom() || ring.Bottom() != l.Foot.Y || !fillsRows {
			s.failf("the ring has %dx%d cells", ring.W, ring.H)
		}
	}
}

func TestOneKeyLeavesThePictureAndTheQuestion(t *testing.T) {
	s := presentFirstLesson(t, lessonstate.Position{Step: 3})
	s.Press("Q")
	s.Shows("Does the write succeed?", "1 yes", "n3 ★", "★ leader", "Q show text")
	s.Lacks("Ann")
	s.Press(" ")
	s.Shows("✓ 1 yes")
	s.Lacks("Ann", "waits only")
	s.Press("Q")
	s.Shows("waits only")
}

func TestACrashOfTheTeacherKeepsThePictureSimple(t *testing.T) {
	s := presentFirstLesson(t, lessonstate.Position{Step: 3, Ran: true})
	s.Enter("crash 2")
	s.Shows("n2 ✗", "✗ crashed", "L return", "P play")
	s.Lacks("[y=1", "Ready", "HardState", "2/7", "WAL", "quorum")
	if copies := strings.Count(s.M.View(), "▐y=1 ✓"); copies != 2 {
		s.failf("%d logs have y=1 as final", copies)
	}
}

func TestTheRingRecallsOnlyTheMarkedMessagesOfItsPage(t *testing.T) {
	const setup = "settle\ncampaign 1\nsettle\n---\n"
	for _, c := range []struct{ commands, mark, shows, lacks string }{
		{"put x 1\nready 1\ndrop 1->2\nrun 3", "MsgApp", "x=1 · dropped", "Heartbeat"},
		{"put x 1\nready 1\ndrop 1->2\nrun 3", "MsgAppResp", "AppResp ✗ hint 2/4", "dropped"},
		{"put x 1\nsettle", "MsgApp", "MsgApp 2/5 x=1", "commit 5"},
		{"put x 1\nsettle", "MsgVote", "leader", "Msg"},
		{"put x 1\nsettle\nisolate 1", "MsgApp", "cut off", "Msg"},
		{"put x 1\nready 1\ndeliver 1->2", "MsgApp", "▼", "n1 → n2"},
	} {
		text := lessonWith("## A\nSee.\n```raft view=ring\n" + setup + c.commands + "\nnote end\n```\n[It](raft:message/" + c.mark + ").\n")
		s := present(t, 80, 24, newWalk(t, text).Lesson)
		s.Press(" ")
		s.Shows(c.shows)
		s.Lacks(c.lacks)
	}
}

func TestSpaceAloneGoesThroughAPresentationWithATask(t *testing.T) {
	s := present(t, 80, 24, newWalk(t, withTask).Lesson)
	s.Shows("space solution")
	s.Press(" ", " ")
	s.Shows("Afterwards")
}

func TestASkippedQuestionIsNoWrongAnswer(t *testing.T) {
	const question = "## A\n```question ordered\nWhich?\n- one\n- [x] two\n> Because.\n```\n"
	for answer, want := range map[string]string{" ": "✓", "1": "✓ 0 of 1 question right, 1 skipped", "2": "✓ 1 of 1 question right, 1 skipped"} {
		s := openLesson(t, 80, 24, lessonWith(question+question))
		walkOf(s.M).Urged = 0
		s.Lacks("[x]", "Because")
		s.Press(answer, " ")
		s.Shows("Because")
		s.Press(" ", " ", " ", " ")
		if got := ProgressText(walkOf(s.M).Lesson, s.progress); got != want {
			t.Errorf("after %q, the progress is %q, want %q", answer, got, want)
		}
	}
}

func TestATaskIsNotCalledSolvedAfterALaterMoveHasUndoneIt(t *testing.T) {
	s := openTask(t, walkthrough.OwnLesson("en", "loop"), 2)
	s.Press(strings.Fields("down down down down down down x down x")...)
	s.Lacks("Solved")
	s.Press("-")
	s.Shows("Solved in 3 moves")
	s.Press("+")
	s.Shows("The goal no longer holds")
	s.Press("!")
	s.Lacks("Solved")
	s.Press("L", "-")
	s.Shows("Solved in 3 moves")
}

func TestAStepWithOnlyASetupNeedsNoKeyToRun(t *testing.T) {
	s := openLesson(t, 80, 24, lessonWith("## A\nSee.\n```raft view=ring\nsettle\ncrash 2\n---\n```\n## Later\nText.\n"))
	s.Shows("See.", "n2 ✗", "✗ crashed", "space next")
	s.Press(" ")
	s.Shows("Later")
}

func TestAPresenterCanTakeBackOneClickTooMany(t *testing.T) {
	s := presentFirstLesson(t, lessonstate.Position{Step: 6})
	walkOf(s.M).Course = walkthrough.Own("en")
	s.Press("pgdown")
	s.Shows("A lesson has a text")
	s.Press("pgup", "pgup")
	s.Shows("6 of 6: Summary")
}

func TestTheVotersOfEitherOfTwoLeadersAreMembers(t *testing.T) {
	s := present(t, 80, 24, walkthrough.OwnLesson("en", "members"))
	s.goTo(lessonstate.Position{Step: 8, Ran: true})
	s.Shows("n2 ★", "n3 ★", "n1 n2 | n3 n4 n5", "║", "on n2: voters n1 n2 n3, quorum 2 of 3", "quorum 3 of 5")
	s.Lacks("no member")
}

func TestTheTitleOfASlideNamesNoStepOfTheCluster(t *testing.T) {
	s := present(t, 80, 24, newWalk(t, lessonWith("## A\nSee.\n```raft view=ring\nsettle\ncrash 2\ncrash 3\n```\n")).Lesson)
	s.Press(" ")
	s.Shows("quorum lost: n2 n3 missing")
}

func TestALongTextComesInClicksWithoutItsAsides(t *testing.T) {
	filler := strings.Repeat("word ", 40)
	text := lessonWith("## A\nFirst " + filler + "\n\nSecond " + filler + "[](raft:aside)Remark.\n```raft view=ring\nsettle\n```\n")
	s := present(t, 80, 24, newWalk(t, text).Lesson)
	s.Shows("First", "●○")
	s.Lacks("Second")
	s.Press(" ")
	s.Shows("Second", "●●")
	s.Lacks("First", "Remark")
	s.Press("backspace")
	s.Shows("First")
	s.Enter("crash 2")
	s.Lacks("First")
	openLesson(t, 80, 24, text).Shows("First", "Second", "Remark")
}

func TestThePromptTakesCommandsAsALessonPrintsThem(t *testing.T) {
	s := presentFirstLesson(t, lessonstate.Position{Step: 1, Ran: true})
	s.Enter("crash 1; crash 2")
	s.Shows("n1 ✗", "n2 ✗")
}

func TestAnAuthorLearnsThatTheFileHasChanged(t *testing.T) {
	l := newWalk(t, lessonWith("## A\nOne.\n## B\nTwo.\n")).Lesson
	l.File = filepath.Join(t.TempDir(), "a.md")
	if err := os.WriteFile(l.File, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	s := present(t, 80, 24, l)
	s.Lacks("the file has changed")
	if err := os.Chtimes(l.File, time.Time{}, time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	s.Press(" ")
	s.Shows("the file has changed")
}
