package ready

import (
	"slices"

	"raftviz/cluster/explain/exact"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file draws the exact Ready: Go's names, raft's values, and a gloss beside them. exactmarks.go has the marks of the stages.

// exactView draws the exact form of the shown Ready.
type exactView struct{ *readystate.Shown }

// Exact returns the exact form of the Ready that the panes show, or of the one that waits. It returns nil if there is none, and
// if a lesson asks for it.
func Exact(f *frame.Frame) *exact.Ready { return exactView{readystate.Of(f)}.exact() }

func (v exactView) exact() *exact.Ready {
	type key readyKey
	isHidden := v.Owner == nil || v.hidesExact()
	isStart := v.Value != nil && v.Value.IsStart()
	if isHidden || isStart || v.Value == nil && !v.Owner.ReadyWaiting {
		return nil
	}
	return memo.Get(v.Memo, key{v.Step(v.At), v.Owner.ID, v.Value}, func() *exact.Ready {
		switch {
		case v.Value == nil:
			return v.ExactReadies.Waiting(v.At, v.Owner)
		case v.Taken != nil:
			return v.ExactReadies.Taken(v.Ready[0].Step, v.Taken, v.Value)
		}
		return v.ExactReadies.Taken(v.At, v.Owner, v.Value)
	})
}

// hidesExact reports whether an open question hides the Ready. Unless the step is about it, that includes one that waits,
// whose exact form says more than its summary.
func (v exactView) hidesExact() bool {
	return v.IsAskedFor() || v.Value == nil && v.WouldMislead() && !v.LessonDetail.HasExact()
}

// Columns of the pane.
const (
	exactIndent    = 3
	glossWidth     = 27
	maxGlossColumn = 66
	// maxGlossShift is how far a long row can push a short gloss, instead of taking a second line.
	maxGlossShift = 4
	// minBesideWidth is the least width with a column for the glosses. In a narrower pane, a gloss can need its own line.
	minBesideWidth = 72
	// minSoftStateWidth has room for each SoftState in one line.
	minSoftStateWidth = exactIndent + len("SoftState Lead:1 RaftState:StatePreCandidate ")
)

// exactLine is a line of the pane.
type exactLine struct {
	// row is the index of its row. isFirst is set for the first line of the row.
	row     int
	isFirst bool
	x       int
	text    []paint.Piece
	// hasGloss is set for the line with the row's gloss.
	hasGloss bool
}

// exactPage is a Ready in the lines of a pane.
type exactPage struct {
	rows  exact.Rows
	lines []exactLine
	// glossX is the column of the glosses, 0 if they stand at the right edge.
	width, glossX int
}

// DrawExact draws the whole Ready, as raft has returned it.
func DrawExact(f *frame.Frame, c grid.Canvas) {
	v := exactView{readystate.Of(f)}
	t := newTitle(v.Shown, c.W())
	if f.LessonDetail.HasExact() && f.Zoom == frame.NoPane { // the summary above it has the name
		t = &title{name: paint.CellOf(paint.Title, v.T("the same Ready, as raft returns it"))}
	}
	t.draw(f, c)
	body := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
	lastRow, keys := body.Row(body.H()-1), v.exactKeys()
	paint.WriteRight(lastRow, lastRow.W()-1, 0, keys...)
	body = body.Sub(grid.Rect{W: body.W(), H: v.exactBodyRows(c.H())})
	rd := v.exact()
	if rd == nil {
		v.drawNoExact(body)
		return
	}
	page := v.fitExact(rd, body.W(), body.H())
	if len(page.lines) > body.H() && keys == nil && body.H() > 1 {
		body = body.Sub(grid.Rect{W: body.W(), H: body.H() - 1})
	}
	if top := v.drawExactLines(body, page); body.H() < c.H()-1 {
		room := lastRow.W() - paint.Width(keys) - exactIndent - 1
		paint.Write(lastRow, exactIndent, 0, exactIndent+room, v.nameHiddenLines(top, len(page.lines)-top-body.H(), room)...)
	}
}

// nameHiddenLines counts the lines above and below the visible ones. Those below come first if only one number has room.
func (v exactView) nameHiddenLines(above, below, room int) (pieces []paint.Piece) {
	if below > 0 {
		pieces = v.MoreRows(below)
	}
	if above == 0 {
		return pieces
	}
	earlier := v.MoreRows(above)
	earlier[0].Text = v.Signs.Keys("↑")
	if both := slices.Concat(earlier, text("  "), pieces); below <= 0 || paint.Width(both) <= room {
		return both
	}
	return pieces
}

// ExactKeys returns the keys of the pane that the user has opened.
func ExactKeys(f *frame.Frame) []frame.Hint {
	hint := func(id keyaction.ID, usual, does string) frame.Hint {
		return frame.Hint{Key: f.Key(id.Name(), usual), Does: does, Action: id.Name()}
	}
	choose, shut := hint(keyaction.Down, "↓", f.T("field")), hint(keyaction.ExactReady, "i", f.Within("key", "close"))
	switch {
	case f.Focus != frame.FieldsPane:
		return []frame.Hint{hint(keyaction.NextPane, "w", f.Within("key", "next pane")), shut}
	case Exact(f) == nil:
		return []frame.Hint{shut}
	case f.Cursors[frame.FieldsPane].Kind == frame.ReadyField:
		choose = hint(keyaction.Inspect, "enter", f.T("explain"))
	}
	return []frame.Hint{choose, hint(keyaction.Copy, "y", f.T("copy as Go")), shut}
}

// exactKeys returns the keys for the last row of the pane, nil if the bottom line has them.
func (v exactView) exactKeys() (pieces []paint.Piece) {
	if !v.Exact.NamesKeys || v.NoKeys || v.Touch {
		return nil
	}
	hints := ExactKeys(v.Frame)
	if v.Exact.ByTicks && v.Lesson == nil && v.At > v.Oldest { // the box of the tick has no room for it
		hints = slices.Insert(hints, 0, frame.Hint{Key: v.Key(keyaction.PreviousTick.Name(), ","), Does: v.T("tick back")})
	}
	for _, h := range hints {
		pieces = append(pieces, paint.In(paint.Key, "  "+h.Key), paint.Label(" "+h.Does))
	}
	return pieces
}

// drawNoExact says why the pane has no Ready, unless its title does.
func (v exactView) drawNoExact(c grid.Canvas) {
	switch {
	case v.Owner == nil:
	case v.hidesExact():
		drawAskedFields(c)
	case v.Value != nil:
		paint.WriteWrapped(c, exactIndent, 0, paint.Dim, v.T("a start has stages, but no fields"))
	case v.Owner.ReadyWaiting:
		paint.WriteWrapped(c, exactIndent, 0, paint.Dim, v.T("? not known until it is taken"))
	case v.Exact.ByTicks && !v.HasOpenQuestion:
		paint.WriteWrapped(c, exactIndent, 0, paint.Text, v.F("%v has taken no Ready in tick %d.", v.Owner.ID, v.View().Tick))
	case v.EndsWithoutReady():
		drawNote(c, exactIndent, explainNoReady(v.Shown))
	}
}

// fitExact returns the least folded form that fits, or else the most folded one. A user who selects rows can reach all fields.
func (v exactView) fitExact(rd *exact.Ready, width, height int) *exactPage {
	type key struct {
		rd            *exact.Ready
		width, height int
		most          exact.Fold
		unfolded      string
	}
	k := key{rd, width, height, exact.FoldUnused, v.Exact.Unfolded}
	switch {
	case k.unfolded != "":
		k.most = exact.FoldNothing
	case v.Focus == frame.FieldsPane && v.Cursors[frame.FieldsPane].Kind == frame.ReadyField:
		k.most = exact.FoldRepeats
	}
	return memo.Get(v.Memo, k, func() *exactPage {
		for fold := exact.FoldNothing; fold < k.most; fold++ {
			if page := v.breakRows(rd.RowsWithin(fold, k.unfolded, height), width); page.rows != nil && len(page.lines) <= height {
				return page
			}
		}
		return v.breakRows(rd.Rows(k.most, k.unfolded), width)
	})
}

// IsFolded reports whether the row of a path stands for several others, in a pane of that size.
func IsFolded(f *frame.Frame, path string, pane grid.Rect) bool {
	v := exactView{readystate.Of(f)}
	rd := v.exact()
	if rd == nil {
		return false
	}
	rows := v.fitExact(rd, pane.W, v.exactBodyRows(pane.H)).rows
	i := rows.Find(path)
	return i >= 0 && rows[i].IsFold
}

// exactBodyRows returns the rows that a pane of that height has between its title and its keys.
func (v exactView) exactBodyRows(height int) int {
	if v.exactKeys() != nil {
		height--
	}
	return height - 1
}

// breakRows makes the lines of a pane of that width. The eight fields come first, and then the items of those that have any.
func (v exactView) breakRows(rows exact.Rows, width int) *exactPage {
	page := &exactPage{rows: rows, width: width}
	if width >= minBesideWidth {
		page.glossX = min(width-glossWidth, maxGlossColumn)
	}
	for i := range rows {
		if rows[i].Depth == 0 {
			page.addField(i, v.Say(rows[i].Note), grid.WidthUpTo(v.Say(rows[i].Gloss), width))
		}
	}
	for i := range rows {
		r := &rows[i]
		if r.Depth == 1 {
			r.Label = labelWithField(r)
		}
		if r.Depth > 0 {
			page.addRow(i, v.Say(r.Note), grid.WidthUpTo(v.Say(r.Gloss), width))
		}
	}
	return page
}

// labelWithField returns the label of an item behind the name of its field, as Go writes it: "Entries[0]".
func labelWithField(r *exact.Row) string {
	if r.Label == "" || r.Label[0] == '[' {
		return string(r.Part) + r.Label
	}
	return string(r.Part) + "." + r.Label
}

// addField adds the line of one of the Ready's own fields. It has the same place in each Ready, so a long value takes no further
// line, but the room of its gloss. In a narrow pane, the SoftState always has two lines.
func (p *exactPage) addField(i int, note string, gloss int) {
	r := &p.rows[i]
	line := exactLine{row: i, isFirst: true, x: exactIndent + r.Lines(p.width)[0].X, text: paintFields(r, r.Fields)}
	if p.glossX == 0 { // there is no room to align the values
		line.x = exactIndent + grid.Width(r.Label) + 1
	}
	if note != "" {
		line.text = append(line.text, paint.Label(note+" "))
	}
	if r.Part == view.PartSoftState && p.width < minSoftStateWidth {
		second := exactLine{row: i, x: line.x, text: paintFields(r, r.Fields[1:])}
		line.text, line.hasGloss = paintFields(r, r.Fields[:1]), r.IsEmpty()
		p.lines = append(p.lines, line, second)
		return
	}
	line.hasGloss = p.glossX > 0 || r.Stages != nil || line.x+paint.Width(line.text)+gloss < p.width
	p.lines = append(p.lines, line)
}

// addRow adds the lines of a row inside a field. gloss is the width of its gloss.
func (p *exactPage) addRow(i int, note string, gloss int) {
	r, first := &p.rows[i], len(p.lines)
	for _, line := range r.Lines(p.roomOf(r, gloss)) {
		p.lines = append(p.lines, exactLine{row: i, x: exactIndent + line.X, text: paintFields(r, line.Fields)})
	}
	head, last := &p.lines[first], &p.lines[len(p.lines)-1]
	head.isFirst = true
	if p.glossX == 0 && r.Label != "" { // there is no room to align the values
		head.x = exactIndent + r.LabelColumn() + grid.Width(r.Label) + 1
	}
	if note != "" {
		last.text = append(last.text, paint.Label(note+" "))
	}
	if r.Stages != nil { // its place must also hold what has become of the field
		gloss = max(gloss, glossWidth-exactIndent)
	}
	hasRoom := func(l *exactLine) bool { return l.x+paint.Width(l.text)+gloss < p.width }
	switch {
	case hasRoom(head):
		head.hasGloss = true
	case p.glossX > 0:
		head.hasGloss = true
	case hasRoom(last):
		last.hasGloss = true
	default:
		p.lines = append(p.lines, exactLine{row: i, x: exactIndent, hasGloss: true})
	}
}

// roomOf returns the width for the names and the values of a row.
func (p *exactPage) roomOf(r *exact.Row, gloss int) int {
	usual, beforeGloss := p.glossX-exactIndent-1, p.width-exactIndent-gloss-2
	switch canShift := p.glossX+maxGlossShift+gloss < p.width; {
	case p.glossX == 0:
		return p.width - exactIndent - 1
	case r.Depth == 1 && len(r.Lines(beforeGloss)) == 1: // its label is long
		return beforeGloss
	case canShift && len(r.Lines(usual+maxGlossShift)) == 1:
		return usual + maxGlossShift
	}
	return usual
}

// paintFields returns the fields of a line, each with a blank after it.
func paintFields(r *exact.Row, fields []exact.Field) (pieces []paint.Piece) {
	for _, f := range fields {
		name, style := paint.Dim, paint.Strong
		switch {
		case r.IsUnused:
			name, style = paint.Faint, paint.Faint
		case f.Name == "Type" && r.Entry == nil && r.Message != nil:
			style = paint.MessageStyle(r.Message)
		case f.Name == "Reject" && !f.IsZero:
			style = paint.Bad
		case r.IsEmpty(), f.IsZero && r.Entry != nil:
			style = paint.Dim
		case f.Name == "" || f.Bytes != nil:
			style = paint.Text
		}
		if f.Name != "" {
			pieces = append(pieces, paint.In(name, f.Name+":"))
		}
		pieces = append(pieces, paint.In(style, f.Value), paint.Plain(" "))
	}
	return pieces
}

// drawExactLines draws the lines that fit, around the selected or the marked one. It returns the index of the first.
func (v exactView) drawExactLines(c grid.Canvas, page *exactPage) (top int) {
	marks := exactMarker{tracker(v)}.markRows(page.rows)
	firstLine := func(row int) int {
		return slices.IndexFunc(page.lines, func(l exactLine) bool { return l.row == row && l.isFirst })
	}
	chosen := -1
	if cursor := v.Cursors[frame.FieldsPane]; cursor.Kind == frame.ReadyField && v.Focus == frame.FieldsPane {
		chosen = firstLine(page.rows.Find(cursor.Name))
	}
	top = v.List(c, frame.List{
		Pane: frame.FieldsPane, Len: len(page.lines), Chosen: chosen,
		Item: func(i int) frame.Item {
			if l := &page.lines[i]; l.isFirst {
				return frame.Item{Kind: frame.ReadyField, Node: v.ReadyNode(), Name: page.rows[l.row].Path}
			}
			return frame.Item{}
		},
		Draw: func(c grid.Canvas, i int) { v.drawExactLine(c, page, &page.lines[i], marks[page.lines[i].row]) },
	})
	if chosen >= 0 { // the cursor must not hide the mark of a stage
		if m := marks[page.lines[chosen].row]; m.sign.Text != "" {
			paint.Write(c, 0, chosen-top, exactIndent, paint.In(paint.AccentStrong, "▸"), m.sign)
		}
	}
	return top
}

func (v exactView) drawExactLine(c grid.Canvas, page *exactPage, l *exactLine, m exactMark) {
	r := &page.rows[l.row]
	if m.isInsideNext || m.isNext && !l.isFirst {
		c.Text(1, 0, paint.Accent, "│")
	}
	if l.isFirst {
		label := paint.Dim
		switch {
		case m.isNext:
			label = paint.AccentStrong
		case r.Depth == 0 && !r.IsEmpty():
			label = paint.Strong
		case r.Depth == 1:
			label = paint.Text
		}
		paint.Write(c, 1, 0, exactIndent, m.sign)
		c.Within(exactIndent+r.LabelColumn(), 0, c.W()-exactIndent-r.LabelColumn(), label, r.Label)
	}
	x := l.x + paint.Width(l.text)
	paint.Write(c, l.x, 0, c.W(), l.text...)
	if x = max(x, page.glossX); l.hasGloss && x < c.W() {
		gloss := m.besideGloss(v.Say(r.Gloss), c.W()-x)
		if r.IsEmpty() || r.IsUnused {
			gloss[0].Style = paint.Faint
		}
		if page.glossX == 0 {
			x = max(x, c.W()-1-paint.Width(gloss))
		}
		paint.Write(c, x, 0, c.W(), gloss...)
	}
}

// drawAskedFields names the fields of a Ready that the reader is to predict.
func drawAskedFields(c grid.Canvas) {
	paint.WriteWrapped(c, 3, 0, paint.Dim, "SoftState? HardState? Entries? Messages? CommittedEntries? Snapshot?")
}
