package logs

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/logconflict"
	"raftviz/ui/internal/summary"
)

// logOf returns a log with an empty entry for each term.
func logOf(terms ...uint64) *view.Log {
	log := view.NewLog(0, 0)
	for i, term := range terms {
		log = log.Append(raftpb.Entry{Term: term, Index: uint64(i) + 1})
	}
	return log
}

// recordedNodes returns alpha, beta and gamma with these logs.
func recordedNodes(logs ...*view.Log) (nodes []*view.Node) {
	for i, log := range logs {
		nodes = append(nodes, &view.Node{
			ID: view.NodeID(11 + i), Up: true, Unknown: view.FactReady, Log: log, KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{},
		})
	}
	return nodes
}

func drawRecording(nodes []*view.Node) string {
	r := cluster.NewRecording(view.Names{11: "alpha", 12: "beta", 13: "gamma"})
	r.Add(view.Step{Kind: view.KindStart}, nodes...)
	f := &frame.Frame{
		Step: r.Step, Selected: 11, Page: frame.LogsPage, Summary: &summary.Summary{},
		Report: &frame.Report{Unknown: view.FactReady},
	}
	f.Language = f.Language.Naming(r.View())
	g := grid.New(100, 20)
	Draw(f, g.Canvas())
	return g.Render(grid.Plain())
}

func TestFirstDifferenceOfARecordingIsMarked(t *testing.T) {
	screen := drawRecording(recordedNodes(logOf(1, 1, 2, 2), logOf(1, 1, 3), logOf(1)))
	marked := ""
	for line := range strings.Lines(screen) {
		if strings.Contains(line, "≠") {
			marked += line
		}
	}
	if strings.Count(marked, "≠") != 3 || !strings.Contains(marked, "index 3 is the first at which two logs differ: alpha has 2/3 empty, and beta has 3/3 empty") {
		t.Errorf("the first difference is not marked in\n%s", screen)
	}
}

func TestNoEntryConflictsWithALeaderWhoseLogIsUnknown(t *testing.T) {
	follower := &view.Node{ID: 1, Up: true, Term: 2, Commit: 1, Log: logOf(1, 2)}
	for name, tt := range map[string]struct {
		lead *view.Node
		want uint64
	}{
		"an empty log":    {&view.Node{}, 1},
		"no directory":    {&view.Node{Unknown: view.FactLog}, 0},
		"another process": {&view.Node{Remote: true}, 0},
	} {
		tt.lead.ID, tt.lead.Role, tt.lead.Term, tt.lead.Log = 2, view.Leader, 2, &view.Log{}
		v := &view.View{Nodes: []*view.Node{follower, tt.lead}}
		if got := logconflict.First(v, follower, tt.lead); got != tt.want {
			t.Errorf("%s: the first conflict is at index %d, want %d", name, got, tt.want)
		}
	}
}

func TestTheNoteSaysNothingElseAboutALeaderWithoutFiles(t *testing.T) {
	nodes := recordedNodes(logOf(1, 1), logOf())
	nodes[1].Role, nodes[1].Term, nodes[1].Unknown = view.Leader, 1, view.FactLog
	if screen := drawRecording(nodes); !strings.Contains(screen, "beta its entries are unknown") || strings.Contains(screen, "leader beta") {
		t.Errorf("the view is\n%s", screen)
	}
}
