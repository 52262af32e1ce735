package screen

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen/examples"
)

// placesOnScreen returns the layout as the user sees it. The remarks are rows of the network, and the box of a tick can have the
// rectangle of the Ready with its stages.
func placesOnScreen(f *frame.Frame, w, h int) frame.Layout {
	l := scene.Layout(f, w, h)
	l.Panes[frame.MessagesPane].H += l.Remarks.H
	l.Remarks = grid.Rect{}
	if l.Ring.Nodes > 0 && l.Aside.Empty() { // the loop lends its rectangle to the timers
		l.Aside, l.Panes[frame.SourcePane] = l.Panes[frame.SourcePane], grid.Rect{}
	}
	if l.HasReadyAside {
		l.Aside, l.Panes[frame.FieldsPane], l.HasReadyAside = l.Panes[frame.FieldsPane], l.Aside, false
	}
	if l.Panes[frame.StagesPane].Y != l.Foot.Y { // in the lower border, they take no row
		l.Panes[frame.FieldsPane].H += l.Panes[frame.StagesPane].H
	}
	l.Panes[frame.StagesPane] = grid.Rect{}
	return l
}

// hasSamePlaces compares two layouts without the fields that say what a place shows.
func hasSamePlaces(a, b frame.Layout) bool {
	places := func(l frame.Layout) string { return contentFields.ReplaceAllString(fmt.Sprintf("%+v", l), "") }
	return a == b || places(a) == places(b)
}

var contentFields = regexp.MustCompile(`(hasStagesInFoot|tickTable):\w+`)

func TestNoPaneMovesWhileTheInputsOfTheLayoutStay(t *testing.T) {
	sizes := [][2]int{{80, 24}, {100, 40}, {120, 30}, {120, 35}, {160, 45}}
	keys := append(strings.Fields(". . , ) ) ( left t T s r c R e tab w d x"), " ", " ")
	for seed := range labtest.Size(9, 90) {
		d := draw.Dice(rand.New(rand.NewPCG(uint64(seed), 0)).IntN)
		setup := regexp.MustCompile(`nodes=\d`).ReplaceAllString(d.Setup(), fmt.Sprint("nodes=", 1+seed%9))
		s, seen := open(t, 80, 24, setup), map[string]frame.Layout{}
		check := func(after string) {
			s.M.Overlay = nil
			for _, name := range []string{"ready", "ring", "cluster"} {
				s.M.Viewer.SetView(name)
				f := s.M.Frame()
				for _, size := range sizes {
					inputs, now := fmt.Sprint(name, size, len(f.Nodes())), placesOnScreen(f, size[0], size[1])
					if before, ok := seen[inputs]; ok && !hasSamePlaces(before, now) {
						t.Fatalf("seed %d, %s: %q has changed\n%+v to\n%+v", seed, inputs, after, before, now)
					}
					seen[inputs] = now
				}
			}
		}
		lines := []string{"settle", "crash 1", "restart 1 slowly", "stage 1", "campaign 2"}
		for range labtest.Size(6, 25) {
			lines = append(lines, d.Action())
		}
		for _, line := range lines {
			s.Enter(line)
			check(line)
			for range 3 {
				key := keys[d(len(keys))]
				s.Press(key)
				check(key)
			}
		}
	}
}

func TestATickKeepsTheLoopTheReadyAndTheTable(t *testing.T) {
	s := open(t, 120, 35)
	s.Press(".")
	s.Shows("a model", "CommittedEntries", "── Tick 0–1", "timers n1 ▁▂")
	s.Press(" ")
	s.Shows("a model", "CommittedEntries", "▁▄▇ timer")
	s.Resize(80, 24)
	s.Press("2", ".")
	s.Shows("── Ready #", "2 the loop")
}

func TestTheKeyOfViewTwoSwitchesBetweenTheTableAndTheLoop(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "run 20", "put x 1", "next")
	s.Press("2")
	s.Shows("apply CommittedEntries –", "save+apply Snapshot    –")
	s.Click("2 the loop")
	s.Shows("saveWAL(rd)", "Where n3's entries are", "2 shows the table")
	s.Press("2")
	s.Shows("2 the loop")
	s.Press("M")
	s.Shows("saveWAL(rd)", "Ready #")
	s.Press("2")
	s.Shows("2 the loop")
}

func TestAKeyShowsTheRestOfALongCaption(t *testing.T) {
	s := open(t, 80, 24)
	s.M.Status.Explain(strings.Repeat("A long caption. ", 15) + "Finis.")
	s.Resize(80, 24)
	s.Lacks("Finis.")
	s.Click(`" for the rest`)
	s.Shows("Finis.")
}

func TestATimerCountsUpwardsEverywhere(t *testing.T) {
	s := open(t, 120, 35)
	s.Press("t")
	s.Shows("its election timer is at 1 of 16", "timer 0→1 of 16")
	s.Lacks("1 of 16 ┃") // the timers have the count
	s.Resize(80, 24)
	s.Shows("▱ 1 of 16 ┃")
	s.Resize(120, 35)
	s.Press("1", ".")
	s.Shows("── Timers · ", "election 2 of 16")
}

func TestALargeScreenSaysWhatATickHasDoneToEachNode(t *testing.T) {
	for _, nodes := range []int{3, 9} {
		s := open(t, 120, 35, fmt.Sprint("cluster seed=1 nodes=", nodes))
		s.Press("1")
		for s.M.Viewer.View().Leader() == 0 {
			s.Press(".")
		}
		s.Shows("── Timers · ", "→0 ← MsgVote")
		s.Press(slices.Repeat([]string{"up"}, 40)...)
		s.Shows("timeout: follower→candidate", "MsgVote ← n", "vote n")
	}
}

func TestTheCaptionsOfTheExamplesAreWholeAt80x24(t *testing.T) {
	const maxFrames = 150 // some examples never end
	for _, e := range labtest.Sample(examples.All, 5) {
		p := openAtHome(t, 80, 24)
		p.Press(":examples "+e.Name, "enter")
		for range maxFrames {
			if p.M.CutsStatus() && !p.M.Viewer.Playing() { // the reader has the time to ask for the rest
				p.Shows(p.M.Status.Caption().Advice[:len("Press R")], `" for the rest`)
			} else if p.M.CutsStatus() {
				t.Errorf("%s cuts %q", e.Name, p.M.Status.Current().Note)
			}
			if !p.M.Player.On() {
				break
			}
			p.PlayNext()
		}
	}
}

func TestDrawingLeavesTheFrameUnchanged(t *testing.T) {
	s := elected(t, 120, 40)
	s.Do("put x 1")
	for _, key := range []string{"1", "2", "3", "4", "5", "6", "7", "8", "9", "?", ":"} {
		s.Press(key)
		f := s.M.Frame()
		text := func() string {
			return fmt.Sprintf("%+v", []any{f.Drawing, f.Selection, f.Presentation, f.Chrome, f.Dialog, f.Prompt})
		}
		before := text()
		if p := scene.Draw(f, 120, 40); len(p.HitAreas) == 0 || text() != before {
			t.Errorf("after %s, drawing returns %d hit areas, and changes\n%s\nto\n%s", key, len(p.HitAreas), before, text())
		}
	}
}
