package realtime

import (
	"strings"
	"testing"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestALiveMessageLeadsBackToItsPuts(t *testing.T) {
	w := startBatching(t)
	w.offer(2, "a", "b")
	asked := w.Len() - 1
	w.exchange()
	c := readycause.OfMessage(w.Kept(), w.Len()-1, w.sim.Wire.LastNumber)
	if c.Origin != readycause.Action || c.Step != asked || c.Node != 2 || len(c.Links) < 4 {
		t.Errorf("the chain is %+v, want one from step %d of n2", c, asked)
	}
}

func TestANodeOfAnotherProcessLacksTheCalls(t *testing.T) {
	w := startLive(t, 3, func(id view.NodeID) bool { return id == 2 })
	if got, want := say.English(readycause.WhyReady(w.Kept(), w.Len()-1, 1)), "n1 runs in another process"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
