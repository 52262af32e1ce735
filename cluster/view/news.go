package view

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

// OnlyHeartbeats reports whether a Ready has heartbeats or their answers, and nothing else.
func (r *Ready) OnlyHeartbeats() bool {
	changesState := r.Soft != nil || r.Hard != (raftpb.HardState{}) || r.Snapshot != nil || r.Append != nil
	hasData := len(r.Entries)+len(r.CommittedEntries)+r.reads() > 0
	sendsMore := slices.ContainsFunc(r.Messages, func(m *Message) bool { return !m.IsPlainHeartbeat() })
	return len(r.Messages) > 0 && !changesState && !hasData && !sendsMore
}

// reads returns the number of the ReadStates, also of a recorded Ready.
func (r *Ready) reads() int { return len(r.ReadStates) + int(r.RecordedReads) }

// NewReady returns the Ready that the step has taken. It returns nil if there is none, or if it has only heartbeats. The
// commands "next" and "prev" stop at the steps that have one, so saved sessions depend on this rule.
func (s *Step) NewReady() *Ready {
	if s.Kind != KindTake {
		return nil
	}
	for i := range s.Events {
		if rd := s.Events[i].Ready(); rd != nil && s.Events[i].Kind == Took && !rd.OnlyHeartbeats() {
			return rd
		}
	}
	return nil
}
