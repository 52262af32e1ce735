package ringview

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws the labels of the messages.

// minReach is the least number of pixels by which a label may give way to another one.
const minReach = 3

// drawMessages gives each message its longest label that has room, or else a sign.
func (p *picture) drawMessages(trips []trip) {
	for i := range trips {
		t := &trips[i]
		if t.path == nil || t.rank == silent {
			continue
		}
		near := ringlayout.Label{Path: t.path, At: t.head, Reach: max(len(t.path)/4, minReach)}
		if t.Fate == traffic.Delivered {
			near.At = min(t.head, p.arrivedAt(t.path))
		}
		if t.rank == crowded || p.repeatsLoss(t) {
			p.drawSign(t, near)
			continue
		}
		alone, anywhere := near, near
		alone.Avoids = func(place grid.Rect) bool { return p.isOnOtherTrail(place, t.From, t.To) }
		anywhere.Reach = len(t.path)
		for _, label := range [...]ringlayout.Label{alone, near, anywhere} {
			if t.place.Empty() {
				p.drawLabel(t, label)
			}
		}
		if t.place.Empty() && t.Fate != traffic.Delivered {
			p.drawSign(t, anywhere)
		}
	}
}

// arrivedAt returns the pixel at which the label of a message stays when it arrives. That is near the receiver, unless the
// arrowhead is there.
func (p *picture) arrivedAt(path ringlayout.Path) int {
	const nearReceiver = 0.7
	if p.lines.arrowheadLength(path) > 0 {
		return path.At(middle)
	}
	return path.At(nearReceiver)
}

// repeatsLoss reports whether a large ring has a label already for such a lost message of the same sender.
func (p *picture) repeatsLoss(t *trip) bool {
	isLabelled := func(other trip) bool {
		return other.isLost() && other.From == t.From && other.Type == t.Type && other.place.W > grid.Width(lossSign)
	}
	return t.isLost() && p.namesReceivers() && slices.ContainsFunc(p.trips, isLabelled)
}

// namesReceivers reports whether links cross, so that the place of a label does not say where its message goes.
func (p *picture) namesReceivers() bool { return len(p.nodes) > 3 }

// isOnOtherTrail reports whether a place covers the trail of a message that is not between two nodes. A label there would
// seem to be about that message.
func (p *picture) isOnOtherTrail(place grid.Rect, a, b view.NodeID) bool {
	isCovered := func(pixel ringlayout.Pixel) bool { return place.Contains(pixel.X, pixel.Y/2) }
	for i := range p.trips {
		t := &p.trips[i]
		isOwn := t.From == a && t.To == b || t.From == b && t.To == a
		if t.path != nil && t.rank != crowded && !isOwn && slices.ContainsFunc(t.path[:t.head+1], isCovered) {
			return true
		}
	}
	return false
}

// drawLabel draws the longest text of a message that fits, with the sign of its direction on the side to which it goes.
func (p *picture) drawLabel(t *trip, l ringlayout.Label) {
	style, heading := p.labelStyle(t), t.path.HeadingAt(l.At)
	sign, receiver := arrows[heading], ""
	if t.isLost() {
		sign = "✗"
	}
	if name := p.Node(t.To); p.namesReceivers() && grid.Width(name) <= maxReceiverWidth {
		receiver = name
	}
	for _, text := range p.labels(t) {
		if p.isSelected(t) {
			text = "▸" + text
		}
		label := " " + text + " " + sign + receiver + " "
		if heading > ringlayout.Down && heading < ringlayout.Up {
			label = " " + receiver + sign + " " + text + " "
		}
		if t.place = p.putOnPath(l, style, label); !t.place.Empty() {
			return
		}
	}
}

// maxReceiverWidth is the width of the longest name that a label has.
const maxReceiverWidth = 6

// lossSign has blanks, so that it does not seem to belong to a label beside it.
const lossSign = " ✗ "

// drawSign draws a message without a text. The sign points in its direction.
func (p *picture) drawSign(t *trip, l ringlayout.Label) {
	sign, style := heads[t.path.MainHeadingAt(t.head)], paint.MessageStyle(t.Message)
	switch {
	case t.isLost():
		sign, style = lossSign, p.labelStyle(t)
	case t.rank == chosen:
		style = p.labelStyle(t)
	}
	t.place = p.putOnPath(l, style, sign)
}

// labelStyle returns a filled style for a message that matters. While a lesson points at some messages, only these are filled.
func (p *picture) labelStyle(t *trip) grid.Style {
	style := paint.MessageStyle(t.Message)
	switch {
	case p.isSelected(t):
		return paint.Filled(paint.Good)
	case t.isLost() && t.rank == chosen:
		return paint.Filled(paint.Bad)
	case t.isLost():
		return paint.LossStyle(p.View(), t.Message)
	case t.rank == chosen && style == paint.Heartbeat:
		return paint.Filled(paint.Append)
	case t.rank == chosen:
	case style == paint.Heartbeat, t.rank == earlier, p.MarksKind(frame.Message):
		return style
	}
	return paint.Filled(style)
}

// labels returns the texts for a message, the longest first. What it carries matters more than the "Msg" of its type.
func (p *picture) labels(t *trip) []string {
	if words := p.plainWords(t); words != "" {
		return []string{words}
	}
	kind, content := t.Type.String(), traffic.Gist(p.Frame, t.Message)
	short := strings.TrimPrefix(kind, "Msg")
	if t.isLost() {
		content = p.Say(t.Fate.Word())
	}
	if len(t.others) > 0 {
		const longest = 22
		counted := strings.TrimSpace(short+" "+content) + " +" + strconv.Itoa(len(t.others))
		return []string{grid.Fit(longest, p.kindsOf(t), counted), counted, short + "…"}
	}
	texts := []string{kind, short}
	if content != "" {
		texts = []string{kind + " " + content, short + " " + content, short}
	}
	if p.isTight() {
		return texts[1:]
	}
	return texts
}

// kindsOf lists the kinds of message that have crossed a link in a tick.
func (p *picture) kindsOf(t *trip) string {
	var kinds []string
	for _, m := range append([]*view.Message{t.Message}, t.others...) {
		kinds = append(kinds, strings.TrimSpace(strings.TrimPrefix(m.Type.String(), "Msg")+" "+traffic.Gist(p.Frame, m)))
	}
	return strings.Join(kinds, ", ")
}

// isTight reports whether a broadcast with long labels would fill the ring.
func (p *picture) isTight() bool {
	const cellsPerLabel = 300
	return p.c.W()*p.c.H() < cellsPerLabel*(len(p.nodes)-1)
}
