// Package noquery keeps Bubble Tea 1 from asking the terminal for its background in an init function. That query discards
// what the user has typed ahead, and waits 5 s for a silent terminal. It is skipped while TERM is "dumb".
//
// Of the packages whose imports are initialized, Go initializes the first by import path. So this one comes before "time",
// which also imports "syscall", and thus before Bubble Tea. It must import nothing else.
package noquery

import "syscall"

var name, isSet = syscall.Getenv("TERM")

func init() { _ = syscall.Setenv("TERM", "dumb") }

// RestoreTERM gives TERM its value back. Call it in an init function of package main.
func RestoreTERM() {
	if isSet {
		_ = syscall.Setenv("TERM", name)
	} else {
		_ = syscall.Unsetenv("TERM")
	}
}
