package handin

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"time"

	"raftviz/cluster/disk"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// This file writes the times and keeps the replaced files that raftviz grade reads.

const (
	replacedDir = "replaced"
	// maxReplaced is the number of a student's replaced files. They take at most a tenth of the space of their clusters.
	maxReplaced = 100
)

var replacedPattern = regexp.MustCompile(`^(.+\.raft)\.(\d+)\.bak$`)

// withTime returns a saved session below a header and a time. It leaves out a zero time.
func withTime(h grade.Header, at time.Time, saved string) string {
	if at.IsZero() {
		return h.Above(saved)
	}
	return session.WithHeader(saved, h.String()+"# time: "+at.Format(time.RFC3339)+"\n")
}

// timeIn returns the time in the header of a text, or zero for none.
func timeIn(text string) time.Time {
	at, _ := time.Parse(time.RFC3339, grade.ParseHeader(text).Time)
	return at
}

func withoutHeader(text string) string { return grade.Header{}.Above(text) }

// version is a file that newer work has replaced.
type version struct {
	file
	// original is the name that it had. A later version of that file has a higher number.
	original string
	number   int
}

// replacedName returns the path of a version within the folder. Older releases of grade skip it because of its ending.
func replacedName(original string, number int) string {
	return filepath.Join(replacedDir, fmt.Sprintf("%s.%d.bak", original, number))
}

// versions returns the replaced files, by their number.
func (f *Folder) versions() (all []version) {
	f.replaced = f.scan(replacedDir, ".bak", f.replaced)
	for _, kept := range f.replaced {
		if m := replacedPattern.FindStringSubmatch(kept.Name()); m != nil {
			number, _ := strconv.Atoi(m[2])
			all = append(all, version{kept, m[1], number})
		}
	}
	slices.SortStableFunc(all, func(a, b version) int { return cmp.Compare(a.number, b.number) })
	return all
}

// update writes a work into the student's file, which has the text old. Only another session changes the file's time, or a
// look at the solution, which must not count against punctual work if it comes after the deadline.
func (s *Student) update(name, old string, w Work, at time.Time) error {
	isSameSession := w.Session == "" || withoutHeader(w.Session) == withoutHeader(old)
	nowSeesSolution := w.SawSolution && !grade.ParseHeader(old).SawSolution
	if isSameSession && !nowSeesSolution {
		return s.folder.replace(name, withTime(w.Header, timeIn(old), old))
	}
	text := withTime(w.Header, at, cmp.Or(w.Session, old))
	keepsOld, err := s.mustKeep(name, old)
	switch {
	case err != nil:
		return err
	case keepsOld:
		err = s.folder.replaceAndKeep(name, text)
	default:
		err = s.folder.replace(name, text)
	}
	if err == nil {
		s.noteHandIn(name, text)
	}
	return err
}

// mustKeep reports whether the text of a student's file is kept when it is replaced. Beyond the limits, only the first
// solution of a task is: no later one is earlier or has more points. The server does not know the points of any other
// session, so it refuses to replace one then.
func (s *Student) mustKeep(name, old string) (bool, error) {
	if hasOnlyHelp := withoutHeader(old) == ""; hasOnlyHelp {
		return false, nil
	}
	all, header := s.folder.versions(), grade.ParseHeader(old)
	own := slices.DeleteFunc(slices.Clone(all), func(v version) bool { return !s.hasWritten(v.original, v.Key) })
	if len(own) < maxReplaced && len(all) < maxClassFiles {
		return true, nil
	}
	if header.Task.Number == 0 {
		return false, say.Errorf("no further version of your session can be kept; your earlier ones stay, and the best one counts")
	}
	isSolved := func(v version) bool { return v.original == name && v.Moves > 0 && isSameTask(v.Task, header.Task) }
	return header.Moves > 0 && !slices.ContainsFunc(own, isSolved), nil
}

// replaceAndKeep replaces a file by new work. It fails if it cannot keep the old file, which can be the punctual one.
func (f *Folder) replaceAndKeep(name, text string) error {
	kept, err := f.keep(name)
	if err != nil {
		return f.failed(err)
	}
	if err := f.replace(name, text); err != nil {
		_ = os.Remove(kept) // the next try copies it again
		return err
	}
	return nil
}

// keep copies a file to its next version, and returns the path of the copy.
func (f *Folder) keep(name string) (path string, err error) {
	data, err := os.ReadFile(filepath.Join(f.dir, name))
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(filepath.Join(f.dir, replacedDir), 0o700); err != nil {
		return "", err
	}
	last := 0
	for _, v := range f.versions() {
		if v.original == name {
			last = v.number
		}
	}
	path = filepath.Join(f.dir, replacedName(name, last+1))
	return path, disk.CreateOutput(path, data)
}
