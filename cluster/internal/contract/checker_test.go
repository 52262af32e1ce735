package contract

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// A real loop that makes one of these mistakes usually makes a second one, which hides a missing check. So the steps here
// are written by hand. The tests of cluster, cluster/transcript and internal/open/raftrec have real loops.

var (
	entries      = []raftpb.Entry{{Term: 2, Index: 5}, {Term: 2, Index: 6}}
	withEntries  = &view.Ready{Number: 1, Entries: entries}
	withCommit   = &view.Ready{Number: 1, Entries: entries, Hard: raftpb.HardState{Term: 2, Commit: 6}, CommittedEntries: entries}
	withSnapshot = &view.Ready{Number: 1, Entries: entries, Snapshot: &view.Snapshot{Term: 2, Index: 4}}
	withAnswer   = &view.Ready{Number: 1, Entries: entries, Messages: []*view.Message{{Type: raftpb.MsgAppResp, To: 2, Term: 2, Index: 6}}}
	onlyApplies  = &view.Ready{Number: 1, CommittedEntries: entries}

	advance = stepOf(view.AdvancedEvent(1, 1, false))
	// finish is the end of the loop's body.
	finish = view.Step{Kind: view.KindStage, Node: 1}
)

func stepOf(e view.Event) view.Step {
	e.Node = 1
	return view.Step{Events: []view.Event{e}}
}

func take(rd *view.Ready) view.Step { return stepOf(view.Event{Kind: view.Took}.About(rd)) }
func send(rd *view.Ready) view.Step { return stepOf(view.Event{Kind: view.Sent}.About(rd)) }

func save(part *view.Ready) view.Step {
	return stepOf(view.Event{Kind: view.SavedWAL, Count: int32(len(part.Entries)), Synced: true, Reason: say.New("HardState")}.About(part))
}

func saveSnapshot() view.Step {
	e := view.Event{Kind: view.SavedSnapshot}
	e.SetWroteSnapshotFile(true)
	return stepOf(e)
}

// appendLast appends the last count entries to the Storage.
func appendLast(count int32) view.Step {
	return stepOf(view.Event{Kind: view.AppendedStorage, Count: count, Term: 2, Index: 6})
}

func publish() view.Step {
	return stepOf(view.Event{Kind: view.Published, Count: 2, Term: 2, Index: 6})
}

func failIn(stage view.Stage) view.Step {
	s := stepOf(view.StoppedEvent(1, view.StoppedByFailure, nil))
	s.Stage = stage
	return s
}

// requireBreach checks steps of a node. They must have only the breach want, or none if it is "". A step can bring
// its own state of the node.
func requireBreach(t *testing.T, c *Checker, n *view.Node, want string, steps ...view.Step) {
	t.Helper()
	var got []string
	for _, s := range steps {
		if s.Nodes == nil {
			s.Nodes = []*view.Node{n}
		}
		for _, b := range c.Check(&s) {
			got = append(got, fmt.Sprintf("%v: %v", b.Obligation, b.Text))
		}
	}
	if strings.Join(got, "\n") != want {
		t.Errorf("the breaches are %q, want %q", got, want)
	}
}

func TestEachMistakeOfALoopIsABreach(t *testing.T) {
	type steps = []view.Step
	const (
		notAppended  = "append-before-advance: it called Advance, but had not appended entry 2/5"
		appendsFirst = "snapshot-first: it ran append-storage before it applied snapshot 2/4"
	)
	for name, tt := range map[string]struct {
		steps steps
		want  string
	}{
		"no mistake": {steps{take(withCommit), save(withCommit), appendLast(2), publish(), advance, finish}, ""},
		"a gap in the WAL": {steps{take(withEntries), save(&view.Ready{Entries: entries[1:]})},
			"save-in-order: it skipped entry 2/5"},
		"the WAL before the snapshot": {steps{take(withSnapshot), save(withSnapshot)},
			"save-in-order: it wrote to the WAL before it saved snapshot 2/4"},
		"the HardState before the entries": {steps{take(withCommit), save(&view.Ready{Hard: withCommit.Hard})},
			"save-in-order: it saved the commit index 6 before entry 2/5"},
		"a gap in the Storage": {steps{take(withEntries), appendLast(1)},
			"append-before-advance: it skipped entry 2/5"},
		"a gap that stops the node": {steps{take(withEntries), failIn(view.AppendStorage)},
			"append-before-advance: it left a gap in the Storage"},
		"appending before the snapshot": {steps{take(withSnapshot), appendLast(2)}, appendsFirst},
		"appending that stops the node": {steps{take(withSnapshot), failIn(view.AppendStorage)}, appendsFirst},
		"applying before the snapshot": {steps{take(withSnapshot), publish()},
			"snapshot-first: it ran publish before it applied snapshot 2/4"},
		"applying twice": {steps{take(onlyApplies), publish(), publish()},
			"apply-in-order: it applied index 5 again"},
		"no applying": {steps{take(onlyApplies), advance, finish},
			"apply-in-order: it did not apply the committed index 5"},
		"an answer before the save": {steps{take(withAnswer), send(withAnswer)},
			"save-before-send: it sent n2 an acknowledgement of index 6 before it saved entry 2/5"},
		"no answer": {steps{take(withAnswer), save(withAnswer), appendLast(2), advance, finish},
			"send-all: it did not send the MsgAppResp to n2"},
		"Advance twice": {steps{take(onlyApplies), advance, advance},
			"advance-each: it called Advance twice, which blocks raft.Node"},
		"Advance before the snapshot": {steps{take(withSnapshot), saveSnapshot(), save(withSnapshot), advance},
			"append-before-advance: it called Advance, but had not applied snapshot 2/4"},
		"Advance before appending":    {steps{take(withEntries), save(withEntries), advance}, notAppended},
		"Advance that stops the node": {steps{take(withEntries), save(withEntries), failIn(view.Advance)}, notAppended},
		"a snapshot before appending": {steps{take(withCommit), failIn(view.TriggerSnapshot)},
			"snapshot-applied: it took a snapshot before it appended entry 2/5"},
	} {
		t.Run(name, func(t *testing.T) {
			requireBreach(t, &Checker{}, &view.Node{ID: 1, Up: true, Term: 2, Commit: 6, Applied: 4}, tt.want, tt.steps...)
		})
	}
}

func TestARecordedProgramMustTickAndAnswerAfterTheSave(t *testing.T) {
	c, n := &Checker{}, &view.Node{ID: 1, Up: true, Unknown: view.FactDisk}
	first, second := &view.Ready{Number: 1, Async: true, Entries: entries[:1]}, &view.Ready{Number: 2, Async: true, Entries: entries[1:]}
	requireBreach(t, c, n, "", take(first), save(first), stepOf(view.AdvancedEvent(1, 1, true)), take(second))

	c.Overdue(1, rule.AdvanceEach, time.Minute)
	requireBreach(t, c, n, "advance-each: its storage threads have not answered after 1m0s", view.Step{})
	requireBreach(t, c, n, "save-before-advance: its append thread answered, but had not saved entry 2/6", stepOf(view.AdvancedEvent(1, 2, true)))

	c.Overdue(1, rule.Tick, time.Minute)
	requireBreach(t, c, n, "tick: it has not called Tick in 1m0s", view.Step{})
}
