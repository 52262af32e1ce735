package scene

import (
	"strings"
	"testing"

	"github.com/charmbracelet/bubbles/textinput"
	"github.com/muesli/termenv"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// inputOf returns an input with a text and the position of the cursor in it.
func inputOf(text string, cursor int) textinput.Model {
	in := textinput.New()
	in.SetValue(text)
	in.SetCursor(cursor)
	return in
}

// TestALongInputNeedsFewAllocations draws a very long line, as after a paste.
func TestALongInputNeedsFewAllocations(t *testing.T) {
	g := grid.New(40, 1)
	in := inputOf(strings.Repeat("键", 100_000), 99_999)
	allocated := testing.AllocsPerRun(1, func() { drawInput(in, g.Canvas(), 0, 40) })
	if allocated > 100 {
		t.Errorf("drawing 40 columns makes %g allocations, want at most 100", allocated)
	}
}

func TestInputShowsTheCursor(t *testing.T) {
	for _, tt := range []struct {
		text   string
		cursor int
		want   string
	}{
		{"put x 1", 7, "put x 1"}, {"put abc 1", 9, "t abc 1"}, {"键值共识日志", 6, "识日志"}, {"键值共识日志", 2, "键值共识"}, {"abcdefghijkl", 0, "abcdefgh"},
		{"สวัสดีครับ", 10, "สวัสดีครับ"}, {"put 👍🏽", 6, "ut 👍🏽"},
	} {
		g := grid.New(8, 1)
		drawInput(inputOf(tt.text, tt.cursor), g.Canvas(), 0, 8)
		if got := strings.TrimRight(g.Render(grid.Plain()), " "); got != tt.want {
			t.Errorf("%q with the cursor at %d is drawn as %q, want %q", tt.text, tt.cursor, got, tt.want)
		}
	}
}

// TestTheCursorCoversAWholeSign puts the cursor at both runes of a syllable.
func TestTheCursorCoversAWholeSign(t *testing.T) {
	for cursor, want := range []string{"[ส]วัส", "ส[วั]ส", "ส[วั]ส", "สวั[ส]", "สวัส[ ]"} {
		g := grid.New(6, 1)
		drawInput(inputOf("สวัส", cursor), g.Canvas(), 0, 6)
		look := &grid.Look{Specs: make([]grid.Spec, paint.Cursor+1)}
		look.Specs[paint.Cursor].Invert = true
		got := strings.NewReplacer("\x1b[0;7m", "[", "\x1b[0m", "]").Replace(g.Render(grid.NewPalette(look, termenv.Ascii)))
		if got = strings.TrimRight(got, " "); got != want {
			t.Errorf("with the cursor at %d, the input is %q, want %q", cursor, got, want)
		}
	}
}
