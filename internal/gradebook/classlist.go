package gradebook

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// classList finds the students of files among the people of a teacher's list. A student is an index into people.
type classList struct {
	people []Person
	labels []string
	// names compares spellings with the names of the list, and keys has the names of the teacher's keys.
	names, keys roster
	// withName and withID have the students with each folded name, and with each ID in the form of idOf.
	withName, withID map[string][]int
	isAddress        map[string]bool
	// withExactID has the students with each ID in lower case, with its punctuation.
	withExactID map[string][]int
	// spellings has each student's name, and shortIDs their IDs as they stand in paths.
	spellings []spelling
	shortIDs  map[int][]string
	// fitting has the results of studentsNamed.
	fitting map[string][]int
}

// MatchClass finds the student of each file in a class list. The rows are exactly its people. keys can be nil.
func MatchClass(files []File, people []Person, keys []Key) Class {
	l := newClassList(people, keys)
	common := commonRoot(files)
	all := say.Each(files, func(f File) *evidence { return l.evidenceOf(f, common) })
	dropSharedClaims(all)
	l.addGivenFolder(all, common)
	for _, e := range all {
		l.choose(e)
	}
	objections := l.objectionsTo(all)
	class := Class{Students: l.labels, Authors: make([]string, len(files)), Doubts: map[int]Doubt{}, people: people}
	for i, e := range all {
		switch o := objections[e]; {
		case len(e.students) != 1:
			class.Doubts[i] = l.describe(e)
		case o.contradicts:
			class.Doubts[i] = l.doubt("it names %s", e.students).but(o)
		case o.reason != "":
			class.Doubts[i] = l.doubt("it counts for %s", e.students).but(o)
			fallthrough
		default:
			class.Authors[i] = l.labels[e.students[0]]
		}
	}
	class.noteAbsent()
	return class
}

// objectionsTo judges the files that fit one student.
func (l classList) objectionsTo(all []*evidence) map[*evidence]objection {
	s, objections := l.survey(all), map[*evidence]objection{}
	var counted []*evidence
	for _, e := range all {
		if len(e.students) != 1 {
			continue
		}
		if objections[e] = s.objectionTo(e, e.students[0]); !objections[e].contradicts {
			counted = append(counted, e)
		}
	}
	for e, o := range twoPeople(counted) {
		if objections[e].reason == "" {
			objections[e] = o
		}
	}
	return objections
}

// doubt returns a doubt about some students, whose names replace the %s in format.
func (l classList) doubt(format string, students []int) Doubt {
	return Doubt{fmt.Sprintf(format, l.list(students)), say.Each(students, func(student int) string { return l.labels[student] })}
}

func (d Doubt) but(o objection) Doubt {
	return Doubt{d.Reason + ", but " + o.reason, slices.Concat(d.Students, o.others)}
}

func newClassList(people []Person, keys []Key) classList {
	l := classList{people: people, keys: newRoster(keys), withName: map[string][]int{}, withID: map[string][]int{}, isAddress: map[string]bool{},
		withExactID: map[string][]int{}, shortIDs: map[int][]string{}, fitting: map[string][]int{}}
	l.names = newRoster(say.Each(people, func(p Person) Key { return Key{Name: p.Name} }))
	for student, p := range people {
		l.spellings = append(l.spellings, spellingOf(p.Name))
		l.withName[folded(p.Name)] = append(l.withName[folded(p.Name)], student)
		for _, id := range slices.Concat(p.IDs, p.otherForms) {
			l.addID(student, id)
		}
	}
	for student := range people {
		l.labels = append(l.labels, l.labelOf(student))
	}
	return l
}

// participant matches the ID in Moodle's grading worksheet, whose number stands in the names of its folders.
var participant = regexp.MustCompile(`^\pL+(?: |/\pL+ ?|\p{Han})(\d+)$`)

// addID adds an ID, and the short form that stands in paths.
func (l classList) addID(student int, id string) {
	short, _, isAddress := strings.Cut(participant.ReplaceAllString(id, "$1"), "@")
	for _, form := range distinct([]string{idOf(spellingOf(id)), idOf(spellingOf(short))}) {
		l.withID[form] = append(l.withID[form], student)
	}
	if slices.Contains(l.people[student].preferred, id) {
		return // it is no login of a platform
	}
	for _, form := range distinct([]string{strings.ToLower(id), strings.ToLower(short)}) {
		l.withExactID[form] = append(l.withExactID[form], student)
	}
	l.shortIDs[student] = append(l.shortIDs[student], strings.ToLower(short))
	if isAddress {
		l.isAddress[idOf(spellingOf(id))] = true
	}
}

// idOf returns the same text for all spellings of an ID. A spreadsheet drops the zeros before a number.
func idOf(s spelling) string {
	id := strings.Join(plainWords(s), " ")
	if short := strings.TrimLeft(id, "0"); isNumber(id) && len(short) >= minIDDigits {
		return short
	}
	return id
}

// labelOf returns the name of a student's row. Namesakes also get an ID of their own, or else their line.
func (l classList) labelOf(student int) string {
	p := l.people[student]
	if len(l.withName[folded(p.Name)]) == 1 {
		return p.Name
	}
	for _, id := range p.IDs {
		if owners := slices.Compact(slices.Clone(l.withID[idOf(spellingOf(id))])); len(owners) == 1 {
			return p.Name + " (" + id + ")"
		}
	}
	return fmt.Sprintf("%s (line %d)", p.Name, p.Line)
}

// commonRoot returns the innermost folder around all that the teacher has given.
func commonRoot(files []File) []string {
	var common []string
	for i, f := range files {
		root := partsOf(filepath.Clean(f.Root))
		if i == 0 {
			common = root
		}
		for len(common) > len(root) || !slices.Equal(common, root[:len(common)]) {
			common = common[:len(common)-1]
		}
	}
	return common
}

// describe says why a file counts for nobody.
func (l classList) describe(e *evidence) Doubt {
	if named := e.named(); len(named) > 0 {
		return l.doubt("it fits several students of the class list: %s", named)
	}
	const nobody, maxSimilar = "it fits no student of the class list", 3
	texts := say.Each(e.fields, func(f field) string { return f.text })
	if similar := l.similarTo(texts); len(similar) > 0 && len(similar) <= maxSimilar {
		return l.doubt(nobody+"; a part of the name fits %s", similar)
	}
	return Doubt{Reason: nobody}
}

// similarTo returns the students whose names have the most words in common with some texts.
func (l classList) similarTo(texts []string) (similar []int) {
	words, most := strings.Fields(idOf(spellingOf(strings.Join(texts, " ")))), 1
	for student := range l.people {
		shared := slices.DeleteFunc(l.wordsOf(student), func(word string) bool { return !slices.Contains(words, word) })
		switch {
		case len(shared) > most:
			similar, most = []int{student}, len(shared)
		case len(shared) == most:
			similar = append(similar, student)
		}
	}
	return similar
}

func (l classList) list(students []int) string {
	return strings.Join(say.Each(students, func(student int) string { return l.labels[student] }), "; ")
}

// noteAbsent names the students without a file. A file that resembles nobody can be theirs.
func (c *Class) noteAbsent() {
	absent := slices.DeleteFunc(slices.Clone(c.Students), func(student string) bool { return slices.Contains(c.Authors, student) })
	if len(absent) > 0 {
		c.Notes = append(c.Notes, "students without a file: "+strings.Join(absent, "; "))
	}
	for i, d := range c.Doubts {
		if d.Students == nil {
			c.Doubts[i] = Doubt{d.Reason, absent}
		}
	}
}
