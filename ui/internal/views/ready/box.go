package ready

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// box is the summary of a Ready: each field with its verb, its value and its way. newBox makes it.
type box struct {
	boxPlan
	// fields has the five parts, and then the other fields of the plan.
	fields []field
	// note explains why all fields are empty. Its first paragraph is the heading.
	note []paint.Piece
	// hasFoot is set if the last row of a high box is reserved for foot.
	hasFoot bool
	foot    string
	// isPast is set if the node no longer processes the Ready.
	isPast bool
	// selected is the item that the user has selected. While isBrowsed is set, each field has a row, and the rows scroll.
	selected  frame.Item
	isBrowsed bool
	// opened is the field whose entries or messages stand below it, "" for none. listsItems is set if those of all fields
	// follow the last field.
	opened     view.ReadyPart
	listsItems bool
}

// field is one field of raft's Ready struct.
type field struct {
	name view.ReadyPart
	item frame.Item
	// verb says what the program does with the field, "" for nothing.
	verb string
	// fit returns the longest form of the value that has room. It is nil for an empty field.
	fit func(width int) []paint.Piece
	// absent returns what an empty field shows after its name. It is nil for a dash.
	absent func(width int) []paint.Piece
	// way has the destinations, and outcome says what has become of the field.
	way     []hop
	outcome outcome
	// items returns the entries or messages, and is nil for other fields.
	items func() []boxItem
	// isMinor is set if the value follows from the other fields, so that the title need not name it.
	isMinor bool
	// isBlank is set if the place of the field stays empty.
	isBlank bool
}

// hop is a destination of a field, and the state of the stage that takes the field there.
type hop struct {
	to    string
	state readystate.State
	// isNew is set if the shown step has run the stage.
	isNew bool
}

// boxItem is an entry or a message of a field. Its item is zero if it cannot be selected.
type boxItem struct {
	item frame.Item
	text []paint.Piece
}

// boxRow is a row of the box. It has fields, or else a line of an entry or a message.
type boxRow struct {
	slots []slot
	// isValue is set for the second row of a stacked field.
	isValue bool
	// line begins in column x.
	line boxItem
	x    int
}

// footHeight is the least height of a box, without its title, that has a row for the foot.
const footHeight = parts + 2

func (b *box) field(name view.ReadyPart) *field {
	return &b.fields[slices.IndexFunc(b.fields, func(d field) bool { return d.name == name })]
}

// draw draws the box without its title. It returns the forms of a note on what is out of sight, from long to short.
func (b *box) draw(f *frame.Frame, c grid.Canvas) (hidden [][]paint.Piece) {
	if b.hasFoot && c.H() >= footHeight && !b.isBrowsed {
		paint.Write(c, wholeRow(c.W()).verb, c.H()-1, c.W()-1, paint.Label(b.foot))
		c = c.Sub(grid.Rect{W: c.W(), H: c.H() - 1})
	}
	hasRoomBeside := c.W() >= minOutcomeWidth && c.H() >= parts
	if b.note != nil && !hasRoomBeside {
		drawNote(c, firstColumn+1, b.note)
		return nil
	}
	rows := b.rows(c.W(), c.H())
	top := b.drawRows(f, c, rows)
	if b.isPast {
		c.Restyle(paint.Fade)
	}
	if b.note != nil {
		drawNote(c.Sub(grid.Rect{W: c.W(), H: parts}), wholeRow(c.W()).value+len("-   "), b.note)
	}
	if below := len(rows) - top - c.H(); below > 0 {
		return [][]paint.Piece{f.MoreRows(below)}
	}
	return b.nameMissing(f, rows)
}

// drawNote draws the paragraphs of a note from column x on, as far as they have room.
func drawNote(c grid.Canvas, x int, note []paint.Piece) {
	y := 0
	for i, p := range note {
		if i > 0 && y+len(grid.Wrap(p.Text, c.W()-x-1)) > c.H() {
			return
		}
		y = paint.Paragraph(c, x, y, c.W()-1, c.H()-y, p)
	}
}

// rows returns the rows of a box of that size.
func (b *box) rows(width, height int) (rows []boxRow) {
	placed := b.place(width, height)
	if b.isBrowsed {
		c := wholeRow(width)
		if len(placed) > 0 && placed[0][0].isStacked {
			c = stackedRows(width)
		}
		placed = ownRows(c, slices.Concat(fiveParts, b.others))
	}
	for _, slots := range placed {
		rows = append(rows, boxRow{slots: slots})
		if slots[0].isStacked {
			rows = append(rows, boxRow{slots: slots, isValue: true})
		}
		if slots[0].part == b.opened {
			rows = appendItems(rows, b.field(b.opened), slots[0].value, width)
		}
	}
	x := wholeRow(width).name
	for i := range b.fields {
		if d := &b.fields[i]; b.listsItems && d.items != nil {
			rows = append(rows, boxRow{}, boxRow{line: boxItem{text: paint.CellOf(paint.Dim, string(d.name))}, x: x})
			rows = appendItems(rows, d, x, width)
		}
	}
	return rows
}

// appendItems adds the entries or messages of a field from column x on. A long one takes several rows.
func appendItems(rows []boxRow, d *field, x, width int) []boxRow {
	const dash = "· "
	for _, it := range d.items() {
		prefix := paint.In(paint.Faint, dash)
		for _, line := range paint.Lines(width-x-grid.Width(dash)-1, it.text...) {
			rows = append(rows, boxRow{line: boxItem{it.item, append([]paint.Piece{prefix}, line...)}, x: x})
			prefix.Text, it.item = "  ", frame.Item{}
		}
	}
	return rows
}

// drawRows draws the rows that fit, and returns the index of the first one.
func (b *box) drawRows(f *frame.Frame, c grid.Canvas, rows []boxRow) (top int) {
	itemOf := func(r boxRow) frame.Item {
		if len(r.slots) == 1 && !r.isValue {
			return b.field(r.slots[0].part).item
		}
		return r.line.item
	}
	isSelected := func(r boxRow) bool { return b.selected.Kind != frame.Nothing && itemOf(r) == b.selected }
	top = f.List(c, frame.List{
		Pane: frame.FieldsPane, Len: len(rows), Chosen: slices.IndexFunc(rows, isSelected),
		Item: func(i int) frame.Item { return itemOf(rows[i]) },
		Draw: func(row grid.Canvas, i int) { b.drawRow(f, row, &rows[i]) },
	})
	if !b.isBrowsed {
		f.Ends[frame.FieldsPane] = [2]frame.Item{b.fields[0].item, b.fields[len(b.fields)-1].item}
	}
	return top
}

func (b *box) drawRow(f *frame.Frame, c grid.Canvas, r *boxRow) {
	paint.Write(c, r.x, 0, c.W()-1, r.line.text...)
	for _, s := range r.slots {
		d := b.field(s.part)
		if d.isBlank {
			continue
		}
		if len(r.slots) > 1 {
			f.Hit(frame.FieldsPane, c, grid.Rect{X: s.name, W: s.end - s.name, H: 1}, d.item)
		}
		from, x := s.value, s.value
		if !r.isValue {
			from, x = d.drawName(c, s.cell)
		}
		if r.isValue || !s.isStacked {
			x = b.drawValue(f, c, d, max(x, s.value), s.cell)
		}
		f.Locate(c, grid.Rect{X: from, W: x - from, H: 1}, d.item)
		if !r.isValue && d.way != nil && s.target > 0 {
			d.drawWay(f, c, x, s.cell)
		}
	}
}

// drawName draws the verb and the name. It returns the column of the name, and the first one that a value can have.
func (d *field) drawName(c grid.Canvas, at cell) (from, end int) {
	verb, name := paint.Strong, paint.Text
	if d.fit == nil {
		verb, name = paint.Faint, paint.Faint
	}
	from = at.name
	if d.verb != "" {
		from = max(from, c.Text(at.verb, 0, verb, d.verb)+1)
	}
	end = c.Text(from, 0, name, string(d.name))
	if at.isStacked {
		return from, end
	}
	return from, end + 1
}

// drawValue draws the value of a field from column x on, and returns the column after it.
func (b *box) drawValue(f *frame.Frame, c grid.Canvas, d *field, x int, at cell) int {
	end := at.end
	if d.way != nil && at.target > 0 && !at.isStacked {
		end = at.target - minArrow
	}
	switch {
	case d.fit == nil && d.absent == nil:
		return c.Text(x, 0, paint.Faint, "–")
	case d.fit == nil:
		return paint.Write(c, x, 0, end, d.absent(end-x)...)
	}
	if at.target == 0 {
		end = paint.Write(c, x, 0, end, d.withOutcome(f, end-x)...)
	} else {
		end = paint.Write(c, x, 0, end, d.fit(end-x)...)
	}
	hasOwnRows := d.name == b.opened || b.listsItems
	if d.items != nil && !hasOwnRows && (f.MarksKind(frame.Entry) || f.MarksKind(frame.Message)) {
		for _, it := range d.items() {
			f.Locate(c, grid.Rect{X: x, W: end - x, H: 1}, it.item)
		}
	}
	return end
}

// withOutcome returns the value for a cell without an arrow. A tick follows it if there is room. A warning follows it even if
// the value then needs a shorter form.
func (d *field) withOutcome(f *frame.Frame, width int) []paint.Piece {
	value, words := d.fit(width), paint.In(d.outcome.style, "✓")
	switch {
	case d.outcome.style == paint.Warn || d.outcome.style == paint.Bad:
		words = d.outcome.within(f, true, width)
		value = d.fit(width - 1 - grid.Width(words.Text))
	case !d.outcome.isSafe:
		return value
	}
	if isOnlyCut := paint.Width(value) <= 1; isOnlyCut || paint.Width(value)+1+grid.Width(words.Text) > width {
		return d.fit(width)
	}
	return append(slices.Clip(value), paint.Plain(" "), words)
}

// drawWay draws the arrow from column x to the destination, what has become of the field, and the second destination.
func (d *field) drawWay(f *frame.Frame, c grid.Canvas, x int, at cell) {
	first := d.way[0]
	if at.outcome == 0 {
		if d.outcome.isLoss { // there is no room for words
			first.state = readystate.Lost
		}
		first.to = shortTarget(first.to, at.end-at.target)
		first.draw(f, c, x, at.target)
		return
	}
	if d.outcome.style == paint.Warn && at.isBrief { // its words matter more than a long name
		first.to = shortTarget(first.to, targetWidth-1)
	}
	x, isMoving := first.draw(f, c, x, at.target)
	if !isMoving {
		from := max(x+1, at.outcome)
		if words := d.outcome.within(f, at.isBrief, at.end-from); words.Text != "" {
			x = c.Text(from, 0, words.Style, words.Text)
		}
	}
	if len(d.way) > 1 && at.second > 0 {
		d.way[1].draw(f, c, x, at.second)
	}
}

// draw draws an arrow from column x to the destination in column to, and returns the column after that. The arrow is dotted
// until the stage has run. isMoving is set while the field is on its way.
func (h hop) draw(f *frame.Frame, c grid.Canvas, x, to int) (end int, isMoving bool) {
	last, name := to-2, paint.Dim
	first := min(x+1, last)
	c.Repeat(first, 0, last-first, paint.Faint, '·')
	c.Text(last, 0, paint.Faint, "▶")
	switch h.state {
	case readystate.Next:
		c.Text(first, 0, paint.AccentStrong, "●")
		c.Text(last, 0, paint.Accent, "▶")
		name = paint.Accent
	case readystate.Done:
		head, line, style := last, '─', paint.Dim
		name = paint.Text
		if h.isNew {
			head, line, style, name = f.Moved(first, last), '━', paint.Accent, paint.Changed
		}
		c.Repeat(first, 0, head-first, style, line)
		tip := "▶"
		isMoving = head < last
		if isMoving {
			tip, name = "●", paint.Accent
		}
		c.Text(head, 0, style, tip)
	case readystate.Needless:
		c.Text(last, 0, paint.Dim, "–")
	case readystate.Skipped, readystate.Lost, readystate.Failed:
		c.Text(last, 0, paint.Bad, "✗")
	}
	return c.Text(to, 0, name, h.to), isMoving
}

// nameMissing returns the forms of a note on the fields that are set and have no row, nil for none: "+SoftState".
func (b *box) nameMissing(f *frame.Frame, rows []boxRow) [][]paint.Piece {
	names, count := "", 0
	for i := range b.fields {
		d := &b.fields[i]
		hasField := func(r boxRow) bool {
			return slices.ContainsFunc(r.slots, func(s slot) bool { return s.part == d.name })
		}
		if d.fit != nil && !d.isMinor && !slices.ContainsFunc(rows, hasField) {
			names, count = names+" +"+string(d.name), count+1
		}
	}
	if count == 0 {
		return nil
	}
	return [][]paint.Piece{paint.CellOf(paint.Accent, names[1:]), f.MoreRows(count)}
}
