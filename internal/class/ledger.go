package class

import (
	"maps"
	"slices"
	"sync"
	"time"

	"raftviz/ui/lessons/lessonstate"
)

// ledger owns the votes of a class. A vote belongs to a place and a question. It stands until the student changes it, and it
// is frozen when the answer is first shown. The bars, the last page and each score are computed from these votes alone.
//
// Any goroutine may use it, also one that holds the lock of the hall.
type ledger struct {
	mu    sync.Mutex
	polls map[asked]*poll
}

// poll has the votes on one question.
type poll struct {
	// choices has the votes by the number of their place. None is zero.
	choices map[int]lessonstate.Choice
	// times has when each of them was cast, in whole seconds. That is zero for a vote of a release up to 0.17.0.
	times map[int]time.Time
	// inRound has the places that have voted since the last round began.
	inRound map[int]bool
	outcome
}

// counts reports whether the question is a part of the scores. One without any vote counts for nobody.
func (p poll) counts() bool { return p.right != 0 && len(p.choices) > 0 }

// outcome is what the presenter has decided about a poll. It is zero while the poll takes votes.
type outcome struct {
	isFrozen bool
	// right is zero until the presenter has shown the answer. In homework, it is known from the start.
	right lessonstate.Choice
}

// pollOf returns the poll of a question, which can be a new one. The caller holds l.mu.
func (l *ledger) pollOf(q asked) *poll {
	if l.polls[q] == nil {
		l.polls[q] = &poll{choices: map[int]lessonstate.Choice{}, times: map[int]time.Time{}, inRound: map[int]bool{}}
	}
	return l.polls[q]
}

// cast sets the vote of a place, and reports false if it is too late. Zero takes the vote back.
func (l *ledger) cast(q asked, place int, c lessonstate.Choice, now time.Time) (isTaken bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	p := l.pollOf(q)
	if p.isFrozen {
		return false
	}
	if c != p.choices[place] { // a second press of the same key must not make the vote late
		p.times[place] = now
	}
	delete(p.choices, place)
	delete(p.inRound, place)
	if c != 0 {
		p.choices[place], p.inRound[place] = c, true
	}
	return true
}

// beginRound asks a question again. The votes stand.
func (l *ledger) beginRound(q asked) {
	l.mu.Lock()
	defer l.mu.Unlock()
	clear(l.pollOf(q).inRound)
}

// countRound returns how many of the votes on a question are of its last round.
func (l *ledger) countRound(q asked) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.pollOf(q).inRound)
}

// setRight gives a question of the homework its right answer.
func (l *ledger) setRight(q asked, right lessonstate.Choice) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pollOf(q).right = right
}

// copyVoted returns a copy of each poll that has votes.
func (l *ledger) copyVoted() map[asked]poll {
	l.mu.Lock()
	defer l.mu.Unlock()
	polls := map[asked]poll{}
	for q, p := range l.polls {
		if len(p.choices) > 0 {
			polls[q] = poll{choices: maps.Clone(p.choices), times: maps.Clone(p.times), outcome: p.outcome}
		}
	}
	return polls
}

// restoreVote takes over a vote that the files of a class have.
func (l *ledger) restoreVote(q asked, place int, c lessonstate.Choice, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pollOf(q).choices[place], l.pollOf(q).times[place] = c, at
}

func (l *ledger) setOutcome(q asked, o outcome) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pollOf(q).outcome = o
}

// freeze ends a vote whose answer is shown. An answer that no student has voted on or can see freezes nothing, so a teacher
// can look through the lesson before the class.
func (l *ledger) freeze(q asked, hasAudience bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	p := l.pollOf(q)
	p.isFrozen = p.isFrozen || len(p.choices) > 0 || hasAudience
}

// freezeVoted freezes each question that has votes, if wanted is true for it.
func (l *ledger) freezeVoted(wanted func(asked) bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for q, p := range l.polls {
		if len(p.choices) > 0 && wanted(q) {
			p.isFrozen = true
		}
	}
}

// noteRight gives the frozen polls of a lesson their right answers. done has the results of its steps that have run.
func (l *ledger) noteRight(lesson string, done []lessonstate.Result) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for step, result := range done {
		if p := l.polls[asked{lesson, step}]; p != nil && p.isFrozen && result.Right != 0 {
			p.right = result.Right
		}
	}
}

// merge moves the votes of a place to the one that it is given to. That one keeps its own, which are newer, unless only they are late.
func (l *ledger) merge(from, to int, isLate func(time.Time) bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, p := range l.polls {
		isOnlyNewLate := isLate(p.times[to]) && !isLate(p.times[from])
		if p.choices[from] != 0 && (p.choices[to] == 0 || isOnlyNewLate) {
			p.choices[to], p.times[to] = p.choices[from], p.times[from]
		}
		delete(p.choices, from)
		delete(p.inRound, from)
	}
}

// followEdit gives the polls the numbers of an edited lesson, and drops those whose question has changed.
func (l *ledger) followEdit(e lessonEdit) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for q, p := range l.polls {
		for place, c := range p.choices {
			p.choices[place] = e.findChoice(q, c)
		}
		maps.DeleteFunc(p.choices, func(_ int, c lessonstate.Choice) bool { return c == 0 })
		p.right = e.findChoice(q, p.right)
	}
	l.polls = renumber(e, l.polls)
}

func (l *ledger) isFrozen(q asked) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.polls[q] != nil && l.polls[q].isFrozen
}

// choicesOn returns the votes on a question, by place.
func (l *ledger) choicesOn(q asked) map[int]lessonstate.Choice {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.pollOf(q).choices)
}

// choicesOf returns the votes of a place, and their times.
func (l *ledger) choicesOf(place int) (map[asked]lessonstate.Choice, map[asked]time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	choices, times := map[asked]lessonstate.Choice{}, map[asked]time.Time{}
	for q, p := range l.polls {
		if c := p.choices[place]; c != 0 {
			choices[q], times[q] = c, p.times[place]
		}
	}
	return choices, times
}

// sheetOf returns the votes of a place in a lesson, and the right answers to the questions that count.
func (l *ledger) sheetOf(place int, lesson string) lessonstate.Sheet {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := lessonstate.Sheet{Right: map[int]lessonstate.Choice{}, Answers: map[int]lessonstate.Choice{}}
	for q, p := range l.polls {
		if q.Lesson != lesson {
			continue
		}
		if p.choices[place] != 0 {
			s.Answers[q.Step] = p.choices[place]
		}
		if p.counts() {
			s.Right[q.Step] = p.right
		}
	}
	return s
}

// listOutcomes returns the outcome of each frozen poll.
func (l *ledger) listOutcomes() map[asked]outcome {
	l.mu.Lock()
	defer l.mu.Unlock()
	outcomes := map[asked]outcome{}
	for q, p := range l.polls {
		if p.isFrozen {
			outcomes[q] = p.outcome
		}
	}
	return outcomes
}

// listScoredLessons returns the sorted keys of the lessons that have a question which counts.
func (l *ledger) listScoredLessons() []string {
	lessons := map[string]bool{}
	for q, p := range l.copyVoted() {
		if p.counts() {
			lessons[q.Lesson] = true
		}
	}
	return slices.Sorted(maps.Keys(lessons))
}
