// Package breaklabel has the sign and the text of a breakpoint.
package breaklabel

import (
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// Sign marks a breakpoint or a watch.
const Sign = "◉"

// Format returns a breakpoint, or a watch with its value at the shown step, in at most width columns. A long
// expression leaves the value half of them.
func Format(f *frame.Frame, b session.Breakpoint, width int) string {
	text, value := say.OneLine(b.Text), ""
	if v := b.Value(f.Step(f.At)); v != nil {
		value = " = " + f.Say(v)
	}
	return grid.Clip(grid.Clip(text, max(width-grid.Width(value), width/2))+value, width)
}

// FormatEnd is Format for a watch with little room. It keeps the end of the expression, which names the field.
func FormatEnd(f *frame.Frame, b session.Breakpoint, width int) string {
	value := grid.Clip(" = "+f.Say(b.Value(f.Step(f.At))), width*2/3)
	text, room := []rune(say.OneLine(b.Text)), width-grid.Width(value)
	if grid.Width(string(text)) <= room {
		return string(text) + value
	}
	for text = text[max(len(text)-room, 0):]; len(text) > 0 && grid.Width(string(text)) >= room; {
		text = text[1:]
	}
	return "…" + string(text) + value
}
