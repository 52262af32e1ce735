package wire

import (
	_ "embed"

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

// Source is the part of this package that a program gets.
//
//go:embed wire.go
var Source string
