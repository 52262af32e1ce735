package contract

import (
	"testing"

	"raftviz/cluster/view"
)

// inThread returns the steps in which a thread has events for a Ready. The first step only shows the node before them.
func inThread(stage view.Stage, rd *view.Ready, events ...view.Step) []view.Step {
	thread := view.Thread{Queue: []*view.Ready{rd}, Stage: stage}
	n := view.Node{Applied: 5, Threads: &view.Threads{Append: thread, Apply: thread}}
	steps := []view.Step{as(n, stepOf(view.Event{Kind: view.Queued}))}
	for _, s := range events {
		s.Kind, s.Node, s.Stage = view.KindStage, 1, stage
		steps = append(steps, as(n, s))
	}
	return steps
}

func TestAThreadRespondsAfterItsWork(t *testing.T) {
	responds := stepOf(view.Event{Kind: view.Responded})
	buffered := save(withEntries)
	buffered.Events[0].Synced = false
	checkRows(t, view.Node{}, map[string]row{
		"after the save":     {"", inThread(view.SaveWAL, withAnswer, save(withAnswer), send(withAnswer), responds)},
		"before the entries": {"save-before-respond: its append thread responded before it saved entry 2/5", inThread(view.SaveWAL, withEntries, responds)},
		"before the vote":    {"save-before-respond: its append thread responded before it saved the HardState", inThread(view.SaveWAL, withVote, responds)},
		"without an fsync":   {"save-before-respond: it did not call fsync, although MustSync is true", inThread(view.SaveWAL, withEntries, buffered)},
		"after the change":   {"", inThread(view.Publish, withChange, publish(), about(view.ConfigChanged, addsN4), snapshotAt(5), responds)},
		"without the change": {"apply-confchanges: it did not call ApplyConfChange for 2/5 add n4", inThread(view.Publish, withChange, publish(), responds)},
		"an early snapshot":  {"snapshot-applied: it took a snapshot at index 6, but had applied only index 5", inThread(view.Publish, onlyApplies, snapshotAt(6))},
		"entries in order":   {"", inThread(view.Publish, onlyApplies, about(view.Applied, &entries[0]), about(view.Applied, &entries[1]))},
		"entries out of order": {"apply-in-order: it applied index 6 before index 5",
			inThread(view.Publish, onlyApplies, about(view.Applied, &entries[1]), about(view.Applied, &entries[0]))},
	})
}
