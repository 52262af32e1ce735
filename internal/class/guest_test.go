package class

import (
	"bytes"
	"context"
	"io"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/termenv"

	"raftviz/cluster/grade"
	"raftviz/ui/screen"
)

func TestAGuestCanPasteWhatTheyCanHandIn(t *testing.T) {
	t.Parallel()
	script := strings.Repeat("note 67\n", grade.MaxBytes/8)
	const refusal = "the pasted text is too long; at most 64 KiB are allowed"
	for name, tt := range map[string]struct{ before, text, want string }{
		"the limit":     {"", script, "run 8192 pasted lines?"},
		"one byte more": {"", script + "x", refusal},
		"at the prompt": {":", script + "x", refusal},
		"not UTF-8":     {"", "\xb5\xb5\xb5\n" + script, refusal},
	} {
		t.Run(name, func(t *testing.T) {
			keys, keyboard := io.Pipe()
			defer keyboard.Close()
			seen := make(chan error, 1)
			report := sync.OnceFunc(func() { seen <- nil })
			paste := sync.OnceFunc(func() { // H closes the home screen
				go func() { _, _ = io.WriteString(keyboard, "H"+tt.before+"\x1b[200~"+tt.text+"\x1b[201~") }()
			})
			screen := writerFunc(func(text string) {
				switch text = ansi.Strip(text); {
				case strings.Contains(text, tt.want):
					report()
				case strings.Contains(text, "Explore a cluster"):
					paste()
				}
			})
			seat := newTestSeat(t, NewHall(1))
			go func() { _ = seat.Show(t.Context(), Terminal{Keys: keys, Screen: screen, Width: 80, Height: 24}) }()
			_ = received(t, seen)
		})
	}
}

// FuzzGuest sends a guest's terminal anything. The screens must not end, and must send no control sequence that the guest
// has typed.
func FuzzGuest(f *testing.F) {
	for _, keys := range []string{
		"\r", "\x1b:put \x1b]0;title\x07 1\r", ":save /tmp/x\r", ":open /etc\r", ":walk /etc/passwd\r", "H\r\r   1 ", "\x1a\x03q", "\x1b[200~put x 1\nput y 2\x1b[201~\r\r",
		":put x \"\\x1b]52;c;eA==\\x07\"\r", "\x1b[<0;10;10M\x1b[<0;10;10m", ":cluster nodes=9\r:run 100\r", "\xff\xfe\x00", ":walk 3\r ",
	} {
		f.Add([]byte(keys))
	}
	before, _ := os.ReadDir(".")
	h := NewHall(1)
	f.Fuzz(func(t *testing.T, keys []byte) {
		var output bytes.Buffer
		terminal := Terminal{Keys: bytes.NewReader(keys), Screen: &output, Width: 80, Height: 24, Colours: termenv.ANSI256}
		s, err := h.NewSeat(GuestKey{}, screen.Appearance{}, terminal, Return{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if err := s.Show(context.Background(), terminal); err != nil {
			t.Fatal(err)
		}
		select {
		case <-s.Ended():
			t.Fatal("the screens have ended", s.err)
		default:
		}
		if out := output.String(); strings.Contains(out, "\x1b]0;") || strings.Contains(out, "\x1b]2;") {
			t.Errorf("the guest has changed the title of the terminal: %q", out)
		}
		if after, _ := os.ReadDir("."); len(after) != len(before) {
			t.Error("the guest has written a file")
		}
	})
}

func TestTheHomeScreenOffersAGuestNoPresentation(t *testing.T) {
	student := join(t, NewHall(1))
	student.Shows("lessons, with questions and tasks")
	student.Lacks("to present")
}
