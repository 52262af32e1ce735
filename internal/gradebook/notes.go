package gradebook

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// notesOn returns a line for each decision about names that the teacher should check.
func notesOn(students []*student, r roster) (notes []string) {
	list := func(about string, holds func(*student) bool) {
		found := slices.DeleteFunc(slices.Clone(students), func(s *student) bool { return !holds(s) })
		if len(found) > 0 {
			notes = append(notes, about+": "+strings.Join(say.Each(found, labelOf), ", "))
		}
	}
	list("names that are guessed from files", func(s *student) bool { return s.hasNameFrom(fromFile) })
	list("names that are guessed from folders", func(s *student) bool { return s.hasNameFrom(fromFolder) })
	list("students with the same name, whom a platform's numbers keep apart", func(s *student) bool { return folded(s.label) != s.foldedName })
	list("students without a file", func(s *student) bool { return len(s.files) == 0 })
	if len(r.names) > 0 {
		list("names that are not in the file of keys", func(s *student) bool { return len(s.keys) == 0 })
		list("students with a file that has none of their keys", (*student).hasFileWithoutOwnKey)
	}
	for _, s := range students {
		notes = slices.Concat(notes, s.joinNotes(), s.headerNotes(r))
	}
	return slices.Concat(notes, sharedKeys(students), splitNames(students))
}

// splitNames names the rows that differ only in the folder of their group. They can be one student's.
func splitNames(students []*student) (notes []string) {
	rows := map[string][]string{}
	for _, s := range students {
		if s.number == "" {
			rows[path.Base(s.foldedName)] = append(rows[path.Base(s.foldedName)], s.label)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		if len(rows[name]) > 1 {
			notes = append(notes, fmt.Sprintf("%s count as different students; %s", strings.Join(rows[name], ", "), askForList))
		}
	}
	return notes
}

func (s *student) hasNameFrom(from source) bool {
	return slices.ContainsFunc(s.files, func(f authored) bool { return f.source == from })
}

func (s *student) hasFileWithoutOwnKey() bool {
	return len(s.keys) > 0 && slices.ContainsFunc(s.files, func(f authored) bool {
		return !slices.ContainsFunc(s.keys, func(k Key) bool { return k.Fingerprint == f.Key })
	})
}

// joinNotes names the differences between a student's files that can mean two people.
func (s *student) joinNotes() (notes []string) {
	note := func(kind string, values []string) {
		if values = distinct(values); len(values) > 1 {
			notes = append(notes, fmt.Sprintf("%s: one row joins the %s %s; give different people different names",
				s.label, kind, strings.Join(values, ", ")))
		}
	}
	note("spellings", say.Each(s.spellings(), func(a author) string { return `"` + a.name + `"` }))
	note("keys", s.fingerprints())
	note("numbers", say.Each(s.files, func(f authored) string { return f.number }))
	if folders := distinct(say.Each(s.files, authored.folder)); len(folders) > 1 {
		notes = append(notes, fmt.Sprintf("%s: one row joins the folders %s; %s", s.label, strings.Join(folders, ", "), askForList))
	}
	return notes
}

// askForList ends a note about a guess.
const askForList = "if that is wrong, give the students' names with --class"

func (f authored) folder() string { return filepath.Dir(f.Path) }

// fingerprints returns the student's keys in the teacher's file and in the headers.
func (s *student) fingerprints() []string {
	listed := say.Each(s.keys, func(k Key) string { return k.Fingerprint })
	return distinct(append(listed, say.Each(s.files, func(f authored) string { return f.Key })...))
}

// headerNotes names the files whose header disagrees with their path or with their row.
func (s *student) headerNotes(r roster) (notes []string) {
	for _, f := range s.files {
		if claimed, others := r.conflictIn(f.File); len(others) > 0 {
			notes = append(notes, fmt.Sprintf("%s is named after %s, but its header says %s; it counts for %s",
				f.Path, strings.Join(others, " and "), claimed, s.label))
		}
		if claimed := r.identityOf(author{name: f.Student}).foldedName; claimed != "" && claimed != s.foldedName {
			notes = append(notes, fmt.Sprintf("%s counts for %s; the name %s in its header is ignored", f.Path, s.label, f.Student))
		}
	}
	return distinct(notes)
}

// conflictIn returns the student in a file's header, and the students of the roster whom a part of its path names instead.
func (r roster) conflictIn(f File) (claimed string, others []string) {
	a, ok := r.headerAuthor(f)
	if !ok {
		return "", nil
	}
	claimed = cmp.Or(r.find(a.name), a.name)
	folders, stem := f.split()
	for _, part := range append(folders, stem) {
		if names := r.namesIn(part); !slices.Contains(names, claimed) {
			others = append(others, names...)
		}
	}
	return claimed, distinct(others)
}

// sharedKeys names the students who have the same key. One of them can have copied a file.
func sharedKeys(students []*student) (notes []string) {
	owners := map[string][]string{}
	for _, s := range students {
		for _, key := range s.fingerprints() {
			owners[key] = append(owners[key], s.label)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(owners)) {
		if len(owners[key]) > 1 {
			notes = append(notes, fmt.Sprintf("several students have the key %s: %s", key, strings.Join(owners[key], ", ")))
		}
	}
	return notes
}

// distinct returns the sorted values without repetitions and without "".
func distinct(values []string) []string {
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(values))), func(v string) bool { return v == "" })
}
