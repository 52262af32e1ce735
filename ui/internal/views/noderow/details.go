package noderow

import (
	"fmt"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

const (
	minSectionRows = 3  // the least rows of a section, with the blank row above it
	contentColumn  = 10 // the column in which the content of an entry begins
)

// details draws the last entries of the node's log, and below them the store.
func (p *pane) details(c grid.Canvas) {
	if c.H() < minSectionRows {
		return
	}
	rows := c.H()
	if rows >= 2*minSectionRows {
		rows -= max(rows/3, minSectionRows)
		p.store(c.Sub(grid.Rect{Y: rows + 1, W: c.W(), H: c.H() - rows - 1}))
	}
	p.entries(c.Sub(grid.Rect{Y: 1, W: c.W(), H: rows - 1}))
}

// entries draws the last entries of the log, one in a row.
func (p *pane) entries(c grid.Canvas) {
	l := p.n.Log
	folds := p.f.View().FoldLogs([]*view.Node{p.n})
	bottom := folds.Row(l.Last())
	rows := min(int(bottom+1)-int(l.First()), c.H())
	for y := range rows {
		span := folds.In(bottom - uint64(rows-1-y))
		e := l.Entry(span.Last)
		mark, term := "■ ", paint.Term(e.Term)
		if e.Index > p.n.Commit {
			mark = "□ "
		}
		position := notate.Run(e.Term, span)
		x := max(c.Text(c.Text(0, y, term, mark), y, term, position)+1, contentColumn)
		c.Within(x, y, c.W()-x, paint.Text, notate.RowContent(p.f, e, span, c.W()-x))
	}
}

// store draws a heading and a row for each key of the store, as far as they fit. The
// last row has the number of the keys that do not fit.
func (p *pane) store(c grid.Canvas) {
	keys := p.n.KV.Len()
	if keys == 0 {
		return
	}
	x := c.Text(0, 0, paint.Strong, p.f.T("store "))
	c.Text(x, 0, paint.Dim, p.f.T("applied up to ")+fmt.Sprint(p.n.Applied))
	y := 1
	for k, v := range p.n.KV.All {
		if left := keys - y + 1; y == c.H()-1 && left > 1 {
			c.Text(0, y, paint.Dim, p.f.F("and %d more", left))
			return
		}
		x := c.Within(0, y, c.W()*2/3, paint.Dim, k)
		x = c.Text(x, y, paint.Dim, " = ")
		c.Within(x, y, c.W()-x, paint.Text, v)
		y++
	}
}
