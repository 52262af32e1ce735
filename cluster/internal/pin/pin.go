// Package pin has the inputs of a command that its text does not determine. A session keeps them with the command, so
// that a replay makes the same steps after a file was edited or a condition was corrected.
package pin

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// These begin the lines with the checksums of a saved session: its last line, and in the first format a line after each command.
const EndMark, FirstStateMark = "# end: ", "#= "

// Pin has what a replay of one command needs besides its text. The zero value changes nothing.
type Pin struct {
	// Steps is the number of steps that "until" makes instead of testing its condition, 0 to test it.
	Steps int
	// Available replaces the value of "available" in the condition of "until", nil for none.
	Available func(*view.View) bool
	// Source keeps the file that "loop" reads, nil for none.
	Source *Source
	// Release lets a command do what it did in an earlier release.
	Release Release
	// ByKey is set if a key or a menu has chosen the nodes. It changes no replay, but only the runs with other settings.
	ByKey bool
	// RefusesWrongApplied makes "restart" fail with ErrWrongApplied for an index that breaks raft's contract. A goal sets it.
	// It is not saved, because such a command makes no step.
	RefusesWrongApplied bool
	// CorrectsWrongApplied takes the harm from such an index. If raft would panic, the node stays down. Otherwise it gets the
	// Config.Applied 0. It is not saved, because a goal sets it only in a run that it discards.
	CorrectsWrongApplied bool
}

// ErrWrongApplied is the error of a command that RefusesWrongApplied has stopped.
var ErrWrongApplied = say.Errorf("restart-applied: an index that breaks raft's contract may reach this goal only with allow=restart-applied; applied=0 is always valid")

// Release is the number of a release. The zero value stands for this build.
type Release string

// The releases in which a command made other steps.
const (
	Release09 Release = "0.9.0"
	Release10 Release = "0.10.0"
	Release13 Release = "0.13.0"
	Release16 Release = "0.16.0"
)

// Releases has these releases, the newest first.
var Releases = []Release{Release16, Release13, Release10, Release09}

// Source is the text of a loop in Go. It is "" until the first Read.
type Source struct{ Text string }

// Read returns the kept text. If there is none, it calls read, and keeps the result. A nil Source keeps nothing.
func (s *Source) Read(read func() (string, error)) (text string, err error) {
	if s == nil {
		return read()
	}
	if s.Text == "" {
		s.Text, err = read()
	}
	return s.Text, err
}
