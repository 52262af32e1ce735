package readycause_test

import (
	"testing"

	"raftviz/cluster/explain/readycause"
)

func TestASnapshotIsOutdatedOnlyIfTheEntryAfterItWasCompacted(t *testing.T) {
	for compacted, want := range map[uint64]bool{6: false, 7: false, 8: true} {
		if got := readycause.HasCompactedNext(7, compacted); got != want {
			t.Errorf("a log that is compacted up to %d lacks entry 8: %t, want %t", compacted, got, want)
		}
	}
}
