package paint

import (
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

func TestAWordIsNotCutUnlessItIsTheFirst(t *testing.T) {
	for _, tt := range []struct {
		text  string
		width int
		want  string
	}{
		{"a leadership transfer", 19, "a leadership …"},
		{"a leadership transfer", 13, "a leadership…"},
		{"leadership", 6, "leade…"},
		{"put colour=green", 14, "put colour=gr…"},
		{"节点 已经 停止", 8, "节点 已…"},
	} {
		if got := clipAtWord(tt.text, tt.width); got != tt.want {
			t.Errorf("%q in %d columns is %q, want %q", tt.text, tt.width, got, tt.want)
		}
	}
}
