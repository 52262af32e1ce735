package events

import (
	"fmt"
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/eventlook"
	"raftviz/ui/internal/summary"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// row is a row of the list: one event, some rounds of idle heartbeats, or a round of ticks, in which the nodes tick one
// after the other.
type row struct {
	step   *view.Step
	number int // index of the event in the step
	// ticks has all steps of a round of ticks. The first one is step. It is nil for one event.
	ticks []*view.Step
	// idle has the steps of folded heartbeats, nil for other rows.
	idle *summary.Idle
	// height is the number of lines that the text needs.
	height int
}

func (r *row) item() frame.Item {
	return frame.Item{Kind: frame.Event, Step: r.step.View.Step, Number: uint64(r.number)}
}

// has reports whether the row shows an event.
func (r *row) has(event frame.Item) bool {
	if r.ticks != nil || r.idle != nil {
		return event.Step >= r.step.View.Step && event.Step <= r.last()
	}
	return event == r.item()
}

// last returns the number of the row's last step.
func (r *row) last() int {
	if r.idle != nil {
		return r.idle.Last
	}
	return r.step.View.Step + max(len(r.ticks)-1, 0)
}

// key returns a number that identifies the row and grows from row to row. The frame remembers the
// key of the first visible row in Tops.
func (r *row) key() int { return keyOf(r.step.View.Step, r.number) }

// keysPerStep is larger than the number of events in a step. A live node that is behind can apply
// thousands of entries in one step.
const keysPerStep = 1 << 24

func keyOf(step, number int) int { return step*keysPerStep + min(number, keysPerStep-1) }

// text returns the name of the event's node, "" if it has none, and the event without that name.
func (r *row) text(f *frame.Frame) (node, text string) {
	if r.idle != nil {
		return "", foldText(f, r.idle)
	}
	if r.ticks != nil {
		return "", ticked(f.Language, r.ticks)
	}
	text = f.EventText(r.step, r.number)
	if e := &r.step.Events[r.number]; e.Node != 0 && e.Kind != view.Compared { // a comparison is about several nodes
		node = f.Node(e.Node)
		rest, _ := strings.CutPrefix(text, node)
		text = strings.TrimLeft(strings.TrimPrefix(rest, f.T("'s ")), ":： ")
	}
	return node, text
}

// draw draws the row. It leaves out the step or the tick if that of the row before is the same,
// except in the first row that is visible.
func (r *row) draw(f *frame.Frame, t *paint.Table, c grid.Canvas, before *view.Step, top bool) {
	var step, tick, place paint.Cell
	if top || before.Tick != r.step.Tick {
		tick = paint.CellOf(paint.Dim, fmt.Sprint(r.step.Tick))
	}
	if top || before.View.Step != r.step.View.Step {
		step = paint.CellOf(paint.Faint, strconv.Itoa(r.step.View.Step))
		if f.Recorded() {
			step = paint.CellOf(paint.Faint, f.Clock(r.step.View.Step))
			place = paint.CellOf(paint.Faint, f.Place(r.step))
		}
	}
	e := &r.step.Events[r.number]
	if r.idle != nil {
		e = &view.Event{Kind: view.Ticked} // the row looks like a tick, whatever its first event is
	}
	node, text := r.text(f)
	style := styleOf(r.step, e)
	name := paint.In(nameStyle(r.step, e.Node), node+" ")
	if node == "" {
		name.Text = "   "
	}
	if r.height > 1 {
		x, width := t.Rest(textColumn)
		lines := grid.Wrap(text, width)
		for y, line := range lines[1:] {
			c.Text(x, y+1, style, line)
		}
		text, place = lines[0], nil
	}
	words := paint.CellOf(style, text)
	if f.Found != nil {
		words = highlight(text, style, f.Found.Filter.Words())
	}
	sign := paint.In(signStyle(e, style), eventlook.SignOf(e))
	if isRefusal(e) {
		sign.Text = "✗"
	}
	if f.Summary.IsStale(e) || f.Summary.IsDisputed(e, f.At) {
		sign = paint.In(paint.Warn, "≠")
	}
	t.Row(c, step, tick, paint.Cell{name, sign}, words, place)
}

// ticked lists the nodes that ticked, with their timers: "ticked: n1 3 of 10, n2 1 of 2".
func ticked(in lang.Language, steps []*view.Step) string {
	var b strings.Builder
	b.WriteString(in.T("ticked: "))
	for i, s := range steps {
		if i > 0 {
			b.WriteString(in.T(", "))
		}
		e := &s.Events[0]
		if s.MissesTick() {
			b.WriteString(in.F("%v did not tick", e.Node))
			continue
		}
		if e.IsTickOf(view.StallTimer) {
			b.WriteString(in.Say(e))
			continue
		}
		fmt.Fprintf(&b, "%s %s", in.Node(e.Node), paint.OutOf(in, e.TimerTicks(), e.TimeoutTicks()))
	}
	return b.String()
}

// styles has the style of an event's text for each weight.
var styles = [...]grid.Style{
	view.Minor: paint.Dim, view.Usual: paint.Text, view.Notable: paint.Strong, view.Warning: paint.Warn, view.Bad: paint.Bad,
}

// isRefusal reports whether a node refuses a vote or entries in an event, or receives such a refusal.
func isRefusal(e *view.Event) bool {
	m := e.Message()
	return e.Kind == view.VoteRejected || e.Kind == view.Delivered && m != nil && m.Reject
}

// styleOf returns the style of an event. The end of a removed node, and of its messages, is no fault.
func styleOf(s *view.Step, e *view.Event) grid.Style {
	if m := e.Message(); m != nil && e.Kind == view.Lost {
		return paint.LossStyle(&s.View, m)
	}
	if isRefusal(e) {
		return paint.Warn
	}
	if e.StopCause() == view.StoppedByRemoval {
		return styles[view.Notable]
	}
	if m := messageOf(e); m != nil {
		return paint.MessageStyle(m)
	}
	return styles[e.Kind.Weight()]
}

// messageOf returns the message that an event delivers, or the first one that it sends. It is nil for other events.
func messageOf(e *view.Event) *view.Message {
	if m := e.Message(); m != nil && e.Kind == view.Delivered {
		return m
	}
	if rd := e.Ready(); rd != nil && e.Kind == view.Sent && len(rd.Messages) > 0 {
		return rd.Messages[0]
	}
	return nil
}

// nameStyle returns the style of a node's name after a step: that of its role if it leads or campaigns, else that of its term.
func nameStyle(s *view.Step, id view.NodeID) grid.Style {
	switch n := s.View.Node(id); {
	case n == nil || !n.Up:
		return paint.Dim
	case n.Role != view.Follower:
		return paint.StateOf(n).Style
	default:
		return paint.Term(n.Term)
	}
}

// signStyle returns the style of an event's sign. It is the same as in space-time, unless the text warns.
func signStyle(e *view.Event, text grid.Style) grid.Style {
	if g := eventlook.GlyphOf(e); g.Rank > 0 && text != paint.Warn && text != paint.Bad {
		return g.Style
	}
	return text
}
