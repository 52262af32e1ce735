package nodefacts

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

var (
	addsN4    = appended(changeOf(raftpb.ConfChangeAddNode, 4))
	removesN1 = appended(changeOf(raftpb.ConfChangeRemoveNode, 1))
)

func TestUnappliedChangesCountUpToAnIndex(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any {
		return fmt.Sprint(NextChange(s.n1, 6), ConfigAfter(s.n1, 6).Voters, RemovalUpTo(s.n1, 6))
	})
	empty := appended(raftpb.Entry{})
	want("0 [n1 n2 n3] 0", empty, empty, removesN1)
	want("5 [n2 n3 n4] 6", addsN4, removesN1)
	want("6 [n1 n2 n3 n4] 0", empty, addsN4, removesN1)
	want("6 [n2 n3] 6", addsN4, removesN1, on(1, func(n *view.Node) { n.Applied = 5 }))
	want("5 [n2 n3 n4] 0", addsN4, config(1, view.Config{Voters: ids{2, 3}}))
	want("5 [n1] 0", removesN1, config(1, view.Config{Voters: ids{1}})) // the last voter stays
}

func TestAnEntryIsAPossibleChangeOrIsSkipped(t *testing.T) {
	t.Parallel()
	c := &view.Config{Voters: ids{1}}
	for want, e := range map[string]raftpb.Entry{
		"true false":  changeOf(raftpb.ConfChangeAddNode, 2),
		"false true":  changeOf(raftpb.ConfChangeRemoveNode, 1),
		"false false": {Type: raftpb.EntryConfChange, Data: []byte{0xff}},
	} {
		if got := fmt.Sprint(CanApply(c, &e), Removes(&e, 1)); got != want || Removes(&e, 2) {
			t.Errorf("%v: got %s, want %s", view.SayEntry(&e), got, want)
		}
	}
}

func TestACompactedEntryHasOnlyItsIndex(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return SayEntryAt(s.n1, 5) })
	want("2/5 add n4", addsN4)
	want("entry 5, compacted", on(1, func(n *view.Node) { n.Log = view.NewLog(5, 2) }))
}

func TestTheCurrentReadyCountsUntilItsStageIsOver(t *testing.T) {
	t.Parallel()
	entries := []raftpb.Entry{{Index: 3}, {Index: 4}}
	want := asking(t, func(s scene) any { return LastTaken(s.n2) })
	want(4, processing(2, view.Publish, view.Ready{}))
	want(2, processing(2, view.Publish, view.Ready{Entries: entries}))
	want(4, processing(2, view.Advance, view.Ready{Entries: entries}))

	want = asking(t, func(s scene) any { return LastAdvanced(s.n2) })
	applies := processing(2, view.Send, view.Ready{CommittedEntries: entries})
	want(4, applies)
	want(2, applies, on(2, func(n *view.Node) { n.Ready.Plan = []view.Stage{view.Send} }))
}
