package ui

import (
	"context"
	"io"
	"iter"
	"time"

	"github.com/muesli/termenv"

	"raftviz/cluster/say"
	"raftviz/internal/class"
	"raftviz/walkthrough"
)

// Hall has what the users of a server share: the processor, and the lesson of the presenter if there is one. Its field
// Join is a string that says how others connect. The presenter's screen shows it.
type Hall class.Hall

// NewHall returns a hall. Commands of at most n guests run at the same time.
func NewHall(n int) *Hall { return (*Hall)(class.NewHall(n)) }

func (h *Hall) inner() *class.Hall { return (*class.Hall)(h) }

// AcceptHandIns lets guests hand in their sessions and solutions into a folder. Call it before NewSeat.
func (h *Hall) AcceptHandIns(dir string) { h.inner().AcceptHandIns(dir) }

// SetHomework offers lessons to the guests of a hall without a presenter. Call it before NewSeat.
func (h *Hall) SetHomework(lessons []*walkthrough.Lesson) { h.inner().SetHomework(lessons) }

// GuardMemory keeps the live heap of the process below a limit, until ctx ends. If the heap passes it, the guests who have
// allocated most lose their clusters.
func (h *Hall) GuardMemory(ctx context.Context, limitBytes int64) {
	h.inner().GuardMemory(ctx, limitBytes)
}

// SavedClass describes a class that can be resumed.
type SavedClass struct {
	// Time is that of its last change.
	Time time.Time
	// Places is the number of its guests. Step is the presenter's step, from 1, and 0 without a presenter.
	Places, Step int
	// Folder is the path of its files. They move to Aside if it has places and is not resumed.
	Folder, Aside string
	// IsDamaged is set if its code and its step cannot be read.
	IsDamaged bool
}

// SetLessons names the teacher's lessons. Call it before Keep, so that DescribeSaved can compare them with the saved ones.
func (h *Hall) SetLessons(lessons []*walkthrough.Lesson) { h.inner().SetLessons(lessons) }

// ExpectKey says which key belongs to a place: see Return.Place. Call it before Keep, which then hands in the work that
// waits in that place.
func (h *Hall) ExpectKey(place string, key GuestKey) { h.inner().ExpectKey(place, class.GuestKey(key)) }

// DescribeSaved returns a line for each saved place, and for each damaged file or changed lesson. Only the function that
// Keep calls may call it.
func (h *Hall) DescribeSaved() []*say.Text { return h.inner().DescribeSaved() }

// CheckSaved returns an error if a change of the class is not saved. It says since when.
func (h *Hall) CheckSaved() error { return h.inner().CheckSaved() }

// AwaitsReturns reports whether a guest without a key has not come back since the class was resumed.
func (h *Hall) AwaitsReturns() bool { return h.inner().AwaitsReturns() }

// DescribePlaces returns a line for each place that GivePlace can give. It has the number of the student, and no secret.
func (h *Hall) DescribePlaces() []*say.Text { return h.inner().DescribePlaces() }

// GivePlace gives the saved place of a student who is not connected to one who is. Both are numbers of students without a
// key. The places are merged, and the receiver's answers and votes win. The secret of the given place then leads nowhere.
func (h *Hall) GivePlace(from, to int) error { return h.inner().GivePlace(from, to) }

// IsRestored reports whether a connected student without a key has got a saved place already. They seldom need another one.
func (h *Hall) IsRestored(student int) bool { return h.inner().IsRestored(student) }

// Keep makes the hall save its class in the folder dir. Call it before NewSeat and Run, and then call SaveChanges. It removes
// the files of old classes from the folders beside dir.
//
// If dir has a class, resumes decides whether the hall goes on with it. code is the code of a new class, "" for none. Keep
// returns the code that guests need.
func (h *Hall) Keep(dir, code string, resumes func(SavedClass) (bool, error)) (string, error) {
	return h.inner().Keep(dir, code, func(saved class.SavedClass) (bool, error) { return resumes(SavedClass(saved)) })
}

// SaveChanges saves the class until ctx ends, and then once more. Without Keep, it returns at once.
func (h *Hall) SaveChanges(ctx context.Context) { h.inner().SaveChanges(ctx) }

// HasPlace reports whether a place is saved: see Return.Place.
func (h *Hall) HasPlace(place string) bool { return h.inner().HasPlace(place) }

// Students returns the number of guests who are connected.
func (h *Hall) Students() int { return h.inner().Students() }

// AwaitPresenter waits until the presenter shows something, or until ctx ends. Students who come before that would get
// the home screen.
func (h *Hall) AwaitPresenter(ctx context.Context) { h.inner().AwaitPresenter(ctx) }

// Presented reports whether the hall has a presenter.
func (h *Hall) Presented() bool { return h.inner().Presented() }

// Warn tells the teacher about a problem of the server. nil says that it is solved.
func (h *Hall) Warn(problem *say.Text) { h.inner().Warn(problem) }

// Warnings returns the current problem and each later one, until ctx ends. It also says when a problem is solved.
func (h *Hall) Warnings(ctx context.Context) iter.Seq[*say.Text] { return h.inner().Warnings(ctx) }

// NewSeat starts the screens of a guest, whose hand-ins belong to key unless that is zero. The guest begins with the
// presenter's lesson, or else with the home screen. The caller must call Close.
func (h *Hall) NewSeat(key GuestKey, a Appearance, t Terminal, r Return) (_ *Seat, err error) {
	s, err := h.inner().NewSeat(class.GuestKey(key), a.forScreen(), class.Terminal(t), class.Return(r))
	return (*Seat)(s), withStatus(err)
}

// GuestKey is the SSH key that a guest has proved. The zero value is no key.
type GuestKey struct {
	Fingerprint string
	// Name returns the name that the teacher gives the key now, "" for none. Any goroutine may call it.
	Name func() string
}

// Terminal is the terminal of a guest.
type Terminal struct {
	// Keys has the keys that the user presses. Screen gets the output.
	Keys   io.Reader
	Screen io.Writer
	// Width and Height are its size in cells.
	Width, Height int
	// Colours are the colours that it has. Light is set if its background is light. The terminal's own reply replaces that.
	Colours termenv.Profile
	Light   bool
	// Name is its value of TERM, "" if that is unknown.
	Name string
}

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

// Seat has the screens of one guest. They stay when the connection breaks, and the guest can come back.
type Seat class.Seat

func (s *Seat) inner() *class.Seat { return (*class.Seat)(s) }

// Show shows the screens on a terminal until the guest leaves, ctx ends, or the screens end. It ends the connection
// that the guest had before. An error says why the screens have ended. If the terminal reads nothing, a write to it
// stays blocked until the caller closes the connection.
func (s *Seat) Show(ctx context.Context, t Terminal) error {
	return withStatus(s.inner().Show(ctx, class.Terminal(t)))
}

// Resize tells the screens the size of the terminal.
func (s *Seat) Resize(width, height int) { s.inner().Resize(width, height) }

// Connected reports whether the guest has a terminal.
func (s *Seat) Connected() bool { return s.inner().Connected() }

// Ended returns a channel that is closed when the screens have ended.
func (s *Seat) Ended() <-chan struct{} { return s.inner().Ended() }

// Close ends the screens, and waits for their end.
func (s *Seat) Close() { s.inner().Close() }
