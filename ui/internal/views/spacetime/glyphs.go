package spacetime

import (
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/eventlook"
)

// glyphAt returns the glyph for what a step changed on a node, with rank 0 if it changed nothing.
func glyphAt(s *view.Step, id view.NodeID) (best eventlook.Glyph) {
	for i := range s.Events {
		if e := &s.Events[i]; e.Node == id && eventlook.GlyphOf(e).Rank > best.Rank {
			best = eventlook.GlyphOf(e)
		}
	}
	return best
}

// hasGlyph reports whether a step has changed any node. Most steps have not.
func hasGlyph(s *view.Step) bool {
	for i := range s.Events {
		if eventlook.GlyphOf(&s.Events[i]).Rank > 0 {
			return true
		}
	}
	return false
}
