// Package programsearch searches a user's program for bugs. Its nodes are processes.
//
// It first learns what the program can do (learn.go). Its runs (run.go) are episodes with faults (aims.go), each followed by
// a recovery (recovery.go). judge.go finds the harms, harm.go says which are one bug, and story.go tells them.
package programsearch
