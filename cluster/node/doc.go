// Package node implements one node of a cluster, like the raftNode of etcd's raftexample. The lab and
// live clusters use it.
//
// A Node has a raft.RawNode, a raft.MemoryStorage, a WAL with snapshots, and a key-value store. It
// processes each Ready as a list of stages, which its driver runs one by one. It has no goroutine,
// no clock and no network: the driver ticks it, gives messages to it, and receives the messages it
// sends.
//
// A node runs raft 3.5 or 3.7. It is written once, in the types of 3.5, and reaches raft through the
// interface in internal/raw.
package node
