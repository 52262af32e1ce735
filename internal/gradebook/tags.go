package gradebook

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// This file compares the numbers and logins beside a name with the class list. A platform can have numbers of its own, so the
// other files show whether a difference matters.

type tagKind int

const (
	numberInName tagKind = iota
	numberOfUpload
	loginOfUpload
)

// tag is a number or a login in a path.
type tag struct {
	kind tagKind
	text string
	// agrees is set if the list gives it to the student. isAlike is set if it looks like an ID that the list gives them.
	agrees, isAlike bool
}

// longNumber matches a word such as 20270101 or s1002.
var longNumber = regexp.MustCompile(`^[a-z]{0,3}\d{4,}$`)

// numbers returns the words that can be a student's number, in the path down to their name.
func (e *evidence) numbers() (numbers []string) {
	anchor := e.anchor()
	for i, f := range e.fields {
		if f.role != inPath || i > anchor && (f.path != e.fields[anchor].path || e.upload.isCertain()) {
			continue
		}
		for _, w := range f.words {
			if longNumber.MatchString(w.plain) && !year.MatchString(w.plain) {
				numbers = append(numbers, w.plain)
			}
		}
	}
	return numbers
}

// tagsOf returns the tags of a file for which the student has an ID to compare.
func (l classList) tagsOf(e *evidence, student int) (tags []tag) {
	ids, u := l.shortIDs[student], e.upload
	isOwn := func(number string) bool { return slices.Contains(l.withID[idOf(spellingOf(number))], student) }
	isAlike := func(number string) bool {
		return slices.ContainsFunc(ids, func(id string) bool { return longNumber.MatchString(id) && len(id) == len(number) })
	}
	numbers := e.numbers()
	if at := slices.IndexFunc(numbers, isAlike); numbers != nil && slices.ContainsFunc(ids, longNumber.MatchString) {
		tags = append(tags, tag{numberInName, numbers[max(at, 0)], slices.ContainsFunc(numbers, isOwn), at >= 0})
	}
	if u.number != "" && slices.ContainsFunc(ids, isNumber) {
		isOfWorksheet := u.platform == moodle && slices.ContainsFunc(l.people[student].IDs, participant.MatchString)
		isOfCanvas := u.platform == canvas && (isAlike(u.number) || l.withID[u.number] != nil)
		tags = append(tags, tag{numberOfUpload, u.number, isOwn(u.number), isOfWorksheet || isOfCanvas})
	}
	if u.login != "" && len(ids) > 0 {
		tags = append(tags, tag{loginOfUpload, u.login, slices.Contains(l.withExactID[strings.ToLower(u.login)], student), true})
	}
	return tags
}

const (
	// minOwnNumbering is the number of students whose tags must differ to show that the list has another kind of ID.
	minOwnNumbering = 3
	// chanceAgreement is the number of differing students among whom one can agree by chance.
	chanceAgreement = 10
)

// otherTag objects to a number or a login that the list does not give to the student.
func (s *survey) otherTag(e *evidence, student int) (found objection) {
	for _, t := range s.tagsOf(e, student) {
		agreeing, differing := len(s.agreeing[t.kind]), len(s.differing[t.kind])
		reason := fmt.Sprintf("%s is not their number or login in the class list", t.text)
		isOnlyParticipant := t.kind == numberOfUpload && e.upload.platform == moodle && t.isAlike && differing == 1
		switch {
		case t.agrees, differing >= minOwnNumbering+chanceAgreement*agreeing:
		case agreeing >= differing && (t.isAlike || t.kind != numberInName), isOnlyParticipant:
			return objection{reason: reason, contradicts: true}
		case t.isAlike, agreeing > 0:
			found = objection{reason: reason}
		}
	}
	return found
}
