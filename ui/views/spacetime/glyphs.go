package spacetime

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// glyph is the sign of a mark. A mark for several events has the sign with the highest rank. The
// zero value is no sign.
type glyph struct {
	rank  int
	r     rune
	style grid.Style
}

// weak is the highest rank of a glyph that does not replace ●, the sign of a message that was sent.
const weak = 2

// glyphOf returns the glyph of an event, with rank 0 if the event has none.
func glyphOf(e *view.Event) glyph {
	switch e.Kind {
	case view.Crashed, view.Stopped:
		return glyph{10, '✗', paint.Bad}
	case view.Ended:
		return glyph{10, '▼', paint.Dim}
	case view.Started:
		return glyph{9, '▲', paint.Good}
	case view.RoleChanged:
		if e.Subject == view.Follower {
			return glyph{8, '○', paint.Strong}
		}
		s := paint.StateOf(&view.Node{Up: true, Role: e.Subject.(view.Role)})
		return glyph{8, []rune(s.Glyph)[0], s.Style}
	case view.TriggeredSnapshot, view.AppliedSnapshot:
		return glyph{7, '■', paint.Snapshot}
	case view.ConfigChanged, view.ConfigRejected, view.ConfigSwitched:
		return glyph{6, '□', paint.Accent}
	case view.LogEnded:
		return glyph{10, '?', paint.Bad}
	case view.SlowDisk, view.LateHeartbeat, view.ConnectionLost, view.ClockDiffers, view.Warned:
		return glyph{5, '!', paint.Warn}
	case view.Abandoned, view.Refused, view.Omitted, view.Undecodable:
		return glyph{6, '✗', paint.Warn}
	case view.Acknowledged, view.Got:
		return glyph{5, '◁', paint.Good}
	case view.Proposed, view.ConfigProposed, view.TransferStarted, view.Campaigned, view.TimeoutSet, view.Armed, view.DiskArmed, view.Stalled, view.Wiped:
		return glyph{5, '▷', paint.Command}
	case view.CommitAdvanced:
		return glyph{4, '✓', paint.Good}
	case view.Voted:
		if e.Peer != e.Node {
			return glyph{3, '○', paint.Vote}
		}
	case view.VoteIgnored:
		return glyph{3, '✗', paint.Warn}
	case view.Published:
		return glyph{weak, '·', paint.Text}
	case view.TermChanged:
		return glyph{1, '○', paint.Term(e.Term)}
	}
	return glyph{}
}

// glyphAt returns the glyph for what a step changed on a node, with rank 0 if it changed nothing.
func glyphAt(s *view.Step, id view.NodeID) (best glyph) {
	for i := range s.Events {
		if e := &s.Events[i]; e.Node == id && glyphOf(e).rank > best.rank {
			best = glyphOf(e)
		}
	}
	return best
}

// hasGlyph reports whether a step has changed any node. Most steps have not.
func hasGlyph(s *view.Step) bool {
	for i := range s.Events {
		if glyphOf(&s.Events[i]).rank > 0 {
			return true
		}
	}
	return false
}
