package terminput

import (
	"image/color"
	"regexp"
	"strconv"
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
// draws ambiguous signs wide or lacks UTF-8.
type Widths struct{ AreWrong bool }

var (
	positionReply   = regexp.MustCompile(`^\x1b\[2;(\d+)R$`)
	backgroundReply = regexp.MustCompile(`^\x1b\]11;(rgba?:[[:xdigit:]/]+|#[[:xdigit:]]+)$`)
)

// parseReply returns the message for a sequence, nil if it answers no question. A string must not have its terminator.
func parseReply(sequence []byte) tea.Msg {
	if found := positionReply.FindSubmatch(sequence); found != nil {
		return Widths{AreWrong: string(found[1]) != strconv.Itoa(1+utf8.RuneCountInString(sample))}
	}
	if found := backgroundReply.FindSubmatch(sequence); found != nil {
		if c := ansi.XParseColor(string(found[1])); c != nil {
			return Background{IsLight: color.GrayModel.Convert(c).(color.Gray).Y >= 0x80}
		}
	}
	return nil
}
