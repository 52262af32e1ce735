package engine

// Faults is a set of kinds of faults.
type Faults uint16

// Package explore documents the kinds.
const (
	Crash Faults = 1 << iota
	Power
	Disk
	Partition
	Loss
	Delay
	Messages
	Elections
	Members
	Replay
)

// Any reports whether the set has at least one of the kinds.
func (f Faults) Any(kinds Faults) bool { return f&kinds != 0 }
