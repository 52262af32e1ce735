package messages

import (
	"raftviz/cluster/say"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// Widths in the row of the client.
const (
	maxRequestWidth = 24
	clientWay       = 10 // the cells of the track besides the request, if there is room
	minClientWay    = 6  // a sign, three blanks, the tip and one cell of the line
	shortClientWay  = 3  // the cells of a track without a label
	clientWords     = len(" client has its answer ")
)

// drawClient draws a client on the side of its node's line that has more room, with a track to that line.
// It returns the widest part of the row that is still free.
func (w wires) drawClient(c grid.Canvas, cl traffic.Client) (free grid.Rect) {
	if cl.Request == nil || w.post(cl.Node) < 0 {
		return grid.Rect{X: 3, W: c.W() - 4, H: 1}
	}
	back := track{Canvas: c, from: w.posts[w.post(cl.Node)].x, by: 1} // from the node to the client
	if back.from+1 >= c.W()/2 {
		back.by = -1
	}
	room, _ := back.spare(1)
	request := min(max(grid.Width(cl.Brief().Asks()), grid.Width(cl.Reply(w.Frame))), maxRequestWidth)
	wordsWidth := clientWords
	if cl.State == traffic.AnsweredAtOnce {
		wordsWidth = len(" answered 204, not committed ")
	}
	back.length = min(max(room-wordsWidth, request+minClientWay), request+clientWay, room-len(" client"))
	reach := w.reach(w.post(cl.Node), back.by)
	labelled, texts := back.length <= reach || request+minClientWay <= reach, cl.Words(w.Frame)
	back.length = min(back.length, reach)
	if !labelled {
		back.length = min(back.length, shortClientWay)
		texts = w.withSubject(cl, texts)
	}
	style := cl.Style()
	back.fill(0, 0, style, '├', '┤')
	back.fill(back.length+1, back.length+1, style, '┤', '├')
	w.drawExchange(back, cl, labelled)
	words := " " + grid.Fit(room-back.length-1, texts...) + " "
	end := back.length + 1 + grid.Width(words)
	x := back.left(0, end)
	c.Text(back.left(back.length+2, end), 0, style, words)
	w.removeHalfGaps(c, x, x+end)
	if right := x + end + 2; c.W()-right > x {
		return grid.Rect{X: right + 1, W: c.W() - right - 2, H: 1}
	}
	return grid.Rect{X: 3, W: x - 4, H: 1}
}

// reach returns the most cells that a client's track can have on one side of a post. A track that came near the next line, or
// crossed a partition, would look like a message to another node.
func (w wires) reach(post, side int) int {
	const margin = 4 // the end of the track, and the space after it
	next := post + side
	if next < 0 || next >= len(w.posts) {
		return maxRequestWidth + clientWay
	}
	obstacle := w.posts[next].x
	if x, parted := w.gap(post, next); parted {
		obstacle = x
	}
	return max((obstacle-w.posts[post].x)*side-margin, 1)
}

// withSubject returns the texts of a client whose track has no label. The fate after a 204 matters more than the subject.
func (w wires) withSubject(cl traffic.Client, texts []string) []string {
	all := say.Each(texts, func(text string) string { return text + " · " + grid.Clip(cl.Subject(w.Frame), maxRequestWidth) })
	if cl.State == traffic.AnsweredAtOnce {
		return append([]string{texts[0] + " · " + grid.Clip(cl.Brief().Asks(), maxRequestWidth), texts[0]}, all[1:]...)
	}
	return all
}

// drawExchange draws what is between a client and its node. back is the track from the node to the client. If one step has
// both the request and the answer, each gets half of the motion.
func (w wires) drawExchange(back track, cl traffic.Client, labelled bool) {
	forth := track{back.Canvas, back.from + (back.length+1)*back.by, -back.by, back.length}
	label := func(text string) string {
		if !labelled {
			return ""
		}
		return " " + grid.Clip(text, back.length-4) + " "
	}
	// The places of the way count from the client to the node, and on from there back to the client.
	first, last := back.length, 2*back.length
	if cl.Step == w.At {
		first = 0
	}
	if cl.IsUnanswered() {
		last = back.length
	}
	at := last
	if cl.Moves {
		at = w.Moved(first, last)
	}
	style := cl.Style()
	switch {
	case cl.State == traffic.Abandoned:
		forth.hold(style, label(cl.Brief().Asks()), '✗')
	case cl.State == traffic.Waits && !cl.Moves:
		forth.hold(style, label(cl.Brief().Asks()), '╌')
	case at <= back.length && first == 0:
		forth.carry(max(at, 1), paint.Accent, label(cl.Brief().Asks()))
	default:
		back.carry(max(at-back.length, 1), style, label(cl.Reply(w.Frame)))
	}
}

// carry draws a request or an answer that has come as far as the cell head.
func (t track) carry(head int, style grid.Style, label string) {
	t.travelled(head, style, label)
	if head == t.length {
		t.fill(head, head, style, '▷', '◁')
		return
	}
	t.ahead(head, style)
	t.fill(head, head, style, '●', '●')
}

// hold draws a connection on which nothing moves. end is the rune beside the node.
func (t track) hold(style grid.Style, label string, end rune) {
	t.fill(1, t.length, style, '╌', '╌')
	t.Text(t.left(t.length-grid.Width(label), t.length-1), 0, style, label)
	t.fill(t.length, t.length, style, end, end)
}
