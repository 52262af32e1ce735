// Package userfile reads the text files that users write, and decides whether commands can reach files.
package userfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
)

// Access is the only way in which a command reaches a file that its user names. The zero value refuses all files.
type Access struct {
	granted bool
	// folder is searched before the working directory: see Beside. It is "", or ends with a separator.
	folder string
}

// Local is the access of the user who has started the process.
var Local = Access{granted: true}

// ErrDenied is the error of each method of the zero Access.
var ErrDenied = say.Errorf("files cannot be used over the network")

// Granted reports whether files can be used.
func (a Access) Granted() bool { return a.granted }

// Beside returns an access that reads the files that a script names from the script's folder. If a file is not there,
// its path is relative to the working directory.
func (a Access) Beside(script string) Access {
	a.folder, _ = filepath.Split(script)
	return a
}

// WithHome replaces a ~ at the beginning of a typed path, as a shell does, unless a file has exactly that path. A guest does
// not learn the home directory.
func (a Access) WithHome(path string) string {
	home, err := os.UserHomeDir()
	if err != nil || !a.granted || !strings.HasPrefix(path+"/", "~/") {
		return path
	}
	if _, err := os.Lstat(path); err == nil {
		return path
	}
	return home + filepath.FromSlash(path[1:]) // filepath.Join would remove a final slash
}

// Find returns the path of the file that Read reads.
func (a Access) Find(path string) string {
	if a.folder == "" || filepath.IsAbs(path) {
		return a.WithHome(path)
	}
	beside := a.folder + path // filepath.Join would remove "link/..", which the system follows
	if _, err := a.Lstat(beside); err != nil {
		return a.WithHome(path)
	}
	return beside
}

// Read returns the text of a file: see Kind.Read. Errors about the file begin with its path.
func (a Access) Read(path string, k Kind) (string, error) {
	if !a.granted {
		return "", ErrDenied
	}
	f, err := os.Open(a.Find(path))
	if err != nil {
		return "", say.Errorf("%s: cannot be opened: %w", path, Cause(err))
	}
	defer f.Close()
	return k.Read(path, f)
}

// Lstat is os.Lstat.
func (a Access) Lstat(path string) (fs.FileInfo, error) {
	if !a.granted {
		return nil, ErrDenied
	}
	return os.Lstat(path)
}

// Write is disk.WriteOutput.
func (a Access) Write(path, text string) error {
	if !a.granted {
		return ErrDenied
	}
	return disk.WriteOutput(path, []byte(text))
}

// Cause returns an error without the path of the file.
func Cause(err error) error {
	if at, ok := errors.AsType[*fs.PathError](err); ok {
		return at.Err
	}
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		return errno
	}
	return err
}
