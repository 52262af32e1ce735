package grader

import (
	"os"
	"path/filepath"
	"regexp"

	"raftviz/cluster/grade"
	"raftviz/internal/gradebook"
)

// This file reads the times and the replaced files that internal/class/handin writes. docs/grading.md describes both.

const replacedDir = "replaced"

var replacedName = regexp.MustCompile(`^(.+\.raft)\.\d+\.bak$`)

// unusedDates returns the dates in the file's path, from the given folder on.
func (f homework) unusedDates() []string {
	path, err := filepath.Rel(filepath.Dir(filepath.Clean(f.root)), f.name())
	if err != nil {
		path = f.name()
	}
	return gradebook.UnusedDates(path, f.person)
}

// original returns the path that a file had before serve replaced it. For other files, it returns their path.
func (f homework) original() string {
	dir, m := filepath.Dir(f.path), replacedName.FindStringSubmatch(filepath.Base(f.path))
	if m == nil || filepath.Base(dir) != replacedDir {
		return f.path
	}
	return filepath.Join(filepath.Dir(dir), m[1])
}

// isOrphan reports whether the file is a replaced one whose newest version is deleted.
func (f homework) isOrphan() bool {
	_, err := os.Lstat(f.original())
	return f.isReplaced() && err != nil
}

func (f homework) isReplaced() bool { return f.original() != f.path }

// authorship returns what decides the student of a file. A replaced file stands in the place of the file that has replaced
// it. It also takes the name in that file's header, which the student or the teacher can have corrected.
func (f homework) authorship() gradebook.File {
	known := gradebook.File{Path: f.in.nameOf(f.original()), Root: f.root, Student: f.header.Student, Key: f.header.Key, Task: f.header.Task.Number}
	if !f.isReplaced() {
		return known
	}
	if filepath.Clean(f.root) == filepath.Dir(f.name()) {
		known.Root = filepath.Dir(known.Path)
	}
	if newest := grade.ReadHeader(f.original()); newest.Student != "" && newest.Key == known.Key {
		known.Student = newest.Student
	}
	return known
}

// withReplaced returns the files, and once each file that one of them has replaced.
func withReplaced(files []homework) (all []homework) {
	added := map[string]bool{}
	add := func(path string, beside homework) {
		if !added[path] {
			added[path] = true
			all = append(all, homework{path: path, in: beside.in, root: beside.root})
		}
	}
	earlier := replacedBeside(files)
	for _, f := range files {
		if f.isReplaced() {
			add(filepath.Clean(f.path), f)
			continue
		}
		for _, path := range earlier[filepath.Clean(f.path)] {
			add(path, f)
		}
		all = append(all, f)
	}
	return all
}

func hasReplacedFiles(dir string) bool {
	info, err := os.Lstat(filepath.Join(dir, replacedDir))
	return err == nil && info.IsDir()
}

// replacedBeside returns the paths of the replaced files that belong to the folders of some files, by their original path.
func replacedBeside(files []homework) map[string][]string {
	dirs := map[string]bool{}
	for _, f := range files {
		dirs[filepath.Join(filepath.Dir(f.path), replacedDir)] = true
	}
	paths := map[string][]string{}
	for dir := range dirs {
		if info, err := os.Lstat(dir); err != nil || !info.IsDir() {
			continue // grade follows no links
		}
		entries, _ := os.ReadDir(dir) // findHomework lists a folder that cannot be read
		for _, entry := range entries {
			if f := (homework{path: filepath.Join(dir, entry.Name())}); f.isReplaced() {
				paths[f.original()] = append(paths[f.original()], f.path)
			}
		}
	}
	return paths
}
