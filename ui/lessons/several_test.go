package lessons

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

const followersQuestion = "## Q\n```question ordered several\nWho follows?\n- one :: node(1).role == 'follower'\n  It has won.\n" +
	"- two :: node(2).role == 'follower'\n  It has voted.\n- three :: node(3).role == 'follower'\n> One leads.\n```\n" +
	"```raft\nsettle\ncampaign 1\nsettle\n```\n"

func TestEachBoxGetsItsSignAndTheWholeAnswerCounts(t *testing.T) {
	s := openLesson(t, 80, 24, lessonWith(followersQuestion))
	s.Shows("1 [ ] one", "1 … 3 mark")
	s.Press("1", "2", "2")
	s.Click("three")
	s.Shows("1 [x] one", "2 [ ] two", "3 [x] three", "you have marked 1, 3")
	s.Press(" ")
	s.Shows("✗ 1 [x] one", "✗ 2 [ ] two", "✓ 3 [x] three", "✗ one · It has won.", "✗ two · It has voted.")
	s.Press(" ")
	s.Shows("0 of 1 question")
	s.Press("C", "2", "3", " ")
	s.Shows("✓ all boxes are right", "One leads.")
	s.Press(" ")
	s.Shows("1 of 1 question")
	s.Lacks("again")
}

func TestMarksComeBackWithTheProgress(t *testing.T) {
	w := newWalk(t, lessonWith(followersQuestion))
	openWalk(t, 80, 24, w).Press("1", "3")
	s := openWalk(t, 80, 24, w)
	s.Shows("1 [x] one", "2 [ ] two", "3 [x] three")
	s.Press("1", "3")
	s.Shows("you have marked nothing")
	if chosen := w.Progress.Of(w.Lesson).Chosen; len(chosen) > 0 {
		t.Errorf("no mark is stored as %q", chosen)
	}
}

func TestALateAnswerOpensItsViewOnlyIfItIsPressedAgain(t *testing.T) {
	for _, noMotion := range []bool{true, false} {
		progress, _ := walkthrough.OpenProgress("")
		s := openWith(t, 80, 24, Walk{Lesson: walkthrough.OwnLesson("en", "five-minutes"), Progress: progress}, screen.Appearance{NoMotion: noMotion})
		s.goTo(lessonstate.Position{Step: 2})
		s.Press("1", " ")
		page := s.M.Frame().Page
		s.Press("2")
		if s.M.Frame().Page != page || walkOf(s.M).Answers[2] != lessonstate.ChoiceOf(0) || !strings.Contains(s.M.Status.Current().Note, "the question is closed") {
			s.failf("the digit has done something else")
		}
		if s.Press("1"); !strings.Contains(s.M.Status.Current().Note, "1 again") {
			s.failf("another option has opened its view at once")
		}
		if s.Press("2"); s.M.Frame().Page != frame.ReadyPage {
			s.failf("the second press has not opened the view")
		}
	}
}

func TestAfterTheAnswerADigitThatIsNoOptionOpensItsView(t *testing.T) {
	s := openLesson(t, 80, 24, lessonWith(followersQuestion))
	if s.Press("7"); s.M.Frame().Page == frame.DiskPage {
		s.failf("the digit has opened its view while the question is open")
	}
	if s.Press("1", " ", "7"); s.M.Frame().Page != frame.DiskPage {
		s.failf("the digit has not opened its view")
	}
}

func TestTheEndAsksOnlyTheMissedQuestionsAgain(t *testing.T) {
	s := openLesson(t, 80, 24, lessonWith(strings.Repeat("## Q\n```question ordered\nWhich?\n- [x] right\n- wrong\n```\n", 4)))
	for _, answer := range []string{"1", "2", "1", "2"} {
		s.Press(answer, " ", " ")
	}
	s.Click("asks the 2 missed questions again")
	s.Shows("2 of 4: Q")
	s.Lacks("▸ 2")
	s.Press("1", " ", " ")
	s.Shows("4 of 4: Q")
	s.Press("2", " ", " ")
	s.Shows("3 of 4 questions answered right", "C asks the missed question again")
	s.Press("backspace", "backspace", "backspace", "backspace", "backspace", " ")
	s.Shows("3 of 4: Q") // the retry is over
}

func TestTheEndLeadsToTheStepThatExplainsAMiss(t *testing.T) {
	s := openInCourse(t, "practice-elections")
	s.goTo(lessonstate.Position{Step: 11})
	s.Press("1", " ")
	s.goTo(lessonstate.Position{Step: len(walkOf(s.M).Lesson.Steps)})
	s.Shows("for step 12, read :walk election step 11 (n3 needs a vote)")
	for line, want := range map[string]string{"step 99": "the lesson has the steps 1 to", "step": "step needs a number", "step 0": "step needs a number"} {
		s.Press(":walk election "+line, "enter")
		s.Shows(want)
	}
	s.Do("walk election step 11")
	s.Shows(": n3 needs a vote")
}

// All boxes are wrong here, so the text is as long as it can be.
func TestTheBoxesOfThePracticeStandBesideTheRingAndTheReady(t *testing.T) {
	for _, language := range labtest.Sample(lang.Languages(), 2) {
		frametest.Speak(t, language)
		for _, name := range labtest.Sample([]string{"practice-restarts", "practice-replication", "practice-elections"}, 3) {
			progress, _ := walkthrough.OpenProgress("")
			l := walkthrough.OwnLesson(language.Code(), name)
			s := openWalk(t, 80, 24, Walk{Lesson: l, Progress: progress})
			for step := range l.Steps {
				if q := l.Steps[step].Question; q != nil && q.Several {
					checkBoxes(s, step, q)
				}
			}
		}
	}
}

func checkBoxes(s *lessonScreen, step int, q *walkthrough.Question) {
	s.goTo(lessonstate.Position{Step: step, Ran: true})
	w := walkOf(s.M)
	right := w.Done[step].Right
	w.Answers[step] = (1<<len(q.Options) - 1) ^ right
	s.Send(func() {})
	shown := s.M.View()
	if strings.Count(shown, "[x]")+strings.Count(shown, "[ ]") != len(q.Options) || s.M.Layout().Ring.Nodes == 0 {
		s.failf("step %d lacks a box or the ring", step+1)
	}
	_, ready, _ := strings.Cut(shown, "\n├── Ready")
	for _, option := range right.Options() {
		if name := strings.TrimPrefix(textOf(q.Options[option].Text), "Msg"); itemName.MatchString(textOf(q.Options[option].Text)) && !strings.Contains(ready, name) {
			s.failf("step %d: the Ready lacks %s", step+1, name)
		}
	}
}
