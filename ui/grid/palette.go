package grid

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/termenv"
)

// Color is a colour for every kind of terminal. The zero Color is the terminal's default.
type Color struct {
	Hex  string // for terminals with true colour: "#56b4e9"
	ANSI int    // for terminals with 16 colours: 0..15
	// Xterm is for terminals with 256 colours. 0 means the colour nearest to Hex.
	Xterm int
}

// NoANSI is the Color.ANSI of a colour that a terminal with 16 colours lacks.
const NoANSI = -1

// Spec says what a style looks like.
type Spec struct {
	Fg, Bg                         Color
	Bold, Faint, Underline, Invert bool
	// Line replaces Fg for lines, dots and blocks, which need less contrast than words. Selected replaces it for words on
	// the background of a selection. Both can be zero.
	Line, Selected Color
}

// Look says what all styles look like. It must not change after its first use.
type Look struct {
	// Paper and Ink are the background and the text colour of pictures. A terminal uses its
	// own.
	Paper, Ink string
	// Selection is the background of highlighted cells whose style has none. If it is the
	// zero Color, highlighted cells are inverted.
	Selection Color
	// Specs has the Spec of each Style. Styles without one look like normal text.
	Specs []Spec
}

// spec returns the spec of a style, which may be highlighted. ofLine is set for a sign that is no part of a word.
func (l *Look) spec(s Style, ofLine bool) Spec {
	var spec Spec
	if i := int(s &^ Highlight); i < len(l.Specs) {
		spec = l.Specs[i]
	}
	if ofLine {
		spec.Fg, spec.Underline = cmp.Or(spec.Line, spec.Fg), spec.Underline && spec.Invert // a line below a line is clutter
		spec.Selected = cmp.Or(spec.Fg, spec.Selected)                                      // the edge of a tile keeps the colour of its fill
	}
	switch {
	case s&Highlight == 0: // not highlighted
	case l.Selection == (Color{}):
		spec.Invert = !spec.Invert
	case spec.Invert: // a background would only change the colour of the letters
		spec.Underline = true
	case spec.Bg == (Color{}):
		spec.Fg, spec.Bg = cmp.Or(spec.Selected, spec.Fg), l.Selection
	}
	return spec
}

// IsLine reports whether a sign is a line, a block or a dot.
func IsLine(r rune) bool { return r >= '─' && r <= '▟' || r == '·' }

// Palette has the escape codes of all styles for one terminal.
type Palette struct {
	codes [256]string
	// lineCodes has the codes for lines, "" if a style has the same one for them.
	lineCodes [256]string
	// marksBlank is set for the styles that can be seen on a blank.
	marksBlank [256]bool
}

// Plain returns a palette that writes no escape codes.
func Plain() *Palette { return &Palette{} }

// NewPalette returns the escape codes for a look on a terminal with that colour profile.
func NewPalette(look *Look, profile termenv.Profile) *Palette {
	p := &Palette{}
	for s := range p.codes {
		spec := look.spec(Style(s), false)
		p.codes[s] = escape(spec, profile)
		if line := look.spec(Style(s), true); line.Fg != spec.Fg || line.Underline != spec.Underline {
			p.lineCodes[s] = escape(line, profile)
		}
		p.marksBlank[s] = spec.Bg != Color{} || spec.Underline || spec.Invert
	}
	return p
}

// escape returns the code that resets the terminal's style and then sets the spec.
func escape(s Spec, profile termenv.Profile) string {
	if profile == termenv.ANSI && s.fadesIfBold() {
		s.Bold = false
	}
	codes := []string{"0"}
	for _, a := range []struct {
		on   bool
		code string
	}{{s.Bold, "1"}, {s.Faint, "2"}, {s.Underline, "4"}, {s.Invert, "7"}} {
		if a.on {
			codes = append(codes, a.code)
		}
	}
	for i, color := range []Color{s.Fg, s.Bg} {
		if code := color.sequence(profile, i == 1); code != "" {
			codes = append(codes, code)
		}
	}
	return "\x1b[" + strings.Join(codes, ";") + "m"
}

// fadesIfBold reports whether bold text can lose its contrast with 16 colours. xterm and PuTTY draw it in the bright form
// of its colour, so that black becomes grey.
func (s Spec) fadesIfBold() bool {
	const firstBright = 8
	return s.Invert || s.Fg.Hex != "" && s.Fg.ANSI < firstBright
}

// code returns the escape code for a cell.
func (p *Palette) code(c cell) string {
	if code := p.lineCodes[c.style]; code != "" && IsLine(c.r) {
		return code
	}
	return p.codes[c.style]
}

// sequence returns the part of an escape code that sets the colour, "" for the default colour.
func (c Color) sequence(profile termenv.Profile, background bool) string {
	switch {
	case c.Hex == "", profile == termenv.Ascii, profile == termenv.ANSI && c.ANSI == NoANSI:
		return ""
	case profile == termenv.ANSI:
		return termenv.ANSIColor(c.ANSI).Sequence(background)
	case profile == termenv.ANSI256 && c.Xterm != 0:
		return termenv.ANSI256Color(c.Xterm).Sequence(background)
	}
	return profile.Color(c.Hex).Sequence(background)
}

// bytesPerCell is an estimate for a screen full of lines: each of their runes has three bytes.
const bytesPerCell = 3

// Render returns the grid as lines of text. Each line is as wide as the grid. It has escape
// codes only where the style changes.
func (g *Grid) Render(p *Palette) string {
	var b strings.Builder
	b.Grow(g.w*g.h*bytesPerCell + 1024)
	row := make([]byte, 0, 2048)
	for y := range g.h {
		if y > 0 {
			b.WriteByte('\n')
		}
		row = g.appendRow(row[:0], y, p)
		b.Write(row)
	}
	return b.String()
}

// appendRow appends one row to b. Several styles can have the same escape code. So appendRow compares the
// codes, and writes a code only if it differs from the last one. A blank keeps the style before it if nobody
// can see that, because each change of style takes time in the terminal.
func (g *Grid) appendRow(b []byte, y int, p *Palette) []byte {
	reset := p.codes[0]
	style, now := Style(0), reset
	for x, c := range g.cells[y*g.w : (y+1)*g.w] {
		mayDiffer := c.style != style || p.lineCodes[style] != ""
		if mayDiffer && (c.r != ' ' || p.marksBlank[style] || p.marksBlank[c.style]) {
			style = c.style
			if code := p.code(c); code != now {
				b = append(b, code...)
				now = code
			}
		}
		switch {
		case c.r >= firstEmoji: // and all clusters
			b = append(b, placed(g.sign(c), x, reset == "")...)
		case c.r >= utf8.RuneSelf:
			b = utf8.AppendRune(b, c.r)
		case c.r != 0:
			b = append(b, byte(c.r))
		}
	}
	if now != reset {
		b = append(b, reset...)
	}
	return b
}

// firstEmoji begins the blocks to which Unicode adds wide signs. A terminal with older tables gives the new ones one cell.
const firstEmoji = '\U0001F000'

// placed returns a sign with what keeps the rest of its row in place. Terminals do not agree on the width of
// some signs. So the cells of such a sign are cleared first, and the cursor is moved behind them at the end.
// x is the column of the sign. plain is set if the text must have no escape codes.
//
// Bubble Tea and others measure lines with ansi.StringWidth. Blanks make up for what is missing there.
func placed(sign string, x int, plain bool) string {
	_, width := First(sign)
	measured := ansi.StringWidth(sign)
	blanks := strings.Repeat(" ", width-measured)
	switch {
	case plain:
		return sign + blanks
	case measured == ansi.StringWidthWc(sign) && sign < string(firstEmoji):
		return sign
	}
	begin, end := ansi.CursorHorizontalAbsolute(x+1), ansi.CursorHorizontalAbsolute(x+width+1)
	return blanks + begin + ansi.EraseCharacter(width) + sign + end
}
