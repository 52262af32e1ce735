package disk

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"raftviz/cluster/say"
)

// OutputsAreDownloads is set in a browser. The user then gets a copy of each output, and sees none of the program's files. So
// an output can take the name of another one.
const OutputsAreDownloads = runtime.GOOS == "js"

// WriteOutput writes a file that a user has asked for. After an error the file has its old content. A file that exists
// keeps its permissions, and a symbolic link stays a link.
//
// inputs are the paths of the files from which the data was made; "-" is standard input. WriteOutput refuses to
// replace one of them, also if a link gives it another name.
func WriteOutput(path string, data []byte, inputs ...string) error {
	if err := CheckOutput(path, inputs...); err != nil {
		return err
	}
	return notWritten(path, writeOutput(path, data))
}

// CheckOutput returns the error with which WriteOutput would refuse to replace an input.
func CheckOutput(path string, inputs ...string) error {
	old, err := os.Stat(path)
	if err != nil || !old.Mode().IsRegular() {
		return nil
	}
	for _, name := range inputs {
		input, err := os.Stat(name)
		if name == "-" {
			input, err = os.Stdin.Stat()
		}
		if err == nil && os.SameFile(old, input) {
			return say.Errorf("%s: the output would replace the input %s; give another name", path, name)
		}
	}
	return nil
}

// CreateOutput is WriteOutput for a file that must be new. If it exists, the error matches fs.ErrExist.
func CreateOutput(path string, data []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if errors.Is(err, fs.ErrExist) {
		return exists{say.New("%s: the file exists already; give the name of a new file", path)}
	}
	if err != nil {
		return err
	}
	if err = cmp.Or(f.Close(), writeOutput(path, data)); err != nil {
		_ = os.Remove(path)
	}
	return notWritten(path, err)
}

type exists struct{ *say.Text }

func (e exists) Error() string        { return e.String() }
func (e exists) Is(target error) bool { return target == fs.ErrExist }

func notWritten(path string, err error) error {
	if err == nil {
		return nil
	}
	return say.Errorf("%s: cannot be written: %w", path, reason(err))
}

func writeOutput(path string, data []byte) error {
	old, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return replace(path, data, nil)
	case err != nil:
		return err
	case !old.Mode().IsRegular(): // such as /dev/null, which must not be replaced
		return os.WriteFile(path, data, 0o666)
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0) // a rename would also replace a file that is write-protected
	if err != nil {
		return err
	}
	_ = f.Close()
	if path, err = filepath.EvalSymlinks(path); err != nil {
		return err
	}
	return Replace(path, data, old.Mode().Perm())
}

// replacePrefix begins the names of Replace's temporary files.
const replacePrefix = ".raftviz-"

// Replace writes data to the file at path atomically: after a crash the file has either all
// of the data or its old content. Once Replace has returned, the data also survives a loss of power, if the system can sync
// a folder.
func Replace(path string, data []byte, mode fs.FileMode) error { return replace(path, data, &mode) }

// replace is Replace. If mode is nil, the user's umask decides it.
func replace(path string, data []byte, mode *fs.FileMode) error {
	f, err := createBeside(path, *cmp.Or(mode, new(fs.FileMode(0o666))))
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if mode != nil {
		err = cmp.Or(err, f.Chmod(*mode))
	}
	if err = cmp.Or(err, f.Sync(), f.Close()); err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		_ = os.Remove(f.Name())
		return err
	}
	syncName(path)
	return nil
}

// createBeside creates a temporary file in the folder of path. os.CreateTemp would not apply the umask to a mode.
func createBeside(path string, mode fs.FileMode) (*os.File, error) {
	for i := 0; ; i++ {
		name := filepath.Join(filepath.Dir(path), fmt.Sprintf("%s%d-%d", replacePrefix, os.Getpid(), i))
		if f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode); !errors.Is(err, fs.ErrExist) {
			return f, err
		}
	}
}
