package upstream

import (
	"bytes"
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

var (
	// control also runs clusters of only one program. If raftexample alone fails, too, the fault is not
	// in raftviz.
	control = flag.Bool("control", false, "also run a cluster of raftexample only, and one of raftviz only")
	// builtRaftviz is the path of a raftviz that was built before.
	builtRaftviz = flag.String("raftviz", "", "the raftviz to test; built if empty")
)

const (
	// loadSize is the number of entries after which all earlier ones are compacted. A node takes a
	// snapshot after 10,000 applied entries, and then keeps 10,000 entries in the log.
	loadSize = 20_100
	// electionTimeout limits the time for an election and a few requests on a busy machine.
	electionTimeout = 20 * time.Second
	// loadTimeout limits the time to write or read the load.
	loadTimeout = 60 * time.Second
)

func TestOneRaftvizWorksWithTwoRaftexamples(t *testing.T) {
	t.Parallel()
	testCluster(t, "3.5", Raftviz, Upstream, Upstream)
}

func TestOneRaftexampleWorksWithTwoRaftvizOnRaft37(t *testing.T) {
	t.Parallel()
	testCluster(t, "3.7", Raftviz, Upstream, Raftviz)
}

func TestUpstreamAlone(t *testing.T) { testControl(t, Upstream) }
func TestRaftvizAlone(t *testing.T)  { testControl(t, Raftviz) }

// testControl tests a cluster of one kind if the flag control is set.
func testControl(t *testing.T, k Kind) {
	if !*control {
		t.Skip("only with -control")
	}
	testCluster(t, "", k, k, k)
}

// testCluster tests whether nodes of these kinds are compatible in elections, forwarded proposals,
// snapshots and changes of members. raft is as in Cluster.
func testCluster(t *testing.T, raft string, kinds ...Kind) {
	s := &scenario{T: t, Cluster: startClusterOn(t, raft, kinds...)}
	s.putThroughEachNode()
	for _, k := range different(kinds) {
		s.makeLeader(k)
		s.putThroughEachNode()
		s.catchUpBySnapshot()
	}
	for _, k := range different(kinds) {
		s.joinAndLeave(k)
	}
	s.forwardTransfer()
	s.sendHugeTerms()
}

// different returns each of the kinds once.
func different(kinds []Kind) []Kind {
	return slices.Compact(slices.Sorted(slices.Values(kinds)))
}

// startCluster builds the necessary programs and starts one node for each element of kinds. The nodes stop
// at the end of the test.
func startCluster(t *testing.T, kinds ...Kind) *Cluster { return startClusterOn(t, "", kinds...) }

// startClusterOn is startCluster with a version of raft for the nodes of raftviz.
func startClusterOn(t *testing.T, raft string, kinds ...Kind) *Cluster {
	t.Helper()
	dir := t.TempDir()
	programs := Programs{Raftviz: *builtRaftviz}
	var err error
	if slices.Contains(kinds, Upstream) {
		programs[Upstream], err = BuildUpstream(dir)
		if errors.Is(err, ErrNoModules) {
			t.Skip("raftexample cannot be built: ", err)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if slices.Contains(kinds, Raftviz) && *builtRaftviz == "" {
		if programs[Raftviz], err = BuildRaftviz(dir); err != nil {
			t.Fatal(err)
		}
	}
	c := newCluster(t, programs, kinds...)
	c.Raft = raft
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	return c
}

// newCluster returns a cluster that does not run yet. Its nodes stop at the end of the test.
func newCluster(t *testing.T, programs Programs, kinds ...Kind) *Cluster {
	t.Helper()
	c, err := NewCluster(programs, t.TempDir(), SharedSession, kinds...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			for _, n := range c.Nodes {
				t.Logf("%s, up: %v, the end of its output is\n%s", n, n.Up(), n.Output())
			}
		}
		if err := c.Stop(syscall.SIGTERM); err != nil {
			t.Error(err)
		}
	})
	return c
}

// scenario is a cluster with the state of its test.
type scenario struct {
	*testing.T
	*Cluster
	// leader is the leader that makeLeader has found.
	leader *Node
	// filled is the number of keys of the load that were put.
	filled int
}

func (s *scenario) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

// putThroughEachNode puts a key through each node, and waits until all nodes have it.
func (s *scenario) putThroughEachNode() {
	s.Helper()
	for _, n := range s.Up() {
		s.must(s.Replicate(n, electionTimeout))
	}
}

// makeLeader restarts leaders until a node of the kind is leader. It stops them with SIGKILL and SIGTERM in
// turn.
func (s *scenario) makeLeader(k Kind) {
	s.Helper()
	for try := range 12 {
		var err error
		if s.leader, err = s.Leader(electionTimeout); err != nil {
			s.Fatal(err)
		}
		s.Logf("%s is leader", s.leader)
		if s.leader.Kind == k {
			return
		}
		sig := syscall.SIGKILL
		if try%2 == 1 {
			sig = syscall.SIGTERM
		}
		s.restart(s.leader, sig)
	}
	s.Fatalf("no %s became leader", k)
}

// restart stops a node, waits until the others commit without it, starts it again, and waits until it has
// caught up.
func (s *scenario) restart(n *Node, sig syscall.Signal) {
	s.Helper()
	s.must(n.Stop(sig))
	s.must(s.Replicate(s.Up()[0], electionTimeout))
	s.must(s.Start(n))
	s.must(s.Replicate(n, electionTimeout))
	s.must(n.Has(0, s.filled, loadTimeout))
}

// catchUpBySnapshot stops a follower until the leader has compacted the entries that it misses, and starts
// it again. If possible, the follower is of another kind than the leader.
func (s *scenario) catchUpBySnapshot() {
	s.Helper()
	followers := slices.DeleteFunc(s.Up(), func(n *Node) bool { return n == s.leader })
	down := followers[0]
	if i := slices.IndexFunc(followers, func(n *Node) bool { return n.Kind != s.leader.Kind }); i >= 0 {
		down = followers[i]
	}
	s.must(down.Stop(syscall.SIGKILL))

	before := map[*Node]string{}
	for _, n := range s.Up() {
		before[n] = last(n.SnapshotFiles())
	}
	from, begun := s.filled, time.Now()
	s.filled += loadSize
	s.must(s.leader.Fill(from, s.filled, loadTimeout))
	s.Logf("%d keys were put through %s in %v", loadSize, s.leader, time.Since(begun).Round(time.Millisecond))
	for _, n := range s.Up() {
		s.must(n.Has(0, s.filled, loadTimeout))
		if !Poll(electionTimeout, func() bool { return last(n.SnapshotFiles()) != before[n] }) {
			s.Fatalf("%s took no snapshot in %d entries; it has %v", n, loadSize, n.SnapshotFiles())
		}
	}

	begun = time.Now()
	s.must(s.Start(down))
	s.must(down.Has(0, s.filled, loadTimeout))
	s.Logf("%s caught up in %v", down, time.Since(begun).Round(time.Millisecond))
	// The follower has received the first entries of the load in a snapshot, so its WAL lacks them.
	early := from + connections
	for n, want := range map[*Node]bool{down: false, s.leader: true} {
		got, err := n.Logged(early)
		s.must(err)
		if got != want {
			s.Fatalf("%s, which was put while %s was down, is in the WAL of %s: %v, want %v", loadKey(early), down, n, got, want)
		}
	}
	s.putThroughEachNode()
}

// last returns the last name, or "" if there is none.
func last(names []string) string {
	if len(names) == 0 {
		return ""
	}
	return names[len(names)-1]
}

// joinAndLeave adds a fourth member, and removes it. Then it restarts a node: with four voters, two would
// be down, and the others could not commit. So this checks that the removal was applied.
func (s *scenario) joinAndLeave(k Kind) {
	s.Helper()
	n, err := s.Add(k, true)
	s.must(err)
	s.changeMembers("POST", n, n.URL)
	s.must(s.Start(n))
	s.must(n.Has(0, s.filled, loadTimeout))
	s.must(s.Replicate(n, electionTimeout))
	if k == Raftviz && !strings.Contains(n.Output(), fmt.Sprintf("cannot say whether n%d has", n.ID)) {
		s.Errorf("%s does not warn that raftexample cannot say whether it has made promises", n)
	}
	s.putThroughEachNode()

	s.changeMembers("DELETE", n, "")
	// The leader drops the connection when it applies the removal, so a node may never
	// learn that it was removed.
	if n.WaitEnd(2 * time.Second) {
		status := n.cmd.ProcessState.ExitCode()
		if status != 0 {
			s.Errorf("%s ended with status %d after its removal, want 0; the end of its output is\n%s", n, status, n.Output())
		}
	} else {
		s.Logf("%s did not learn that it was removed", n)
		s.must(n.Stop(syscall.SIGTERM))
	}
	s.Nodes = slices.DeleteFunc(s.Nodes, func(m *Node) bool { return m == n })
	s.putThroughEachNode()
	s.restart(s.Nodes[0], syscall.SIGTERM)
	s.putThroughEachNode()
}

// These are raft's numbers for message types.
const (
	msgHeartbeat      = 8
	msgTransferLeader = 13
)

// post sends a raft message to the peer port of a node.
func (s *scenario) post(to *Node, kind, from, term uint64) {
	s.Helper()
	var body []byte
	for field, value := range []uint64{kind, uint64(to.ID), from, term} {
		body = binary.AppendUvarint(append(body, byte(field+1)<<3), value)
	}
	s.postBytes(to, body)
}

// postBytes is post for a message that is encoded already.
func (s *scenario) postBytes(to *Node, body []byte) {
	s.Helper()
	if status := s.askPeerPort(to, http.MethodPost, "/raft", body); status != http.StatusNoContent {
		s.Fatalf("%s refuses a message with status %d", to, status)
	}
}

// askPeerPort sends a request with the headers of a member.
func (s *scenario) askPeerPort(to *Node, method, path string, body []byte) (status int) {
	s.Helper()
	r, err := http.NewRequest(method, to.URL+path, bytes.NewReader(body))
	s.must(err)
	r.Close = true // a kept connection could belong to a process that was killed
	r.Header.Set("X-Etcd-Cluster-ID", "1000")
	r.Header.Set("X-Server-Version", "3.5.0")
	r.Header.Set("X-Min-Cluster-Version", "3.0.0")
	answer, err := http.DefaultClient.Do(r)
	s.must(err)
	answer.Body.Close()
	return answer.StatusCode
}

// forwardTransfer asks a follower to transfer the leadership to the other follower. The follower must
// forward the request to the leader, which can be of another kind.
func (s *scenario) forwardTransfer() {
	s.Helper()
	leader, err := s.Leader(electionTimeout)
	s.must(err)
	followers := slices.DeleteFunc(s.Up(), func(n *Node) bool { return n == leader })
	s.post(followers[0], msgTransferLeader, uint64(followers[1].ID), 0)
	if !Poll(electionTimeout, func() bool { return s.agreedLeader() == followers[1] }) {
		s.Fatalf("%s has not forwarded the transfer from %s to %s", followers[0], leader, followers[1])
	}
}

// sendHugeTerms sends each node in turn a message with a huge term. The cluster must continue to commit.
func (s *scenario) sendHugeTerms() {
	s.Helper()
	for i, n := range s.Up() {
		s.post(n, msgHeartbeat, uint64(s.Nodes[(i+1)%len(s.Nodes)].ID), 1<<62+uint64(i)<<20)
		s.putThroughEachNode()
	}
	s.restart(s.Nodes[0], syscall.SIGTERM)
}

// changeMembers asks the first node to add or remove member n.
func (s *scenario) changeMembers(method string, n *Node, body string) {
	s.Helper()
	through := s.Nodes[0]
	status, answer, err := through.Do(method, fmt.Sprint("/", n.ID), body, electionTimeout)
	if err != nil || status != 204 {
		s.Fatalf("%s /%d to %s: status %d, %q, %v", method, n.ID, through, status, answer, err)
	}
}
