package scene

import (
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/internal/open/raftrec"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestTheBoxOfARecordingHasChangesAndAnswers(t *testing.T) {
	paths := labtest.Glob(t, "../../../internal/open/raftrec/testdata/3.6/async/*.raftrec")
	members, _, err := raftrec.Read(t.Context(), paths, raftrec.Options{})
	if err != nil {
		t.Fatal(err)
	}
	f, screens := frametest.Showing(session.Recorded(raftrec.Replay(members)), frame.ClusterPage), ""
	for f.At = range f.Newest {
		if s := f.Step(f.At); s.NewReady() != nil {
			frametest.Select(f, s.Node)
			screens += drawInto(f, 60, 12).Render(grid.Plain()) + drawInto(f, 120, 45).Render(grid.Plain())
		}
	}
	for _, want := range []string{"SoftState +candidate→leader", "MsgVoteResp → .* ✓ granted", `MsgApp → .* with \d`} {
		column(t, screens, want)
	}
}
