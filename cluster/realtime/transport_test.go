package realtime

import (
	"errors"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/view"
)

// losses returns the Lost events of all steps.
func (w *testLive) losses() (lost []string) {
	w.Kept().Walk(0, func(_ int, events []view.Event) bool {
		for _, e := range events {
			if e.Kind == view.Lost {
				lost = append(lost, e.String())
			}
		}
		return true
	})
	return lost
}

// raft keeps From when it forwards a message. So the new leader n2 gets its own request back from n1.
func TestARequestThatReturnsToItsSenderIsDelivered(t *testing.T) {
	t.Parallel()
	for _, kind := range []view.RequestKind{view.PutRequest, view.ReadRequest} {
		t.Run(kind.String(), func(t *testing.T) {
			w := startLive(t, 3, allLocal)
			w.elect()
			result := errors.New("there is no answer")
			if err := w.Ask(kind, 2, "x", "1", func(a Answer) { result = a.Err }); err != nil {
				t.Fatal(err)
			}
			w.Turn(2)
			slow := w.sent
			w.sent = nil
			w.do(func() error { return act.Transfer(w.sim, 2) })
			w.exchange()
			w.sent = slow
			w.exchange()
			if lost := w.losses(); len(lost) > 0 || len(w.View().Messages) > 0 {
				t.Errorf("%v are lost, and %v are in flight; want none", lost, w.View().Messages)
			}
			if kind == view.PutRequest && result != nil { // a read ends when the term changes
				t.Error(result)
			}
		})
	}
}

func TestOnlyForwardedMessagesComeFromTheirReceiver(t *testing.T) {
	t.Parallel()
	w := startLive(t, 3, allLocal)
	w.elect()
	term := w.sim.Members.Node(1).Term
	if err := w.Received(raftpb.Message{Type: raftpb.MsgTransferLeader, From: 1, To: 1, Term: term}); err != nil {
		t.Errorf("a forwarded transfer to the leader is refused: %v", err)
	}
	if err := w.Received(raftpb.Message{Type: raftpb.MsgHeartbeat, From: 1, To: 1, Term: term + 1}); err == nil {
		t.Error("n1 admits a heartbeat from itself")
	}
}

func TestOnlyRealTimeOnTheWireMakesAMessageOverdue(t *testing.T) {
	t.Parallel()
	link := view.Link{From: 2, To: 1}
	for name, c := range map[string]struct {
		delay int
		wait  func(*testLive)
		lost  bool
	}{
		"a slow link": {delay: 2 * maxWireTicks, wait: func(w *testLive) {
			for range 2 * maxWireTicks {
				w.exchange()
				w.Clock()
			}
			w.Clock()
		}},
		"the ticks of a command": {wait: func(w *testLive) {
			w.do(func() error { return errors.Join(w.Pause(), act.TickAll(w.sim, maxWireTicks+2), w.Resume()) })
		}},
		"a broken connection": {lost: true, wait: func(w *testLive) {
			w.sent = nil
			for range maxWireTicks + 1 {
				w.Clock()
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := startLive(t, 3, allLocal)
			w.elect()
			w.do(func() error {
				return errors.Join(act.SetLink(w.sim, view.LinkRule{Link: link, MinDelay: c.delay, MaxDelay: c.delay}), act.Put(w.sim, "x", "1", 2, false))
			})
			w.Turn(2)
			c.wait(w)
			if lost := w.losses(); len(lost) > 0 != c.lost {
				t.Errorf("the lost messages are %q, want some: %v", lost, c.lost)
			}
		})
	}
}
