package scene

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

func TestOnlyTheChosenRowStandsAboveADetail(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, "cluster", "settle")
	for _, f.Page = range []frame.Page{frame.LogsPage, frame.ProgressPage, frame.KeyValuePage} {
		for _, f.Ring = range []bool{false, true} {
			if lacksRow := Layout(f, 120, 35).Panes[frame.NodesPane].Empty(); lacksRow != f.Ring {
				t.Errorf("the user has chosen the ring: %v; view %v lacks the row: %v", f.Ring, f.Page, lacksRow)
			}
		}
	}
}

func TestALongCommandOfAMenuKeepsWhatDiffers(t *testing.T) {
	menu := []frame.MenuItem{
		{Line: "cluster nodes=5 seed=7 prevote=on"}, {Line: "cluster nodes=5 seed=7 raft=3.7 async=on"}, {Line: "cluster nodes=3 seed=7"},
	}
	for width, want := range map[int]string{40: menu[1].Line, 35: "cluster … seed=7 raft=3.7 async=on", 30: "cluster … raft=3.7 async=on"} {
		if got := shortenCommand(menu[1].Line, width, menu); got != want {
			t.Errorf("%d columns have %q, want %q", width, got, want)
		}
	}
}
