package frame

import (
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Item identifies something on the screen that the user can select. The next frame finds the
// item again by its fields. The zero Item means that nothing is selected.
type Item struct {
	Kind Kind
	// Node is the node that has the item, 0 for none.
	Node view.NodeID
	// Step is the number of the item's step, for kinds that have one.
	Step int
	// Number and Name identify the item among others of its kind.
	Number uint64
	Name   string
}

// Kind is the kind of an Item.
type Kind uint8

// The kinds, and the fields that they use.
const (
	Nothing Kind = iota
	// Node is a node of the cluster: the field Node.
	Node
	// Message is a message of any step. Number is its ID. Step is a step in which it was sent,
	// in flight, delivered or lost.
	Message
	// Entry is an entry of Node's log. Number is its index.
	Entry
	// Stage is a stage of Node's Ready. Number is the view.Stage. Step is the step that is shown,
	// so the item does not exist after the next step. Then the screen selects the current stage.
	Stage
	// ReadyField is a field of Node's Ready. Name is its view.ReadyPart.
	ReadyField
	// Member is the progress that the leader Node keeps for one member. Number is the ID of
	// the member.
	Member
	// Configuration is the configuration that Node has applied.
	Configuration
	// Key is a key of the store. Name is the key, and Node the node, 0 for all nodes.
	Key
	// Operation is an operation of a client. Step is the step of the request, and Number the
	// request's ID, 0 for a get.
	Operation
	// Record is a record of Node's WAL. Number is its position.
	Record
	// File is a file of Node. Name is its name.
	File
	// Event is an event of Step. Number is its position.
	Event
	// Moment is step number Step.
	Moment
	// Incident is an incident of the report. Number is its position in the report, and Step the step at
	// which it began.
	Incident
	// Source is a line of a file that proves an incident. Number is the position of the incident, and
	// Name that of the line among the lines of the incident.
	Source
	// ReportRow is a row of the report below the incidents. Number is the index of the selected incident, Step the step at
	// which it began, and Name the index of the row.
	ReportRow
	// Tab is the tab of a view. Number is the Page.
	Tab
	// Press is a key that can be clicked. Name is the action of the key: see Hint.
	Press
	// Option is a row of a menu or another dialog. Number is its position.
	Option
	// Code is a line of raftviz's source. Name is the file and Number the line. Step is as for
	// Stage.
	Code
	// Above is the part of a dialog or a prompt in which a click has no effect.
	Above
	// Identifier is a box, a channel, a field or a function of raftexample on Node. Name is its name in the source.
	Identifier
	// Call is a row of the calls beside a walk. Number is the index of its line in the walk's log.
	Call
	// Goroutine is a goroutine of the selected node's program. Number is its number.
	Goroutine
	// Variable is a variable of that program, and StoredKey a key of its store. Name is the name or the key.
	Variable
	StoredKey
)

// HitArea is the position of an item on the screen.
type HitArea struct {
	Pane Pane
	Item Item
	// Rect is in columns and rows of the screen. It is empty for an item just outside of the
	// visible rows. The arrow keys can select that item, and then the pane scrolls.
	Rect grid.Rect
	// ClickOnly is set if the arrow keys skip the item.
	ClickOnly bool
}

// Hit says that an item of a pane is in the rectangle r of a canvas. The arrow keys go through the
// items of a pane in the order of these calls.
func (f *Frame) Hit(p Pane, c grid.Canvas, r grid.Rect, item Item) {
	f.HitAreas = append(f.HitAreas, HitArea{Pane: p, Item: item, Rect: c.OnScreen(r)})
}

// HitClickOnly works like Hit, but the arrow keys skip the item.
func (f *Frame) HitClickOnly(p Pane, c grid.Canvas, r grid.Rect, item Item) {
	f.HitAreas = append(f.HitAreas, HitArea{Pane: p, Item: item, Rect: c.OnScreen(r), ClickOnly: true})
}

// HitAt returns the area that contains column x and row y of the screen, nil for none. If several
// areas contain this cell, HitAt returns the area that was added last.
func (f *Frame) HitAt(x, y int) *HitArea {
	for i := range slices.Backward(f.HitAreas) {
		if a := &f.HitAreas[i]; a.Rect.Contains(x, y) {
			return a
		}
	}
	return nil
}

// Next returns the item that the arrow keys select after item. by is the number of items to move,
// and negative for a move back. Next stops at the first and the last item of the pane. If item is
// not in the pane, it returns the first visible item, or the last one for a move back.
func (f *Frame) Next(p Pane, item Item, by int) Item {
	var items, visible []Item
	at := -1
	for _, a := range f.HitAreas {
		if a.Pane != p || a.ClickOnly {
			continue
		}
		if a.Item == item {
			at = len(items)
		}
		if !a.Rect.Empty() {
			visible = append(visible, a.Item)
		}
		items = append(items, a.Item)
	}
	if len(visible) == 0 {
		visible = items
	}
	switch {
	case len(items) == 0:
		return Item{}
	case at >= 0:
		return items[min(max(at+by, 0), len(items)-1)]
	case by > 0:
		return visible[0]
	}
	return visible[len(visible)-1]
}

// List describes the rows of a pane that may have more rows than fit.
type List struct {
	Pane Pane
	// Len is the number of rows. Chosen is the selected row, -1 for none.
	Len, Chosen int
	// Tail and Near say which rows are visible while no row is selected: the last ones if Tail is
	// set, and otherwise those around row Near.
	Tail bool
	Near int
	// Item returns the item of row i. A row without an item cannot be selected.
	Item func(i int) Item
	// Draw draws row i. It leaves the first three columns free, for the mark of the selected
	// row. It can add areas for parts of the row.
	Draw func(row grid.Canvas, i int)
}

// List draws the rows that fit, with the selected row among them, and adds their areas. It
// returns the first row that it drew.
func (f *Frame) List(c grid.Canvas, l List) (top int) {
	top = f.showMarked(&l, f.Top(&l, c.H()), c.H())
	end := min(top+c.H(), l.Len)
	f.hitHidden(&l, top-1, -1)
	for i := top; i < end; i++ {
		row := c.Row(i - top)
		if item := l.Item(i); item.Kind != Nothing {
			f.Hit(l.Pane, row, grid.Rect{W: row.W(), H: 1}, item)
		}
		l.Draw(row, i)
		if i == l.Chosen {
			f.Mark(l.Pane, row)
		}
	}
	if end > top {
		f.hitHidden(&l, end, 1)
	}
	f.Ends[l.Pane] = [2]Item{l.next(0, 1), l.next(l.Len-1, -1)}
	return top
}

// ItemOfRow returns the item of a row that stands for a span of numbers. That is the selected item of the pane if the row
// has it, so that the arrow keys go on from there.
func (f *Frame) ItemOfRow(p Pane, item Item, numbers view.Span) Item {
	cursor := f.Cursors[p]
	if cursor.Kind == item.Kind && cursor.Name == item.Name && numbers.Has(cursor.Number) {
		item.Number = cursor.Number
	}
	return item
}

// MoreRows says that a list goes on below the visible rows: "↓ 2 more rows".
func (f *Frame) MoreRows(n int) []paint.Piece {
	return []paint.Piece{paint.In(paint.Key, f.Signs.Keys("↓")), paint.Label(strings.TrimRight(f.Plural(n, " 1 more row ", " %d more rows "), " "))}
}

// Mark marks the selected row of a pane. It highlights the row if the pane has the focus.
func (f *Frame) Mark(p Pane, c grid.Canvas) {
	c.Text(1, 0, paint.AccentStrong, "▸")
	if f.Focus == p {
		c.Select()
	}
}

// hitHidden lets the arrow keys select the nearest item above or below the visible rows. i is the
// first hidden row. by is -1 for upwards and 1 for downwards.
func (f *Frame) hitHidden(l *List, i, by int) {
	if item := l.next(i, by); item.Kind != Nothing {
		f.Hit(l.Pane, grid.Canvas{}, grid.Rect{}, item)
	}
}

// next returns the first item that it finds from row i on. It searches upwards if by is -1, and
// downwards if by is 1. It returns the zero Item if there is none.
func (l *List) next(i, by int) Item {
	for ; i >= 0 && i < l.Len; i += by {
		if item := l.Item(i); item.Kind != Nothing {
			return item
		}
	}
	return Item{}
}

// Top returns the first visible row of a list, and remembers it in Tops. rows is the number of rows
// that fit. If the selected row is visible, the list does not scroll.
func (f *Frame) Top(l *List, rows int) int {
	top := f.Tops[l.Pane]
	switch {
	case l.Chosen >= 0:
		top = min(max(top, l.Chosen-rows+1), l.Chosen)
	case l.Tail:
		top = l.Len - rows
	default:
		top = l.Near - rows/3
	}
	top = max(min(top, l.Len-rows), 0)
	f.Tops[l.Pane] = top
	return top
}

// WalkItem returns the line of the walk as an item of the code pane, the zero Item unless that pane has the walk and the focus.
func (f *Frame) WalkItem() Item {
	if f.Walk == nil || f.Focus != SourcePane {
		return Item{}
	}
	return Item{Kind: Code, Step: f.At, Name: filepath.Base(f.Walk.Line().File), Number: uint64(f.Walk.Line().Line)}
}
