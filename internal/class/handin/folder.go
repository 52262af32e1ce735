// Package handin keeps the work of a class in the teacher's folder. The header of each file says whose it is, so a restarted
// server needs no second record of them. The package does not grade.
package handin

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"raftviz/cluster/disk"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/internal/class/classfile"
	"raftviz/ui/lessons/journal"
)

const (
	ending = ".raft"
	// maxClassFiles is enough for a full server whose students solve all tasks of the course.
	maxClassFiles = 10_000
)

// Folder is the teacher's folder. It and its students are safe for concurrent use. Errors do not name its path.
type Folder struct {
	dir  string
	warn func(*say.Text)
	note func(journal.Event)
	// Now is the clock.
	Now func() time.Time

	mu       sync.Mutex
	students []*Student
	// files has the scripts in the folder at the last look, in the order of their names.
	files []file
	// replaced has the same for the folder of the replaced files.
	replaced []file
	// writers has the student who has created each file since the class began.
	writers map[string]*Student
}

// file is a script in the folder.
type file struct {
	grade.Header
	fs.FileInfo
	// handedIn is the time in the header, zero for none.
	handedIn time.Time
	// place is the mark of the place that has written it, "" for none.
	place string
}

// author returns the name in the header, or else that of the file.
func (f file) author() string { return cmp.Or(f.Student, strings.TrimSuffix(f.Name(), ending)) }

// New returns the folder at dir. If dir is "", the work stays in memory. warn gets each failed write, without a student's
// name, and nil when no solution waits for the folder any more. note gets the names, the help and the hand-ins
// for the journal, and can get an event several times.
func New(dir string, warn func(*say.Text), note func(journal.Event)) *Folder {
	return &Folder{dir: dir, warn: warn, note: note, Now: time.Now, writers: map[string]*Student{}}
}

// Probe warns if the folder cannot be written, so that the teacher learns of it before the class.
func (f *Folder) Probe() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.removeLeftovers()
	probe, err := os.MkdirTemp(f.dir, ".probe")
	if err == nil {
		err = os.Remove(probe)
	}
	if err != nil {
		_ = f.failed(err) // no student waits for it
	}
}

// removeLeftovers removes the temporary files of a server that was killed. A new one can belong to a server that runs.
func (f *Folder) removeLeftovers() {
	for _, pattern := range []string{classfile.Temporary, "*/" + classfile.Temporary, ".probe[0-9]*"} {
		names, _ := fs.Glob(os.DirFS(f.dir), pattern) // the patterns are valid
		for _, name := range names {
			if file := classfile.File(filepath.Join(f.dir, name)); f.Now().Sub(file.Changed()) > time.Minute {
				file.Remove()
			}
		}
	}
}

// Accepts reports whether work is written to files.
func (f *Folder) Accepts() bool { return f.dir != "" }

// Dir returns the path of the folder, "" if it accepts no work.
func (f *Folder) Dir() string { return f.dir }

// look reads the headers of new and changed files, because the teacher can edit the folder at any time.
func (f *Folder) look() { f.files = f.scan("", ending, f.files) }

// scan returns the files with a suffix in a subfolder. It does not read those that are the same as before.
func (f *Folder) scan(subfolder, suffix string, before []file) (files []file) {
	known := map[string]file{}
	for _, old := range before {
		known[old.Name()] = old
	}
	entries, _ := os.ReadDir(filepath.Join(f.dir, subfolder)) // the next write reports the problem
	for _, entry := range entries {
		info, err := entry.Info()
		if err != nil || !info.Mode().IsRegular() || !strings.HasSuffix(info.Name(), suffix) {
			continue
		}
		now, ok := known[info.Name()]
		if !ok || !isUnchanged(now.FileInfo, info) {
			text, _ := f.readMarked(filepath.Join(subfolder, info.Name())) // an unreadable file belongs to no key
			now = file{grade.ParseHeader(text), info, timeIn(text), placeIn(text)}
		}
		files = append(files, now)
	}
	return files
}

func isUnchanged(before, now fs.FileInfo) bool {
	return os.SameFile(before, now) && before.Size() == now.Size() && before.ModTime().Equal(now.ModTime())
}

// read returns the text of a file without the mark of its place.
func (f *Folder) read(name string) (string, error) {
	text, err := f.readMarked(name)
	return withoutPlace(text), err
}

func (f *Folder) readMarked(name string) (string, error) {
	_, text, err := script.ReadAs(filepath.Join(f.dir, name), nil, say.Word("a script"), grade.MaxBytes)
	return text, err
}

// create writes a new file. If the name exists, it adds a number.
func (f *Folder) create(by *Student, stem, text string) error {
	if len(f.files) >= maxClassFiles {
		return f.failed(say.Errorf("it has %d files, and no more are allowed", len(f.files)))
	}
	if err := os.MkdirAll(f.dir, 0o700); err != nil { // the teacher can have moved it away
		return f.failed(err)
	}
	for number, name := 2, stem+ending; ; number++ {
		err := f.write(name, withPlace(text, by), disk.CreateOutput)
		if err == nil {
			f.writers[name] = by
			by.noteHandIn(name, text)
		}
		if !errors.Is(err, fs.ErrExist) {
			return err
		}
		name = fmt.Sprintf("%s.%d%s", stem, number, ending)
	}
}

func (f *Folder) replace(name, text string) error {
	return f.write(name, withPlace(text, f.writers[name]), func(path string, data []byte) error { return disk.WriteOutput(path, data) })
}

func (f *Folder) write(name, text string, output func(path string, data []byte) error) error {
	if len(text) > grade.MaxBytes {
		return say.Errorf("the session has %d bytes; at most %d are allowed", len(text), grade.MaxBytes)
	}
	err := output(filepath.Join(f.dir, name), []byte(text))
	if err == nil || errors.Is(err, fs.ErrExist) {
		return err
	}
	return f.failed(err)
}

// failed warns the teacher, and returns the error for the student. Both get only the cause, because a path has a name.
func (f *Folder) failed(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	f.warn(say.New("a hand-in cannot be written: %s", say.OfError(err)))
	return say.Errorf("the teacher's folder cannot be written: %w", err)
}
