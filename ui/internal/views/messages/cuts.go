package messages

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// cut is a link that is cut in one direction, or in both.
type cut struct {
	view.Link
	isBothWays bool
}

// cuts returns the cut links, with one element for both directions. ok is false if a link has no line at one of its ends.
func (w wires) cuts() (all []cut, ok bool) {
	for _, link := range w.View().Links.Cut {
		if w.post(link.From) < 0 || w.post(link.To) < 0 {
			return nil, false
		}
		back := view.Link{From: link.To, To: link.From}
		if i := slices.IndexFunc(all, func(c cut) bool { return c.Link == back }); i >= 0 {
			all[i].isBothWays = true
		} else {
			all = append(all, cut{Link: link})
		}
	}
	return all, true
}

// drawCuts draws each cut link as a broken wire between its nodes, in the lowest lanes, which it empties. It draws
// none unless all have a lane. It returns the faults of the network that are left.
func (w wires) drawCuts(c grid.Canvas, lanes laneSet) *view.Links {
	links := w.View().Links
	if links == nil || len(links.Cut) == 0 {
		return links
	}
	cuts, ok := w.cuts()
	if !ok || len(cuts) > lanes.countSpare(w.Frame) {
		return links
	}
	lanes.freeBottom(w.Frame, len(cuts))
	for i, cut := range cuts {
		w.drawCut(c.Row(len(lanes)-1-i), cut)
	}
	left := *links
	left.Cut = nil
	return &left
}

func (w wires) drawCut(c grid.Canvas, cut cut) {
	from, to := w.posts[w.post(cut.From)].x, w.posts[w.post(cut.To)].x
	first, room := min(from, to)+1, max(from, to)-min(from, to)-1
	c.Repeat(first, 0, room, paint.Warn, '╌')
	var name, short string
	switch {
	case cut.isBothWays:
		name, short = w.F("cut %v↔%v", min(cut.From, cut.To), max(cut.From, cut.To)), "✗"
	case from < to:
		name, short = w.F("cut %v→%v", cut.From, cut.To), "→✗"
	default:
		name, short = w.F("cut %v→%v", cut.From, cut.To), "✗←"
	}
	label := grid.Fit(room, " ✗ "+name+" ", short)
	c.Text(first+(room-grid.Width(label))/2, 0, paint.Warn, label)
}
