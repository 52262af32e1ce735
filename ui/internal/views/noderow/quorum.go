package noderow

import (
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// quorum draws the gauge of a node that collects answers, and reports whether it has one. A box without room for the
// squares has the number of the answers.
func (p *pane) quorum(c grid.Canvas) bool {
	g, ok := p.state.Quorum()
	if !ok {
		return false
	}
	label := g.Label
	if g.Subject != "" && !p.slim() {
		label = g.Subject
	}
	p.labelled(c, label, paint.In(g.Style, grid.Fit(c.W()-p.valueColumn(label), g.Forms...)))
	return true
}
