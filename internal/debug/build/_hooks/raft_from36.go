//go:build go1.26

package raft

import (
	"context"

	"go.etcd.io/raft/v3/tracker"

	"raftviz/cluster/debuggee/wire"
	"raftviz/internal/debug/build/agent"
)

func (n *raftvizNode) tracker() *tracker.ProgressTracker { return &n.rn.raft.trk }

func (n *raftvizNode) addVersionState(s *wire.State) {
	l := n.rn.raft.raftLog
	s.Returned, s.MaxCommittedBytes = l.applying, uint64(l.maxApplyingEntsSize)
	s.Saving, s.HoldsCommitted = l.unstable.offsetInProgress-l.unstable.offset, l.applyingEntsPaused || l.unstable.snapshot != nil
	s.NewResponses = raftvizQueued(n.rn.raft.msgsAfterAppend, &n.reported.responses)
}

func raftvizAddVersionConfig(shown *wire.Config, c *Config) {
	if c.AsyncStorageWrites {
		agent.Refuse("AsyncStorageWrites")
	}
	shown.MaxInflightBytes, shown.StepDownOnRemoval = c.MaxInflightBytes, c.StepDownOnRemoval
	shown.DisableConfChangeValidation = c.DisableConfChangeValidation
}

func (n *raftvizNode) ForgetLeader(context.Context) error {
	return n.call(wire.Note{Kind: wire.ForgetLeader}, func() { _ = n.rn.ForgetLeader() })
}
