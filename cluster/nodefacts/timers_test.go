package nodefacts

import (
	"testing"

	"raftviz/cluster/view"
)

func TestATimeoutTakesAtLeastOneTickAfterAStall(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { s.n2.ElectionTimeout = 12; return TimeoutIn(s.n2) })
	want(8, elapsed(2, 4))
	want(1, elapsed(2, 12))
	want(6, elapsed(2, 30), stall(2, 5))
}

func TestARecordingHasNoTiming(t *testing.T) {
	t.Parallel()
	if got := TimingOf(&view.View{}); got.Election != 0 {
		t.Errorf("the timing is %+v", got)
	}
}

func TestAMemberHearsALeaderWhoseHeartbeatsItAccepts(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return s.v.Where(func(n *view.Node) bool { return HeardLeader(s.v, n) == s.n1 }) })
	want("[n2 n3]")
	want("[n2 n3]", cut(2, 1), stall(3, 4))
	want("[n3]", cut(1, 2))
	want("[n3]", term(2, 3))
	want("[n2]", config(1, view.Config{Voters: ids{1}, Learners: ids{2}}))
	want("[]", role(1, view.Candidate))
	want("[]", down(1))
}
