package notation

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestAnEventHasTheNotation(t *testing.T) {
	entries := entriesFrom(2, 5, "x=1 +4,-1")
	joint := &view.Config{Voters: []view.NodeID{2, 4}, Outgoing: []view.NodeID{1, 2}, Learners: []view.NodeID{5}}
	received := func(m view.Message) view.Event {
		m.ID, m.From, m.To, m.Term = 7, 1, 2, 2
		return view.Event{Kind: view.Delivered, Node: 2}.About(&m)
	}
	for want, e := range map[string]view.Event{
		"n2 received #7 n1→n2 MsgApp 2/5 x=1 after 2/4, commit 4 (term 2)": received(
			view.Message{Type: raftpb.MsgApp, LogTerm: 2, Index: 4, Commit: 4, Entries: entries[:1]}),
		"n2 received #7 n1→n2 MsgApp after 2/4, commit 4 (term 2)": received(view.Message{Type: raftpb.MsgApp, LogTerm: 2, Index: 4, Commit: 4}),
		"n2 received #7 n1→n2 MsgAppResp ✓ up to 16 (term 2)":      received(view.Message{Type: raftpb.MsgAppResp, Index: 16}),
		"n2 received #7 n1→n2 MsgVote term 2, last entry 1/3":      received(view.Message{Type: raftpb.MsgVote, LogTerm: 1, Index: 3}),
		"n1 applied 2/5 x=1": view.Event{Kind: view.Applied, Node: 1}.About(&entries[0]),
		"n1 applied " + english.Entry(&entries[1], 80).String() + ": the configuration is old voters n1 n2, new voters n2 n4, learners n5": view.Event{
			Kind: view.ConfigChanged, Node: 1, Reason: say.New("%v", joint)}.About(&entries[1]),
	} {
		if got := english.Event(&e); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
