package wire

import (
	_ "embed"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

// All versions of raft give these values the same JSON, so raftviz reads them into the types of 3.5. In a program, each
// of these names stands for any.
type (
	HardState = raftpb.HardState
	ConfState = raftpb.ConfState
	Entries   = []raftpb.Entry
	Snapshot  = raftpb.Snapshot
	Message   = raftpb.Message
	Messages  = []raftpb.Message
)

// Unfolded returns entries with their runs of empty entries unfolded: see MinFolded.
func Unfolded(entries Entries) Entries {
	for i := 0; i+2 < len(entries); i++ {
		first, last, again := entries[i], entries[i+1], entries[i+2]
		if isFolded := len(last.Data) == 0 && last.Index > first.Index && again.Index == last.Index; isFolded {
			run := make(Entries, last.Index-first.Index)
			for k := range run {
				run[k] = raftpb.Entry{Term: first.Term, Index: first.Index + 1 + uint64(k)}
			}
			entries, i = slices.Replace(entries, i+1, i+3, run...), i+len(run)
		}
	}
	return entries
}

// Source is the part of this package that a program gets.
//
//go:embed wire.go
var Source string

// LinesSource is its second file.
//
//go:embed lines.go
var LinesSource string
