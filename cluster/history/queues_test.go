package history

import (
	"testing"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// appendWaiting appends a step after which a Ready with a snapshot waits on n1.
func appendWaiting(h *History, snapshot *view.Snapshot) {
	h.AddQueues([]raftcalls.Queues{{Node: 1, Ready: 1, Snapshot: snapshot}})
	h.Append(&view.Step{View: view.View{Step: h.Len(), Nodes: []*view.Node{{ID: 1, Waiting: &view.Waiting{}}}}})
}

func appendTake(h *History, rd *view.Ready) {
	h.Append(&view.Step{View: view.View{Step: h.Len(), Nodes: []*view.Node{{ID: 1}}}, Node: 1, Events: []view.Event{view.Event{Kind: view.Took}.About(rd)}})
}

func TestOnlyTheQueuesThatALaterReadyLacksAreKept(t *testing.T) {
	h, older, newer := New(), &view.Snapshot{Index: 5}, &view.Snapshot{Index: 9}
	taken := &view.Ready{Number: 1, Snapshot: newer}
	appendWaiting(h, older)
	appendWaiting(h, newer)
	appendTake(h, taken)
	if q, _ := h.Queues(1, 0); q == nil || q.Snapshot != older {
		t.Errorf("step 0 has the queues %+v, want the replaced snapshot", q)
	}
	if q, rd := h.Queues(1, 1); q != nil || rd != taken {
		t.Errorf("step 1 has the queues %+v and the Ready %+v, want only the taken Ready", q, rd)
	}
}

func TestQueuesAreDroppedWithTheirSteps(t *testing.T) {
	h := New()
	h.Keep(16)
	for index := range uint64(1000) {
		appendWaiting(h, &view.Snapshot{Index: index})
	}
	if q, _ := h.Queues(1, h.Oldest()); len(h.waited) > 16 || q.Snapshot.Index != uint64(h.Oldest()) {
		t.Errorf("%d queues are kept, and the oldest step has %+v", len(h.waited), q.Snapshot)
	}
}
