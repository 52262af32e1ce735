package programsearch

import (
	"raftviz/cluster"
	"raftviz/cluster/internal/harmstory"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// tally counts what the runs of a user's program have had.
type tally struct {
	crashes, linkFaults, elections, snapshots, changes, comparisons int
}

// add counts the events of a run.
func (t *tally) add(l *cluster.Lab) {
	l.Walk(0, func(_ int, events []view.Event) bool {
		for i := range events {
			t.count(&events[i])
		}
		return true
	})
}

func (t *tally) count(e *view.Event) {
	switch {
	case e.Kind == view.Crashed:
		t.crashes++
	case e.Kind == view.Dropped, e.Kind == view.LinksChanged && !e.IsRepair():
		t.linkFaults++
	case e.Kind == view.RoleChanged && e.Subject == view.Leader:
		t.elections++
	case harmstory.TakesSnapshot(e):
		t.snapshots++
	case e.Kind == view.ConfigProposed:
		t.changes++
	case e.Kind == view.Compared && e.Index > 0:
		t.comparisons++
	}
}

func (t *tally) say() *say.Text {
	return say.New("%d crashes, %d faults of the network, %d elections, %d snapshots for followers, %d changes of the members, and %d comparisons of the stores",
		t.crashes, t.linkFaults, t.elections, t.snapshots, t.changes, t.comparisons)
}
