package upstream

import (
	"encoding/json"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

const membersPath = "/_raftviz/members"

// answerChanges plays a leader that appends, commits and ignores changes: see playedLeader.
func answerChanges(s *scenario) {
	p := newPlayedLeader(s)
	p.ask(snapshotAt(2, 10, 1))
	url := s.unusedURL()

	s.Log("a change in the log gets 204, and the next one 409")
	plain := p.node.begin("POST", "/3", url)
	p.append(11, p.proposal())
	s.endsWith(plain, "204")
	s.answers(p.node, "POST", "/4?wait=commit", url, 409)
	s.answers(p.node, "DELETE", "/1", "", 409)
	s.lists(p.node, 1, 2)
	p.commit(11)

	s.Log("a change that waits gets 204 after its commit")
	s.treats(p.node, 3, asPeer)
	committed := p.node.begin("POST", "/4?wait=commit", url)
	p.appendAndCommit(12, p.proposal())
	s.endsWith(committed, "204")
	s.endsWith(p.node.begin("GET", membersPath, ""), fmt.Sprintf(
		`200 [{"id":1,"url":%q,"learner":false},{"id":2,"url":%q,"learner":true},{"id":3,"url":%[3]q,"learner":false},{"id":4,"url":%[3]q,"learner":false}]`,
		s.Nodes[0].URL, p.node.URL, url))

	s.answers(p.node, "POST", "/1", url, 409)

	s.Log("neither an ignored nor an uncommitted change gets 204")
	ignored := []<-chan string{p.node.begin("POST", "/5", url), p.node.begin("DELETE", "/4?wait=commit", "")}
	for i := range ignored {
		p.proposal()
		p.appendAndCommit(uint64(13+i), raftpb.Entry{})
	}
	uncommitted := p.node.begin("DELETE", "/3?wait=commit", "")
	p.append(15, p.proposal())
	for _, response := range append(ignored, uncommitted) {
		s.endsWith(response, "503 the result is unknown")
	}
}

func keepKeyAtPathOfMembers(s *scenario) {
	n := s.Nodes[0]
	s.must(s.Start())
	s.putThroughEachNode()
	s.answers(n, "PUT", membersPath+"?wait=commit", "value", 204)
	s.endsWith(n.begin("GET", membersPath, ""), "200 value")
	s.endsWith(n.begin("GET", membersPath+"?consistency=linearizable", ""), "200 value")
	s.endsWith(n.begin("GET", membersPath+"?list", ""), `200 [{"id":1,`)
}

// confirmOwnRemoval plays a leader that applies the removal, but whose message about the commit is lost.
func confirmOwnRemoval(s *scenario) {
	p := newPlayedLeader(s)
	p.ask(snapshotAt(2, 10, 1))
	other := p.node.begin("DELETE", "/3?wait=commit", "")
	p.proposal()
	own := p.node.begin("DELETE", "/2?wait=commit", "")
	removal := p.proposal()
	p.refuses.Store(true)
	removal.Term, removal.Index = 2, 11
	p.send(raftpb.Message{Type: raftpb.MsgApp, Term: 2, LogTerm: 2, Index: 10, Entries: []raftpb.Entry{removal}})
	s.endsWith(own, "204")
	s.endsWith(other, "503 the result is unknown")
	s.endsByItself(p.node)
}

// listedMembers returns the IDs in a node's answer to a GET of uri, nil after an error.
func (n *Node) listedMembers(uri string) (ids []int) {
	var list []struct{ ID int }
	if _, answer, err := n.Do("GET", uri, "", electionTimeout); err == nil && json.Unmarshal([]byte(answer), &list) == nil {
		for _, member := range list {
			ids = append(ids, member.ID)
		}
	}
	return ids
}

func (s *scenario) lists(n *Node, want ...int) {
	s.Helper()
	if ids := n.listedMembers(membersPath); !slices.Equal(ids, want) {
		s.Errorf("%s lists the members %v, want %v", n, ids, want)
	}
}
