//go:build unix

package main

import (
	"os"
	"os/signal"

	"golang.org/x/sys/unix"
)

// isInForeground reports whether the process can read its terminal. A read would stop a job in the background.
func isInForeground() bool {
	foreground, err := unix.IoctlGetInt(int(os.Stdin.Fd()), unix.TIOCGPGRP)
	own, _ := unix.Getpgid(0) // it cannot fail for this process
	return err == nil && foreground == own
}

// failReadsInBackground makes a read of the terminal fail when the job moves to the background. Else it would stop the job.
func failReadsInBackground() { signal.Ignore(unix.SIGTTIN) }
