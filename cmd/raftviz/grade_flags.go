package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/class"
	"raftviz/internal/class/sshserver"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/grader"
	"raftviz/ui/lang"
)

// This file reads the flags that raftviz grade and raftviz serve share, or that name files.

// readDue returns the moment in the value of --due, and prints it. paths are the arguments with the students' files.
func readDue(in lang.Language, text string, paths []string) (*time.Time, error) {
	if path, ok := firstMissing(paths); ok { // it can be a part of the deadline, which would then be another one
		return nil, say.Errorf(`grade: %s does not exist; if it belongs to --due, write quotes: --due "2027-03-21 17:00"`, grader.Printable(path))
	}
	return parseDue(in, "grade", text)
}

// parseDue returns the moment in the value of a subcommand's --due, and prints it.
func parseDue(in lang.Language, subcommand, text string) (*time.Time, error) {
	due, err := gradebook.ParseMoment(text, time.Local)
	if err != nil {
		return nil, say.Errorf(`%s: --due %q: %w; write for example "2027-03-21 17:00" or "2027-03-21 17:00 +08:00"`, subcommand, text, err)
	}
	printDue(in, due)
	return &due, nil
}

func printDue(in lang.Language, due time.Time) {
	fmt.Fprintln(os.Stderr, in.F("due: %s", gradebook.FormatMoment(due, time.Local)))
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
		return "", say.Errorf("grade: %s does not exist", grader.Printable(path))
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

// readKeys returns the lines of the teacher's file of keys, nil if path is "".
func readKeys(path string) ([]gradebook.Key, error) {
	if path == "" {
		return nil, nil
	}
	keys, err := sshserver.ReadKeys(path)
	return say.Each(keys, func(k class.GuestKey) gradebook.Key { return gradebook.Key{Fingerprint: k.Fingerprint, Name: k.Name()} }), err
}
