// Package live runs a cluster.Lab in real time. Each node of this process has a goroutine. The nodes
// tick every 100 ms, call fsync, and send their messages with etcd's rafthttp over TCP.
//
// A cluster can have members of raftviz and of raftexample. Both use the cluster ID 0x1000,
// proposals as gob and snapshots as JSON, and put the URL of a new member into the Context of the
// ConfChange that adds it.
//
// The Lab does all work that concerns raft, and records the steps.
package live
