//go:build go1.26

package raft

import (
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"raftviz/cluster/debuggee/wire"
	"raftviz/internal/debug/build/agent"
)

// raftvizReported is the part of raft's queues that raftviz has already.
type raftvizReported struct {
	messages, responses int
	unstable            unstable
}

func (n *raftvizNode) State() *wire.State {
	r, u := n.rn.raft, &n.rn.raft.raftLog.unstable
	hasNewSnapshot := u.snapshot != nil && u.snapshot != n.reported.unstable.snapshot
	s := &wire.State{
		Soft: wire.Soft{Lead: r.lead, Role: uint64(r.state)}, LastSoft: *raftvizSoft(n.rn.prevSoftSt),
		Hard: r.hardState(), LastHard: n.rn.prevHardSt, Members: n.tracker().ConfState(),
		ElectionElapsed: r.electionElapsed, HeartbeatElapsed: r.heartbeatElapsed,
		Transferee: r.leadTransferee, PendingConfIndex: r.pendingConfIndex, UncommittedSize: uint64(r.uncommittedSize),
		Applied: r.raftLog.applied, Unstable: uint64(len(u.entries)), HasReady: n.taken == nil && n.rn.HasReady(),
		NewEntries: n.newEntries(u), NewMessages: raftvizQueued(r.msgs, &n.reported.messages),
		Unconfirmed: raftvizUnconfirmed(r.readOnly), Confirmed: raftvizReads(r.readStates),
	}
	if hasNewSnapshot {
		s.NewSnapshot = u.snapshot
	}
	if u.snapshot != nil {
		s.SnapshotIndex, s.SnapshotTerm = agent.Number(u.snapshot.Metadata.Index), agent.Number(u.snapshot.Metadata.Term)
	}
	for _, m := range r.pendingReadIndexMessages {
		s.Postponed = append(s.Postponed, raftvizRead(m, 0))
	}
	if r.state == StateLeader {
		n.tracker().Visit(func(id uint64, p *tracker.Progress) {
			s.Progress = append(s.Progress, wire.Progress{
				ID: id, State: uint64(p.State), Match: p.Match, Next: p.Next, PendingSnapshot: p.PendingSnapshot,
				Inflight: p.Inflights.Count(), RecentActive: p.RecentActive, Paused: p.IsPaused(), Learner: p.IsLearner,
			})
		})
	}
	n.addVersionState(s)
	return s
}

// newEntries returns the unstable entries after the last one that raftviz has.
func (n *raftvizNode) newEntries(now *unstable) []raftvizEntry {
	known := len(now.entries)
	for ; known > 0; known-- {
		e := now.entries[known-1]
		if term, has := n.reported.unstable.maybeTerm(agent.Number(e.Index)); has && term == agent.Number(e.Term) {
			break
		}
	}
	n.reported.unstable = *now
	return now.entries[known:]
}

// raftvizQueued describes the messages of a queue that follow the reported ones.
func raftvizQueued(queue []raftvizMessage, reported *int) (all []wire.Queued) {
	for _, m := range queue[*reported:] {
		q := wire.Queued{
			Type: agent.Number(m.Type), To: agent.Number(m.To), Entries: len(m.Entries), Whole: &wire.Whole{Message: m},
			Reject: agent.Number(m.Reject) != 0, LogTerm: agent.Number(m.LogTerm), RejectHint: agent.Number(m.RejectHint),
		}
		if pb.MessageType(q.Type) == pb.MsgReadIndexResp {
			q.Read = &wire.Read{Context: m.Entries[0].Data, Index: agent.Number(m.Index), From: q.To}
		}
		all = append(all, q)
	}
	*reported = len(queue)
	return all
}

func raftvizRead(request raftvizMessage, index uint64) wire.Read {
	return wire.Read{Context: request.Entries[0].Data, Index: index, From: agent.Number(request.From)}
}

func raftvizReads(states []ReadState) (all []wire.Read) {
	for _, s := range states {
		all = append(all, wire.Read{Context: s.RequestCtx, Index: s.Index})
	}
	return all
}

func raftvizSoft(s *SoftState) *wire.Soft {
	if s == nil {
		return nil
	}
	return &wire.Soft{Lead: s.Lead, Role: uint64(s.RaftState)}
}

func raftvizReady(rd *Ready) *wire.Ready {
	return &wire.Ready{
		Soft: raftvizSoft(rd.SoftState), Hard: rd.HardState, Reads: raftvizReads(rd.ReadStates), Entries: rd.Entries,
		CommittedEntries: rd.CommittedEntries, Snapshot: rd.Snapshot, Messages: rd.Messages, MustSync: rd.MustSync,
	}
}

func raftvizConfig(c *Config) *wire.Config {
	shown := &wire.Config{
		ID: c.ID, ElectionTick: c.ElectionTick, HeartbeatTick: c.HeartbeatTick, MaxInflightMsgs: c.MaxInflightMsgs,
		MaxSizePerMsg: c.MaxSizePerMsg, MaxUncommittedEntriesSize: c.MaxUncommittedEntriesSize,
		MaxCommittedSizePerReady: c.MaxCommittedSizePerReady, PreVote: c.PreVote, CheckQuorum: c.CheckQuorum,
		LeaseReads: c.ReadOnlyOption == ReadOnlyLeaseBased, DisableProposalForwarding: c.DisableProposalForwarding,
	}
	raftvizAddVersionConfig(shown, c)
	return shown
}
