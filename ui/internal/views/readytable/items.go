package readytable

import (
	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/ready"
)

// This file says where the keys lead. The item of a row is its event, with the node.

func itemOf(r readylist.Row) frame.Item {
	return frame.Item{Kind: frame.Event, Node: r.Node, Step: r.Step, Number: uint64(r.Event)}
}

// Shown returns the item of the Ready in the box. It is zero if the node has not taken that Ready in a kept step.
func Shown(f *frame.Frame) frame.Item {
	if len(f.Ready) == 0 || ready.ShowsWaiting(f) {
		return frame.Item{}
	}
	s := f.Ready[0]
	if s.Step < f.Oldest || len(s.Events) == 0 || s.Events[0].Kind != view.Took {
		return frame.Item{}
	}
	return frame.Item{Kind: frame.Event, Node: s.Node, Step: s.Step}
}

// IsInFold reports whether the highlighted line has several Readies.
func IsInFold(f *frame.Frame) bool {
	t := newTable(f)
	position := t.highlighted()
	return position >= 0 && t.lineAt(position, t.listed).isFold()
}

// isAtHighlighted reports whether the shown step belongs to the highlighted line. It does not if later Readies were taken
// since, or if heartbeats have only ended there.
func (t *table) isAtHighlighted() bool {
	position := t.highlighted()
	if position < 0 || position != t.countUpTo(t.At)-1 {
		return false
	}
	r := t.row(position)
	return !r.OnlyHeartbeats || r.Step == t.At || t.InProgress()
}

// Move returns the Ready that is a number of lines below the shown step, or above it for a negative number. It stops at
// the ends of the table, and returns the zero Item if no Ready lies in that direction.
func Move(f *frame.Frame, lines int) (item frame.Item) {
	t := newTable(f)
	now := t.countUpTo(f.At)
	here := line{first: now, last: now - 1} // between two rows
	if t.isAtHighlighted() {
		here = t.lineAt(now-1, t.len)
	}
	for left := max(lines, -lines); left > 0; {
		next := here.last + 1
		if lines < 0 {
			next = here.first - 1
		}
		if next < 0 || next >= t.len {
			break
		}
		if here = t.lineAt(next, t.len); lines < 0 {
			here.last = next // a fold can go on after the shown step
		}
		if r := t.row(here.last); r.IsReady {
			item, left = itemOf(r), left-1
		}
	}
	return item
}

// Ends returns the first and the last Ready of the table. They are zero if it has none.
func Ends(f *frame.Frame) (ends [2]frame.Item) {
	t := newTable(f)
	first, last := 0, t.len-1
	for first <= last && !t.row(first).IsReady {
		first++
	}
	if first > last {
		return ends
	}
	for !t.row(last).IsReady {
		last--
	}
	return [2]frame.Item{itemOf(t.row(first)), itemOf(t.row(last))}
}
