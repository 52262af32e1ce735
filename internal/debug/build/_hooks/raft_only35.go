//go:build go1.26

package raft

import (
	"go.etcd.io/raft/v3/tracker"

	"raftviz/cluster/debuggee/wire"
)

func (n *raftvizNode) tracker() *tracker.ProgressTracker { return &n.rn.raft.prs }

func (n *raftvizNode) addVersionState(s *wire.State) {
	s.Returned, s.MaxCommittedBytes = s.Applied, n.rn.raft.raftLog.maxNextEntsSize
}

func raftvizAddVersionConfig(*wire.Config, *Config) {}
