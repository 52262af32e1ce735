package upstream

import (
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// In these tests, the test is member 1, and sends each message itself. The small node is member 2. It joins, and never
// becomes a voter, so that it starts no election and writes only what the messages ask for.

// keepSnapshot fails without the call of wal.Sync.
func keepSnapshot(s *scenario) {
	p := newPlayedLeader(s)
	p.ask(raftpb.Message{Type: raftpb.MsgHeartbeat, Term: 2}) // Save syncs a new term, but not the next commit index
	if answer := p.ask(snapshotAt(2, 10, 1, 3)); answer.Reject || answer.Index != 10 {
		s.Fatalf("the answer to the snapshot is %v", answer)
	}
	p.killAndStart()
	if !p.node.HasValue("/key", "from the snapshot", electionTimeout) {
		s.Fatal("the node has lost the snapshot that it has acknowledged")
	}
	if !p.node.hasPrinted("the URL of member 3 is not known") {
		s.Error("the node does not say that it lacks a URL")
	}
}

func forgetReplacedLog(s *scenario) {
	p := newPlayedLeader(s)
	p.ask(appendOf(2, make([]raftpb.Entry, 20)))
	p.ask(snapshotAt(3, 10, 1))
	p.killAndStart()
	if answer := p.ask(raftpb.Message{Type: raftpb.MsgVote, Term: 4, LogTerm: 2, Index: 20}); !answer.Reject {
		s.Error("the node votes for a log that lacks the entries of its snapshot")
	}
}

func followUnusualEntries(s *scenario) {
	m := appendOf(2, []raftpb.Entry{
		s.change(raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: 1}),
		s.change(raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode, NodeID: 1}), // no voter would be left
		s.change(raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: 3}),
		s.change(raftpb.ConfChangeV2{Changes: []raftpb.ConfChangeSingle{ // no voter would be left
			{Type: raftpb.ConfChangeRemoveNode, NodeID: 1}, {Type: raftpb.ConfChangeRemoveNode, NodeID: 3},
		}}),
		s.change(raftpb.ConfChangeV2{Changes: []raftpb.ConfChangeSingle{
			{Type: raftpb.ConfChangeAddLearnerNode, NodeID: 2}, {Type: raftpb.ConfChangeRemoveNode, NodeID: 3},
		}}),
		s.change(raftpb.ConfChangeV2{}),
		{Data: []byte("no gob")},
		s.putOf("/key", "last"),
	})
	m.Commit = uint64(len(m.Entries))
	p := newPlayedLeader(s)
	p.ask(m)
	if !Poll(electionTimeout, func() bool { return p.node.HasValue("/key", "last", time.Second) }) {
		s.Fatal("the node does not apply the last entry")
	}
	if !p.node.hasPrinted("switched to configuration voters=(1) learners=(2)\n") {
		s.Error("the node has not left the joint configuration")
	}
	s.answers(p.node, "POST", "/3", p.node.URL, 400) // it was removed
}

// appendOf returns a MsgApp with the first entries of a log. It sets their terms and indexes.
func appendOf(term uint64, entries []raftpb.Entry) raftpb.Message {
	for i := range entries {
		entries[i].Term, entries[i].Index = term, uint64(i+1)
	}
	return raftpb.Message{Type: raftpb.MsgApp, Term: term, Entries: entries}
}

func snapshotAt(term, index uint64, voters ...uint64) raftpb.Message {
	members := raftpb.ConfState{Voters: voters, Learners: []uint64{2}}
	return raftpb.Message{Type: raftpb.MsgSnap, Term: term, Snapshot: &raftpb.Snapshot{
		Metadata: raftpb.SnapshotMetadata{Term: term, Index: index, ConfState: members},
		Data:     []byte(`{"/key": "from the snapshot"}`),
	}}
}

// playedLeader is member 1. It refuses streams, so rafthttp sends each answer in a request.
type playedLeader struct {
	*scenario
	node    *Node
	answers chan raftpb.Message
	// refuses is set if the leader treats the node as a removed member.
	refuses atomic.Bool
}

func newPlayedLeader(s *scenario) *playedLeader {
	p := &playedLeader{scenario: s, node: s.Nodes[1], answers: make(chan raftpb.Message, 1)}
	l, err := net.Listen("tcp", strings.TrimPrefix(s.Nodes[0].URL, "http://"))
	s.must(err)
	mux := http.NewServeMux()
	mux.HandleFunc("POST /raft", func(w http.ResponseWriter, r *http.Request) {
		if p.refuses.Load() {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		var m raftpb.Message
		if body, err := io.ReadAll(r.Body); err == nil && m.Unmarshal(body) == nil {
			select {
			case p.answers <- m:
			case <-s.Context().Done():
			}
		}
		w.WriteHeader(http.StatusNoContent)
	})
	server := &http.Server{Handler: mux}
	go func() { _ = server.Serve(l) }()
	s.Cleanup(func() { _ = server.Close() })
	p.node.join = true
	p.start()
	return p
}

// start starts the node, and waits until it has read its files.
func (p *playedLeader) start() {
	p.must(p.Start(p.node))
	if !Poll(electionTimeout, func() bool {
		_, _, err := p.node.Do("GET", "/", "", electionTimeout)
		return err == nil
	}) {
		p.Fatal("the node does not start")
	}
}

func (p *playedLeader) killAndStart() {
	p.kill(p.node)
	p.start()
}

// ask sends the node a message, and returns its answer.
func (p *playedLeader) ask(m raftpb.Message) raftpb.Message {
	p.Helper()
	p.send(m)
	return p.receive()
}

// append adds an entry to the node's log, in term 2.
func (p *playedLeader) append(index uint64, e raftpb.Entry) {
	p.Helper()
	e.Term, e.Index = 2, index
	p.ask(raftpb.Message{Type: raftpb.MsgApp, Term: 2, LogTerm: 2, Index: index - 1, Entries: []raftpb.Entry{e}})
}

// commit sends the node a commit index, in term 2.
func (p *playedLeader) commit(index uint64) {
	p.Helper()
	p.ask(raftpb.Message{Type: raftpb.MsgHeartbeat, Term: 2, Commit: index})
}

// appendAndCommit adds a committed entry to the node's log, in term 2. It does not wait for the answer.
func (p *playedLeader) appendAndCommit(index uint64, e raftpb.Entry) {
	p.Helper()
	e.Term, e.Index = 2, index
	p.send(raftpb.Message{Type: raftpb.MsgApp, Term: 2, LogTerm: 2, Index: index - 1, Entries: []raftpb.Entry{e}, Commit: index})
}

// proposal returns the next entry that the node proposes. It skips other messages.
func (p *playedLeader) proposal() raftpb.Entry {
	p.Helper()
	for {
		if m := p.receive(); m.Type == raftpb.MsgProp {
			return m.Entries[0]
		}
	}
}

func (p *playedLeader) send(m raftpb.Message) {
	p.Helper()
	m.From, m.To = 1, 2
	body, err := m.Marshal()
	p.must(err)
	p.postBytes(p.node, body)
}

// receive returns the node's next message.
func (p *playedLeader) receive() (m raftpb.Message) {
	p.Helper()
	select {
	case m = <-p.answers:
	case <-time.After(electionTimeout):
		p.Fatal("the node sends no message")
	}
	return m
}
