package main

import "testing"

// A follower that is far behind gets the leader's snapshot. Its store must then be the leader's.
func TestRestoreReplacesTheWholeState(t *testing.T) {
	leader, follower := newStore(), newStore()
	leader.apply(command{Op: opPut, Key: "/new", Val: "1"})
	follower.apply(command{Op: opPut, Key: "/old", Val: "2"})

	snapshot, err := leader.snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if err := follower.restore(snapshot); err != nil {
		t.Fatal(err)
	}

	if value, _ := follower.lookup("/new"); value != "1" {
		t.Errorf("/new is %q, want 1", value)
	}
	if _, found := follower.lookup("/old"); found {
		t.Error("/old is still there, although the snapshot lacks it")
	}
}

func TestAnUnknownOperationStopsTheNode(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("the store has skipped the command")
		}
	}()
	newStore().apply(command{Op: -1})
}
