package main

import (
	"context"
	"flag"
	"io"
	"log"
	"path/filepath"
	"sync"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	record "raftviz/cluster/recorder/raft37"
)

var members = map[uint64]*member{}

// member is a node with its loop. Its storage stands for a disk: a restart keeps it.
type member struct {
	id        uint64
	name, bug string
	storage   *raft.MemoryStorage
	inbox     chan *raftpb.Message
	node      raft.Node
	// recorded is node, or nil with -calls=false. The optional calls do nothing with nil.
	recorded raft.Node
	// threads has the queues of the two storage threads of AsyncStorageWrites.
	threads map[uint64]chan *raftpb.Message
	quit    chan struct{}
	loops   sync.WaitGroup
}

func newMember(id uint64, name, bug string) *member {
	members[id] = &member{id: id, name: name, bug: bug, storage: raft.NewMemoryStorage(), inbox: make(chan *raftpb.Message, 1024)}
	return members[id]
}

// start starts the node, or restarts it if there are no peers.
func (m *member) start(peers ...raft.Peer) {
	config := &raft.Config{
		ID: m.id, ElectionTick: 1000, HeartbeatTick: 1, Storage: m.storage, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		AsyncStorageWrites: *async, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
	if peers != nil {
		m.node = raft.StartNode(config, peers)
	} else {
		m.node = raft.RestartNode(config)
	}
	m.node = record.Node(m.node, filepath.Join(flag.Arg(0), m.name+".raftrec"))
	if *calls {
		m.recorded = m.node
	}
	for len(m.inbox) > 0 {
		<-m.inbox // a node that is down receives nothing
	}
	m.quit = make(chan struct{})
	m.threads = map[uint64]chan *raftpb.Message{
		raft.LocalAppendThread: make(chan *raftpb.Message, 1024), raft.LocalApplyThread: make(chan *raftpb.Message, 1024),
	}
	for _, queue := range m.threads {
		each(m, queue, m.store)
	}
	each(m, m.inbox, func(message *raftpb.Message) { _ = m.node.Step(context.Background(), message) })
	each(m, m.node.Ready(), m.process)
	if m.bug != "no-tick" {
		each(m, time.Tick(100*time.Millisecond), func(time.Time) { m.node.Tick() })
	}
}

func (m *member) stop() {
	m.node.Stop()
	close(m.quit)
	m.loops.Wait()
}

// each starts a goroutine that handles the values of a channel until the member stops.
func each[T any](m *member, values <-chan T, handle func(T)) {
	m.loops.Go(func() {
		for {
			select {
			case v := <-values:
				handle(v)
			case <-m.quit:
				return
			}
		}
	})
}

// process is the body of the Ready loop.
func (m *member) process(rd raft.Ready) {
	if *async {
		m.send(rd.Messages)
		return
	}
	if m.bug == "send-first" {
		m.send(rd.Messages)
		rd.Messages = nil
	}
	m.save(rd.Snapshot, rd.HardState, rd.Entries)
	record.Saved(m.recorded, rd)
	m.send(rd.Messages)
	m.apply(rd.CommittedEntries)
	m.node.Advance()
}

// store is the body of a storage thread.
func (m *member) store(work *raftpb.Message) {
	responses := work.Responses
	if work.GetType() == raftpb.MsgStorageApply {
		m.apply(work.Entries)
	} else {
		if m.bug == "send-first" && len(responses) > 1 {
			m.send(responses[:len(responses)-1])
			responses = responses[len(responses)-1:] // raft reads the storage after the last response
		}
		m.save(work.Snapshot, &raftpb.HardState{Term: work.Term, Vote: work.Vote, Commit: work.Commit}, work.Entries)
		record.SavedMessage(m.recorded, work)
	}
	m.send(responses)
}

func (m *member) save(snapshot *raftpb.Snapshot, hard *raftpb.HardState, entries []*raftpb.Entry) {
	if !raft.IsEmptySnap(snapshot) {
		must(m.storage.ApplySnapshot(snapshot))
	}
	if !raft.IsEmptyHardState(hard) {
		must(m.storage.SetHardState(hard))
	}
	must(m.storage.Append(entries))
}

func (m *member) send(messages []*raftpb.Message) {
	for _, message := range messages {
		if queue := m.threads[message.GetTo()]; queue != nil {
			queue <- message
		} else if to := members[message.GetTo()]; to != nil {
			to.inbox <- proto.CloneOf(message)
		}
		if message.GetType() == raftpb.MsgSnap {
			m.node.ReportSnapshot(message.GetTo(), raft.SnapshotFinish)
		}
	}
	record.Sent(m.recorded, messages...)
}

func (m *member) apply(entries []*raftpb.Entry) {
	for _, e := range entries {
		switch trigger := string(e.Data) == "trigger"; {
		case e.GetType() == raftpb.EntryConfChange && m.bug != "no-confchange":
			var change raftpb.ConfChange
			must(proto.Unmarshal(e.Data, &change))
			m.node.ApplyConfChange(&change)
		case trigger && m.bug == "hang":
			<-m.quit
		case trigger && m.bug == "skip-entry":
			continue
		case trigger && m.bug == "apply-twice":
			record.Applied(m.recorded, e)
		}
		record.Applied(m.recorded, e)
	}
}
