package offer

import (
	"os"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { os.Exit(labtest.MainInMemory(m)) }

func after(t *testing.T, s *session.Session, lines ...string) *view.View {
	t.Helper()
	for _, line := range lines {
		if _, err := s.Do(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return s.View()
}

// raft sets pendingConfIndex before it drops a change for its size. So it waits for an entry that does not exist.
func TestOnlyAPutHelpsAfterADroppedChange(t *testing.T) {
	s := session.New("")
	defer s.Close()
	v := after(t, s, "cluster uncommitted=10", "settle", "campaign 1", "settle", "put x 1", "add 4", "run 100")
	if o := Change(v); o.Remedy != Write {
		t.Errorf("the obstacle is %v, want the remedy Write", o)
	}
	if o := Change(after(t, s, "put x 2", "settle")); o.Exists() {
		t.Errorf("after a put: %v", o.Why)
	}
}

func TestASnapshotNeedsItsEntryInMemoryStorage(t *testing.T) {
	s := session.New("")
	defer s.Close()
	v := after(t, s, "cluster nodes=1", "settle", "campaign 1", "settle", "violate publish-before-save", "put x 1", "until node(1).applied == 3")
	if o := Snapshot(v, 1); o.Remedy != Work {
		t.Errorf("the obstacle is %v, want the remedy Work", o)
	}
	if o := Snapshot(after(t, s, "settle"), 1); o.Exists() {
		t.Errorf("after the Ready: %v", o.Why)
	}
}

func TestWaitingIsOfferedOnlyIfThePendingChangeCanHelp(t *testing.T) {
	promote := func(v *view.View) Obstacle { return Promote(v, 2) }
	remove := func(v *view.View) Obstacle { return Remove(v, 4) }
	for _, c := range []struct {
		pending string
		ask     func(*view.View) Obstacle
		want    Remedy
	}{
		{"add 4", promote, OtherNode},
		{"add 4 learner", func(v *view.View) Obstacle { return Promote(v, 4) }, Finish},
		{"add 5", remove, OtherNode},
		{"add 4", remove, Finish},
		{"add 4; run 3; add 5", remove, Finish},
		{"add 4", LeaveJoint, NoRemedy},
		{"change +4 explicit", LeaveJoint, Finish},
	} {
		s := session.New("")
		if o := c.ask(after(t, s, labtest.Lines("settle; campaign 1; settle;"+c.pending)...)); !o.Exists() || o.Remedy != c.want {
			t.Errorf("after %s: the obstacle is %v, want the remedy %v", c.pending, o, c.want)
		}
		s.Close()
	}
}
