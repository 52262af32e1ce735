package lessons

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file tests that a lesson keeps its picture and its names, also in its tasks and below a long text.

func TestALessonHasOnePictureAndOneNameForAStage(t *testing.T) {
	asStage := regexp.MustCompile(`(?:save|append|apply|trigger)-(?:wal|storage|snapshot)`)
	asCall := regexp.MustCompile(`saveWAL|storage\.Append|(?:save|apply|trigger)Snapshot`)
	listsBoth := []string{"loop", "nil"} // their code has the name of each stage beside its call
	for _, language := range labtest.Sample(lang.Languages(), 2) {
		frametest.Speak(t, language)
		for _, l := range walkthrough.Own(language.Code()).All() {
			if !labtest.Long() && l.Name != "crash" {
				continue
			}
			t.Run(language.Code()+"/"+l.Name, func(t *testing.T) {
				var withStage, withCall []string
				visitSlides(t, l, language, func(s *lessonScreen, slide slideAtRest) {
					if s.M.Frame().Page == frame.ClusterPage && s.M.Layout().Ring.Nodes == 0 {
						s.failf("%s has the row of boxes", slide.name)
					}
					if asStage.MatchString(s.M.View()) {
						withStage = append(withStage, slide.name)
					}
					if asCall.MatchString(s.M.View()) {
						withCall = append(withCall, slide.name)
					}
				})
				if withStage != nil && withCall != nil && !slices.Contains(listsBoth, l.Name) {
					t.Errorf("%q name a stage, and %q its call", withStage, withCall)
				}
			})
		}
	}
}

func TestTheReadyKeepsItsPlaceInAStepThatMarksAStage(t *testing.T) {
	t.Parallel()
	before, after := presentAt(t, "save-before-send", 2, false), presentAt(t, "save-before-send", 2, true)
	if before.M.Layout().Panes != after.M.Layout().Panes {
		t.Errorf("the panes have moved from\n%s\nto\n%s", before.M.View(), after.M.View())
	}
}

func TestAMarkedStageIsVisibleBelowAnyText(t *testing.T) {
	t.Parallel()
	for _, nodes := range []int{3, 5} {
		for rows := range 9 {
			text := fmt.Sprintf("## A\n[It](raft:stage/advance)\n\n%s~~~raft view=ring node=1\ncluster nodes=%d\nstage 1\n---\n~~~\n",
				strings.Repeat("A row.\n\n", rows), nodes)
			openLesson(t, 80, 24, lessonWith(text)).Shows("· advance")
		}
	}
}

func TestATaskWithoutRoomForTheStagesKeepsItsRing(t *testing.T) {
	t.Parallel()
	const task = "~~~task\nCrash n2.\nstudent faults=1\n# n2 is down\nexpect !node(2).up\nsolution:\ncrash 2 at advance\nsettle\n~~~\n"
	s := openLesson(t, 80, 24, lessonWith("## A\nOne.\n\nTwo.\n\nThree.\n~~~raft view=ring\ncluster nodes=5\n~~~\n"+task))
	s.Shows("Ready of")
	if l := s.M.Layout(); l.Ring.Nodes == 0 || !l.Panes[frame.StagesPane].Empty() {
		s.failf("want the ring, and no stages")
	}
}

func TestMarkedEntriesComeBeforeTheNameOfAChange(t *testing.T) {
	t.Parallel()
	const commands = "~~~raft view=ring show=progress\nsettle\ncampaign 1\nsettle\nput a 1\nsettle\ncrash 3\nput x 1\nready 1\n---\n~~~\n"
	openLesson(t, 80, 24, lessonWith("## A\n[One](raft:entry/5) [two](raft:entry/2) [three](raft:entry/6)\n\nA row.\n\nA row.\n"+commands)).Shows("▐1/2", "▐2/5", "[2/6")
}

func TestTheTaskOfFigure8KeepsItsEntryUnfolded(t *testing.T) {
	t.Parallel()
	l := walkthrough.OwnLesson("en", "figure8")
	s := openTask(t, l, l.Tasks()[0])
	s.Do("campaign 1", "settle")
	s.Shows("▐2/2")
}

func TestTheVotesOfAClassLeaveRoomForTheRing(t *testing.T) {
	for _, language := range labtest.Sample(lang.Languages(), 2) {
		frametest.Speak(t, language)
		for _, l := range walkthrough.Own(language.Code()).All() {
			if !labtest.Long() && l.Name != "practice-restarts" {
				continue
			}
			visitSlides(t, l, language, func(s *lessonScreen, slide slideAtRest) {
				if slide.step.Question != nil && s.M.Layout().Ring.Nodes > 0 {
					checkRingBesideVotes(t, s.M.Frame(), language.Code()+" "+slide.name)
				}
			})
		}
	}
}

// checkRingBesideVotes tries each answer on a slide, and for a student who reads a translation and so has no slides.
func checkRingBesideVotes(t *testing.T, f *frame.Frame, name string) {
	l, options := f.Lesson, len(f.Lesson.Step.Question.Options)
	f.InClass, l.HasClass, l.Votes, l.Voters = true, true, slices.Repeat([]int{10}, options), 10*options
	l.Tally = frame.Tally{Answered: 10}
	for _, l.Presented = range []bool{true, false} {
		if l.Step.Question.Several {
			l.ShowsVotes = true
			shown := drawInto(f, frame.FullWidth, frame.FullHeight).Render(grid.Plain())
			if boxes := strings.Count(shown, "[ ]") + strings.Count(shown, "[x]"); boxes != options {
				t.Errorf("%s has %d boxes beside the votes; presented: %t\n%s", name, boxes, l.Presented, shown)
			}
			l.ShowsVotes = false
		}
		for l.Chosen = range options {
			if scene.Layout(f, frame.FullWidth, frame.FullHeight).Ring.Nodes == 0 {
				t.Errorf("%s has no ring with option %d; presented: %t", name, l.Chosen+1, l.Presented)
			}
		}
	}
}

func TestMarkedEntriesComeBeforeALongPair(t *testing.T) {
	t.Parallel()
	const commands = "~~~raft view=ring show=progress node=2\nsettle\ncampaign 1\nsettle\nput a-long-key a-long-value\nsettle\nput x 1\n---\n~~~\n"
	openLesson(t, 80, 24, lessonWith("## A\n[One](raft:entry/5)\n"+commands)).Shows("▐2/5")
}

func TestTheRecordsBelowALongTextComeBeforeTheRecovery(t *testing.T) {
	t.Parallel()
	const commands = "~~~raft view=disk node=2\nsettle\ncampaign 1\nsettle\nput x 1\nsettle\n---\n~~~\n"
	text := "## A\n[One](raft:record/7) [two](raft:record/11)\n\n" + strings.Repeat("A row.\n\n", 8)
	openLesson(t, 80, 24, lessonWith(text+commands)).Shows("term 1, vote –, commit 3", "2/5 x=1")
}

func TestTheTabsGiveWayBeforeTheRingOfATaskShrinks(t *testing.T) {
	t.Parallel()
	l := walkthrough.OwnLesson("en", "save-before-send")
	if s := openTask(t, l, l.Tasks()[0]); s.M.Layout().Ring.H < 9 {
		t.Errorf("the ring is low:\n%s", s.M.View())
	}
}
