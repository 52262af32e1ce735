package ready

import (
	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/notate"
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
	rd, entries, committed := v.node.OutlineInLog()
	w := v.node.Waiting
	if rd == nil {
		rd, w = &view.Ready{}, &view.Waiting{}
	}
	all := []field{
		v.hardStateField(rd.Hard, hardBefore(v.node)), v.waitingEntries(view.PartEntries, entries, v.node),
		v.waitingMessages(view.PartMessages, w.Messages), v.waitingEntries(view.PartCommittedEntries, committed, nil), v.snapshotField(rd.Snapshot),
	}
	if len(w.Responses) > 0 {
		all = append(all, v.waitingMessages(view.PartResponses, w.Responses))
	}
	if rd.Soft != nil {
		all = append(all, v.softState(rd.Soft, &w.SoftBefore))
	}
	if w.Reads > 0 {
		all = append(all, field{name: view.PartReadStates, value: v.readCount(w.Reads)})
	}
	return all
}

// waitingEntries returns a field whose entries are still in the node's log. saver is as in entryField.
func (v *readyView) waitingEntries(name view.ReadyPart, s view.Span, saver *view.Node) field {
	d := field{name: name}
	if s.Len() > 0 {
		d.writes, d.lastChange = v.notation.SurveyLog(v.node.Log, s)
		d.fit = func(width int) []paint.Piece {
			return notate.PaintWaiting(v.Frame, v.node.ID, name, width, func() notation.Text {
				return v.notation.EntriesInLog(v.node.Log, s, saver, width)
			})
		}
	}
	return d
}

func (v *readyView) waitingMessages(name view.ReadyPart, counts view.MessageCounts) field {
	d := field{name: name}
	if len(counts) > 0 {
		d.fit = func(width int) []paint.Piece {
			return notate.PaintWaiting(v.Frame, v.node.ID, name, width, func() notation.Text {
				return v.notation.WaitingMessagesOf(v.node, counts, width)
			})
		}
	}
	return d
}
