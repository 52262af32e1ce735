package disk

import (
	"cmp"
	"os"
	"path/filepath"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
)

// syncFolder makes the names in a folder survive a loss of power. The fsync of a file covers only its content. etcd's WAL
// makes the same calls for its own folder, so they work wherever a node can have files. Tests replace the function.
var syncFolder = func(dir string) error {
	folder, err := fileutil.OpenDir(dir)
	if err != nil {
		return err
	}
	return cmp.Or(fileutil.Fsync(folder), folder.Close())
}

// syncName makes the name of a file or folder durable, where that is possible. Some systems cannot sync a folder, and a user
// may be allowed to write to a folder that they cannot open.
func syncName(path string) { _ = syncFolder(filepath.Dir(path)) }

// makeDurableFolder creates a folder and its missing parents, with durable names.
func makeDurableFolder(dir string) error {
	var missing []string
	for at := filepath.Clean(dir); at != filepath.Dir(at) && !(fileSystem{}).hasFolder(at); at = filepath.Dir(at) {
		missing = append(missing, at)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	for _, path := range missing {
		syncName(path)
	}
	return nil
}

// syncFolder makes the names in a folder durable, if the WAL really calls fsync.
func (f *Files) syncFolder(dir string) error {
	if !f.realFsync {
		return nil
	}
	return syncFolder(dir)
}
