package walkthrough

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/pelletier/go-toml/v2"
	"go.etcd.io/etcd/client/pkg/v3/fileutil"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
)

// This file reads and writes the files of the progress and of a presentation.

const maxStateBytes = 1 << 20

// readState reads the TOML file at path into a struct. ok is false if there is no file.
func readState(path string, into any) (ok bool, err error) {
	switch info, err := os.Stat(path); {
	case errors.Is(err, fs.ErrNotExist):
		return false, nil
	case err != nil:
		return false, err
	case !info.Mode().IsRegular() || info.Size() > maxStateBytes:
		return false, say.Errorf("%s is not a file of raftviz: it is larger than 1 MiB, or not a regular file", path)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return false, err
	}
	if err := toml.Unmarshal(data, into); err != nil {
		return false, say.Errorf("%s cannot be read: %w", path, err)
	}
	return true, nil
}

// writeState writes a TOML file that only the user can read. If path is a symbolic link, writeState keeps the
// link and replaces its target.
func writeState(path string, state any) error {
	data, err := toml.Marshal(state)
	if err != nil {
		return err
	}
	if to, err := filepath.EvalSymlinks(path); err == nil {
		path = to
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return disk.Replace(path, data, 0o600)
}

// lockState waits until no other process changes the file at path. The lock has a file of its own, because writeState replaces that one.
func lockState(path string) (io.Closer, error) {
	dir, name := filepath.Split(path)
	if err := os.MkdirAll(filepath.Clean(dir), 0o700); err != nil {
		return nil, err
	}
	return fileutil.LockFile(dir+"."+name+".lock", os.O_WRONLY|os.O_CREATE, 0o600)
}
