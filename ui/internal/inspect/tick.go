package inspect

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/ticksummary"
)

// addTick adds what a tick has done to a node: the comparisons that raft has made, and its counters.
func (d *Description) addTick(s *ticksummary.Summary, r *ticksummary.Row) {
	for _, news := range s.News() {
		if news.Node == r.Now.ID {
			d.sentences = append(d.sentences, news.Text)
		}
	}
	tick := group{title: say.New("tick %d", s.After.Tick)}
	for _, comparison := range s.Comparisons(r) {
		function := "tickElection"
		if r.Ticked.Role == view.Leader {
			function = "tickHeartbeat"
		}
		tick.add(function, comparison)
	}
	for _, change := range s.Changes(r) {
		tick.add("", change.Text)
	}
	d.add(tick)
	if !r.Was.Up || !r.Now.Up {
		return
	}
	counters := group{title: say.Word("raft's counters, before and after")}
	counters.add("electionElapsed", say.New("%d → %d", r.Was.ElectionElapsed, r.Now.ElectionElapsed), "electionElapsed")
	counters.add("heartbeatElapsed", say.New("%d → %d", r.Was.HeartbeatElapsed, r.Now.HeartbeatElapsed), "heartbeatElapsed")
	counters.add("randomizedElectionTimeout", say.New("%d → %d", r.Was.ElectionTimeout, r.Now.ElectionTimeout))
	d.add(counters)
}
