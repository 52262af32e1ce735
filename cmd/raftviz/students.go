package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/classroom"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cmd/raftviz/internal/gradebook"
	"raftviz/ui"
)

// maxListBytes is the largest class list. An export with all marks of a thousand students is smaller.
const maxListBytes = 4 << 20

// teachersNames has the students of --class and of --keys. Each is nil without its flag.
type teachersNames struct {
	people []gradebook.Person
	keys   []gradebook.Key
}

// classListIn returns the only value of --class, "" for none. With a list, a mistyped path would look like students without
// a file, so paths must exist.
func classListIn(values, paths []string) (string, error) {
	switch {
	case len(values) == 0:
		return "", nil
	case len(values) > 1:
		return "", say.Errorf("grade: --class is given %d times; put all students into one list", len(values))
	case values[0] == "":
		return "", say.Errorf("grade: --class is empty; give the file with the students' names")
	}
	if path, ok := firstMissing(paths); ok {
		return "", say.Errorf("grade: %s does not exist", printable(path))
	}
	return values[0], nil
}

func firstMissing(paths []string) (path string, ok bool) {
	for _, path := range paths {
		if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
			return path, true
		}
	}
	return "", false
}

// readNames reads the class list and the file of keys. Each path can be "".
func readNames(listPath, keysPath string) (names teachersNames, err error) {
	if listPath != "" {
		if names.people, err = readList(listPath); err != nil {
			return names, err
		}
	}
	if names.keys, err = readKeys(keysPath); err != nil {
		if _, listErr := readList(keysPath); listErr == nil {
			err = say.Errorf("%w; give a list of names with --class", err)
		}
	}
	return names, err
}

// readKeys returns the lines of the teacher's file of keys, nil if path is "".
func readKeys(path string) ([]gradebook.Key, error) {
	if path == "" {
		return nil, nil
	}
	keys, err := classroom.ReadKeys(path)
	return say.Each(keys, func(k ui.GuestKey) gradebook.Key { return gradebook.Key{Fingerprint: k.Fingerprint, Name: k.Name()} }), err
}

func readList(path string) ([]gradebook.Person, error) {
	if slices.Contains([]string{".xlsx", ".xls", ".ods", ".numbers"}, strings.ToLower(filepath.Ext(path))) {
		return nil, say.Errorf(`%s: the file is a spreadsheet; save the list as "CSV UTF-8"`, path)
	}
	_, text, err := script.ReadAs(path, nil, say.Word("a class list"), maxListBytes)
	if err != nil {
		return nil, err
	}
	return gradebook.ParseList(path, text)
}

// nameStudents sets the student of each file that is graded, and returns the class. It skips a file that has no student.
func (names teachersNames) nameStudents(files []homework) gradebook.Class {
	var graded []*homework
	var known []gradebook.File
	for i, f := range files {
		if f.isGraded() {
			files[i].header = grade.ReadHeader(f.path)
			graded = append(graded, &files[i])
			known = append(known, files[i].authorship())
		}
	}
	class := names.classOf(known)
	for i, student := range class.Authors {
		f := graded[i]
		f.student, f.skipped = student, class.Doubts[i]
		if f.damage != nil && !f.isGraded() {
			f.skipped = f.damage.Error() // it can be the ZIP of the whole class
		}
	}
	if len(class.Doubts) > 0 {
		class.Notes = append(class.Notes, fmt.Sprintf("%d of %d files count for nobody; "+
			"correct their names, headers or keys, or add the student or a column \"alias\" to the class list", len(class.Doubts), len(known)))
	}
	return class
}

func (names teachersNames) classOf(files []gradebook.File) gradebook.Class {
	if names.people != nil {
		return gradebook.MatchClass(files, names.people, names.keys)
	}
	return gradebook.GuessClass(files, names.keys)
}
