package grid

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"raftviz/ui/internal/pane/signs"
)

// inASCII returns s after Grid.ASCII has replaced its symbols.
func inASCII(s string) string {
	g := New(Width(s), 1)
	g.Canvas().Text(0, 0, 0, s)
	g.ASCII()
	return text(g)
}

func TestASCIIReplacesSymbols(t *testing.T) {
	for text, want := range map[string]string{
		"▐2▌▕3▏·░":          "[2](3).:",
		"★ ◆ ◇ ▪ ▫":         "* ? ! @ o",
		"✓ ▶ ✗ …":           "+ > x ~",
		"━━━───":            "===---",
		"│ ├┤ ╭╮╰╯ ┏━┓":     "| ++ ++++ #=#",
		"n1 → n2 ← 3×":      "n1 > n2 < 3x",
		"鍵=値 naïve Ωmega ½": "鍵=値 naïve Ωmega ½",
	} {
		if got := inASCII(text); got != want {
			t.Errorf("%q became %q, want %q", text, got, want)
		}
	}
}

// TestASCIISignsThatAreUsedTogetherDiffer compares symbols that can appear in the same place.
func TestASCIISignsThatAreUsedTogetherDiffer(t *testing.T) {
	for _, signs := range []string{"★◆◇▪▫", "▐▕·░", "▌▏·░", "✓✗▶·", "━─", "▶▷", "■□", "▲▼", "▣≠±↑★✗!▁█━▼●"} {
		seen := map[rune]rune{}
		for _, r := range signs {
			a := ascii(r)
			if before, ok := seen[a]; ok {
				t.Errorf("%c and %c both become %c", before, r, a)
			}
			seen[a] = r
		}
	}
}

// TestASCIITableIsASCII also checks that no character changes its width.
func TestASCIITableIsASCII(t *testing.T) {
	var all strings.Builder
	for from, to := range lookalikes {
		if to < 0x20 || to > 0x7e {
			t.Errorf("%c becomes %q", from, to)
		}
		if _, isSign := signs.Substitute(from); isSign {
			t.Errorf("%c is in the table of signs, and among the lookalikes", from)
		}
		all.WriteRune(from)
	}
	text := all.String() + "語👍"
	if got := inASCII(text); ansi.StringWidth(got) != Width(text) {
		t.Errorf("the text is %d columns wide after the replacement, want %d", ansi.StringWidth(got), Width(text))
	}
}
