package gradebook

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftviz/cluster/say"
)

// File is what is known about the author of a file.
type File struct {
	// Root is the folder that the teacher has given, or the file's own folder if they have given the file.
	Path, Root string
	// Student and Key are from the file's header, and can be "".
	Student, Key string
}

// author is a name, with the key or the place that distinguishes it from a namesake. Both can be "".
type author struct{ name, key, place string }

// Students returns the student of each file. Different students have different results, even if they have one name.
func Students(files []File) []string {
	authors := authorsOf(files)
	groups := map[string]*namesakes{}
	for _, a := range authors {
		name := folded(a.name)
		if groups[name] == nil {
			groups[name] = &namesakes{name: a.name, keys: map[string]bool{}, places: map[string]bool{}}
		}
		groups[name].add(a)
	}
	return say.Each(authors, func(a author) string { return say.UTF8(groups[folded(a.name)].label(a)) })
}

// namesakes are the authors with one name. They are one student, unless they have several keys or several places.
type namesakes struct {
	name         string
	keys, places map[string]bool
}

func (n *namesakes) add(a author) {
	switch {
	case a.key != "":
		n.name, n.keys[a.key] = a.name, true
	case a.place != "":
		n.places[a.place] = true
	}
}

func (n *namesakes) label(a author) string {
	areSeveral := len(n.keys) > 1 || len(n.places) > 1
	if difference := cmp.Or(a.key, a.place); areSeveral && difference != "" {
		return n.name + " (" + difference + ")"
	}
	return n.name
}

// folded returns the same text for "Anna Li" and for the file name "anna-li".
func folded(name string) string {
	return strings.ReplaceAll(strings.ToLower(norm.NFC.String(say.UTF8(name))), " ", "-")
}

func authorsOf(files []File) []author {
	roots, nameOfKey := innerRoots(files), map[string]string{}
	return say.Each(files, func(f File) author {
		f.Root = roots[f.Root]
		a := f.author()
		if a.key != "" { // the teacher can have corrected the name in the key's line
			a.name = cmp.Or(nameOfKey[a.key], a.name)
			nameOfKey[a.key] = a.name
		}
		return a
	})
}

// innerRoots returns the folder with the students for each Root. An unpacked archive can have further folders around it.
func innerRoots(files []File) map[string]string {
	shared := map[string][]string{}
	for _, f := range files {
		parts := f.parts()
		around := parts[:max(len(parts)-2, 0)]
		if before, ok := shared[f.Root]; ok {
			around = around[:min(len(around), len(before))]
			for !slices.Equal(around, before[:len(around)]) {
				around = around[:len(around)-1]
			}
		}
		shared[f.Root] = around
	}
	roots := map[string]string{}
	for root, around := range shared {
		roots[root] = filepath.Join(root, filepath.Join(around...))
	}
	return roots
}

// parts returns the folders below Root, and the name of the file.
func (f File) parts() []string {
	below, _ := filepath.Rel(f.Root, f.Path)
	return strings.Split(below, string(filepath.Separator))
}

// exported matches the names that learning platforms give. The first group is the student, and the last one their number.
var exported = []*regexp.Regexp{
	regexp.MustCompile(`([^/]+)_(\d+)_assignsubmission_`),                 // Moodle
	regexp.MustCompile(`([^/_]+)(?:_LATE|_late)?_(\d+)_\d{4,}_[^/]+$`),    // Canvas
	regexp.MustCompile(`_([^/_]+)_attempt_\d{4}(?:-\d\d){5}(?:_[^/]+)?$`), // Blackboard
}

// ending matches what follows the student in the name of a file: "-task2 (1).raft.txt".
var ending = regexp.MustCompile(`(?i)([-_ .]task[-_ ]?(\d+|[a-z]))?( \(\d+\))?(\.raft)?(\.txt)?$`)

// author trusts a platform more than the header, which a student can have copied.
func (f File) author() author {
	for _, pattern := range exported {
		if m := pattern.FindStringSubmatch(filepath.ToSlash(f.Path)); m != nil {
			return author{name: m[1], place: m[len(m)-1]}
		}
	}
	parts := f.parts()
	if len(parts) > 1 {
		return author{cmp.Or(f.Student, parts[0]), f.Key, parts[0]}
	}
	if f.Student != "" {
		return author{name: f.Student, key: f.Key}
	}
	return author{cmp.Or(ending.ReplaceAllString(parts[0], ""), parts[0]), f.Key, f.Root}
}
