//go:build go1.26

package raft

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
)

func raftvizField(value uint64) uint64 { return value }

func raftvizMembersAfterStop() *pb.ConfState { return &pb.ConfState{} }

func raftvizUnconfirmed(reads *readOnly) (all []wire.Read) {
	for _, id := range reads.readIndexQueue {
		status := reads.pendingReadIndex[id]
		read := raftvizRead(status.req, status.index)
		for member := range status.acks {
			read.Acks = append(read.Acks, member)
		}
		all = append(all, read)
	}
	return all
}
