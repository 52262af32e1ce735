package diagnose

import (
	"sort"

	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// addLeader sets the leader before an incident that concerns the leader, but has not absorbed its loss.
func (h *history) addLeader(in *Incident) {
	r := h.leadershipBefore(in.Begin)
	if in.Leader != 0 || r == nil {
		return
	}
	stillLeads := r.Lost == facts.None || h.Latest(r.Lost) >= in.Begin
	processEnded := in.Cause == Stopped || in.Cause == Killed || in.Cause == Restarted
	leaderEnded := processEnded && in.Member == r.Leader
	concernsLeader := leaderEnded || in.isOfNetwork() || in.Cause == NeverStarted
	switch {
	case in.Cause == SplitVotes:
		in.Leader, in.Term = r.Leader, r.Term
		if r.Next != nil {
			in.NewLeader, in.NewTerm = r.Next.Leader, r.Next.Term
		}
	case stillLeads && concernsLeader:
		in.Leader, in.Term = r.Leader, r.Term
	}
}

// leadershipBefore returns the last leadership that began before a time. It returns nil if there is none, if the time is
// 0, or if the logs have several clusters, each with its leaders.
func (h *history) leadershipBefore(t int64) *facts.Leadership {
	if t == 0 || h.twoHistoriesRun {
		return nil
	}
	if begun := sort.Search(len(h.Leaders), func(i int) bool { return h.Time(h.Leaders[i].Line) > t }); begun > 0 {
		return h.Leaders[begun-1]
	}
	if len(h.Leaders) > 0 && !h.Is(h.Leaders[0].Line, evidence.BecameLeader, evidence.ElectedLeader, evidence.ChangedLeader) {
		return h.Leaders[0] // its election is older than the logs
	}
	return nil
}
