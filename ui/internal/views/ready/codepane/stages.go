package codepane

import (
	"fmt"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// DrawLoop draws the names and the states of a Ready's stages, for a screen that has no room for their code.
func DrawLoop(f *frame.Frame, c grid.Canvas) { stageView{readystate.Of(f), frame.StagesPane}.draw(c) }

// stageView draws the stages into a pane.
type stageView struct {
	*readystate.Shown
	pane frame.Pane
}

// draw draws the lanes of a node, or else its stages side by side and without a title. The pane of the fields has one.
func (v stageView) draw(c grid.Canvas) {
	switch {
	case v.HasLanes():
		v.drawLanes(c)
	case v.Owner != nil:
		for _, name := range v.arrange(c.W(), c.H()) {
			name.draw(v.Frame, v.pane, c)
		}
	}
}

// stageName is the name of a stage in its place.
type stageName struct {
	x, y int
	text string
	look readystate.Look
	// item is zero for a count of the stages that have no room. canBeSelected is set for a stage that the Ready runs.
	item                  frame.Item
	canBeSelected, isNext bool
}

// stagesX is the column of the first stage.
const stagesX = 3

// isRare reports whether only a Ready with a snapshot has the stage.
func isRare(s view.Stage) bool {
	return s == view.SaveSnapshot || s == view.ApplySnapshot || s == view.TriggerSnapshot
}

// arrange places the stages in a pane of that size. Each stage of the loop has a fixed place, or in a smaller pane each usual
// one. A Ready with other stages has a list.
func (v stageView) arrange(width, rows int) []stageName {
	const forKey = 18 // a single row ends with a key
	all, roomOfAll := readystate.WithMissing(v.LoopOfReady()), width-stagesX-1
	if rows == 1 {
		roomOfAll -= forKey
	}
	places := flow(all, roomOfAll, glyphWidth)
	if height(places) > rows {
		places = flow(slices.DeleteFunc(all, isRare), width-stagesX-1, glyphWidth)
	}
	switch {
	case height(places) <= rows && (v.Value == nil || v.hasPlaces(places)):
		return v.nameAll(places)
	case v.Value == nil:
		return nil
	}
	places = flow(v.Plan(), width-stagesX-1, glyphWidth)
	if height(places) <= rows {
		return v.namePlan(places, 0)
	}
	return v.line(width)
}

// hasPlaces reports whether the stages of the Ready are among some places, in their order.
func (v stageView) hasPlaces(places []place) bool {
	left := v.Plan()
	for _, p := range places {
		if len(left) > 0 && left[0] == p.Stage {
			left = left[1:]
		}
	}
	return len(left) == 0
}

// nameAll names the stages of the loop. Without a Ready, they have no signs.
func (v stageView) nameAll(places []place) []stageName {
	names := make([]stageName, len(places))
	for i, p := range places {
		s := readystate.Skipped
		if v.Value != nil && slices.Contains(v.Plan(), p.Stage) {
			s = v.StateAt(slices.Index(v.Plan(), p.Stage))
		}
		names[i] = v.name(p, s)
		if v.Value == nil {
			names[i].look.Glyph = ""
		}
	}
	return names
}

// namePlan names the stages of the plan from the one with the index first on.
func (v stageView) namePlan(places []place, first int) []stageName {
	names := make([]stageName, len(places))
	for i, p := range places {
		names[i] = v.name(p, v.StateAt(first+i))
	}
	return names
}

func (v stageView) name(p place, s readystate.State) stageName {
	return stageName{x: stagesX + p.x, y: p.y, text: v.nameStage(p.Stage), look: readystate.Looks[s], item: v.StageItem(p.Stage), canBeSelected: s != readystate.Skipped, isNext: s == readystate.Next}
}

// line places a plan that is too long for its row. It counts the stages without room: the first ones that are done, except for
// the newest one, and then the last ones.
func (v stageView) line(width int) []stageName {
	const countWidth = len("+2  ")
	plan, first := v.Plan(), 0
	restFits := func() bool { return height(flow(plan[first:], width-stagesX-countWidth-1, glyphWidth)) == 1 }
	for !restFits() && v.StateAt(first+1) == readystate.Done {
		first++
	}
	indent := min(first, 1) * countWidth
	room := width - stagesX - indent - 1
	if !restFits() {
		room -= countWidth
	}
	places := flow(plan[first:], room, glyphWidth)
	places = slices.DeleteFunc(places, func(p place) bool { return p.y > 0 })
	names := v.namePlan(places, first)
	for i := range names {
		names[i].x += indent
	}
	last := names[len(names)-1]
	for x, hidden := range map[int]int{stagesX: first, last.x + glyphWidth + len(last.text) + 2: len(plan) - first - len(places)} {
		if hidden > 0 {
			names = append(names, stageName{x: x, text: fmt.Sprint("+", hidden), look: readystate.Looks[readystate.ToCome]})
		}
	}
	return names
}

func (n stageName) draw(f *frame.Frame, pane frame.Pane, c grid.Canvas) {
	if n.item.Kind == frame.Nothing {
		c.Text(n.x, n.y, n.look.Name, n.text)
		return
	}
	area := grid.Rect{X: n.x + glyphWidth, Y: n.y, W: len(n.text), H: 1}
	c.Text(n.x, n.y, n.look.Mark, n.look.Glyph)
	c.Text(area.X, n.y, n.look.Name, n.text)
	if !n.canBeSelected {
		f.Locate(c, area, n.item)
		return
	}
	f.Hit(pane, c, area, n.item)
	if ends := &f.Ends[pane]; ends[0].Kind != frame.Stage || ends[0].Step != f.At {
		ends[0] = n.item
	}
	f.Ends[pane][1] = n.item
	if f.Focus == pane && f.Cursors[pane] == n.item {
		c.Sub(area).Select()
	}
	if n.isNext {
		fill := func(s grid.Style) grid.Style { return paint.Filled(paint.Accent) | s&grid.Highlight }
		c.Sub(grid.Rect{X: n.x - 1, Y: n.y, W: area.Right() - n.x + 2, H: 1}).Restyle(fill)
	}
}

// placesKey names the key that shows where the entries are, beside a title. It returns nil if they are visible.
func (v stageView) placesKey(width int, title []paint.Piece) []paint.Piece {
	if !v.HidesPlaces || v.NoKeys || v.Focus != v.pane {
		return nil
	}
	key := paint.In(paint.Key, v.Key(keyaction.Zoom.Name(), "z"))
	if whole := paint.Beside(width, title, key, paint.Label(" "+v.T("where entries are"))); whole != nil {
		return whole
	}
	return paint.Beside(width, title, key, paint.Label(" unstable"))
}

// place is the place of a stage's name among other names.
type place struct {
	view.Stage
	x, y int
}

// glyphWidth is the width of the sign before the name of a stage, with its blank.
const glyphWidth = 2

// flow places stages side by side in rows of the given width. Each name has prefix columns before it.
func flow(stages []view.Stage, width, prefix int) []place {
	places := make([]place, 0, len(stages))
	x, y := 0, 0
	for _, s := range stages {
		length := prefix + len(s.String())
		if x > 0 && x+length > width {
			x, y = 0, y+1
		}
		places = append(places, place{s, x, y})
		x += length + 2
	}
	return places
}

// height returns the number of rows that the result of flow fills.
func height(places []place) int {
	if len(places) == 0 {
		return 0
	}
	return places[len(places)-1].y + 1
}

// callsOfStages has the stages whose calls in the loop have other names. None is longer than the name of its stage.
var callsOfStages = map[view.Stage]string{
	view.SaveSnapshot: "saveSnapshot", view.SaveWAL: "saveWAL", view.ApplySnapshot: "applySnapshot",
	view.AppendStorage: "storage.Append", view.TriggerSnapshot: "triggerSnapshot",
}

// nameStage returns the name of a stage. Below the table of a lesson it is the call, because the other steps show the loop.
func (v stageView) nameStage(s view.Stage) string {
	if call, ok := callsOfStages[s]; ok && v.LessonDetail.HasTable() {
		return call
	}
	return s.String()
}
