package upstream

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"strings"

	"go.etcd.io/raft/v3/raftpb"
)

func readAfterApply(s *scenario) {
	p := newPlayedLeader(s)
	p.ask(snapshotAt(2, 10, 1))
	read := p.node.begin("GET", "/key?consistency=linearizable", "")
	p.send(raftpb.Message{Type: raftpb.MsgReadIndexResp, Term: 2, Index: 12, Entries: p.receive().Entries})
	p.append(11, s.putOf("/key", "stale"))
	p.commit(11)
	p.append(12, s.putOf("/key", "new"))
	p.commit(12)
	s.endsWith(read, "200 new")
}

func answerPutAfterCommit(s *scenario) {
	p := newPlayedLeader(s)
	p.ask(snapshotAt(2, 10, 1))
	uncommitted := p.node.begin("PUT", "/key?wait=commit", "same")
	later := p.receive().Entries[0]
	committed := p.node.begin("PUT", "/key?wait=commit", "same")
	p.append(11, p.receive().Entries[0])
	p.append(12, later)
	p.commit(11)
	s.endsWith(committed, "204")
	s.answers(p.node, "PUT", "/plain", "never committed", 204)
	s.endsWith(uncommitted, "503 the result is unknown")
}

func answerWithoutLeader(s *scenario) {
	n := newPlayedLeader(s).node // the leader sends nothing
	for response, want := range map[<-chan string]string{
		n.begin("PUT", "/key", "value"):                     "503 the result is unknown",
		n.begin("PUT", "/key?wait=commit", "value"):         "503 the result is unknown",
		n.begin("POST", "/3", s.unusedURL()):                "503 the result is unknown",
		n.begin("DELETE", "/1", ""):                         "503 the result is unknown",
		n.begin("GET", "/key?consistency=linearizable", ""): "503 no leader",
		n.begin("GET", "/key", ""):                          "404",
	} {
		s.endsWith(response, want)
	}
}

func findParameterInQuery(s *scenario) {
	n := s.Nodes[0]
	s.must(s.Start())
	s.putThroughEachNode()
	for target, key := range map[string]string{
		"/only?%s": "/only", "/first?%s&a=1": "/first?a=1", "/last?a=1&%s": "/last?a=1", "/middle?b=2&%s&a=1": "/middle?b=2&a=1",
		"/similar?await=commit&%s": "/similar?await=commit", "/question?a=?&%s": "/question?a=?",
	} {
		s.answers(n, "PUT", fmt.Sprintf(target, "wait=commit"), key, 204)
		s.endsWith(n.begin("GET", key, ""), "200 "+key)
		s.endsWith(n.begin("GET", fmt.Sprintf(target, "consistency=linearizable"), ""), "200 "+key)
	}
}

// reachKeyWithParameter uses keys that raftexample and the small node of 0.7.0 store for a URI with a parameter.
func reachKeyWithParameter(s *scenario) {
	p := newPlayedLeader(s)
	stored := []string{
		"/alone?consistency=linearizable", "/both", "/both?wait=commit",
		"/middle?a=1&consistency=linearizable&b=2", "/two?wait=commit&consistency=linearizable",
	}
	const hidden = "/both?consistency=linearizable"
	entries := []raftpb.Entry{s.addition(1, "")}
	for _, key := range append(stored, hidden) {
		entries = append(entries, s.putOf(key, "old "+key))
	}
	p.ask(appendOf(2, entries))
	last := uint64(len(entries))
	get := func(uri, key string) {
		read := p.node.begin("GET", uri, "")
		if strings.Contains(uri, "consistency") {
			p.send(raftpb.Message{Type: raftpb.MsgReadIndexResp, Term: 2, Index: last, Entries: p.receive().Entries})
		}
		p.commit(last) // the first read arrives before the node has its key
		s.endsWith(read, "200 old "+key)
	}
	for _, key := range stored {
		get(key, key)
	}
	get(hidden, "/both") // a linearizable read of a key comes first
	get(hidden+"&consistency=linearizable", hidden)

}

// begin sends a request in the background. The channel gets the status and the body, or an error.
func (n *Node) begin(method, target, body string) <-chan string {
	response := make(chan string, 1)
	go func() {
		status, answer, err := n.Do(method, target, body, electionTimeout)
		if err != nil {
			answer = err.Error()
		}
		response <- fmt.Sprint(status, " ", answer)
	}()
	return response
}

// endsWith waits for the response to a request, and checks its beginning.
func (s *scenario) endsWith(response <-chan string, want string) {
	s.Helper()
	if got := <-response; !strings.HasPrefix(got, want) {
		s.Errorf("the response is %q, want %q", got, want)
	}
}

// putOf returns an entry as raftexample writes it.
func (s *scenario) putOf(key, value string) raftpb.Entry {
	var data bytes.Buffer
	s.must(gob.NewEncoder(&data).Encode(struct{ Key, Val string }{key, value}))
	return raftpb.Entry{Data: data.Bytes()}
}
