package watch

import (
	"bytes"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/history"
	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/safety"
	"raftviz/cluster/view"
	"raftviz/internal/live"
	"raftviz/internal/live/stepstream"
	"raftviz/kv"
)

// connected returns a sender of a Lab's steps, and a reader that receives them.
func connected(l *cluster.Lab) (*sender, *reader) {
	wire := &bytes.Buffer{}
	return &sender{lab: l, to: wire}, &reader{decoder: stepstream.NewDecoder(wire)}
}

// receive sends the new steps and returns what the reader makes of them.
func receive(t testing.TB, s *sender, r *reader) (list []*realtime.RemoteStep) {
	t.Helper()
	if err := s.writeNew(); err != nil {
		t.Fatal(err)
	}
	for {
		step, err := r.next()
		if err == io.EOF {
			return list
		}
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, step)
	}
}

// singleNode returns a paused live cluster of one member, which is leader.
func singleNode(t testing.TB) *cluster.Lab {
	t.Helper()
	c, err := live.Start(live.Config{Settings: live.Defaults(1), Peers: []string{"http://127.0.0.1:0"}, Node: 1, DataDir: t.TempDir(), Tick: testTick()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	l := c.Lab()
	l.Lock()
	defer l.Unlock()
	for l.View().Leader() == 0 {
		if err := act.TickAll(l.Sim, 1); err != nil {
			t.Fatal(err)
		}
		if err := l.Settle(); err != nil {
			t.Fatal(err)
		}
	}
	return l.Lab
}

// put puts a value and waits until it is applied.
func put(t testing.TB, l *cluster.Lab, key, value string) {
	t.Helper()
	l.Lock()
	defer l.Unlock()
	if err := l.Put(key, value, 1); err != nil {
		t.Fatal(err)
	}
	if err := l.Settle(); err != nil {
		t.Fatal(err)
	}
}

func TestASlowReaderSkipsSteps(t *testing.T) {
	t.Parallel()
	l := singleNode(t)
	s, r := connected(l)
	if first := receive(t, s, r); len(first) != 1 || !first[0].Whole || first[0].Skipped != 0 {
		t.Fatalf("the stream begins with %+v; want one step with the whole node", first)
	}
	from := s.next
	for l.Len() <= from+maxBehind {
		put(t, l, "x", "1")
	}
	list := receive(t, s, r)
	if len(list) != 1 || !list[0].Whole || list[0].Skipped != l.Len()-1-from {
		t.Fatalf("after %d steps the reader gets %+v; want one step with the whole node, and the number of skipped steps", l.Len()-from, list)
	}
	put(t, l, "y", "2")
	for _, step := range receive(t, s, r) {
		if step.Whole {
			t.Error("steps were skipped, but the reader was not behind")
		}
	}
	compareNode(t, r, l)
}

// compareNode checks that the reader's n1 is equal to the Lab's.
func compareNode(t *testing.T, r *reader, l *cluster.Lab) {
	t.Helper()
	got := *r.last.Nodes[0]
	got.Remote, got.Watched = true, true
	if d := difference(&got, l.View().Node(1)); d != "" {
		t.Error(d)
	}
}

// A large log or store is written in several frames. So a process needs little memory for a reader that
// reads nothing.
func TestALargeNodeIsWrittenInSeveralFrames(t *testing.T) {
	t.Parallel()
	labtest.OnlyLong(t)
	const maxWrite = 2 << 20
	l := singleNode(t)
	for i := range 12 {
		put(t, l, strings.Repeat("k", i+1), strings.Repeat("v", maxWrite/8))
	}
	s, r := connected(l)
	writes := &writeSizes{}
	s.to = io.MultiWriter(s.to, writes)
	if list := receive(t, s, r); len(list) != 1 {
		t.Fatalf("the reader gets %d steps, want 1", len(list))
	}
	compareNode(t, r, l)
	if writes.largest > maxWrite || writes.total < 2*maxWrite {
		t.Errorf("the largest of the writes has %d of %d bytes, want at most %d", writes.largest, writes.total, maxWrite)
	}
}

// writeSizes records the size of the largest write and of all writes together.
type writeSizes struct{ largest, total int }

func (s *writeSizes) Write(p []byte) (int, error) {
	s.largest, s.total = max(s.largest, len(p)), s.total+len(p)
	return len(p), nil
}

func TestURLsAcceptsOnlyHTTPWithHostAndPort(t *testing.T) {
	t.Parallel()
	got, err := URLs("http://127.0.0.1:12380,http://host:1/")
	if err != nil || strings.Join(got, " ") != "http://127.0.0.1:12380 http://host:1" {
		t.Errorf("URLs are %v, %v", got, err)
	}
	for _, text := range []string{"", "127.0.0.1:12380", "http://127.0.0.1:12380,", "https://h:1", "http://h:1/x"} {
		if urls, err := URLs(text); err == nil || strings.Contains(err.Error(), "\n") {
			t.Errorf("%q is read as %v with the error %v; want an error of one line", text, urls, err)
		}
	}
}

// n2 and n3 are leaders of the same term. Each process alone cannot detect this.
func TestAWatcherFindsViolationsBetweenProcesses(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 2, nil)
	p.await("there is a leader", func() bool { return p.lab(1).View().KnownLeader() != 0 })
	lab := p.lab(1)
	feed := lab.Live().RemoteFeed()
	log := lab.View().Node(1).Log
	log = log.Append(raftpb.Entry{Term: 1000, Index: log.Last() + 1})
	lead := func(id view.NodeID) *view.Node {
		return &view.Node{
			ID: id, Up: true, Role: view.Leader, Lead: id, Term: 1000, Log: log,
			KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{},
		}
	}
	for _, id := range []view.NodeID{2, 3} {
		if err := feed.Take(&realtime.RemoteStep{Whole: true, Nodes: []*view.Node{lead(2), lead(id)}}); err != nil {
			t.Fatal(err)
		}
	}
	violations := lab.View().Violations
	if len(violations) != 1 || violations[0].Property != view.ElectionSafety {
		t.Errorf("the violations are %v, want one of election safety", violations)
	}
	if paused, halt := lab.Live().Paused(); !paused || halt == nil {
		t.Error("the violation does not pause the cluster")
	}
	if err := feed.Take(&realtime.RemoteStep{Whole: true}); err != realtime.ErrPaused {
		t.Errorf("a step for a paused cluster gets the error %v, want %v", err, realtime.ErrPaused)
	}
}

// FuzzReader checks that a malformed stream causes an error, or steps with which the history and the safety
// checks do not panic.
func FuzzReader(f *testing.F) {
	l := singleNode(f)
	var wire bytes.Buffer
	s := &sender{lab: l, to: &wire}
	next := func() []byte {
		wire.Reset()
		if err := s.writeNew(); err != nil {
			f.Fatal(err)
		}
		return bytes.Clone(wire.Bytes())
	}
	whole := next()
	for i := range 3 {
		put(f, l, "x", strings.Repeat("v", i))
		f.Add(next())
	}
	l.Lock()
	if err := l.Crash(1, false); err != nil {
		f.Fatal(err)
	}
	if err := act.Restart(l.Sim, 1); err != nil {
		f.Fatal(err)
	}
	l.Unlock()
	f.Add(next())
	s.encoder = nil
	put(f, l, "x", "")
	f.Add(next())
	f.Fuzz(func(t *testing.T, data []byte) {
		readMalformed(io.MultiReader(bytes.NewReader(whole), bytes.NewReader(data)))
	})
}

// readMalformed reads a stream until the first error. It records and checks the steps, and returns their
// number.
func readMalformed(stream io.Reader) (count int) {
	r := &reader{decoder: stepstream.NewDecoder(stream)}
	record, check, messages := history.New(), safety.New(), 0
	record.Append(&view.Step{Kind: view.KindStart})
	check.Check(record.Step(0))
	for ; ; count++ {
		step, err := r.next()
		if err != nil {
			return count
		}
		recordStep(record, check, step, &messages)
	}
}

// A fuzzer seldom finds valid steps. So this test changes some bytes of a valid stream.
func TestChangedBytesCauseNoPanic(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("the race detector is too slow for this test, which has one goroutine")
	}
	l := singleNode(t)
	var wire bytes.Buffer
	s := &sender{lab: l, to: &wire}
	for i := range 4 {
		if err := s.writeNew(); err != nil {
			t.Fatal(err)
		}
		put(t, l, "x", strings.Repeat("v", i))
	}
	random, count := rand.New(rand.NewPCG(1, 2)), 0
	streams := labtest.Size(500, 3000)
	for range streams {
		stream := bytes.Clone(wire.Bytes())
		for range 1 + random.IntN(3) {
			stream[40+random.IntN(len(stream)-40)] = byte(random.Uint32())
		}
		count += readMalformed(bytes.NewReader(stream))
	}
	if count < streams {
		t.Errorf("only %d steps could be read, want at least %d; the test changes too much", count, streams)
	}
}

// recordStep records and checks a step like a RemoteFeed. messages counts the messages that have an ID.
func recordStep(record *history.History, check *safety.Checker, s *realtime.RemoteStep, messages *int) {
	setID := func(m *view.Message) {
		if m.ID < 0 {
			*messages++
			m.ID = *messages
		}
	}
	f := &view.Step{Kind: s.Kind, Node: s.Node, Stage: s.Stage, Message: s.Message, Events: s.Events}
	f.View.Step, f.Nodes = record.Len(), slices.Clone(record.Step(record.Len()-1).Nodes)
	for _, n := range s.Nodes {
		now := *n
		now.Remote, now.Watched = true, true
		i, known := slices.BinarySearchFunc(f.Nodes, n.ID, func(n *view.Node, id view.NodeID) int { return int(n.ID) - int(id) })
		if known {
			f.Nodes[i] = &now
		} else {
			f.Nodes = slices.Insert(f.Nodes, i, &now)
		}
		if n.Ready != nil {
			for _, m := range n.Ready.Messages {
				setID(m)
			}
		}
		if s.Whole {
			f.Events = append(f.Events, view.Event{Kind: view.Watched, Node: n.ID})
		}
	}
	for _, e := range f.Events {
		if m := e.Message(); m != nil {
			setID(m)
		}
		if rd := e.Ready(); rd != nil {
			for _, m := range rd.Messages {
				setID(m)
			}
		}
	}
	if s.Message != nil {
		setID(s.Message)
	}
	check.Check(f)
	record.Append(f)
	for _, e := range f.Events {
		_ = e.String()
	}
}
