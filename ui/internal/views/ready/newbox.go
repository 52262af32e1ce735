// Package ready draws the fields of a node's Ready, as a box and in their exact form, and explains its stages.
package ready

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/codepane"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// This file decides what the box has in each view, and on the page of a lesson.

// Draw draws the box of a Ready. Each of the five parts has its row, and is on its way to its destination. The other fields
// follow if the box has room.
func Draw(f *frame.Frame, c grid.Canvas) {
	if f.LessonDetail.HasStruct() {
		codepane.DrawStruct(f, c)
		return
	}
	v := readystate.Of(f)
	t := newTitle(v, c.W())
	if v.Owner != nil && !v.Owner.Unobserved() {
		body := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
		t.hidden = newBox(v, body.H()).draw(f, body)
	}
	if f.HasExact() { // the pane below has all fields
		t.hidden = nil
	}
	t.draw(f, c)
}

// newBox returns the box for a pane with so many rows below its title. The node of the Ready must exist.
func newBox(v *readystate.Shown, height int) *box {
	b := &box{boxPlan: planBox(v), isPast: v.Value != nil && !v.InProgress(), hasFoot: hasFoot(v), selected: v.Cursors[frame.FieldsPane]}
	b.selected.Node = v.ReadyNode() // a selected field stays selected when another node acts
	b.fields = fieldMaker{v}.fields(slices.Concat(fiveParts, b.others))
	b.isBrowsed = v.Focus == frame.FieldsPane && b.selected.Kind != frame.Nothing
	if v.Lesson != nil && v.IsOverview() && !b.isBrowsed && !v.IsAskedFor() {
		b.blankUnusedFields()
	}
	if b.hasFoot && height >= footHeight && showsLoss(v) {
		b.foot = explainer{v}.crashLoss()
	}
	b.note = noteOf(v, height)
	switch {
	case v.IsOverview():
	case v.Zoom == frame.FieldsPane:
		b.listsItems, b.isBrowsed = true, true
	case b.isBrowsed:
		b.opened = b.selectedList()
	}
	return b
}

// blankUnusedFields spares a reader the names of the other fields, unless they have a value or the page is about them.
func (b *box) blankUnusedFields() {
	for _, part := range b.others {
		d := b.field(part)
		d.isBlank = d.fit == nil && !slices.Contains(b.named, part)
	}
}

// planBox returns the fields that the source of the steps has, and those that a lesson needs.
func planBox(v *readystate.Shown) (p boxPlan) {
	p.others = []view.ReadyPart{view.PartSoftState, view.PartReadStates, view.PartMustSync}
	if v.Settings.Async || v.InLanes() {
		p.others = slices.Insert(p.others, 0, view.PartResponses)
	}
	marked := v.MarkedNames(frame.ReadyField)
	for _, part := range p.others {
		if slices.Contains(marked, string(part)) || v.IsAskedAbout(part) {
			p.named = append(p.named, part)
		}
	}
	return p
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
func hasFoot(v *readystate.Shown) bool {
	return v.Page == frame.ReadyPage && v.Program == nil && !v.Recorded()
}

// showsLoss reports whether the box says what a crash would lose now. It does not if that is unknown or would answer a
// question, and if the caption says it.
func showsLoss(v *readystate.Shown) bool {
	n := v.Owner
	hasFiles := n.Up && !n.Remote && n.Disk != nil && !n.Unknown.Has(view.FactDisk)
	isInCalls := v.Focus == frame.SourcePane || v.Focus == frame.StagesPane
	isInCaption := isInCalls && v.InProgress() && v.StageOfItem(v.Cursors[v.Focus]) != view.NoStage
	return hasFiles && !v.HasOpenQuestion && !isInCaption
}

// noteOf returns the paragraphs that stand beside the empty fields, nil for none.
func noteOf(v *readystate.Shown, height int) []paint.Piece {
	isIdle := v.Value == nil && !v.Owner.ReadyWaiting && !v.IsAskedFor()
	switch {
	case v.IsAskedFor():
		return nil
	case v.EndsWithoutReady():
		return explainNoReady(v)
	case isIdle && v.Page == frame.ReadyPage && height > footHeight:
		return paint.CellOf(paint.Text, v.T("A Ready is raft's list of things to do: save these entries, send these messages, apply what is committed."))
	}
	return nil
}

// explainNoReady names the input that has led to no Ready, and gives the reasons.
func explainNoReady(v *readystate.Shown) []paint.Piece {
	note := v.Causes.At(v.At).NoReady(v.ReadyNode())[0]
	paragraphs := paint.CellOf(paint.Text, v.Say(note.Heading))
	for _, detail := range note.Details {
		paragraphs = append(paragraphs, paint.Label(v.Say(detail)))
	}
	return paragraphs
}

// ShowsWaiting reports whether the box has a Ready that its node has not taken yet.
func ShowsWaiting(f *frame.Frame) bool { return readystate.Of(f).ShowsWaiting() }
