package nodefacts

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestPendingMessagesAreThoseThatArriveInTime(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return envelopes(PendingMessages(s.v, 4)) })
	entries, answer := message(raftpb.MsgApp, 1, 2), message(raftpb.MsgAppResp, 3, 1)
	answers := view.Ready{Messages: []*view.Message{answer}}
	want("[MsgAppResp n3->n1 MsgApp n1->n2]", flying(entries, 4), flying(answer, -2), flying(entries, 5))
	want("[MsgApp n1->n2]", flying(entries, view.OnWire-100))
	want("[MsgAppResp n3->n1]", processing(3, view.SaveWAL, answers), stall(3, 2), slow(3, 1, 2))
	want("[]", processing(3, view.SaveWAL, answers), stall(3, 3), slow(3, 1, 2))
	want("[]", processing(3, view.SaveWAL, answers), threads(3, 5, 0))
	want("[MsgApp n1->n2]", processing(1, view.Send, view.Ready{Messages: []*view.Message{entries}}), threads(1, 5, 0))
	want("[]", processing(3, view.Publish, answers))
	want("[]", processing(3, view.Send, answers), cut(3, 1))
	want("[]", processing(3, view.Send, answers), on(3, func(n *view.Node) { n.Unknown = view.FactDisk }))
	// The leader steps down in 3 ticks.
	want("[]", checkQuorum, elapsed(1, 7), down(2), slow(1, 3, 9), flying(answer, 3))
	want("[MsgAppResp n3->n1]", checkQuorum, elapsed(1, 7), down(2), slow(1, 3, 9), flying(answer, 2))

	want = asking(t, func(s scene) any { return envelopes(Arrivals(s.v, 2, 4, UnsentMessages)) })
	want("[MsgApp n1->n2]", flying(answer, 1), flying(entries, 2))
}

func TestACandidateHasRequestsBeforeItTakesItsReady(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return envelopes(UnsentMessages(s.n2)) })
	candidate := role(2, view.Candidate)
	want("[MsgVote n2->n1 MsgVote n2->n2 MsgVote n2->n3]", candidate, term(2, 3), waiting(2))
	want("[]", candidate, term(2, 3))
	want("[]", candidate, waiting(2))
	want("[]", term(2, 3), waiting(2))
	want("[]", candidate, term(2, 3), processing(2, view.SaveWAL, view.Ready{Hard: raftpb.HardState{Term: 3}}))
	want("[]", candidate, term(2, 3), waiting(2), queued(2, view.SaveWAL, view.Ready{Hard: raftpb.HardState{Term: 3}}))
}

func TestAWaitingReadyShowsItsRequests(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any {
		return say.Each(CollectedRequests(s.n2), func(m *view.Message) string { return fmt.Sprint(m.Type, m.From, m.To, m.Term, len(m.Entries)) })
	})
	want("[]")
	want("[MsgProp n2 n1 0 1 MsgPreVote n2 n3 3 0 MsgTimeoutNow n2 n3 2 0]", outline(2, view.Waiting{Messages: view.MessageCounts{
		{Type: raftpb.MsgProp, To: 1}, {Type: raftpb.MsgAppResp, To: 1}, {Type: raftpb.MsgPreVote, To: 3}, {Type: raftpb.MsgTimeoutNow, To: 3},
	}}))
}

func TestAMessageCarriesOrAcknowledgesARangeOfIndexes(t *testing.T) {
	t.Parallel()
	two := make([]raftpb.Entry, 2)
	for _, c := range []struct {
		m                     view.Message
		carries, acknowledges string
	}{
		{view.Message{Type: raftpb.MsgApp, From: 1, Term: 2, Index: 2, Entries: two}, "34", ""},
		{view.Message{Type: raftpb.MsgApp, From: 3, Term: 2, Index: 2, Entries: two}, "", ""},
		{view.Message{Type: raftpb.MsgApp, From: 1, Term: 1, Index: 2, Entries: two}, "", ""},
		{view.Message{Type: raftpb.MsgProp, From: 1, Term: 2, Entries: two}, "", ""},
		{view.Message{Type: raftpb.MsgSnap, From: 1, Term: 2, Snapshot: &view.Snapshot{Index: 3}}, "123", ""},
		{view.Message{Type: raftpb.MsgAppResp, From: 2, To: 1, Index: 2}, "", "12"},
		{view.Message{Type: raftpb.MsgAppResp, From: 2, To: 1, Index: 2, Reject: true}, "", ""},
		{view.Message{Type: raftpb.MsgAppResp, From: 3, To: 1, Index: 2}, "", ""},
		{view.Message{Type: raftpb.MsgAppResp, From: 2, To: 3, Index: 2}, "", ""},
		{view.Message{Type: raftpb.MsgHeartbeatResp, From: 2, To: 1, Index: 2}, "", ""},
	} {
		var carries, acknowledges string
		for index := uint64(1); index <= 5; index++ {
			if Carries(&c.m, newScene().n1, index) {
				carries += fmt.Sprint(index)
			}
			if Acknowledges(&c.m, 2, 1, index) {
				acknowledges += fmt.Sprint(index)
			}
		}
		if carries != c.carries || acknowledges != c.acknowledges {
			t.Errorf("%v carries %q and acknowledges %q, want %q and %q", &c.m, carries, acknowledges, c.carries, c.acknowledges)
		}
	}
}
