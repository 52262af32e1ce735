package diagnose

import (
	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// rejectedEntries is the cause of a follower that does not accept the leader's entries.
const rejectedEntries Cause = "rejected-entries"

// stuckFollowers finds the followers that rejected the same index for longer than an election takes. A leader tries a
// lower index after each rejection, so a few rejections are normal. It is certain: at the level debug, the leader logs
// each of them.
func stuckFollowers(h *history) (all []Incident) {
	type probe struct {
		facts.Link
		index uint64
	}
	probeOf := func(i int) (probe, facts.Span) {
		l := &h.Lines[i]
		return probe{facts.Link{Member: l.Member, Peer: l.Peer}, l.Index}, facts.Span{From: h.Time(i), To: h.Time(i)}
	}
	for _, lines := range facts.Episodes(h.All(evidence.RejectedEntries), h.LongestTimeout(), probeOf) {
		first, end := lines[0], last(lines)
		if h.Time(end)-h.Time(first) < h.ElectionTime() {
			continue
		}
		l := &h.Lines[first]
		in := Incident{
			Cause: rejectedEntries, Member: l.Peer, Begin: h.Time(first), End: h.Time(end), weight: warning,
			Explanation: say.New("after a rejection, a leader normally tries a lower index until the logs match. Here it tried the same one again, so %v got no new entries. These lines do not show why", l.Peer),
			Because:     []Reason{{say.New("the log of %v says this", l.Member), h.source(first, end)}},
			LookAt:      texts(say.New("the log of %v, and whether it has lost entries that it had acknowledged", l.Peer)),
		}
		h.name(&in, say.New("%v rejected the entries after index %d again and again", l.Peer, l.Index))
		all = append(all, in)
	}
	return all
}
