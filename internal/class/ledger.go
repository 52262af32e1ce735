package class

import (
	"cmp"
	"crypto/rand"
	"maps"
	"slices"
	"sync"
	"time"

	"raftviz/internal/class/handin"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
)

// ledger appends the events of a class to its journal, and answers the screens' questions about them. The bars, the last
// page and each score come from these events alone.
//
// Any goroutine may use it, also one that holds the lock of the hall or of the folder.
type ledger struct {
	mu    sync.Mutex
	class *journal.Class
	files journalFiles
	now   func() time.Time
	// versions has today's version of each lesson. The journal gets it with the first event about that lesson.
	versions map[string]journal.Event
	// inRound has the places that have voted on a question since its last round began.
	inRound map[asked]map[int]bool
	// changed is called after each new event.
	changed func()
}

func newLedger(changed func()) *ledger {
	return &ledger{
		class: journal.NewClass(newClassID()), now: time.Now, changed: changed,
		versions: map[string]journal.Event{}, inRound: map[asked]map[int]bool{},
	}
}

func newClassID() string { return rand.Text()[:8] }

// note records an event, unless it is no news or exceeds the share of its student.
func (l *ledger) note(e journal.Event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.record(e)
}

// record is note for a caller that holds l.mu. If the share is exceeded, it returns how long the student must wait.
func (l *ledger) record(e journal.Event) (pause time.Duration) {
	if e.Time.IsZero() {
		e.Time = l.now()
	}
	if !l.class.IsNews(e) {
		return 0
	}
	pause = l.class.Pause(e)
	if pause > 0 {
		return pause
	}
	if version, isKnown := l.versions[e.Lesson]; isKnown && e.Kind != journal.LessonVersion && !l.class.HasLesson(e.Lesson) {
		l.record(version)
	}
	l.class.Append(e)
	l.files.catchUp(l.class)
	l.changed()
	return 0
}

// noteVersion takes today's version of a lesson. The polls get its numbers, and those of changed questions are dropped.
func (l *ledger) noteVersion(version journal.Event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.versions[version.Lesson] = version
	if l.class.HasLesson(version.Lesson) && l.class.IsNews(version) {
		l.record(version)
		maps.DeleteFunc(l.inRound, func(q asked, _ map[int]bool) bool { return q.Lesson == version.Lesson })
	}
}

// cast records the vote of a place. Zero takes the vote back. isOpen is false if the place has seen the result. If pause is
// not 0, the student has changed this vote too often, and must repeat it later.
func (l *ledger) cast(q asked, place int, c lessonstate.Choice) (isOpen bool, pause time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.class.IsShown(q.step(), place) {
		return false, 0
	}
	pause = l.record(q.step().Event(journal.Answered, place, c))
	if l.inRound[q] == nil {
		l.inRound[q] = map[int]bool{}
	}
	l.inRound[q][place] = true
	return true, pause
}

// beginRound asks a question again. The votes stand.
func (l *ledger) beginRound(q asked) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.inRound, q)
}

// countRound returns how many of the votes on a question are of its last round.
func (l *ledger) countRound(q asked) (count int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for place := range l.class.Choices(q.step()) {
		if l.inRound[q][place] {
			count++
		}
	}
	return count
}

// setRight records the right answer to a question, unless that is zero.
func (l *ledger) setRight(q asked, right lessonstate.Choice) {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := q.step().Event(journal.RightAnswer, 0, right)
	if outline := l.versions[q.Lesson].Outline; q.Step < len(outline) {
		e.Title = outline[q.Step].Title
	}
	if right != 0 {
		l.record(e)
	}
}

// freeze ends a vote whose answer is shown. An answer that no student has voted on or can see freezes nothing, so a teacher
// can look through the lesson before the class.
func (l *ledger) freeze(q asked, hasAudience bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if hasAudience || l.class.HasAnswers(q.step()) {
		l.record(q.step().Event(journal.ResultShown, 0, 0))
	}
}

// freezeVoted freezes each question that has votes, if wanted is true for it.
func (l *ledger) freezeVoted(wanted func(asked) bool) {
	for _, q := range l.listVoted() {
		if wanted(q) {
			l.freeze(q, false)
		}
	}
}

// noteRight gives the frozen polls of a lesson their right answers. done has the results of its steps that have run.
func (l *ledger) noteRight(lesson string, done []lessonstate.Result) {
	for step, result := range done {
		if q := (asked{lesson, step}); result.Right != 0 && l.isFrozen(q) {
			l.setRight(q, result.Right)
		}
	}
}

func (l *ledger) isFrozen(q asked) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.class.IsShown(q.step(), 0)
}

// listVoted returns the questions that have votes.
func (l *ledger) listVoted() (voted []asked) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.class.ListSteps() {
		if l.class.HasAnswers(s) {
			voted = append(voted, asked(s))
		}
	}
	return voted
}

// withName gives a saved student their name from the journal, which can be newer than the file of their place.
func (l *ledger) withName(saved handin.Saved, place int) handin.Saved {
	l.mu.Lock()
	defer l.mu.Unlock()
	saved.Name = cmp.Or(l.class.NameOf(place), saved.Name)
	return saved
}

// choicesOn returns the votes on a question, by place.
func (l *ledger) choicesOn(q asked) map[int]lessonstate.Choice {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.class.Choices(q.step())
}

// answersOf returns the votes of a place.
func (l *ledger) answersOf(place int) map[asked]journal.Answer {
	l.mu.Lock()
	defer l.mu.Unlock()
	answers := map[asked]journal.Answer{}
	for _, s := range l.class.ListSteps() {
		if a := l.class.Answer(s, place); a.Choice != 0 {
			answers[asked(s)] = a
		}
	}
	return answers
}

// sheetOf returns the votes of a place in a lesson, and the right answers to the questions that anybody has answered. In a
// presented lesson, these are only the frozen ones.
func (l *ledger) sheetOf(place int, lesson string, isHomework bool) lessonstate.Sheet {
	l.mu.Lock()
	defer l.mu.Unlock()
	c, sheet := l.class, lessonstate.Sheet{Right: map[int]lessonstate.Choice{}, Answers: map[int]lessonstate.Choice{}}
	for _, s := range c.ListSteps() {
		if s.Lesson != lesson {
			continue
		}
		if a := c.Answer(s, place); a.Choice != 0 {
			sheet.Answers[s.Step] = a.Choice
		}
		isJudged := c.Right(s) != 0 && (isHomework || c.IsShown(s, 0))
		if isJudged && c.HasAnswers(s) {
			sheet.Right[s.Step] = c.Right(s)
		}
	}
	return sheet
}

// listDropped returns the votes of a place that edits have dropped, the newest edit first.
func (l *ledger) listDropped(place int) []journal.DroppedAnswer {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.DeleteFunc(l.class.ListDropped(), func(a journal.DroppedAnswer) bool { return a.Place != place })
}

// score returns the scores at the deadline of the class.
func (l *ledger) score() journal.Scores {
	l.mu.Lock()
	defer l.mu.Unlock()
	return journal.Score([]*journal.Class{l.class}, l.class.Due)
}
