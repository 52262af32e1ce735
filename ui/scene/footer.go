package scene

import (
	"strings"

	"regexp"

	"github.com/charmbracelet/bubbles/textinput"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// maxNote is the largest number of rows for a note below its command.
const maxNote = 3

// besideNote is the least number of columns for the next step beside the last line of a note, with its label and margins.
const besideNote = 36

// statusRow draws the last command and its note.
type statusRow struct{ frame.Status }

// Clipped reports whether the status needs more rows than a screen of w by h has for it.
func Clipped(f *frame.Frame, w, h int) bool { return statusRows(f, w) > Layout(f, w, h).Status.H }

// statusRows returns the number of rows that the status needs on a screen of that width. It is 1 while a
// command runs, so that nothing moves.
func statusRows(f *frame.Frame, width int) int {
	s := statusRow{f.Status}
	ownRow := s.Explains && s.Line != "" // else an explanation would move while the cluster plays
	if s.Busy || s.Note == "" || !ownRow && paint.Width(s.pieces())+upcomingWidth(f, width) <= width-2 {
		return 1
	}
	return s.noteRow(width) + len(s.wrapped(width))
}

// noteRow returns the row in which a note with several lines begins: 1, below the command, or 0 if
// there is no command. A long explanation takes the row of the command, so that it covers no part of the Ready.
func (s statusRow) noteRow(width int) int {
	switch lines := len(s.wrapped(width)); {
	case s.Explains && lines >= maxNote:
		return 0
	case s.Line != "", s.crowdsNext(width):
		return 1
	}
	return 0
}

// crowdsNext reports whether an explanation has several lines, and no room for the next step beside the last one.
func (s statusRow) crowdsNext(width int) bool {
	if !s.Explains || width < frame.FullWidth {
		return false
	}
	lines := s.wrapped(width)
	return len(lines) > 1 && grid.Width(lines[len(lines)-1]) > width-besideNote
}

// nextReplacesTimeline reports whether the next step needs the row of the timeline, because an explanation fills the status.
func nextReplacesTimeline(f *frame.Frame, width int) bool {
	s := statusRow{f.Status}
	if f.Prompt != nil || !s.crowdsNext(width) || s.noteRow(width) > 0 {
		return false
	}
	_, text := next(f)
	return text != ""
}

// wrapped breaks a long note into lines. Their width leaves space for the symbol before the note.
func (s statusRow) wrapped(width int) []string {
	symbol, _ := s.look()
	return grid.Wrap(s.Note, width-2-grid.Width(symbol.Text))
}

// pieces returns the command and the note as one row.
func (s statusRow) pieces() []paint.Piece {
	ps := s.command()
	if s.Note == "" {
		return ps
	}
	if ps != nil {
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
		return paint.In(paint.Accent, "▏ "), paint.Strong
	case s.Paused:
		return paint.In(paint.AccentStrong, "▮▮ "), paint.Warn
	case s.Error:
		return paint.In(paint.Bad, "✗ "), paint.Warn
	case s.Busy:
		return paint.Plain(""), paint.AccentStrong
	}
	return paint.Plain(""), paint.Dim
}

// status draws the last command with its note at the left, and the next step at the right.
func status(f *frame.Frame, c grid.Canvas) {
	s := statusRow{f.Status}
	if f.InTransit {
		paint.Write(c, 1, 0, c.W()-1, s.command()...)
		return
	}
	first := s.pieces()
	if c.H() > 1 {
		first = s.command()
		y := s.noteRow(c.W())
		symbol, style := s.look()
		x := c.Text(1, y, symbol.Style, symbol.Text)
		lines, end := s.wrapped(c.W()), 0
		for i, line := range lines {
			if isLastRow := y+i == c.H()-1; isLastRow {
				line = grid.Clip(strings.Join(lines[i:], " "), c.W()-1-x)
			}
			end = c.Text(x, y+i, style, line)
		}
		if y == 0 {
			if c.W() >= frame.FullWidth && len(lines) <= c.H() && !s.crowdsNext(c.W()) {
				upcoming(f, c.Row(len(lines)-1), end-1)
			}
			return
		}
	}
	if c.W() < frame.FullWidth { // the next step has its own row
		paint.Write(c, 1, 0, c.W()-1, first...)
		return
	}
	taken := paint.Width(first)
	if c.H() > 1 || s.Note == "" {
		taken = min(taken, c.W()/2) // the rest of a long command may be cut
	}
	end := upcoming(f, c.Row(0), taken)
	paint.Write(c, 1, 0, end-2, first...)
}

// minUpcoming is the least width for the next step.
const minUpcoming = 12

// next describes the step that comes after the shown one. text is "" if that step is unknown.
func next(f *frame.Frame) (label, text string) {
	if f.Page == frame.ReportPage {
		return "", "" // the report is about the whole recording
	}
	if f.Upcoming != "" || !f.Past() {
		return f.T("next "), f.Upcoming
	}
	if then := f.Step(f.At + 1); len(then.Events) > 0 {
		text = f.Say(then.Events[0])
	}
	return f.F("next step %d: ", f.At+1), text
}

// upcomingWidth returns the number of columns that a note must leave free for the next step. The text
// of the next step gets at most half of the screen.
func upcomingWidth(f *frame.Frame, columns int) int {
	label, text := next(f)
	if text == "" || columns < frame.FullWidth { // a narrow screen has a row for the next step
		return 0
	}
	return min(grid.Width(label)+grid.Width(text), columns/2) + 6
}

// details matches the end of an event: the fields of a message, or the text after a colon.
var details = regexp.MustCompile(`( Term:|: |：).*`)

// upcoming draws the next step at the right end of a row, if there is space. taken is the number of
// columns that the text at the left needs. upcoming returns a column: the text at the left must end
// two columns before it.
func upcoming(f *frame.Frame, c grid.Canvas, taken int) int {
	label, text := next(f)
	room := c.W() - taken - grid.Width(label) - 6
	if f.Past() && grid.Width(text) > room {
		if f.Step(f.At + 1).Kind.IsWork() {
			text = details.ReplaceAllString(text, "")
		}
	}
	if text == "" || room < minUpcoming && room < grid.Width(text) {
		return c.W() + 1
	}
	return paint.WriteRight(c, c.W()-1, 0, paint.Label(label), paint.In(paint.Accent, grid.Clip(text, room)))
}

// upcomingRow draws the next step in the row that a narrow screen has for it.
func upcomingRow(f *frame.Frame, c grid.Canvas) {
	if label, text := next(f); text != "" {
		paint.Write(c, 1, 0, c.W()-1, paint.Label(label), paint.In(paint.Accent, text))
	}
}

// keys draws the keys that are valid now, as many as fit. The user can click them.
func keys(f *frame.Frame, c grid.Canvas) {
	if f.Touch && c.W() < frame.FullWidth { // a tablet can have a keyboard
		if isCovered := f.Home != nil || f.Dialog != nil || f.Prompt != nil; !isCovered && !f.Recorded() {
			c.Text(1, 0, paint.Dim, f.T("tap a node or a message for its actions"))
		}
		return
	}
	end := c.W() + 1
	for _, k := range f.Last {
		end -= hintWidth(k) + 2
	}
	x := end
	for _, k := range f.Last {
		x = key(f, c, x, k)
	}
	x = 1
	for _, k := range f.Keys {
		gap := 2
		if k.Brief && x+hintWidth(k) > end-gap {
			k.Target, gap = "", 1
		}
		if x+hintWidth(k) <= end-gap {
			x = key(f, c, x, k)
		}
	}
}

// hintWidth returns the width of a hint.
func hintWidth(k frame.Hint) int {
	w := grid.Width(k.Key) + 1 + grid.Width(k.Does)
	if k.Target != "" {
		w += 1 + grid.Width(k.Target)
	}
	return w
}

// key draws a hint and returns the column for the next one.
func key(f *frame.Frame, c grid.Canvas, x int, k frame.Hint) int {
	end := c.Text(x, 0, paint.Key, k.Key)
	end = c.Text(end+1, 0, paint.Dim, k.Does)
	if k.Target != "" {
		end = c.Text(end+1, 0, paint.Text, k.Target)
	}
	press(f, c, grid.Rect{X: x, W: end - x, H: 1}, k.Action)
	return end + 2
}

// press makes a rectangle clickable: a click does the action of a key.
func press(f *frame.Frame, c grid.Canvas, r grid.Rect, action string) {
	f.Hit(frame.NoPane, c, r, frame.Item{Kind: frame.Press, Name: action})
}

// hints returns keys with their actions, as one text.
func hints(hs []frame.Hint) []paint.Piece {
	ps := make([]paint.Piece, 0, 3*len(hs))
	for i, h := range hs {
		if i > 0 {
			ps = append(ps, paint.Plain("  "))
		}
		ps = append(ps, paint.In(paint.Key, h.Key), paint.Label(" "+h.Does))
	}
	return ps
}

// drawInput draws a text that the user edits. If it is too long, it draws the part that ends at
// the cursor.
func drawInput(in textinput.Model, c grid.Canvas, x, width int) {
	text := in.Value()
	cursor := len(string([]rune(text)[:in.Position()]))
	// text[first:at] is the visible part before the cursor, and under the sign at the cursor.
	first, at, under := 0, 0, " "
	for room := width - 1; at < len(text); {
		sign, w := grid.First(text[at:])
		if at+len(sign) > cursor {
			under = sign
			break
		}
		at += len(sign)
		for room -= w; room < 0; {
			sign, w := grid.First(text[first:])
			first += len(sign)
			room += w
		}
	}
	field := c.Sub(grid.Rect{X: x, W: width, H: 1})
	end := field.Text(0, 0, paint.Strong, text[first:at])
	end = field.Text(end, 0, paint.Cursor, under)
	field.Text(end, 0, paint.Strong, text[min(at+len(under), len(text)):])
}
