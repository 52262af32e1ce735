//go:build !unix

package main

// isInForeground reports true, because this system has no jobs in the background.
func isInForeground() bool { return true }

func failReadsInBackground() {}
