package gradebook

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// This file decides whether a folder is one student's or contains several, if there is no class list. "anna/first" and
// "by-mail/anna" have the same form, so the decision needs the other folders. Marks depend on these rules, so they are frozen.

// reading says what a folder is.
type reading int

const (
	oneStudent reading = iota
	// sameStudents means that the folder has the same students as its neighbours, such as the folder of a task.
	sameStudents
	// ownStudents means that the folder has students of its own, who can be namesakes of those in other folders.
	ownStudents
	// undecided is read as ownStudents, so that nobody gets another's points.
	undecided
)

// layout collects the doubts about the folders of some files.
type layout struct {
	roster
	// named has the folded names that headers and platforms give.
	named map[string]bool
	uses  nameUses
	notes []string
	// mixed describes the folders that count as one student, although the names of their files could be students.
	mixed []string
}

// readLayout returns the files with the folders around their students marked, and notes about what nothing has decided.
func (r roster) readLayout(files []File) ([]File, []string) {
	files = r.findRoots(files)
	l := layout{roster: r, named: map[string]bool{}, uses: usesOf(files)}
	var guessed []*File
	for i, f := range files {
		a := r.authorOf(f)
		if isCertain := a.source > fromFolder || r.has(a.name); isCertain {
			l.named[folded(a.name)] = true
		} else {
			guessed = append(guessed, &files[i])
		}
	}
	l.readLevel(guessed)
	joinUploads(guessed)
	if len(l.mixed) > 0 {
		l.notes = append(l.notes, fmt.Sprintf("each of these folders counts as one student, although its files have different names: %s; %s",
			strings.Join(l.mixed, ", "), askForList))
	}
	return files, l.notes
}

// readLevel reads the first folder of each file, and then the folders in those that contain students.
func (l *layout) readLevel(files []*File) {
	level := foldersOf(files)
	readings := l.readingsOf(level)
	var deeper []*File
	for i, f := range level {
		switch readings[i] {
		case oneStudent:
			l.noteMixedFiles(f)
			continue
		case undecided:
			l.notes = append(l.notes, fmt.Sprintf("%s can be one student or several, so %s each have a row; %s",
				f.path(), strings.Join(f.inner, ", "), askForList))
		}
		for _, file := range f.files {
			if name := file.candidates()[0]; readings[i] == sameStudents && len(file.groups) == 0 {
				*file = file.below([]string{name})
			} else {
				file.groups = append(file.groups, name)
			}
		}
		deeper = append(deeper, f.files...)
	}
	if len(deeper) > 0 {
		l.readLevel(deeper)
	}
}

// readingsOf reads the folders of one level.
func (l *layout) readingsOf(level []*folder) []reading {
	if areTasks(level, l.uses) {
		return slices.Repeat([]reading{sameStudents}, len(level))
	}
	readings := say.Each(level, func(f *folder) reading { return l.read(f) })
	if haveEachTaskOnce(level) {
		for i := range readings {
			if readings[i] == undecided {
				readings[i] = oneStudent
			}
		}
	}
	if !slices.Contains(readings, ownStudents) && !slices.Contains(readings, undecided) {
		return readings
	}
	for i, f := range level { // a group can have only one student
		hasOnlyOneName := len(f.inner) == 1 && !f.hasOwnFiles(l.uses) && !l.uses.repeat(f.inner)
		if readings[i] == oneStudent && hasOnlyOneName && !l.isPerson(f.name) {
			readings[i] = ownStudents
		}
	}
	return readings
}

// read applies the rules for one folder, the most reliable first.
func (l *layout) read(f *folder) reading {
	if len(f.inner) == 0 {
		return l.readFiles(f)
	}
	isPerson, hasPersons := l.isPerson(f.name), halfOf(f.inner, l.isPerson)
	switch {
	case group.MatchString(f.name):
		return ownStudents
	case isPerson && !hasPersons:
		return oneStudent
	case f.hasOwnFiles(l.uses) && len(f.inner) == 1, halfOf(f.inner, f.isNamedIn):
		return oneStudent
	case hasPersons && !isPerson && l.uses.repeat(f.inner):
		return sameStudents
	case !isPerson && l.hasPersonsBelow(f):
		return ownStudents
	case len(f.inner) == 1, f.hasOwnFiles(l.uses), l.uses.repeat(f.inner), isSeries(f.inner):
		return oneStudent
	}
	return undecided
}

// readFiles reads a folder that has only files. A student can give their files any name, so this needs more evidence.
func (l *layout) readFiles(f *folder) reading {
	hasPersons := halfOf(f.stems, l.isPerson) && !l.isPerson(f.name)
	if f.hasTaskTwice() && (hasPersons || group.MatchString(f.name)) {
		return ownStudents
	}
	return oneStudent
}

func (l *layout) isPerson(name string) bool {
	return l.named[folded(name)] || l.has(name) || looksLikePerson(name)
}

// hasPersonsBelow reports whether at least half of the files are in a person's folder, at any depth below a folder.
func (l *layout) hasPersonsBelow(f *folder) bool {
	isInPersonsFolder := func(file *File) bool { return slices.ContainsFunc(file.candidates()[1:], l.isPerson) }
	return halfOf(f.inner, l.isPerson) || halfOf(f.files, isInPersonsFolder)
}

// noteMixedFiles notes a folder that counts as one student, if its files can be those of several.
func (l *layout) noteMixedFiles(f *folder) {
	canBeSeveral := !l.isPerson(f.name) || f.hasTaskTwice() || halfOf(f.stems, l.isPerson)
	if len(f.stems) > 1 && canBeSeveral {
		l.mixed = append(l.mixed, fmt.Sprintf("%s (%s)", f.path(), strings.Join(f.stems, ", ")))
	}
}

// joinUploads gives one student all uploads that Brightspace has put into folders or files with their times.
func joinUploads(files []*File) {
	nameOf := func(f *File) string { return append(f.candidates(), stemOf(filepath.Base(f.Path)))[0] }
	uploads := map[string][]string{}
	for _, f := range files {
		if uploader := uploaderOf(nameOf(f)); uploader != "" {
			uploads[uploader] = distinct(append(uploads[uploader], nameOf(f)))
		}
	}
	for _, f := range files {
		if uploader := uploaderOf(nameOf(f)); len(uploads[uploader]) > 1 {
			f.uploader = uploader
		}
	}
}
