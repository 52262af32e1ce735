package cluster

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [RemoteFeed].
type Witness = RemoteFeed

// Deprecated: Use [RemoteStep].
type Witnessed = RemoteStep

// Deprecated: Use [ErrWatched].
var ErrTold = ErrWatched

// Deprecated: Use Settings.Inflight, whose default this is.
const MaxInflightMsgs = 256

// Deprecated: Use [Lab.RunSteps].
func (l *Lab) First(count int, do func() error) error { return l.RunSteps(count, do) }

// Deprecated: Use [Live.RemoteFeed]. The Lab must be live.
func (l *Lab) Witness() *RemoteFeed { return l.Live().RemoteFeed() }

// Deprecated: Use [Live.Ask]. The Lab must be live.
func (l *Lab) Ask(kind view.RequestKind, via view.NodeID, key, value string, done func(Answer)) error {
	return l.Live().Ask(kind, via, key, value, done)
}

// Deprecated: Use [Live.Clock]. The Lab must be live.
func (l *Lab) Clock() { l.Live().Clock() }

// Deprecated: Use [Live.Expelled]. The Lab must be live.
func (l *Lab) Expelled(id view.NodeID) { l.Live().Expelled(id) }

// Deprecated: Use [Live.Lookup].
func (l *Lab) Lookup(via view.NodeID, key string) (value string, found bool, err error) {
	return (&Live{Lab: l}).Lookup(via, key)
}

// Deprecated: Use [Live.Received]. The Lab must be live.
func (l *Lab) Received(ms ...raftpb.Message) error { return l.Live().Received(ms...) }

// Deprecated: Use [Live.Reconfigure]. The Lab must be live.
func (l *Lab) Reconfigure(via view.NodeID, cc raftpb.ConfChange, done func(error)) error {
	return l.Live().Reconfigure(via, cc, done)
}

// Deprecated: Use [Live.Reported]. The Lab must be live.
func (l *Lab) Reported(r Report) { l.Live().Reported(r) }

// Deprecated: Use [Live.Turn]. The Lab must be live.
func (l *Lab) Turn(id view.NodeID) bool { return l.Live().Turn(id) }

// Deprecated: Use [Live.Pause].
func (l *Lab) Pause() error {
	if l.Live() == nil {
		return nil
	}
	return l.Live().Pause()
}

// Deprecated: Use [Live.Resume].
func (l *Lab) Resume() error {
	if l.Live() == nil {
		return nil
	}
	return l.Live().Resume()
}

// Deprecated: Use [Live.Paused].
func (l *Lab) Paused() (paused bool, halt error) {
	if l.Live() == nil {
		return true, nil
	}
	return l.Live().Paused()
}
