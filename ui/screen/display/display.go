// Package display has what is known about a user's terminal, and chooses its colours and signs.
package display

import (
	"regexp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/termenv"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/terminput"
)

// Display describes a terminal. It begins as a guess from the environment, which the terminal's replies correct.
type Display struct {
	// Name is the value of TERM.
	Name    string
	Colours termenv.Profile
	Light   bool
	// Replies is set once the terminal has replied to a question, and KnowsBackground once it has told its background.
	Replies, KnowsBackground bool
	// Misdraws is set if its signs do not fill one cell each, and LacksUTF8 if it draws each byte as a character.
	Misdraws, LacksUTF8 bool
}

// Learn notes a reply of the terminal. It reports false for other messages.
func (d *Display) Learn(msg any) bool {
	switch msg := msg.(type) {
	case terminput.Background:
		d.Light, d.KnowsBackground = msg.IsLight, true
	case terminput.Widths:
		d.Misdraws, d.LacksUTF8 = msg.AreWrong, msg.LacksUTF8
	default:
		return false
	}
	d.Replies = true
	return true
}

// CutsRows reports whether Bubble Tea counts two cells for a sign, because RUNEWIDTH_EASTASIAN is set.
func CutsRows() bool { return ansi.StringWidth("─") != 1 }

// NeedsASCII reports whether other signs would break the screen, or are missing from its fonts.
func (d Display) NeedsASCII() bool { return d.Misdraws || CutsRows() || d.IsLinuxConsole() }

// IsLinuxConsole reports whether the terminal is the console of Linux, whose fonts lack many signs.
func (d Display) IsLinuxConsole() bool {
	return d.Name == "linux" || strings.HasPrefix(d.Name, "linux-")
}

// MaskNonASCII returns a text with a question mark in each cell of a character that is not ASCII. Without UTF-8, such a
// character would fill more cells, and its row would wrap.
func MaskNonASCII(text string) string {
	return nonASCII.ReplaceAllStringFunc(text, func(run string) string { return strings.Repeat("?", grid.Width(run)) })
}

var nonASCII = regexp.MustCompile(`[^[:ascii:]]+`)

// Palette returns the colours of a theme for the terminal.
func (d Display) Palette(theme string) *grid.Palette {
	if d.Colours == termenv.Ascii {
		theme = paint.NoColor
	}
	return grid.NewPalette(d.Look(theme), d.Colours)
}

// Look returns the look of a theme on the terminal's background. An unknown name stands for auto.
func (d Display) Look(theme string) *grid.Look {
	t, ok := paint.Named(theme)
	if !ok {
		t, _ = paint.Named(paint.Auto)
	}
	return t.Look(!d.Light)
}

// NeedsBackground reports whether the colours of a theme depend on the background.
func (d Display) NeedsBackground(theme string) bool {
	hasColours := d.Colours != termenv.Ascii && theme != paint.NoColor
	return hasColours && Display{}.Look(theme) != Display{Light: true}.Look(theme)
}

// GuessesDark reports whether a theme is dark only because the terminal has ignored the question for its background.
func (d Display) GuessesDark(theme string) bool {
	return d.Replies && !d.KnowsBackground && !d.Light && d.NeedsBackground(theme)
}

// colourFamilies has the terminals with at least 16 colours. termenv knows only some of their names.
var colourFamilies = []string{"screen", "tmux", "xterm", "rxvt", "putty", "linux"}

// Colours corrects the profile that termenv has detected for a terminal with these variables.
func Colours(detected termenv.Profile, getenv func(string) string) termenv.Profile {
	name := getenv("TERM")
	isKnown := slices.ContainsFunc(colourFamilies, func(family string) bool { return strings.HasPrefix(name, family) })
	isMono := strings.HasSuffix(name, "-m") || strings.HasSuffix(name, "-mono")
	isOff := getenv("NO_COLOR") != "" || getenv("CLICOLOR") == "0" || getenv("CI") != ""
	if detected == termenv.Ascii && isKnown && !isMono && !isOff {
		return termenv.ANSI
	}
	return detected
}
