package cluster

import (
	"strings"
	"testing"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

func TestARecordedNodeWithoutAKindGetsOneFromItsUnknownFacts(t *testing.T) {
	t.Parallel()
	tests := []struct {
		given   view.NodeKind
		unknown view.Facts
		want    view.NodeKind
	}{
		{view.OwnNode, 0, view.OwnNode},
		{view.OwnNode, ^view.Facts(0), view.NodeFromFiles},
		{view.OwnNode, view.FactStages | view.FactStore, view.RecordedProgram},
		{view.RecordedProgram, view.FactReady, view.RecordedProgram},
	}
	for _, tt := range tests {
		r := NewRecording(nil)
		n := &view.Node{ID: 1, Kind: tt.given, Unknown: tt.unknown, Log: view.NewLog(0, 0), KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{}}
		r.Add(view.Step{View: view.View{Origin: &view.Origin{}}}, n)
		if got := r.View().Node(1).Kind; got != tt.want || n.Kind != tt.given {
			t.Errorf("%+v: the step has the kind %d, and the caller's node %d", tt, got, n.Kind)
		}
	}
}

func TestARecordingLacksTheCalls(t *testing.T) {
	r := NewRecording(nil)
	r.Add(view.Step{}, &view.Node{ID: 1, Log: view.NewLog(0, 0), KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{}})
	if got, want := say.English(readycause.WhyReady(r.Kept(), r.Len()-1, 1)), "a recording does not show"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
