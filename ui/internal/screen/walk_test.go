package screen

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/exp/golden"
	"github.com/charmbracelet/x/exp/teatest"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// small is the text of a lesson. Its steps have all parts that a step can have.
const small = `+++
title = "Small"
lang = "en"
minutes = 1
cluster = "nodes=3 seed=1"
+++

## Who leads

The one whose *timeout* is shortest.

` + "```question\nWho wins?\n- n1 :: leader == 1\n  Its timeout is longer.\n- n3 :: leader == 3\n> It was the first.\n```" + `

` + "```raft view=ready node=3\nsettle\nuntil leader != 0\nshow messages\n```" + `

It leads term 2.

## In between

Nothing runs here.

## A put

` + "```raft view=logs zoom\nput x 1\nsettle\n```" + `

A *quorum* has it.

## A vote that is forgotten

` + "```raft\ncluster nodes=3 seed=2\nsettle\n```\n"

// smallLesson returns the lesson small, and a progress that no file keeps.
func smallLesson(t *testing.T) (*walkthrough.Lesson, *walkthrough.Progress) {
	t.Helper()
	l, err := walkthrough.Parse("small.md", small)
	if err != nil {
		t.Fatal(err)
	}
	p, err := walkthrough.OpenProgress("")
	if err != nil {
		t.Fatal(err)
	}
	return l, p
}

// lessonScreen is a screen with a lesson.
type lessonScreen struct {
	*screen
	// progress is the reader's progress.
	progress *walkthrough.Progress
}

// openLesson returns a screen of w by h cells with the lesson that source describes. The progress
// is saved in a temporary file.
func openLesson(t *testing.T, w, h int, source string) *lessonScreen {
	t.Helper()
	l, err := walkthrough.Parse("small.md", source)
	if err != nil {
		t.Fatal(err)
	}
	p, err := walkthrough.OpenProgress(filepath.Join(t.TempDir(), "progress.toml"))
	if err != nil {
		t.Fatal(err)
	}
	return openWalk(t, w, h, Walk{Lesson: l, Progress: p})
}

// openWalk returns a screen of w by h cells with a lesson, whose steps do not play.
func openWalk(t *testing.T, w, h int, walk Walk) *lessonScreen {
	t.Helper()
	s := newScreen(t, session.New(""), walk.Lesson.Cluster.Command.String())
	walk.teach(s.m)
	s.m.appearance.NoMotion = true
	walkOf(s.m).Urged = 1 // most tests are not about this
	s.send(tea.WindowSizeMsg{Width: w, Height: h})
	s.wait(s.m.Init())
	return &lessonScreen{s, walk.Progress}
}

// at fails unless the reader is at this step of the lesson, counted from 1. ran says whether the
// commands of the step must have run.
func (s *lessonScreen) at(step int, ran bool) {
	s.t.Helper()
	if w := walkOf(s.m); w.Step != step-1 || w.Ran != ran || s.m.Away() {
		s.t.Errorf("the lesson is at step %d, ran %v, free play %v; want step %d, ran %v, no free play", w.Step+1, w.Ran, s.m.Away(), step, ran)
	}
}

func TestALessonGoesFromStepToStep(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.at(1, false)
	s.shows("1 of 4: Who leads", "? Who wins?", "1 n1", "2 n3", "▶ settle; until leader != 0", "space run", "1 … 2 answer")
	if s.m.trace.newest() != 0 {
		t.Error("the commands of the first step have run before the reader pressed space")
	}
	s.click("1 n1")
	s.shows("▸ 1 n1")
	s.press("2")
	s.shows("▸ 2 n3")
	s.press(" ")
	s.at(1, true)
	s.shows("✓ right: n3", "It was the first.", "It leads term 2.", "space next")
	if s.m.page != frame.ReadyPage || s.m.selected != 3 {
		t.Errorf("the step shows the view %v of n%d, want ready of n3", s.m.page, s.m.selected)
	}
	if s.m.overlay != nil {
		t.Error("the output of a command opens a dialog")
	}
	s.press("enter")
	s.at(2, true) // the step has no commands
	s.shows("2 of 4: In between", "Nothing runs here.")
	s.press(" ")
	s.at(3, false)
	if s.m.page != frame.LogsPage || !s.m.zoom {
		t.Errorf("the step shows the view %v, zoom %v; want the zoomed logs", s.m.page, s.m.zoom)
	}
	s.press(" ")
	s.at(3, true)
	s.press(" ", " ")
	s.at(4, true)
	if len(s.m.state.Branches) != 2 || s.m.state.Settings.Seed != 2 {
		t.Errorf("the step has not started its own cluster with seed 2: seed %d, branches %+v", s.m.state.Settings.Seed, s.m.state.Branches)
	}
	s.press(" ")
	s.at(5, false)
	s.shows("the end", "1 of 1 question answered right")
	s.press(" ")
	s.status("", "this was the last lesson; q quits")
	s.press("backspace")
	s.at(4, true)
}

// TestOpenQuestionsDoNotShowTheirAnswers opens all questions of the course on a large screen, which has the most
// panes.
func TestOpenQuestionsDoNotShowTheirAnswers(t *testing.T) {
	if testing.Short() {
		t.Skip("the race detector is too slow for this test, which has one goroutine")
	}
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 6) {
		t.Run(l.Name, func(t *testing.T) {
			p, err := walkthrough.OpenProgress("")
			if err != nil {
				t.Fatal(err)
			}
			s := openWalk(t, 200, 60, Walk{Lesson: l, Progress: p})
			for i := range l.Steps {
				if l.Steps[i].Question == nil {
					continue
				}
				s.send(func() { s.m.lesson().walkTo(s.m, walkOf(s.m).Beginning(i)) })
				s.at(i+1, false)
				if s.m.at == 0 {
					t.Errorf("step %d asks above a cluster in which nothing has happened", i+1)
				}
				for _, check := range []string{"expect ", "▶ violated", "recovery", "! breach"} {
					if strings.Contains(s.m.View(), check) {
						t.Errorf("step %d: before the commands run, the screen has %q:\n%s", i+1, check, s.m.View())
					}
				}
			}
		})
	}
}

// A reader can go back to a question after its step has run, and a step that comes after it too.
func TestAnOpenQuestionHidesLaterSteps(t *testing.T) {
	s := openLesson(t, 120, 40, small)
	s.press(" ", "backspace")
	s.at(1, false)
	if f := s.m.Frame(); f.Newest != f.At || f.Upcoming != "" {
		t.Errorf("at step %d, the screen also shows the steps up to %d, and %q as the next one", f.At, f.Newest, f.Upcoming)
	}
	s.press(" ")
	if f := s.m.Frame(); f.Upcoming == "" {
		t.Error("the screen does not show the next step when the question is answered")
	}
}

func TestTheChecksOfAStepAreShownAfterItHasRun(t *testing.T) {
	s := openLesson(t, 80, 24, strings.Replace(small, "show messages", "expect leader == 3", 1))
	s.press("E")
	s.shows("until leader != 0")
	if strings.Contains(s.m.View(), "expect leader") {
		t.Errorf("the checks tell the answer before the step runs:\n%s", s.m.View())
	}
	s.press("esc", " ", "E")
	s.shows("until leader != 0", "expect leader == 3")
}

func TestAQuestionCanHaveItsOwnView(t *testing.T) {
	s := openLesson(t, 80, 24, strings.Replace(small, "```question", "```question view=logs node=2 zoom", 1))
	if s.m.page != frame.LogsPage || !s.m.zoom || s.m.selected != 2 {
		t.Errorf("with the question, the screen shows the view %v of n%d, zoom %v; want the zoomed logs of n2", s.m.page, s.m.selected, s.m.zoom)
	}
	s.press(" ")
	if s.m.page != frame.ReadyPage || s.m.zoom || s.m.selected != 3 {
		t.Errorf("after the step, the screen shows the view %v of n%d, zoom %v; want ready of n3", s.m.page, s.m.selected, s.m.zoom)
	}
}

// The reader sees the new cluster together with the text about it.
func TestANewClusterStartsBeforeItsStepRuns(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press("L", "down", "down", "down", "enter")
	s.at(4, false)
	if s.m.state.Settings.Seed != 2 || s.m.at != 0 {
		t.Errorf("the screen shows step %d of the cluster with seed %d, want step 0 with seed 2", s.m.at, s.m.state.Settings.Seed)
	}
	s.shows("lesson · seed 2") // and not the name of the lesson's branch
	s.press("backspace")
	s.at(3, true)
	if s.m.state.Settings.Seed != 1 {
		t.Error("the step before it does not show its own cluster")
	}
}

func TestAWrongAnswerIsExplained(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press("3")
	s.status("", "there is no answer 3; answers are 1 to 2")
	s.press("1", " ")
	s.shows("✗ n1 · Its timeout is longer.", "→ n3", "It was the first.")
	if right, asked := walkOf(s.m).Score(); right != 0 || asked != 1 {
		t.Errorf("%d of %d answers are right, want 0 of 1", right, asked)
	}
	s.press("1") // the question is no longer open, so 1 shows the first view
	if s.m.page != frame.ClusterPage {
		t.Errorf("1 shows %v", s.m.page)
	}
}

// Going back shows an older state of the cluster. Going on again does not repeat the commands.
func TestALessonRunsEachStepOnlyOnce(t *testing.T) {
	s := openLesson(t, 120, 40, small)
	s.press(" ", " ", " ", " ")
	s.at(3, true)
	newest := s.m.trace.newest()
	for _, p := range []struct {
		step int
		ran  bool
	}{{3, false}, {2, true}, {1, true}, {1, false}} {
		s.press("backspace")
		s.at(p.step, p.ran)
	}
	if s.m.at != 0 || s.m.view().Leader() != 0 {
		t.Errorf("at the beginning of the lesson, the screen shows step %d with the leader n%d, want step 0 without a leader", s.m.at, s.m.view().Leader())
	}
	s.press("backspace")
	s.status("", "this is the first step")
	s.press(" ", " ", " ", " ")
	s.at(3, true)
	if s.m.trace.newest() != newest || s.m.at != newest || len(s.m.state.Branches) != 1 {
		t.Errorf("the screen shows step %d of %d, want %d as before; there are %d branches, want 1", s.m.at, s.m.trace.newest(), newest, len(s.m.state.Branches))
	}
}

func TestTheReaderReturnsFromFreePlay(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press(" ")
	at := s.m.here()
	s.press("T")
	if !s.m.Away() || s.m.state.Branch.Name == at.Branch {
		t.Errorf("the reader's command runs on the branch of the lesson: %+v", s.m.here())
	}
	s.shows("free play", "L returns", "L return")
	s.press(" ")
	s.do("put mine 1", "settle")
	s.shows("free play")
	s.press("L")
	s.at(1, true)
	if s.m.here() != at {
		t.Errorf("L returns to %+v, want %+v", s.m.here(), at)
	}
	s.press("P")
	s.send(s.m.play.Due(s.m.playSteps))
	if !s.m.Away() {
		t.Error("P plays steps on the branch of the lesson")
	}
	s.press(":", "return", "enter")
	s.at(1, true)
	s.press("left")
	if !s.m.Away() {
		t.Error("looking at an older step is not free play")
	}
	s.press("L", " ", " ", " ")
	s.at(3, true)
	if v, _ := s.m.view().Node(1).KV.Get("mine"); v != "" {
		t.Error("after free play, the lesson has the key that the reader has put")
	}
	s.press("q")
	if s.m.overlay != nil {
		t.Error("q asks whether to save, although a lesson needs no saving")
	}
}

func TestTheReaderGoesToAStepOfTheMenu(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press("L")
	s.shows("Who leads", "In between", "A put")
	s.press("L")
	if s.m.overlay != nil {
		t.Error("L does not close the menu of steps that it has opened")
	}
	s.press("L", "down", "down", "enter")
	s.at(3, false)
	if s.m.view().Leader() != 3 {
		t.Error("the commands of the steps before have not run")
	}
	s.press("L", "up", "up", "enter")
	s.at(1, false)
	s.press("L")
	s.shows("✓  1  Who leads")
	s.press("down", "down", "enter")
	s.at(3, false)
}

// The progress is saved after each key.
func TestALessonOpensWhereTheReaderHasLeftIt(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press("2", " ", " ", " ")
	s.at(3, false)
	second := openWalk(t, 80, 24, Walk{Lesson: walkOf(s.m).Lesson, Progress: s.progress})
	second.at(3, false)
	if right, asked := walkOf(second.m).Score(); right != 1 || asked != 1 {
		t.Errorf("%d of %d answers are right, want 1 of 1", right, asked)
	}
	second.press(" ")
	third := openWalk(t, 80, 24, Walk{Lesson: walkOf(s.m).Lesson, Progress: s.progress})
	third.at(3, true)
	restarted := openWalk(t, 80, 24, Walk{Lesson: walkOf(s.m).Lesson, Progress: s.progress, Again: true})
	restarted.at(1, false)
}

func TestABreakpointStopsFreePlayButNotTheLesson(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.do("breakpoint leader != 0")
	s.press(" ")
	s.at(1, true)
	s.press("backspace")
	s.do("settle", "until leader != 0")
	if !s.m.status.Paused {
		t.Errorf("the breakpoint does not stop free play: status %+v", s.m.status)
	}
}

// A command of a lesson can fail, for example expect. Then the reader can still go on.
func TestTheErrorOfALessonNamesTheLine(t *testing.T) {
	s := openLesson(t, 120, 40, strings.Replace(small, "show messages", "expect leader == 9", 1))
	s.press(" ")
	s.shows("small.md:23: expect: does not hold: leader == 9")
	s.press("esc")
	if !s.m.Away() {
		t.Error("the lesson goes on after a failed step, although the cluster does not fit the text")
	}
	s.press("L")
	s.at(1, false)
}

// A lesson names the violations that it expects, with the command violated. Any other violation is
// an error, as it is for `raftviz walk check`.
func TestAnUnexpectedViolationStopsALesson(t *testing.T) {
	violating := "violate apply-before-commit on 1\ncampaign 1\nsettle\nisolate 1\nput x 1 via 1\nsettle\ncrash 1\ncampaign 2\nsettle\nput x 2 via 2\nsettle"
	s := openLesson(t, 120, 40, strings.Replace(small, "until leader != 0\nshow messages", violating, 1))
	s.press(" ")
	if !s.m.Away() || !strings.HasPrefix(s.m.status.Note, "small.md:") || !strings.Contains(s.m.status.Note, "is violated") {
		t.Errorf("the violations %v do not stop the lesson: free play %v, status %+v", s.m.view().Violations, s.m.Away(), s.m.status)
	}
	expected := openLesson(t, 120, 40, strings.Replace(small, "until leader != 0\nshow messages", violating+"\nsettle\nsettle\nviolated state-machine-safety\nviolated durability", 1))
	expected.press(" ")
	expected.at(1, true)
}

// TestStepsOfTheCourse draws a step of the course in both languages, at all sizes.
func TestStepsOfTheCourse(t *testing.T) {
	for _, language := range lang.Languages() {
		frametest.Speak(t, language)
		l := walkthrough.Own(language.Code()).Find("election")
		for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}} {
			t.Run(fmt.Sprintf("%s/%dx%d", language.Code(), size[0], size[1]), func(t *testing.T) {
				p, err := walkthrough.OpenProgress("")
				if err != nil {
					t.Fatal(err)
				}
				s := openWalk(t, size[0], size[1], Walk{Lesson: l, Progress: p})
				s.press("L", "down", "down", "down", "enter", " ")
				s.at(4, true)
				golden.RequireEqual(t, s.m.View()+"\n")
			})
		}
	}
}

// The text of the lesson is Chinese, so the rest of the screen must be Chinese too.
func TestALessonInChineseHasNoEnglishAroundIt(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	l, err := walkthrough.Parse("small.md", strings.NewReplacer(
		"Small", "小课", "Who leads", "谁领导", "The one whose *timeout* is shortest.", "超时最短的那个。", "Who wins?", "谁赢？",
		"It was the first.", "它最先。", "It leads term 2.", "它领导任期 2。", "In between", "其间", "Nothing runs here.", "这里什么也不运行。",
		"A put", "写入", "A *quorum* has it.", "*quorum* 已有它。", "A vote that is forgotten", "被忘记的投票").Replace(small))
	if err != nil {
		t.Fatal(err)
	}
	p, err := walkthrough.OpenProgress("")
	if err != nil {
		t.Fatal(err)
	}
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		s := openWalk(t, size[0], size[1], Walk{Lesson: l, Progress: p, Again: true})
		for range 9 {
			g := s.m.draw()
			g.Canvas().Sub(s.m.Layout().Panes[frame.SourcePane]).Clear() // code is in English
			frametest.OnlyTerms(t, g.Render(grid.Plain()), "leader", "messages", "cluster", "nodes", "seed", "backspace", "entry", "match", "next", "probe", "quorum")
			s.press(" ")
		}
	}
}

func TestAFinishedLessonLeadsToTheNextOne(t *testing.T) {
	t.Parallel()
	course := walkthrough.Own("en")
	lesson, next := course.Find("election"), course.Find("ready")
	p, err := walkthrough.OpenProgress("")
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Walk: &Walk{Lesson: lesson, Course: course, Progress: p}}
	o.Role = localUser{}
	m, err := o.model()
	if err != nil {
		t.Fatal(err)
	}
	m.palette, m.appearance.NoMotion = grid.Plain(), true
	t.Cleanup(func() { _ = m.engine.Close() })
	m.maxWait = waitLimit // the next key must not meet a command that still runs
	fl := &flow{t, teatest.NewTestModel(t, m, teatest.WithInitialTermSize(120, 40))}
	for i, s := range lesson.Steps {
		fl.waitFor(fmt.Sprintf("%d of %d: %s", i+1, len(lesson.Steps), firstWords(s.Title)))
		if s.Task != nil {
			fl.press("X")
			continue
		}
		if s.Question != nil {
			fl.press("1")
			fl.waitFor("answer 1;")
		}
		if len(s.Lines) > 0 {
			fl.press(" ")
			fl.waitFor("space next")
		}
		fl.press(" ")
	}
	fl.waitFor(next.Title)
	fl.press("enter")
	if err := fl.tm.Quit(); err != nil {
		t.Fatal(err)
	}
	m = fl.tm.FinalModel(t, teatest.WithFinalTimeout(waitLimit)).(*Model)
	if m.wants == nil || m.wants.Walk.Lesson != next || !p.Of(lesson).Finished {
		t.Errorf("the screen wants %+v, the progress is %+v; want the lesson %v, and a finished lesson", m.wants, p.Of(lesson), next.Name)
	}
}

// firstWords returns the beginning of a title. It is so short that the screen does not cut it.
func firstWords(title string) string {
	if len(title) > 18 {
		return title[:18]
	}
	return title
}

// Nine nodes are the most that a cluster can have.
func TestALessonWithNineNodesFitsTheSmallestScreen(t *testing.T) {
	s := openLesson(t, 80, 24, strings.NewReplacer("nodes=3 seed=1", "nodes=9 seed=1", "leader == 1", "leader == 5",
		"view=ready node=3", "view=cluster", "show messages\n", "").Replace(small))
	s.shows("n1 ", "n9 ", "Who wins?")
	s.press(" ")
	s.shows("n1 ", "n9 ", "★", "It was the first.")
}

// The step has the command that fails twice. The first one succeeds.
func TestTheErrorOfALessonNamesTheSecondOfTwoEqualLines(t *testing.T) {
	s := openLesson(t, 120, 40, strings.Replace(small, "settle\nuntil", "expect leader == 0\nsettle\nuntil leader != 0\nexpect leader == 0\nuntil", 1))
	s.press(" ")
	s.shows("small.md:24: expect: does not hold: leader == 0")
}

// The error must not replace the notes of later keys.
func TestTheErrorOfUnsavedProgressIsShownOnce(t *testing.T) {
	l, err := walkthrough.Parse("small.md", small)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "state")
	p, err := walkthrough.OpenProgress(filepath.Join(dir, "progress.toml"))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(dir, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	s := openWalk(t, 80, 24, Walk{Lesson: l, Progress: p, Presents: walkthrough.Present(filepath.Join(dir, "presented.toml"))})
	s.m.lesson().unsaved = false
	s.m.lesson().saveProgress(s.m)
	s.status("", "your progress is not saved: ")
	if s.press("2"); strings.Contains(s.m.View(), "not saved") || s.m.status.Error {
		t.Errorf("the error is shown again: status %+v", s.m.status)
	}
	s.m.lesson().saveProgress(s.m)
	s.status("", "you chose answer 2; space shows what happens")
}

// The lesson has changed since the reader has answered.
func TestAnswersToRemovedQuestionsAreDropped(t *testing.T) {
	l, p := smallLesson(t)
	p.Set(l, walkthrough.Reached{Step: 9, Done: true, Chosen: map[string]string{"0": "leader == 9", "1": "leader == 1", "77": "", "x": ""}})
	s := openWalk(t, 80, 24, Walk{Lesson: l, Progress: p})
	s.at(4, true)
	if len(walkOf(s.m).Answers) > 0 {
		t.Errorf("the lesson has the answers %v, want none", walkOf(s.m).Answers)
	}
}

func TestLessonsAndTheScreenHaveTheSameViews(t *testing.T) {
	if !slices.Equal(walkthrough.Views, frame.PageNames()) {
		t.Errorf("lessons can show the views %q, but the screen has %q", walkthrough.Views, frame.PageNames())
	}
}

// With maxWait 0, no update waits for the end of a command.
func TestALessonGoesOnAfterSlowCommands(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.m.maxWait = 0
	s.press(" ", " ", " ", " ")
	s.at(3, true)
	s.press("backspace", "backspace", "backspace")
	s.at(1, true)
	s.press(" ", " ", " ")
	s.at(3, true)
	if s.m.Away() || walkOf(s.m).Running {
		t.Errorf("free play %v, running %v; want neither", s.m.Away(), walkOf(s.m).Running)
	}
}

func TestALessonAsksForAnAnswerOnce(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	walkOf(s.m).Urged = 0
	s.press("esc")
	s.shows("q leaves the lesson")
	s.press(" ")
	s.at(1, false)
	s.shows("choose an answer with 1 … 2; space again runs the step without one")
	s.press(" ")
	s.at(1, true)
}

func TestASmallScreenShowsTheQuestionAndItsAnswers(t *testing.T) {
	long := strings.Repeat("This text is long enough to fill a small screen. ", 12)
	s := openLesson(t, 60, 15, strings.Replace(small, "The one whose *timeout* is shortest.", long, 1))
	s.shows("? Who wins?", "1 n1", "2 n3", "rows above")
}

func TestAQuestionIsAskedAboveItsSituation(t *testing.T) {
	s := openLesson(t, 80, 24, strings.Replace(small, "until leader != 0", "crash 1\n---\nuntil leader != 0", 1))
	for range 2 {
		s.at(1, false)
		if v := s.m.view(); v.Node(1).Up || v.Leader() != 0 {
			t.Fatalf("want n1 down, and no leader yet:\n%s", s.m.View())
		}
		s.shows("▶ until leader != 0", "< > views")
		s.press(">", "1", " ")
		s.at(1, true)
		s.shows("leader ★ n3")
		s.press("backspace")
	}
}

func TestAKeyOrAClickShowsFoldedCommands(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		s := openLesson(t, size[0], size[1], strings.Replace(small, "## A put\n", "## A put\n\nA client writes.\n", 1))
		s.press(" ", " ", " ")
		s.shows("▶ 2 commands · E show")
		s.hides("put x 1")
		s.press("E")
		s.shows("put x 1")
		s.press("esc")
		s.click("2 commands")
		s.shows("put x 1")
	}
}

func TestAPresentationHidesKeysAndSavesItsPosition(t *testing.T) {
	l, p := smallLesson(t)
	file := filepath.Join(t.TempDir(), "presented.toml")
	s := openWalk(t, 80, 24, Walk{Lesson: l, Progress: p, Presents: walkthrough.Present(file)})
	if strings.Contains(s.m.View(), "P play") {
		t.Error("the bottom line shows P, which a presentation does not need")
	}
	s.press("pgdown")
	s.at(1, true)
	s.press("pgup")
	s.at(1, false)
	s.press("pgdown")
	got, ok, err := walkthrough.ReadPresented(file)
	if !ok || err != nil || got.Step != 0 || !got.Ran {
		t.Errorf("the saved position is %+v, %v, %v; want step 0 after its commands", got, ok, err)
	}
}

// lesson returns the mode of a screen that runs a lesson.
func (m *Model) lesson() *lessonMode { return m.mode.(*lessonMode) }

func TestEscapePromisesNoProgressThatCannotBeSaved(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press("esc")
	s.shows("your progress is saved")
	s.m.lesson().unsaved = true
	s.press("esc")
	s.shows("q leaves the lesson")
	s.hides("your progress is saved")
}
