package ui

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"sync"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/ui/internal/engine"
	"raftviz/ui/lang"
)

// Hall has what the users of a server share: the processor, and the lesson of the presenter if there is one.
type Hall struct {
	// Join says how others connect. The presenter's screen shows it.
	Join  string
	turns *engine.Turns
	// inbox is nil if guests cannot hand in their sessions.
	inbox *inbox
	// stage is what the presenter shows, nil without a presenter.
	stage published[*stage]
	// changes is the number of votes, arrivals and departures so far.
	changes published[int]
	// warning is a problem of the server that the teacher must solve, nil for none.
	warning published[*say.Text]

	mu    sync.Mutex
	seats []*Seat
	// begun is the number of seats that there were so far.
	begun int
	// votes has the chosen options of each question, from 1.
	votes map[asked]map[*guest]int
}

// asked is the place of a question: the key of its lesson, and the number of its step.
type asked struct {
	lesson string
	step   int
}

// NewHall returns a hall. Commands of at most n guests run at the same time.
func NewHall(n int) *Hall { return &Hall{turns: engine.NewTurns(n), votes: map[asked]map[*guest]int{}} }

// AwaitPresenter waits until the presenter shows something, or until ctx ends. Students who come before that would get
// the home screen.
func (h *Hall) AwaitPresenter(ctx context.Context) { h.stage.next(ctx, nil) }

// Warn tells the teacher about a problem of the server. nil says that it is solved.
func (h *Hall) Warn(problem *say.Text) { h.warning.set(problem) }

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
func (h *Hall) showWarnings(ctx context.Context, s *screens, send func(tea.Msg)) {
	for warning := range h.Warnings(ctx) {
		send(func() {
			m := s.top()
			m.showNote(oneLine(m.Say(warning)))
			m.status.Error = h.warning.get() != nil
		})
	}
}

func (h *Hall) enter(s *Seat) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.begun++
	s.guest.number = h.begun
	h.seats = append(h.seats, s)
}

func (h *Hall) leave(s *Seat) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.seats = slices.DeleteFunc(h.seats, func(other *Seat) bool { return other == s })
	for _, votes := range h.votes {
		delete(votes, s.guest)
	}
}

// students returns the number of guests who are connected.
func (h *Hall) students() int {
	_, n := h.count(asked{}, 0) // no question, so no votes
	return n
}

// Presented reports whether the hall has a presenter.
func (h *Hall) Presented() bool { return h.stage.get() != nil }

// vote sets the answer of a guest to a question.
func (h *Hall) vote(q asked, g *guest, option int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.votes[q] == nil {
		h.votes[q] = map[*guest]int{}
	}
	h.votes[q][g] = option
	h.changes.set(h.changes.get() + 1)
}

// count returns how many guests have chosen each option of a question, and the number of guests. It leaves out those who
// are not connected. So a person who connects again without their code has only one vote.
func (h *Hall) count(q asked, options int) (votes []int, guests int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	votes = make([]int, options)
	for _, s := range h.seats {
		if !s.Connected() {
			continue
		}
		guests++
		if option := h.votes[q][s.guest]; option > 0 {
			votes[option-1]++
		}
	}
	return votes, guests
}

// changed makes the presenter's screen show who is connected.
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
		select {
		case <-time.After(voteInterval):
		case <-ctx.Done():
		}
	}
}

// openClass opens the presenter's menu of the class: what the students do.
func openClass(m *Model) {
	m.overlay = &menu{title: m.hall.Join, items: classItems}
}

func classItems(m *Model) (items []item) {
	if warning := m.hall.warning.get(); warning != nil {
		items = append(items, item{does: m.T("show the problem of the server"), act: func(m *Model) { m.showError(oneLine(m.Say(warning))) }})
	}
	if f, ok := m.mode.(*follows); ok {
		does := m.T("show this cluster to the class")
		if f.toClass {
			does = m.T("stop showing it to the class")
		}
		items = append(items, item{does: does, act: func(*Model) { f.toClass = !f.toClass }})
	}
	connected := m.hall.students()
	m.hall.mu.Lock()
	defer m.hall.mu.Unlock()
	for _, s := range m.hall.seats {
		now := s.stage.get()
		if now == nil || !s.Connected() {
			continue // the student follows the lesson, or has left
		}
		items = append(items, item{
			does: m.F("look at the cluster of student %d", s.guest.number), about: m.F("step %d", now.at),
			act: func(m *Model) { m.show(Options{follow: &s.stage, student: s.guest.number}) },
		})
	}
	if len(items) == 0 {
		items = append(items, item{does: m.F("%d students are here; none has a cluster of their own", connected), act: func(*Model) {}})
	}
	return items
}

// whose says whose cluster the screen of a class shows. It returns "" for a screen that belongs to no class. f is nil
// unless the screen follows another one.
func (u *user) whose(in lang.Language, f *follows) string {
	switch {
	case u.hall != nil && f != nil && f.toClass:
		return in.F("student %d, shown to the class", f.student)
	case u.hall != nil && f != nil:
		return in.F("student %d", f.student)
	case u.hall != nil && u.hall.warning.get() != nil:
		return "! " + u.hall.Join
	case u.hall != nil:
		return u.hall.Join
	case u.guest == nil || !u.guest.hall.Presented():
		return ""
	}
	own, shown := u.guest.number, u.guest.hall.stage.get().student
	switch {
	case shown == own:
		return in.T("the class sees your cluster")
	case f == nil:
		return in.F("yours, student %d", own)
	case shown != 0:
		return in.F("cluster of student %d", shown)
	}
	return in.F("presenter · you: student %d", own)
}

// studentCount returns the number of connected students with its noun.
func (h *Hall) studentCount(in lang.Language) string {
	return in.Plural(h.students(), "1 student", "%d students")
}

func whyNoClass(m *Model) string {
	if m.guest != nil {
		return m.T("only a presenter can look at the clusters of others")
	}
	return unless(m.hall != nil, m.T("no class is connected: raftviz serve LESSON"))
}
