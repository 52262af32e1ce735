package class

import (
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// This file makes the journal of a class that a release up to 0.18.0 has saved. Such a class has the newest votes of each
// place in its file, and the frozen questions in the file of the class.

// migration makes the events of one such class.
type migration struct {
	stored  storedClass
	lessons []*walkthrough.Lesson
	*journal.Class
}

// migrateVotes returns the journal of a saved class that has none. It has no events if the class has had no vote.
func migrateVotes(found *foundClass, ofTeacher []*walkthrough.Lesson) *journal.Class {
	m := migration{found.stored, ofTeacher, journal.NewClass(newClassID())}
	if due := found.stored.Start.Due; due != nil {
		m.Append(journal.Event{Kind: journal.DeadlineSet, Due: *due})
	}
	for _, p := range found.places {
		if len(p.votes) > 0 {
			m.Append(journal.Event{Kind: journal.Named, Place: p.number, Name: p.student.Name})
		}
		for _, v := range p.votes {
			m.addVote(p, v)
		}
	}
	for _, key := range m.ListLessons() {
		m.addVersion(key, m.stored.listOutlines()[key])
	}
	m.addResults()
	return m.Class
}

// addVote adds a vote in the version of the lesson that its place has had. That of an absent student can be an earlier one.
func (m migration) addVote(p foundPlace, v storedVote) {
	outline := p.outlines[v.Lesson].OrReleased(v.Lesson)
	if outline == nil {
		outline = m.stored.Guessed[v.Lesson]
	}
	if outline == nil {
		outline = m.stored.listOutlines()[v.Lesson]
	}
	m.addVersion(v.Lesson, outline)
	e := journal.Step(v.storedStep).Event(journal.Answered, p.number, outline.LoadChoice(v.Step, v.Option))
	e.Time = v.Time
	m.Append(e)
}

// addVersion goes to a version of a lesson. An outline that is nil keeps the last one.
func (m migration) addVersion(key string, outline lessonstate.Outline) {
	version := versionOf(key, lessons.Find(key, "en", m.lessons), m.lessons, outline)
	if m.IsNews(version) && (outline != nil || !m.HasLesson(key)) {
		m.Append(version)
	}
}

func (m migration) addResults() {
	frozen, at := m.stored.Frozen, journal.Step{Lesson: m.stored.Position.Lesson, Step: m.stored.Position.Step}
	if frozen == nil { // the class has gone on from each other question that has votes
		for _, s := range m.ListSteps() {
			if s != at && m.HasAnswers(s) {
				frozen = append(frozen, storedOutcome{storedStep: storedStep(s)})
			}
		}
	}
	for _, o := range frozen {
		s, outline := journal.Step(o.storedStep), m.stored.listOutlines()[o.Lesson]
		m.addVersion(s.Lesson, outline)
		shown := s.Event(journal.ResultShown, 0, 0)
		for place := range m.Choices(s) { // the files do not say when, but it was after the last vote
			if voted := m.Answer(s, place).Time; voted.After(shown.Time) {
				shown.Time = voted
			}
		}
		m.Append(shown)
		if right := outline.LoadChoice(o.Step, o.Right); right != 0 {
			m.Append(s.Event(journal.RightAnswer, 0, right))
		}
	}
}

// keepNumbers writes its number into each place of 0.13.0, because the journal knows a place by its number alone.
func (h *Hall) keepNumbers(places []foundPlace) {
	for _, found := range places {
		var p placeFile
		if found.unread != nil || !found.isRenumbered || found.file.Read(&p) != nil {
			continue
		}
		p.Number = found.number
		w := &writer{hall: h, file: found.file}
		w.report(w.write(p))
	}
}
