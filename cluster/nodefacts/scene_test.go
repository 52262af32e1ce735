package nodefacts

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// scene is a view that a test changes by hand.
type scene struct {
	v          *view.View
	n1, n2, n3 *view.Node
}

type (
	change = func(scene)
	ids    = []view.NodeID
)

// newScene returns three idle voters. n1 leads term 2, and all have applied the entries 1/1 to 2/4. The election timeout is
// 10 ticks, and the next heartbeats are due in 3.
func newScene() scene {
	v := &view.View{Tick: 100, Links: &view.Links{}, Timing: &view.Timing{Election: 10, Heartbeat: 3, Snapshot: 20}}
	log := view.NewLog(0, 0).AppendAll([]raftpb.Entry{{Term: 1, Index: 1}, {Term: 1, Index: 2}, {Term: 1, Index: 3}, {Term: 2, Index: 4}})
	for _, id := range (ids{1, 2, 3}) {
		v.Nodes = append(v.Nodes, &view.Node{
			ID: id, Up: true, Term: 2, Vote: 1, Lead: 1, Commit: 4, Applied: 4, Log: log,
			Config: &view.Config{Voters: ids{1, 2, 3}}, Disk: &view.Disk{Last: 4, Term: 2, Commit: 4},
		})
		v.Nodes[0].Progress = append(v.Nodes[0].Progress, view.Progress{ID: id, State: view.StateReplicate, Match: 4, Next: 5})
	}
	v.Nodes[0].Role = view.Leader
	return scene{v, v.Nodes[0], v.Nodes[1], v.Nodes[2]}
}

// asking returns a function that checks one row of a table: the answer to a question after some changes of a new scene.
func asking(t *testing.T, question func(scene) any) func(want any, changes ...change) {
	return func(want any, changes ...change) {
		t.Helper()
		s := newScene()
		for _, change := range changes {
			change(s)
		}
		got := question(s)
		if text, ok := got.(say.Sayer); ok {
			got = say.English(text)
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

func on(id view.NodeID, set func(*view.Node)) change { return func(s scene) { set(s.v.Node(id)) } }

func down(id view.NodeID) change    { return on(id, func(n *view.Node) { n.Up = false }) }
func waiting(id view.NodeID) change { return on(id, func(n *view.Node) { n.ReadyWaiting = true }) }
func remote(id view.NodeID) change  { return on(id, func(n *view.Node) { n.Remote = true }) }
func program(id view.NodeID) change {
	return on(id, func(n *view.Node) { n.Kind = view.SteppedProgram })
}

func role(id view.NodeID, r view.Role) change { return on(id, func(n *view.Node) { n.Role = r }) }
func term(id view.NodeID, term uint64) change { return on(id, func(n *view.Node) { n.Term = term }) }
func stall(id view.NodeID, ticks int32) change {
	return on(id, func(n *view.Node) { n.StalledTicks = ticks })
}
func elapsed(id view.NodeID, ticks int32) change {
	return on(id, func(n *view.Node) { n.ElectionElapsed = ticks })
}

func config(id view.NodeID, c view.Config) change {
	return on(id, func(n *view.Node) { n.Config = &c })
}

func logEnds(id view.NodeID, last uint64) change {
	return on(id, func(n *view.Node) { n.Log = n.Log.UpTo(last) })
}

func loop(id view.NodeID, stages ...view.Stage) change {
	return on(id, func(n *view.Node) { n.Loop = view.LoopOf(stages) })
}

func outline(id view.NodeID, w view.Waiting) change {
	return on(id, func(n *view.Node) { n.Waiting = &w })
}

// processing gives a node a Ready whose next stage is `next`.
func processing(id view.NodeID, next view.Stage, rd view.Ready) change {
	rd.Plan = []view.Stage{view.SaveWAL, view.Send, view.Publish, view.Advance}
	return on(id, func(n *view.Node) { n.Ready, n.Stage = &rd, next })
}

// threads gives a node storage threads that are stalled for some ticks.
func threads(id view.NodeID, appendTicks, applyTicks int32) change {
	return on(id, func(n *view.Node) {
		n.Threads = &view.Threads{Append: view.Thread{StalledTicks: appendTicks}, Apply: view.Thread{StalledTicks: applyTicks}}
	})
}

// appended adds an entry of term 2 to the leader's log.
func appended(e raftpb.Entry) change {
	return on(1, func(n *view.Node) { e.Term, e.Index = 2, n.Log.Last()+1; n.Log = n.Log.Append(e) })
}

func changeOf(kind raftpb.ConfChangeType, id uint64) raftpb.Entry {
	data, _ := (&raftpb.ConfChange{Type: kind, NodeID: id}).Marshal()
	return raftpb.Entry{Type: raftpb.EntryConfChange, Data: data}
}

func progress(id view.NodeID, set func(*view.Progress)) change {
	return func(s scene) { set(&s.n1.Progress[id-1]) }
}

func active(id view.NodeID) change {
	return progress(id, func(p *view.Progress) { p.RecentActive = true })
}
func paused(id view.NodeID) change { return progress(id, func(p *view.Progress) { p.Paused = true }) }

func cut(from, to view.NodeID) change {
	return func(s scene) { s.v.Links.Cut = append(s.v.Links.Cut, view.Link{From: from, To: to}) }
}

func slow(from, to view.NodeID, ticks int) change {
	return func(s scene) {
		s.v.Links.Rules = append(s.v.Links.Rules, view.LinkRule{Link: view.Link{From: from, To: to}, MinDelay: ticks, MaxDelay: ticks + 1})
	}
}

func checkQuorum(s scene) { s.v.Timing.CheckQuorum = true }

func message(kind raftpb.MessageType, from, to view.NodeID) *view.Message {
	return &view.Message{Type: kind, From: from, To: to, Term: 2}
}

func flying(m *view.Message, dueInTicks int32) change {
	return func(s scene) { s.v.Messages = append(s.v.Messages, view.InFlight{Message: m, Due: 100 + dueInTicks}) }
}

// envelopes returns a text like "[MsgApp n1->n2]".
func envelopes(all []*view.Message) any {
	return say.Each(all, func(m *view.Message) string { return fmt.Sprintf("%v %v->%v", m.Type, m.From, m.To) })
}
