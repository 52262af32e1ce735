package frame

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// This file keeps the names of release d5b0543 working.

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
