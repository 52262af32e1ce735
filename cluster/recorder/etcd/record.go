// Package record records what a raft node does, so that raftviz can show it. A program needs one line:
//
//	node = record.Node(node, "alpha.raftrec")
//
// The program then uses the node as before. This command shows all members together:
//
//	raftviz open alpha.raftrec beta.raftrec gamma.raftrec
//
// The recording has every Ready, every message that the node received, refused proposals, applied configurations,
// leadership transfers and ticks, with their times. The data of entries can be secret, so only its size is recorded:
// see Options.DataBytes.
//
// The recorder never blocks or stops the node. If it cannot write the file, the recording ends, and Err returns the
// reason.
//
// The recorder does not see what the program does with a Ready. Saved, Sent and Applied are optional calls that say it.
//
// There is a version of this package for each version of raft: recorder/etcd for 3.5, recorder/raft for 3.6, and
// recorder/raft37 for 3.7.
package record

import (
	"context"
	"reflect"
	"sync"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

// Options change what is recorded. The zero value has the defaults.
type Options struct {
	// DataBytes is the maximum number of bytes that are recorded of each entry's data. 0 records no data, and -1
	// records all of it. The data of configuration changes is always recorded.
	DataBytes int
	// MaxBytes is the maximum size of the recording on the disk in bytes. 0 means 128 MB. When the file has half of
	// this size, the recorder renames it, for example to "alpha.raftrec.old", and continues in a new file. This
	// replaces an older file of that name.
	MaxBytes int64
}

// Node starts to record a node. If the file exists, the recorder appends to it, so that the records from before a
// restart are kept. From now on, the caller must use the returned node, and stop it with Stop.
func Node(node raft.Node, file string) *NodeRecorder { return Options{}.Node(node, file) }

// RawNode starts to record a raw node. It works as Node does. The caller must call Stop at the end.
func RawNode(node *raft.RawNode, file string) *RawNodeRecorder { return Options{}.RawNode(node, file) }

// Saved records that the program has durably saved the HardState, the Entries and the Snapshot of a Ready. node is the
// result of Node or RawNode, or a value that embeds it. With any other node, Saved does nothing, so a program can keep
// the call when it does not record. Any goroutine may call Saved, Sent and Applied.
func Saved(node any, rd raft.Ready) {
	if len(rd.Entries) > 0 || !raft.IsEmptyHardState(rd.HardState) || !raft.IsEmptySnap(rd.Snapshot) {
		report(node, record{kind: saved, ready: &rd})
	}
}

// Sent records that the program has given messages to its transport. See Saved.
func Sent(node any, messages ...raftpb.Message) {
	if len(messages) > 0 {
		report(node, record{kind: sent, ready: &raft.Ready{Messages: messages}})
	}
}

// Applied records that the state machine has applied committed entries. See Saved.
func Applied(node any, entries ...raftpb.Entry) {
	if len(entries) > 0 {
		report(node, record{kind: applied, ready: &raft.Ready{CommittedEntries: entries}})
	}
}

func report(node any, rec record) {
	if r, ok := node.(interface{ add(record) }); ok {
		r.add(rec)
	} else if r := embedded(reflect.ValueOf(node), maxWrappers); r != nil {
		r.add(rec)
	}
}

// maxWrappers limits the search for an embedded recorder, because a value can embed itself.
const maxWrappers = 16

// embedded returns the recorder that a value embeds, nil for none. A struct that embeds an interface such as raft.Node
// has only the methods of that interface, so a type assertion does not find it.
func embedded(v reflect.Value, depth int) *recorder {
	if !v.IsValid() || depth == 0 {
		return nil
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if v.Type() == reflect.TypeOf((*recorder)(nil)) {
			return (*recorder)(v.UnsafePointer()) // the field is not exported, so Interface would panic
		}
		return embedded(v.Elem(), depth-1)
	case reflect.Struct:
		for i := v.NumField() - 1; i >= 0; i-- { // a recorder has its own field after the node
			if !v.Type().Field(i).Anonymous {
				continue
			}
			if r := embedded(v.Field(i), depth-1); r != nil {
				return r
			}
		}
	}
	return nil
}

// nextIndex returns the index after the last entry in the storage of a node that was just started. raft has no method
// for it, so this reads a private field. It returns 0 if there is no such field, for example in a wrapped node.
func nextIndex(node any) uint64 {
	v, path := reflect.ValueOf(node), []string{"rn", "raft", "raftLog", "unstable", "offset"}
	if _, raw := node.(*raft.RawNode); raw {
		path = path[1:]
	}
	for _, name := range path {
		if v = reflect.Indirect(v); v.Kind() != reflect.Struct {
			return 0
		}
		v = v.FieldByName(name)
	}
	if !v.CanUint() {
		return 0
	}
	return v.Uint()
}

// NodeRecorder is a raft.Node that records what it does.
//
// A goroutine receives each Ready from the node, records it, and gives it to the program. So a Ready leaves raft as
// soon as there is one, even if the program is not ready to receive it. The order of Ready and Advance stays the same.
type NodeRecorder struct {
	raft.Node
	*recorder
	ready     chan raft.Ready
	stop      sync.Once
	stopped   chan struct{}
	forwarder chan struct{} // closed when forward has returned
}

// Node does the same as the function Node, with options.
func (o Options) Node(node raft.Node, file string) *NodeRecorder {
	n := &NodeRecorder{
		Node: node, recorder: newRecorder(file, o, node.Status(), nextIndex(node)),
		ready: make(chan raft.Ready), stopped: make(chan struct{}), forwarder: make(chan struct{}),
	}
	go n.forward()
	return n
}

// forward records each Ready and gives it to the program.
func (n *NodeRecorder) forward() {
	defer close(n.forwarder)
	for {
		select {
		case rd := <-n.Node.Ready():
			n.addReady(&rd)
			select {
			case n.ready <- rd:
			case <-n.stopped:
				return
			}
		case <-n.stopped:
			return
		}
	}
}

// Stop stops the node and the recording, and closes the file. After that, Err returns an error if a part of the
// recording was not written.
func (n *NodeRecorder) Stop() {
	n.Node.Stop()
	n.stop.Do(func() {
		close(n.stopped)
		<-n.forwarder
		n.close()
	})
}

// The other methods do the same as those of raft.Node.

func (n *NodeRecorder) Tick() {
	n.ticks.Add(1)
	n.Node.Tick()
}

func (n *NodeRecorder) Ready() <-chan raft.Ready { return n.ready }

func (n *NodeRecorder) Advance() {
	n.add(record{kind: advanced})
	n.Node.Advance()
}

func (n *NodeRecorder) Step(ctx context.Context, m raftpb.Message) error {
	n.addMessage(&m)
	return n.refused(m.Type, n.Node.Step(ctx, m))
}

func (n *NodeRecorder) Propose(ctx context.Context, data []byte) error {
	return n.refused(raftpb.MsgProp, n.Node.Propose(ctx, data))
}

func (n *NodeRecorder) ProposeConfChange(ctx context.Context, cc raftpb.ConfChangeI) error {
	return n.refused(raftpb.MsgProp, n.Node.ProposeConfChange(ctx, cc))
}

func (n *NodeRecorder) ApplyConfChange(cc raftpb.ConfChangeI) *raftpb.ConfState {
	config := n.Node.ApplyConfChange(cc)
	n.addConfig(config)
	return config
}

func (n *NodeRecorder) Campaign(ctx context.Context) error {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgHup})
	return n.refused(raftpb.MsgHup, n.Node.Campaign(ctx))
}

func (n *NodeRecorder) TransferLeadership(ctx context.Context, lead, transferee uint64) {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgTransferLeader, From: transferee, To: lead})
	n.Node.TransferLeadership(ctx, lead, transferee)
}

func (n *NodeRecorder) ReadIndex(ctx context.Context, rctx []byte) error {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgReadIndex, Entries: []raftpb.Entry{{Data: rctx}}})
	return n.refused(raftpb.MsgReadIndex, n.Node.ReadIndex(ctx, rctx))
}

func (n *NodeRecorder) ReportUnreachable(id uint64) {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgUnreachable, From: id})
	n.Node.ReportUnreachable(id)
}

func (n *NodeRecorder) ReportSnapshot(id uint64, status raft.SnapshotStatus) {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgSnapStatus, From: id, Reject: status == raft.SnapshotFailure})
	n.Node.ReportSnapshot(id, status)
}

// RawNodeRecorder is a raft.RawNode that records what it does. Its methods do the same as those of raft.RawNode. Only
// one goroutine may call them at a time, as with raft.RawNode.
type RawNodeRecorder struct {
	*raft.RawNode
	*recorder
}

// RawNode does the same as the function RawNode, with options.
func (o Options) RawNode(node *raft.RawNode, file string) *RawNodeRecorder {
	return &RawNodeRecorder{node, newRecorder(file, o, node.Status(), nextIndex(node))}
}

// Stop stops the recording and closes the file. The node still works after that, but it is not recorded.
func (n *RawNodeRecorder) Stop() { n.close() }

func (n *RawNodeRecorder) Tick() {
	n.ticks.Add(1)
	n.RawNode.Tick()
}

func (n *RawNodeRecorder) Ready() raft.Ready {
	rd := n.RawNode.Ready()
	n.addReady(&rd)
	return rd
}

func (n *RawNodeRecorder) Advance(rd raft.Ready) {
	n.add(record{kind: advanced})
	n.RawNode.Advance(rd)
}

func (n *RawNodeRecorder) Step(m raftpb.Message) error {
	n.addMessage(&m)
	return n.refused(m.Type, n.RawNode.Step(m))
}

func (n *RawNodeRecorder) Propose(data []byte) error {
	return n.refused(raftpb.MsgProp, n.RawNode.Propose(data))
}

func (n *RawNodeRecorder) ProposeConfChange(cc raftpb.ConfChangeI) error {
	return n.refused(raftpb.MsgProp, n.RawNode.ProposeConfChange(cc))
}

func (n *RawNodeRecorder) ApplyConfChange(cc raftpb.ConfChangeI) *raftpb.ConfState {
	config := n.RawNode.ApplyConfChange(cc)
	n.addConfig(config)
	return config
}

func (n *RawNodeRecorder) Campaign() error {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgHup})
	return n.refused(raftpb.MsgHup, n.RawNode.Campaign())
}

func (n *RawNodeRecorder) TransferLeader(transferee uint64) {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgTransferLeader, From: transferee})
	n.RawNode.TransferLeader(transferee)
}

func (n *RawNodeRecorder) ReadIndex(rctx []byte) {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgReadIndex, Entries: []raftpb.Entry{{Data: rctx}}})
	n.RawNode.ReadIndex(rctx)
}

func (n *RawNodeRecorder) ReportUnreachable(id uint64) {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgUnreachable, From: id})
	n.RawNode.ReportUnreachable(id)
}

func (n *RawNodeRecorder) ReportSnapshot(id uint64, status raft.SnapshotStatus) {
	n.addMessage(&raftpb.Message{Type: raftpb.MsgSnapStatus, From: id, Reject: status == raft.SnapshotFailure})
	n.RawNode.ReportSnapshot(id, status)
}
