package terminput

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
)

const (
	// escapeWait is the silence after which ESC is the key esc. A guest's next frame can take another 33 ms.
	escapeWait = 15 * time.Millisecond
	// cutWait is the silence after which the first bytes of a sequence are keys. A slow link can pause for a second.
	cutWait = 1200 * time.Millisecond
	// restWait is the silence that ends an unfinished sequence or pasted text.
	restWait = 2 * time.Second
	// maxSequence limits a sequence in bytes. A longer one is read to its end, and dropped.
	maxSequence = 64
)

// scanner finds the ends of sequences. It sends the messages that Bubble Tea cannot decode from a single read.
type scanner struct {
	Options
	from source
	// err has ended the input.
	err error
	// ahead has the bytes that were read and not taken.
	ahead []byte
	// escSentAt is when an ESC was sent as the key esc. It is zero if other input has followed.
	escSentAt time.Time
}

// token is a typed character, or a sequence that Bubble Tea decodes. It is zero for input that was sent or dropped.
type token struct {
	character rune
	sequence  []byte
}

// isControl reports whether a byte is no text for Bubble Tea, which has a key of its own for the space.
func isControl(b byte) bool { return b <= ' ' || b == ansi.DEL }

// peek returns the next byte without taking it. ok is false if none arrives in time.
func (s *scanner) peek(wait time.Duration) (b byte, ok bool) {
	if len(s.ahead) == 0 && s.err == nil {
		switch b, err := s.from.next(wait); {
		case err == nil:
			s.ahead = append(s.ahead, b)
		case !errors.Is(err, errSilent):
			s.err = err
		}
	}
	if len(s.ahead) == 0 {
		return 0, false
	}
	return s.ahead[0], true
}

// take takes the byte that peek has returned.
func (s *scanner) take() byte {
	b := s.ahead[0]
	s.ahead = slices.Delete(s.ahead, 0, 1)
	return b
}

// nextIs reports whether a byte from first to last arrives in time.
func (s *scanner) nextIs(first, last byte, wait time.Duration) bool {
	b, ok := s.peek(wait)
	return ok && first <= b && b <= last
}

// scan reads the token whose first byte peek has returned.
func (s *scanner) scan() token {
	isLateRest := s.followsEsc() && s.beginsLateRest()
	s.escSentAt = time.Time{}
	if isLateRest {
		return token{sequence: s.scanEscape()}
	}
	first := s.take()
	switch {
	case first == ansi.ESC:
		return token{sequence: s.scanEscape()}
	case isControl(first):
		return token{sequence: []byte{first}}
	}
	return token{character: s.scanCharacter(first)}
}

// scanCharacter reads the rest of a character. It returns 0 if that is not UTF-8.
func (s *scanner) scanCharacter(first byte) rune {
	encoded := []byte{first}
	for !utf8.FullRune(encoded) && s.nextIs(0x80, 0xbf, restWait) {
		encoded = append(encoded, s.take())
	}
	if r, _ := utf8.DecodeRune(encoded); r != utf8.RuneError {
		return r
	}
	return 0
}

// scanEscape reads what follows an ESC.
func (s *scanner) scanEscape() []byte {
	second, ok := s.peek(escapeWait)
	for ; ok && second == ansi.ESC; second, ok = s.peek(escapeWait) {
		s.take()
		if s.nextIs('[', '[', escapeWait) {
			s.take()
			return s.scanAfterTwoEscapes()
		}
		s.Send(tea.KeyMsg{Type: tea.KeyEsc})
	}
	if !ok {
		s.Send(tea.KeyMsg{Type: tea.KeyEsc})
		s.escSentAt = time.Now()
		return nil
	}
	s.take()
	switch {
	case isControl(second):
		return []byte{ansi.ESC, second}
	case second == '[' && s.nextIs(' ', '~', cutWait):
		return s.dispatch(s.scanCSI())
	case second == 'O' && s.nextIs('@', '~', cutWait):
		return decodeSS3(s.take())
	case s.beginsString(second):
		return s.scanString(second)
	}
	if r := s.scanCharacter(second); r != 0 {
		s.Send(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: true})
	}
	return nil
}

// scanAfterTwoEscapes reads a CSI sequence with another ESC before it. That is alt for an arrow of PuTTY or urxvt, and else
// the key esc.
func (s *scanner) scanAfterTwoEscapes() []byte {
	if s.nextIs('A', 'D', cutWait) {
		return []byte{ansi.ESC, ansi.ESC, '[', s.take()}
	}
	s.Send(tea.KeyMsg{Type: tea.KeyEsc})
	return s.dispatch(s.scanCSI())
}

// decodeSS3 returns the sequence that Bubble Tea knows for ESC O and a final byte, nil for none.
func decodeSS3(final byte) []byte {
	switch final {
	case 'A', 'B', 'C', 'D', 'F', 'H':
		return []byte{ansi.ESC, '[', final}
	case 'P', 'Q', 'R', 'S':
		return []byte{ansi.ESC, 'O', final}
	}
	return nil
}

// extraBytes has the number of bytes after the final one, for an X10 mouse report and a function key of the Linux console.
var extraBytes = map[string]int{"\x1b[M": 3, "\x1b[[": 1}

// scanCSI reads what follows ESC [. It returns the whole sequence, or nil if that is broken or too long.
func (s *scanner) scanCSI() []byte {
	sequence := []byte{ansi.ESC, '['}
	for state := ansi.PrefixState; state != ansi.NormalState; {
		if !s.nextIs(' ', '~', restWait) {
			return nil
		}
		b, used := s.take(), 0
		sequence = append(sequence[:min(len(sequence), maxSequence)], b)
		if isShiftOfRxvt := b == '$' && len(sequence) == len("\x1b[7$"); isShiftOfRxvt {
			return keepIf(sequence[2] == '7' || sequence[2] == '8', sequence) // Bubble Tea knows only home and end
		}
		if _, _, used, state = ansi.DecodeSequence(sequence[len(sequence)-1:], state, nil); used == 0 {
			return nil
		}
	}
	for range extraBytes[string(sequence)] {
		if _, ok := s.peek(restWait); !ok {
			return nil
		}
		sequence = append(sequence, s.take())
	}
	return keepIf(len(sequence) <= maxSequence, sequence)
}

func keepIf(ok bool, sequence []byte) []byte {
	if ok {
		return sequence
	}
	return nil
}

// dispatch handles a reply or the beginning of a pasted text. It returns any other sequence.
func (s *scanner) dispatch(sequence []byte) []byte {
	switch reply := parseReply(sequence); {
	case reply != nil:
		s.Send(reply)
	case string(sequence) == ansi.BracketedPasteStart:
		s.scanPaste()
	default:
		return sequence
	}
	return nil
}

// beginsString reports whether ESC and this byte begin an OSC, DCS, SOS, PM or APC string, and are no key with alt.
func (s *scanner) beginsString(second byte) bool {
	if second == ']' {
		return s.nextIs('0', '9', cutWait)
	}
	return strings.IndexByte("PX^_", second) >= 0 && s.nextIs(' ', '~', escapeWait)
}

// scanString reads a string, and sends it if it is a reply. Any control character ends it, so that ctrl-c always works. If
// a CSI sequence interrupts it, scanString returns that.
func (s *scanner) scanString(kind byte) []byte {
	text := []byte{ansi.ESC, kind}
	for s.nextIs(' ', 0xff, restWait) {
		text = append(text[:min(len(text), maxSequence)], s.take())
	}
	if isTerminator := s.nextIs(ansi.BEL, ansi.BEL, 0) || s.nextIs(ansi.ESC, ansi.ESC, 0); !isTerminator {
		return nil
	}
	if s.take() == ansi.ESC {
		if !s.nextIs('[', '\\', restWait) {
			return nil
		}
		if s.take() == '[' {
			return s.dispatch(s.scanCSI())
		}
	}
	s.dispatch(text)
	return nil
}

// scanPaste reads a pasted text, and sends it. If its end does not come, it sends what has arrived.
func (s *scanner) scanPaste() {
	end := []byte(ansi.BracketedPasteEnd)
	var text []byte
	isTooLong := false
	for !bytes.HasSuffix(text, end) && s.nextIs(0, 0xff, restWait) {
		if len(text) >= s.MaxPastedBytes+len(end) {
			if !isTooLong {
				s.Send(LongPaste{s.MaxPastedBytes})
			}
			isTooLong, text = true, append(text[:0], text[len(text)-len(end):]...)
		}
		text = append(text, s.take())
	}
	if !isTooLong {
		valid := bytes.ToValidUTF8(bytes.TrimSuffix(text, end), nil)
		s.Send(tea.KeyMsg{Type: tea.KeyRunes, Runes: bytes.Runes(valid), Paste: true})
	}
}
