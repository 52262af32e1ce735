package cluster

import (
	"strings"
	"testing"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

func TestALiveMessageLeadsBackToItsPuts(t *testing.T) {
	w := startBatching(t)
	w.offer(2, "a", "b")
	asked := w.Len() - 1
	w.exchange()
	c := readycause.OfMessage(w.Kept(), w.Len()-1, w.lastMessage)
	if c.Origin != readycause.Action || c.Step != asked || c.Node != 2 || len(c.Links) < 4 {
		t.Errorf("the chain is %+v, want one from step %d of n2", c, asked)
	}
}

func TestOtherSourcesSayThatTheyLackTheCalls(t *testing.T) {
	r := NewRecording(nil)
	r.Add(view.Step{}, &view.Node{ID: 1, Log: view.NewLog(0, 0), KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{}})
	w := startLive(t, 3, func(id view.NodeID) bool { return id == 2 })
	for want, l := range map[string]*Lab{"a recording does not show": r.Lab, "n1 runs in another process": w.Lab} {
		if got := say.English(readycause.WhyReady(l.Kept(), l.Len()-1, 1)); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
