package upstream

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// These tests play the leader: see playedLeader.

func keepCommitOfRemoval(s *scenario) {
	p := newPlayedLeader(s)
	p.ask(appendOf(2, []raftpb.Entry{s.addition(1, ""), s.addition(3, s.unusedURL()), s.removal(3)}))
	p.commit(3)
	s.treats(p.node, 3, asRemoved)
	p.killAndStart()
	s.treats(p.node, 3, asRemoved)
}

func ignoreMessageForOther(s *scenario) {
	p := newPlayedLeader(s)
	body, err := (&raftpb.Message{Type: raftpb.MsgHeartbeat, From: 1, To: 3, Term: 5, Commit: 10}).Marshal()
	s.must(err)
	s.postBytes(p.node, body)
	if answer := p.ask(raftpb.Message{Type: raftpb.MsgHeartbeat, Term: 2}); answer.Term != 2 {
		s.Errorf("the node has the term %d, want 2", answer.Term)
	}
}

func keepFactsAboutMembers(s *scenario) {
	p := newPlayedLeader(s)
	own := snapshotAt(2, 10, 1, 3)
	own.Snapshot.Data = fmt.Appendf(nil, `{"\u0000member/3": %q, "\u0000member/4": "removed"}`, s.unusedURL())
	p.ask(own)
	p.knowsThirdAndRefusesFourth()

	s.Log("a snapshot of raftviz or raftexample lacks the facts")
	p.ask(snapshotAt(2, 20, 1, 3))
	p.knowsThirdAndRefusesFourth()
	p.killAndStart()
	p.knowsThirdAndRefusesFourth()

	s.Log("a member that such a snapshot lacks was removed")
	p.ask(snapshotAt(2, 30, 1))
	s.treats(p.node, 3, asRemoved)
	p.killAndStart()
	s.treats(p.node, 3, asRemoved)
}

// readOldFolder takes the step of docs/upgrading.md for folders of 0.7.0.
func readOldFolder(s *scenario) {
	upgrade, err := os.ReadFile("../../../cmd/raftviz/smallnode/upgrade.go.txt")
	s.must(err)
	s.buildEdited(edit{file: "upgrade.go", new: string(upgrade)}, edit{"main.go", "refuseOldFolder()", "readURLFiles()"})
	p := newPlayedLeader(s)
	p.ask(snapshotAt(2, 10, 1, 3))
	for name, content := range map[string]string{"url-3": s.unusedURL(), "url-4": "removed"} {
		s.must(os.WriteFile(filepath.Join(p.node.Dir, "node-2", name), []byte(content), 0o600))
	}
	p.killAndStart()
	p.knowsThirdAndRefusesFourth()
}

func acceptMemberAddedAgain(s *scenario) {
	url := s.unusedURL()
	s.members = append(s.members, s.unusedURL()) // --cluster has member 3, but not member 4
	p := newPlayedLeader(s)
	p.ask(appendOf(2, []raftpb.Entry{
		s.addition(1, ""), s.addition(3, ""), s.addition(4, url), s.removal(3), s.removal(4), s.addition(4, url),
	}))
	p.commit(5)
	s.treats(p.node, 3, asRemoved)
	s.treats(p.node, 4, asRemoved)
	p.commit(6)
	s.treats(p.node, 4, asPeer)
	p.ask(snapshotAt(2, 10, 1, 3, 4))
	s.treats(p.node, 3, asPeer)
}

func keepFirstURL(s *scenario) {
	first := s.unusedURL()
	s.Nodes[1].snapshotEntries = 1
	p := newPlayedLeader(s)
	p.ask(appendOf(2, []raftpb.Entry{s.addition(1, ""), s.addition(3, first), s.addition(3, s.unusedURL())}))
	p.commit(3)
	p.commit(3) // this answer comes after the Ready that takes the snapshot
	snapshot, err := os.ReadFile(filepath.Join(p.node.Dir, "node-2", "snap", last(p.node.SnapshotFiles())))
	s.must(err)
	if !strings.Contains(string(snapshot), first) {
		s.Errorf("the snapshot %q lacks the URL %s", snapshot, first)
	}
}

func (p *playedLeader) knowsThirdAndRefusesFourth() {
	p.Helper()
	p.treats(p.node, 3, asPeer)
	p.treats(p.node, 4, asRemoved)
	p.scenario.answers(p.node, "POST", "/4", p.node.URL, 400)
}

// rafthttp answers with these statuses if a member asks for a stream, and names no receiver. For a member without a URL,
// the status is 404.
const (
	asPeer    = http.StatusPreconditionFailed
	asRemoved = http.StatusGone
)

// treats waits until the transport of a node treats a member asPeer or asRemoved.
func (s *scenario) treats(n *Node, member, want int) {
	s.Helper()
	var status int
	if !Poll(electionTimeout, func() bool {
		status = s.askPeerPort(n, "GET", fmt.Sprintf("/raft/stream/message/%x", member), nil)
		return status == want
	}) {
		s.Fatalf("%s answers member %d with status %d, want %d", n, member, status, want)
	}
}

func (s *scenario) unusedURL() string {
	ports, err := freePorts(1)
	s.must(err)
	return fmt.Sprint("http://127.0.0.1:", ports[0])
}

func (s *scenario) addition(member uint64, url string) raftpb.Entry {
	return s.change(raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: member, Context: []byte(url)})
}

func (s *scenario) removal(member uint64) raftpb.Entry {
	return s.change(raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: member})
}

func (s *scenario) change(cc raftpb.ConfChangeI) raftpb.Entry {
	kind, data, err := raftpb.MarshalConfChange(cc)
	s.must(err)
	return raftpb.Entry{Type: kind, Data: data}
}

// removePausedMember fills the connection to a member. Without a timeout, RemovePeer would wait for that write for ever.
func removePausedMember(s *scenario) {
	leader, paused := s.Nodes[0], s.Nodes[2]
	s.must(s.Start())
	s.lead(leader)
	s.putThroughEachNode()
	s.must(paused.cmd.Process.Signal(syscall.SIGSTOP))
	for range 100 {
		_, _, err := leader.Do("PUT", "/large?wait=commit", strings.Repeat("x", 100_000), electionTimeout)
		s.must(err)
	}
	isRemoved := func() bool {
		_, _, _ = leader.Do("DELETE", "/3", "", time.Second) // raft can drop it in an election
		output, err := os.ReadFile(leader.log())
		s.must(err)
		return strings.LastIndex(string(output), "voters=(1 2)") > strings.LastIndex(string(output), "voters=(1 2 3)")
	}
	if !Poll(loadTimeout, isRemoved) {
		s.Fatal("the member is not removed")
	}
	s.must(s.Replicate(leader, loadTimeout, s.Nodes[:2]...))
}
