package inspect

import (
	"slices"

	"raftviz/cluster/explain/readycause"
	"raftviz/ui/frame"
	"raftviz/ui/paint"
)

// causesOf returns the calls into raft that have made an item, which must exist.
func causesOf(f *frame.Frame, item frame.Item) []readycause.Note {
	switch item.Kind {
	case frame.Message:
		return f.Causes.At(max(item.Step, f.At)).Message(int(item.Number))
	case frame.Entry:
		if rd := readyOf(f, item.Node); rd != nil && item.Name != "" { // it is in this field of the Ready
			return f.Causes.EntryOfReady(item.Node, rd, item.Name, item.Number)
		}
		return f.Causes.Entry(item.Node, item.Number)
	case frame.Code:
		if rd := f.ShownReady(); rd != nil && !rd.IsStart() && f.Stack == nil {
			return f.Causes.Ready(f.ReadyNode(), rd, "")
		}
	case frame.Stage:
		if rd := readyOf(f, item.Node); rd != nil && !rd.IsStart() {
			return f.Causes.Ready(item.Node, rd, item.Name)
		}
	case frame.Event:
		if m := f.Step(item.Step).Events[item.Number].Message(); m != nil {
			return f.Causes.At(item.Step).Message(m.ID)
		}
		return f.Causes.At(item.Step).Step()
	case frame.Moment:
		return f.Causes.At(item.Step).Step()
	}
	return nil
}

// CauseStep returns the step of the last call into raft that has made the item, nil if none is known.
func (d *Description) CauseStep() *int {
	for _, c := range slices.Backward(d.causes) {
		if c.Step >= 0 {
			return &c.Step
		}
	}
	return nil
}

// notes writes some calls, each with its details.
func (w *writer) notes(all []readycause.Note) {
	for _, c := range all {
		w.wrap(0, paint.Strong, w.Say(c.Heading))
		for _, detail := range c.Details {
			w.wrap(2, paint.Text, w.Say(detail))
		}
	}
}

// notesText is the same for the clipboard.
func (d *Description) notesText(all []readycause.Note) (text string) {
	for _, c := range all {
		text += "  " + d.Say(c.Heading) + "\n"
		for _, detail := range c.Details {
			text += "    " + d.Say(detail) + "\n"
		}
	}
	return text
}

// describeStackRow describes a row of the stack in the code pane. A frame has the link to its line.
func describeStackRow(f *frame.Frame, item frame.Item) *Description {
	if item.Number >= uint64(len(f.Stack.Rows)) {
		return nil
	}
	r := &f.Stack.Rows[item.Number]
	if r.Text != nil {
		return &Description{Title: nameOf(frame.Item{Step: f.Stack.Step}), sentences: []any{r.Text}}
	}
	return &Description{Title: r.Function + " " + r.Short(), sentences: []any{r.Link(), r.Observed()}}
}
