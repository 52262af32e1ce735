package messages

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/trace"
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
	// gotError is set if a user's program has answered with an error, in the state abandoned.
	gotError bool
	// moves is set if the shown step has brought the client into its state.
	moves bool
	// fate is that of the put, in the state answeredAtOnce.
	fate trace.Fate
}

// clientState says what has become of a request, as far as its client knows.
type clientState uint8

const (
	waits clientState = iota
	answered
	refused
	abandoned
	answeredStale
	answeredDisputed // see summary.Summary.DisputedBy
	answeredAtOnce   // see view.Request.NoWait
)

var clientStyles = [...]grid.Style{waits: paint.Warn, answered: paint.Good, refused: paint.Bad, abandoned: paint.Bad, answeredStale: paint.Warn,
	answeredDisputed: paint.Bad, answeredAtOnce: paint.Good}

// style returns the style of the client's state. A request that ended in an earlier step is dim.
func (c client) style() grid.Style {
	switch {
	case c.fate.IsLost():
		return paint.Bad
	case c.state == answeredAtOnce && c.fate != trace.Committed:
		return paint.Warn
	case c.state != waits && !c.moves:
		return paint.Dim
	}
	return clientStyles[c.state]
}

// clientAt returns the client that the picture shows. One that has not waited keeps its answer, however its request ends.
func clientAt(f *frame.Frame) client {
	c := recentClient(f)
	if c.Request == nil || !c.NoWait || c.state == refused {
		return c
	}
	return client{Request: c.Request, state: answeredAtOnce, moves: c.Step == f.At, fate: f.Summary.FateOfPut(f.View(), c.Request)}
}

// recentClient returns the client whose request the shown step has made or ended. If there is none, it returns one that
// waits, or else the last one of the recent steps. So an answer can still be read when the cluster has settled.
func recentClient(f *frame.Frame) client {
	if c := clientIn(f, f.Step(f.At)); c.Request != nil {
		c.moves = true
		return c
	}
	if rs := f.View().Requests; len(rs) > 0 {
		return client{Request: newestWaiting(f, rs)}
	}
	for i := f.At; i >= f.Oldest && i > f.At-frame.RecentSteps && !endsAnswer(f, f.Step(i)); i-- {
		// A node that serves no clients refuses without recording a request. Show no client then: the answer to an older
		// request would look like the answer to this one.
		if c := clientIn(f, f.Step(i)); c.state != waits {
			return c
		}
	}
	return client{}
}

// endsAnswer reports whether the answers up to a step are no longer worth showing: the user has turned to the members, or the
// clock has moved on. The text of a lesson can still be about them.
func endsAnswer(f *frame.Frame, s *view.Step) bool {
	const shownTicks = 2
	isOld := f.View().Tick-s.Tick > shownTicks && !f.Live || f.Tick != nil && s.Step <= f.Tick.Before.Step
	return f.Lesson == nil && (s.Kind == view.KindMember || isOld)
}

// newestWaiting returns the newest of the open requests whose client can still get an answer, or else the oldest one.
func newestWaiting(f *frame.Frame, open []*view.Request) *view.Request {
	const searched = 16 // thousands can be open
	for _, r := range slices.Backward(open[max(len(open)-searched, 0):]) {
		if !r.NoWait && loss(f, r) == nil {
			return r
		}
	}
	return open[0]
}

// clientIn returns the last client whose request a step has made or ended.
func clientIn(f *frame.Frame, s *view.Step) (c client) {
	for i := range s.Events {
		e := &s.Events[i]
		r, _ := e.Subject.(*view.Request)
		switch e.Kind {
		case view.Proposed:
			c = client{Request: r}
		case view.Acknowledged, view.Got:
			c = client{Request: r, state: answered}
			if f.Summary.IsStale(e) {
				c.state = answeredStale
			}
			if f.Summary.IsDisputed(e, f.At) {
				c.state = answeredDisputed
			}
		case view.Abandoned:
			c = client{Request: r, state: abandoned, why: e.Reason, gotError: e.Count != 0}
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

// drawClient draws a client on the side of its node's line that has more room, with a track to that line.
// It returns the widest part of the row that is still free.
func (w wires) drawClient(c grid.Canvas, cl client) (free grid.Rect) {
	if cl.Request == nil || w.post(cl.Node) < 0 {
		return grid.Rect{X: 3, W: c.W() - 4, H: 1}
	}
	back := track{Canvas: c, from: w.posts[w.post(cl.Node)].x, by: 1} // from the node to the client
	if back.from+1 >= c.W()/2 {
		back.by = -1
	}
	room, _ := back.spare(1)
	request := min(max(grid.Width(cl.Brief().Asks()), grid.Width(w.answer(cl))), maxRequestWidth)
	wordsWidth := clientWords
	if cl.state == answeredAtOnce {
		wordsWidth = len(" answered 204, not committed ")
	}
	back.length = min(max(room-wordsWidth, request+minClientWay), request+clientWay, room-len(" client"))
	reach := w.reach(w.post(cl.Node), back.by)
	labelled, texts := back.length <= reach || request+minClientWay <= reach, w.clientWords(cl)
	back.length = min(back.length, reach)
	if !labelled {
		back.length = min(back.length, shortClientWay)
		texts = w.withSubject(cl, texts)
	}
	style := cl.style()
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
func (w wires) withSubject(cl client, texts []string) []string {
	all := say.Each(texts, func(text string) string { return text + " · " + grid.Clip(w.subject(cl), maxRequestWidth) })
	if cl.state == answeredAtOnce {
		return append([]string{texts[0] + " · " + grid.Clip(cl.Brief().Asks(), maxRequestWidth), texts[0]}, all[1:]...)
	}
	return all
}

// subject returns the request of a client, or the answer if there is one.
func (w wires) subject(cl client) string {
	if cl.state == waits || cl.state == abandoned {
		return cl.Brief().Asks()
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
		forth.hold(style, label(cl.Brief().Asks()), '✗')
	case cl.state == waits && !cl.moves:
		forth.hold(style, label(cl.Brief().Asks()), '╌')
	case at <= back.length && first == 0:
		forth.carry(max(at, 1), paint.Accent, label(cl.Brief().Asks()))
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
		return "✗ " + cl.Brief().Asks()
	case cl.state == answeredAtOnce:
		return "204" + strings.TrimPrefix(cl.Brief().Asks(), "put")
	case cl.state == answeredStale, cl.state == answeredDisputed:
		return "≠ " + w.Say(cl.Answer())
	case cl.state == answered && cl.Kind != view.PutRequest:
		return "✓ " + w.Say(cl.Answer())
	}
	return "✓ " + cl.Brief().Asks()
}

// shortFates has the words beside the arrow with a 204, if there is little room.
var shortFates = [...]say.Word{
	trace.Open: "not committed", trace.Committed: "committed", trace.Impossible: "but lost", trace.Gone: "but lost", trace.Unknown: "client",
}

// clientWords returns the texts for the state of a client, the longest first.
func (w wires) clientWords(cl client) []string {
	name := w.T("client")
	atNode := countWaiting(w.View().Requests, cl.Node)
	switch {
	case cl.state == answeredAtOnce:
		return []string{w.Say(cl.fate.After204()), w.Say(shortFates[cl.fate]), name}
	case cl.state == answeredStale:
		return []string{w.T("client has a stale answer"), w.T("stale answer"), name}
	case cl.state == answered, cl.state == answeredDisputed:
		return []string{w.T("client has its answer"), name}
	case cl.state == refused:
		return []string{w.F("client was refused: %s", cl.why), w.T("client was refused"), name}
	case cl.state == abandoned && cl.gotError:
		return []string{w.F("client gets an error: %s", cl.why), w.T("client gets an error"), name}
	case cl.state == abandoned:
		return []string{w.F("client gets no answer: %s", cl.why), w.T("client gets no answer"), name}
	case cl.moves:
		return []string{w.T("client asks"), name}
	case atNode > 1:
		return []string{w.F("%d clients wait", atNode), name}
	}
	if lost := loss(w.Frame, cl.Request); lost != nil {
		return []string{w.F("client waits; the put %s", lost), w.T("client waits"), name}
	}
	return []string{w.T("client waits"), name}
}
