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
		events = append(events, view.Event{Kind: view.Proposed}.About(&view.Request{ID: id, Key: "x", Value: fmt.Sprint(id)}))
		if id != unseen {
			rd.Entries = append(rd.Entries, entryOf(0, id))
		}
	}
	for i, id := range log {
		rd.CommittedEntries = append(rd.CommittedEntries, entryOf(i+1, id))
	}
	events = append(events, view.Event{Kind: view.Took, Node: 1}.About(rd))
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

func pastAfter(events ...view.Event) *Past {
	return Read(func(_ int, each func(int, []view.Event) bool) { each(0, events) })
}

func TestOnlyProposedPutsAndTakenReadiesCount(t *testing.T) {
	put := func(id uint64) view.Event {
		return view.Event{Kind: view.Proposed}.About(&view.Request{ID: id, Key: "x", Value: fmt.Sprint(id)})
	}
	entry := func(index, id uint64) []raftpb.Entry {
		return []raftpb.Entry{{Index: index, Data: kv.Put{Key: "x", ID: id}.Encode()}}
	}
	took := func(rd view.Ready) view.Event { return view.Event{Kind: view.Took, Node: 1}.About(&rd) }
	second := view.Ready{Entries: entry(2, 2), CommittedEntries: entry(2, 2)}
	for name, tt := range map[string]struct {
		events []view.Event
		want   string
	}{
		"a later put":          {[]view.Event{put(2), took(second)}, "2 true [2]"},
		"a forwarded put":      {[]view.Event{put(2), took(view.Ready{Messages: []*view.Message{{Entries: entry(0, 2)}}})}, "1 true [1]"},
		"a read":               {[]view.Event{view.Event{Kind: view.Proposed}.About(&view.Request{ID: 2, Kind: view.ReadRequest, Key: "x"})}, "1 true [1]"},
		"an answer":            {[]view.Event{view.Event{Kind: view.Abandoned}.About(new(put(2)).Request())}, "1 true [1]"},
		"a Ready that is sent": {[]view.Event{put(2), view.Event{Kind: view.Sent}.About(&second)}, "1 true [1 2]"},
		"a forgotten request":  {[]view.Event{took(second)}, "1 true [1]"},
		"a restored index":     {[]view.Event{put(2), took(second), took(view.Ready{CommittedEntries: []raftpb.Entry{{Index: 2}}})}, "1 true [1]"},
	} {
		events := append([]view.Event{put(1), took(view.Ready{Entries: entry(1, 1), CommittedEntries: entry(1, 1)})}, tt.events...)
		last, values := pastAfter(events...).Allowed("x", 2)
		if got := fmt.Sprint(last.ID, last.Found, values); got != tt.want {
			t.Errorf("%s: got %s, want %s", name, got, tt.want)
		}
	}
}

func TestAStoreMayBeAheadUpToASnapshot(t *testing.T) {
	took := func(rd view.Ready) view.Event { return view.Event{Kind: view.Took, Node: 2}.About(&rd) }
	p := pastAfter(took(view.Ready{Snapshot: &view.Snapshot{Index: 9}}), took(view.Ready{CommittedEntries: []raftpb.Entry{{Index: 1}}}))
	if !p.MayBeAhead(&view.Node{ID: 2, Applied: 8}) || p.MayBeAhead(&view.Node{ID: 2, Applied: 9}) {
		t.Error("only a node below the index of its snapshot can be ahead")
	}
}

func TestTheKeysComeFromRequestsAndStores(t *testing.T) {
	p := pastAfter(view.Event{Kind: view.Got}.About(&view.Request{Key: "z"}), view.Event{Kind: view.Proposed}.About(&view.Request{Key: "a"}))
	if got := fmt.Sprint(p.KeysAnd([]*view.Node{{KV: kv.NewState(map[string]string{"m": "1"})}}), p.Keys()); got != "[a m z] [a z]" {
		t.Errorf("the keys are %s", got)
	}
}
