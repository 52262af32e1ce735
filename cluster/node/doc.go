// Package node implements one node of a cluster, like the raftNode of etcd's raftexample. The lab and
// live clusters use it.
//
// A Node has a raft.RawNode, a raft.MemoryStorage, a WAL with snapshots, and a key-value store. It
// processes each Ready as a list of stages, which its driver runs one by one. It has no goroutine,
// no clock and no network: the driver ticks it, gives messages to it, and receives the messages it
// sends.
//
// Read start.go and ready.go first. They are raftexample's path, in its order. variants.go says where a node leaves that
// path, for example to break a rule. In the comments, rc is raftexample's raftNode. The table has each function of its
// raft.go (etcd 3.6), with the file and the functions that do the same here:
//
//	newRaftNode           start.go                     Begin, Start
//	startRaft             start.go                     startStage, startNode
//	replayWAL             start.go                     readWAL, fillStorage
//	loadSnapshot          start.go                     loadSnapshot
//	openWAL               start.go                     openWAL
//	serveChannels         ready.go                     take, runStage
//	saveSnap              ready.go                     saveSnapshot
//	  wal.Save            ready.go                     saveWAL
//	publishSnapshot       ready.go                     publishSnapshot
//	processMessages       ready.go                     processMessages
//	entriesToApply        ready.go                     entriesToApply
//	publishEntries        ready.go                     publishEntries, applyConfChange
//	maybeTriggerSnapshot  ready.go                     triggerSnapshot
//	Process               node.go                      Step
//	ReportUnreachable     node.go                      ReportUnreachable
//	ReportSnapshot        node.go                      ReportSnapshot
//	stop                  ../sim/host_stop.go          Stop
//	writeError            ../../internal/live/port.go  deliver
//	serveRaft             ../../internal/live/port.go  open, serve
//	stopHTTP              ../../internal/live/port.go  close
//	IsIDRemoved           ../../internal/live/peer.go  IsIDRemoved
//
// A node runs raft 3.5 or 3.7. It is written once, in the types of 3.5, and reaches raft through the
// interface in internal/raw.
package node
