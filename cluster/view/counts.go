package view

import "go.etcd.io/etcd/raft/v3/raftpb"

// MessageTypes is the length of an array that has an element for each raftpb.MessageType.
const MessageTypes = int(raftpb.MsgPreVoteResp) + 1

// Counts has statistics about a node. Messages and proposals are counted from the start of the
// cluster in this process.
type Counts struct {
	// Sent and Received are the numbers of messages by type. Sent includes lost messages.
	Sent, Received [MessageTypes]uint64
	// Proposals is the number of puts from clients.
	Proposals uint64
	// Waiting is the number of requests to the node that have no answer yet.
	Waiting int
}

// RequestsOfOne separates the request IDs of the processes of a cluster, which must be different. A
// process that runs only node i uses IDs above i*RequestsOfOne. A process that runs several nodes
// uses IDs below RequestsOfOne.
const RequestsOfOne uint64 = 1e12
