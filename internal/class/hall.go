// Package class connects the screens of a class. It has no network code: package sshserver gives it the terminals.
//
// Its nouns:
//
//   - The hall has what all users of a server share: the processor, the presenter's lesson, the votes and the folders.
//   - A guest is a user at another terminal, and the role of their screens. The screens call them a student.
//   - A seat runs the screens of one guest. It outlasts a connection, and ends when it is idle or the server ends.
//   - A place is what belongs to one guest and outlasts their seat: number, name, votes, progress and commands. It has a file,
//     and a secret or a key opens it. A name never does.
//   - The ledger appends the answers, results, names and hand-ins to the journal. Package journal has the one rule for scores.
//   - A shelf (session.Shelf) has the commands of one screen without its clusters. A restore runs them again.
//   - A stage is what the visible screen of the presenter or of a guest shows. A screen with the mode follows shows another's.
//
// A guest's engine copies its shelf after each command, and the seat writes the newest copies to the file of the place. A
// returning guest gets them as closed screens, which are then restored. A hand-in names its place in its own header, so a
// crash cannot separate the two. stored.go has the format of the files.
package class

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/internal/class/classfile"
	"raftviz/internal/class/handin"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/heapguard"
	"raftviz/walkthrough"
)

// Hall has what the users of a server share: the processor, the memory, and the lesson of the presenter if there is one.
type Hall struct {
	// Join says how others connect. The presenter's screen shows it.
	Join string
	// Start is saved with the class.
	Start  Start
	turns  *cmdrunner.Turns
	memory *heapguard.Guard
	// folder has the names and the work of the guests.
	folder *handin.Folder
	// homework has the lessons that guests take on their own, and lecture those that they find first in :walk. Each can be nil.
	homework, lecture []*walkthrough.Lesson
	// lessons has the teacher's lessons, presented or not.
	lessons []*walkthrough.Lesson
	// files is the folder in which the class is saved, "" for none. code is the code of the class.
	files classfile.Folder
	code  string
	// found is the saved class while Keep asks about it. keys has the arguments of ExpectKey.
	found foundClass
	keys  map[string]GuestKey
	// saving delays the file of the class.
	saving saveDelay
	// answers is used only while the class is saved or resumed.
	answers answersFile
	// guessed is storedClass.Guessed.
	guessed outlines
	// presented is what a later server needs to go on presenting.
	presented published[presented]
	// lastSteps has, by the key of a lesson, the last step that the presenter has shown of it to students.
	lastSteps sync.Map
	// withholds is set while the presenter's lesson or the homework withholds its solutions.
	withholds atomic.Bool
	// stage is what the presenter shows, nil without a presenter.
	stage published[*stage]
	// voting is the question of the presenter that is open.
	voting published[screen.Vote]
	// changes is the number of votes, arrivals and departures so far.
	changes published[int]
	// warning is a problem of the server that the teacher must solve, nil for none.
	warning published[*say.Text]
	votes   *ledger

	mu    sync.Mutex
	seats []*Seat
	// begun is the highest number of a guest so far.
	begun int
	// hasKeys is set once a guest has come with a key.
	hasKeys bool
	// outlines has the versions of the lessons in which the hall counts steps and options.
	outlines outlines
	// solvers has the result of Lesson.RightChoices for each of these versions. The first call runs the lesson.
	solvers map[string]func() []lessonstate.Choice
	places  map[classfile.File]*place
	// failures has the files that lack changes.
	failures map[classfile.File]failure
	// closing counts the seats whose last save has not ended. closingSince is when the first of them began to close.
	closing      int
	closingSince time.Time
}

// presented is the state of the presenter's own lesson.
type presented struct {
	position position
	ballot   ballot
}

// asked is the place of a question: the key of its lesson, and the number of its step.
type asked struct {
	Lesson string
	Step   int
}

func (q asked) step() journal.Step { return journal.Step(q) }

func askedIn(w *lessonstate.Walk) asked { return asked{w.Lesson.Key(), w.Step} }

// NewHall returns a hall. Commands of at most n guests run at the same time.
func NewHall(n int) *Hall {
	h := &Hall{
		turns: cmdrunner.NewTurns(n), memory: heapguard.New(), outlines: outlines{}, solvers: map[string]func() []lessonstate.Choice{}, saving: newSaveDelay(),
		keys: map[string]GuestKey{}, places: map[classfile.File]*place{}, failures: map[classfile.File]failure{},
	}
	h.votes = newLedger(h.saving.skip)
	h.folder = handin.New("", nil, h.votes.note)
	return h
}

// SetHomework offers lessons to the guests of a hall without a presenter. Call it before NewSeat.
func (h *Hall) SetHomework(lessons []*walkthrough.Lesson) {
	h.homework, h.lecture, h.Start.IsHomework = lessons, lessons, true
	h.SetLessons(lessons)
	h.withholds.Store(h.hasWithheldLesson())
}

func (h *Hall) hasWithheldLesson() bool {
	return slices.ContainsFunc(h.lessons, func(l *walkthrough.Lesson) bool { return l.Withholds })
}

// AwaitPresenter waits until the presenter shows something, or until ctx ends. Students who come before that would get
// the home screen.
func (h *Hall) AwaitPresenter(ctx context.Context) { h.stage.next(ctx, nil) }

// Warn tells the teacher about a problem of the server. nil says that it is solved.
func (h *Hall) Warn(problem *say.Text) { h.warning.set(problem) }

// HasWarning reports whether the server has a problem that is not solved.
func (h *Hall) HasWarning() bool { return h.warning.get() != nil }

// Warnings returns the current problem and each later one, until ctx ends. It also says when a problem is solved.
func (h *Hall) Warnings(ctx context.Context) iter.Seq[*say.Text] {
	return func(yield func(*say.Text) bool) {
		for seen, ok := h.warning.next(ctx, nil); ok; seen, ok = h.warning.next(ctx, seen) {
			if !yield(cmp.Or(seen, say.New("the problem of the server is solved"))) {
				return
			}
		}
	}
}

// showWarnings shows each warning on the presenter's visible screen, until ctx ends.
func (h *Hall) showWarnings(ctx context.Context, s *screen.Screens, send func(tea.Msg)) {
	for warning := range h.Warnings(ctx) {
		send(func() {
			m := s.Top()
			if isSolved := h.warning.get() == nil; isSolved {
				m.Status.ShowNote(m.Say(warning))
			} else {
				m.Status.ShowFailure(say.Errorf("%s", warning))
			}
		})
	}
}

func (h *Hall) enter(s *Seat) {
	h.mu.Lock()
	s.guest.number = h.numberGuest(s.guest)
	h.seats = append(h.seats, s)
	h.hasKeys = h.hasKeys || s.guest.key.Fingerprint != ""
	h.mu.Unlock() // the folder can wait for the disk
	s.guest.student = h.folder.Join(s.guest.number, s.guest.key.Fingerprint, s.guest.key.Name)
}

func (h *Hall) leave(s *Seat) {
	if s.writer == nil { // a saved place stays in the teacher's list
		s.guest.student.Leave()
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, p := range h.places {
		if p.seat == s {
			p.seat = nil
		}
	}
	h.seats = slices.DeleteFunc(h.seats, func(other *Seat) bool { return other == s })
}

// Students returns the number of guests who are connected.
func (h *Hall) Students() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	n := 0
	for _, s := range h.seats {
		if s.Connected() {
			n++
		}
	}
	return n
}

// Presented reports whether the hall has a presenter.
func (h *Hall) Presented() bool { return h.stage.get() != nil }

// changed makes the presenter's screen show who is connected, and who has voted.
func (h *Hall) changed() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.changes.set(h.changes.get() + 1)
}

// voteInterval is the shortest time between two frames that show new votes.
const voteInterval = 100 * time.Millisecond

// showVotes makes the presenter's program draw new votes and the number of students, until ctx ends.
func (h *Hall) showVotes(ctx context.Context, send func(tea.Msg)) {
	for seen, ok := h.changes.next(ctx, 0); ok; seen, ok = h.changes.next(ctx, seen) {
		send(func() {})
		sleep(ctx, voteInterval)
	}
}

// sleep waits for a time. It returns false as soon as ctx ends.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
