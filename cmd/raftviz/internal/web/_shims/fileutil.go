package fileutil

import "os"

// No other process can reach the files of a page, so they need no locks.
func flockLockFile(path string, flag int, perm os.FileMode) (*LockedFile, error) {
	f, err := os.OpenFile(path, flag, perm)
	return &LockedFile{f}, err
}

var flockTryLockFile = flockLockFile
