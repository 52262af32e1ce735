package ready

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file decides what the box has in each view, and on the page of a lesson.

// Draw draws the box of a Ready. Each of the five parts has its row, and is on its way to its destination. The other fields
// follow if the box has room.
func Draw(f *frame.Frame, c grid.Canvas) {
	if f.LessonDetail.HasStruct() {
		drawStruct(f, c)
		return
	}
	v := newReadyView(f)
	t := newTitle(v, c.W())
	if v.node != nil && !v.node.Unobserved() {
		body := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
		t.hidden = newBox(v, body.H()).draw(f, body)
	}
	t.draw(f, c)
}

// newBox returns the box for a pane with so many rows below its title. The node of the Ready must exist.
func newBox(v *readyView, height int) *box {
	b := &box{boxPlan: planBox(v), isPast: v.rd != nil && !v.InProgress(), hasFoot: hasFoot(v), selected: v.Cursors[frame.FieldsPane]}
	b.selected.Node = v.ReadyNode() // a selected field stays selected when another node acts
	b.fields = fieldMaker{v}.fields(slices.Concat(fiveParts, b.others))
	b.isBrowsed = v.Focus == frame.FieldsPane && b.selected.Kind != frame.Nothing
	if b.hasFoot && height >= footHeight && showsLoss(v) {
		b.foot = explainer{v}.crashLoss()
	}
	b.note = noteOf(v, height)
	switch {
	case v.isOverview():
	case v.Zoom == frame.FieldsPane:
		b.listed, _ = b.lists(func(boxItem) bool { return true })
		b.hasFoot, b.isBrowsed = false, true
	case b.isBrowsed:
		b.opened = b.selectedList()
	case v.MarksKind(frame.Entry) || v.MarksKind(frame.Message):
		listed, rows := b.lists(func(it boxItem) bool { return it.item.Kind != frame.Nothing && v.MarksKind(it.item.Kind) })
		if rows <= height-len(b.fields)-1 {
			b.listed = listed
		}
	}
	return b
}

// planBox returns the fields that the source of the steps has, and those that a lesson needs.
func planBox(v *readyView) (p boxPlan) {
	p.others = []view.ReadyPart{view.PartSoftState, view.PartReadStates, view.PartMustSync}
	if v.Settings.Async || v.inLanes() {
		p.others = slices.Insert(p.others, 0, view.PartResponses)
	}
	marked := v.MarkedNames(frame.ReadyField)
	for _, part := range p.others {
		if slices.Contains(marked, string(part)) || v.isAskedAbout(part) {
			p.named = append(p.named, part)
		}
	}
	return p
}

// lists returns the fields whose entries or messages are wanted, and the number of rows that they take.
func (b *box) lists(isWanted func(boxItem) bool) (names []view.ReadyPart, rows int) {
	const aboveList = 2 // a blank row and the name
	for _, d := range b.fields {
		if d.items == nil {
			continue
		}
		if items := d.items(); slices.ContainsFunc(items, isWanted) {
			names, rows = append(names, d.name), rows+aboveList+len(items)
		}
	}
	return names, rows
}

// selectedList returns the field that is selected, or that has the selected entry or message. It returns "" for none.
func (b *box) selectedList() view.ReadyPart {
	isSelected := func(it boxItem) bool { return it.item == b.selected }
	for _, d := range b.fields {
		if d.items != nil && (d.item == b.selected || slices.ContainsFunc(d.items(), isSelected)) {
			return d.name
		}
	}
	return ""
}

// hasFoot reports whether the box reserves a row for what a crash would lose.
func hasFoot(v *readyView) bool {
	return v.Page == frame.ReadyPage && v.Program == nil && !v.Recorded()
}

// showsLoss reports whether the box says what a crash would lose now. It does not if that is unknown or would answer a
// question, and if the caption says it.
func showsLoss(v *readyView) bool {
	n := v.node
	hasFiles := n.Up && !n.Remote && n.Disk != nil && !n.Unknown.Has(view.FactDisk)
	isInCalls := v.Focus == frame.SourcePane || v.Focus == frame.StagesPane
	isInCaption := isInCalls && v.InProgress() && v.stageOfItem(v.Cursors[v.Focus]) != view.NoStage
	return hasFiles && !v.HasOpenQuestion && !isInCaption
}

// noteOf returns the paragraphs that stand beside the empty fields, nil for none.
func noteOf(v *readyView, height int) []paint.Piece {
	isIdle := v.rd == nil && !v.node.ReadyWaiting && !v.isAskedFor()
	switch {
	case v.isAskedFor():
		return nil
	case v.endsWithoutReady():
		return explainNoReady(v)
	case isIdle && v.Page == frame.ReadyPage && height > footHeight:
		return paint.CellOf(paint.Text, v.T("A Ready is raft's list of things to do: save these entries, send these messages, apply what is committed."))
	}
	return nil
}

// explainNoReady names the input that has led to no Ready, and gives the reasons.
func explainNoReady(v *readyView) []paint.Piece {
	note := v.Causes.At(v.At).NoReady(v.ReadyNode())[0]
	paragraphs := paint.CellOf(paint.Text, v.Say(note.Heading))
	for _, detail := range note.Details {
		paragraphs = append(paragraphs, paint.Label(v.Say(detail)))
	}
	return paragraphs
}
