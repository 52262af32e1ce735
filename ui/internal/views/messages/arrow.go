package messages

import (
	"cmp"
	"strings"

	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// track is the part of a lane between the sender and the receiver. Its cells count from 1, beside the sender, to length.
type track struct {
	grid.Canvas
	// from is the sender's column. by is 1 if the receiver is to the right of it, else -1.
	from, by, length int
}

// left returns the leftmost column of the cells first..last.
func (t track) left(first, last int) int { return min(t.from+first*t.by, t.from+last*t.by) }

// fill draws a rune in the cells first..last. It takes the second rune if the track leads to the left.
func (t track) fill(first, last int, style grid.Style, rightwards, leftwards rune) {
	if t.by < 0 {
		rightwards = leftwards
	}
	t.Repeat(t.left(first, last), 0, last-first+1, style, rightwards)
}

// travelled draws the way from the sender to the cell head, with a label that follows the head.
func (t track) travelled(head int, style grid.Style, label string) {
	t.fill(1, head, style, '─', '─')
	if first := head - grid.Width(label); first > 0 { // the whole label has left the sender
		t.Text(t.left(first, head-1), 0, style, label)
	}
}

// ahead draws the way from the cell head to the receiver.
func (t track) ahead(head int, style grid.Style) {
	t.fill(head+1, t.length, paint.Faint, '·', '·')
	t.fill(t.length, t.length, style, '▶', '◀')
}

// spare returns the number of columns beyond a cell, and behind the sender. The first two columns are for a mark.
func (t track) spare(cell int) (beyond, behind int) {
	const mark = 2
	if t.by < 0 {
		return t.from - cell - mark, t.W() - t.from - 1
	}
	return t.W() - t.from - cell - 1, t.from - mark
}

// aside draws a text beyond a cell, or behind the sender if it only has room there. It returns the text's first column.
func (t track) aside(cell int, style grid.Style, text string) (x int) {
	width := grid.Width(text)
	first := cell + 1
	if beyond, behind := t.spare(cell); width > beyond && behind > beyond {
		first = -width
	}
	x = t.left(first, first+width-1)
	t.Text(x, 0, style, text)
	return x
}

// minLabelledTrack is the length of a track that has room for the type of every message.
const minLabelledTrack = len("- MsgHeartbeatResp >")

// labels returns the text on a track, or the text beside it if the track is too short for that.
func (w wires) labels(t track, a traffic.Trip) (on, beside string) {
	if t.length < minLabelledTrack {
		beyond, behind := t.spare(t.length + 1)
		if text := w.text(a, min(max(beyond, behind)-2, minLabelledTrack)); grid.Width(text)+4 > t.length {
			return "", " " + text + " "
		}
	}
	return w.label(a, t.length-2), ""
}

// drawArrow draws a message, and returns the place of its track. The way behind the message is a line, and the way
// before it is dotted: ├── MsgApp x=1 ●····▶│.
func (w wires) drawArrow(c grid.Canvas, a lane) grid.Rect {
	from, to := w.posts[w.post(a.From)].x, w.posts[w.post(a.To)].x
	t := track{c, from, cmp.Compare(to, from), max(to-from, from-to) - 1}
	label, beside := w.labels(t, a.Trip)
	cell := func(done, all int) int { return t.cell(done, all, grid.Width(label)) }
	start, end, note := 0, t.length, ""
	if done, all := a.Start(w.Frame); done > 0 {
		start = cell(done, all)
	}
	switch a.Fate {
	case traffic.Flying:
		end = cell(traffic.Progress(a.InFlight, w.View().Tick))
	case traffic.Dropped, traffic.Lost:
		end, note = w.lostAt(t, a.Trip, cmp.Or(start, cell(traffic.Progress(a.InFlight, 0)))), w.Say(a.Fate.Word())
		if label = w.label(a.Trip, end-1); !strings.Contains(label, strings.TrimPrefix(a.Type.String(), "Msg")) {
			label, note = "", a.Type.String()+" "+note
		}
	}
	head, style, lossStyle := end, paint.MessageStyle(a.Message), paint.LossStyle(w.View(), a.Message)
	switch {
	case !a.IsPast(w.Frame):
		head = w.Moved(min(start, end), end)
	case !a.isCause:
		style, lossStyle = paint.Dim, paint.Dim
	}
	t.fill(0, 0, style, '├', '┤')
	t.travelled(head, style, label)
	if note == "" && beside != "" {
		x := t.aside(t.length+1, style, beside)
		w.removeHalfGaps(c, x, x+grid.Width(beside)-1)
	}
	switch {
	case head < end || a.Fate == traffic.Flying:
		if note == "" {
			t.ahead(head, style)
		}
		t.fill(head, head, style, '●', '●')
	case a.Fate == traffic.Delivered:
		t.fill(head, head, style, '▷', '◁')
	default:
		t.fill(head, head, lossStyle, '╳', '╳')
		t.aside(head, lossStyle, " "+note+" ")
	}
	return grid.Rect{X: t.left(1, t.length), W: t.length, H: 1}
}

// cell returns the cell at done of all parts of the way, for a message with a label of that width behind it.
func (t track) cell(done, all, label int) int { return label + 1 + (t.length-label-2)*done/all }

// lostAt returns the cell in which a message ends that does not arrive: at the wall of a partition, at a receiver that
// was down, or else in the cell rest.
func (w wires) lostAt(t track, a traffic.Trip, rest int) int {
	for i := w.post(a.From); w.posts[i].node != a.To; i += t.by {
		if x, parted := w.gap(i, i+t.by); parted {
			return (x - t.from) * t.by
		}
	}
	if a.FoundReceiverDown(w.Frame) {
		return t.length
	}
	return rest
}

// label returns the type of a message between blanks. It adds the payload if that fits in width columns. An arrow that
// passes another node's line also names its sender, because the label can stand on that line.
func (w wires) label(a traffic.Trip, width int) string {
	room := width - 2
	text := w.text(a, room)
	const way = 6 // the name must leave so many cells for the line
	passesAnother := max(w.post(a.From)-w.post(a.To), w.post(a.To)-w.post(a.From)) > 1
	if named := w.Node(a.From) + ": " + text; passesAnother && grid.Width(named)+way <= room {
		text = named
	}
	return " " + grid.Clip(text, room) + " "
}

// text returns the type of a message, with its payload if that fits in room columns.
func (w wires) text(a traffic.Trip, room int) string {
	return grid.Fit(max(room, 1), notate.Labels(w.Frame, a.Message)...)
}
