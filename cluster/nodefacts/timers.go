package nodefacts

import (
	"math"

	"raftviz/cluster/view"
)

// Forever is later than any other time.
const Forever = math.MaxInt32

// TimingOf returns the settings of raft. They are zero in a recording.
func TimingOf(v *view.View) view.Timing {
	if v.Timing == nil {
		return view.Timing{}
	}
	return *v.Timing
}

// TimeoutIn returns when a node's election timeout ends, if no message resets the timer. The timer of a node that could
// not campaign can be beyond its timeout.
func TimeoutIn(n *view.Node) int {
	return int(n.StalledTicks + max(n.ElectionTimeout-n.ElectionElapsed, 1))
}

// heartbeatIn returns when a leader sends its next heartbeats.
func heartbeatIn(v *view.View, l *view.Node) int {
	return int(l.StalledTicks) + max(TimingOf(v).Heartbeat-int(l.HeartbeatElapsed), 1)
}

// HearsHeartbeats reports whether a node gets the heartbeats of leader l and accepts them.
func HearsHeartbeats(v *view.View, l, n *view.Node) bool {
	o := v.Obstacle(l.ID, n.ID)
	return l.ID != n.ID && l.Config.Has(n.ID) && !o.Lasting() && o.Kind != view.TermTooLow
}

// HeardLeader returns a leader whose heartbeats a node gets and accepts, nil for none.
func HeardLeader(v *view.View, n *view.Node) *view.Node {
	for _, l := range v.Nodes {
		if l.Up && l.Role == view.Leader && HearsHeartbeats(v, l, n) {
			return l
		}
	}
	return nil
}
