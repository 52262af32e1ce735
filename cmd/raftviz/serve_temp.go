package main

import (
	"io/fs"
	"os"
	"path/filepath"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
)

// This file removes the temporary directories of servers that were killed.

// serverLock is the name of the file that a running server locks in its temporary directory. It is empty until it is locked.
const serverLock = "serve.lock"

// claimTempDir marks the temporary directory as that of a running server, until release is called. It removes the directories
// beside it whose server has ended.
func claimTempDir() (release func()) {
	exiting.Lock()
	own := temp.path
	exiting.Unlock()
	if own == "" {
		return func() {}
	}
	removeAbandoned(filepath.Dir(own))
	lock, err := fileutil.TryLockFile(filepath.Join(own, serverLock), os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return func() {} // nobody removes a directory without the mark
	}
	_, _ = lock.WriteString("locked while raftviz serve runs\n")
	return func() { _ = lock.Close() }
}

func removeAbandoned(parent string) {
	locks, _ := fs.Glob(os.DirFS(parent), "raftviz-[0-9]*/"+serverLock) // the pattern is valid
	for _, name := range locks {
		path := filepath.Join(parent, name)
		if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
			continue
		}
		if lock, err := fileutil.TryLockFile(path, os.O_WRONLY, 0); err == nil {
			_ = lock.Close()
			_ = os.RemoveAll(filepath.Dir(path)) // the next start tries again
		}
	}
}
