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
	for _, section := range [...]func(*pane, grid.Canvas) int{(*pane).entries, (*pane).store} {
		if c.H() < minSectionRows {
			return
		}
		below := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
		if rows := section(p, below); rows > 0 {
			c = below.Sub(grid.Rect{Y: rows, W: c.W(), H: below.H() - rows})
		}
	}
}

// entries draws the last entries of the log, one in a row, and returns their number.
func (p *pane) entries(c grid.Canvas) int {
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
	return max(rows, 0)
}

// store draws a heading and a row for each key of the store, and returns the number of rows. The
// last row has the number of the keys that do not fit.
func (p *pane) store(c grid.Canvas) int {
	keys := p.n.KV.Len()
	if keys == 0 {
		return 0
	}
	x := c.Text(0, 0, paint.Strong, p.f.T("store "))
	c.Text(x, 0, paint.Dim, p.f.T("applied up to ")+fmt.Sprint(p.n.Applied))
	y := 1
	for k, v := range p.n.KV.All {
		if left := keys - y + 1; y == c.H()-1 && left > 1 {
			c.Text(0, y, paint.Dim, p.f.F("and %d more", left))
			return y + 1
		}
		x := c.Within(0, y, c.W()*2/3, paint.Dim, k)
		x = c.Text(x, y, paint.Dim, " = ")
		c.Within(x, y, c.W()-x, paint.Text, v)
		y++
	}
	return y
}
