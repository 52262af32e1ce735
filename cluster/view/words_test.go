package view

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

func TestEveryKindOfEventIsDeclared(t *testing.T) {
	numbers := map[string]int{}
	for i, k := range eventKinds {
		if other, taken := numbers[k.name]; k.name == "" || taken || k.text == nil {
			t.Errorf("the row of event %d in eventKinds has no name or text, or event %d has the same name %q", i, other, k.name)
		}
		numbers[k.name] = i
	}
}

func TestMessageIsWrittenLikeRaftWritesIt(t *testing.T) {
	m := &Message{
		ID: 41, Type: raftpb.MsgApp, From: 1, To: 3, Term: 2, LogTerm: 2, Index: 4, Commit: 4,
		Entries: []raftpb.Entry{{Term: 2, Index: 5}},
	}
	if got, want := m.String(), "n1->n3 MsgApp Term:2 Log:2/4 Commit:4 Entries:[2/5 empty]"; got != want {
		t.Errorf("the message is %q, want %q", got, want)
	}
}

func TestMessagesToOneReceiverAreCounted(t *testing.T) {
	app := func(to NodeID) *Message { return &Message{Type: raftpb.MsgApp, To: to} }
	rd := &Ready{Messages: []*Message{app(1), app(1), app(2), app(3), {Type: raftpb.MsgHeartbeat, To: 1}}}
	want := "n4 sent 2 MsgApp to n1; MsgApp to n2, n3; MsgHeartbeat to n1"
	if got := (Event{Kind: Sent, Node: 4, subject: rd}).String(); got != want {
		t.Errorf("the event is %q, want %q", got, want)
	}
}
