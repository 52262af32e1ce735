package scene

import (
	"testing"

	"raftviz/cluster/evidence/recorder"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestTheBoxOfARecordingHasChangesAndAnswers(t *testing.T) {
	paths := labtest.Glob(t, "../../cluster/evidence/recorder/testdata/3.6/async/*.raftrec")
	members, _, err := recorder.Read(t.Context(), paths, recorder.Options{})
	if err != nil {
		t.Fatal(err)
	}
	f, screens := frametest.Showing(session.Recorded(recorder.Replay(members)), frame.ClusterPage), ""
	for f.At = range f.Newest {
		if s := f.Step(f.At); s.NewReady() != nil {
			frametest.Select(f, s.Node)
			screens += Draw(f, 60, 12).Render(grid.Plain())
		}
	}
	for _, want := range []string{"SoftState +candidate→leader", "MsgVoteResp → .* ✓ granted", `MsgApp → .* with \d`} {
		column(t, screens, want)
	}
}
