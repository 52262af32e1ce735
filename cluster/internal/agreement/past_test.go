package agreement

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// pastOf returns the past in which x has got the puts 1 to 4, with their IDs as values. n1 has committed those in log, from
// index 1 on, where 0 is an empty entry. The puts of unseen are in no entry.
func pastOf(log []uint64, unseen uint64) *Past {
	entryOf := func(index int, id uint64) raftpb.Entry {
		if id == 0 {
			return raftpb.Entry{Index: uint64(index)}
		}
		return raftpb.Entry{Index: uint64(index), Data: kv.Put{Key: "x", Val: fmt.Sprint(id), ID: id}.Encode()}
	}
	var events []view.Event
	rd := &view.Ready{}
	for id := uint64(1); id <= 4; id++ {
		events = append(events, view.Event{Kind: view.Proposed, Subject: &view.Request{ID: id, Key: "x", Value: fmt.Sprint(id)}})
		if id != unseen {
			rd.Entries = append(rd.Entries, entryOf(0, id))
		}
	}
	for i, id := range log {
		rd.CommittedEntries = append(rd.CommittedEntries, entryOf(i+1, id))
	}
	events = append(events, view.Event{Kind: view.Took, Node: 1, Subject: rd})
	return Read(func(_ int, each func(int, []view.Event) bool) { each(0, events) })
}

func TestTheLogAllowsTheValueOfTheLastPut(t *testing.T) {
	for name, tt := range map[string]struct {
		log             []uint64
		unseen, applied uint64
		want            string
	}{
		"the order of the log decides":       {[]uint64{2, 0, 1, 0}, 0, 4, "[1]"},
		"later entries do not count":         {[]uint64{1, 2, 3}, 0, 2, "[2]"},
		"no put is committed":                {[]uint64{0}, 4, 1, "[]"},
		"a copy may be skipped":              {[]uint64{1, 2, 1}, 0, 3, "[2 1]"},
		"an unseen put can be in any entry":  {[]uint64{1, 2}, 4, 2, "[2 4]"},
		"a put after a copy replaces it too": {[]uint64{1, 1, 2}, 0, 3, "[2]"},
	} {
		if _, values := pastOf(tt.log, tt.unseen).Allowed("x", tt.applied); fmt.Sprint(values) != tt.want {
			t.Errorf("%s: got %v, want %s", name, values, tt.want)
		}
	}
}

func TestAStoreMayBeAheadAfterARestart(t *testing.T) {
	p := pastOf([]uint64{1, 2, 3}, 0)
	if !p.MayBeAhead(&view.Node{ID: 1, Applied: 2}) || p.MayBeAhead(&view.Node{ID: 1, Applied: 3}) || p.MayBeAhead(&view.Node{ID: 2}) {
		t.Error("only a node below an index that it has got can be ahead")
	}
}
