package gradebook

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// evidence has the students of a class list whom the header and the path of one file name.
type evidence struct {
	// texts are the folders, the name of the file, and the names from its header and from a platform.
	texts []string
	// claims has the students for each name or ID in the texts. The file's student must be in all claims.
	claims [][]int
	// hints only choose among students with similar names. The most reliable comes first.
	hints [][]int
	// uploader is the student whom a platform names. It is zero for none.
	uploader author
}

const (
	// minIDDigits keeps the numbers of tasks and days from being read as those of students.
	minIDDigits = 4
	// maxPlatformDigits is the usual length of the numbers that a platform writes beside a name. They can be equal to the
	// ID of another student.
	maxPlatformDigits = 5
)

var (
	year = regexp.MustCompile(`^20\d\d$`)
	// anonymous matches what Moodle writes in place of a name for blind marking.
	anonymous = regexp.MustCompile(`^(Participant|Teilnehmer)`)
)

// evidenceOf reads a file's header, and its path below the folder that is common to all files. The name of that folder
// counts only if nothing else names a student.
func (l classList) evidenceOf(f File, common []string) (e evidence) {
	if uploader, ok := exportedAuthor(f.Path); ok {
		e.uploader, e.hints = uploader, [][]int{l.withID[uploader.number], l.withID[idOf(spellingOf(uploader.name))]}
		if owners := l.withID[uploader.number]; owners != nil && anonymous.MatchString(uploader.name) {
			e.claims = append(e.claims, owners)
		}
		l.read(&e, uploader.name)
	}
	if a, ok := l.keys.headerAuthor(f); ok {
		l.read(&e, a.name)
	}
	parts := partsOf(filepath.Clean(f.Path))
	if !slices.Equal(common, []string{"."}) {
		parts = parts[len(common):]
	}
	for _, folder := range parts[:len(parts)-1] {
		l.read(&e, folderName(folder))
	}
	l.read(&e, stemOf(parts[len(parts)-1]))
	if len(e.claims) == 0 && len(common) > 0 {
		l.read(&e, folderName(common[len(common)-1]))
	}
	for _, text := range e.texts {
		for _, field := range fieldsOf(text) {
			e.hints = append(e.hints, l.withName[folded(field)]) // the exact spelling
		}
	}
	return e
}

// read adds the names and the IDs in a text. One that only says what a folder contains names nobody, unless it is the whole
// name of a student.
func (l classList) read(e *evidence, text string) {
	e.texts = append(e.texts, text)
	if isContent(text) && l.withName[folded(text)] == nil {
		return
	}
	mentions := mentionsAmongFacts(text, l.namesLike)
	for _, m := range mentions {
		e.claims = append(e.claims, l.studentsNamed(m.names))
	}
	wordsOfNames := strings.Fields(idOf(spellingOf(strings.Join(namesOf(mentions), " "))))
	for _, id := range l.idsIn(text) {
		canBeOfPlatform := len(mentions) > 0 && len(id) <= maxPlatformDigits || e.uploader.name != ""
		switch {
		case slices.Contains(wordsOfNames, id):
		case isNumber(id) && canBeOfPlatform:
			e.hints = append(e.hints, l.withID[id])
		default:
			e.claims = append(e.claims, l.studentsMeantBy(id))
		}
	}
}

// namesLike returns all names that fit, because a platform can write "Wei Li" as "Li_Wei".
func (l classList) namesLike(s spelling) []string { return slices.Concat(l.names.compare(s)) }

func (l classList) studentsNamed(names []string) (students []int) {
	for _, name := range names {
		students = append(students, l.withName[folded(name)]...)
	}
	return students
}

// idsIn returns the IDs of the list that stand in a text as whole words. An address counts only as a whole.
func (l classList) idsIn(text string) []string {
	return namesOf(mentionsAmongFacts(text, func(s spelling) []string {
		id := idOf(s)
		isShortNumber := len(id) < minIDDigits && isNumber(id)
		canBeYear := year.MatchString(id) && id != text
		isPartOfAddress := strings.Contains(text, "@") && !l.isAddress[id]
		if l.withID[id] == nil || isShortNumber || canBeYear || isPartOfAddress {
			return nil
		}
		return []string{id}
	}))
}

func isNumber(text string) bool { return strings.Trim(text, "0123456789") == "" }

// studentsMeantBy returns the owners of an ID, and those for whom it is their name or a word of it. The login ali does not
// show whether a file is from its owner or from Ali Khan.
func (l classList) studentsMeantBy(id string) []int {
	students := slices.Concat(l.withID[id], l.studentsNamed(l.namesLike(spellingOf(id))))
	for student := range l.people {
		if slices.Contains(l.wordsOf(student), id) {
			students = append(students, student)
		}
	}
	return students
}

// wordsOf returns the words of a student's name, without accents.
func (l classList) wordsOf(student int) []string {
	return say.Each(l.names.spellings[folded(l.people[student].Name)], func(w word) string { return w.plain })
}

// isOthersUpload reports whether Moodle or Canvas names somebody who has nothing in common with a student. Blackboard
// writes only a login, which the list can lack.
func (l classList) isOthersUpload(uploader author, student int) bool {
	if uploader.number == "" || anonymous.MatchString(uploader.name) {
		return false
	}
	var own evidence
	l.read(&own, uploader.name)
	hasWord := func(word string) bool { return strings.Contains(idOf(spellingOf(uploader.name)), word) }
	return len(own.claims) == 0 && !slices.ContainsFunc(l.wordsOf(student), hasWord)
}

// named returns the students in any claim, in the order of the list.
func (e evidence) named() []int {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(e.claims...))))
}

// students returns those who fit all claims, and as many hints as possible.
func (e evidence) students() []int {
	students := e.named()
	for _, claim := range e.claims {
		students = inBoth(students, claim)
	}
	for _, hint := range e.hints {
		if fewer := inBoth(students, hint); len(fewer) > 0 {
			students = fewer
		}
	}
	return students
}

func inBoth(a, b []int) []int {
	return slices.DeleteFunc(slices.Clone(a), func(student int) bool { return !slices.Contains(b, student) })
}
