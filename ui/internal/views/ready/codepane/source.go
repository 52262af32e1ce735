// Package codepane draws the stages of a node's Ready: their names, the loop that calls them, or the source of a user's program.
package codepane

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/internal/views/walkpane"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// Columns of the code pane.
const (
	markColumn      = 1  // for the state of a line that has no number. The cursor covers it.
	levelWidth      = 2  // for each tab at the beginning of a line
	minNumbersWidth = 54 // the least width of a pane with the numbers of the lines
	minNamesWidth   = 63 // the same if the names of the stages stand beside the small node's loop
	minFileWidth    = 70 // the same for the name of a model's file in the title, beside the keys
	numberWidth     = 5
)

// codeView chooses the code that the pane shows.
type codeView struct{ *readystate.Shown }

// DrawSource draws the node's Ready loop, or the function that its present line calls. As in a debugger, that line is
// marked.
func DrawSource(f *frame.Frame, c grid.Canvas) {
	if f.Stack != nil {
		drawStack(f, c)
		return
	}
	if f.Walk != nil {
		c = walkpane.DrawAround(f, c)
	}
	v := codeView{readystate.Of(f)}
	if f.Program != nil && f.Walk == nil && c.H() <= lowestPane {
		v.steppedCode().drawPresentLine(c)
		return
	}
	x, margin := markColumn, 0
	if v.hasNumbers(c.W()) {
		x += numberWidth + 1
	} else if c.W() < minNumbersWidth { // the code can reach the frame
		margin = v.Margin()
	}
	l := v.listing(listing{width: c.W() - x - 2 - margin, height: c.H() - 1, y: c.OnScreen(grid.Rect{W: 1, H: 1}).Y + 1})
	v.addStages(&l)
	if v.showsNames(&l, c) {
		v.drawNames(c, &l, x)
		return
	}
	title := v.codeTitle(c.W(), &l)
	l.draw(f, paint.Heading(c, title, v.codeKeys(c.W(), title)...), x, func(row grid.Canvas, r codeRow) {
		v.markBreakpoint(row, cmp.Or(r.file, l.file), r)
		v.markTarget(row, r)
		f.Locate(row, grid.Rect{X: x, W: row.W() - x, H: 1}, v.StageItem(r.stage))
		v.hitExtension(row, r)
	})
}

// drawNames draws the stages instead of the loop. A high pane still has the lines of other functions below them.
func (v codeView) drawNames(c grid.Canvas, l *listing, x int) {
	if top := c.H() - headedFoot; top >= frame.LoopRows+minLaneRows {
		l.drawFoot(c.Sub(grid.Rect{Y: top, W: c.W(), H: headedFoot}), x, nil)
		c = c.Sub(grid.Rect{W: c.W(), H: top})
	}
	v.stages().draw(c)
}

func (v codeView) stages() stageView { return stageView{v.Shown, frame.SourcePane} }

// codeTitle returns the title for a pane of a width. If the code is a model, the title says so.
func (v codeView) codeTitle(width int, l *listing) []paint.Piece {
	title := paint.CellOf(paint.Strong, l.title) // a function keeps its spelling
	switch isLoop := l.title == v.T("the Ready loop"); {
	case v.Page == frame.DiskPage: // the pane of the fields is not shown
		title = v.ReadyName()
	case isLoop && width < minNamesWidth:
		title = paint.CellOf(paint.Title, v.T("the loop"))
	case isLoop:
		title[0].Style = paint.Title
	}
	hasFile := l.title != l.file && v.Page != frame.DiskPage && v.hasNumbers(width)
	if hasFile && (!l.isModel || width >= minFileWidth) && !v.HidesPlaces {
		title = append(title, paint.Label("  "+l.file))
	}
	if l.isModel {
		title = append(title, paint.Label(" · "+v.T("a model")))
	}
	return title
}

// codeKeys returns the keys that fit the heading of a pane, beside its title.
func (v codeView) codeKeys(width int, title []paint.Piece) []paint.Piece {
	if v.Walk != nil {
		return paint.Beside(width, title, walkpane.Position(v.Frame)...)
	}
	var keys [][]paint.Piece
	room := width - paint.Width(title) - 9
	for _, key := range [][]paint.Piece{walkpane.WalkKey(v.Frame), v.otherCode(room), v.stages().placesKey(width-len("  V open the call"), title), v.explainKey(), v.changeKey()} {
		if key != nil && keys != nil {
			key = slices.Concat(paint.CellOf(paint.Text, "  "), key)
		}
		if key != nil {
			keys = append(keys, key)
		}
	}
	return wholeKeys(keys, room)
}

// wholeKeys returns the first keys that fit a width.
func wholeKeys(keys [][]paint.Piece, width int) (all []paint.Piece) {
	for _, key := range keys {
		if paint.Width(all)+paint.Width(key) > width {
			break
		}
		all = append(all, key...)
	}
	return all
}

// explainKey names the key that selects a call, nil if one is selected.
func (v codeView) explainKey() []paint.Piece {
	if v.NoKeys || v.Touch || v.Focus != frame.SourcePane || v.RealSource || v.Program != nil || v.hasSelectedLine() {
		return nil
	}
	does := v.T("explain")
	if v.OffersLoop {
		does = v.T("explain, change")
	}
	return []paint.Piece{paint.In(paint.Key, v.Key(keyaction.Down.Name(), "↓")), paint.Label(" " + does)}
}

// hasNumbers reports whether a pane of that width has the numbers of the lines. In the small node's loop, the names of the
// stages matter more.
func (v codeView) hasNumbers(width int) bool {
	if v.Program != nil || v.RealSource || v.IsOverview() || v.Value != nil && v.Value.Code != nil {
		return width >= minNumbersWidth
	}
	return width >= minNamesWidth
}

// listing returns the user's own loop if the node has one, and else the small node. l has the size of the pane.
func (v codeView) listing(l listing) listing {
	if v.Walk != nil {
		return v.walkListing(l)
	}
	if v.Program != nil {
		return v.steppedCode().listing(l)
	}
	p := v.smallNode()
	if v.EditedLoop != nil {
		return p.listing(l)
	}
	rd := v.LastTaken()
	if !v.RealSource && !p.stage.InStart() && v.awaitsOtherLoop(rd) {
		l.difference = v.T("The loop has changed. This pane shows it from the node's next Ready on.")
	}
	switch {
	case rd == nil || rd.Code == nil || p.stage.InStart():
	case v.RealSource:
		l.notes = []string{v.T("Your loop calls the lab. A real node has this code for the same stage.")}
	default:
		return v.ownListing(rd, l)
	}
	return p.listing(l)
}

// otherCode names the key that switches the code. It returns nil if this needs more than width columns.
func (v codeView) otherCode(width int) []paint.Piece {
	key, long, short := v.Key(keyaction.Source.Name(), "V"), v.T("open the call"), v.T("open call")
	if v.RealSource {
		long, short = v.T("back to the loop"), v.T("back")
	}
	ps := []paint.Piece{paint.In(paint.Key, key), paint.Label(" " + grid.Fit(width-grid.Width(key+" "), long, short))}
	isQuiet := v.IsOverview() && !v.RealSource && v.Focus != frame.SourcePane
	if v.NoKeys || isQuiet || paint.Width(ps) > width {
		return nil
	}
	return ps
}

// chosen returns the stage whose code is shown: the one that the user has selected by its name or opened, or else the
// current one.
func (v codeView) chosen() view.Stage {
	item := v.Cursors[frame.StagesPane]
	if item.Kind == frame.Code && !v.RealSource {
		return v.CurrentStage()
	}
	if s := v.StageOfItem(item); s != view.NoStage && v.HasStage(s) {
		return s
	}
	return v.CurrentStage()
}
