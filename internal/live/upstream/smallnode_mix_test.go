package upstream

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

var mixSeed = flag.Uint64("mix-seed", 1, "the seed of the faults and requests in the small node's mixes")

const (
	// mixSnapshot is the --snapshot of a mix. A node that misses mixPuts puts needs a snapshot.
	mixSnapshot = 20
	mixPuts     = 3 * mixSnapshot
	mixClients  = 4
	// A mix begins with fewestMembers.
	fewestMembers, mostMembers = 3, 5
	// requestInterval leaves processor time for other tests.
	requestInterval = 5 * time.Millisecond
)

var mixKeys = []string{"/a", "/b", "/c"}

// mix kills nodes and changes the members while clients put and get. The seed decides the faults, but not their timing.
type mix struct {
	*scenario
	random  *rand.Rand
	kinds   []Kind
	removed []*Node
	history clientHistory
	// targets are the nodes that the clients use. newest is the node that has started last.
	targets atomic.Pointer[[]*Node]
	newest  atomic.Pointer[Node]
}

func surviveMix(s *scenario) {
	s.Log("-mix-seed is", *mixSeed)
	m := &mix{scenario: s, random: rand.New(rand.NewPCG(*mixSeed, 0))}
	for _, n := range s.Nodes {
		m.kinds = append(m.kinds, n.Kind)
	}
	for _, n := range s.Nodes {
		m.start(n)
	}
	stopClients := m.startClients()
	defer stopClients()

	// The cluster grows to mostMembers, and shrinks again.
	faults := []func(){m.killLeader, m.killAll, m.addOrRemove, m.addOrRemove, m.addOrRemove, m.addOrRemove}
	for _, i := range m.random.Perm(len(faults)) {
		m.leader = pick(m.random, m.Nodes)
		m.lead(m.leader)
		faults[i]()
	}

	s.Log("the faults have ended")
	m.awaitPuts()
	stopClients()
	for _, n := range s.Nodes {
		for _, key := range mixKeys {
			m.awaitRead(n, key)
		}
	}
	s.putThroughEachNode()
	m.history.check(s.T)
	if m.hasRaftviz() {
		m.checkReports()
	} else {
		m.checkMembers()
	}
}

func (m *mix) killLeader() {
	m.Logf("the leader %s is killed", m.leader)
	m.kill(m.leader)
	m.awaitPuts()
	m.start(m.leader)
}

func (m *mix) killAll() {
	m.Log("all nodes are killed")
	m.awaitPuts()
	for _, n := range m.Nodes {
		m.kill(n)
	}
	for _, n := range m.Nodes {
		m.start(n)
	}
}

// addOrRemove changes the members while a follower is down. If a small node leads, the follower learns it from a snapshot.
func (m *mix) addOrRemove() {
	absent := pick(m.random, without(m.Nodes, m.leader))
	m.Logf("%s leads, and %s is killed", m.leader, absent)
	m.kill(absent)
	if len(m.members) < mostMembers {
		m.addMember()
	} else {
		m.removeMember(pick(m.random, without(m.Nodes, absent)))
	}
	m.awaitPuts()
	m.start(absent)
}

func (m *mix) addMember() {
	added, err := m.Add(m.kinds[len(m.members)%len(m.kinds)], true)
	m.must(err)
	m.Logf("%s is added", added)
	m.start(added)
	m.change("POST", added, added.URL)
	if !Poll(loadTimeout, func() bool { return added.knownLeader() != 0 }) {
		m.Fatalf("%s finds no leader", added)
	}
}

func (m *mix) removeMember(n *Node) {
	m.Logf("%s is removed", n)
	m.change("DELETE", n, "")
	m.endsByItself(n)
	m.Nodes = without(m.Nodes, n)
	m.removed = append(m.removed, n)
}

// change asks for a change until it is confirmed, as a client must, because raft can lose or ignore it. Each node that has
// caught up must then have it.
func (m *mix) change(method string, n *Node, body string) {
	others := without(m.Up(), n)
	through := pick(m.random, others)
	if !Poll(loadTimeout, func() bool {
		status, _, _ := through.Do(method, fmt.Sprintf("/%d?wait=commit", n.ID), body, electionTimeout)
		return status == 204
	}) {
		m.Fatalf("%s /%d through %s is not confirmed", method, n.ID, through)
	}
	check := func(other *Node, listed []int) {
		if listed == nil || slices.Contains(listed, n.ID) != (method == "POST") {
			m.Fatalf("%s /%d is confirmed, but %s lists %v", method, n.ID, other, listed)
		}
	}
	check(through, through.listedMembers(membersPath))
	for _, other := range others {
		var listed []int
		Poll(loadTimeout, func() bool { // raft drops a read during an election
			listed = other.listedMembers(membersPath + "?consistency=linearizable")
			return listed != nil
		})
		check(other, listed)
	}
}

// start starts a node. It gets the URLs of later members only beside raftviz, whose snapshots lack them.
func (m *mix) start(n *Node) {
	urls := m.members
	if !m.hasRaftviz() {
		urls = urls[:max(fewestMembers, n.ID)]
	}
	n.snapshotEntries = mixSnapshot
	m.must(n.Start(urls))
	m.targets.Store(new(slices.Clone(m.Nodes)))
	m.newest.Store(n)
}

func (m *mix) hasRaftviz() bool { return slices.Contains(m.kinds, Raftviz) }

func (m *mix) startClients() (stop func()) {
	ctx, cancel := context.WithCancel(m.Context())
	var clients sync.WaitGroup
	repeat := func(request func(*rand.Rand)) {
		random := rand.New(rand.NewPCG(*mixSeed, m.random.Uint64()))
		clients.Go(func() {
			for ctx.Err() == nil {
				request(random)
				time.Sleep(requestInterval)
			}
		})
	}
	for range mixClients {
		repeat(m.putOrGet)
	}
	repeat(m.getFromNewest)
	return func() {
		cancel()
		clients.Wait()
	}
}

func (m *mix) putOrGet(random *rand.Rand) {
	n, key := pick(random, *m.targets.Load()), pick(random, mixKeys)
	if random.IntN(2) == 0 {
		m.history.put(n, key, time.Second)
	} else {
		m.history.get(n, key, time.Second)
	}
}

// getFromNewest tries to read in the short time in which a node knows the leader, but has not caught up. It gives up early,
// because raft drops the reads before that time.
func (m *mix) getFromNewest(random *rand.Rand) {
	m.history.get(m.newest.Load(), pick(random, mixKeys), 4*requestInterval)
}

func (m *mix) awaitPuts() {
	m.Helper()
	want := m.history.puts.Load() + mixPuts
	if !Poll(loadTimeout, func() bool { return m.history.puts.Load() >= want }) {
		m.Fatal("the cluster does not commit")
	}
}

func (m *mix) awaitRead(n *Node, key string) {
	if !Poll(electionTimeout, func() bool { return m.history.get(n, key, time.Second) }) {
		m.Fatalf("%s answers no read", n)
	}
}

// checkReports checks that raftviz has reported no failure or violation. It always warns that a small node cannot say who has voted.
func (m *mix) checkReports() {
	for _, n := range slices.Concat(m.Nodes, m.removed) {
		output, err := os.ReadFile(n.log())
		m.must(err)
		for line := range strings.Lines(string(output)) {
			if strings.HasPrefix(line, "raftviz: ") && !strings.Contains(line, "cannot say whether") {
				m.Errorf("%s prints %q", n, line)
			}
		}
	}
}

// checkMembers checks that each node knows all URLs and removals, although snapshots have replaced some of the changes.
func (m *mix) checkMembers() {
	if !slices.ContainsFunc(m.Nodes, func(n *Node) bool { return n.hasPrinted("restored snapshot") }) {
		m.Error("no node has received a snapshot")
	}
	for _, n := range m.Nodes {
		for _, other := range without(m.Nodes, n) {
			m.treats(n, other.ID, asPeer)
		}
		for _, other := range m.removed {
			m.treats(n, other.ID, asRemoved)
		}
	}
}

func pick[T any](random *rand.Rand, from []T) T { return from[random.IntN(len(from))] }

func without(nodes []*Node, n *Node) []*Node {
	return slices.DeleteFunc(slices.Clone(nodes), func(other *Node) bool { return other == n })
}
