package upstream

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

var (
	raceSmallNode  = flag.Bool("race-small-node", false, "build the small node with the race detector")
	builtSmallNode = flag.String("small-node", "", "the small node to test; built if empty")
)

// TestSmallNode tests the program of raftviz loop new --program. Only the case with raftexample can be skipped.
func TestSmallNode(t *testing.T) {
	t.Parallel()
	programs := buildSmallNode(t)
	two := []Kind{Raftviz, Raftviz, SmallNode}
	three := []Kind{SmallNode, SmallNode, SmallNode}
	for _, tt := range []struct {
		name  string
		kinds []Kind
		test  func(*scenario)
	}{
		{"loses no committed put in ten kills", two, killTenTimes},
		{"works with raftviz", two, workWithRaftviz},
		{"forms a cluster alone", three, formClusterAlone},
		{"keeps an acknowledged snapshot", three[:2], keepSnapshot},
		{"forgets a replaced log", three[:2], forgetReplacedLog},
		{"follows unusual entries", three[:2], followUnusualEntries},
		{"survives a mix of faults", three, surviveMix},
		{"survives a mix of faults with raftviz", []Kind{SmallNode, Raftviz, SmallNode}, surviveMix},
		{"works with raftexample", []Kind{SmallNode, SmallNode, Upstream}, workWithRaftexample},
		{"keeps the commit of a removal", three[:2], keepCommitOfRemoval},
		{"ignores a message for another member", three[:2], ignoreMessageForOther},
		{"keeps the facts about members", three[:2], keepFactsAboutMembers},
		{"reads an old folder", three[:2], readOldFolder},
		{"keeps the URL of a member that is added twice", three[:2], keepFirstURL},
		{"accepts a member that is added again", three[:2], acceptMemberAddedAgain},
		{"reads after apply", three[:2], readAfterApply},
		{"answers a put after its commit", three[:2], answerPutAfterCommit},
		{"answers without a leader", three[:2], answerWithoutLeader},
		{"finds a parameter in a query", three[:1], findParameterInQuery},
		{"reaches a key that has a parameter", three[:2], reachKeyWithParameter},
		{"answers a change only if it has taken effect", three[:2], answerChanges},
		{"confirms its own removal", three[:2], confirmOwnRemoval},
		{"keeps a key at the path of the members", three[:1], keepKeyAtPathOfMembers},
		{"takes a new command in two files", three, takeNewCommand},
		{"keeps a snapshot in a power loss", three[:2], keepSnapshotInPowerLoss},
		{"removes a member that hangs", three, removePausedMember},
		{"keeps its last voter", three[:1], keepLastVoter},
		{"refuses mistakes", three[:1], refuseMistakes},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			s := &scenario{T: t, Cluster: newCluster(t, programs, tt.kinds...)}
			tt.test(s)
			for _, n := range s.Nodes {
				if n.hasPrinted("DATA RACE") || n.hasPrinted("panic") {
					t.Errorf("%s has a data race or a panic", n)
				}
			}
		})
	}
}

// buildSmallNode lets raftviz write the program outside the checkout, and builds it there.
func buildSmallNode(t *testing.T) Programs {
	dir := t.TempDir()
	programs := Programs{Raftviz: *builtRaftviz, SmallNode: filepath.Join(dir, "smallnode")}
	if *builtRaftviz == "" {
		var err error
		if programs[Raftviz], err = BuildRaftviz(dir); err != nil {
			t.Fatal(err)
		}
	}
	if *builtSmallNode != "" {
		programs[SmallNode] = *builtSmallNode
		return programs
	}
	module := filepath.Join(dir, "my node")
	if out, err := exec.Command(programs[Raftviz], "loop", "new", "--program", module).CombinedOutput(); err != nil {
		t.Fatalf("loop new: %v: %s", err, out)
	}
	if err := goTool(module, "build", "-mod=readonly", fmt.Sprint("-race=", *raceSmallNode), "-o", programs[SmallNode], "."); err != nil {
		t.Fatal(err)
	}
	return programs
}

func workWithRaftviz(s *scenario) {
	a, b, small := s.Nodes[0], s.Nodes[1], s.Nodes[2]
	s.must(s.Start())
	s.lead(a)
	s.putThroughEachNode()
	s.lead(small)
	s.putThroughEachNode()

	s.Log("it sends a snapshot")
	s.kill(a)
	early := s.fill(small, 5*smallSnapshot)
	s.kill(b) // now only the small node can lead
	s.must(s.Start(a))
	s.hasBySnapshot(a, early)
	s.must(s.Start(b))

	s.Log("it knows the URL of an added member after a compaction and a restart")
	s.lead(small)
	added, err := s.Add(Raftviz, true)
	s.must(err)
	s.changeMembers("POST", added, added.URL)
	s.must(s.Start(added))
	s.putThroughEachNode()
	s.fill(small, 5*smallSnapshot)
	s.kill(small)
	s.must(small.Start(s.members[:3]))
	s.lead(small)
	s.putThroughEachNode()

	s.Log("it follows a removal")
	s.remove(added)
	s.restart(a, syscall.SIGKILL) // two of four voters could not commit
	s.fill(small, 5*smallSnapshot)
	s.restart(small, syscall.SIGTERM)
	s.answers(small, "POST", "/4", added.URL, 400)

	s.Log("it stops after its own removal")
	s.lead(small)
	s.remove(small)
	s.putThroughEachNode()
}

func workWithRaftexample(s *scenario) {
	small, other, example := s.Nodes[0], s.Nodes[1], s.Nodes[2]
	var err error
	example.program, err = BuildUpstream(s.TempDir())
	if errors.Is(err, ErrNoModules) {
		s.Skip("raftexample cannot be built: ", err)
	}
	s.must(err)
	s.must(s.Start())
	s.lead(small)

	s.Log("raftexample loads a snapshot with facts about members")
	s.remove(other)
	other, err = s.Add(SmallNode, true)
	s.must(err)
	s.changeMembers("POST", other, other.URL)
	s.must(s.Start(other))
	s.putThroughEachNode()
	s.kill(example)
	early := s.fill(small, 5*smallSnapshot)
	s.must(s.Start(example))
	s.hasBySnapshot(example, early)

	s.Log("raftexample commits a waiting put, and confirms a read")
	s.lead(example)
	s.answers(small, "PUT", "/key?wait=commit", "value", 204)
	s.endsWith(other.begin("GET", "/key?consistency=linearizable", ""), "200 value")
	s.putThroughEachNode()
	s.endsWith(example.begin("GET", "/key", ""), "200 value")
}

// killTenTimes lets the small node and one node of raftviz commit puts, and kills both. The other node of raftviz was
// down, so it can get these puts only from the files of the small node.
func killTenTimes(s *scenario) {
	witness, absent, small := s.Nodes[0], s.Nodes[1], s.Nodes[2]
	s.must(s.Start())
	var committed []string
	for round := range 10 {
		s.lead([]*Node{witness, small}[round%2])
		afterSnapshot := round == 4
		early, puts := 0, 50+10*round
		if afterSnapshot {
			s.kill(small)
			early, puts = s.fill(witness, loadSize), 1
		}
		s.kill(absent)
		load := startLoad(witness, fmt.Sprint("/round", round))
		if afterSnapshot {
			s.must(s.Start(small))
		}
		reached := Poll(loadTimeout, func() bool { return len(load.committed()) >= puts })
		s.kill(small)
		s.kill(witness)
		load.stop()
		if !reached {
			s.Fatalf("round %d: only %d puts are committed", round, len(load.committed()))
		}

		s.must(s.Start(small, absent))
		s.hasKeys(load.committed())
		if afterSnapshot {
			s.hasBySnapshot(small, early)
		}
		committed = append(committed, load.committed()...)
		s.must(s.Start(witness))
	}
	s.hasKeys(committed)
	s.Logf("%d puts were committed", len(committed))
}

func formClusterAlone(s *scenario) {
	s.must(s.Start())
	s.putThroughEachNode()
	first := s.Nodes[0]
	s.lead(first)
	s.kill(first)
	early := s.fill(s.Nodes[1], 5*smallSnapshot)
	s.must(s.Start(first))
	s.hasBySnapshot(first, early)

	s.Log("a member joins")
	s.lead(first)
	added, err := s.Add(SmallNode, true)
	s.must(err)
	s.changeMembers("POST", added, added.URL)
	s.must(s.Start(added))
	s.hasBySnapshot(added, early)

	s.Log("the leader is removed, and does not come back")
	s.lead(first)
	s.remove(first)
	s.must(s.Start(first))
	s.endsByItself(first)
	s.putThroughEachNode()

	s.Log("all members move to other ports, except the added one, whose URL is in the log")
	s.must(s.Stop(syscall.SIGTERM))
	for _, n := range s.Nodes[:2] {
		ports, err := freePorts(1)
		s.must(err)
		n.URL = fmt.Sprint("http://127.0.0.1:", ports[0])
		s.members[n.ID-1] = n.URL
	}
	s.must(s.Start(s.Nodes[:2]...))
	s.putThroughEachNode()
	s.must(s.Nodes[0].Has(0, s.filled, loadTimeout))
}

func keepLastVoter(s *scenario) {
	s.must(s.Start())
	s.putThroughEachNode()
	s.answers(s.Nodes[0], "DELETE", "/1", "", 409)
	s.answers(s.Nodes[0], "DELETE", "/1?wait=commit", "", 409)
	s.putThroughEachNode()
}

func refuseMistakes(s *scenario) {
	n := s.Nodes[0]
	s.must(s.Start())
	s.putThroughEachNode()
	s.answers(n, "GET", "/missing", "", 404)
	s.answers(n, "PUT", "/key", "\xff", 400)
	s.answers(n, "POST", "/2", "127.0.0.1:1", 400)
	s.answers(n, "DELETE", "/key", "", 400)

	ports, err := freePorts(2)
	s.must(err)
	free := fmt.Sprintf("--cluster http://127.0.0.1:%d --port %d", ports[0], ports[1])
	for args, want := range map[string]string{
		free:                             "already locked",
		free + " --cluster " + n.URL:     "address already in use",
		free + " --id 2":                 "for each ID from 1 to 2",
		free + " --cluster 127.0.0.1:80": "--cluster needs a URL such as",
	} {
		ctx, cancel := context.WithTimeout(s.Context(), electionTimeout)
		cmd := exec.CommandContext(ctx, n.program, strings.Fields(args)...)
		cmd.Dir = n.Dir
		out, err := cmd.CombinedOutput()
		cancel()
		if err == nil || !strings.Contains(string(out), want) || strings.Count(string(out), "\n") != 1 {
			s.Errorf("%s: %v, %q; want an error with one line that has %q", args, err, out, want)
		}
	}
}

func (s *scenario) kill(n *Node) {
	s.Helper()
	if !n.Up() {
		s.Fatalf("%s has ended by itself", n)
	}
	s.must(n.Stop(syscall.SIGKILL))
}

// lead asks the leader to transfer its leadership until n leads. raft gives up a transfer that takes too long.
func (s *scenario) lead(n *Node) {
	s.Helper()
	if !Poll(loadTimeout, func() bool {
		leader, err := s.Leader(electionTimeout)
		s.must(err)
		if leader != n {
			s.post(leader, msgTransferLeader, uint64(n.ID), 0)
		}
		return leader == n
	}) {
		s.Fatalf("%s does not become leader", n)
	}
}

// fill puts more keys of the load, and waits until the running nodes have them. It returns the number of an early one.
func (s *scenario) fill(through *Node, count int) (early int) {
	s.Helper()
	s.must(s.Replicate(through, electionTimeout))
	from := s.filled
	s.filled += count
	s.must(through.Fill(from, s.filled, loadTimeout))
	s.must(s.Replicate(through, loadTimeout))
	return from + connections
}

// hasBySnapshot waits until a node has the whole load, and checks that the key early has come in a snapshot.
func (s *scenario) hasBySnapshot(n *Node, early int) {
	s.Helper()
	s.must(n.Has(0, s.filled, loadTimeout))
	if logged, err := n.Logged(early); logged || err != nil {
		s.Fatalf("%s has received %s as an entry (%v)", n, loadKey(early), err)
	}
}

// hasKeys checks that the running nodes have these keys of a commitLoad.
func (s *scenario) hasKeys(keys []string) {
	s.Helper()
	s.must(s.Replicate(s.Up()[0], electionTimeout)) // the keys are before this put in the log
	for _, n := range s.Up() {
		s.must(n.each(numbers(0, len(keys)), time.Now().Add(loadTimeout), func(c *Client, i int) error {
			_, value, err := c.Do("GET", keys[i], nil)
			if err == nil && string(value) != keys[i] {
				return fmt.Errorf("%s lacks the committed put %s", n, keys[i])
			}
			return err
		}))
	}
}

// remove removes a member, and waits until its process has ended.
func (s *scenario) remove(n *Node) {
	s.Helper()
	s.changeMembers("DELETE", n, "")
	s.endsByItself(n)
	s.Nodes = slices.DeleteFunc(s.Nodes, func(m *Node) bool { return m == n })
}

func (s *scenario) endsByItself(n *Node) {
	s.Helper()
	if !n.WaitEnd(electionTimeout) {
		s.must(n.Stop(syscall.SIGKILL))
	}
	if !n.cmd.ProcessState.Success() {
		s.Fatalf("%s: %v; want that it ends by itself with status 0; the end of its output is\n%s", n, n.cmd.ProcessState, n.Output())
	}
}

func (s *scenario) answers(n *Node, method, target, body string, want int) {
	s.Helper()
	if status, answer, err := n.Do(method, target, body, electionTimeout); status != want {
		s.Fatalf("%s %s to %s: status %d, %q, %v; want %d", method, target, n, status, answer, err, want)
	}
}

// hasPrinted reports whether one of the node's processes has printed the text.
func (n *Node) hasPrinted(text string) bool {
	output, _ := os.ReadFile(n.log())
	return strings.Contains(string(output), text)
}

// commitLoad puts keys through a node of raftviz, and notes those that are committed. Each key is its own value.
type commitLoad struct {
	cancel  context.CancelFunc
	writers sync.WaitGroup
	mu      sync.Mutex
	keys    []string
}

func startLoad(through *Node, prefix string) *commitLoad {
	ctx, cancel := context.WithTimeout(context.Background(), 2*loadTimeout)
	l := &commitLoad{cancel: cancel}
	for writer := range 8 {
		l.writers.Go(func() {
			for i := 0; ctx.Err() == nil; i++ {
				key := fmt.Sprintf("%s/%d/%d", prefix, writer, i)
				if !through.Put(key+"?wait=commit", key, time.Second) {
					continue
				}
				l.mu.Lock()
				l.keys = append(l.keys, key)
				l.mu.Unlock()
			}
		})
	}
	return l
}

func (l *commitLoad) committed() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.keys)
}

func (l *commitLoad) stop() {
	l.cancel()
	l.writers.Wait()
}
