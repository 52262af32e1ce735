package class

import (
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

// vote sets the answer of a guest to a question. It is a value of Walk.Answers, and 0 takes the vote back.
func (h *Hall) vote(q asked, g *guest, answer int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.votes[q] == nil {
		h.votes[q] = map[*guest]int{}
	}
	h.votes[q][g] = answer
	h.changes.set(h.changes.get() + 1)
}

// listChoices returns the choices of the guests for a question of a lesson. An open vote leaves out those who are not
// connected. So a person who connects again without their code has only one vote.
func (h *Hall) listChoices(l *walkthrough.Lesson, step int, onlyConnected bool) (choices []int) {
	q := asked{l.Key(), step}
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.seats {
		choice := h.votes[q][s.guest] - 1
		isCounted := s.Connected() || !onlyConnected
		if isCounted && l.Steps[step].Question.Allows(choice) { // the lesson can be newer than a saved vote
			choices = append(choices, choice)
		}
	}
	return choices
}

// countOptions returns how many of the choices have each option of a question.
func countOptions(q *walkthrough.Question, choices []int) []int {
	votes := make([]int, len(q.Options))
	for _, choice := range choices {
		for _, option := range q.OptionsOf(choice) {
			votes[option]++
		}
	}
	return votes
}

// tally counts the choices for the question of a step. None is right before the step has run.
func tally(w *lessonstate.Walk, step int, choices []int) frame.Tally {
	t := frame.Tally{Step: step + 1, Answered: len(choices)}
	for _, choice := range choices {
		if step < len(w.Done) && choice == w.Done[step].Right {
			t.Right++
		}
	}
	return t
}

// addVotes adds the votes for the question of a lesson's step, if it has one.
func (h *Hall) addVotes(shown *frame.Lesson, w *lessonstate.Walk) {
	if q := w.Question(); q != nil {
		choices := h.listChoices(w.Lesson, w.Step, true)
		shown.Votes, shown.Voters, shown.Tally = countOptions(q, choices), h.Students(), tally(w, w.Step, choices)
	}
}

// listTallies returns the tally of each question that has votes. It also counts the students who have left.
func (h *Hall) listTallies(w *lessonstate.Walk) (all []frame.Tally) {
	for step, s := range w.Lesson.Steps {
		if s.Question == nil {
			continue
		}
		if choices := h.listChoices(w.Lesson, step, false); choices != nil {
			all = append(all, tally(w, step, choices))
		}
	}
	return all
}

// voteOf returns the answer of a guest, 0 for none.
func (h *Hall) voteOf(q asked, g *guest) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.votes[q][g]
}

// listVotes returns the answers of a guest in a lesson, by step.
func (h *Hall) listVotes(g *guest, l *walkthrough.Lesson) map[int]int {
	answers, key := map[int]int{}, l.Key()
	h.mu.Lock()
	defer h.mu.Unlock()
	for step, s := range l.Steps {
		if answer := h.votes[asked{key, step}][g]; s.Question != nil && s.Question.Allows(answer-1) {
			answers[step] = answer
		}
	}
	return answers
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
		if choices := p.hall.listChoices(w.Lesson, w.Step, true); choices != nil {
			p.hall.clearVotes(q)
			p.ballot = ballot{rounds: p.ballot.rounds + 1, repeated: q}
			copy(p.ballot.earlier[:], countOptions(w.Question(), choices))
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
