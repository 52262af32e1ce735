package summary

import "testing"

func TestAReadIsStaleOnlyIfTheNewerValueCameBeforeIt(t *testing.T) {
	for name, tt := range map[string]struct {
		first, second string
		stale         bool
	}{
		"the put comes first":  {"put x 1 via 2", "read x via 1", true},
		"the read comes first": {"read x via 1", "put x 1 via 2", false},
	} {
		lab := run(t, "cluster seed=1 checkquorum=true readonly=lease", "settle", "campaign 1", "settle", "isolate 1",
			"crash 3", "restart 3", "settle", "campaign 2", "settle", tt.first, "settle 2,3", tt.second, "settle 2,3", "settle").Lab()
		var s Summary
		s.Grow(lab, lab.Len())
		a, b := s.Operations[0], s.Operations[1]
		if a.Fate != Acknowledged || b.Fate != Acknowledged || a.Stale != nil || (b.Stale != nil) != tt.stale {
			t.Errorf("%s: the operations are %v (%v) and %v (%v)", name, a.Fate, a.Stale, b.Fate, b.Stale)
		}
	}
}
