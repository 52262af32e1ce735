package progress

import (
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/summary"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// leading returns the leader n1, with a log of the given length and p as its progress for n2.
func leading(entries uint64, p view.Progress) *view.Node {
	n := &view.Node{ID: 1, Up: true, Role: view.Leader, Term: 1, Log: view.NewLog(0, 0)}
	for i := uint64(1); i <= entries; i++ {
		n.Log = n.Log.Append(raftpb.Entry{Term: 1, Index: i})
	}
	p.ID = 2
	n.Progress = []view.Progress{{ID: 1, State: view.StateReplicate, Match: entries, Next: entries + 1}, p}
	return n
}

// text returns the pieces as one text, without their styles.
func text(ps []paint.Piece) string {
	var b strings.Builder
	for _, p := range ps {
		b.WriteString(p.Text)
	}
	return b.String()
}

// TestPausedMembersShowTheReason has a member in each state in which raft can pause it. For a probe
// the reason depends on the messages in flight.
func TestPausedMembersShowTheReason(t *testing.T) {
	app := &view.Message{ID: 41, Type: raftpb.MsgApp, From: 1, To: 2, Term: 1, Index: 4}
	resp := &view.Message{ID: 42, Type: raftpb.MsgAppResp, From: 2, To: 1, Term: 1, Index: 4}
	outdated := &view.Message{ID: 44, Type: raftpb.MsgAppResp, From: 2, To: 1, Term: 1, Index: 7, Reject: true}
	other := &view.Message{ID: 43, Type: raftpb.MsgApp, From: 1, To: 3}
	for _, tt := range []struct {
		p        view.Progress
		messages []*view.Message
		want     string
	}{
		{view.Progress{State: view.StateProbe, Paused: true, Next: 5}, []*view.Message{other, app}, "paused until MsgApp #41 or a heartbeat is answered"},
		{view.Progress{State: view.StateProbe, Paused: true, Next: 5}, []*view.Message{resp}, "paused until MsgAppResp #42 or another answer arrives"},
		{view.Progress{State: view.StateProbe, Paused: true, Next: 5}, []*view.Message{other, outdated}, "paused until n2 answers with a MsgAppResp or a MsgHeartbeatResp"},
		{view.Progress{State: view.StateReplicate, Paused: true, Inflight: 256}, nil, "paused: 256 MsgApps are not acknowledged, which is the limit"},
		{view.Progress{State: view.StateSnapshot, Paused: true, PendingSnapshot: 9}, nil, "paused until n2 acknowledges index 9, or answers after the snapshot is reported as received or failed"},
		{view.Progress{State: view.StateReplicate}, nil, ""},
	} {
		tt.p.RecentActive = true
		lead := leading(9, tt.p)
		s := &view.Step{View: view.View{Nodes: []*view.Node{lead, {ID: 2, Up: true, Term: 1}}}}
		for _, m := range tt.messages {
			s.Messages = append(s.Messages, view.InFlight{Message: m})
		}
		f := &frame.Frame{Step: func(int) *view.Step { return s }}
		got := strings.TrimPrefix(text(newTable(f, lead, 80).details(&lead.Progress[1])), "▮▮ ")
		if got != tt.want {
			t.Errorf("%+v: the reason is %q, want %q", tt.p, got, tt.want)
		}
	}
}

func TestTrackShowsTheProgressInTheLog(t *testing.T) {
	for _, tt := range []struct {
		entries uint64
		p       view.Progress
		columns int
		want    string
	}{
		{6, view.Progress{State: view.StateReplicate, Match: 3, Next: 6}, 20, "log 1…6: ■■■□□·"},
		{6, view.Progress{State: view.StateProbe, Match: 1, Next: 4}, 20, "log 1…6: ■??···"},
		{6, view.Progress{State: view.StateSnapshot, Match: 0, Next: 1, PendingSnapshot: 5}, 20, "log 1…6: ······"},
		{100, view.Progress{State: view.StateReplicate, Match: 95, Next: 99}, 10, "log 91…100: ■■■■■□□□··"},
		{100, view.Progress{State: view.StateReplicate, Match: 81, Next: 101}, 10, "log 81…100, 2 per ■: □□□□□□□□□□"},
		{100, view.Progress{State: view.StateProbe, Match: 0, Next: 51}, 10, "log 1…100, 10 per ■: ?????·····"},
		{3, view.Progress{State: view.StateProbe, Next: 1}, 0, "log 1…3, 3 per ■: ·"},
		{0, view.Progress{State: view.StateProbe, Next: 1}, 10, "log, empty:"},
	} {
		lead := leading(tt.entries, tt.p)
		track := newTrack(&frame.Frame{Step: func(int) *view.Step { return &view.Step{} }}, lead, tt.columns)
		got := strings.TrimSpace(track.label(lang.English, 80) + ": " + text(track.cell(&lead.Progress[1])))
		if got != tt.want {
			t.Errorf("%d entries, %+v: the track is %q, want %q", tt.entries, tt.p, got, tt.want)
		}
	}
}

// TestTheTrackFollowsTheMessages looks at entry 4, the first one of a new leader, and at entry 5. raft has prepared
// the MsgApp with entry 5, but the leader has not sent it yet.
func TestTheTrackFollowsTheMessages(t *testing.T) {
	start := []string{"cluster seed=1", "settle", "campaign 1", "until leader == 1", "put x 1 via 1"}
	for _, tt := range []struct {
		lines []string
		want  string
	}{
		{nil, "???··"},
		{[]string{"ready 1"}, "???□·"},
		{[]string{"ready 1", "deliver 1->2", "ready 2", "deliver 2->1"}, "■■■■·"},
		{[]string{"ready 1", "deliver 1->2", "ready 2", "deliver 2->1", "ready 1"}, "■■■■□"},
	} {
		f := frametest.Of(t, frame.ProgressPage, append(start, tt.lines...)...)
		lead := f.View().Node(1)
		track := newTrack(f, lead, 20)
		if got := text(track.cell(&lead.Progress[1])); got != tt.want {
			t.Errorf("after %q the track is %q, want %q", tt.lines, got, tt.want)
		}
	}
}

// TestPendingChangesAreNotAppliedByAllNodes finds two changes that only one node has, and one that
// one of three running nodes has applied. It does not find the change that all running nodes have
// applied.
func TestPendingChangesAreNotAppliedByAllNodes(t *testing.T) {
	change := func(term, index uint64) raftpb.Entry {
		data, err := (&raftpb.ConfChange{NodeID: 5}).Marshal()
		if err != nil {
			t.Fatal(err)
		}
		return raftpb.Entry{Type: raftpb.EntryConfChange, Term: term, Index: index, Data: data}
	}
	node := func(id view.NodeID, commit, applied uint64, es ...raftpb.Entry) *view.Node {
		n := &view.Node{ID: id, Up: true, Commit: commit, Applied: applied, Log: view.NewLog(0, 0)}
		for _, e := range es {
			n.Log = n.Log.Append(e)
		}
		return n
	}
	down := node(4, 0, 0, change(1, 1), change(1, 2))
	down.Up = false
	s := &view.Step{View: view.View{Nodes: []*view.Node{
		node(1, 2, 2, change(1, 1), change(1, 2), change(2, 3)),
		node(2, 1, 1, change(1, 1), change(1, 2)),
		node(3, 1, 1, change(1, 1), change(1, 2), change(3, 3)),
		down,
	}}}
	var got []string
	for _, r := range pendingRows(&frame.Frame{Step: func(int) *view.Step { return s }, Summary: &summary.Summary{}}, 100) {
		g := grid.New(100, 1)
		r.draw(g.Canvas())
		got = append(got, strings.TrimSpace(g.Render(grid.Plain())))
	}
	want := []string{
		"□ pending 2/3 add n5 in the logs of n1, not committed",
		"■ pending 1/2 add n5 in the logs of n1 n2 n3 n4, committed, not applied by n2 n3, but by n1",
		"□ pending 3/3 add n5 in the logs of n3, not committed",
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("the pending changes are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestConfigurationThatDiffersFromTheLeadersIsMarked(t *testing.T) {
	f := frametest.Of(t, frame.ProgressPage, "cluster nodes=3 seed=7", "settle", "campaign 1", "settle", "isolate 3", "add 4 learner", "settle")
	got := frametest.Panes(f, 80, 24, draw).Render(grid.Plain())
	for _, want := range []string{"on n1 n2 n4: voters n1 n2 n3, learners n4", "on n3:       ✗ differs  voters n1 n2 n3  "} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not shown:\n%s", want, got)
		}
	}
}

// BenchmarkDraw draws both panes for nine nodes with logs of 100,000 entries. One member is far
// behind.
func BenchmarkDraw(b *testing.B) {
	f := frametest.Of(b, frame.ProgressPage, "cluster nodes=9", "settle", "campaign 1", "settle")
	s := *f.Step(f.At)
	lead := *s.Nodes[0]
	lead.Log = leading(100_000, view.Progress{}).Log
	lead.Progress = append([]view.Progress(nil), lead.Progress...)
	for i := range lead.Progress {
		lead.Progress[i].Match = 99_990
	}
	lead.Progress[8].Match = 10
	lead.Commit, lead.Applied = 99_990, 90_000
	s.Nodes = append([]*view.Node{&lead}, s.Nodes[1:]...)
	f.Step = func(int) *view.Step { return &s }
	b.ReportAllocs()
	for b.Loop() {
		frametest.Panes(f, 200, 60, draw)
	}
}
