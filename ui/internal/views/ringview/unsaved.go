package ringview

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// This file says which entries are only in memory. It uses words, because a third style of entry would need a key.

// unsavedEntries are the last entries of some logs.
type unsavedEntries struct {
	view.Span
	nodes []view.NodeID
}

// findUnsaved returns the entries that a crash of a node would lose. ok is false if it has none, or if that is unknown.
func (r *ruler) findUnsaved(n *view.Node) (s view.Span, ok bool) {
	knowsDisk := n.Up && n.Disk != nil && !n.IsRecorded() && r.View().KnowsSaved(n)
	if r.isToldByText() || !knowsDisk {
		return s, false
	}
	s = view.Span{First: max(n.Saved()+1, n.Log.First()), Last: n.Log.Last()}
	return s, s.First <= s.Last
}

// isSaving reports whether the logs keep room for the words. They do so until the entries are committed, so that no entry
// moves while one node after another saves it.
func (r *ruler) isSaving() bool {
	if r.isToldByText() || r.Unknown().Has(view.FactDisk) || r.Recorded() {
		return false
	}
	return slices.ContainsFunc(r.logs, func(n *view.Node) bool {
		_, hasUnsaved := r.findUnsaved(n)
		awaitsCommit := n.Up && n.Log.Last() == r.last && n.Commit < r.last
		return hasUnsaved || awaitsCommit
	})
}

// drawUnsaved says from column x on which entries of a log are not saved. Without room, it leaves that to unsavedNotes.
func (r *ruler) drawUnsaved(c grid.Canvas, x int, n *view.Node, slots []slot) {
	s, ok := r.findUnsaved(n)
	if !ok {
		return
	}
	text := " " + r.F("%s not saved", notate.Indexes(s))
	if last := slots[slices.IndexFunc(slots, func(at slot) bool { return at.Has(s.Last) })]; s.First == max(last.First, n.Log.First()) {
		text = " " + r.T("not saved")
	}
	if !r.hasConflict(n) && x+grid.Width(text) <= c.W() {
		c.Repeat(x, 0, c.W()-x, paint.Text, ' ')
		c.Text(x, 0, paint.Warn, text)
		return
	}
	i := slices.IndexFunc(r.unsaved, func(u unsavedEntries) bool { return u.Span == s })
	if i < 0 {
		i, r.unsaved = len(r.unsaved), append(r.unsaved, unsavedEntries{Span: s})
	}
	r.unsaved[i].nodes = append(r.unsaved[i].nodes, n.ID)
}

func (r *ruler) unsavedNotes() (notes []paint.Piece) {
	for _, u := range r.unsaved {
		notes = append(notes, paint.In(paint.Warn, r.formatNodes(u.nodes)+": "+r.F("index %s not saved", notate.Indexes(u.Span))))
	}
	return notes
}
