package live

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.uber.org/goleak"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// testTick makes elections short.
const testTick = 10 * time.Millisecond

// fixture is a live cluster with a session that runs commands on it.
type fixture struct {
	*testing.T
	cluster *Cluster
	session *session.Session
}

// startCluster starts nodes in this process. The operating system chooses their ports. change can
// change the Config before the start, and can be nil.
func startCluster(t *testing.T, nodes int, change func(*Config)) *fixture {
	t.Helper()
	c := Config{Settings: Defaults(nodes), Tick: testTick}
	for range nodes {
		c.Peers = append(c.Peers, "http://127.0.0.1:0")
	}
	if change != nil {
		change(&c)
	}
	l, err := Start(c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := l.Run(); err != nil {
		t.Fatal(err)
	}
	return &fixture{t, l, session.Live(l.Lab())}
}

// startSteady starts a paused cluster of three nodes that n2 leads. Only commands start elections, so a busy machine
// cannot change the leader. A settle waits for its messages, even if they are slow.
func startSteady(t *testing.T, change func(*Config)) *fixture {
	t.Helper()
	f := startCluster(t, 3, func(c *Config) {
		c.waitForWire = awaitArrival
		if c.Settings.Election = labtest.LongestElection; change != nil {
			change(c)
		}
	})
	f.do("pause") // until does not pause if its condition holds already
	f.do("until node(2).applied == 3 && node(2).ready == 0", "campaign 2", "until all(1..3, node(#).applied == 4)", "settle")
	return f
}

// awaitArrival waits until no message is on the wire, but at most 200 ms. A settle calls it up to 100 times, so a
// message has 20 seconds to arrive.
func awaitArrival(l *cluster.Live) {
	onWire := func(f view.InFlight) bool { return f.Due == view.OnWire }
	for i := 0; i < 200 && slices.ContainsFunc(l.View().Messages, onWire); i++ {
		time.Sleep(time.Millisecond)
	}
}

// replaceLeader elects n1 or n3, whichever has the longer log, after n2 has failed.
func (f *fixture) replaceLeader() {
	f.Helper()
	f.do("until none(messages, .from == 2)")
	id := 1
	if v := f.cluster.Lab().View(); v.Node(3).Log.Last() > v.Node(1).Log.Last() {
		id = 3
	}
	f.do(fmt.Sprint("campaign ", id), fmt.Sprint("until leader == ", id))
}

// pauseAtLeader pauses the cluster at a step with a leader, which can be any member.
func (f *fixture) pauseAtLeader() view.NodeID {
	f.Helper()
	f.do("pause", "until leader != 0")
	return f.cluster.Lab().View().Leader()
}

// do runs command lines and returns their output. None of them may fail.
func (f *fixture) do(lines ...string) (output string) {
	f.Helper()
	for _, line := range lines {
		out, err := f.session.Do(line)
		if err != nil {
			f.Fatalf("%s: %v\n%s", line, err, f.state())
		}
		output += say.English(out)
	}
	return output
}

// mustFail runs a line that must fail with an error that contains want.
func (f *fixture) mustFail(line, want string) {
	f.Helper()
	if _, err := f.session.Do(line); err == nil || !strings.Contains(err.Error(), want) {
		f.Fatalf("%s: the error is %v; want one with %q", line, err, want)
	}
}

// propose runs a line on the leader, and waits until a condition holds. It repeats the line only for a new leader,
// because raft can lose a proposal then. A repeated line may fail, because its change can have happened.
func (f *fixture) propose(line, condition string) {
	f.Helper()
	for term := uint64(0); ; {
		f.do(fmt.Sprintf("until (%s) || leader != 0 && node(leader).term > %d && node(leader).applied == node(leader).last && node(leader).ready == 0 within 2000", condition, term))
		if _, err := f.session.Do("expect " + condition); err == nil && term > 0 {
			return
		}
		if v := f.cluster.Lab().View(); v.Leader() != 0 {
			if _, err := f.session.Do(line); err != nil && term == 0 {
				f.Fatalf("%s: %v", line, err)
			}
			term = v.Node(v.Leader()).Term
		}
	}
}

// state returns the output of show cluster, for failure messages.
func (f *fixture) state() string {
	out, err := f.session.Do("show cluster")
	if err != nil {
		return err.Error()
	}
	return say.English(out)
}

// put puts a value through a node and waits for the answer. If via is 0, it uses the leader.
func (f *fixture) put(via view.NodeID, key, value string) error {
	f.Helper()
	if via == 0 {
		via = f.cluster.Lab().View().Leader()
	}
	answer := make(chan error, 1)
	err := f.cluster.Lab().Ask(view.PutRequest, via, key, value, func(a realtime.Answer) { answer <- a.Err })
	if err != nil {
		return err
	}
	select {
	case err := <-answer:
		return err
	case <-time.After(20 * time.Second):
		return fmt.Errorf("no answer to put %s %s", key, value)
	}
}

// mustPut puts a value through the leader until it is acknowledged. A put may get lost only if the leader changes.
func (f *fixture) mustPut(via view.NodeID, key, value string) {
	f.Helper()
	var err error
	for range 20 {
		v := f.cluster.Lab().View()
		if err = f.put(via, key, value); err == nil {
			return
		}
		if n := v.Node(v.Leader()); n != nil {
			// On a busy machine, the client gives up before a slow put is applied. A line has no room for a large value.
			applied := fmt.Sprintf("len(node(leader).kv[%q]) == %d && node(leader).kv[%[1]q] startsWith %.100[3]q", key, len(value), value)
			f.do(fmt.Sprintf("until leader != %d || node(leader).term > %d || %s", n.ID, n.Term, applied))
		}
		f.do("until leader != 0", "resume")
	}
	f.Fatalf("put %s %s: %v\n%s", key, value, err, f.state())
}

func TestPutsAreReplicatedOverTCP(t *testing.T) {
	t.Parallel()
	f := startCluster(t, 3, nil)
	f.do("until leader != 0")
	f.do("resume")
	for i := range 100 {
		f.mustPut(0, fmt.Sprintf("key-%d", i%7), fmt.Sprint(i))
	}
	f.do(`until all([1,2,3], node(#).kv["key-1"] == "99")`, `expect len(violations) == 0`, "check")
}

func TestAPausedClusterMovesOnlyByCommands(t *testing.T) {
	t.Parallel()
	f := startSteady(t, nil)
	f.do("run 20", "settle")
	steps := f.cluster.Lab().Len()
	time.Sleep(10 * testTick)
	if now := f.cluster.Lab().Len(); now != steps {
		t.Errorf("%d steps were made while it was paused", now-steps)
	}
	lead := f.cluster.Lab().View().Leader()
	f.do("put x 1", fmt.Sprintf("stage %d 2", lead), fmt.Sprintf(`expect node(%d).stage == "send"`, lead))
	f.do(fmt.Sprintf("ready %d", lead), "settle", `expect all([1,2,3], node(#).kv["x"] == "1")`, "expect len(messages) == 0")
	f.do("tick all", "step 3", "settle", "resume")
	f.mustFail("settle", "pause it first")
	f.mustFail("stage 1", "pause it first")
	f.mustFail("deliver all", "pause it first")
	f.do("until tick > 100 within 1000")
}

func TestOldStepsCanBeShownButNotReplayed(t *testing.T) {
	t.Parallel()
	f := startSteady(t, nil)
	f.do("put x 1", "settle", "back 20")
	at := f.session.At()
	f.do("forward 1", "goto 3", "expect leader == 0", fmt.Sprintf("goto %d", at))
	f.mustFail("put x 2", "changes only at its newest step")
	f.do("resume", "pause")
	if f.session.At() != at {
		t.Errorf("after resume and pause, step %d is shown, want %d", f.session.At(), at)
	}
	f.mustFail("fork", "live cluster")
	f.mustFail("save "+t.TempDir()+"/x", "live cluster")
	f.mustFail("cluster", "one cluster")
	f.do(fmt.Sprintf("goto %d", f.cluster.Lab().Len()-1), "put x 2", "settle", `expect node(1).kv["x"] == "2"`)
}

func TestALeaderRestartsAfterACrashAtEachStage(t *testing.T) {
	t.Parallel()
	for _, stage := range labtest.Sample([]string{"save-wal", "append-storage", "send", "publish", "advance"}, 5) {
		for _, power := range []string{"", " power"} {
			t.Run(stage+power, func(t *testing.T) {
				t.Parallel()
				f := startSteady(t, nil)
				lead := f.cluster.Lab().View().Leader()
				f.do(fmt.Sprintf("crash %d at %s%s", lead, stage, power), "put x 1", "resume")
				f.do(fmt.Sprintf("until !node(%d).up", lead))
				f.replaceLeader()
				f.propose("put y 2", `any([1,2,3], node(#).up && node(#).kv["y"] == "2")`)
				f.do(fmt.Sprintf("restart %d", lead), `until all([1,2,3], node(#).kv["y"] == "2")`, "run 20", "expect len(violations) == 0", "check")
			})
		}
	}
}

func TestLinkFaultsWorkOverTCP(t *testing.T) {
	t.Parallel()
	f := startCluster(t, 3, nil)
	lead := f.pauseAtLeader()
	f.do(fmt.Sprintf("isolate %d", lead), "put lost 1", fmt.Sprintf("until leader != %d && leader != 0", lead))
	f.propose("put kept 1", fmt.Sprintf(`any([1,2,3], # != %d && node(#).kv["kept"] == "1")`, lead))
	f.do(fmt.Sprintf(`expect node(%d).kv["kept"] == ""`, lead))
	f.do("heal", `until all([1,2,3], node(#).kv["kept"] == "1")`, `expect all([1,2,3], node(#).kv["lost"] == "")`)
	f.do("link all delay=1..3 loss=20%")
	f.propose("put slow 1", `all([1,2,3], node(#).kv["slow"] == "1")`)
	f.do("heal", "run 30", "expect len(violations) == 0", "check")
}

func TestMembersCanBeAddedAndRemoved(t *testing.T) {
	t.Parallel()
	f := startCluster(t, 3, nil)
	f.propose("put x 1", `node(1).kv["x"] == "1"`)
	f.propose("add 4 learner", `node(4).kv["x"] == "1"`)
	f.propose("promote 4", "len(node(4).voters) == 4")
	f.do("run 5")
	f.propose("change -4 +5", "len(node(5).outgoing) == 0 && len(node(5).voters) == 4 && node(4).removed")
	f.do("until leader != 0 && leader != 4") // n4 may have led
	f.propose("put y 1", `node(5).kv["y"] == "1"`)
	lead := f.pauseAtLeader()
	f.propose(fmt.Sprintf("remove %d", lead), fmt.Sprintf("leader != 0 && leader != %d && !node(%d).up", lead, lead))
	f.propose("put z 1", fmt.Sprintf(`all([1,2,3,5], # == %d || node(#).kv["z"] == "1")`, lead))
	f.do("run 30", "expect len(violations) == 0", "check")
}

// If the port of a new member is in use, the member cannot run. So the change that adds it is not
// proposed.
func TestAMemberWhosePortIsTakenIsNotAdded(t *testing.T) {
	t.Parallel()
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	f := startSteady(t, nil)
	f.cluster.members.setURL(4, "http://"+taken.Addr().String())
	f.mustFail("add 4", "n4 cannot listen")
	f.do("run 20", "expect len(node(1).voters) == 3")
	if f.cluster.Lab().View().Node(4) != nil {
		t.Error("the view has n4, which was not added")
	}
}

func TestADiskErrorStopsTheNodeAndAcknowledgesNothing(t *testing.T) {
	t.Parallel()
	f := startSteady(t, nil)
	lead := f.cluster.Lab().View().Leader()
	f.do(fmt.Sprintf("fail-disk %d at save-wal", lead))
	f.do("resume")
	if err := f.put(lead, "x", "1"); err == nil {
		t.Error("a put was acknowledged, but not saved")
	}
	f.do(fmt.Sprintf("until !node(%d).up", lead))
	f.replaceLeader()
	f.do(fmt.Sprintf("restart %d", lead))
	f.propose("put y 1", `all([1,2,3], node(#).kv["y"] == "1")`)
	f.do("expect len(violations) == 0")
}

func TestARestartFromTheSameDirectoryKeepsAcknowledgedPuts(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	configure := func(c *Config) { c.DataDir, c.Settings.Snapshot, c.Settings.CatchUp = dir, 20, 5 }
	for round := range 3 {
		f := startCluster(t, 3, configure)
		f.do("until leader != 0 && node(leader).applied == node(leader).last")
		lead := f.cluster.Lab().View().Leader()
		f.do("resume")
		for i := range round * 50 {
			want := fmt.Sprintf("%d", i)
			if v, ok, err := f.cluster.Lab().Lookup(lead, "key-"+want); round > 0 && i < (round-1)*50 && (err != nil || !ok || v != want) {
				t.Fatalf("key-%s is %q (found: %v, error: %v), want %q", want, v, ok, err, want)
			}
			f.mustPut(0, "key-"+want, want)
		}
		if _, err := Start(Config{Settings: Defaults(3), Peers: []string{"http://127.0.0.1:0", "http://127.0.0.1:0", "http://127.0.0.1:0"}, DataDir: dir}); err == nil || !strings.Contains(err.Error(), "in use by another run") {
			t.Errorf("a second cluster starts from the directory with the error %v; want one that the directory is in use", err)
		}
		if err := f.cluster.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// Files that no restart needs are removed. The cluster can start from the remaining files.
func TestOldFilesAreRemoved(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	configure := func(c *Config) {
		c.DataDir, c.Settings.Snapshot, c.Settings.CatchUp = dir, 5, 2
		c.Tick = 5 * testTick // a client waits for 50 ticks, and a large put is slow
	}
	f := startCluster(t, 1, configure)
	f.do("until leader != 0", "resume")
	for range 2 * (keptSegments + 1) {
		f.mustPut(0, "0", strings.Repeat("v", 600<<10)) // two fill a segment
	}
	for i := range 100 {
		f.mustPut(0, fmt.Sprint(i), "1")
	}
	if err := f.cluster.Close(); err != nil {
		t.Fatal(err)
	}
	if segments, err := filepath.Glob(filepath.Join(dir, "n1", "wal", "*.wal")); err != nil || len(segments) != keptSegments {
		t.Fatalf("there are %d segments (error: %v), want %d", len(segments), err, keptSegments)
	}
	if snaps, err := filepath.Glob(filepath.Join(dir, "n1", "snap", "*.snap")); err != nil || len(snaps) != 5 {
		t.Fatalf("there are %d snapshots (error: %v), want 5", len(snaps), err)
	}
	g := startCluster(t, 1, configure)
	g.do("until leader != 0", `expect node(1).kv["99"] == "1"`)
}

// If one node cannot start, Start also stops the nodes that have started and have connected to their
// peers.
func TestAFailedStartLeavesNoGoroutineOrPort(t *testing.T) {
	peers := freePeers(3)
	c := Config{Settings: Defaults(3), Peers: peers, DataDir: t.TempDir(), Tick: testTick}
	l, err := Start(c)
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	segments, err := filepath.Glob(filepath.Join(c.DataDir, "n3", "wal", "*.wal"))
	if err != nil || len(segments) == 0 {
		t.Fatal(segments, err)
	}
	if err := os.WriteFile(segments[0], []byte("no WAL"), 0o600); err != nil {
		t.Fatal(err)
	}
	before := goleak.IgnoreCurrent()
	if l, err := Start(c); err == nil {
		l.Close()
		t.Fatal("the cluster starts from a damaged WAL")
	}
	goleak.VerifyNone(t, before)
	if l, err := net.Listen("tcp", strings.TrimPrefix(peers[0], "http://")); err != nil {
		t.Errorf("the port of n1 is still in use: %v", err)
	} else {
		l.Close()
	}
}

// A node that starts from a snapshot can need the URL of a member before the Lab exists. If the
// cluster then fails to start, find must return without the Lab.
func TestFindReturnsIfTheClusterDoesNotStart(t *testing.T) {
	t.Parallel()
	config := Config{Peers: freePeers(1), Tick: tick}
	m, err := newMembers(config)
	if err != nil {
		t.Fatal(err)
	}
	c := &Cluster{config: config, members: m, started: make(chan struct{})}
	c.ended, c.end = context.WithCancel(context.Background())
	c.running.Go(func() { c.find(1) })
	c.end()
	c.running.Wait()
}

// raftexample proposes a change for member 0 after POST /0. raft ignores this member. If it were saved,
// the second load would fail.
func TestMemberZeroIsNotSaved(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for range 2 {
		m, err := newMembers(Config{Peers: freePeers(1)})
		if err != nil {
			t.Fatal(err)
		}
		if err := m.load(dir); err != nil {
			t.Fatal(err)
		}
		m.learn(raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, Context: []byte("http://127.0.0.1:1")}.AsV2())
	}
}

func TestContinueWithinPausesAfterItsTicks(t *testing.T) {
	t.Parallel()
	f := startSteady(t, nil)
	for _, first := range []string{"breakpoint leader == 9", "resume"} {
		f.do(first)
		before := f.cluster.Lab().View().Tick
		output := f.do("continue within 5")
		paused, _ := f.cluster.Lab().Live().Paused()
		if ticks := f.cluster.Lab().View().Tick - before; !paused || ticks < 5 || !strings.Contains(output, "within 5 ticks") {
			t.Errorf("after %s: paused is %v after %d ticks, and the output is %q", first, paused, ticks, output)
		}
	}
	f.do("continue")
	if paused, _ := f.cluster.Lab().Live().Paused(); paused {
		t.Error("continue without a limit has not resumed the cluster")
	}
}
