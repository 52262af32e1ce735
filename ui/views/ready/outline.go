package ready

import (
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/paint"
)

// This file has the Ready that waits: raft has collected its content, and the node has not taken it yet.

// ShowsWaiting reports whether the box has a Ready that its node has not taken yet.
func ShowsWaiting(f *frame.Frame) bool { return newReadyView(f).showsWaiting() }

// showsWaiting reports whether the panes show the Ready that waits instead of the last one, which would look like it.
// The view "ready" still shows the last Ready in two cases: the shown step has ended it, or the content of the next Ready
// is unknown.
func (v *readyView) showsWaiting() bool {
	if v.node == nil || !v.node.ReadyWaiting || v.InProgress() {
		return false
	}
	switch v.Page {
	case frame.DiskPage:
		return false
	case frame.ReadyPage:
		justEnded := len(v.Ready) > 0 && v.Ready[len(v.Ready)-1].Step == v.At
		return v.node.Waiting != nil && !justEnded
	}
	return true
}

// outline returns the five parts of the Ready that waits, and its other fields that have a value. The parts are empty if
// no Ready waits.
func (v *readyView) outline() []field {
	rd, w := v.node.Outline(), v.node.Waiting
	if rd == nil {
		return v.parts(&view.Ready{}, nil, v.node.Disk)
	}
	all := v.parts(rd, waitingBatches(w.Messages), hardBefore(v.node))
	if s := rd.Snapshot; s != nil {
		all[parts-1].value = []paint.Piece{snapshotPosition(s)}
	}
	if len(w.Responses) > 0 {
		all = append(all, v.messageField(view.PartResponses, waitingBatches(w.Responses), nil))
	}
	if rd.Soft != nil {
		all = append(all, v.softState(rd.Soft, &w.SoftBefore))
	}
	if w.Reads > 0 {
		all = append(all, field{name: view.PartReadStates, value: v.readCount(w.Reads)})
	}
	return all
}
