package frame

import (
	"fmt"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/walkthrough"
)

// marks returns the marks of the lesson's text that the reader sees now.
func (f *Frame) marks() []walkthrough.Mark {
	if f.Lesson == nil {
		return nil
	}
	return f.Lesson.Marks
}

// Locate notes the position of an item, so that a lesson can point at it. In the box of a Ready, it replaces the row
// in which a click selects the item.
func (f *Frame) Locate(c grid.Canvas, r grid.Rect, item Item) {
	if f.marked(item) {
		f.located = append(f.located, HitArea{Item: item, Rect: c.OnScreen(r)})
	}
}

// AreasOf returns the visible areas of the items that a mark names, after the frame was drawn.
func (f *Frame) AreasOf(m walkthrough.Mark) (areas []grid.Rect) {
	for _, a := range f.findAreas(m) {
		areas = append(areas, a.Rect)
	}
	return areas
}

func (f *Frame) findAreas(m walkthrough.Mark) []HitArea {
	choosesLogs := m.HasFilter("node") || m.HasFilter("term")
	clickable := slices.DeleteFunc(slices.Clone(f.HitAreas), func(a HitArea) bool { return a.Pane == FieldsPane && f.isLocated(a.Item) })
	return slices.DeleteFunc(append(clickable, f.located...), func(a HitArea) bool {
		hasAllLogs := a.Pane == LogsPane && !a.ClickOnly
		return a.Rect.Empty() || choosesLogs && hasAllLogs || !f.names(m, a.Item)
	})
}

func (f *Frame) isLocated(item Item) bool {
	return slices.ContainsFunc(f.located, func(a HitArea) bool { return a.Item == item && !a.Rect.Empty() })
}

// MissingFilters returns the filters that would tell the visible items of a mark apart, such as "term=2" and "term=3". It
// returns nil if the items are alike, or if the mark has such a filter.
func (f *Frame) MissingFilters(m walkthrough.Mark) (filters []string) {
	for _, a := range f.findAreas(m) {
		switch item := a.Item; {
		case item.Kind == Entry && item.Number == m.Number && !m.HasFilter("term") && f.termOf(item) != 0:
			filters = append(filters, fmt.Sprint("term=", f.termOf(item)))
		case item.Kind == Message && item.Name == "" && !m.HasFilter("is"):
			filters = append(filters, "is="+f.outcomeOf(item))
		}
	}
	slices.Sort(filters)
	if filters = slices.Compact(filters); len(filters) < 2 {
		return nil
	}
	return filters
}

// MarksKind reports whether the text of the lesson points at an item of a kind.
func (f *Frame) MarksKind(k Kind) bool {
	return slices.ContainsFunc(f.marks(), func(m walkthrough.Mark) bool { return m.Kind == markKinds[k] })
}

// MarkedNames returns the names of the items of a kind that the text of the lesson points at.
func (f *Frame) MarkedNames(k Kind) (names []string) {
	for _, m := range f.marks() {
		if m.Kind == markKinds[k] && !slices.Contains(names, m.Name) {
			names = append(names, m.Name)
		}
	}
	return names
}

// marked reports whether the text of the lesson points at an item.
func (f *Frame) marked(item Item) bool {
	return slices.ContainsFunc(f.marks(), func(m walkthrough.Mark) bool { return f.names(m, item) })
}

// markKinds has the kind of mark for each kind of item that a lesson can point at.
var markKinds = map[Kind]string{
	Node: "node", Member: "progress", Configuration: "configuration", Entry: "entry", Operation: "request", Record: "record",
	Message: "message", ReadyField: "field", Stage: "stage", Key: "key", Identifier: "name",
}

// names reports whether a mark names an item.
func (f *Frame) names(m walkthrough.Mark, item Item) bool {
	if m.Kind == "get" && item.Kind == Operation {
		return item.Number == 0 && item.Step == f.LastGet(m.Name)
	}
	if item.Kind == Configuration && item.Name != "" { // that of a snapshot has the kind of its mark as its name
		return item.Name == m.Kind && m.Number == uint64(item.Node)
	}
	if kind, ok := markKinds[item.Kind]; !ok || kind != m.Kind {
		return false
	}
	switch item.Kind {
	case Node, Configuration:
		return m.Number == uint64(item.Node)
	case Message:
		return f.namesMessage(m, item)
	case Entry:
		return f.namesEntry(m, item)
	case Stage:
		return m.Name == view.Stage(item.Number).String()
	case ReadyField, Key, Identifier:
		return m.Name == item.Name
	}
	return m.Number == item.Number
}

// maxMarkedRows is the number of rows at the end of a list in which marked items are looked for. It limits the time for a
// frame.
const maxMarkedRows = 200

// showMarked returns the first row to draw of a list with room for so many rows. It is the nearest one to top with which
// the marked rows are visible, or else the first of them. The user's selection goes before the marks.
func (f *Frame) showMarked(l *List, top, rows int) int {
	userSelects := f.Cursors[l.Pane].Kind != Nothing && l.Pane != MessagesPane // that pane selects a message by itself
	if len(f.marks()) == 0 || userSelects {
		return top
	}
	for i := l.Len - 1; i >= max(l.Len-maxMarkedRows, 0) && rows > 0; i-- {
		item := l.Item(i)
		if l.Pane == LogsPane { // a row has the entries of all nodes
			item.Node = 0
		}
		if f.marked(item) {
			top = min(max(top, i-rows+1), i)
		}
	}
	return top
}
