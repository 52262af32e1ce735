// Package classfile keeps the files of a class, so that a later server can resume it. A class has a folder, with one file for
// itself and one for each place. Their contents are defined by the packages that save them.
//
// Each file is JSON with a format number, the release that wrote it, and a checksum. It is replaced atomically, and only its owner can read it.
package classfile

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"
	"time"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/userfile"
)

const (
	// format is the number of the files that this release writes and reads.
	format = 1
	// MaxBytes limits the content of a file.
	MaxBytes = 4 << 20
	// MaxPlaces leaves room for each student of a full server to log in anew several times.
	MaxPlaces = 2000
)

// Temporary is the pattern of the files that disk.Replace leaves behind if the process is killed.
const Temporary = ".raftviz-[0-9]*-[0-9]*"

// ErrTooLarge says that a content has more than MaxBytes.
var ErrTooLarge = say.Errorf("it has more than %d MiB", MaxBytes>>20)

// Folder is the path of the folder of a class.
type Folder string

// File is the path of a file in a Folder.
type File string

// Class returns the file of the class itself.
func (f Folder) Class() File { return File(filepath.Join(string(f), "class.json")) }

// Place returns the file of a place. Its name does not reveal the owner, which is a secret.
func (f Folder) Place(owner string) File {
	return File(filepath.Join(string(f), fmt.Sprintf("place-%.16x.json", sha256.Sum256([]byte(owner)))))
}

// Places returns the files of the places.
func (f Folder) Places() (files []File) {
	entries, _ := os.ReadDir(string(f)) // the folder need not exist
	for _, e := range entries {
		if isPlace, _ := filepath.Match("place-*.json", e.Name()); isPlace {
			files = append(files, File(filepath.Join(string(f), e.Name())))
		}
	}
	return files
}

// CheckRoom returns an error if the folder can take no further place.
func (f Folder) CheckRoom() error {
	if len(f.Places()) >= MaxPlaces {
		return say.Errorf("it has %d files, and no more are allowed", MaxPlaces)
	}
	return nil
}

// Changed returns the time of the newest file, zero if there is none.
func (f Folder) Changed() (newest time.Time) {
	entries, _ := os.ReadDir(string(f)) // the folder need not exist
	for _, e := range entries {
		if info, err := e.Info(); err == nil && info.ModTime().After(newest) {
			newest = info.ModTime()
		}
	}
	return newest
}

// RemoveTemporary removes the temporary files of a crash. So no server may be using the folder.
func (f Folder) RemoveTemporary() {
	names, _ := fs.Glob(os.DirFS(string(f)), Temporary) // the pattern is valid
	for _, name := range names {
		File(filepath.Join(string(f), name)).Remove()
	}
}

// Previous returns the path at which SetAside keeps the files.
func (f Folder) Previous() string { return string(f) + ".previous" }

// SetAside makes room for a new class. It keeps the files at the returned path. A class that was kept there before gets the
// time of its last change as an ending.
func (f Folder) SetAside() (path string, err error) {
	path = f.Previous()
	if changed := Folder(path).Changed(); !changed.IsZero() {
		if err := os.Rename(path, path+changed.Format("-2006-01-02-150405.000000000")); err != nil {
			return "", err
		}
	}
	_ = os.Remove(path) // it can be an empty folder
	return path, os.Rename(string(f), path)
}

// envelope is the JSON of a file.
type envelope struct {
	Format int `json:"format"`
	// Release is missing in the files of 0.13.0.
	Release  string          `json:"release"`
	Checksum string          `json:"checksum"`
	Content  json.RawMessage `json:"content"`
}

// release returns the version of this program.
var release = sync.OnceValue(func() string {
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Version != "" {
		return info.Main.Version
	}
	return "(devel)"
})

// sum covers the name too, so that a file which is copied over another one does not open.
func (f File) sum(content []byte) string {
	return fmt.Sprintf("%x", sha256.Sum256(append([]byte(filepath.Base(string(f))), content...)))
}

// Exists reports whether there is such a file, readable or not.
func (f File) Exists() bool {
	_, err := os.Lstat(string(f))
	return err == nil
}

// Changed returns the time of the last write, zero if there is no such file.
func (f File) Changed() time.Time {
	if info, err := os.Stat(string(f)); err == nil {
		return info.ModTime()
	}
	return time.Time{}
}

// Remove removes the file if it can.
func (f File) Remove() { _ = os.Remove(string(f)) }

// Write replaces the file. content is a result of json.Marshal.
func (f File) Write(content []byte) error {
	if len(content) > MaxBytes {
		return ErrTooLarge
	}
	text, err := json.Marshal(envelope{format, release(), f.sum(content), content})
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(string(f)), 0o700); err != nil {
		return err
	}
	return disk.Replace(string(f), append(text, '\n'), 0o600)
}

// Read decodes the content of the file. It leaves into unchanged if there is no file.
func (f File) Read(into any) error {
	if !f.Exists() {
		return nil
	}
	_, text, err := script.ReadAs(string(f), nil, say.Word("a file of a class"), 4*MaxBytes) // an editor can have indented it
	if err != nil {
		return userfile.Cause(err)
	}
	var e envelope
	var content bytes.Buffer
	isJSON := json.Unmarshal([]byte(text), &e) == nil && json.Compact(&content, e.Content) == nil
	switch {
	case e.Format > format:
		return say.Errorf("a newer raftviz has written it: %s", say.Printable(cmp.Or(e.Release, "?")))
	case !isJSON || e.Format != format || e.Checksum != f.sum(content.Bytes()):
		return say.Errorf("it is damaged, or was edited")
	}
	return json.Unmarshal(content.Bytes(), into)
}

// SetAside gives a file that cannot be read another name, and returns its path. It replaces no other file.
func (f File) SetAside() (path string, err error) {
	if path, err = f.chooseUnreadPath(); err != nil {
		return "", err
	}
	return path, os.Rename(string(f), path)
}

// KeepCopy is SetAside for a file that stays in use.
func (f File) KeepCopy() (path string, err error) {
	text, err := os.ReadFile(string(f))
	if err != nil {
		return "", err
	}
	if path, err = f.chooseUnreadPath(); err != nil {
		return "", err
	}
	return path, disk.Replace(path, text, 0o600)
}

func (f File) chooseUnreadPath() (path string, err error) {
	for number := 1; ; number++ {
		path = fmt.Sprintf("%s.%d.unread", f, number)
		if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
			return path, nil
		} else if err != nil {
			return "", err
		}
	}
}
