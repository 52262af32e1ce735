package live

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// processes is a cluster in which each member has a Cluster of its own, as if it ran in a process of
// its own. The element for member i+1 is at index i.
type processes struct {
	*testing.T
	peers   []string
	dirs    []string
	members []*fixture
	// steady is set if only commands start elections.
	steady bool
	// promisedTime is that of each Config.
	promisedTime time.Duration
}

// startProcesses starts a cluster in which each member runs separately.
func startProcesses(t *testing.T, nodes int) *processes {
	t.Helper()
	p := newProcesses(t, nodes)
	for i := range nodes {
		p.start(i+1, p.peers[:nodes], false)
	}
	return p
}

// startSteadyProcesses starts three members, and lets n3 campaign.
func startSteadyProcesses(t *testing.T) *processes {
	t.Helper()
	p := newProcesses(t, 3)
	p.steady = true
	for id := 1; id <= 3; id++ {
		p.start(id, p.peers[:3], false)
	}
	p.members[2].do("until node(3).applied == 3 && node(3).ready == 0", "campaign 3", "resume")
	return p
}

// newProcesses returns a cluster with a directory and a URL for each member, and one more URL for a
// member that joins later. It starts no member.
func newProcesses(t *testing.T, nodes int) *processes {
	t.Helper()
	p := &processes{T: t, peers: freePeers(nodes + 1), dirs: make([]string, nodes+1), members: make([]*fixture, nodes+1)}
	for i := range nodes {
		p.dirs[i] = t.TempDir()
	}
	return p
}

// freePeers returns n URLs with free ports.
func freePeers(n int) []string {
	var urls []string
	for range n {
		urls = append(urls, fmt.Sprintf("http://127.0.0.1:%d", labtest.FreePort()))
	}
	return urls
}

// start starts a member from its directory.
func (p *processes) start(id int, peers []string, join bool) {
	p.Helper()
	c, err := Start(p.config(id, peers, join))
	if err != nil {
		p.Fatal(err)
	}
	p.Cleanup(func() { c.Close() })
	if err := c.Run(); err != nil {
		p.Fatal(err)
	}
	p.members[id-1] = &fixture{p.T, c, session.Live(c.Lab())}
}

// config returns the Config of a member with its directory.
func (p *processes) config(id int, peers []string, join bool) Config {
	s := Defaults(len(peers))
	s.Snapshot, s.CatchUp = 50, 10
	s.Election = int(time.Second / testTick) // on a busy machine, a leader can need over ten ticks for one fsync
	if p.steady {
		s.Election = labtest.LongestElection
	}
	return Config{Settings: s, Peers: peers, Node: view.NodeID(id), Join: join, DataDir: p.dirs[id-1], Tick: testTick, promisedTime: p.promisedTime}
}

func (p *processes) stop(id int) {
	p.Helper()
	if err := p.members[id-1].cluster.Close(); err != nil {
		p.Fatal(err)
	}
}

// await waits until a condition holds. The test fails after two minutes. what describes the condition.
func (p *processes) await(what string, holds func() bool) {
	p.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !holds(); time.Sleep(testTick) {
		if time.Now().After(deadline) {
			for _, f := range p.members {
				if f != nil {
					p.Log(f.state())
				}
			}
			p.Fatalf("timeout while waiting for this: %s", what)
		}
	}
}

func (p *processes) node(id int) *view.Node {
	return p.members[id-1].cluster.Lab().View().Node(view.NodeID(id))
}

// putKeys puts key-0, key-1 and so on through a member. On a slow machine the leader can change meanwhile, and a
// put is then repeated.
func (p *processes) putKeys(via, count int) {
	p.Helper()
	p.await("there is a leader", func() bool { return p.node(via).Lead != 0 })
	for i := range count {
		key := fmt.Sprintf("key-%d", i)
		p.await("the put of "+key, func() bool { return p.members[via-1].put(view.NodeID(via), key, fmt.Sprint(i)) == nil })
	}
}

func (p *processes) hasKey(id int, key string) bool {
	_, ok := p.node(id).KV.Get(key)
	return ok
}

// addFourth adds member 4 through another member, and starts it.
func (p *processes) addFourth(via int) {
	p.Helper()
	p.reconfigure(via, raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: 4, Context: []byte(p.peers[3])})
	p.dirs[3] = p.TempDir()
	p.start(4, p.peers, true)
}

// reconfigure proposes a change through a member until the member has applied it. An accepted change
// can get lost when the leader changes.
func (p *processes) reconfigure(via int, cc raftpb.ConfChange) {
	p.Helper()
	adds := cc.Type != raftpb.ConfChangeRemoveNode
	p.await("the change is applied", func() bool {
		if p.node(via).Config.Has(view.NodeID(cc.NodeID)) == adds {
			return true
		}
		answer := make(chan error, 1)
		if p.members[via-1].cluster.Lab().Reconfigure(view.NodeID(via), cc, func(err error) { answer <- err }) == nil {
			<-answer
		}
		return false
	})
}

// leader waits until a member is leader in its own view, and returns its ID.
func (p *processes) leader() (id int) {
	p.Helper()
	p.await("there is a leader", func() bool {
		id = 1 + slices.IndexFunc(p.members, func(f *fixture) bool {
			return f != nil && f.cluster.Lab().View().Leader() != 0
		})
		return id > 0
	})
	return id
}

func TestThreeProcessesFormACluster(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	for via := 1; via <= 3; via++ {
		p.putKeys(via, 20)
	}
	p.await("all members have the last key", func() bool { return p.hasKey(1, "key-19") && p.hasKey(2, "key-19") && p.hasKey(3, "key-19") })
	p.stop(1)
	p.putKeys(2, 200)
	p.start(1, p.peers[:3], false)
	p.await("n1, which needs a snapshot, has the last key", func() bool { return p.hasKey(1, "key-199") })
}

// A raftexample that restarts from a snapshot cannot connect to some voters, because only the
// ConfChange has their URLs.
func TestPeerURLsSurviveCompaction(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 10)
	p.addFourth(1)
	p.await("n4 has joined", func() bool { return p.hasKey(4, "key-9") })
	p.putKeys(1, 150)
	p.await("the first members have compacted the change that added n4", func() bool {
		return !slices.ContainsFunc([]int{1, 2, 3}, func(id int) bool { return p.node(id).Log.Compacted < 20 })
	})
	for _, id := range []int{1, 2, 3} {
		p.stop(id)
	}
	// Two of the first members restart. With n4 they are three of four, which is a quorum.
	for _, id := range []int{1, 2} {
		p.start(id, p.peers[:3], false)
	}
	p.putKeys(1, 160)
	p.await("n4 has the last key", func() bool { return p.hasKey(4, "key-159") })

	// Only the file has the URL. Without the file, and while no other member runs, it is unknown.
	for _, id := range []int{1, 2, 4} {
		p.stop(id)
	}
	if err := os.Remove(filepath.Join(p.dirs[0], fileName)); err != nil {
		t.Fatal(err)
	}
	p.start(1, p.peers[:3], false)
	if url := p.members[0].cluster.members.url(4); url != "" {
		t.Errorf("without the file, the URL of n4 is %s, want none", url)
	}
}

// A member that was down while another one joined can get a snapshot instead of the ConfChange. Then it
// asks the other members for the URL.
func TestAMemberAsksForURLsThatASnapshotLacks(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 10)
	p.stop(3)
	p.addFourth(1)
	p.putKeys(1, 150)
	p.start(3, p.peers[:3], false)
	p.await("n3 has the snapshot", func() bool { return p.hasKey(3, "key-149") })
	p.await("n3 knows the URL of n4", func() bool { return p.members[2].cluster.members.url(4) == p.peers[3] })

	// The same happens when n3 starts from its own snapshot and has lost the file with the URLs.
	p.stop(3)
	if err := os.Remove(filepath.Join(p.dirs[2], fileName)); err != nil {
		t.Fatal(err)
	}
	p.start(3, p.peers[:3], false)
	p.await("n3 knows the URL of n4 again", func() bool { return p.members[2].cluster.members.url(4) == p.peers[3] })
}

// A member that was down while another one joined must answer that one before it can get the ConfChange.
func TestAMemberAsksForTheURLOfALeaderThatItDoesNotKnow(t *testing.T) {
	t.Parallel()
	p := startSteadyProcesses(t)
	p.putKeys(3, 1)
	p.await("n1 has the first key", func() bool { return p.hasKey(1, "key-0") })
	p.stop(1)
	p.addFourth(3)
	p.putKeys(3, 2)
	p.await("n2 and n4 have the second key", func() bool { return p.hasKey(2, "key-1") && p.hasKey(4, "key-1") })
	p.members[3].do("campaign 4")
	p.await("n4 leads", func() bool { return p.node(4).Role == view.Leader })
	p.start(1, p.peers[:3], false)
	p.await("n1 has the second key", func() bool { return p.hasKey(1, "key-1") })
}

// An entry has the number of its request. If two processes used the same number, one would acknowledge
// its put when the put of the other is applied.
func TestRequestNumbersAreUniqueAfterARestart(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(3, 5)
	p.await("n1 has the puts of n3", func() bool { return p.hasKey(1, "key-4") })
	p.stop(1)
	p.start(1, p.peers[:3], false)
	answer := make(chan realtime.Answer, 1)
	p.await("n1 accepts a put", func() bool {
		return p.members[0].cluster.Lab().Ask(view.PutRequest, 1, "x", "1", func(a realtime.Answer) { answer <- a }) == nil
	})
	if a := <-answer; a.Request.ID/view.RequestsOfOne != 1 {
		t.Errorf("the request of n1 has number %d, which does not belong to n1", a.Request.ID)
	}
}

// n2 has lost its files, and n3 does not know that n2 has acknowledged entries. So n2 votes for n3, which
// lacks committed entries. A member that has committed them reports this.
func TestALeaderWithoutCommittedEntriesIsReported(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 5)
	p.await("all members have the puts", func() bool { return p.hasKey(2, "key-4") && p.hasKey(3, "key-4") })
	p.stop(3)
	p.putKeys(1, 30)
	p.await("n2 has the puts", func() bool { return p.hasKey(2, "key-29") })
	p.stop(1)
	p.stop(2)
	p.dirs[1] = t.TempDir()
	if err := os.RemoveAll(filepath.Join(p.dirs[2], fileName)); err != nil {
		t.Fatal(err)
	}
	p.start(3, p.peers[:3], false)
	p.start(2, p.peers[:3], false)
	p.putKeys(3, 1)
	p.start(1, p.peers[:3], false)
	var reported string
	p.await("a member reports a violation of leader completeness", func() bool {
		// If n1 was leader of the same term before, only an entry shows that there are two leaders.
		_ = p.members[2].put(3, "later", "1")
		for id := 1; id <= 3; id++ { // on a slow machine n1 can win an election, and then another member reports it
			v := p.members[id-1].cluster.Lab().View()
			if len(v.Violations) > 0 && v.Violations[0].Property == view.LeaderCompleteness {
				reported = v.Violations[0].Text.String()
				return strings.HasSuffix(reported, fmt.Sprintf("which n%d has committed", id))
			}
		}
		return false
	})
	if !strings.Contains(reported, " leads term ") {
		t.Errorf("the violation is %q, which does not name the leader's term", reported)
	}
}

func TestARemovedMemberStops(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 5)
	p.reconfigure(1, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: 3})
	p.await("n3 is removed and down", func() bool { return !p.node(3).Up && p.node(3).Removed })
	p.await("n1 or n2 leads", func() bool { return p.node(2).Lead == 1 || p.node(2).Lead == 2 })
	p.putKeys(2, 10)
}

func TestASecondChangeIsRefused(t *testing.T) {
	t.Parallel()
	p := startSteadyProcesses(t)
	const lead = 3
	p.putKeys(lead, 5) // then the leader has applied its log
	p.stop(1)
	p.stop(2) // without followers, the first change stays pending
	first := make(chan error, 1)
	add := func(id uint64) raftpb.ConfChange {
		return raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: id, Context: []byte(p.peers[3])}
	}
	lab := p.members[lead-1].cluster.Lab()
	if err := lab.Reconfigure(view.NodeID(lead), add(4), func(err error) { first <- err }); err != nil {
		t.Fatal(err)
	}
	if err := <-first; err != nil {
		t.Fatal(err)
	}
	if err := lab.Reconfigure(view.NodeID(lead), add(5), func(error) {}); err == nil || !strings.Contains(err.Error(), "pending") {
		t.Errorf("the error of the second change is %v; want one that a change is pending", err)
	}
}

// A member that has joined may have acknowledged entries. Without its files it must not start again.
func TestAMemberThatLostItsFilesDoesNotJoinAgain(t *testing.T) {
	t.Parallel()
	c := Config{Settings: Defaults(3), Peers: freePeers(3), Node: 3, Join: true, DataDir: t.TempDir()}
	l, err := Start(c)
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(c.DataDir, "n3")); err != nil {
		t.Fatal(err)
	}
	l, err = Start(c)
	if err == nil {
		l.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "no files of n3 any more") {
		t.Errorf("the error is %v; want one that the files of n3 are missing", err)
	}
}

func TestStartRefusesInvalidConfigs(t *testing.T) {
	t.Parallel()
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	ok := freePeers(3)
	dir := t.TempDir()
	one, err := Start(Config{Settings: Defaults(3), Peers: ok, Node: 1, DataDir: dir})
	if err != nil {
		t.Fatal(err)
	}
	if err := one.Close(); err != nil {
		t.Fatal(err)
	}
	for want, c := range map[string]Config{
		"address already in use":                        {Peers: []string{"http://" + taken.Addr().String()}},
		"\"https://127.0.0.1:12379\" is not a peer URL": {Peers: []string{"https://127.0.0.1:12379"}},
		"\"http://[::1\" is not a peer URL":             {Peers: []string{"http://[::1"}},
		"1-3 is allowed":                                {Peers: ok, Node: 4},
		"both at":                                       {Peers: []string{ok[0], ok[0]}},
		"give its ID with --id":                         {Peers: ok, Join: true},
		"holds n1, not n2":                              {Peers: ok, Node: 2, DataDir: dir},
		"holds n1 alone, not a whole":                   {Peers: ok, DataDir: dir},
		"10 members are named; 1-9 is allowed":          {Peers: slices.Repeat(ok[:1], 10)},
	} {
		c.Settings = Defaults(len(c.Peers))
		l, err := Start(c)
		if err == nil {
			l.Close()
		}
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("the error is %v; want one line with %q", err, want)
		}
	}
}
