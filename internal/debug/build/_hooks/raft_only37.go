//go:build go1.26

package raft

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
)

func raftvizField(value uint64) *uint64 { return &value }

func raftvizMembersAfterStop() *pb.ConfState { return nil }

func raftvizUnconfirmed(reads *readOnly) (all []wire.Read) {
	for i, request := range reads.unconfirmedReads {
		read := raftvizRead(request.req, request.index)
		read.Number = reads.confirmedReads + uint64(i) + 1
		for member, number := range reads.acks {
			if number >= read.Number {
				read.Acks = append(read.Acks, member)
			}
		}
		all = append(all, read)
	}
	return all
}
