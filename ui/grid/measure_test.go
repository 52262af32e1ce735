package grid

import (
	"testing"
	"unicode"

	"github.com/charmbracelet/x/ansi"
)

// TestSignsDoNotJoin draws every rune between others. It compares the width with that in a terminal that
// supports grapheme clusters.
func TestSignsDoNotJoin(t *testing.T) {
	t.Parallel()
	g := New(60, 1)
	c := g.Canvas()
	for r := range rune(0x20000) { // higher runes are ideographs and tags
		if !unicode.IsGraphic(r) || unicode.Is(unicode.Han, r) {
			continue
		}
		sign := string(r)
		c.Clear()
		c.Text(0, 0, 0, "a"+sign+"각"+sign+"क"+sign+sign+" "+sign)
		if drawn := text(g); ansi.StringWidth(drawn) != 60 {
			t.Errorf("%U: a terminal shows %q in %d columns, want 60", r, drawn, ansi.StringWidth(drawn))
		}
	}
}
