package trace_test

import (
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	. "raftviz/cluster/explain/trace"
	"raftviz/cluster/view"
)

func TestFactsBesideTheCommittedEntriesChangeAFate(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		fate                     Fate
		isRemote, isGone, unsafe bool
		want                     Fate
		words                    string
	}{
		{Open, false, false, true, Open, "answered 204, not committed"},
		{Open, false, true, false, Gone, "answered, and lost"},
		{Open, true, true, false, Unknown, "answered 204, commit unknown"},
		{Committed, true, true, true, Committed, "answered 204, committed"},
		{Impossible, true, false, false, Impossible, "answered, and lost"},
		{Impossible, false, false, true, Unknown, "answered 204, commit unknown"},
		{Impossible, false, true, true, Impossible, "answered, and lost"},
	} {
		got := c.fate.Given(&view.View{Nodes: []*view.Node{{Remote: c.isRemote}}}, c.isGone, c.unsafe)
		if got != c.want || got.After204().String() != c.words || got.IsLost() != strings.HasSuffix(c.words, "lost") {
			t.Errorf("%+v: got %d, %q", c, got, got.After204())
		}
	}
}

func TestTheCommittedEntriesDecideAFate(t *testing.T) {
	t.Parallel()
	twin, newer := raftpb.Entry{Term: 2, Index: 1, Data: []byte("other")}, raftpb.Entry{Term: 3, Index: 1}
	for name, c := range map[string]struct {
		// committed has the entry that each node has committed. The cluster counts that of n1.
		committed            [2]raftpb.Entry
		isOnItsWay, deviates bool
		want                 string
	}{
		"the entry":               {[2]raftpb.Entry{putEntry, twin}, true, false, fmt.Sprint(Committed, 2, 1)},
		"only its twin":           {[2]raftpb.Entry{twin, twin}, false, false, fmt.Sprint(Open, 0, 0)},
		"a newer entry":           {[2]raftpb.Entry{newer, newer}, false, false, fmt.Sprint(Impossible, 3, 1)},
		"two after a violation":   {[2]raftpb.Entry{newer, putEntry}, false, false, fmt.Sprint(Committed, 2, 1)},
		"a proposal is under way": {[2]raftpb.Entry{newer, newer}, true, false, fmt.Sprint(Open, 0, 0)},
		"two without a rule":      {[2]raftpb.Entry{newer, putEntry}, false, true, fmt.Sprint(Committed, 2, 1)},
	} {
		v := twoNodes(func(n *view.Node) { n.Log, n.Commit, n.Disk.Last = n.Log.Append(c.committed[n.ID-1]), 1, 1 })
		v.Committed, v.Timing = v.Committed.With(v.Nodes[0]), &view.Timing{Deviates: c.deviates}
		if got := fmt.Sprint(FateOf(&v, []raftpb.Entry{putEntry}, c.isOnItsWay)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestAPutIsGoneIfNothingCanBringItBack(t *testing.T) {
	t.Parallel()
	appended := []raftpb.Entry{putEntry}
	sending := func(next view.Stage) func(*view.Node) {
		return func(n *view.Node) {
			n.Stage, n.Ready = next, &view.Ready{Messages: forwards.Messages, Plan: []view.Stage{view.Send, view.Advance}}
		}
	}
	for name, c := range map[string]struct {
		setUp   func(*view.Node)
		entries []raftpb.Entry
		want    bool
	}{
		"in a log":             {func(n *view.Node) { n.Log = n.Log.Append(putEntry) }, appended, false},
		"in a Ready to save":   {func(n *view.Node) { n.Ready = &view.Ready{Entries: appended, Foreign: true} }, appended, false},
		"in an unsent MsgProp": {sending(view.Send), nil, false},
		"after the stage send": {sending(view.Advance), nil, true},
		"in another process":   {func(n *view.Node) { n.Remote = true }, nil, false},
		"held by a program":    {isProgram, nil, false},
		"lost by a program":    {isProgram, appended, true},
	} {
		v := twoNodes(c.setUp)
		if v.Requests = []*view.Request{request}; IsGone(&v, request, c.entries) != c.want {
			t.Errorf("%s: got %t", name, !c.want)
		}
	}
}
