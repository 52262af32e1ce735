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
}

// MatchClass finds the student of each file in a class list. The rows are exactly its people. keys can be nil.
func MatchClass(files []File, people []Person, keys []Key) Class {
	l := newClassList(people, keys)
	class := Class{Students: l.labels, Authors: make([]string, len(files)), Doubts: map[int]string{}}
	common := commonRoot(files)
	filesOf := map[int][]File{}
	for i, f := range files {
		e := l.evidenceOf(f, common)
		switch fitting := e.students(); {
		case len(fitting) != 1:
			class.Doubts[i] = l.describe(e)
		case l.isOthersUpload(e.uploader, fitting[0]):
			class.Doubts[i] = fmt.Sprintf("it names %s, but was uploaded by %s, who is not in the class list", l.list(fitting), e.uploader.name)
		default:
			class.Authors[i] = l.labels[fitting[0]]
			filesOf[fitting[0]] = append(filesOf[fitting[0]], f)
		}
	}
	class.Notes = l.notesOn(filesOf)
	return class
}

func newClassList(people []Person, keys []Key) classList {
	l := classList{people: people, keys: newRoster(keys), withName: map[string][]int{}, withID: map[string][]int{}, isAddress: map[string]bool{}}
	l.names = newRoster(say.Each(people, func(p Person) Key { return Key{Name: p.Name} }))
	for student, p := range people {
		l.withName[folded(p.Name)] = append(l.withName[folded(p.Name)], student)
		for _, id := range p.IDs {
			l.addID(student, id)
		}
	}
	for student := range people {
		l.labels = append(l.labels, l.labelOf(student))
	}
	return l
}

// participant matches the ID in Moodle's grading worksheet, whose number stands in the names of its folders.
var participant = regexp.MustCompile(`^\pL[\pL/]* (\d+)$`)

// addID adds an ID, and the short form that stands in paths.
func (l classList) addID(student int, id string) {
	short, _, isAddress := strings.Cut(participant.ReplaceAllString(id, "$1"), "@")
	for _, form := range distinct([]string{idOf(spellingOf(id)), idOf(spellingOf(short))}) {
		l.withID[form] = append(l.withID[form], student)
	}
	if isAddress {
		l.isAddress[idOf(spellingOf(id))] = true
	}
}

func idOf(s spelling) string {
	return strings.Join(say.Each(s, func(w word) string { return w.plain }), " ")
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
func (l classList) describe(e evidence) string {
	if named := e.named(); len(named) > 0 {
		return "it fits several students of the class list: " + l.list(named)
	}
	const nobody, maxSimilar = "it fits no student of the class list", 3
	if similar := l.similarTo(e.texts); len(similar) > 0 && len(similar) <= maxSimilar {
		return nobody + "; a part of the name fits " + l.list(similar)
	}
	return nobody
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

// notesOn names the students without a file, and those whose files can be from two people.
func (l classList) notesOn(filesOf map[int][]File) (notes []string) {
	var absent []int
	for student, label := range l.labels {
		files := filesOf[student]
		if len(files) == 0 {
			absent = append(absent, student)
		}
		if sources := distinct(say.Each(files, sourceOf)); len(sources) > 1 {
			folders := distinct(say.Each(files, placeOf))
			notes = append(notes, fmt.Sprintf("%s: one row joins %s; if these are different people, add the other to the class list",
				label, strings.Join(folders, ", ")))
		}
	}
	if len(absent) > 0 {
		notes = append(notes, "students without a file: "+l.list(absent))
	}
	return notes
}

// sourceOf returns the same text for two files if only the folders of tasks, attempts or days are different.
func sourceOf(f File) string {
	folders := say.Each(partsOf(filepath.Dir(f.Path)), folderName)
	exported, _ := exportedAuthor(f.Path)
	return strings.Join(slices.DeleteFunc(folders, isContent), "/") + "/" + exported.number
}

// placeOf returns the folder of a file, or the file if a platform's number stands in its own name.
func placeOf(f File) string {
	if _, isExported := exportedAuthor(filepath.Base(f.Path)); isExported {
		return f.Path
	}
	return filepath.Dir(f.Path)
}
