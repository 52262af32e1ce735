package terminput

import (
	"image/color"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
)

// sample has one sign of each kind that the screen draws. Without UTF-8, some of their bytes are control characters. None
// of them begins a string, as one of ★ does. ◉ ends the protected area that ▰ begins.
const sample = "·─▰◉⠤✓"

const (
	// AskBackground makes a terminal send a Background.
	AskBackground = ansi.RequestBackgroundColor
	// AskWidths makes a terminal send Widths. The screen must be empty. The sample is in row 2, because a position in row 1
	// looks like F3 with a modifier.
	AskWidths = "\x1b[2;1H" + sample + "\x1b[6n" + ansi.EraseEntireLine + ansi.CursorHomePosition
)

// Background is the message about the terminal's background.
type Background struct{ IsLight bool }

// Widths is the message about the terminal's signs. AreWrong is set if they do not fill one cell each, because the terminal
// draws ambiguous signs wide or lacks UTF-8. LacksUTF8 is set if the reason is the second one.
type Widths struct{ AreWrong, LacksUTF8 bool }

// latin1Cells is the number of the sample's bytes that Latin-1 prints. Only two of its signs are ambiguous, so wide signs
// fill fewer cells.
const latin1Cells = 10

var (
	positionReply   = regexp.MustCompile(`^\x1b\[2;(\d+)R$`)
	backgroundReply = regexp.MustCompile(`^\x1b\]11;(rgba?:[[:xdigit:]/]+|#[[:xdigit:]]+)$`)
)

// parseReply returns the message for a sequence, nil if it answers no question. A string must not have its terminator.
func parseReply(sequence []byte) tea.Msg {
	if found := positionReply.FindSubmatch(sequence); found != nil {
		column, _ := strconv.Atoi(string(found[1])) // the largest int if it is too long
		return judgeWidths(column - 1)
	}
	if found := backgroundReply.FindSubmatch(sequence); found != nil {
		if c := parseColour(string(found[1])); c != nil {
			return Background{IsLight: color.GrayModel.Convert(c).(color.Gray).Y >= 0x80}
		}
	}
	return nil
}

// judgeWidths returns what follows from the number of cells that the sample has filled. Other character sets than Latin-1
// print almost all of its bytes.
func judgeWidths(cells int) Widths {
	signs := utf8.RuneCountInString(sample)
	return Widths{AreWrong: cells != signs, LacksUTF8: cells == latin1Cells || cells > 2*signs}
}

// parseColour returns a colour in the syntax of X11, nil for a wrong one. A part of "rgb:" has one to four digits, and is a
// fraction of the largest such number. ansi.XParseColor does not scale it.
func parseColour(text string) color.Color {
	model, list, hasParts := strings.Cut(text, ":")
	if !hasParts {
		return ansi.XParseColor(text)
	}
	var parts []uint16
	for digits := range strings.SplitSeq(list, "/") {
		value, err := strconv.ParseUint(digits, 16, 16)
		if err != nil || len(digits) > 4 {
			return nil
		}
		largest := uint64(1)<<(4*len(digits)) - 1
		parts = append(parts, uint16(value*0xffff/largest))
	}
	if len(parts) != len(model) { // rgb or rgba
		return nil
	}
	return color.RGBA64{R: parts[0], G: parts[1], B: parts[2], A: 0xffff}
}
