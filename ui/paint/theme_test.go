package paint

import (
	"testing"

	"github.com/muesli/termenv"

	"raftviz/ui/grid"
)

// looks returns the looks of all themes on both backgrounds, by a name for failure messages.
func looks() map[string]*grid.Look {
	all := map[string]*grid.Look{}
	for _, t := range Themes {
		all[t.Name+" on dark"], all[t.Name+" on light"] = t.Look(true), t.Look(false)
	}
	return all
}

// colourful returns the looks that have colours.
func colourful() map[string]*grid.Look {
	all := looks()
	delete(all, NoColor+" on dark")
	delete(all, NoColor+" on light")
	return all
}

func TestNamedFindsEveryTheme(t *testing.T) {
	for _, name := range ThemeNames() {
		if found, ok := Named(name); !ok || found.Name != name || found.About == "" {
			t.Errorf("%s: found %q, %v", name, found.Name, ok)
		}
	}
	if _, ok := Named("pink"); ok {
		t.Error("Named finds a theme pink, which does not exist")
	}
	if got := Allowed().String(); got != "auto, dark, light, okabe-ito or plain" {
		t.Errorf("the allowed themes are %q", got)
	}
}

func TestAutoFollowsTheBackground(t *testing.T) {
	auto, _ := Named(Auto)
	if auto.Look(true) != Dark || auto.Look(false) != Light {
		t.Error("auto is not dark on a dark background and light on a light one")
	}
}

func TestThemesHaveTheSameStyles(t *testing.T) {
	_, last := TermTile(0)
	want := int(last) + 1
	for name, look := range looks() {
		if len(look.Specs) != want || want > int(grid.Highlight) {
			t.Errorf("%s has %d styles, want %d; at most %d are possible", name, len(look.Specs), want, grid.Highlight)
		}
	}
}

func TestNeighbouringTermsLookDifferent(t *testing.T) {
	for name, look := range colourful() {
		for term := uint64(1); term < 3*termColors; term++ {
			a, b := look.Specs[Term(term)].Fg, look.Specs[Term(term+1)].Fg
			if a.Hex == b.Hex || a.ANSI == b.ANSI || termenv.ANSI256.Color(a.Hex) == termenv.ANSI256.Color(b.Hex) {
				t.Errorf("%s: terms %d and %d look the same", name, term, term+1)
			}
			if filled := look.Specs[TermFilled(term)]; filled.Bg != a {
				t.Errorf("%s: the tiles of term %d do not have the colour of its text", name, term)
			}
		}
	}
}

func TestTermZeroHasNoColour(t *testing.T) {
	if Term(0) != Dim || TermFilled(0) != Dim {
		t.Error("term 0 has a colour of its own")
	}
}

// TestPlainHasNoColours also checks that important styles differ by their attributes.
func TestPlainHasNoColours(t *testing.T) {
	look := dark.plain()
	for s, spec := range look.Specs {
		if spec.Fg != (grid.Color{}) || spec.Bg != (grid.Color{}) {
			t.Errorf("style %d has a colour", s)
		}
	}
	if look.Selection != (grid.Color{}) {
		t.Error("the selection has a colour")
	}
	for _, s := range []grid.Style{Dim, Faint, Strong, Warn, Bad, Cursor, TermFilled(2)} {
		if look.Specs[s] == look.Specs[Text] {
			t.Errorf("style %d looks like normal text", s)
		}
	}
	for term := uint64(1); term < 3*termColors; term++ {
		if look.Specs[Term(term)] == look.Specs[TermFilled(term)] {
			t.Errorf("term %d: committed entries look like entries that are not committed", term)
		}
		if look.Specs[TermFilled(term)] == look.Specs[TermFilled(term+1)] {
			t.Errorf("the tiles of terms %d and %d look the same", term, term+1)
		}
	}
}
