package upstream

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"syscall"
	"testing"
)

// put is a PUT in the history of a client. via is 0 for the leader, and 1 or 2 for a follower.
type put struct {
	via        int
	key, value string
}

// history returns the PUTs of a client, and the values that its keys must have after them. A key gets some values
// through the leader, and the last one through any node. A leader of raftviz has each PUT in its log when it answers.
// So no later PUT can overtake it.
//
// raftexample answers when a goroutine has taken the PUT from proposeC, just before it calls Propose. Only its next
// answer shows that raft has the PUT. So it gets one more PUT, to another key, before the last value.
func history(client uint64, k Kind) (puts []put, want map[string]string) {
	r := rand.New(rand.NewPCG(client, 0))
	want = map[string]string{}
	for round := range 30 {
		key := fmt.Sprintf("/order/%d/%d", client, round)
		for i := range 1 + r.IntN(8) {
			puts = append(puts, put{0, key, fmt.Sprint("old ", i)})
		}
		if k == Upstream {
			puts = append(puts, put{0, "/order/fence", "v"})
		}
		want[key] = fmt.Sprint("new ", round)
		puts = append(puts, put{r.IntN(3), key, want[key]})
	}
	return puts, want
}

// play sends each PUT when the one before it has its answer. nodes begins with the leader.
func play(puts []put, nodes []*Node) error {
	var clients []*Client
	for _, n := range nodes {
		c, err := Dial(n.Port, electionTimeout)
		if err != nil {
			return err
		}
		defer c.Close()
		c.Limit(loadTimeout)
		clients = append(clients, c)
	}
	for _, p := range puts {
		if status, body, err := clients[p.via].Do("PUT", p.key, []byte(p.value)); err != nil || status != 204 {
			return fmt.Errorf("PUT %s to %s: status %d, %q, error %v", p.key, nodes[p.via], status, body, err)
		}
	}
	return nil
}

// raftviz makes batches only of concurrent PUTs. The test is not parallel, because the load of the other tests could
// change the leader.
func TestClientHistoriesEndAsInRaftexample(t *testing.T) {
	for _, k := range []Kind{Upstream, Raftviz} {
		t.Run(k.String(), func(t *testing.T) {
			s := &scenario{T: t, Cluster: startCluster(t, k, k, k)}
			s.putThroughEachNode()
			for client := range uint64(4) {
				s.playTogether(k, client)
			}
			s.playTogether(k, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15)
		})
	}
}

// playTogether plays the histories of clients at the same time, and checks the values on all nodes.
func (s *scenario) playTogether(k Kind, clients ...uint64) {
	s.Helper()
	nodes := s.leaderFirst()
	errs := make([]error, len(clients))
	var all sync.WaitGroup
	for i, client := range clients {
		puts, _ := history(client, k)
		all.Go(func() { errs[i] = play(puts, nodes) })
	}
	all.Wait()
	s.must(errors.Join(errs...))
	s.putThroughEachNode() // after that, no old value is on its way
	for _, client := range clients {
		_, want := history(client, k)
		for _, n := range nodes {
			s.expectValues(n, want)
		}
	}
}

// leaderFirst returns the nodes, beginning with the leader.
func (s *scenario) leaderFirst() []*Node {
	s.Helper()
	leader, err := s.Leader(electionTimeout)
	s.must(err)
	return append([]*Node{leader}, slices.DeleteFunc(s.Up(), func(n *Node) bool { return n == leader })...)
}

// expectValues waits until a node has the values.
func (s *scenario) expectValues(n *Node, want map[string]string) {
	s.Helper()
	for key, value := range want {
		if !Poll(electionTimeout, func() bool { return n.HasValue(key, value, electionTimeout) }) {
			_, got, _ := n.Do("GET", key, "", electionTimeout)
			s.Fatalf("%s has %s=%q, want %q", n, key, got, value)
		}
	}
}

// raftexample does not handle SIGTERM, so only raftviz promises this.
func TestSIGTERMLosesNoAnsweredPut(t *testing.T) {
	s := &scenario{T: t, Cluster: startCluster(t, Raftviz, Raftviz, Raftviz)}
	s.putThroughEachNode()
	for _, via := range []int{1, 0} {
		nodes := s.leaderFirst()
		var puts []put
		want := map[string]string{}
		for i := range 300 {
			p := put{via, fmt.Sprintf("/stop/%d/%d", via, i), "v"}
			puts, want[p.key] = append(puts, p), p.value
		}
		s.must(play(puts, nodes))
		s.must(nodes[via].Stop(syscall.SIGTERM))
		s.must(s.Replicate(s.Up()[0], electionTimeout))
		s.expectValues(s.Up()[0], want)
		s.must(s.Start(nodes[via]))
		s.putThroughEachNode()
	}
}
