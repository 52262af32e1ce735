package frame

import (
	"raftviz/cluster/breakpoint"
	"raftviz/cluster/say"
	"raftviz/ui/grid"
)

// This file has the sign and the text of a breakpoint.

// BreakSign marks a breakpoint or a watch.
const BreakSign = "◉"

// BreakLabel returns a breakpoint, or a watch with its value at the shown step, in at most width columns. A long
// expression leaves the value half of them.
func BreakLabel(f *Frame, b breakpoint.Breakpoint, width int) string {
	text, value := say.OneLine(b.Text), ""
	if b.Watch != nil {
		value = " = " + f.Say(b.Watch.Value(f.Step(f.At)))
	}
	return grid.Clip(grid.Clip(text, max(width-grid.Width(value), width/2))+value, width)
}

// BreakLabelEnd is BreakLabel for a watch with little room. It keeps the end of the expression, which names the field.
func BreakLabelEnd(f *Frame, b breakpoint.Breakpoint, width int) string {
	value := grid.Clip(" = "+f.Say(b.Watch.Value(f.Step(f.At))), width*2/3)
	text, room := []rune(say.OneLine(b.Text)), width-grid.Width(value)
	if grid.Width(string(text)) <= room {
		return string(text) + value
	}
	for text = text[max(len(text)-room, 0):]; len(text) > 0 && grid.Width(string(text)) >= room; {
		text = text[1:]
	}
	return "…" + string(text) + value
}
