package realtime

import (
	"errors"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/history"
	"raftviz/cluster/labtest"
	"raftviz/cluster/network"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// testLive is a live cluster with a wire and a clock that the test controls.
type testLive struct {
	*testing.T
	*Driver
	*Monitor
	*history.History
	// sent has the messages on the wire.
	sent []raftpb.Message
	// connectError is the error when a node connects, nil for none.
	connectError error
}

// startLive starts and resumes a cluster. local reports whether a node runs in this process.
func startLive(t *testing.T, nodes int, local func(view.NodeID) bool) *testLive {
	t.Helper()
	return startLiveIn(t, "", nodes, local)
}

// startLiveIn is startLive with a data directory.
func startLiveIn(t *testing.T, dir string, nodes int, local func(view.NodeID) bool) *testLive {
	t.Helper()
	d, err := disk.Open(dir, disk.Contents{Nodes: nodes})
	if err != nil {
		t.Fatal(err)
	}
	w := &testLive{T: t, Monitor: new(Monitor)}
	s := setting.Defaults()
	s.Nodes = nodes
	c, err := Start(s, d, &Outside{
		Local: local,
		Up:    func(view.NodeID, bool) error { return w.connectError }, Down: func(view.NodeID) {},
		Send: func(by view.NodeID, m raftpb.Message) {
			if !local(by) {
				t.Errorf("%v sends %v, but runs in another process", by, m)
			}
			w.sent = append(w.sent, m)
		},
		Wake:        func(view.NodeID) {},
		Configured:  func(view.NodeID, raftpb.ConfChangeV2, *view.Config) {},
		Address:     func(view.NodeID) ([]byte, error) { return []byte("http://127.0.0.1:1"), nil },
		WaitForWire: func() {},
	}, w.Monitor)
	if err != nil {
		t.Fatal(err)
	}
	w.Driver, w.History = Of(c), c.Log.History
	t.Cleanup(func() {
		w.Lock()
		defer w.Unlock()
		w.sim.Starter.Close()
	})
	w.do(w.Resume)
	return w
}

func (w *testLive) View() *view.View { return w.sim.Log.View() }

func allLocal(view.NodeID) bool { return true }

// onlyN1 is for tests in which only n1 runs in this process.
func onlyN1(id view.NodeID) bool { return id == 1 }

// try runs a command with the cluster locked, and returns its error.
func (w *testLive) try(command func() error) error {
	w.Lock()
	defer w.Unlock()
	return command()
}

// do runs a command, which must succeed.
func (w *testLive) do(command func() error) {
	w.Helper()
	if err := w.try(command); err != nil {
		w.Fatal(err)
	}
}

// exchange processes Readies and delivers messages until there are none.
func (w *testLive) exchange() {
	for busy := true; busy; {
		busy = false
		for id := view.NodeID(1); id <= view.MaxNodes; id++ {
			busy = w.Turn(id) || busy
		}
		sent := w.sent
		w.sent = nil
		for _, m := range sent {
			_ = w.Received(m) // messages to other processes cause an error
		}
		busy = busy || len(sent) > 0
	}
}

// elect makes node 1 the leader.
func (w *testLive) elect() {
	w.Helper()
	w.exchange()
	w.do(func() error { return act.Campaign(w.sim, 1) })
	w.exchange()
	if w.View().Leader() != 1 {
		w.Fatal("n1 does not lead")
	}
}

// finish runs a command that waits, and calls meanwhile until the command returns. It fails the
// test after ten seconds.
func (w *testLive) finish(command func() error, meanwhile func()) error {
	w.Helper()
	result := make(chan error, 1)
	go func() { result <- w.try(command) }()
	for end := time.Now().Add(10 * time.Second); ; meanwhile() {
		select {
		case err := <-result:
			return err
		case <-time.After(time.Millisecond):
		}
		if time.Now().After(end) {
			w.Fatal("the command still waits after ten seconds")
		}
	}
}

// If no node is up, no step can end a waiting command, so it must end with an error.
func TestWaitingCommandsFailWhenTheLastNodeIsDown(t *testing.T) {
	for name, command := range map[string]func(*testLive) func() error{
		"until": func(w *testLive) func() error {
			return func() error {
				return act.Until(w.sim, func(v *view.View) (bool, error) { return v.Leader() == 3, nil }, 1000)
			}
		},
		"run": func(w *testLive) func() error { return func() error { return act.Run(w.sim, 1000) } },
	} {
		t.Run(name, func(t *testing.T) {
			w := startLive(t, 3, onlyN1)
			w.exchange()
			w.do(func() error { return act.CrashAt(w.sim, 1, view.SaveWAL, false) })
			err := w.finish(command(w), func() { w.Clock(); w.Turn(1) })
			if err == nil || !strings.Contains(err.Error(), "no node is up") {
				t.Errorf("error is %v, want that no node is up", err)
			}
		})
	}
}

// The error can come from a violation or a breakpoint. The step can belong to a command, or to the
// delivery of waiting messages after a pause.
func TestAnErrorAfterAnyStepPausesALiveCluster(t *testing.T) {
	enough := errors.New("enough")
	w := startLive(t, 3, allLocal)
	w.elect()
	w.sim.Log.Watch = func(int) error { return enough }
	if err := w.try(func() error { return act.Put(w.sim, "x", "1", 1, false) }); err != enough {
		t.Fatalf("put: %v", err)
	}
	if paused, halt := w.Paused(); !paused || halt != enough {
		t.Errorf("after the put, paused is %v with the error %v; want true and %v", paused, halt, enough)
	}
	w.sim.Log.Watch = nil
	w.do(w.Resume)
	w.exchange()
	w.do(w.Pause)
	w.do(func() error { return act.TickAll(w.sim, 1) })
	w.do(func() error { return act.Ready(w.sim, 1) })
	w.exchange() // the heartbeats have arrived
	w.sim.Log.Watch = func(int) error { return enough }
	if err := w.try(w.Resume); err != enough {
		t.Fatalf("resume: %v", err)
	}
	if paused, halt := w.Paused(); !paused || halt != enough {
		t.Errorf("after resume, paused is %v with the error %v; want true and %v", paused, halt, enough)
	}
	w.sim.Log.Watch = nil
	w.do(w.Resume)
	if n := len(w.View().Messages); n > 0 {
		t.Errorf("%d messages still wait after the second resume", n)
	}
}

// An error while one waiting report is delivered must not lose the others. The progress of a
// follower that receives a snapshot depends on them.
func TestAnErrorDuringResumeLosesNoReport(t *testing.T) {
	w := startLive(t, 3, allLocal)
	w.elect()
	w.do(w.Pause)
	w.Reported(network.Report{From: 1, Peer: 2})
	w.Reported(network.Report{From: 1, Peer: 3})
	enough := errors.New("enough")
	w.sim.Log.Watch = func(int) error { return enough }
	if err := w.try(w.Resume); err != enough {
		t.Fatal(err)
	}
	w.sim.Log.Watch = nil
	w.do(w.Resume)
	reported := 0
	w.Kept().Walk(0, func(_ int, events []view.Event) bool {
		for _, e := range events {
			if e.Kind == view.Unreachable {
				reported++
			}
		}
		return true
	})
	if reported != 2 {
		t.Errorf("raft got %d reports, want 2", reported)
	}
}

// A message that was delayed after its arrival is delivered while the cluster runs by itself.
func TestAnArrivedMessageThatIsDelayedIsDelivered(t *testing.T) {
	w := startLive(t, 3, allLocal)
	w.elect()
	w.do(w.Pause)
	w.do(func() error { return act.TickAll(w.sim, 1) })
	w.do(func() error { return act.Ready(w.sim, 1) })
	w.exchange()
	w.do(func() error { return act.Delay(w.sim, act.Which{}, 3) })
	w.do(w.Resume)
	if n := len(w.View().Messages); n == 0 {
		t.Fatal("no message is delayed")
	}
	for range 3 {
		w.Clock()
	}
	for _, m := range w.View().Messages {
		if m.Due != view.OnWire {
			t.Errorf("%v is still in flight", m.Message)
		}
	}
}

// Each of two messages is valid for the node's current state, but the second is not valid after the
// first. It must not stop the node if both arrived during a pause.
func TestWaitingMessagesAreCheckedAgainBeforeDelivery(t *testing.T) {
	w := startLive(t, 3, onlyN1)
	w.exchange()
	w.Received(raftpb.Message{Type: raftpb.MsgApp, From: 2, To: 1, Term: 3, LogTerm: 1, Index: 3, Commit: 3,
		Entries: []raftpb.Entry{{Term: 3, Index: 4}, {Term: 3, Index: 5}}})
	w.exchange()
	w.do(w.Pause)
	w.Received(raftpb.Message{Type: raftpb.MsgApp, From: 3, To: 1, Term: 4, LogTerm: 1, Index: 3, Commit: 3,
		Entries: []raftpb.Entry{{Term: 4, Index: 4}}})
	w.Received(raftpb.Message{Type: raftpb.MsgHeartbeat, From: 3, To: 1, Term: 4, Commit: 5})
	w.do(w.Resume)
	w.exchange()
	if n := w.View().Node(1); !n.Up {
		t.Errorf("n1 is down: %s", n.Failure)
	}
}

// A follower forwards a proposal from another process. The message still names the first proposer
// in From.
func TestAFollowerSendsAForwardedProposalToTheLeader(t *testing.T) {
	w := startLive(t, 3, onlyN1)
	w.exchange()
	w.Received(raftpb.Message{Type: raftpb.MsgHeartbeat, From: 3, To: 1, Term: 2})
	w.exchange()
	w.Received(raftpb.Message{Type: raftpb.MsgProp, From: 2, To: 1, Entries: []raftpb.Entry{{Data: kv.Put{Key: "x", Val: "1"}.Encode()}}})
	w.Turn(1)
	if len(w.sent) != 1 || w.sent[0].Type != raftpb.MsgProp || w.sent[0].To != 3 {
		t.Errorf("n1 sent %v, want the proposal to n3", w.sent)
	}
}

// raft changes the entries of a MsgProp in place. The recorded steps must keep the original ones.
func TestRaftDoesNotChangeARecordedMsgProp(t *testing.T) {
	w := startLive(t, 1, onlyN1)
	w.elect()
	w.do(w.Pause)
	w.Received(raftpb.Message{Type: raftpb.MsgProp, From: 2, To: 1, Entries: []raftpb.Entry{{Data: kv.Put{Key: "x", Val: "1"}.Encode()}}})
	recorded := w.Step(w.Len() - 1)
	if len(recorded.Messages) != 1 {
		t.Fatalf("%d messages have arrived, want 1", len(recorded.Messages))
	}
	w.do(w.Resume)
	if e := recorded.Messages[0].Entries[0]; e.Index != 0 || e.Term != 0 {
		t.Errorf("the recorded entry has changed to %d/%d, want 0/0", e.Term, e.Index)
	}
}

// raft replaces a configuration change that it refuses with an empty entry. A duplicate of the
// message must still have the change.
func TestADuplicateOfARefusedChangeIsProposed(t *testing.T) {
	w := startLive(t, 1, onlyN1)
	w.elect()
	w.do(w.Pause)
	data, err := (&raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode, NodeID: 3}).Marshal()
	if err != nil {
		t.Fatal(err)
	}
	w.Received(raftpb.Message{Type: raftpb.MsgProp, From: 2, To: 1, Entries: []raftpb.Entry{{Type: raftpb.EntryConfChange, Data: data}}})
	w.do(func() error { return act.Duplicate(w.sim, act.Which{}) })
	w.do(func() error { return act.Add(w.sim, 2, true) }) // raft refuses a second change until this one is applied
	w.do(func() error { return act.Deliver(w.sim, act.Which{ID: w.View().Messages[0].ID}) })
	w.do(func() error { return act.Settle(w.sim) })
	w.do(w.Resume)
	w.exchange()
	if c := w.View().Node(1).Config; !c.Has(3) {
		t.Errorf("the configuration is %v, want n3 in it", c)
	}
}

func TestANodeThatCannotBeConnectedDoesNotStart(t *testing.T) {
	w := startLive(t, 3, allLocal)
	w.elect()
	w.do(func() error { return act.Crash(w.sim, 3, false) })
	w.connectError = errors.New("its port is taken")
	if err := w.try(func() error { return act.Restart(w.sim, 3) }); err == nil || !strings.Contains(err.Error(), "its port is taken") {
		t.Errorf("restart: %v", err)
	}
	if w.View().Node(3).Up || w.sim.Members.Node(3).Up {
		t.Error("n3 is up without a connection")
	}
	w.connectError = nil
	w.do(func() error { return act.Restart(w.sim, 3) })
	if !w.View().Node(3).Up {
		t.Error("n3 is still down after its port is free again")
	}
}

// A member of another process still sends messages while this process is paused.
func TestAPausedClusterLimitsItsWaitingMessages(t *testing.T) {
	labtest.OnlyLong(t)
	w := startLive(t, 3, onlyN1)
	w.exchange()
	w.do(w.Pause)
	for range 3 * maxArrived {
		w.Received(raftpb.Message{Type: raftpb.MsgHeartbeat, From: 2, To: 1, Term: 4})
	}
	if n := len(w.View().Messages); n > maxArrived {
		t.Errorf("%d messages wait, want at most %d", n, maxArrived)
	}
	w.do(w.Resume)
	if n := w.View().Node(1); n.Term != 4 || len(w.View().Messages) > 0 {
		t.Errorf("after resume, n1 is at term %d, and %d messages wait; want 4 and 0", n.Term, len(w.View().Messages))
	}
}

// A process that runs one member has its own range of request IDs. They must not influence the IDs
// of the process that runs all others.
func TestRequestIDsDoNotContinueThoseOfAnotherProcess(t *testing.T) {
	dir := t.TempDir()
	w := startLiveIn(t, dir, 1, onlyN1)
	w.elect()
	w.Received(raftpb.Message{Type: raftpb.MsgProp, From: 2, To: 1, Entries: []raftpb.Entry{
		{Data: kv.Put{Key: "x", Val: "1", ID: 7}.Encode()}, {Data: kv.Put{Key: "x", Val: "2", ID: 2*view.RequestsOfOne + 7}.Encode()},
	}})
	w.exchange()
	w.do(w.sim.Starter.Close)
	w = startLiveIn(t, dir, 1, onlyN1)
	w.elect()
	var id uint64
	if err := w.Ask(view.PutRequest, 1, "y", "1", func(a Answer) { id = a.Request.ID }); err != nil {
		t.Fatal(err)
	}
	w.exchange()
	if id != 8 {
		t.Errorf("the new request has ID %d, want 8", id)
	}
}

// raftexample accepts members with any ID. Here the highest ID is view.MaxNodes.
func TestAMemberWithATooHighIDIsRejected(t *testing.T) {
	for _, id := range []uint64{10, 257, 1 << 40} {
		data, err := (&raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: id, Context: []byte("http://127.0.0.1:1")}).Marshal()
		if err != nil {
			t.Fatal(err)
		}
		e := raftpb.Entry{Type: raftpb.EntryConfChange, Data: data}
		w := startLive(t, 3, onlyN1)
		w.exchange()
		e.Term, e.Index = 3, 4
		err = w.Received(raftpb.Message{Type: raftpb.MsgApp, From: 2, To: 1, Term: 3, LogTerm: 1, Index: 3, Commit: 4, Entries: []raftpb.Entry{e}})
		w.exchange()
		if n := w.View().Node(1); err == nil || n.Log.Last() != 3 || !n.Up {
			t.Errorf("a follower accepts n%d: its log ends at %d, want 3; the error is %v", id, n.Log.Last(), err)
		}
		w = startLive(t, 1, onlyN1)
		w.elect()
		last := w.View().Node(1).Log.Last()
		e.Term, e.Index = 0, 0
		err = w.Received(raftpb.Message{Type: raftpb.MsgProp, From: 2, To: 1, Entries: []raftpb.Entry{e}})
		w.exchange()
		if n := w.View().Node(1); err == nil || n.Log.Last() != last {
			t.Errorf("a leader accepts n%d: its log ends at %d, want %d; the error is %v", id, n.Log.Last(), last, err)
		}
	}
}

// A member of another process must not be started here. It would have an empty log, and would have
// lost the entries that it has acknowledged.
func TestAMemberOfAnotherProcessIsNotStarted(t *testing.T) {
	w := startLive(t, 3, onlyN1)
	w.exchange()
	if err := w.try(func() error { return act.Restart(w.sim, 2) }); err == nil || !strings.Contains(err.Error(), "another process") {
		t.Errorf("restart: %v", err)
	}
	if w.sim.Members.GetUp(2) != nil {
		t.Error("n2 runs in this process")
	}
}
