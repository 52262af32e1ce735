package realtime

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

func TestLargePutsWaitForBusyNodes(t *testing.T) {
	w := startBatching(t)
	w.outside.WaitForWire = func() { w.exchange() } // the nodes work only while a put waits
	value := strings.Repeat("x", maxBacklogBytes/2)
	for range 5 {
		if err := w.Offer(1, "x", value); err != nil {
			t.Fatal(err)
		}
		if got := len(slices.Collect(w.sim.Requests.All())); got > 2 {
			t.Fatalf("%d puts have no answer, want at most 2", got)
		}
	}
}

func TestLargePutsDoNotWaitForANodeThatIsCutOff(t *testing.T) {
	labtest.OnlyLong(t)
	w := startBatching(t)
	w.do(func() error { return act.Cut(w.sim, view.Link{From: 2, To: 1}) })
	w.outside.WaitForWire = func() { t.Error("a put waits") }
	for _, via := range []view.NodeID{2, 2, 2, 1} {
		if err := w.Offer(via, "x", strings.Repeat("x", maxBacklogBytes/2)); err != nil {
			t.Fatal(err)
		}
		w.exchange()
	}
}
