package class

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/termenv"

	"raftviz/cluster/grade"
	"raftviz/ui/screen"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/terminput"
)

// This file runs the program of a guest, and connects it to their terminal.

// Terminal is the terminal of a guest.
type Terminal struct {
	// Keys has the keys that the user presses. Screen gets the output.
	Keys   io.Reader
	Screen io.Writer
	// Width and Height are its size in cells.
	Width, Height int
	// Colours are the colours that it has.
	Colours termenv.Profile
	// Name is its value of TERM, "" if that is unknown.
	Name string
}

func (t Terminal) display() display.Display {
	return display.Display{Name: t.Name, Colours: t.Colours}
}

// Seat has the screens of one guest. They stay when the connection breaks, and the guest can come back.
type Seat struct {
	guest   *guest
	program *tea.Program
	// screens is the model of the program. Only its updates use it.
	screens *screen.Screens
	keys    *io.PipeWriter
	// writer saves the place. It is nil if the place is not saved.
	writer *writer
	// ended is closed when the program has ended. err is then why, nil after Close.
	ended chan struct{}
	err   error
}

// guestFrames is the number of frames per second. It is less than Bubble Tea's default, because many guests share the
// processor.
const guestFrames = 30

// Return says how a guest comes back.
type Return struct {
	// Command brings the guest back to their screens if the connection breaks.
	Command string
	// Older is set if somebody from the same address has other screens without a connection.
	Older bool
	// Place is the secret name under which a hall saves the guest's place: see Hall.Keep. With "", it is not saved.
	Place string
	// Gone is set if the guest has asked for a place that does not exist. Their screen says so.
	Gone bool
}

// GuestKey is the SSH key that a guest has proved. The zero value is no key.
type GuestKey struct {
	Fingerprint string
	// Name returns the name that the teacher gives the key now, "" for none. Any goroutine may call it.
	Name func() string
}

// NewSeat starts the screens of a guest, whose hand-ins belong to key unless that is zero. The guest begins with the
// presenter's lesson, or else with the home screen. The caller must call Close.
func (h *Hall) NewSeat(key GuestKey, a screen.Appearance, t Terminal, r Return) (_ *Seat, err error) {
	defer recoverAs(&err)
	g := newGuest(h, key, t, r)
	keys, typed := io.Pipe()
	s := &Seat{guest: g, keys: typed, ended: make(chan struct{})}
	m, err := s.beginAccount(a).Open()
	if err != nil {
		g.account.Close()
		return nil, err
	}
	s.screens = screen.NewScreens(m)
	h.enter(s)
	g.lacksName = !h.HasPlace(r.Place) && key.Fingerprint == "" && (h.Presented() || h.folder.Accepts())
	s.resumePlace()
	s.program = s.screens.Program(context.Background(), tea.WithInput(keys), tea.WithoutSignalHandler())
	go func() {
		defer close(s.ended)
		s.run()
		g.account.Close()
		s.saveLastState()
		h.leave(s)
		for _, m := range s.screens.All() {
			func() {
				defer recoverAs(&s.err) // after a panic, the screen can be in any state
				_ = m.Close()
			}()
		}
		_ = keys.Close()
	}()
	return s, nil
}

// run runs the program until it ends, and saves its changes meanwhile.
func (s *Seat) run() {
	ctx, stop := context.WithCancel(context.Background())
	var saving sync.WaitGroup
	defer saving.Wait()
	defer stop()
	saving.Go(func() { s.saveChanges(ctx) })
	_, err := s.program.Run()
	s.err = cmp.Or(s.screens.Err(), err)
}

// recoverAs turns a panic of the function that defers it into an error, so that the other guests can go on.
func recoverAs(err *error) {
	if r := recover(); r != nil {
		*err = cmp.Or(*err, fmt.Errorf("a bug: %v", r))
	}
}

// The sequences that prepare a terminal for the screen, and restore it.
const (
	showScreen = ansi.SetModeAltScreenSaveCursor + ansi.EraseEntireScreen + ansi.HideCursor + ansi.SetModeBracketedPaste +
		ansi.SetModeMouseButtonEvent + ansi.SetModeMouseExtSgr + terminput.AskBackground + terminput.AskWidths
	leaveScreen = unpinTopRow + ansi.ResetModeMouseExtSgr + ansi.ResetModeMouseButtonEvent + ansi.ResetModeBracketedPaste +
		ansi.ShowCursor + ansi.ResetModeAltScreenSaveCursor
)

// disconnected is the message that a guest has no terminal.
type disconnected struct{}

// restoreTime is how long Show waits for a terminal that reads nothing.
const restoreTime = 2 * time.Second

// Show shows the screens on a terminal until the guest leaves, ctx ends, or the screens end. It ends the connection
// that the guest had before. An error says why the screens have ended. If the terminal reads nothing, a write to it
// stays blocked until the caller closes the connection.
func (s *Seat) Show(ctx context.Context, t Terminal) error {
	ctx, cut := context.WithCancel(ctx)
	defer cut()
	output, screen := io.Pipe()
	context.AfterFunc(ctx, func() { _ = screen.Close() })
	restored := make(chan struct{})
	go func() {
		defer close(restored)
		defer cut()
		_, _ = io.Copy(t.Screen, io.MultiReader(strings.NewReader(showScreen), output, strings.NewReader(leaveScreen)))
	}()
	l := &line{screen: screen, cut: cut}
	if before := s.guest.line.Swap(l); before != nil {
		before.cut()
	}
	s.guest.hall.changed()
	s.program.Send(t.display()) // before the replies, which correct it
	go func() {
		defer cut()
		// A student can paste each script that they can hand in.
		terminput.Forward(s.keys, t.Keys, terminput.Options{Send: s.program.Send, MaxPastedBytes: grade.MaxBytes})
	}()
	s.Resize(t.Width, t.Height)
	select {
	case <-ctx.Done():
	case <-s.ended:
		cut()
	}
	if s.guest.line.CompareAndSwap(l, nil) {
		s.guest.hall.changed()
		s.program.Send(disconnected{})
	}
	select {
	case <-restored:
	case <-time.After(restoreTime):
	}
	select {
	case <-s.ended:
		return s.err
	default:
		return nil
	}
}

// Resize tells the screens the size of the terminal.
func (s *Seat) Resize(width, height int) {
	s.program.Send(tea.WindowSizeMsg{Width: min(width, maxGuestWidth), Height: min(height, maxGuestHeight)})
}

// Connected reports whether the guest has a terminal.
func (s *Seat) Connected() bool { return s.guest.line.Load() != nil }

// Ended returns a channel that is closed when the screens have ended.
func (s *Seat) Ended() <-chan struct{} { return s.ended }

// Close ends the screens, and waits for their end.
func (s *Seat) Close() {
	defer s.guest.hall.awaitLastSave()()
	s.guest.hangUp()
	s.program.Quit()
	<-s.ended
}
