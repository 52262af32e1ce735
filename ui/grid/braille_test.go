package grid

import (
	"strings"
	"testing"
)

func TestBrailleNeedsNoFont(t *testing.T) {
	const line, plain, dots = "⠉⠒⣀⢸⣤", "'-.:#", 14
	g := New(Width(line), 1)
	g.Canvas().Text(0, 0, 0, line)
	if svg := g.SVG(&Look{}); strings.Count(svg, "<rect x=") != dots || strings.Contains(svg, "<text") {
		t.Errorf("want a rectangle for each dot:\n%s", svg)
	}
	g.ASCII()
	if got := g.Render(Plain()); got != plain {
		t.Errorf("the ASCII form is %q, want %q", got, plain)
	}
}
