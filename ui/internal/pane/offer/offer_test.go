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
