package summary

import (
	"testing"

	"raftviz/cluster/session"
)

func TestTheReadyBeforeHeartbeatsOutlastsItsSteps(t *testing.T) {
	on, s := session.New(""), &Summary{}
	t.Cleanup(func() { _ = on.Close() })
	on.Keep(1000)
	do := func(lines ...string) {
		for _, line := range lines {
			if _, err := on.Do(line); err != nil {
				t.Fatal(err)
			}
			s.Grow(on.Lab(), on.Lab().Len())
		}
	}
	do("cluster", "settle", "campaign 1", "settle", "put a 1", "settle")
	for settled := on.At(); on.Lab().Oldest() <= settled; {
		do("run 20")
	}
	if steps := s.ReadyBeforeHeartbeats(2, on.At()); steps == nil || len(steps[0].NewReady().CommittedEntries) != 1 {
		t.Errorf("the steps are %v, want those that apply the put", steps)
	}
	do("crash 2", "restart 2")
	if s.ReadyBeforeHeartbeats(2, on.At()) != nil {
		t.Error("the Ready outlasts a restart")
	}
}
