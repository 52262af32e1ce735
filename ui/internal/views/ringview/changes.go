package ringview

import (
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file finds the old values of the numbers: those before the shown step or tick, and before the cause of the shown Ready.

// findNodeBeforeCause returns the value for source.beforeCause. The changes of a cause stay until its Ready has ended, so
// that one screen has the input, the change and the output.
func (s *source) findNodeBeforeCause() *view.Node {
	n := s.ReadyOwner()
	if !s.hasNumbers || s.Tick != nil || n == nil || !n.Up || !nodestate.ShowsChanges(s.Frame) || !traffic.IsReadyCurrent(s.Frame) {
		return nil
	}
	rd := s.ShownReady()
	switch showsWaiting := n.ReadyWaiting && !s.InProgress(); {
	case showsWaiting:
		rd = nil
	case rd == nil || rd.IsStart():
		return nil
	}
	type key struct {
		step *view.Step
		node view.NodeID
		rd   *view.Ready
	}
	return memo.Get(s.Memo, key{s.Step(s.At), n.ID, rd}, func() *view.Node {
		call, ok := s.Causes.At(max(s.ReadyAt(), s.Oldest)).LastCall(n.ID, rd, frame.LookBack)
		if !ok || call.Step <= s.Oldest || s.hasOtherReadySince(call.Step, n.ID, rd != nil) {
			return nil
		}
		return s.Step(call.Step - 1).View.Node(n.ID)
	})
}

// hasOtherReadySince reports whether a node has taken a Ready other than the shown one after a step. raft can spread the
// committed entries of one call over several Readies, whose changes are not those of the shown one.
func (s *source) hasOtherReadySince(step int, id view.NodeID, isShownTaken bool) bool {
	takes := 0
	for i := step + 1; i <= s.At; i++ {
		if step := s.Step(i); step.Node == id && step.Kind == view.KindTake {
			takes++
		}
	}
	return takes > 1 || takes == 1 && !isShownTaken
}

// findOldValue returns the value that a node had before it changed. ok is false if it has not changed. read reports whether a
// state of the node has the value.
func findOldValue[V comparable](s *source, n nodestate.Node, read func(*view.Node) (V, bool)) (old V, ok bool) {
	now, _ := read(n.Node)
	for _, was := range [...]*view.Node{n.Was, s.beforeCause} {
		if was == nil || was.ID != n.ID {
			continue
		}
		if old, has := read(was); has && old != now {
			return old, true
		}
	}
	return old, false
}

// formatChange returns "6→5". Without room, it leaves out the old value.
func formatChange(old, now string, width int) paint.Piece {
	return paint.In(paint.Changed, grid.Fit(width, old+"→"+now, "→"+now, now))
}

// formatCounter returns a number of a node, or its change.
func (s *source) formatCounter(n nodestate.Node, width int, read func(*view.Node) (uint64, bool)) paint.Piece {
	now, _ := read(n.Node)
	old, hasChanged := findOldValue(s, n, read)
	if !hasChanged {
		old = now
	}
	type key struct {
		old, now uint64
		width    int
	}
	return memo.Get(s.Memo, key{old, now, width}, func() paint.Piece {
		if !hasChanged {
			return paint.Plain(strconv.FormatUint(now, 10))
		}
		return formatChange(strconv.FormatUint(old, 10), strconv.FormatUint(now, 10), width)
	})
}
