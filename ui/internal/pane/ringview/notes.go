package ringview

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file writes into the corners what belongs to no single node or link.

// notes returns the notes, the most important first. hasClient is set if the client is drawn.
func (p *picture) notes(client traffic.Client, hasClient bool) (all []paint.Piece) {
	add := func(style grid.Style, text string) {
		if text != "" {
			all = append(all, paint.In(style, text))
		}
	}
	if client.Request != nil && !hasClient {
		add(client.Style(), p.Node(client.Node)+": "+client.Words(p.Frame)[0]+" · "+client.Subject(p.Frame))
	}
	if client.Request != nil && client.State == traffic.Waits && !p.isStillPage() {
		if loss := traffic.Loss(p.Frame, client.Request); loss != nil {
			add(paint.Bad, client.Subject(p.Frame)+" "+p.Say(loss))
		}
	}
	if links := p.View().Links; links != nil {
		for _, fault := range traffic.Faults(p.Language, &view.Links{Groups: links.Groups}) {
			add(paint.Bad, fault)
		}
		isOfOneLink := func(r view.LinkRule) bool { return r.Link != view.Link{} }
		for _, fault := range traffic.Faults(p.Language, &view.Links{Rules: slices.DeleteFunc(slices.Clone(links.Rules), isOfOneLink)}) {
			add(paint.Warn, fault)
		}
	}
	add(paint.Warn, p.members.SayPending())
	add(paint.Warn, client.OtherClients(p.Frame))
	return all
}

// drawNotes draws each note in the first row that has room for it. If none has, it goes on in the rows below.
func (p *picture) drawNotes(notes []paint.Piece) {
	for _, note := range notes {
		run := p.roomForNote(note.Text)
		if run.W < minNoteWidth {
			continue
		}
		lines := grid.Wrap(note.Text, run.W-noteMargins)
		for i, line := range lines {
			isLast := !p.room.IsFree(grid.Rect{X: run.X, Y: run.Y + i + 1, W: run.W, H: 1})
			if isLast {
				line = grid.Clip(strings.Join(lines[i:], " "), run.W-noteMargins)
			}
			text, x := " "+line+" ", run.X
			if run.X > 0 {
				x = run.Right() - grid.Width(text)
			}
			p.put(x, run.Y+i, note.Style, text)
			if isLast {
				break
			}
		}
	}
}

const noteMargins, minNoteWidth = 2, 10

// roomForNote returns the first run of free cells at the edge of the picture that has room for a text, or else the widest.
func (p *picture) roomForNote(text string) (best grid.Rect) {
	for _, y := range [...]int{0, 1, 2, p.c.H() - 1} {
		run := p.room.WidestIn(y)
		isAtEdge := run.X == 0 || run.Right() == p.c.W() || y == 0 || y == p.c.H()-1
		if isAtEdge && run.W > best.W && best.W < grid.Width(text)+noteMargins {
			best = run
		}
	}
	return best
}
