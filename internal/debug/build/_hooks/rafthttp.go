//go:build go1.26

package rafthttp

import (
	"context"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/internal/debug/build/agent"
)

// raftvizPeer opens no connection, because raftviz carries the messages.
type raftvizPeer struct {
	Peer
	id       types.ID
	added    time.Time
	isPaused atomic.Bool
}

func startPeer(_ *Transport, _ types.URLs, id types.ID, _ any) Peer {
	return &raftvizPeer{id: id, added: time.Now()}
}

func addPeerToProber(...any)                  {}
func (*raftvizPeer) send(ptr[raftpb.Message]) {}
func (*raftvizPeer) update(types.URLs)        {}
func (*raftvizPeer) stop()                    {}
func (p *raftvizPeer) Pause()                 { p.isPaused.Store(true) }
func (p *raftvizPeer) Resume()                { p.isPaused.Store(false) }
func (p *raftvizPeer) activeSince() time.Time { return agent.ActiveSince(uint64(p.id), p.added) }

// raftvizRemotes has the senders that the transport can answer without AddPeer, because their requests name their URLs.
var raftvizRemotes sync.Map

func (t *Transport) Start() error {
	agent.AttachTransport(uint64(t.ClusterID), t.raftvizDo)
	return t.raftvizStart()
}

func (t *Transport) Handler() http.Handler {
	agent.NoteHandler(uint64(t.ClusterID))
	return t.raftvizHandler()
}

func (t *Transport) Send(messages []ptr[raftpb.Message]) {
	var sent []wire.Sent
	for i, m := range messages {
		to := types.ID(agent.Number(m.To))
		if to == 0 {
			continue
		}
		if t.Get(to) != nil {
			t.raftvizSend(messages[i : i+1]) // it only updates ServerStats
		}
		s := wire.Sent{Raw: agent.JSON(m)}
		s.HasPeer, s.IsPaused = t.raftvizRoute(to)
		sent = append(sent, s)
	}
	if sent != nil {
		agent.Report(wire.Note{Kind: wire.Send, Sent: sent})
	}
}

// raftvizRoute reports whether the transport knows a receiver, and whether it has paused that receiver.
func (t *Transport) raftvizRoute(to types.ID) (isKnown, isPaused bool) {
	t.mu.RLock()
	defer t.mu.RUnlock()
	if p, isPeer := t.peers[to].(*raftvizPeer); isPeer {
		return true, p.isPaused.Load()
	}
	if g := t.remotes[to]; g != nil {
		select {
		case <-g.pipeline.stopc:
			return true, true
		default:
			return true, false
		}
	}
	_, hasNamedItself := raftvizRemotes.Load(uint64(to))
	isStopped := t.peers == nil
	return hasNamedItself && !isStopped, false
}

func (t *Transport) SendSnapshot(ptr[snap.Message]) { agent.Refuse("Transport.SendSnapshot") }

func (t *Transport) raftvizDo(c wire.Command) {
	switch {
	case c.Kind == wire.Step:
		t.raftvizReceive(c.Peer, c.Message)
	case c.Kind == wire.Dismiss:
		reportCriticalError(errMemberRemoved, t.ErrorC)
	case c.Kind == wire.Unreachable:
		t.Raft.ReportUnreachable(c.Peer)
	case c.Failed:
		t.Raft.ReportSnapshot(c.Peer, raft.SnapshotFailure)
	default:
		t.Raft.ReportSnapshot(c.Peer, raft.SnapshotFinish)
	}
}

// raftvizSenders has those from which a message has arrived.
var raftvizSenders sync.Map

// raftvizIsRemoved asks for each message. rafthttp asks only for each connection, so only the first call is recorded.
func (t *Transport) raftvizIsRemoved(from uint64) (isRemoved bool) {
	if _, isConnected := raftvizSenders.LoadOrStore(from, true); !isConnected {
		return t.Raft.IsIDRemoved(from)
	}
	agent.Unrecorded(func() { isRemoved = t.Raft.IsIDRemoved(from) })
	return isRemoved
}

func (t *Transport) raftvizReceive(from uint64, encoded []byte) {
	if t.raftvizIsRemoved(from) {
		agent.Report(wire.Note{Kind: wire.Reject})
		return
	}
	if len(t.URLs) > 0 && t.Get(types.ID(from)) == nil { // the sender runs the same program
		raftvizRemotes.Store(from, true)
	}
	var m ptr[raftpb.Message]
	agent.FromJSON(encoded, &m)
	p, isPeer := t.Get(types.ID(from)).(*raftvizPeer)
	usesStream := raftpb.MessageType(agent.Number(m.Type)) != raftpb.MsgSnap
	if isPeer && p.isPaused.Load() && usesStream {
		agent.Report(wire.Note{Kind: wire.Discard})
		return
	}
	_ = t.Raft.Process(context.Background(), m)
}
