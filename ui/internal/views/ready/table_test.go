package ready

import (
	"regexp"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestTheFieldsUseTheRoomOfTheScreen(t *testing.T) {
	snapshot := []string{"cluster nodes=7 snapshot=2 catchup=0", "settle", "campaign 2", "settle", "isolate 1", "put x 1", "settle",
		"put x 2", "settle", "put x 3", "settle", "heal", `until node(1).stage == "apply-snapshot" within 40`}
	commits := []string{"settle", "campaign 1", "settle", "crash 3", "put x 1", "put y 2", "ready 1", "deliver 1->2", "ready 2",
		"deliver 2->1", "stage 1"}
	for name, tt := range map[string]struct {
		script []string
		w, h   int
		want   string
	}{
		"the reason for an fsync": {snapshot, 54, 60, `false +but the lab fsyncs after a snapshot`},
		"the way of a snapshot":   {snapshot, 50, 60, `Snapshot .*▶ file.*\n.*n7\b`},
		"the way of entries":      {commits, 50, 60, `CommittedEntries ▶ kv *\n +2/5 x=1, 2/6 y=2`},
		"the last row":            {commits, 120, 40, `ReadStates +–`},
		"one row for each field":  {commits, 120, 40, `\n +save +HardState {8}term.*\n +save +Entries.*\n +send +Messages.*\n +apply +CommittedEntries 2/5.*\n +save\+apply Snapshot`},
	} {
		t.Run(name, func(t *testing.T) {
			f := frametest.Of(t, frame.ReadyPage, tt.script...)
			frametest.Select(f, 1)
			got := frametest.Panes(f, tt.w, tt.h, frametest.Draw{frame.FieldsPane: Draw}).Render(grid.Plain())
			if !regexp.MustCompile(tt.want).MatchString(got) {
				t.Errorf("want %s in:\n%s", tt.want, got)
			}
		})
	}
}
