package labtest

import "syscall"

// hasRoom reports whether a directory has 32 MB of free space.
func hasRoom(dir string) bool {
	var s syscall.Statfs_t
	return syscall.Statfs(dir, &s) == nil && s.Bavail*uint64(s.Bsize) >= 32<<20
}
