//go:build unix

package main

import (
	"os"

	"golang.org/x/sys/unix"
)

// isInForeground reports whether the process can read its terminal. A read would stop a job in the background.
func isInForeground() bool {
	foreground, err := unix.IoctlGetInt(int(os.Stdin.Fd()), unix.TIOCGPGRP)
	own, _ := unix.Getpgid(0) // it cannot fail for this process
	return err == nil && foreground == own
}
