package paint

import (
	"strings"
	"testing"

	"raftviz/ui/grid"
)

// TestACutTextHasOneEllipsis cuts before a wide character, which leaves a column free.
func TestACutTextHasOneEllipsis(t *testing.T) {
	g := grid.New(4, 1)
	Write(g.Canvas(), 0, 0, 4, Label("任期任期"), Plain("12"))
	if got, want := g.Render(grid.Plain()), "任… "; got != want {
		t.Errorf("the row is %q, want %q", got, want)
	}
}

func TestALineEndsBetweenTwoWords(t *testing.T) {
	g := grid.New(19, 1)
	Write(g.Canvas(), 0, 0, 19, Label("a leadership transfer"))
	if got, want := strings.TrimSpace(g.Render(grid.Plain())), "a leadership …"; got != want {
		t.Errorf("the row is %q, want %q", got, want)
	}
}
