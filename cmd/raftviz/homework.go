package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"raftviz/classroom"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cmd/raftviz/internal/gradebook"
	"raftviz/ui"
)

// homework is a file that a teacher has given to raftviz grade.
type homework struct {
	path string
	// skipped says why the file is not graded, "" if it is.
	skipped string
	// root is the given folder, or that of a given file.
	root string
	// header and student are set by nameStudents.
	header  grade.Header
	student string
}

// findHomework returns the given files, and all files in the given folders and below them.
func findHomework(goal string, paths []string) (files []homework, err error) {
	for _, path := range paths {
		if filepath.Base(path) == macFolder {
			continue
		}
		if info, err := os.Lstat(path); err != nil || !info.IsDir() {
			files = append(files, homework{path: path, root: filepath.Dir(path)}) // if it cannot be read, its line says so
			continue
		}
		before := len(files)
		err := filepath.WalkDir(path, func(file string, entry fs.DirEntry, err error) error {
			switch {
			case file == path, disk.IsMachineError(err):
				return err
			case err != nil:
				files = append(files, homework{path: file, root: path}) // its line says that it cannot be read
			case !entry.IsDir():
				files = append(files, homework{path: file, root: path, skipped: whySkipped(goal, file, entry)})
			case entry.Name() == ".git":
				files = append(files, homework{path: file, skipped: "it is git's own folder"})
				return filepath.SkipDir
			case entry.Name() == macFolder:
				return filepath.SkipDir
			}
			return nil
		})
		if err != nil {
			return nil, say.Errorf("grade: %w", err)
		}
		if len(files) == before {
			return nil, errNoScript(path)
		}
	}
	return files, nil
}

// readKeys returns the lines of the teacher's file of keys, nil if path is "".
func readKeys(path string) ([]gradebook.Key, error) {
	if path == "" {
		return nil, nil
	}
	keys, err := classroom.ReadKeys(path)
	return say.Each(keys, func(k ui.GuestKey) gradebook.Key { return gradebook.Key{Fingerprint: k.Fingerprint, Name: k.Name()} }), err
}

// nameStudents sets the student of each file that is graded, and returns the class.
func nameStudents(files []homework, keys []gradebook.Key) gradebook.Class {
	var graded []*homework
	var known []gradebook.File
	for i, f := range files {
		if f.skipped == "" {
			files[i].header = grade.ReadHeader(f.path)
			graded = append(graded, &files[i])
			known = append(known, files[i].authorship())
		}
	}
	class := gradebook.NewClass(gradebook.FindRoots(known, keys), keys)
	for i, student := range class.Authors {
		graded[i].student = student
	}
	return class
}

// macFolder is the folder with metadata that macOS adds to zip files.
const macFolder = "__MACOSX"

func errNoScript(folder string) error {
	return say.Errorf("%s: the folder has no student's script; a script is a file that ends in .raft", folder)
}

// whySkipped says why a file in a folder is no student's script. It returns "" for a file that has the name of a
// script, or that begins with a command.
func whySkipped(goal, file string, entry fs.DirEntry) string {
	name := strings.ToLower(entry.Name())
	goalInfo, _ := os.Stat(goal)
	info, _ := os.Lstat(file)
	switch {
	case os.SameFile(info, goalInfo):
		return "it is the goal"
	case strings.HasPrefix(name, "._"):
		return "it has metadata of macOS"
	case strings.HasSuffix(name, "~"), strings.HasSuffix(name, ".bak"):
		return "it is an editor's backup"
	case strings.HasSuffix(strings.TrimSuffix(name, ".txt"), ".raft"):
		return ""
	case !entry.Type().IsRegular():
		return "it is a link or a special file"
	}
	_, text, err := script.ReadAs(file, nil, "a script", grade.MaxBytes)
	if err != nil {
		return "it " + strings.TrimPrefix(err.Error(), file+": ")
	}
	for line := range strings.Lines(text) {
		if words := strings.Fields(strings.TrimLeft(line, " \t:：")); len(words) > 0 && words[0][0] != '#' {
			if command.Find(words[0]) != nil {
				return ""
			}
			break
		}
	}
	return "it does not end in .raft, and does not begin with a command"
}
