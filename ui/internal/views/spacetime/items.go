package spacetime

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// hitArea is an item of the diagram with its place on the sheet.
type hitArea struct {
	// The arrow keys go through the items by row, and in a row by order.
	row, order int
	item       frame.Item
	x, width   int
}

// addHitAreas adds to the frame the items of the rows that are drawn, and the next item on either
// side of them. left is the column of the canvas in which the sheet begins.
func (p *picture) addHitAreas(c grid.Canvas, left int) {
	all := p.arrowAreas(make([]hitArea, 0, 256))
	for i := range p.marks {
		if m := &p.marks[i]; p.near(m.row) {
			all = append(all, p.momentArea(m.row, m.lane, m.steps[0].View.Step))
		}
	}
	for i := range p.rows {
		r, item := &p.rows[i], frame.Item{Kind: frame.Moment, Step: p.rows[i].first}
		switch {
		case r.kind == eventful || !p.near(i):
		case i+1 < len(p.rows) && p.rows[i+1].first == r.first:
			// The next row has the same item. The arrow keys would not get past two of them.
			if p.visible(i) {
				p.f.HitClickOnly(frame.SpaceTimePane, c, grid.Rect{Y: p.y(i) + 1, W: c.W(), H: 1}, item)
			}
		default:
			all = append(all, hitArea{i, r.first, item, -left, p.w + left})
		}
	}
	// On a screen of another size the selected step may have been the first of its row.
	selected := p.f.Cursors[frame.SpaceTimePane]
	if r := p.rowOfItem(selected); p.near(r) && !slices.ContainsFunc(all, func(a hitArea) bool { return a.item == selected }) {
		all = append(all, hitArea{r, selected.Step, selected, 0, p.w})
	}
	slices.SortStableFunc(all, func(a, b hitArea) int { return cmp.Or(cmp.Compare(a.row, b.row), cmp.Compare(a.order, b.order)) })
	for i, a := range all {
		if p.visible(a.row) {
			p.f.Hit(frame.SpaceTimePane, c, grid.Rect{X: left + a.x, Y: p.y(a.row) + 1, W: a.width, H: 1}, a.item)
		} else if i+1 < len(all) && p.visible(all[i+1].row) || i > 0 && p.visible(all[i-1].row) {
			p.f.Hit(frame.SpaceTimePane, c, grid.Rect{}, a.item)
		}
	}
	p.f.Ends[frame.SpaceTimePane] = [2]frame.Item{{Kind: frame.Moment, Step: p.f.Oldest}, {Kind: frame.Moment, Step: p.f.At}}
}

// near reports whether a row is in the window or next to it.
func (p *picture) near(row int) bool { return row >= max(p.lo-1, 0) && row <= p.hi }

func (p *picture) momentArea(row, lane, step int) hitArea {
	return hitArea{row, step, frame.Item{Kind: frame.Moment, Node: p.lanes[lane], Step: step}, p.x[lane], 1}
}

// arrowAreas adds the hit areas of the messages, and of the steps that sent them, near the window.
func (p *picture) arrowAreas(all []hitArea) []hitArea {
	for i := range p.arrows {
		a := &p.arrows[i]
		if p.near(a.sent) && (i == 0 || p.arrows[i-1].sentStep != a.sentStep) {
			all = append(all, p.momentArea(a.sent, a.from, a.sentStep))
		}
		area := hitArea{row: p.rowOfArrow(a), order: a.endStep, item: p.itemOf(a), width: 1}
		switch {
		case !p.near(area.row):
			continue
		case a.end == never: // before the other items of the last row, oldest first
			area.order, area.x = a.ID-never, p.trackColumn(a)
		default:
			from, tip := p.reach(a)
			area.x = tip
			if a.place == 0 {
				area.x, area.width = min(from, tip), max(from, tip)-min(from, tip)+1
			}
		}
		all = append(all, area)
	}
	return all
}

// itemOf returns the item of a message. A selected message keeps the step that its item had when
// the user selected it.
func (p *picture) itemOf(a *arrow) frame.Item {
	selected := p.f.Cursors[frame.SpaceTimePane]
	if selected.Kind == frame.Message && selected.Number == uint64(a.ID) {
		return selected
	}
	step := a.sentStep
	if step < 0 {
		step = max(a.endStep, p.from)
	}
	return frame.Item{Kind: frame.Message, Number: uint64(a.ID), Step: step}
}

// rowOfArrow returns the row in which a message can be selected: the one in which it arrives or is
// lost, or the last one while it is in flight. It returns -1 if the arrow ends after the diagram.
func (d *diagram) rowOfArrow(a *arrow) int {
	switch {
	case a.end != never:
		return a.end
	case d.newest:
		return len(d.rows) - 1
	}
	return -1
}

// rowOfItem returns the row of a step or a message, -1 if the diagram does not have it.
func (d *diagram) rowOfItem(item frame.Item) int {
	row := -1
	if a := d.selectedArrow(item); a != nil {
		row = d.rowOfArrow(a)
	} else if item.Kind == frame.Moment {
		row = d.rowOfMoment(item)
	} else {
		return -1
	}
	if row < 0 && item.Step >= d.from && item.Step <= d.to {
		return d.rowOf(item.Step)
	}
	return row
}

// rowOfMoment returns the row that has a hit area for the item of a step, -1 if there is none.
func (d *diagram) rowOfMoment(item frame.Item) int {
	for i, r := range slices.Backward(d.rows) {
		if item.Node == 0 && r.kind != eventful && r.first == item.Step {
			return i
		}
	}
	for i := range d.marks {
		if m := &d.marks[i]; m.steps[0].View.Step == item.Step && d.lanes[m.lane] == item.Node {
			return m.row
		}
	}
	for i := range d.arrows {
		if a := &d.arrows[i]; a.sentStep == item.Step && d.lanes[a.from] == item.Node {
			return a.sent
		}
	}
	return -1
}

// selectedArrow returns the arrow of a selected message, nil if there is none.
func (d *diagram) selectedArrow(item frame.Item) *arrow {
	for i := range d.arrows {
		if a := &d.arrows[i]; item.Kind == frame.Message && uint64(a.ID) == item.Number {
			return a
		}
	}
	return nil
}

// nodeBefore returns the state of a node before the first visible row, nil if it did not exist.
func (p *picture) nodeBefore(id view.NodeID) *view.Node {
	return p.rows[max(p.lo-1, 0)].after.Node(id)
}
