//go:build unix && go1.26

package agent

import (
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	raftpb37 "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	_ "raftviz/cluster/node" // it lets both versions of raft register the same names
)

// anyEntries returns runs of empty entries between other entries, with changes of the term.
func anyEntries(r *rand.Rand) (all []raftpb.Entry) {
	next := raftpb.Entry{Term: 1, Index: 5}
	for range r.IntN(5) {
		next.Term += uint64(r.IntN(2))
		next.Type, next.Data = raftpb.EntryType(r.IntN(5)/4*2), [][]byte{nil, nil, []byte("put")}[r.IntN(3)]
		for range 1 + r.IntN(3*wire.MinFolded) {
			all = append(all, next)
			next.Index++
		}
	}
	return all
}

func TestFoldedEntriesUnfoldToTheSameInEachVersion(t *testing.T) {
	saved := 0
	for seed := range uint64(300) {
		want := raftpb.Message{Entries: anyEntries(rand.New(rand.NewPCG(seed, 1)))}
		plain, _ := json.Marshal(want)
		var newer *raftpb37.Message
		FromJSON(plain, &newer)
		for _, encoded := range []json.RawMessage{JSON(want), JSON(newer)} {
			saved += len(plain) - len(encoded)
			var inLab, inProgram, through37 raftpb.Message
			_ = json.Unmarshal(encoded, &inLab)
			FromJSON(encoded, &inProgram)
			var received *raftpb37.Message
			FromJSON(encoded, &received)
			whole, _ := json.Marshal(received)
			_ = json.Unmarshal(whole, &through37)
			for _, got := range [][]raftpb.Entry{wire.Unfolded(inLab.Entries), inProgram.Entries, through37.Entries} {
				if !reflect.DeepEqual(got, want.Entries) {
					t.Fatalf("seed %d: got %v, want %v", seed, got, want.Entries)
				}
			}
		}
	}
	if saved <= 0 {
		t.Error("nothing was folded")
	}
}
