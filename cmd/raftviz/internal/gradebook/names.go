package gradebook

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
)

// This file finds the author of one file. It never looks at another file, so no file can take points from a student.

// File is what is known about the author of a file.
type File struct {
	// Root is the folder that the teacher has given, or the file's own folder if they have given the file.
	// FindRoots corrects it.
	Path, Root string
	// Student and Key are from the file's header, and can be "".
	Student, Key string
}

// Key is a line of the teacher's file of keys. Name can be "".
type Key struct{ Fingerprint, Name string }

// author is the student of a file.
type author struct {
	name string
	// number is the student's number on a learning platform, "" for none.
	number string
	source source
}

// source says where a name comes from. A higher one spells it more reliably.
type source int

const (
	fromFile source = iota
	fromFolder
	fromHeader
	fromPlatform
	fromKey
)

// roster has the students in the teacher's file of keys. It is empty without such a file.
type roster struct {
	nameOfKey map[string]string
	// names has the spelling of each folded name.
	names map[string]string
	// spellings has the words of each folded name.
	spellings map[string]spelling
}

func newRoster(keys []Key) roster {
	r := roster{map[string]string{}, map[string]string{}, map[string]spelling{}}
	for _, k := range slices.Backward(keys) { // the first line of a key counts, as in raftviz serve
		r.nameOfKey[k.Fingerprint] = k.owner().name
		r.names[folded(k.owner().name)] = k.owner().name
		r.spellings[folded(k.owner().name)] = spellingOf(k.owner().name)
	}
	return r
}

func (k Key) owner() author {
	return author{name: cmp.Or(k.Name, grade.NameOfKey(k.Fingerprint)), source: fromKey}
}

func (r roster) has(name string) bool { return r.find(name) != "" }

// authorOf trusts a platform more than the header, which a student can have copied.
func (r roster) authorOf(f File) author {
	if a, ok := exportedAuthor(f.Path); ok {
		return a
	}
	if a, ok := r.headerAuthor(f); ok {
		return a
	}
	return r.guess(f)
}

// headerAuthor returns the owner of the header's key, or else the name in the header.
func (r roster) headerAuthor(f File) (a author, ok bool) {
	if name, ok := r.nameOfKey[f.Key]; ok {
		return author{name: name, source: fromKey}, true
	}
	return author{name: f.Student, source: fromHeader}, folded(f.Student) != ""
}

// exported matches the names that learning platforms give. The groups are the student and their number.
var exported = []*regexp.Regexp{
	regexp.MustCompile(`([^/]+)_(\d+)_assignsubmission_`),                   // Moodle
	regexp.MustCompile(`([^/_]+)(?:_LATE|_late)?_(\d+)_\d{4,}_[^/]+$`),      // Canvas
	regexp.MustCompile(`_([^/_]+)()_attempt_\d{4}(?:-\d\d){5}(?:_[^/]+)?$`), // Blackboard, whose user names are unique
}

func exportedAuthor(path string) (a author, ok bool) {
	for _, pattern := range exported {
		if m := pattern.FindStringSubmatch(filepath.ToSlash(path)); m != nil {
			return author{m[1], m[2], fromPlatform}, true
		}
	}
	return a, false
}

var (
	// ending matches what follows the student in the name of a file: "-task2 (1).raft.txt".
	ending = regexp.MustCompile(`(?i)([-_ .]task[-_ ]?(\d+|[a-z]))?( \(\d+\))?(\.raft)?(\.txt)?$`)
	// noPerson matches the usual names of folders and files that say what they contain: "late", "Week 5", "task_2".
	// A submission with a long number is that of one student.
	noPerson = regexp.MustCompile(`(?i)^(late|old|new|final|backup|src|zip|me|main|hw|homework|week|lab|` +
		`(assignment|exercise|task|solution|answer)s?|hand-?ins|submissions|迟交|补交|作业)[-_ ]?\d*$|` +
		`^(hand-?in|submission)[-_ ]?\d{0,2}$`)
	// group matches the usual names of folders with several students: "Group A", "section2".
	group = regexp.MustCompile(`(?i)^(group|section|class|tutorial)([-_ ].+|\d*|[a-z])$|[班组]$`)
)

// split returns the folders below Root, and the name of the file without its ending.
func (f File) split() (folders []string, stem string) {
	below, _ := filepath.Rel(f.Root, f.Path) // the path begins with Root
	parts := strings.Split(below, string(filepath.Separator))
	file := parts[len(parts)-1]
	return parts[:len(parts)-1], cmp.Or(ending.ReplaceAllString(file, ""), file)
}

// guess finds a name in the path. A name of the roster comes first, then the first folder that can be a person's, then
// the file.
func (r roster) guess(f File) author {
	folders, stem := f.split()
	if at := slices.IndexFunc(folders, r.has); at >= 0 {
		return author{name: folders[at], source: fromFolder}
	}
	if r.has(stem) {
		return author{name: stem, source: fromFile}
	}
	if names := r.namesIn(stem); len(names) == 1 {
		return author{name: names[0], source: fromFile}
	}
	persons, given := slices.DeleteFunc(slices.Clone(folders), noPerson.MatchString), filepath.Base(f.Root)
	switch {
	case len(persons) > 1 && group.MatchString(persons[0]):
		return author{name: persons[0] + "/" + persons[1], source: fromFolder}
	case len(persons) > 0:
		return author{name: persons[0], source: fromFolder}
	case noPerson.MatchString(stem) && isPersonsFolder(given):
		return author{name: given, source: fromFolder}
	case noPerson.MatchString(stem) && len(folders) > 0:
		return author{name: folders[0], source: fromFolder}
	}
	return author{name: stem, source: fromFile}
}

func isPersonsFolder(name string) bool {
	return strings.Trim(name, `./\`) != "" && !noPerson.MatchString(name)
}

// folded returns the same text for "Anna Li", "ANNA  LI" and the file name "anna_li". Invisible characters do not count.
func folded(name string) string {
	visible := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Cf, r) {
			return -1
		}
		return unicode.ToLower(r)
	}, say.UTF8(name))
	isBlank := func(r rune) bool { return unicode.IsSpace(r) || r == '-' || r == '_' }
	return strings.Join(strings.FieldsFunc(norm.NFC.String(visible), isBlank), " ")
}
