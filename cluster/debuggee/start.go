package debuggee

import (
	"slices"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/view"
)

// StartOf says with which call a new process has started raft. Its node must not have read a note yet.
func StartOf(p *Process, place Place) view.Start {
	stored := p.Peek()
	isEmpty := stored.Index == 0 && len(stored.Entries) == 0
	switch {
	case !slices.ContainsFunc(p.notes, func(n *wire.Note) bool { return n.Kind == wire.Bootstrap }):
		if place.Joins && isEmpty {
			return view.StartByJoining
		}
		return view.StartByRestartNode
	case isEmpty:
		return view.StartByStartNode
	}
	return view.StartRecorded // StartNode writes nothing into a Storage that has entries
}
