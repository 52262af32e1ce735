package raw

import (
	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// Config has the settings of a Node.
type Config struct {
	Version view.RaftVersion
	Raft    raft.Config
	// Newer has the settings that raft 3.5 lacks, and ignores.
	Newer NewerConfig
	// SentStorage is Raft.Storage, but its snapshot has the position of the one that the caller really sends. Only 3.7
	// reads it. It derives from that position which commit index the follower knows, and would send a needless MsgApp after
	// an older one.
	SentStorage raft.Storage
	// Log returns the caller's copy of the log, or nil. Readies that need a conversion share its entries.
	Log func() *view.Log
	// Calls gets each call that can change the RawNode. It can be nil.
	Calls *raftcalls.Log
	// Breaker breaks rules of the algorithm. It can be nil.
	Breaker *Breaker
}

// NewerConfig has the fields that raft.Config has only after 3.5.
type NewerConfig struct {
	MaxInflightBytes            uint64
	DisableConfChangeValidation bool
	StepDownOnRemoval           bool
	AsyncStorageWrites          bool
}

// versions has the constructor for each version of raft.
var versions = [...]func(Config, *boundary) (Node, error){view.Raft35: newRaft35, view.Raft37: newRaft37}

// New calls NewRawNode of a version of raft.
func New(c Config) (Node, error) {
	if c.Breaker == nil {
		c.Breaker = &Breaker{}
	}
	b := &boundary{breaker: c.Breaker, calls: c.Calls, version: c.Version, call: raftcalls.Call{Node: view.NodeID(c.Raft.ID)}}
	if c.Calls != nil && c.Calls.Trace != nil {
		c.Raft.Storage, c.SentStorage = tracedStorage{c.Raft.Storage, b}, tracedStorage{c.SentStorage, b}
		c.Raft.Logger = tracedLogger{c.Raft.Logger, b}
	}
	return versions[c.Version](c, b)
}
