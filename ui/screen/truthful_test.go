package screen

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	raft37 "go.etcd.io/raft/v3"
	raftpb37 "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/screen/complete"
	"raftviz/ui/screen/examples"
)

func TestTheScreenSaysOnlyWhatHasHappened(t *testing.T) {
	const (
		early    = "isolate 1; put y 2 via 1 nowait; settle"
		deposed  = "isolate 1; put y 2 via 1; campaign 2; settle"
		buffered = "5 (only buffered; a crash leaves 4)"
	)
	for _, tt := range []struct{ commands, want, wrong string }{
		{early, "answered 204, not committed", "client waits"},
		{early + "; trace y", "answered 204, not committed: 2/5", "client waits"},
		{early + "; campaign 2; settle", "answered, and lost", "client waits"},
		{early + "; campaign 2; settle; heal; run 3; trace y", "answered, and lost: 2/5", "no answer"},
		{"put y 2 nowait; crash 1", "answered, and lost", "no answer"},
		{"put y 2 nowait; settle", "answered 204, committed", "client waits"},
		{"transfer 2; put y 2 nowait", "client was refused", "204"},
		{deposed, "can never be committed", "overwritten"},
		{deposed + "; heal; run 3", "is overwritten", "can never"},
		{"stop 2", "▼ stopped", "crashed"},
		{"stop 2; wipe 2", "▼ stopped", "crashed"},
		{"stop 2; restart 2; crash 2", "✗ crashed", "▼ stopped"},
		{"isolate 3; put x 1; settle; get x via 3", "≠ no x", "✓ no x"},
		{"put x 1; until node(1).applied == 5; crash 1; get x via 2", "≠ no x", "✓ no x"},
		{"put x 1; settle; get x via 2", "✓ x=1", "stale"},
		{"put x 1; settle; show node 2", buffered, "power loss"},
		{"put x 1; settle; diff 1", buffered, "power loss"},
		{"put x 1; settle; stop 2; show node 2", "disk.commit", "only buffered"},
	} {
		t.Run(tt.commands, func(t *testing.T) {
			s := open(t, 120, 60, labtest.Lines("cluster seed=1; settle; campaign 1; settle; "+tt.commands)...)
			if got := s.M.View(); !strings.Contains(got, tt.want) || strings.Contains(got, tt.wrong) {
				t.Errorf("want %q, and not %q:\n%s", tt.want, tt.wrong, got)
			}
		})
	}
}

func TestHelpKnowsTheConfigAndTheTypesOfBothVersions(t *testing.T) {
	var names []string
	for _, config := range []reflect.Type{reflect.TypeFor[raft.Config](), reflect.TypeFor[raft37.Config]()} {
		for _, f := range reflect.VisibleFields(config) {
			names = append(names, f.Name, "Config."+f.Name, "raft.Config."+f.Name)
		}
	}
	for _, enum := range []map[string]int32{
		raftpb.EntryType_value, raftpb.ConfChangeType_value, raftpb.ConfChangeTransition_value,
		raftpb37.EntryType_value, raftpb37.ConfChangeType_value, raftpb37.ConfChangeTransition_value,
	} {
		names = slices.AppendSeq(names, maps.Keys(enum))
	}
	s := open(t, 80, 24)
	for _, name := range append(names, "Config", "raftpb.EntryNormal") {
		if !s.M.tools.take(s.M, Input{Way: ByPrompt, Lines: []command.Line{command.Read(complete.Help + name)}}) {
			t.Errorf("help does not know %s", name)
		}
	}
}

func TestNewClustersRunTheUsersVersion(t *testing.T) {
	want := map[string]view.RaftVersion{"cluster async=true": view.Raft37, "cluster raft=3.5": view.Raft35, "walk shape": view.Raft35}
	for _, e := range examples.All {
		want["examples "+e.Name] = view.Raft37
	}
	for line, version := range want {
		t.Run(line, func(t *testing.T) {
			p := openAtHome(t, 120, 40)
			p.M.raft = view.Versions{view.Raft37}
			p.Press(":"+line, "enter")
			if got, _ := p.M.Viewer.View().RaftVersion(); got != version || p.M.Status.Current().Error {
				t.Errorf("the cluster runs %v, want %v:\n%s", got, version, p.M.View())
			}
			if p.M.mode.Lesson() != nil {
				p.Shows("This lesson runs raft 3.5")
			}
		})
	}
}
