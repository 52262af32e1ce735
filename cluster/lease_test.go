package cluster_test

import (
	"strings"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Each step with raft's log line about the lease also has a VoteIgnored event.
func TestAVoteThatTheLeaseForbidsIsAnEvent(t *testing.T) {
	t.Parallel()
	for _, preVote := range []bool{false, true} {
		l := withLeader(t, func(s *setting.Settings) { s.CheckQuorum, s.PreVote = true, preVote })
		do(t, l.Campaign(3))
		do(t, l.Settle())
		do(t, act.Transfer(l.Sim, 2))
		do(t, l.Settle())
		ignored := 0
		l.Kept().Walk(0, func(step int, events []view.Event) bool {
			var hasEvent, hasLine bool
			for _, e := range events {
				if e.Kind == view.VoteIgnored {
					hasEvent = true
					ignored++
				}
				hasLine = hasLine || e.Kind == view.Raft && strings.Contains(e.Reason.String(), "lease is not expired")
			}
			if hasEvent != hasLine {
				t.Errorf("prevote=%v, step %d: it has the event: %v; it has raft's log line: %v", preVote, step, hasEvent, hasLine)
			}
			return true
		})
		if want := 2; ignored != want {
			t.Errorf("prevote=%v: %d votes are ignored, want %d", preVote, ignored, want)
		}
		if l.View().Leader() != 2 {
			t.Errorf("prevote=%v: n%d leads after the transfer, want n2", preVote, l.View().Leader())
		}
	}
}

func TestTheLeaseOfALeaderHasNoEnd(t *testing.T) {
	t.Parallel()
	l := withLeader(t, func(s *setting.Settings) { s.CheckQuorum, s.PreVote = true, true })
	do(t, l.Campaign(3))
	do(t, l.Settle())
	for id, want := range map[view.NodeID]string{1: "it leads, and CheckQuorum is on", 2: "the leader's lease ends in 10 ticks"} {
		_, e := l.Kept().Last(l.Len()-1, func(_ int, e *view.Event) bool { return e.Kind == view.VoteIgnored && e.Node == id })
		if !strings.HasSuffix(e.String(), want) {
			t.Errorf("the event is %q, want the end %q", e, want)
		}
	}
}
