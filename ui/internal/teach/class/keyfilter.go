package class

import (
	"bytes"
	"io"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/grade"
)

// keyFilter reads what the terminal of a guest sends, and removes what is no key. Terminals answer questions with
// strings such as an OSC sequence, and Bubble Tea would take their text for keys. It would also keep a pasted text
// without an end in memory.
type keyFilter struct {
	from io.Reader
	// pasted is the number of bytes since the beginning of a pasted text, -1 outside of one.
	pasted int
	// held is the beginning of a mark whose end was not read yet.
	held []byte
}

// maxPasted is the maximum length of a pasted text in bytes. A student can paste each script that they can hand in.
const maxPasted = grade.MaxBytes

// cutMark replaces the rest of a longer text, so that the screen refuses the text. It is the control character CAN.
const cutMark = 0x18

func newKeyFilter(from io.Reader) *keyFilter { return &keyFilter{from: from, pasted: -1} }

var (
	pasteBegins = []byte("\x1b[200~")
	pasteEnds   = []byte("\x1b[201~")
)

// Read reads keys. p must have room for a whole chunk, as in io.Copy.
func (f *keyFilter) Read(p []byte) (int, error) {
	held := copy(p, f.held)
	f.held = nil
	n, err := f.from.Read(p[held:])
	n += held
	kept := p[:0]
	for rest := p[:n]; len(rest) > 0; {
		size := 1
		switch {
		case err == nil && f.beginsMark(rest):
			f.held = bytes.Clone(rest)
			return len(kept), nil
		case f.pasted < 0 && bytes.HasPrefix(rest, pasteBegins):
			f.pasted, size = 0, len(pasteBegins)
		case f.pasted >= 0 && bytes.HasPrefix(rest, pasteEnds):
			f.pasted, size = -1, len(pasteEnds)
		case f.pasted == maxPasted:
			f.pasted++
			rest[0] = cutMark
		case f.pasted > maxPasted:
			rest = rest[1:]
			continue
		case f.pasted >= 0:
			f.pasted++
		default:
			if answer := answerLen(rest); answer > 0 {
				rest = rest[answer:]
				continue
			}
		}
		kept = append(kept, rest[:size]...)
		rest = rest[size:]
	}
	return len(kept), err
}

// beginsMark reports whether a text is the beginning of a mark of a pasted text. Outside of one, the text must be longer
// than what a user can type with one key.
func (f *keyFilter) beginsMark(text []byte) bool {
	if f.pasted >= 0 {
		return len(text) < len(pasteEnds) && bytes.HasPrefix(pasteEnds, text)
	}
	return len(text) > 2 && len(text) < len(pasteBegins) && bytes.HasPrefix(pasteBegins, text)
}

// answerLen returns the length of the answer of a terminal at the beginning of a text: an OSC, DCS, APC, PM or SOS
// string. It is 0 if there is none. A terminal sends its answer at once, so it has an end here.
func answerLen(text []byte) int {
	if len(text) < 2 || text[0] != '\x1b' || bytes.IndexByte([]byte("]P_^X"), text[1]) < 0 {
		return 0
	}
	for i := 2; i < len(text); i++ {
		switch {
		case text[i] == '\a':
			return i + 1
		case text[i] == '\x1b' && i+1 < len(text) && text[i+1] == '\\':
			return i + 2
		}
	}
	return 0
}

// isCut reports whether k is a pasted text that was too long for a keyFilter.
func isCut(k tea.KeyMsg) bool {
	return k.Paste && len(k.Runes) > 0 && k.Runes[len(k.Runes)-1] == cutMark
}
