package lessons

import (
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/scene"
	"raftviz/walkthrough"
)

func TestEachPageOfTheCourseHasWholeFrames(t *testing.T) {
	t.Parallel()
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 13) {
		visitPictures(t, l.Name, func(_ string, s *lessonScreen) {
			screen, f := s.M.View(), s.Probe.Drawn()
			size := s.M.Layout().Screen
			frametest.CheckFrames(t, screen, scene.DrawnLayout(f, size.W, size.H), f.HitAreas)
		})
	}
}
