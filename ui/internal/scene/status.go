package scene

import (
	"cmp"
	"regexp"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/views/messages"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file draws the status: the caption of the shown step, or the result of a command.

// maxNote is the largest number of rows for a note below its command.
const maxNote = 3

// statusRow draws a command and its note.
type statusRow struct {
	frame.Status
	signs frame.Signs
}

// statusOf returns the status of a frame. A selected message or call explains itself there, unless a result needs the place.
func statusOf(f *frame.Frame) statusRow {
	hasResult := f.Status.Note != "" && !f.Status.Explains
	if text := cmp.Or(messages.Caption(f), captionOfCall(f)); text != "" && !hasResult && !f.Status.Busy {
		return statusRow{frame.Status{Note: text, Explains: true}, f.Signs}
	}
	return statusRow{f.Status, f.Signs}
}

// captionOfCall explains the call that the user has selected. It returns "" if none is selected.
func captionOfCall(f *frame.Frame) string {
	if f.Focus != frame.SourcePane && f.Focus != frame.StagesPane {
		return ""
	}
	_, text := ready.Explain(f, f.Cursors[f.Focus])
	return text
}

// Clipped reports whether the status needs more rows than a screen of w by h has for it.
func Clipped(f *frame.Frame, w, h int) bool {
	l := Layout(f, w, h)
	room := statusArea(f, &l)
	return statusRow{f.Status, f.Signs}.within(room.W, room.H).rows(room.W) > room.H
}

// Caption returns the whole text of the status.
func Caption(f *frame.Frame) string { return statusOf(f).Note }

// within returns the status for a place of that size. It leaves out the command if the note needs its row.
func (s statusRow) within(width, height int) statusRow {
	if s.rows(width) > height {
		s.Line = ""
	}
	return s
}

// rows returns the number of rows that the status needs at that width. It is 1 while a command runs, so that nothing moves.
func (s statusRow) rows(width int) int {
	if s.Busy || s.Note == "" || s.fitsOneRow(width) {
		return 1
	}
	return s.noteRow(width) + len(s.wrapped(width))
}

func (s statusRow) fitsOneRow(width int) bool {
	var buffer [5]paint.Piece // a frame asks many times
	return paint.Width(s.appendPieces(buffer[:0])) <= width-2
}

// noteRow returns the row in which a note with several lines begins: 1, below the command, or 0 if there is no command. A
// long explanation takes the row of the command, so that it leaves room for the picture.
func (s statusRow) noteRow(width int) int {
	if s.Line == "" || s.Explains && len(s.wrapped(width)) > 1 {
		return 0
	}
	return 1
}

// wrapped breaks a long note into lines. Their width leaves space for the symbol before the note.
func (s statusRow) wrapped(width int) []string {
	symbol, _ := s.look()
	return grid.Wrap(s.Note, width-2-grid.Width(symbol.Text))
}

// appendPieces appends the command and the note as one row.
func (s statusRow) appendPieces(ps []paint.Piece) []paint.Piece {
	ps = append(ps, s.command()...)
	if s.Note == "" {
		return ps
	}
	if s.Line != "" {
		ps = append(ps, paint.Plain("  "))
	}
	symbol, style := s.look()
	return append(ps, symbol, paint.In(style, s.Note))
}

// command returns the command, nil if there is none.
func (s statusRow) command() []paint.Piece {
	if s.Line == "" {
		return nil
	}
	return []paint.Piece{paint.In(paint.Faint, "› "), paint.In(paint.Command, s.Line)}
}

// look returns the symbol before the note, and the note's style. Only an explanation, an error and the reason for a pause
// have a symbol.
func (s statusRow) look() (symbol paint.Piece, style grid.Style) {
	switch {
	case s.Explains:
		return paint.In(paint.Accent, s.signs.Bar()+" "), paint.Strong
	case s.Paused:
		return paint.In(paint.AccentStrong, "▮▮ "), paint.Warn
	case s.Error:
		return paint.In(paint.Bad, "✗ "), paint.Warn
	case s.Busy:
		return paint.Plain(""), paint.AccentStrong
	}
	return paint.Plain(""), paint.Dim
}

// statusArea returns where the status is drawn. A caption stays in its rows. A long result of a command covers the rows next
// to it, as a dialog would: those below the ring, or else those above. A caption that must be whole always grows upwards,
// because a title stands below it.
func statusArea(f *frame.Frame, l *frame.Layout) grid.Rect {
	s, area := statusOf(f), l.Status
	if s.Explains && !f.NeedsWholeCaption {
		return area
	}
	isBelowRing := l.HasCaption && l.Ring.Nodes > 0
	if isBelowRing || !l.HasCaption { // the command is not worth a row of the Ready
		s = s.within(area.W, area.H)
	}
	more := max(min(s.rows(area.W), 1+maxNote)-area.H, 0)
	area.H += more
	if !isBelowRing || s.Explains && keepsPanes(f) || area.Bottom() > l.Keys.Y {
		area.Y -= more
	}
	return area
}

// keepsPanes reports whether a long caption moves no pane. The text of a lesson is written for their places.
func keepsPanes(f *frame.Frame) bool {
	return f.Level == ringlayout.NoRing || f.Lesson != nil && f.Level != ringlayout.WithNumbers
}

// makeRoomForCaption lets the panes below the ring begin below a long caption, so that they keep their titles and the ring
// keeps its nodes. A Ready directly below the caption gets the row of the timeline for that.
func makeRoomForCaption(f *frame.Frame, l *frame.Layout) {
	if keepsPanes(f) || l.Ring.Nodes == 0 {
		return
	}
	caption := statusArea(f, l)
	if caption.Bottom() <= l.Status.Bottom() {
		return
	}
	fields, stages, timeline := &l.Panes[frame.FieldsPane], &l.Panes[frame.StagesPane], &l.Panes[frame.TimelinePane]
	if isLast := max(fields.Bottom(), stages.Bottom()) == timeline.Y; isLast && fields.Y == l.Status.Bottom() && fields.W == timeline.W {
		fields.H, stages.Y, *timeline = fields.H+timeline.H, stages.Y+timeline.H, grid.Rect{}
	}
	lower := func(r *grid.Rect) {
		if !r.Intersect(caption).Empty() {
			r.Y, r.H = caption.Bottom(), max(r.Bottom()-caption.Bottom(), 0)
		}
	}
	for p := range l.Panes {
		lower(&l.Panes[p])
	}
	lower(&l.Aside)
}

// clipHitAreas keeps the items of the panes that a caption has lowered within their usual places, where the mouse looks for them.
func clipHitAreas(f *frame.Frame, usual []grid.Rect) {
	for i, a := range f.HitAreas {
		if isLowered := a.Pane == frame.FieldsPane || a.Pane == frame.StagesPane; isLowered && a.Rect.Bottom() > usual[a.Pane].Bottom() {
			f.HitAreas[i].Rect = a.Rect.Intersect(usual[a.Pane])
		}
	}
}

// drawStatus draws the status, unless the prompt has its place.
func drawStatus(f *frame.Frame, c grid.Canvas, l *frame.Layout) {
	if f.Prompt != nil && !l.HasCaption {
		return
	}
	c = c.Sub(statusArea(f, l))
	if c.H() > l.Status.H {
		c.Clear()
	}
	status(f, c)
	if !l.HasCaption { // there, the Ready and the arrows show what comes next
		upcoming(f, c)
	}
}

// status draws the status.
func status(f *frame.Frame, c grid.Canvas) {
	switch s := statusOf(f).within(c.W(), c.H()); {
	case f.InTransit:
		paint.Write(c, 1, 0, c.W()-1, s.command()...)
	case s.rows(c.W()) == 1:
		paint.Write(c, 1, 0, c.W()-1, s.appendPieces(nil)...)
	default:
		s.drawLines(f, c)
	}
}

func (s statusRow) drawLines(f *frame.Frame, c grid.Canvas) {
	first, lines := s.noteRow(c.W()), s.wrapped(c.W())
	if first > 0 {
		paint.Write(c, 1, 0, c.W()-1, s.command()...)
	}
	symbol, style := s.look()
	x := c.Text(1, first, symbol.Style, symbol.Text)
	for i, line := range lines {
		if isLastRow := first+i == c.H()-1; isLastRow && i < len(lines)-1 {
			line = grid.ClipWords(strings.Join(lines[i:], " "), drawMoreKey(f, c.Row(first+i))-1-x)
		}
		c.Text(x, first+i, style, line)
	}
}

// drawMoreKey names the key that shows the rest of a cut text, and returns the width that is left for the text.
func drawMoreKey(f *frame.Frame, row grid.Canvas) int {
	if f.NoKeys {
		return row.W()
	}
	action := keyaction.WholeCaption.Name()
	return drawKeyAtEnd(f, row, frame.Hint{Key: f.Key(action, `"`), Does: f.T("more"), Action: action})
}

// upcomingWidth is the least number of columns for the next step, with its label and its margins.
const upcomingWidth = 36

// placeOfUpcoming returns where the next step can begin: behind the command or the note, or else in a row of its own.
func (s statusRow) placeOfUpcoming(width int) (x, y int) {
	rows := s.rows(width)
	switch {
	case rows == 1:
		x = 1 + paint.Width(s.appendPieces(nil))
	case s.noteRow(width) > 0:
		x = 1 + paint.Width(s.command())
	default:
		symbol, _ := s.look()
		x, y = 1+grid.Width(symbol.Text)+grid.Width(s.wrapped(width)[rows-1]), rows-1
	}
	if width-x < upcomingWidth && !s.Busy {
		return 0, rows
	}
	return x, y
}

// next describes the step that comes after the shown one. text is "" if that step is unknown or not shown.
func next(f *frame.Frame) (label, text string) {
	if f.Page == frame.ReportPage || f.InTransit {
		return "", "" // the report is about the whole recording
	}
	if f.Lesson != nil && !f.Lesson.Away {
		return "", "" // the lesson decides what comes next, and not the schedule
	}
	if f.Walk != nil {
		return "", "" // a line comes next, and not a step
	}
	if statusOf(f).Explains {
		return "", "" // it would read like the end of the caption
	}
	if f.Upcoming != "" || !f.Past() {
		return f.T("next: "), f.Upcoming
	}
	if then := f.Step(f.At + 1); len(then.Events) > 0 {
		text = f.Say(then.Events[0])
	}
	return f.F("next step %d: ", f.At+1), text
}

// details matches the end of an event: the fields of a message, or the text after a colon.
var details = regexp.MustCompile(`( Term:|: |：).*`)

// upcoming draws the next step at the right end of the status.
func upcoming(f *frame.Frame, c grid.Canvas) {
	const margins = 4
	label, text := next(f)
	x, y := statusOf(f).within(c.W(), c.H()).placeOfUpcoming(c.W())
	room := c.W() - x - grid.Width(label) - margins
	if f.Past() && grid.Width(text) > room && f.Step(f.At+1).Kind.IsWork() {
		text = details.ReplaceAllString(text, "")
	}
	if text != "" && room > 0 {
		paint.WriteRight(c, c.W()-1, y, paint.Label(label), paint.In(paint.Accent, grid.ClipWords(text, room)))
	}
}
