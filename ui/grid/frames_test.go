package grid

import (
	"strings"
	"testing"
)

const frameStyle, otherStyle Style = 1, 2

func requireRows(t *testing.T, g *Grid, want ...string) {
	t.Helper()
	if got := g.Render(Plain()); got != strings.Join(want, "\n") {
		t.Errorf("the grid is\n%s\nwant\n%s", got, strings.Join(want, "\n"))
	}
}

func TestFramesJoinOnlyLinesOfTheirStyle(t *testing.T) {
	g := New(7, 4)
	c := g.Canvas()
	c.Repeat(1, 1, 2, frameStyle, '─')
	c.Repeat(4, 1, 2, otherStyle, '─')
	c.Text(1, 2, frameStyle, "─")
	c.Text(2, 2, otherStyle, "│")
	c.Frames(frameStyle, Rect{W: 4, H: 4}, Rect{X: 3, W: 4, H: 4})
	requireRows(t, g,
		"╭──┬──╮",
		"├──┤──│",
		"├─││  │",
		"╰──┴──╯")
}

func TestARectangleOfOneRowOrColumnGetsNoFrame(t *testing.T) {
	g := New(4, 3)
	g.Canvas().Frames(frameStyle, Rect{W: 4, H: 1}, Rect{W: 1, H: 3}, Rect{X: 9, W: 4, H: 3})
	requireRows(t, g, "    ", "    ", "    ")
}
