package class

import (
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/teach/lessons"
	"raftviz/ui/internal/teach/lessonstate"
	"raftviz/walkthrough"
)

// This file collects the answers of a class to a question.

// ballot is the state of the votes that the presenter decides.
type ballot struct {
	// shown is the question whose bars are visible before its answer.
	shown asked
	// rounds counts the votes that were repeated.
	rounds int
	// repeated is the question of the last one, and earlier has the votes of its round before.
	repeated asked
	earlier  [walkthrough.MaxOptions]int
}

// addTo adds what the ballot says about the question of a lesson's step.
func (b ballot) addTo(shown *frame.Lesson, w *lessonstate.Walk) {
	if w.Question() == nil {
		return
	}
	q := askedIn(w)
	shown.ShowsVotes = b.shown == q
	if b.repeated == q {
		shown.EarlierVotes = b.earlier[:]
	}
}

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
		if option := h.votes[q][s.guest]; option > 0 && option <= options { // the lesson can be newer than a saved vote
			votes[option-1]++
		}
	}
	return votes, guests
}

// addVotes adds the votes for the question of a lesson's step, if it has one.
func (h *Hall) addVotes(shown *frame.Lesson, w *lessonstate.Walk) {
	if q := w.Question(); q != nil {
		shown.Votes, shown.Voters = h.count(askedIn(w), len(q.Options))
	}
}

// voteOf returns the option that a guest has chosen, 0 for none.
func (h *Hall) voteOf(q asked, g *guest) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.votes[q][g]
}

// listVotes returns the options that a guest has chosen in a lesson, by step.
func (h *Hall) listVotes(g *guest, l *walkthrough.Lesson) map[int]int {
	options, key := map[int]int{}, l.Key()
	h.mu.Lock()
	defer h.mu.Unlock()
	for step, s := range l.Steps {
		option := h.votes[asked{key, step}][g]
		if s.Question != nil && option > 0 && option <= len(s.Question.Options) {
			options[step] = option
		}
	}
	return options
}

func (h *Hall) clearVotes(q asked) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.votes, q)
	h.rounds[q]++
}

// roundOf returns how often the vote on a question was repeated.
func (h *Hall) roundOf(q asked) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.rounds[q]
}

// openVote returns the question on which the class votes now. It stays open while the presenter shows a student's cluster.
func (h *Hall) openVote() screen.Vote { return h.voting.get() }

// voteIn returns the open question of the presenter's own lesson on these screens, the last of which is visible.
func (p *presenter) voteIn(screens []*screen.Model) (vote screen.Vote) {
	for _, m := range screens {
		switch w := m.Mode().Lesson(); {
		case p.following[m] != nil:
		case w != nil && w.OpenQuestion() != nil:
			vote = screen.Vote{Lesson: w.Lesson, Step: w.Step}
		default:
			vote = screen.Vote{}
		}
	}
	return vote
}

// showsBars reports whether the class sees the votes on the question of a screen.
func (p *presenter) showsBars(m *screen.Model) bool {
	w := m.Mode().Lesson()
	return w != nil && w.Question() != nil && (w.ShowsResult() || p.ballot.shown == askedIn(w))
}

// voteItems returns what the presenter can do with the votes on an open question.
func (p *presenter) voteItems(m *screen.Model) []screen.Item {
	w := m.Mode().Lesson()
	if w == nil || w.OpenQuestion() == nil || p.following[m] != nil || lessons.HasMoreText(m) {
		return nil
	}
	q := askedIn(w)
	bars := screen.Item{Key: "b", Does: m.T("show the votes, but not the answer"), Act: func(*screen.Model) { p.ballot.shown = q }}
	if p.ballot.shown == q {
		bars.Does, bars.Act = m.T("hide the votes"), func(*screen.Model) { p.ballot.shown = asked{} }
	}
	again := func(*screen.Model) {
		votes, _ := p.hall.count(q, walkthrough.MaxOptions)
		if slices.Max(votes) > 0 {
			p.hall.clearVotes(q)
			p.ballot = ballot{rounds: p.ballot.rounds + 1, repeated: q, earlier: [walkthrough.MaxOptions]int(votes)}
		}
	}
	return []screen.Item{bars, {Key: "v", Does: m.T("let the class vote again"), Act: again}}
}

// noteNewRound tells a guest that the presenter has cleared their vote. showScore then takes it off the screen.
func (g *guest) noteNewRound(class *screen.Model) {
	w := class.Mode().Lesson()
	if w != nil && w.Answers[w.Step] != 0 && g.hall.voteOf(askedIn(w), g) == 0 {
		g.known = lessonstate.Position{Step: -1} // so that a screen above this one announces it too
		class.ShowNote(class.T("the class votes again; choose your answer"))
	}
}

// whyNoTry returns why a student may not copy the followed cluster: it would tell them the answer.
func whyNoTry(m *screen.Model) string {
	return screen.Unless(m.Role().Rights().OpenVote.Lesson == nil, m.T("the class is voting; try it after the answer"))
}
