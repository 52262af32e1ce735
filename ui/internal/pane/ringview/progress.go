package ringview

import (
	"fmt"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file shows the leader's progress for a lesson that is about it. The fields have raft's names in all languages.

func (p *picture) wantsProgress() bool {
	return (p.LessonDetail.HasProgress() || p.MarksKind(frame.Member)) && !isPlain(p.Frame) && !p.hasLevels()
}

func (p *picture) needsProgress() bool { return p.wantsProgress() && p.leader() != nil }

// hasProgressRows reports whether the progress stands below each log, so that the entries keep their room. Otherwise a
// column has the indexes, and the notes have the states.
func (p *picture) hasProgressRows() bool { return p.plan.RowStep > 1 && p.needsProgress() }

func (p *picture) drawProgress(c grid.Canvas, id view.NodeID) {
	const indent = 2
	progress := p.leader().ProgressOf(id)
	if progress.ID == 0 {
		return
	}
	text := fmt.Sprintf("└ match %d", progress.Match)
	if id != p.leader().ID {
		text += fmt.Sprintf(", next %d, ", progress.Next)
		text = grid.Fit(c.W()-indent, text+p.formatState(id), text+progress.State.String())
	}
	end := c.Text(indent, 0, paint.Dim, text)
	p.Locate(c, grid.Rect{W: end, H: 1}, frame.Item{Kind: frame.Member, Number: uint64(id)})
}

func (p *picture) progressNotes() (notes []paint.Piece) {
	if !p.needsProgress() || p.hasProgressRows() {
		return nil
	}
	for _, n := range p.nodes {
		if lead := p.leader(); n.ID != lead.ID && lead.ProgressOf(n.ID).ID != 0 {
			notes = append(notes, paint.Plain(p.Node(n.ID)+": "+p.formatState(n.ID)))
		}
	}
	return notes
}

func (p *picture) formatState(id view.NodeID) string {
	progress := p.leader().ProgressOf(id)
	text := progress.State.String()
	if progress.Paused && !p.HasOpenQuestion {
		text += " ▮▮"
	}
	if progress.Inflight > 0 {
		text += fmt.Sprintf(", inflight %d", progress.Inflight)
	}
	return text
}
