package messages

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// client is the client that the picture shows. Its Request is nil if there is none.
type client struct {
	*view.Request
	state clientState
	// why is the reason of a refusal, or of a missing answer.
	why *say.Text
	// moves is set if the shown step has brought the client into its state.
	moves bool
}

// clientState says what has become of a request, as far as its client knows.
type clientState uint8

const (
	waits clientState = iota
	answered
	refused
	abandoned
)

var clientStyles = [...]grid.Style{waits: paint.Warn, answered: paint.Good, refused: paint.Bad, abandoned: paint.Bad}

// style returns the style of the client's state. A request that ended in an earlier step is dim.
func (c client) style() grid.Style {
	if c.state != waits && !c.moves {
		return paint.Dim
	}
	return clientStyles[c.state]
}

// clientAt returns the client whose request the shown step has made or ended. If there is none, it returns the one that has
// waited longest, or else the last one of the recent steps. So an answer can still be read when the cluster has settled.
func clientAt(f *frame.Frame) client {
	if c := clientIn(f.Step(f.At)); c.Request != nil {
		c.moves = true
		return c
	}
	if rs := f.View().Requests; len(rs) > 0 {
		return client{Request: rs[0]}
	}
	for i := f.At; i >= f.Oldest && i > f.At-frame.RecentSteps; i-- {
		// A node that serves no clients refuses without recording a request. Show no client then: the answer to an older
		// request would look like the answer to this one.
		if c := clientIn(f.Step(i)); c.state != waits {
			return c
		}
	}
	return client{}
}

// clientIn returns the last client whose request a step has made or ended.
func clientIn(s *view.Step) (c client) {
	for i := range s.Events {
		e := &s.Events[i]
		r, _ := e.Subject.(*view.Request)
		switch e.Kind {
		case view.Proposed:
			c = client{Request: r}
		case view.Acknowledged, view.Got:
			c = client{Request: r, state: answered}
		case view.Abandoned:
			c = client{Request: r, state: abandoned, why: e.Reason}
		case view.Refused: // the client does not learn that a leader has refused its forwarded put
			if s.Kind == view.KindRequest {
				c.state, c.why = refused, e.Reason
			}
		}
	}
	return c
}

// Widths in the row of the client.
const (
	maxRequestWidth = 24
	clientWay       = 10 // the cells of the track besides the request, if there is room
	minClientWay    = 6  // a sign, three blanks, the tip and one cell of the line
	shortClientWay  = 3  // the cells of a track without a label
	clientWords     = len(" client has its answer ")
)

// drawClient draws a client on the side of its node's line that has more room, with a track to that line. fromLeft and
// fromRight are the runes that join the two. It returns the widest part of the row that is still free.
func (w wires) drawClient(c grid.Canvas, cl client, fromLeft, fromRight rune) (free grid.Rect) {
	if cl.Request == nil || w.post(cl.Node) < 0 {
		return grid.Rect{X: 3, W: c.W() - 4, H: 1}
	}
	back := track{Canvas: c, from: w.posts[w.post(cl.Node)].x, by: 1} // from the node to the client
	if back.from+1 >= c.W()/2 {
		back.by = -1
	}
	room, _ := back.spare(1)
	request := min(max(grid.Width(cl.Asks()), grid.Width(w.answer(cl))), maxRequestWidth)
	back.length = min(max(room-clientWords, request+minClientWay), request+clientWay, room-len(" client"))
	reach := w.reach(w.post(cl.Node), back.by)
	labelled, texts := back.length <= reach || request+minClientWay <= reach, w.clientWords(cl)
	back.length = min(back.length, reach)
	if !labelled {
		back.length = min(back.length, shortClientWay)
		for i := range texts {
			texts[i] += " · " + grid.Clip(w.subject(cl), maxRequestWidth)
		}
	}
	style := cl.style()
	back.fill(0, 0, style, fromRight, fromLeft)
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

// subject returns the request of a client, or the answer if there is one.
func (w wires) subject(cl client) string {
	if cl.state == waits || cl.state == abandoned {
		return cl.Asks()
	}
	return w.answer(cl)
}

// drawExchange draws what is between a client and its node. back is the track from the node to the client. If one step has
// both the request and the answer, each gets half of the motion.
func (w wires) drawExchange(back track, cl client, labelled bool) {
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
	if cl.state == waits || cl.state == abandoned {
		last = back.length
	}
	at := last
	if cl.moves {
		at = w.Moved(first, last)
	}
	style := cl.style()
	switch {
	case cl.state == abandoned:
		forth.hold(style, label(cl.Asks()), '✗')
	case cl.state == waits && !cl.moves:
		forth.hold(style, label(cl.Asks()), '╌')
	case at <= back.length && first == 0:
		forth.carry(max(at, 1), paint.Accent, label(cl.Asks()))
	default:
		back.carry(max(at-back.length, 1), style, label(w.answer(cl)))
	}
}

// carry draws a request or an answer that has come as far as the cell head.
func (t track) carry(head int, style grid.Style, label string) {
	t.travelled(head, style, label)
	if head == t.length {
		t.fill(head, head, style, '▶', '◀')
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

// answer returns the label of the arrow that returns to a client.
func (w wires) answer(cl client) string {
	switch {
	case cl.state == refused:
		return "✗ " + cl.Asks()
	case cl.state == answered && cl.Kind != view.PutRequest:
		return "✓ " + w.Say(cl.Answer())
	}
	return "✓ " + cl.Asks()
}

// clientWords returns the texts for the state of a client, the longest first.
func (w wires) clientWords(cl client) []string {
	name := w.T("client")
	atNode := 0
	for _, r := range w.View().Requests {
		if r.Node == cl.Node {
			atNode++
		}
	}
	switch {
	case cl.state == answered:
		return []string{w.T("client has its answer"), name}
	case cl.state == refused:
		return []string{w.F("client was refused: %s", cl.why), w.T("client was refused"), name}
	case cl.state == abandoned:
		return []string{w.F("client gets no answer: %s", cl.why), w.T("client gets no answer"), name}
	case cl.moves:
		return []string{w.T("client asks"), name}
	case atNode > 1:
		return []string{w.F("%d clients wait", atNode), name}
	case isOverwritten(w.Frame, cl.Request):
		return []string{w.T("client waits; the put is overwritten"), w.T("client waits"), name}
	}
	return []string{w.T("client waits"), name}
}
