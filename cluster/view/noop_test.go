package view

import (
	"encoding/json"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
)

func TestOnlyTheScreenCallsAnEntryWithoutDataANoOp(t *testing.T) {
	e := raftpb.Entry{Term: 2, Index: 4}
	for _, text := range []say.Sayer{
		SayEntry(&e), EmptyEntries(1), EmptyEntries(7),
		Event{Kind: Delivered, subject: &Message{Entries: []raftpb.Entry{e}}},
		Event{Kind: Refused, Count: 1, Term: 2, Index: 4},
	} {
		released, shown := say.English(text), text.In(say.Printer{Brief: true})
		if !strings.Contains(released, "empty") || shown != strings.ReplaceAll(released, "empty", "no-op") {
			t.Errorf("a script prints %q, and the screen %q", released, shown)
		}
	}
	if got, _ := json.Marshal(SayData(&e)); string(got) != `"empty"` {
		t.Errorf("a checksum covers %s", got)
	}
}
