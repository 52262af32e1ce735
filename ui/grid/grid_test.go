package grid

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/termenv"
)

// text returns the grid without escape codes.
func text(g *Grid) string { return g.Render(Plain()) }

func TestTextIsClippedToItsCanvas(t *testing.T) {
	g := New(10, 3)
	c := g.Canvas().Sub(Rect{2, 1, 5, 1})
	c.Text(-2, 0, 0, "abcdefghijk")
	c.Text(0, 1, 0, "below")
	c.Text(0, -1, 0, "above")
	want := "          \n  cdefg   \n          "
	if got := text(g); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestSubCanvasCannotGrow(t *testing.T) {
	g := New(6, 2)
	g.Canvas().Sub(Rect{2, 0, 2, 1}).Sub(Rect{-2, 0, 99, 99}).Clear()
	g.Canvas().Sub(Rect{2, 0, 2, 1}).Sub(Rect{-1, 0, 9, 9}).Text(0, 0, 0, "abcdef")
	if got := text(g); got != "  bc  \n      " {
		t.Errorf("got %q", got)
	}
}

func TestWideSignsAreNeverHalved(t *testing.T) {
	for _, tt := range []struct {
		name string
		draw func(Canvas)
		want string
	}{
		{"fits", func(c Canvas) { c.Text(0, 0, 0, "語x") }, "語x  "},
		{"cut at the edge", func(c Canvas) { c.Text(4, 0, 0, "語") }, "     "},
		{"left half covered", func(c Canvas) { c.Text(1, 0, 0, "語"); c.Text(1, 0, 0, "a") }, " a   "},
		{"right half covered", func(c Canvas) { c.Text(1, 0, 0, "語"); c.Text(2, 0, 0, "a") }, "  a  "},
		{"first part of four covered", func(c Canvas) { c.Text(0, 0, 0, "👍🏽x"); c.Text(0, 0, 0, "a") }, "a   x"},
		{"third part of four covered", func(c Canvas) { c.Text(0, 0, 0, "👍🏽x"); c.Text(2, 0, 0, "a") }, "  a x"},
		{"covered by a wide one", func(c Canvas) { c.Text(0, 0, 0, "語語"); c.Text(1, 0, 0, "本") }, " 本  "},
	} {
		t.Run(tt.name, func(t *testing.T) {
			g := New(5, 1)
			tt.draw(g.Canvas())
			if got := text(g); got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}

// TestSignsAreWhole draws texts of scripts in which several characters are one sign. Emoji fill as many columns
// as they need in a terminal that draws their parts one after another.
func TestSignsAreWhole(t *testing.T) {
	for s, want := range map[string]string{
		"สวัสดี":          "สวัสดี|",
		"น้ำ":             "น้ำ|",
		"हिन्दी":          "हिन्दी |",
		"🇩🇪🇫🇷":            "🇩🇪🇫🇷|",
		"👍🏽":              "👍🏽  |",
		"👨\u200d👩\u200d👧": "👨\u200d👩\u200d👧    |",
		"e\u0301":         "e\u0301|",
	} {
		width := Width(s)
		g := New(width+1, 1)
		if end := g.Canvas().Text(0, 0, 0, s); end != width {
			t.Errorf("%q ends in column %d, but its width is %d", s, end, width)
		}
		g.Canvas().Text(width, 0, 0, "|")
		if got := text(g); got != want {
			t.Errorf("%q is drawn as %q, want %q", s, got, want)
		}
		for cut := range width {
			if got := Clip(s, cut); !strings.HasPrefix(s, strings.TrimSuffix(got, "…")) || Width(got) > cut {
				t.Errorf("in %d columns, %q becomes %q", cut, s, got)
			}
		}
	}
}

// TestCharactersThatTerminalsObeyAreEscaped also has marks that would join the sign before them.
func TestCharactersThatTerminalsObeyAreEscaped(t *testing.T) {
	for s, want := range map[string]string{
		"a\x1b[2Jb\x07\n": `a\x1b[2Jb\a\n`,
		"\u202ec\u200fd":  `\u202ec\u200fd`,
		"\u0301d\u200b":   `\u0301d\u200b`,
		" 🏽":              ` \U0001f3fd`,
		"\xff🇩":           `\xff\U0001f1e9`,
	} {
		g := New(Width(s), 1)
		g.Canvas().Text(0, 0, 0, s)
		if got := text(g); got != want {
			t.Errorf("%q is drawn as %s, want %s", s, got, want)
		}
	}
}

// TestDisputedSignsKeepTheirPlace checks that the text after a sign does not depend on the width that the
// terminal gives to the sign.
func TestDisputedSignsKeepTheirPlace(t *testing.T) {
	for text, want := range map[string]string{"👍🏽b": "   \x1b[2G\x1b[4X👍🏽\x1b[6Gb", "🫠語b": " \x1b[2G\x1b[2X🫠\x1b[4G語b"} {
		g := New(6, 1)
		g.Canvas().Text(1, 0, 0, text)
		if got := g.Render(NewPalette(&Look{}, termenv.Ascii)); got != want || ansi.StringWidth(got) != 6 {
			t.Errorf("got %q, %d columns wide, want %q", got, ansi.StringWidth(got), want)
		}
	}
}

func TestEachEmojiLeavesItsRowAsWideAsTheGrid(t *testing.T) {
	p := NewPalette(&Look{}, termenv.Ascii)
	for r := firstEmoji; r <= 0x1FFFF; r++ {
		g := New(4, 1)
		g.Canvas().Text(1, 0, 0, string(r))
		if got := g.Render(p); ansi.StringWidth(got) != 4 {
			t.Fatalf("%U is drawn as %q", r, got)
		}
	}
}

// TestRepeatDrawsOneColumnForEachRune also has runes that do not fill one column. Repeat replaces them.
func TestRepeatDrawsOneColumnForEachRune(t *testing.T) {
	for _, r := range []rune{'─', '語', '\x1b', '\u0301', 'ᄀ'} {
		g := New(4, 1)
		g.Canvas().Repeat(0, 0, 4, 0, r)
		want := "����"
		if r == '─' {
			want = "────"
		}
		if got := text(g); got != want {
			t.Errorf("%q is drawn as %q, want %q", r, got, want)
		}
	}
}

// TestRepeatDrawsLikeText draws over wide signs, and beyond each edge of a canvas.
func TestRepeatDrawsLikeText(t *testing.T) {
	covered := func() (*Grid, Canvas) {
		g := New(9, 3)
		for y := range 3 {
			g.Canvas().Text(0, y, 1, "語語a語語")
		}
		return g, g.Canvas().Sub(Rect{1, 1, 7, 1})
	}
	for y := -1; y <= 1; y++ {
		for x := -2; x <= 8; x++ {
			for n := -1; n <= 10; n++ {
				got, c := covered()
				want, plain := covered()
				end, wantEnd := c.Repeat(x, y, n, 2, '─'), plain.Text(x, y, 2, strings.Repeat("─", max(n, 0)))
				if end != wantEnd || !slices.Equal(got.cells, want.cells) {
					t.Fatalf("%d runes at %d,%d end at %d in\n%s\nwant %d in\n%s", n, x, y, end, text(got), wantEnd, text(want))
				}
			}
		}
	}
}

// TestEveryLineIsAsWideAsTheGrid draws random text at random places.
func TestEveryLineIsAsWideAsTheGrid(t *testing.T) {
	const seed = 7
	r := rand.New(rand.NewPCG(seed, seed))
	words := []string{"raft", "語", "👍🏽", "🇩🇪", "e\u0301", "\x1b[31m", "▐2▌", "\t", "", "\U0001F468\u200d\U0001F469", "✓", "n2→n3"}
	for range 2000 {
		w, h := r.IntN(40), 1+r.IntN(6)
		g := New(w, h)
		c := g.Canvas()
		for range 6 {
			sub := c.Sub(Rect{r.IntN(50) - 5, r.IntN(8) - 1, r.IntN(50), r.IntN(8)})
			sub.Box(1, Heavy)
			sub.Within(r.IntN(9)-4, r.IntN(3), r.IntN(20)-2, 2, words[r.IntN(len(words))]+words[r.IntN(len(words))])
			sub.Row(r.IntN(4)).Select()
		}
		for _, p := range []*Palette{Plain(), NewPalette(&Look{}, termenv.TrueColor)} {
			lines := strings.Split(g.Render(p), "\n")
			if len(lines) != h {
				t.Fatalf("seed %d: %d lines, want %d", seed, len(lines), h)
			}
			for _, line := range lines {
				if got := ansi.StringWidth(line); got != w {
					t.Fatalf("seed %d: %q is %d columns wide, want %d", seed, line, got, w)
				}
			}
		}
	}
}

func TestEscapeCodesOnlyWhereTheStyleChanges(t *testing.T) {
	look := &Look{Specs: []Spec{{}, {Bold: true}, {Fg: Color{Hex: "#ff0000", ANSI: 9}}}}
	g := New(6, 1)
	c := g.Canvas()
	c.Text(0, 0, 1, "ab")
	c.Text(2, 0, 2, "cd")
	for _, tt := range []struct {
		profile termenv.Profile
		want    string
	}{
		{termenv.TrueColor, "\x1b[0;1mab\x1b[0;38;2;255;0;0mcd  \x1b[0m"},
		{termenv.ANSI256, "\x1b[0;1mab\x1b[0;38;5;196mcd  \x1b[0m"},
		{termenv.ANSI, "\x1b[0;1mab\x1b[0;91mcd  \x1b[0m"},
		{termenv.Ascii, "\x1b[0;1mab\x1b[0mcd  "},
	} {
		if got := g.Render(NewPalette(look, tt.profile)); got != tt.want {
			t.Errorf("profile %v: got %q, want %q", tt.profile, got, tt.want)
		}
	}
	if got := text(g); got != "abcd  " {
		t.Errorf("plain: got %q", got)
	}
}

func TestABlankHasItsOwnStyleOnlyWhereThatCanBeSeen(t *testing.T) {
	g := New(5, 1)
	g.Canvas().Text(0, 0, 1, "a")
	g.Canvas().Text(2, 0, 1, " b")
	g.Canvas().Text(4, 0, 0, "c")
	red := Color{Hex: "#ff0000", ANSI: 1}
	for spec, want := range map[Spec]string{
		{Fg: red, Faint: true}: "[0;2;31ma  b[0mc",
		{Bg: red}:              "[0;41ma[0m [0;41m b[0mc",
		{Underline: true}:      "[0;4ma[0m [0;4m b[0mc",
		{Invert: true}:         "[0;7ma[0m [0;7m b[0mc",
	} {
		got := g.Render(NewPalette(&Look{Specs: []Spec{1: spec}}, termenv.ANSI))
		if got != strings.ReplaceAll(want, "[", "\x1b[") {
			t.Errorf("%+v: got %q, want %q", spec, got, want)
		}
	}
}

func TestSelectionIsVisibleWithoutColour(t *testing.T) {
	g := New(3, 1)
	g.Canvas().Text(0, 0, 0, "abc")
	g.Canvas().Select()
	if got := g.Render(NewPalette(&Look{}, termenv.Ascii)); !strings.Contains(got, "\x1b[0;7mabc") {
		t.Errorf("got %q", got)
	}
}

func TestACanvasHasNoNegativeSize(t *testing.T) {
	if c := New(4, 4).Canvas().Sub(Rect{W: -1, H: -1}); c.W() != 0 || c.H() != 0 {
		t.Errorf("the size is %dx%d", c.W(), c.H())
	}
}
