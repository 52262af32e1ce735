package linewalk

import (
	"slices"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
)

// Move is a way to go forward from a place.
type Move uint8

const (
	// Next goes to the node's next line, also into a call and to another goroutine.
	Next Move = iota
	// Over goes to the next line of the same call, or of its caller.
	Over
	// Out goes to the next line of a caller.
	Out
)

// Find returns the line to which a move leads. Over and Out stay in their goroutine, and go to the line after the goroutine's last
// one if it ends first. They also end at a line for which stops reports true.
//
// to is nil if that line has not run up to the step newest. waits is then the goroutine of the move, unless the move is Next or
// the goroutine has ended.
func (l Log) Find(from *linelog.Line, move Move, newest int, stops func(*linelog.Line) bool) (to *linelog.Line, waits *linelog.Goroutine) {
	last := l.First(from.Step)
	last += slices.Index(l.Lines[last:], from)
	if move == Next {
		return l.LineAt(last + 1), nil
	}
	for i := last + 1; i < len(l.Lines); i++ {
		line := l.Lines[i]
		if isNewStep := line.Step != l.Lines[i-1].Step; isNewStep && l.Goroutine(from.Goroutine, line.Step-1) == nil {
			return l.LineAt(last + 1), nil
		}
		if line.Goroutine == from.Goroutine {
			last = i
		}
		hasReturned := line.Goroutine == from.Goroutine && line.Depth < from.Depth
		if hasReturned || move == Over && line.Call == from.Call || stops(line) {
			return line, nil
		}
	}
	if waits = l.Goroutine(from.Goroutine, newest); waits != nil {
		return nil, waits
	}
	return l.LineAt(last + 1), nil
}

// lookBack is the number of steps in which Cause searches.
const lookBack = 4096

// Cause returns the last step up to `at` that a user wants to read from its beginning: a request, a change of the members, a start
// or a snapshot. It returns nil for none. The start of the cluster and a snapshot count only on the selected node, because each
// node has its own. If isFixed is set, the other steps do too.
func Cause(step func(int) *view.Step, oldest, at int, selected view.NodeID, isFixed bool) (cause *view.Step) {
	for i := at; i >= max(oldest, at-lookBack); i-- {
		s := step(i)
		isOnNode := s.Node == selected || !isFixed && s.Node != 0
		switch {
		case cause != nil && s.Command != cause.Command:
			return cause
		case s.Kind == view.KindMember && isOnNode: // the start of a new member follows it
			return s
		case cause != nil:
		case s.Kind == view.KindStart && (i == 0 || isOnNode):
			cause = s
		case s.Kind == view.KindRequest && isOnNode, s.Node == selected && hasSnapshot(s):
			return s
		}
	}
	return cause
}

func hasSnapshot(s *view.Step) bool {
	return slices.ContainsFunc(s.Events, func(e view.Event) bool {
		return e.Kind == view.TriggeredSnapshot || e.Kind == view.AppliedSnapshot
	})
}

// BeginningOf returns the index of the line at which a walk through a result of Cause begins. A start begins in main, after the
// initialisation of the packages. A snapshot begins in the function that the loop calls for it.
func (l Log) BeginningOf(cause *view.Step) int {
	first := l.First(cause.Step)
	begins := func(line *linelog.Line) bool {
		return line.IsEntry && (cause.Kind != view.KindStart || line.Function == "main")
	}
	return first + max(slices.IndexFunc(l.Lines[first:l.First(cause.Step+1)], begins), 0)
}
