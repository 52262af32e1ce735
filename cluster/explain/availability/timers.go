package availability

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// All times in this file are ticks from now.

// hasUnequalDelays reports whether a message can overtake another one.
func hasUnequalDelays(v *view.View) bool {
	differs := func(r view.LinkRule) bool {
		return r.MinDelay != r.MaxDelay || r.MaxDelay != nodefacts.TimingOf(v).Delay
	}
	return v.Links != nil && slices.ContainsFunc(v.Links.Rules, differs)
}

// isReplacedInStall reports whether a leader is stalled for so long that a pre-vote succeeds, if one can. A failed pre-vote
// changes nothing, so there must be time for several tries.
func isReplacedInStall(v *view.View, l *view.Node) bool {
	const tries = 3
	return nodefacts.TimingOf(v).PreVote && int(l.StalledTicks) > tries*(longestTimeout(v)+1)
}

// longestTimeout returns the longest election timeout that raft draws.
func longestTimeout(v *view.View) int { return 2*nodefacts.TimingOf(v).Election - 1 }
