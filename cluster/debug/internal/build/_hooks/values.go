//go:build go1.22

package wire

// These values have the types of the program's own raft.
type (
	HardState = any
	ConfState = any
	Entries   = any
	Snapshot  = any
	Message   = any
	Messages  = any
)
