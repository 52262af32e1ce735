// Package terminput reads the input of a terminal for Bubble Tea, and asks the terminal how it draws.
//
// Bubble Tea 1 takes the end of a read for the end of a key, so it turns the rest of a cut mouse report into key presses.
// It does the same with a terminal's replies. A reader gives it one whole sequence in each read, and sends everything else
// to the program as a message.
//
// The input of the local screen and of each guest passes here. No frame waits for a reply: the replies correct the
// display.Display that all screens of a user share. The console of Windows and the page deliver whole events, and are
// asked nothing.
package terminput

import (
	"io"
	"sync"

	tea "github.com/charmbracelet/bubbletea"
)

// Options say where the messages of a reader go.
type Options struct {
	// Send is the program's method Send.
	Send func(tea.Msg)
	// MaxPastedBytes limits a pasted text.
	MaxPastedBytes int
}

// LongPaste is the message that replaces a pasted text above the limit.
type LongPaste struct{ MaxBytes int }

// reader is the input of a program. It keeps no bytes between two reads, because Bubble Tea reads a file only after the
// system has reported new input.
type reader struct {
	// mu is needed after ctrl-z, when Bubble Tea can begin a read before the last one has ended.
	mu sync.Mutex
	scanner
	// text has the characters that are not sent yet. Those that arrive together make one message, and so one frame.
	text []rune
}

// maxText is the largest number of typed characters in one message.
const maxText = 256

func newReader(from source, o Options) *reader {
	return &reader{scanner: scanner{from: from, Options: o}}
}

// Read returns one key or mouse report. It returns 0 and no error if it has only sent messages. p needs room for 256 bytes.
func (r *reader) Read(p []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.sendText()
	for wait := forever; ; wait = 0 {
		first, ok := r.peek(wait)
		if !ok {
			return 0, r.err
		}
		if isControl(first) || len(r.text) == maxText {
			r.sendText()
		}
		switch t := r.scan(); {
		case t.sequence != nil:
			return copy(p, t.sequence), nil
		case t.character != 0:
			r.text = append(r.text, t.character)
		}
	}
}

func (r *reader) sendText() {
	if r.text != nil {
		r.Send(tea.KeyMsg{Type: tea.KeyRunes, Runes: r.text})
		r.text = nil
	}
}

// Forward passes the input of a connection to a program that reads a pipe, until one of them ends. A read of the connection
// can stay blocked until the caller closes it.
func Forward(to *io.PipeWriter, from io.Reader, o Options) {
	done := make(chan struct{})
	defer close(done)
	r, sequence := newReader(newStream(from, done), o), make([]byte, 256)
	for {
		n, err := r.Read(sequence)
		if err != nil {
			return
		}
		// The empty write waits for the program's next read, so that no message overtakes the sequence.
		for _, part := range [][]byte{sequence[:n], nil} {
			if _, err := to.Write(part); err != nil {
				return
			}
		}
	}
}
