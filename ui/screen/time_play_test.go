package screen

import (
	"testing"
	"time"

	"raftviz/cluster/view"
)

func TestTheFirstExampleHasALeaderWithinTenSeconds(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {160, 45}} {
		p := openAtHome(t, size[0], size[1])
		p.Press(":examples election", "enter")
		for took := time.Duration(0); p.M.Viewer.View().Leader() == 0; p.PlayNext() {
			if took += p.M.Player.untilNextStep(p.M); took > 9*time.Second { // drawing needs some time too
				t.Fatalf("at %v, nobody leads after %v", size, took)
			}
		}
	}
}

func TestEachMessageOfAPutMovesForHalfASecond(t *testing.T) {
	for _, name := range []string{"cluster", "ring"} {
		s := elected(t, 80, 24)
		s.M.Viewer.SetView(name)
		s.M.Viewer.ShowPage(s.M.Viewer.Page(), false)
		for s.Do("put x 1 nowait"); len(s.M.Viewer.View().Requests) > 0 || s.M.Viewer.View().Node(1).Applied < 5; s.Do("step") {
			step := s.M.Viewer.Step(s.M.Viewer.At())
			if moves := step.Kind == view.KindDeliver || step.Stage == view.Send; moves && s.M.Player.motionTime(s.M) < time.Second/2 {
				t.Errorf("%s: step %d moves for %v", name, s.M.Viewer.At(), s.M.Player.motionTime(s.M))
			}
		}
	}
}
