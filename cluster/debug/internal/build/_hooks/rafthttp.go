//go:build go1.22

package rafthttp

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/debug/internal/build/agent"
	"raftviz/cluster/internal/wire"
)

// raftvizPeer opens no connection, because raftviz carries the messages.
type raftvizPeer struct {
	Peer
	added time.Time
}

func startPeer(...any) Peer                  { return raftvizPeer{added: time.Now()} }
func addPeerToProber(...any)                 {}
func (raftvizPeer) update(types.URLs)        {}
func (raftvizPeer) stop()                    {}
func (p raftvizPeer) activeSince() time.Time { return p.added }

// raftvizRemotes has the senders that the transport can answer without AddPeer, because their requests name their URLs.
var raftvizRemotes sync.Map

func (t *Transport) Start() error {
	agent.AttachTransport(t.raftvizDo)
	return t.raftvizStart()
}

func (t *Transport) Send(messages []ptr[raftpb.Message]) {
	var sent []wire.Sent
	for _, m := range messages {
		if to := agent.Number(m.To); to != 0 {
			_, isRemote := raftvizRemotes.Load(to)
			sent = append(sent, wire.Sent{Raw: agent.JSON(m), HasPeer: isRemote || t.Get(types.ID(to)) != nil})
		}
	}
	if sent != nil {
		agent.Report(wire.Note{Kind: wire.Send, Sent: sent})
	}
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

func (t *Transport) raftvizReceive(from uint64, encoded []byte) {
	if t.Raft.IsIDRemoved(from) {
		agent.Report(wire.Note{Kind: wire.Reject})
		return
	}
	if len(t.URLs) > 0 && t.Get(types.ID(from)) == nil { // the sender runs the same program
		raftvizRemotes.Store(from, true)
	}
	var m ptr[raftpb.Message]
	if err := json.Unmarshal(encoded, &m); err != nil {
		panic(err)
	}
	_ = t.Raft.Process(context.Background(), m)
}
