// Package programsearch searches a user's program for bugs. Its nodes are processes.
//
// It first learns what the program can do (learn.go). Its runs (run.go) are episodes with faults (aims.go), each followed by
// a recovery (recovery.go). judge.go finds the harms, harm.go says which are one bug, and story.go tells them.
//
// A run is stored as a script with its checks, so shrinking it gives the failing script. The judge skips a check that a
// correct program need not pass at that place.
//
// The quick tests use a fake that speaks the agent's protocol without processes. correct_test.go has a correct program for
// each assumption that the search must not make.
package programsearch
