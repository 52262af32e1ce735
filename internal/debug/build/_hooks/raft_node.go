//go:build go1.26

package raft

import (
	"context"
	"net"

	pb "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/internal/debug/build/agent"
)

func init() {
	net.RaftvizAccept = agent.BeginAccept
	agent.Connect()
}

type (
	raftvizEntry     = ptr[pb.Entry]
	raftvizHardState = ptr[pb.HardState]
	raftvizMessage   = ptr[pb.Message]
	raftvizSnapshot  = ptr[pb.Snapshot]
)

// raftvizNode is a Node on a RawNode, with the rules of node.run. It has no goroutine, so HasReady is exact.
type raftvizNode struct {
	rn      *RawNode
	readies chan Ready
	// taken is the Ready that waits for its Advance, nil for none.
	taken *Ready
	// lead is the last known leader. takesProposals changes with it, and at the node's own removal.
	lead           uint64
	takesProposals bool
	reported       raftvizReported
}

func StartNode(c *Config, peers []Peer) Node {
	if len(peers) == 0 {
		panic("no peers given; use RestartNode instead")
	}
	n := RestartNode(c).(*raftvizNode)
	_ = agent.Call(wire.Note{Kind: wire.Bootstrap}, func(*wire.Note) error { return n.rn.Bootstrap(peers) })
	return n
}

func RestartNode(given *Config) Node {
	storage, isHooked := given.Storage.(interface{ raftvizDescribe(*wire.Note) })
	if !isHooked {
		agent.Refuse("a Storage other than raft.MemoryStorage")
	}
	c := *given
	c.Logger = agent.Logger{}
	note := wire.Note{Kind: wire.Start, Config: raftvizConfig(&c)}
	rn, err := NewRawNode(&c)
	if err != nil {
		panic(err)
	}
	n := &raftvizNode{rn: rn, readies: make(chan Ready)}
	agent.Attach(n)
	storage.raftvizDescribe(&note)
	n.call(note, func() {})
	return n
}

// call returns ErrStopped after Stop, and else nil.
func (n *raftvizNode) call(note wire.Note, f func()) error {
	return raftvizError(agent.Call(note, func(*wire.Note) error { f(); return nil }))
}

func raftvizError(err error) error {
	if err == agent.ErrStopped {
		return ErrStopped
	}
	return err
}

func (n *raftvizNode) Do(c wire.Command) {
	switch c.Kind {
	case wire.Take:
		var rd Ready
		err := agent.Call(wire.Note{Kind: wire.Take}, func(note *wire.Note) error {
			rd = n.rn.Ready()
			n.taken, note.Ready = &rd, raftvizReady(&rd)
			n.reported.messages, n.reported.responses = 0, 0
			return nil
		})
		if err == nil {
			n.hand(rd)
		}
	case wire.Tick:
		n.call(wire.Note{Kind: wire.Tick}, func() {
			n.rn.raft.randomizedElectionTimeout = c.Timeout
			n.rn.Tick()
		})
	case wire.Campaign:
		_ = n.Campaign(context.Background())
	case wire.Transfer:
		n.TransferLeadership(context.Background(), 0, c.Peer)
	case wire.Fill:
		var m raftvizMessage
		agent.FromJSON(c.Message, &m)
		_ = agent.Call(wire.Note{Kind: wire.Step, Message: c.Message}, func(*wire.Note) error { return n.rn.raft.Step(m) })
	}
}

// hand gives a Ready to the loop, unless the node is stopped first.
func (n *raftvizNode) hand(rd Ready) {
	select {
	case n.readies <- rd:
	case <-agent.Stopped():
	}
}

func (n *raftvizNode) TakesProposals() bool {
	if lead := n.rn.raft.lead; lead != n.lead {
		n.lead, n.takesProposals = lead, lead != None
	}
	return n.takesProposals
}

// Tick does not tick raft, because only raftviz moves the clock.
func (n *raftvizNode) Tick()               { agent.NoteTick() }
func (n *raftvizNode) Stop()               { agent.Stop() }
func (n *raftvizNode) Ready() <-chan Ready { return n.readies }

func (n *raftvizNode) Advance() {
	isSurplus := false
	n.call(wire.Note{Kind: wire.Advance}, func() {
		if isSurplus = n.taken == nil; !isSurplus {
			n.rn.Advance(*n.taken)
			n.taken = nil
		}
	})
	if isSurplus {
		<-agent.Stopped()
	}
}

func (n *raftvizNode) Campaign(context.Context) error {
	return n.call(wire.Note{Kind: wire.Campaign}, func() { _ = n.rn.Campaign() })
}

func (n *raftvizNode) Propose(ctx context.Context, data []byte) error {
	note := wire.Note{Kind: wire.Propose, Data: data}
	return raftvizError(agent.Propose(ctx, note, func(*wire.Note) error { return n.rn.Propose(data) }))
}

func (n *raftvizNode) ProposeConfChange(ctx context.Context, cc pb.ConfChangeI) error {
	m, err := confChangeToMsg(cc)
	if err != nil {
		return err
	}
	return n.stepProposal(ctx, m, wire.Note{Kind: wire.Propose, Type: agent.Number(m.Entries[0].Type), Data: m.Entries[0].Data})
}

// stepProposal does not return the result of raft, as node.step does not wait for it.
func (n *raftvizNode) stepProposal(ctx context.Context, m raftvizMessage, note wire.Note) error {
	m.From = raftvizField(n.rn.raft.id)
	if err := agent.Propose(ctx, note, func(*wire.Note) error { return n.rn.raft.Step(m) }); err != ErrProposalDropped {
		return raftvizError(err)
	}
	return nil
}

func (n *raftvizNode) Step(ctx context.Context, m raftvizMessage) error {
	note := wire.Note{Kind: wire.Step, Message: agent.JSON(m)} // raft can change the entries
	switch kind := pb.MessageType(agent.Number(m.Type)); {
	case IsLocalMsg(kind):
		return nil
	case kind == pb.MsgProp:
		return n.stepProposal(ctx, m, note)
	}
	if err := agent.Call(note, func(*wire.Note) error { return n.rn.Step(m) }); err == agent.ErrStopped {
		return ErrStopped
	}
	return nil
}

func (n *raftvizNode) ApplyConfChange(cc pb.ConfChangeI) *pb.ConfState {
	members := raftvizMembersAfterStop()
	_, data, _ := pb.MarshalConfChange(cc.AsV2()) // it has only numbers and bytes
	isMember := func() bool { return n.tracker().Progress[n.rn.raft.id] != nil }
	n.call(wire.Note{Kind: wire.ApplyConfChange, Data: data}, func() {
		wasMember := isMember()
		if members = n.rn.ApplyConfChange(cc); wasMember && !isMember() {
			n.takesProposals = false
		}
	})
	return members
}

func (n *raftvizNode) TransferLeadership(_ context.Context, _, transferee uint64) {
	n.call(wire.Note{Kind: wire.Transfer, Peer: transferee}, func() { n.rn.TransferLeader(transferee) })
}

func (n *raftvizNode) ReadIndex(_ context.Context, id []byte) error {
	return n.call(wire.Note{Kind: wire.ReadIndex, Data: id}, func() { n.rn.ReadIndex(id) })
}

func (n *raftvizNode) ReportUnreachable(id uint64) {
	n.call(wire.Note{Kind: wire.Unreachable}, func() { n.rn.ReportUnreachable(id) })
}

func (n *raftvizNode) ReportSnapshot(id uint64, status SnapshotStatus) {
	n.call(wire.Note{Kind: wire.ReportSnapshot}, func() { n.rn.ReportSnapshot(id, status) })
}

func (n *raftvizNode) Status() (s Status) {
	agent.Inspect(func() { s = n.rn.Status() })
	return s
}
