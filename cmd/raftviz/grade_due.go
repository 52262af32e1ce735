package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/internal/gradebook"
	"raftviz/ui/lang"
)

// This file reads the times and the replaced files that internal/class/handin writes. docs/grading.md describes both.

const replacedDir = "replaced"

var replacedName = regexp.MustCompile(`^(.+\.raft)\.\d+\.bak$`)

// readDue returns the moment in the value of --due, and prints it. paths are the arguments with the students' files.
func readDue(in lang.Language, text string, paths []string) (*time.Time, error) {
	if path, ok := firstMissing(paths); ok { // it can be a part of the deadline, which would then be another one
		return nil, say.Errorf(`grade: %s does not exist; if it belongs to --due, write quotes: --due "2027-03-21 17:00"`, printable(path))
	}
	return parseDue(in, "grade", text)
}

// parseDue returns the moment in the value of a subcommand's --due, and prints it.
func parseDue(in lang.Language, subcommand, text string) (*time.Time, error) {
	due, err := gradebook.ParseMoment(text, time.Local)
	if err != nil {
		return nil, say.Errorf(`%s: --due %q: %w; write for example "2027-03-21 17:00" or "2027-03-21 17:00 +08:00"`, subcommand, text, err)
	}
	fmt.Fprintln(os.Stderr, in.F("due: %s", gradebook.FormatMoment(due, time.Local)))
	return &due, nil
}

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

// withoutReplaced drops the replaced files in folders, and skips those that the teacher has named.
func withoutReplaced(files []homework) (current []homework) {
	for _, f := range files {
		switch {
		case !f.isReplaced():
			current = append(current, f)
		case f.skipped == "":
			f.skipped = "serve has replaced it, so it counts only with --due"
			current = append(current, f)
		}
	}
	return current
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
