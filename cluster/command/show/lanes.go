package show

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// lanes returns the queues of a node with AsyncStorageWrites: a row for each storage message, and for the responses that
// wait for raft.
func lanes(n *view.Node) say.Sayer {
	var l say.Lines
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		thread := n.Threads.Thread(lane)
		l.Linef("%s: %s", lane.Title(), threadState(thread))
		for _, rd := range thread.Queue {
			l.Linef("  %s of Ready #%d: %s", lane.Message(), rd.Number, storageMessage(rd, lane))
		}
	}
	for _, r := range n.Threads.Responses {
		l.Linef("responses for Ready #%d wait for raft: %s", r.Ready.Number, say.Join(r.Types(), ", "))
	}
	return &l
}

func threadState(t *view.Thread) *say.Text {
	switch {
	case t.StalledTicks > 0:
		return say.New("stalled, %d left", t.StalledTicks)
	case t.Stage == view.NoStage:
		return say.New("idle")
	}
	return say.New("#%d, next %s", t.Queue[0].Number, t.Stage)
}

// storageMessage returns the content of a Ready's message for a thread.
func storageMessage(rd *view.Ready, lane view.Lane) say.Sayer {
	if lane == view.ApplyLane {
		return view.SayEntries(rd.CommittedEntries)
	}
	parts := []any{&view.Ready{Hard: rd.Hard, Entries: rd.Entries, Snapshot: rd.Snapshot}}
	for _, m := range rd.Append.Responses {
		parts = append(parts, say.New("then %v to %v", m.Type, m.To))
	}
	return say.Join(parts, "; ")
}
