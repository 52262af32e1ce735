package paint

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"testing"

	"github.com/muesli/termenv"

	"raftviz/ui/grid"
)

// The least contrast between text and its background (WCAG 2.2, 1.4.3), and between lines
// and their background (1.4.11).
const (
	textContrast = 4.5
	lineContrast = 3
)

// terminal says how a terminal draws colours.
type terminal struct {
	profile    termenv.Profile
	paper, ink string
	// sixteen has its first 16 colours.
	sixteen []string
}

// The default colours of two terminals that set TERM=xterm.
var sixteenOf = map[string][]string{
	"xterm": strings.Fields("#000000 #cd0000 #00cd00 #cdcd00 #0000ee #cd00cd #00cdcd #e5e5e5 #7f7f7f #ff0000 #00ff00 #ffff00 #5c5cff #ff00ff #00ffff #ffffff"),
	"PuTTY": strings.Fields("#000000 #bb0000 #00bb00 #bbbb00 #0000bb #bb00bb #00bbbb #bbbbbb #555555 #ff5555 #55ff55 #ffff55 #5555ff #ff55ff #55ffff #ffffff"),
}

// contrastOf draws a sign, and reads its colours from the escape codes.
func (tm terminal) contrastOf(t *testing.T, p *grid.Palette, s grid.Style, sign string) float64 {
	g := grid.New(1, 1)
	g.Canvas().Text(0, 0, s, sign)
	before, _, _ := strings.Cut(g.Render(p), sign)
	var codes []int
	for field := range strings.SplitSeq(strings.Trim(before, "\x1b[m"), ";") {
		n, _ := strconv.Atoi(field)
		codes = append(codes, n)
	}
	const fg, bg = 3, 4 // the first digit of their codes
	colours, brighter := map[int]string{fg: tm.ink, bg: tm.paper}, 0
	for ; len(codes) > 0; codes = codes[1:] {
		switch kind, n := codes[0]/10, codes[0]%10; {
		case codes[0] == 1:
			brighter = 8
		case n == 8 && codes[1] == 5:
			colours[kind], codes = termenv.ANSI256Color(codes[2]).String(), codes[2:]
		case n == 8:
			colours[kind], codes = fmt.Sprintf("#%02x%02x%02x", codes[2], codes[3], codes[4]), codes[4:]
		case kind == fg:
			colours[fg] = tm.sixteen[n+brighter]
		case kind == bg:
			colours[bg] = tm.sixteen[n]
		case kind > bg:
			colours[kind-6] = tm.sixteen[n+8]
		}
	}
	return contrast(parse(t, colours[fg]), parse(t, colours[bg]))
}

// checkWords checks the contrast of a letter in each style, also on a selection.
func (tm terminal) checkWords(t *testing.T, name string, look *grid.Look, want float64) {
	t.Helper()
	p := grid.NewPalette(look, tm.profile)
	for s := range grid.Style(len(look.Specs)) {
		for _, selected := range []grid.Style{0, grid.Highlight} {
			if got := tm.contrastOf(t, p, s|selected, "x"); got < want {
				t.Errorf("%s, %s on %s: style %d (selected: %v) has a contrast of %.2f, want %.1f", name, tm.profile.Name(), tm.paper, s, selected != 0, got, want)
			}
		}
	}
}

// papersFor returns usual backgrounds for a look: black or white, that of the pictures, and Ubuntu's purple.
func papersFor(look *grid.Look) []string {
	if look.Paper == dark.paper {
		return []string{"#000000", look.Paper, "#300a24"}
	}
	return []string{"#ffffff", look.Paper}
}

var richProfiles = []termenv.Profile{termenv.TrueColor, termenv.ANSI256}

func TestTextHasEnoughContrast(t *testing.T) {
	for name, look := range colourful() {
		for _, paper := range papersFor(look) {
			for _, profile := range richProfiles {
				terminal{profile: profile, paper: paper, ink: look.Ink}.checkWords(t, name, look, textContrast)
			}
		}
	}
}

func TestFaintLinesAreWeakerThanWords(t *testing.T) {
	for name, look := range colourful() {
		for _, profile := range richProfiles {
			got := terminal{paper: look.Paper, ink: look.Ink}.contrastOf(t, grid.NewPalette(look, profile), Faint, "─")
			if got < lineContrast || got >= textContrast {
				t.Errorf("%s, %s: a line has a contrast of %.2f", name, profile.Name(), got)
			}
		}
	}
}

func TestASelectedRowCanBeReadOnTheWrongBackground(t *testing.T) {
	for name, look := range colourful() {
		wrong := terminal{paper: look.Ink, ink: look.Paper, sixteen: sixteenOf["xterm"]}
		for _, profile := range append(richProfiles, termenv.ANSI) {
			for _, s := range []grid.Style{Text, Strong, Dim, Faint, Key, Command, Shaded} {
				if got := wrong.contrastOf(t, grid.NewPalette(look, profile), s|grid.Highlight, "x"); got < textContrast {
					t.Errorf("%s, %s: style %d has a contrast of %.2f", name, profile.Name(), s, got)
				}
			}
		}
	}
}

// Too few of the 16 colours have the contrast of text, so this test asks for that of lines.
func TestSixteenColoursCanBeRead(t *testing.T) {
	for name, look := range colourful() {
		for program, sixteen := range sixteenOf {
			terminal{termenv.ANSI, papersFor(look)[0], look.Ink, sixteen}.checkWords(t, name+" in "+program, look, lineContrast)
		}
	}
}

// TestFaintTextOfPicturesHasEnoughContrast looks at the theme without colours. Pictures draw
// its faint text with grid.FaintOpacity.
func TestFaintTextOfPicturesHasEnoughContrast(t *testing.T) {
	for _, look := range []*grid.Look{dark.plain(), light.plain()} {
		ink, paper := parse(t, look.Ink), parse(t, look.Paper)
		for i := range ink {
			ink[i] = paper[i] + (ink[i]-paper[i])*grid.FaintOpacity
		}
		if got := contrast(ink, paper); got < textContrast {
			t.Errorf("faint text on %s has a contrast of %.2f, want %.1f", look.Paper, got, textContrast)
		}
	}
}

// colourVisions has a matrix for each kind of colour vision. It turns a linear RGB colour into the
// colour that these people see. People with protanopia have no red cones, and people with deuteranopia
// have no green ones. Source: Machado, Oliveira and Fernandes, "A Physiologically-based Model for
// Simulation of Color Vision Deficiency" (2009), severity 1.
var colourVisions = map[string][3][3]float64{
	"protanopia":   {{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}},
	"deuteranopia": {{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}},
	"all cones":    {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}},
}

// minDistance is the least distance in CIELAB between two colours that people can distinguish quickly,
// even on a small tile. The smallest visible distance is 2.3.
const minDistance = 20

func TestColourBlindPeopleCanDistinguishTerms(t *testing.T) {
	for name, look := range map[string]*grid.Look{"on dark": okabeItoOnDark, "on light": okabeItoOnLight} {
		for who, sees := range colourVisions {
			for term := uint64(1); term <= termColors; term++ {
				a, b := parse(t, look.Specs[Term(term)].Fg.Hex), parse(t, look.Specs[Term(term+1)].Fg.Hex)
				if d := distance(seen(a, sees), seen(b, sees)); d < minDistance {
					t.Errorf("%s, %s: the colours of terms %d and %d have the distance %.1f, want at least %d", name, who, term, term+1, d, minDistance)
				}
			}
			good, bad := parse(t, look.Specs[Good].Fg.Hex), parse(t, look.Specs[Bad].Fg.Hex)
			if d := distance(seen(good, sees), seen(bad, sees)); d < minDistance {
				t.Errorf("%s, %s: the colours for good and bad have the distance %.1f, want at least %d", name, who, d, minDistance)
			}
		}
	}
}

// rgb is an sRGB colour. Its parts are between 0 and 1.
type rgb [3]float64

// parse returns the colour of a text like "#ff8000".
func parse(t *testing.T, hex string) (c rgb) {
	t.Helper()
	if len(hex) != 7 || hex[0] != '#' {
		t.Fatalf("%q is not a colour", hex)
	}
	digit := func(b byte) float64 {
		if b >= 'a' {
			return float64(b-'a') + 10
		}
		return float64(b - '0')
	}
	for i := range c {
		c[i] = (16*digit(hex[1+2*i]) + digit(hex[2+2*i])) / 255
	}
	return c
}

// linear removes the gamma of sRGB.
func (c rgb) linear() (l rgb) {
	for i, v := range c {
		l[i] = math.Pow((v+0.055)/1.055, 2.4)
		if v <= 0.04045 {
			l[i] = v / 12.92
		}
	}
	return l
}

// luminance returns the luminance of a linear colour, 0 for black and 1 for white.
func luminance(l rgb) float64 { return 0.2126*l[0] + 0.7152*l[1] + 0.0722*l[2] }

// contrast returns the contrast as WCAG defines it, 1..21.
func contrast(a, b rgb) float64 {
	x, y := luminance(a.linear())+0.05, luminance(b.linear())+0.05
	return max(x, y) / min(x, y)
}

// seen returns the linear colour that a person with the matrix m sees.
func seen(c rgb, m [3][3]float64) (s rgb) {
	l := c.linear()
	for i, row := range m {
		s[i] = min(max(row[0]*l[0]+row[1]*l[1]+row[2]*l[2], 0), 1)
	}
	return s
}

// distance returns the distance between two linear colours in CIELAB.
func distance(a, b rgb) float64 {
	p, q := lab(a), lab(b)
	return math.Sqrt(math.Pow(p[0]-q[0], 2) + math.Pow(p[1]-q[1], 2) + math.Pow(p[2]-q[2], 2))
}

// lab converts a linear colour to CIELAB.
func lab(l rgb) [3]float64 {
	root := func(v float64) float64 {
		if v > 0.008856 {
			return math.Cbrt(v)
		}
		return 7.787*v + 16.0/116
	}
	x := root((0.4124*l[0] + 0.3576*l[1] + 0.1805*l[2]) / 0.95047)
	y := root(luminance(l))
	z := root((0.0193*l[0] + 0.1192*l[1] + 0.9505*l[2]) / 1.08883)
	return [3]float64{116*y - 16, 500 * (x - y), 200 * (y - z)}
}

func TestNoTermHasAColourWithAnotherMeaning(t *testing.T) {
	for name, look := range colourful() {
		see := func(s grid.Style) rgb { return seen(parse(t, look.Specs[s].Fg.Hex), colourVisions["all cones"]) }
		for term := uint64(1); term <= termColors; term++ {
			if look.Specs[Term(term)].Fg.ANSI == look.Specs[Bad].Fg.ANSI {
				t.Errorf("%s: with 16 colours, term %d looks like a fault", name, term)
			}
			for _, other := range []grid.Style{Good, Warn, Bad, Candidate, Term(term + 1)} {
				if d := distance(see(Term(term)), see(other)); d < minDistance {
					t.Errorf("%s: term %d and the style %d have the distance %.1f", name, term, other, d)
				}
			}
		}
	}
}

func TestThePlainThemeUnderlinesWordsAndNoWall(t *testing.T) {
	for sign, want := range map[string]bool{"x": true, "═": false} {
		g := grid.New(1, 1)
		g.Canvas().Text(0, 0, Bad, sign)
		if got := g.Render(grid.NewPalette(dark.plain(), termenv.ANSI)); strings.Contains(got, ";4m") != want {
			t.Errorf("%s is drawn as %q", sign, got)
		}
	}
}

// Logs that diverge usually have terms that are one or two apart.
func TestCommittedEntriesOfCloseTermsLookDifferent(t *testing.T) {
	const least = 10
	for name, look := range map[string]*grid.Look{"dark": Dark, "light": Light} {
		for _, profile := range richProfiles {
			tint := func(term uint64) string {
				fill, _ := TermTile(term)
				c := look.Specs[fill].Bg
				if profile == termenv.ANSI256 && c.Xterm != 0 {
					return termenv.ANSI256Color(c.Xterm).String()
				}
				return termenv.ConvertToRGB(profile.Color(c.Hex)).Hex()
			}
			for _, terms := range [][2]uint64{{1, 2}, {1, 3}, {2, 3}, {2, 4}, {3, 4}, {3, 5}, {4, 5}, {5, 6}, {6, 7}} {
				if d := distance(parse(t, tint(terms[0])).linear(), parse(t, tint(terms[1])).linear()); d < least {
					t.Errorf("%s, %s: the terms %v have the distance %.1f", name, profile.Name(), terms, d)
				}
			}
		}
	}
}
