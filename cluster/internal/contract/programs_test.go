package contract

import (
	"fmt"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestARecordingProvesOnlyWhatItShows(t *testing.T) {
	// The log has data only at index 7.
	log := logUpTo(6).AppendAll([]raftpb.Entry{{Term: 2, Index: 7, Data: []byte("x")}, {Term: 2, Index: 8}})
	n := view.Node{Unknown: view.FactDisk, Term: 2, Commit: 8, Log: log}
	later := n
	later.Term = 3
	first := &view.Ready{Number: 0}
	unsaved, next := &view.Ready{Number: 1, Async: true, Entries: entries}, &view.Ready{Number: 2, Async: true, Messages: withAnswer.Messages}
	inferred := send(withAnswer)
	inferred.Events[0].Reason = say.New("%s", "inferred")
	const early = "save-before-send: it sent n2 an acknowledgement of index 6 before it saved entry 2/5"
	checkRows(t, n, map[string]row{
		"no save is recorded":    breach("", take(withAnswer), send(withAnswer), advance, finish),
		"one save is recorded":   breach(early, take(first), save(first), take(withAnswer), send(withAnswer)),
		"an inferred message":    breach("", take(first), save(first), take(withAnswer), inferred),
		"an earlier Ready":       breach(early, take(first), save(first), take(unsaved), take(next), send(next)),
		"which is saved":         breach("", take(first), save(first), take(unsaved), take(next), save(unsaved), send(next)),
		"the first apply":        breach("", take(onlyApplies), publishing(8, 8)),
		"entries without data":   breach("", take(onlyApplies), publishing(4, 4), publishing(7, 7)),
		"an entry with data":     breach("apply-in-order: it applied index 8 before index 7", take(onlyApplies), publishing(4, 4), publishing(8, 8)),
		"records may be missing": breach("", take(withAnswer), send(withAnswer), restart(later, 5)),
		"no record is missing": breach("keep-promises: it acknowledged index 6, and restarted with a log that ends at 5",
			take(withAnswer), send(withAnswer), stepOf(view.Event{Kind: view.Ended}), restart(later, 5)),
	})
}

func TestOnlyAnOpenObligationIsOverdue(t *testing.T) {
	t.Parallel()
	n := &view.Node{ID: 1, Up: true, Commit: 6, Applied: 4}
	for _, c := range []struct {
		obligation rule.Obligation
		row
	}{
		{rule.AdvanceEach, breach("advance-each: it has not called Advance after 1s", take(withChange))},
		{rule.AdvanceEach, breach("", take(withChange), advance)},
		{rule.ApplyConfChanges, breach("apply-confchanges: it has not called ApplyConfChange for 2/5 add n4 after 1s", take(withChange))},
		{rule.ApplyConfChanges, breach("", take(withChange), about(view.ConfigChanged, addsN4))},
		{rule.ApplyInOrder, breach("apply-in-order: it has not applied the committed index 5 after 1s", take(onlyApplies))},
	} {
		var checker Checker
		requireBreach(t, &checker, n, "", c.steps...)
		checker.Overdue(1, c.obligation, time.Second)
		requireBreach(t, &checker, n, c.want, view.Step{})
	}
}

var program = view.Node{Kind: view.SteppedProgram, Unknown: view.FactApplied}

func TestTheCallsOfAProgramCanHaveAnyArguments(t *testing.T) {
	other := &view.Ready{Entries: []raftpb.Entry{{Term: 2, Index: 7}}}
	snapshot := sending(view.Message{Type: raftpb.MsgAppResp, Index: 4}, view.Ready{Snapshot: withSnapshot.Snapshot, Hard: raftpb.HardState{Commit: 4}})
	savesSnapshot := func(index uint64) view.Step { return stepOf(view.Event{Kind: view.SavedSnapshot, Index: index}) }
	buffered := save(snapshot)
	buffered.Events[0].Synced = false
	forgets := about(view.ConfigRejected, addsN4)
	forgets.Events[0].SetRejectedByProgram()
	msgSnap := func() *view.Ready { return sending(view.Message{ID: 3, Type: raftpb.MsgSnap}, view.Ready{}) }
	stopped := program
	stopped.Waiting = &view.Waiting{StoppedAt: &view.Source{}}
	checkRows(t, program, map[string]row{
		"it shows no applying": breach("", take(withCommit), save(withCommit), appendLast(2), advance, finish),
		"other entries in the WAL": breach("save-before-advance: it called Advance, but had not saved entry 2/5",
			take(withEntries), save(other), appendLast(2), advance),
		"other entries in the Storage": breach("append-before-advance: it called Advance, but had not appended entry 2/5",
			take(withEntries), save(withEntries), stepOf(view.Event{Kind: view.AppendedStorage, Count: 3, Index: 7}), advance),
		"another snapshot": breach("save-in-order: it wrote to the WAL before it saved snapshot 2/4", take(snapshot), savesSnapshot(3), save(snapshot)),
		"a synced commit":  breach("", take(snapshot), savesSnapshot(4), save(snapshot), send(snapshot)),
		"a buffered commit": breach("save-before-send: it acknowledged snapshot 2/4 before an fsync of its commit index, which wal.Save only buffers",
			take(snapshot), savesSnapshot(4), buffered, send(snapshot)),
		"a later fsync":       breach("", take(snapshot), savesSnapshot(4), buffered, savesSnapshot(4), send(snapshot)),
		"a copy of a MsgSnap": breach("", take(msgSnap()), send(msgSnap()), advance, finish),
		"a forgotten change":  breach("apply-confchanges: it did not call ApplyConfChange for 2/5 add n4", take(withChange), forgets),
		"a rejected change":   breach("", take(withChange), about(view.ConfigChanged, &entries[1]), forgets),
		"after Stop":          breach("", take(withEntries), as(stopped, finish)),
	})
}

func TestAllNodesOfAProgramDecideAChangeAlike(t *testing.T) {
	t.Parallel()
	const applied, rejected = view.ConfigChanged, view.ConfigRejected
	for kinds, want := range map[[2]view.EventKind]string{
		{applied, applied}:   "",
		{rejected, rejected}: "",
		{applied, rejected}:  "n2, Ready #1, raft.go:9: it rejected 2/5 add n4, which n1 has applied",
		{rejected, applied}:  "n2, Ready #1, raft.go:9: it applied 2/5 add n4, which n1 has rejected",
	} {
		var c Checker
		var got string
		for i, kind := range kinds {
			n := program
			n.ID = view.NodeID(i + 1)
			for _, b := range c.Check(&view.Step{View: view.View{Nodes: []*view.Node{&n}}, Events: []view.Event{
				view.Event{Kind: view.Took, Node: n.ID}.About(withChange), {Kind: view.RanStatement, Node: n.ID, Count: 9}, view.Event{Kind: kind, Node: n.ID}.About(addsN4),
			}}) {
				got += fmt.Sprintf("%v, Ready #%d, %v: %v", b.Node, b.Ready, b.Source, b.Text)
			}
		}
		if got != want {
			t.Errorf("%v: got %q, want %q", kinds, got, want)
		}
	}
}

func TestANodeOfAnotherProcessIsNotChecked(t *testing.T) {
	checkRows(t, view.Node{Remote: true}, map[string]row{"an early answer": breach("", take(withAnswer), send(withAnswer), finish)})
}
