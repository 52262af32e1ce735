// Package code is the group of the packages about the source code that the screen shows beside a Ready.
//
// A package belongs here if it describes or edits the code of the small node, of raftexample, or of a user's program. It may
// import no other group.
package code
