package gradebook

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// Class says who has a row, and for whom each file counts.
type Class struct {
	// Students has the name of each row, and Authors that of each file's row, or "" if the file counts for nobody.
	Students, Authors []string
	// Doubts says why a file counts for nobody, or why the teacher should check it, by the file's index.
	Doubts map[int]Doubt
	// Notes says what was joined, ignored or guessed.
	Notes []string
	// people has the person of each row, nil without a class list.
	people []Person
}

// Doubt is a reason to check a file.
type Doubt struct {
	Reason string
	// Students has the rows whose marks can be wrong because of it.
	Students []string
}

// identity is what the files of one student have in common. It follows from one file and the teacher's keys.
type identity struct{ foldedName, number string }

// student has the lines of the teacher's keys and the files with one identity.
type student struct {
	identity
	// label is the name in the table.
	label string
	keys  []Key
	files []authored
}

// authored is a file with its author.
type authored struct {
	File
	author
}

// GuessClass finds the students of some files without a class list. Each name in keys has a row, also without a file.
// keys can be nil.
func GuessClass(files []File, keys []Key) Class {
	files, notes := newRoster(keys).readLayout(files)
	class := newClass(files, keys)
	class.Notes = append(class.Notes, notes...)
	return class
}

// newClass is GuessClass for files whose layout is known.
func newClass(files []File, keys []Key) Class {
	roster := newRoster(keys)
	var students []*student
	known := map[identity]*student{}
	studentOf := func(a author) *student {
		id := roster.identityOf(a)
		if known[id] == nil {
			known[id] = &student{identity: id}
			students = append(students, known[id])
		}
		return known[id]
	}
	for _, k := range keys {
		s := studentOf(k.owner())
		s.keys = append(s.keys, k)
	}
	authors := say.Each(files, func(f File) *student {
		a := roster.authorOf(f)
		s := studentOf(a)
		s.files = append(s.files, authored{f, a})
		return s
	})
	setLabels(students)
	return Class{Students: say.Each(students, labelOf), Authors: say.Each(authors, labelOf), Notes: notesOn(students, roster)}
}

// identityOf keeps the namesakes of a platform apart. A name in the teacher's keys is always one student.
func (r roster) identityOf(a author) identity {
	if listed := r.find(a.name); listed != "" {
		return identity{foldedName: folded(listed)}
	}
	return identity{folded(a.name), a.number}
}

// setLabels adds the number to each name that several students have. None of them keeps the plain name, because a
// teacher would take it for the row that it was before the other files came.
func setLabels(students []*student) {
	namesakes := map[string]int{}
	for _, s := range students {
		namesakes[s.foldedName]++
	}
	for _, s := range students {
		s.label = say.UTF8(slices.MaxFunc(s.spellings(), bySpelling).name)
		if namesakes[s.foldedName] > 1 {
			s.label += " (" + cmp.Or(s.number, "no number") + ")"
		}
	}
}

func labelOf(s *student) string { return s.label }

// spellings returns the student's name in each of their keys and files.
func (s *student) spellings() []author {
	return append(say.Each(s.keys, Key.owner), say.Each(s.files, func(f authored) author { return f.author })...)
}

// bySpelling orders the spellings of one name by their source. Then "Anna Li" is above "anna li" and "ANNA LI".
func bySpelling(a, b author) int {
	return cmp.Or(cmp.Compare(a.source, b.source), cmp.Compare(letterCases(a.name), letterCases(b.name)))
}

// letterCases counts which of upper case and lower case a name has.
func letterCases(name string) (count int) {
	for _, inOneCase := range []string{strings.ToLower(name), strings.ToUpper(name)} {
		if name != inOneCase {
			count++
		}
	}
	return count
}
