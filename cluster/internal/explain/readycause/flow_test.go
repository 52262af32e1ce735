package readycause

import "testing"

func TestASnapshotIsOutdatedOnlyIfTheEntryAfterItWasCompacted(t *testing.T) {
	for s, want := range map[sentSnapshot]bool{
		{index: 7, compacted: 6}:               false,
		{index: 7, compacted: 7}:               false, // entry 8 is still in the log
		{index: 7, compacted: 8}:               true,
		{index: 7, compacted: 8, isLost: true}: false,
		{}:                                     false,
	} {
		if got := s.isOutdated(); got != want {
			t.Errorf("%+v is outdated: %t, want %t", s, got, want)
		}
	}
}
