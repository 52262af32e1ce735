package ringview

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file lists the voters of a node's configuration or snapshot when a lesson marks them.

type markedNote struct {
	paint.Piece
	item frame.Item
}

// findMarkedVoters returns a note for each mark of a configuration or a snapshot.
func (p *picture) findMarkedVoters() (notes []markedNote) {
	for _, m := range p.marksOf("configuration") {
		if n := p.View().Node(view.NodeID(m.Number)); n != nil && n.Up {
			notes = append(notes, markedNote{p.formatVoters(n), frame.Item{Kind: frame.Configuration, Node: n.ID}})
		}
	}
	for _, m := range p.marksOf("snapshot") {
		if n := p.findAtSnapshot(view.NodeID(m.Number)); n != nil {
			text := p.F("%v's snapshot at %d: voters %s", n.ID, n.Disk.Snapshot, p.NodeList(n.Config.Voters, " "))
			notes = append(notes, markedNote{paint.Plain(text), frame.Item{Kind: frame.Configuration, Node: n.ID, Name: m.Kind}})
		}
	}
	return notes
}

// findAtSnapshot returns a node as it was when it made its newest snapshot. It returns nil if no recent step has made that one.
func (p *picture) findAtSnapshot(id view.NodeID) *view.Node {
	n := p.View().Node(id)
	if n == nil || n.Disk == nil {
		return nil
	}
	makesIt := func(e view.Event) bool {
		return e.Kind == view.TriggeredSnapshot && e.Node == id && e.Index == n.Disk.Snapshot
	}
	for at := p.At; at >= max(p.Oldest, p.At-frame.LookBack); at-- {
		if s := p.Step(at); slices.ContainsFunc(s.Events, makesIt) {
			return s.View.Node(id)
		}
	}
	return nil
}

// prependMarkedVoters puts the marked notes before the others, so that a short list has them.
func (p *picture) prependMarkedVoters(notes []paint.Piece) []paint.Piece {
	for _, marked := range slices.Backward(p.markedVoters) {
		notes = slices.DeleteFunc(notes, func(note paint.Piece) bool { return note == marked.Piece })
		notes = slices.Insert(notes, 0, marked.Piece)
	}
	return notes
}

// drawNoteLine draws a line of notes, and lets a lesson point at them.
func (p *picture) drawNoteLine(c grid.Canvas, line []paint.Piece) {
	paint.Write(c, 1, 0, c.W(), line...)
	for _, marked := range p.markedVoters {
		if i := slices.Index(line, marked.Piece); i >= 0 {
			p.Locate(c, grid.Rect{X: 1 + paint.Width(line[:i]), W: grid.Width(marked.Text), H: 1}, marked.item)
		}
	}
}
