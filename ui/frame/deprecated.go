package frame

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// This file keeps released names working.

// Deprecated: Use [Item].
type Thing = Item

// Deprecated: Use [HitArea].
type Spot = HitArea

// Deprecated: Use [Texts].
type Phrases = Texts

// Deprecated: Use [Frame.ShownReady].
func (f *Frame) Hand() *view.Ready { return f.ShownReady() }

// Deprecated: Use [Frame.InProgress].
func (f *Frame) InHand() bool { return f.InProgress() }

// Deprecated: Use [Frame.Hit].
func (f *Frame) Spot(p Pane, c grid.Canvas, r grid.Rect, item Item) { f.Hit(p, c, r, item) }

// Deprecated: Use [Frame.HitClickOnly].
func (f *Frame) SpotAside(p Pane, c grid.Canvas, r grid.Rect, item Item) {
	f.HitClickOnly(p, c, r, item)
}

// Deprecated: Use [Frame.HitAt].
func (f *Frame) SpotAt(x, y int) *HitArea { return f.HitAt(x, y) }

// RowText returns the content of a row of view.Folds whose last entry is e.
//
// Deprecated: Use [Frame.EntryText] for one entry, and [Frame.RunText] for several.
func (f *Frame) RowText(e *raftpb.Entry, row view.Span, room int) string {
	if row.Len() == 1 {
		return f.EntryText(e)
	}
	return f.RunText(row, room)
}
