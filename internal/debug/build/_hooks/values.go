//go:build go1.26

package wire

// In the user's program, these are types of raftpb, which differ between the versions of raft.
type (
	HardState = any
	ConfState = any
	Entries   = any
	Snapshot  = any
	Message   = any
	Messages  = any
)
