package gradebook

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
)

// This file finds the author of one file, if there is no class list. Only readLayout looks at the other files.

// File is what is known about the author of a file.
type File struct {
	// Root is the folder that the teacher has given, or the file's own folder if they have given the file.
	// A ZIP is a folder in both.
	Path, Root string
	// Student and Key are from the file's header, and can be "".
	Student, Key string
	// Task is the number of the task in the header, 0 for none.
	Task int
	// Topics has the titles of the homework and its tasks. Their words are no part of a name.
	Topics string

	// groups are the first folders below Root that contain several students. readLayout sets them, and corrects Root.
	groups []string
	// uploader is the student of a file from Brightspace, if readLayout has found several uploads of theirs.
	uploader string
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

// folders returns the folders below Root, as they are written.
func (f File) folders() []string {
	below, _ := filepath.Rel(f.Root, f.Path) // the path begins with Root
	parts := partsOf(below)
	return parts[:len(parts)-1]
}

// split returns the folders below Root, and the name of the file without its ending.
func (f File) split() (folders []string, stem string) {
	return say.Each(f.folders(), folderName), stemOf(filepath.Base(f.Path))
}

func stemOf(file string) string { return cmp.Or(ending.ReplaceAllString(file, ""), file) }

// folderName returns the name of a folder, which can be a ZIP.
func folderName(written string) string {
	if IsZip(written) {
		return stemOf(written)
	}
	return written
}

// candidates returns the folders below Root that can be a person's, without those that contain several students.
func (f File) candidates() []string {
	folders, _ := f.split()
	return slices.DeleteFunc(folders, isContent)[len(f.groups):]
}

// guess finds a name in the path. A name of the roster comes first, then the first folder that can be a person's, then
// the file.
func (r roster) guess(f File) author {
	if a, ok := r.listedInPath(f); ok {
		return a
	}
	folders, stem := f.split()
	persons, given := f.candidates(), folderName(filepath.Base(f.Root))
	inGroups := func(name string) string { return strings.Join(append(slices.Clone(f.groups), name), "/") }
	switch {
	case f.uploader != "":
		return author{name: inGroups(f.uploader), source: fromFolder}
	case len(persons) > 0:
		return author{name: inGroups(persons[0]), source: fromFolder}
	case len(f.groups) > 0 && isContent(stem):
		return author{name: strings.Join(f.groups, "/"), source: fromFolder}
	case isContent(stem) && isPersonsFolder(given):
		return author{name: cmp.Or(r.ownerOf(given), given), source: fromFolder}
	case isContent(stem) && len(folders) > 0:
		return author{name: folders[0], source: fromFolder}
	}
	return author{name: inGroups(stem), source: fromFile}
}

// listedInPath returns the student of the roster after whom a file or one of its folders is named.
func (r roster) listedInPath(f File) (a author, ok bool) {
	folders, stem := f.split()
	if at := slices.IndexFunc(folders, r.has); at >= 0 {
		return author{name: folders[at], source: fromFolder}, true
	}
	if r.has(stem) {
		return author{name: stem, source: fromFile}, true
	}
	if names := r.namesIn(stem); len(names) == 1 {
		return author{name: names[0], source: fromFile}, true
	}
	if owners := distinct(say.Each(folders, r.ownerOf)); len(owners) == 1 {
		return author{name: owners[0], source: fromFolder}, true
	}
	return a, false
}

func isPersonsFolder(name string) bool {
	return strings.Trim(name, `./\`) != "" && !isContent(name)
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
