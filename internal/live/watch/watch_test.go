package watch

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"reflect"
	"sync"
	"testing"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/view"
	"raftviz/internal/live"
)

func TestMain(m *testing.M) { labtest.MainWithSmallWAL(m) }

// testTick returns the interval of the ticks. It is short, so that elections are quick. With -short, which .ci/race sets, it is
// longer: under the race detector on a busy machine, followers would time out before they get a heartbeat.
func testTick() time.Duration {
	if testing.Short() {
		return 400 * time.Millisecond
	}
	return 25 * time.Millisecond
}

// process is a member with a Cluster of its own, as if it ran in a process of its own.
type process struct {
	*live.Cluster
	api *httptest.Server
	// stopFollowing stops Follow, if the member follows the others.
	stopFollowing func()
}

// processes is a cluster in which each member runs separately. The element for member i+1 is at index i.
type processes struct {
	*testing.T
	// peers and apis are the URLs of the peer ports and of the APIs.
	peers, apis []string
	dirs        []string
	// members has nil for a member that does not run.
	members []*process
	// change can change the Config of a member, and can be nil.
	change func(*live.Config)
}

// startProcesses starts the members of a cluster. change can change their Config, and can be nil.
func startProcesses(t *testing.T, nodes int, change func(*live.Config)) *processes {
	t.Helper()
	urls := freeURLs(2 * nodes)
	p := &processes{T: t, peers: urls[:nodes], apis: urls[nodes:], members: make([]*process, nodes), change: change}
	for id := 1; id <= nodes; id++ {
		p.dirs = append(p.dirs, t.TempDir())
		p.start(id)
	}
	return p
}

// freeURLs returns n URLs with free ports.
func freeURLs(n int) (urls []string) {
	for range n {
		urls = append(urls, fmt.Sprintf("http://127.0.0.1:%d", labtest.FreePort()))
	}
	return urls
}

// start starts a member, from its files if it has any.
func (p *processes) start(id int) {
	p.Helper()
	s := live.Defaults(len(p.peers))
	s.Snapshot, s.CatchUp = 40, 10
	c := live.Config{Settings: s, Peers: p.peers, Node: view.NodeID(id), DataDir: p.dirs[id-1], Tick: testTick()}
	if p.change != nil {
		p.change(&c)
	}
	cl, err := live.Start(c)
	if err != nil {
		p.Fatal(err)
	}
	p.members[id-1] = &process{Cluster: cl, api: serve(p.T, p.apis[id-1], Handler(cl.Lab().Lab)), stopFollowing: func() {}}
	p.Cleanup(func() { p.end(id) })
	if err := cl.Run(); err != nil {
		p.Fatal(err)
	}
}

// serve serves a handler at a URL.
func serve(t *testing.T, url string, h http.Handler) *httptest.Server {
	t.Helper()
	mux := http.NewServeMux()
	mux.Handle(Path, h)
	s := httptest.NewUnstartedServer(mux)
	l, err := net.Listen("tcp", url[len("http://"):])
	if err != nil {
		t.Fatal(err)
	}
	s.Listener.Close()
	s.Listener = l
	s.Start()
	return s
}

// end closes a member and its API, as the end of its process does.
func (p *processes) end(id int) {
	p.Helper()
	m := p.members[id-1]
	if m == nil {
		return
	}
	p.members[id-1] = nil
	m.stopFollowing()
	m.api.CloseClientConnections()
	m.api.Close()
	if err := m.Close(); err != nil {
		p.Error(err)
	}
}

// watch makes a member follow all APIs, also its own.
func (p *processes) watch(id int) { _, p.members[id-1].stopFollowing = Follow(p.lab(id), p.apis) }

func (p *processes) lab(id int) *cluster.Live { return p.members[id-1].Lab() }

// await waits until a condition holds. The test fails after a minute. what describes the condition.
func (p *processes) await(what string, holds func() bool) {
	p.Helper()
	for deadline := time.Now().Add(time.Minute); !holds(); time.Sleep(25 * time.Millisecond) {
		if time.Now().After(deadline) {
			for i, m := range p.members {
				if m == nil {
					continue
				}
				paused, halt := m.Lab().Paused()
				for _, n := range m.Lab().View().Nodes {
					p.Logf("n%d (paused: %v, because %v) shows %+v", i+1, paused, halt, n)
				}
			}
			p.Fatalf("timeout while waiting for this: %s", what)
		}
	}
}

// put puts a value through a member, and waits for the answer.
func (p *processes) put(via int, key, value string) error {
	answer := make(chan realtime.Answer, 1)
	if err := p.lab(via).Ask(view.PutRequest, view.NodeID(via), key, value, func(a realtime.Answer) { answer <- a }); err != nil {
		return err
	}
	return (<-answer).Err
}

// putMany commits puts through a member. It repeats a failed put, because raft can lose a forwarded proposal.
func (p *processes) putMany(via, count int) {
	p.Helper()
	for i := range count {
		p.await("a put is acknowledged", func() bool { return p.put(via, fmt.Sprintf("key-%d", i%20), fmt.Sprint(via, " ", i)) == nil })
	}
}

// awaitSameNodes pauses all members except the watcher, waits until the watcher shows them as they are, and
// resumes them.
func (p *processes) awaitSameNodes(watcher int) {
	p.Helper()
	for i, m := range p.members {
		if m != nil && i+1 != watcher {
			p.pause(i + 1)
		}
	}
	for i, m := range p.members {
		if m == nil || i+1 == watcher {
			continue
		}
		p.awaitSameNode(watcher, view.NodeID(i+1))
	}
	for i, m := range p.members {
		if m != nil && i+1 != watcher {
			p.resume(i + 1)
		}
	}
}

// awaitSameNode waits until the watcher shows a paused member as it is. On a busy machine the watcher can be far
// behind, so the time limit starts again whenever it reads a step.
func (p *processes) awaitSameNode(watcher int, id view.NodeID) {
	p.Helper()
	shown := func() *view.Node { return p.lab(watcher).View().Node(id) }
	isSame := func() bool { return difference(shown(), p.lab(int(id)).View().Node(id)) == "" }
	for !isSame() {
		before := shown()
		differs := difference(before, p.lab(int(id)).View().Node(id))
		p.await(fmt.Sprintf("n%d shows %v as it is; at first, %s", watcher, id, differs), func() bool {
			hasReadAStep := before.Watched && shown().Watched && shown() != before
			return hasReadAStep || isSame()
		})
	}
}

// pause pauses a member.
func (p *processes) pause(id int) {
	p.Helper()
	l := p.lab(id)
	l.Lock()
	defer l.Unlock()
	if err := l.Pause(); err != nil {
		p.Fatal(err)
	}
}

// resume resumes a member.
func (p *processes) resume(id int) {
	p.Helper()
	l := p.lab(id)
	l.Lock()
	defer l.Unlock()
	if err := l.Resume(); err != nil {
		p.Fatal(err)
	}
}

// difference describes how a watched node differs from the original. It returns "" if they are equal.
func difference(watched, original *view.Node) string {
	if !watched.Watched || !watched.Remote {
		return fmt.Sprintf("%v is not watched", watched.ID)
	}
	a, b := *watched, *original
	a.Remote, a.Watched = false, false
	if got, want := entriesOf(a.Log), entriesOf(b.Log); got != want {
		return fmt.Sprintf("%v's log is\n%s\nnot\n%s", a.ID, got, want)
	}
	if !maps.Equal(a.KV.Map(), b.KV.Map()) {
		return fmt.Sprintf("%v's store is %v, not %v", a.ID, a.KV.Map(), b.KV.Map())
	}
	if got, want := textOf(a.Ready), textOf(b.Ready); got != want {
		return fmt.Sprintf("%v's Ready is\n%s\nnot\n%s", a.ID, got, want)
	}
	a.Log, a.KV, a.Ready, b.Log, b.KV, b.Ready = nil, nil, nil, nil, nil, nil
	if !reflect.DeepEqual(a, b) {
		return fmt.Sprintf("%v is\n%+v\nnot\n%+v", a.ID, a, b)
	}
	return ""
}

// entriesOf returns the content of a log as text.
func entriesOf(l *view.Log) string {
	text := fmt.Sprintf("compacted up to %d/%d:", l.CompactedTerm, l.Compacted)
	for i := l.First(); i <= l.Last(); i++ {
		text += fmt.Sprintf(" %v", *l.Entry(i))
	}
	return text
}

// textOf returns the content of a Ready as text.
func textOf(r *view.Ready) string {
	if r == nil {
		return ""
	}
	text := fmt.Sprint(r.Number, r.Soft, r.Hard, r.ReadStates, r.Entries, r.CommittedEntries, r.MustSync, r.Plan)
	for _, m := range r.Messages {
		text += " " + m.String()
	}
	return text
}

// checkNoViolation checks that no member has found a violation or is paused.
func (p *processes) checkNoViolation() {
	p.Helper()
	for i, m := range p.members {
		if m == nil {
			continue
		}
		if v := m.Lab().View().Violations; len(v) > 0 {
			p.Errorf("n%d has found a violation: %v", i+1, v[0])
		}
		if paused, halt := m.Lab().Paused(); paused {
			p.Errorf("n%d is paused: %v", i+1, halt)
		}
	}
}

// watched reports whether one member watches another.
func (p *processes) watched(by, id int) bool {
	n := p.lab(by).View().Node(view.NodeID(id))
	return n != nil && n.Watched
}

func TestWatchedNodesAreShownAsTheyAre(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3, nil)
	p.watch(2)
	p.await("n1 and n3 are watched", func() bool { return p.watched(2, 1) && p.watched(2, 3) })
	for id := 1; id <= 3; id++ {
		p.putMany(id, labtest.Size(20, 60))
	}
	p.awaitSameNodes(2)
	p.checkNoViolation()
	if n := p.lab(2).View().Node(2); n.Remote || n.Watched {
		t.Error("n2 is shown as a remote node in its own process")
	}
}

// Nodes crash and restart while clients put and read through all of them. Members that watch all others must
// not report a violation.
func TestWatchersReportNoFalseViolations(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3, nil)
	for id := range 3 {
		p.watch(id + 1)
	}
	stop := make(chan struct{})
	var clients sync.WaitGroup
	startClient := func(id int) {
		lab := p.lab(id)
		// A client waits for each answer. A fixed rate would overload a slow machine, so that no leader lasts.
		ask := func(kind view.RequestKind, key, value string) {
			answered := make(chan struct{})
			if lab.Ask(kind, view.NodeID(id), key, value, func(realtime.Answer) { close(answered) }) != nil {
				return
			}
			select {
			case <-answered:
			case <-stop:
			}
		}
		clients.Go(func() {
			for i := 0; ; i++ {
				select {
				case <-stop:
					return
				case <-time.After(time.Millisecond):
				}
				ask(view.PutRequest, fmt.Sprintf("key-%d", i%20), fmt.Sprint(id, " ", i))
				if i%7 == 0 {
					ask(view.ReadRequest, fmt.Sprintf("key-%d", i%20), "")
				}
			}
		})
	}
	for id := 1; id <= 3; id++ {
		startClient(id)
	}
	awaitWrites := func(id view.NodeID) {
		applied := func() uint64 { return p.lab(int(id)).View().Node(id).Applied }
		first := applied()
		for i := range uint64(60) { // enough for a snapshot; each entry has its own time limit, because a busy machine is slow
			p.await(fmt.Sprintf("%v has applied entry %d", id, first+i+1), func() bool { return applied() > first+i })
		}
	}
	random := rand.New(rand.NewPCG(1, 2))
	for round := range labtest.Size(1, labtest.Rounds(3)) {
		awaitWrites(1)
		id := view.NodeID(random.IntN(3) + 1)
		if lead := p.lab(1).View().KnownLeader(); round%2 == 0 && lead != 0 {
			id = lead
		}
		lab := p.lab(int(id))
		lab.Lock()
		err := lab.Crash(id, random.IntN(2) == 0)
		lab.Unlock()
		if err != nil {
			t.Fatal(err)
		}
		awaitWrites(id%3 + 1)
		lab.Lock()
		err = act.Restart(lab.Sim, id)
		lab.Unlock()
		if err != nil {
			t.Fatal(err)
		}
		p.checkNoViolation()
	}
	close(stop)
	clients.Wait()
	for id := 1; id <= 3; id++ {
		p.await(fmt.Sprintf("n%d is up", id), func() bool { return p.lab(id).View().Node(view.NodeID(id)).Up })
		p.awaitSameNodes(id)
	}
	p.checkNoViolation()
	for id := 1; id <= 3; id++ {
		readSteps(t, p.lab(id).Lab)
		if err := act.Check(p.lab(id).Sim); err == nil {
			t.Errorf("Check succeeds in the process of n%d, although it does not know all clients", id)
		}
	}
}

// readSteps checks that all events of the kept steps have a text.
func readSteps(t *testing.T, l *cluster.Lab) {
	t.Helper()
	l.Kept().Walk(0, func(step int, events []view.Event) bool {
		for _, e := range events {
			if e.String() == "" {
				t.Fatalf("step %d has an event without a text", step)
			}
		}
		return true
	})
}

func TestARestartedProcessIsWatchedAgain(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3, nil)
	p.watch(1)
	p.await("n3 is watched", func() bool { return p.watched(1, 3) })
	p.putMany(1, 10)
	p.end(3)
	p.await("n3 is not watched", func() bool { return p.lab(1).View().Node(3).Unobserved() })
	p.putMany(1, 10)
	p.start(3)
	p.await("n3 is watched again", func() bool { return p.watched(1, 3) })
	p.putMany(1, 10)
	p.awaitSameNodes(1)
	p.checkNoViolation()
}

func TestAPausedWatcherRecordsNothingAndCatchesUp(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3, nil)
	p.watch(1)
	p.await("n2 is watched", func() bool { return p.watched(1, 2) })
	lab := p.lab(1)
	p.pause(1)
	behind := 500
	if labtest.Long() {
		behind = 2 * maxBehind
	}
	steps, before := lab.Len(), p.lab(2).Len()
	for p.lab(2).Len() < before+behind {
		p.putMany(2, 20)
	}
	for i := steps; i < lab.Len(); i++ {
		if s := lab.Step(i); lab.View().Node(2).Term != lab.Step(steps-1).View.Node(2).Term || s.Node == 2 {
			t.Fatalf("n1 is paused, but has recorded step %d of n%d", i, s.Node)
		}
	}
	p.resume(1)
	p.awaitSameNodes(1)
	p.checkNoViolation()
}

// Config.Keep also limits the number of steps from other processes.
func TestAWatcherDropsOldSteps(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3, func(c *live.Config) { c.Keep = 500 })
	for id := range 3 {
		p.watch(id + 1)
	}
	p.await("n1 and n3 are watched", func() bool { return p.watched(2, 1) && p.watched(2, 3) })
	for id := 1; id <= 3; id++ {
		p.putMany(id, labtest.Size(15, 40))
	}
	for p.lab(2).Len() <= 500 { // how many steps a put has depends on the speed of the machine
		p.putMany(2, 5)
	}
	p.awaitSameNodes(2)
	p.checkNoViolation()
	if l := p.lab(2); l.Len()-l.Oldest() > 500 || l.Oldest() == 0 {
		t.Errorf("the steps %d to %d are kept, want at most the newest 500", l.Oldest(), l.Len()-1)
	}
	readSteps(t, p.lab(2).Lab)
}
