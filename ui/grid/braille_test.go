package grid

import (
	"strings"
	"testing"
)

func TestBrailleNeedsNoFont(t *testing.T) {
	const line, plain, dots = "⠉⠒⣀⢸⣤", "'-.:#", 14
	g := New(Width(line), 1)
	g.Canvas().Text(0, 0, 0, line)
	for terminal, want := range map[string]string{"xterm": line, "linux": plain} {
		if got := g.Render(Plain().ForTerminal(terminal)); got != want {
			t.Errorf("%s gets %q, want %q", terminal, got, want)
		}
	}
	if svg := g.SVG(&Look{}); strings.Count(svg, "<rect x=") != dots || strings.Contains(svg, "<text") {
		t.Errorf("want a rectangle for each dot:\n%s", svg)
	}
	g.ASCII()
	if got := g.Render(Plain()); got != plain {
		t.Errorf("the ASCII form is %q, want %q", got, plain)
	}
}
