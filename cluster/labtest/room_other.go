//go:build !linux

package labtest

// hasRoom returns false, because only Linux has a directory in memory.
func hasRoom(string) bool { return false }
