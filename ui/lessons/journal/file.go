package journal

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"raftviz/cluster/disk"
)

// This file reads and appends the file of a journal. It has one JSON object on each line.

// FileName is the name of a journal in its folder.
const FileName = "journal.jsonl"

// Read returns the events of a file. unread has the numbers of the lines that are none, such as one that a crash has torn.
func Read(path string) (events []Event, unread []int, err error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, nil, err
	}
	if data, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), data); err != nil {
		return nil, nil, err
	}
	number := 0
	for line := range bytes.Lines(data) {
		number++
		var e Event
		if json.Unmarshal(line, &e) == nil && e.Class != "" && slices.Contains(kinds, e.Kind) {
			events = append(events, e)
		} else if len(bytes.TrimSpace(line)) > 0 {
			unread = append(unread, number)
		}
	}
	return events, unread, nil
}

// File is a journal to which one class appends. Other classes can append to it too, and the teacher can move it away.
type File struct {
	Path string
	// written is the number of the class's events that the file had when it was like info. info is nil if that is unknown.
	written int
	info    fs.FileInfo
}

// CatchUp appends those of a class's events that the file lacks. After an error, the next call tries again.
func (f *File) CatchUp(events []Event) error {
	missing, err := f.listMissing(events)
	f.info = nil
	if errors.Is(err, fs.ErrNotExist) {
		err = f.create(events)
	} else if err == nil && len(missing) > 0 {
		err = f.append(missing)
	}
	if err != nil {
		return err
	}
	f.written = len(events)
	f.info, err = os.Stat(f.Path)
	return err
}

func (f *File) listMissing(events []Event) ([]Event, error) {
	info, err := os.Stat(f.Path)
	if err != nil {
		return nil, err
	}
	if f.info != nil && os.SameFile(f.info, info) && info.Size() >= f.info.Size() {
		return events[f.written:], nil
	}
	stored, _, err := Read(f.Path)
	isStored := map[identity]bool{}
	for _, e := range stored {
		isStored[e.identity()] = true
	}
	return slices.DeleteFunc(slices.Clone(events), func(e Event) bool { return isStored[e.identity()] }), err
}

// create writes all events or none, because a saved class that has a journal is not migrated again.
func (f *File) create(events []Event) error {
	if err := os.MkdirAll(filepath.Dir(f.Path), 0o700); err != nil {
		return err
	}
	return disk.CreateOutput(f.Path, encode(events))
}

func (f *File) append(events []Event) error {
	file, err := os.OpenFile(f.Path, os.O_RDWR|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	lines := encode(events)
	if endsWithinLine(file) {
		lines = append([]byte("\n"), lines...)
	}
	_, err = file.Write(lines)
	return cmp.Or(err, file.Close())
}

func endsWithinLine(file *os.File) bool {
	info, err := file.Stat()
	if err != nil || info.Size() == 0 {
		return false
	}
	last := make([]byte, 1)
	_, _ = file.ReadAt(last, info.Size()-1) // after an error, a blank line does no harm
	return last[0] != '\n'
}

func encode(events []Event) []byte {
	var lines bytes.Buffer
	encoder := json.NewEncoder(&lines)
	for _, e := range events {
		_ = encoder.Encode(e) // each event can be encoded, and a buffer has no errors
	}
	return lines.Bytes()
}

// Sync makes the appended events survive a power loss. It can run beside CatchUp.
func (f *File) Sync() error {
	file, err := os.OpenFile(f.Path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	return cmp.Or(file.Sync(), file.Close())
}
