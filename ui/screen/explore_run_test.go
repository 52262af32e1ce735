package screen

import (
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
)

// playToTheEnd lets the player show one step after the other, and returns what the status row has said.
func playToTheEnd(m *Model) (notes string, frames int) {
	for notes = m.Status.Current().Note; m.Player.On(); frames++ {
		m.Player.playSteps(m)
		notes += "\n" + m.Status.Current().Note
	}
	return notes, frames
}

func TestExplorePlaysItsFindingFromTheBeginning(t *testing.T) {
	labtest.OnlyLong(t)
	for rule, told := range map[string][]string{
		"forget-vote-on-restart":  {"from the beginning", "has voted for", "restore its vote", "were both elected leader", "This is the end"},
		"skip-snapshot-confstate": {"from the beginning", "does not recover", "This is the end"},
	} {
		t.Run(rule, func(t *testing.T) {
			s := open(t, 120, 40, "cluster", "violate "+rule)
			s.Do("explore")
			if b := s.M.Viewer.State().Branch; b.Name != "found-1" || b.At != 0 || !s.M.Player.On() {
				t.Fatalf("the screen shows %+v, and plays: %v", b, s.M.Player.On())
			}
			notes, frames := playToTheEnd(s.M)
			rest := notes
			for _, text := range told {
				var found bool
				if _, rest, found = strings.Cut(rest, text); !found {
					t.Fatalf("the narrator does not say %q at its place:\n%s", text, notes)
				}
			}
			if s.M.Viewer.Past() || frames > 200 {
				t.Errorf("the player has ended at step %d after %d frames; it must skip a wait in vain", s.M.Viewer.At(), frames)
			}
		})
	}
}

func TestAScriptGoesOnAfterAViolationThatItsNextLineExpects(t *testing.T) {
	s := open(t, 120, 40, "cluster", "violate reorder-apply on 1", "settle", "violated state-machine-safety", "crash 2")
	if s.M.Viewer.View().Node(2).Up {
		t.Errorf("the last line has not run; the status is %q", s.M.Status.Current().Note)
	}
}

func TestTheRunOfAProgramReachesItsHarmWithinTwentySeconds(t *testing.T) {
	m := open(t, 80, 24, "cluster", "run 60").M
	long := strings.Repeat("word ", 60)
	story := []toldAt{{101, "first " + long}, {102, "second " + long}, {m.Viewer.At(), "harm"}}
	m.Finding.PlayRun(m, &FoundRun{Lab: m.Viewer.Lab(), End: m.Viewer.At(), ofProgram: true, Opening: long, story: story, Result: "harm"})
	var took time.Duration
	var notes string
	for m.Player.On() {
		took += m.Player.untilNextStep(m)
		m.Player.playSteps(m)
		notes += m.Status.Current().Note
	}
	if took > 20*time.Second || m.Viewer.Past() || !strings.Contains(notes, "first") || !strings.Contains(notes, "second") {
		t.Errorf("it is at step %d after %v, and has said: %.200s", m.Viewer.At(), took, notes)
	}
}
