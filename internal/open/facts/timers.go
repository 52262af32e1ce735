package facts

import (
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

const (
	// Moment is the time within which lines count as simultaneous. Some logs have only whole seconds.
	Moment = Second
	// jitter is the time by which the lines of two members about the same event can differ.
	jitter = Second / 2
	// catchUp is the time in which a process reads the messages that have waited for it.
	catchUp = Second / 4
	// proberDelay is the time for which rafthttp's prober can still report the result of an old probe.
	proberDelay = 5 * Second
	// twoProbes is the time in which the prober complains at least once about a peer that does not answer.
	twoProbes = 2 * proberDelay
	// exitTime is the time from a fatal error to the end of the process, which exits at once.
	exitTime = Second / 10
	// Shutdown is the time for which the goroutines of a process still write lines after it has begun to end.
	Shutdown = 2 * Second
)

// LongestTimeout is the time after which a voter without a leader has started an election, and a leader without a quorum
// has stepped down. raft chooses each timeout between Timeout and twice that.
func (f *Facts) LongestTimeout() int64 { return 2 * f.Timeout }

// ElectionTime is the time from the last heartbeat of a leader to the next leader: the longest timeout, and one more for
// the votes.
func (f *Facts) ElectionTime() int64 { return 3 * f.Timeout }

// Noticeable is the shortest delay that means something: a timeout, but at least the precision of the lines.
func (f *Facts) Noticeable() int64 { return max(f.Timeout, Moment) }

// estimateTimeout estimates a timeout that no line has. A candidate repeats its election after one to two timeouts.
func (f *Facts) estimateTimeout() {
	const (
		minRepeats = 3           // fewer pauses can be holes in the log
		minPause   = 3 * Second  // etcd's default explains shorter pauses, in a log with whole seconds
		maxPause   = 20 * Second // nobody sets such a timeout
	)
	shortest, repeats, began := Forever, 0, map[*Life]int{}
	for _, i := range f.All(evidence.StartedElection, evidence.BecameFollower, evidence.BecameLeader) {
		if before, ok := began[f.LifeOf(i)]; ok && f.Is(i, evidence.StartedElection) && f.Is(before, evidence.StartedElection) {
			shortest, repeats = min(shortest, f.Latest(i)-f.Time(before)), repeats+1
		}
		began[f.LifeOf(i)] = i
	}
	if !f.timeoutKnown && repeats >= minRepeats && shortest > minPause && shortest < maxPause {
		f.Timeout = shortest * 3 / 4 // the shortest of a few pauses is about a third above the timeout
	}
	f.timeoutKnown = f.timeoutKnown || shortest <= f.LongestTimeout()
}

// maxLatency is the longest time between the lines about one message that shows that two clocks agree.
const maxLatency = Second / 5

// compareClocks finds the members that logged the same event at the same time: a message or a new connection.
func (f *Facts) compareClocks() map[view.NodeID]view.NodeID {
	clock := map[view.NodeID]view.NodeID{}
	for id := range f.lives {
		clock[id] = id
	}
	compare := func(first, second int) {
		a, b := clock[f.Lines[first].Member], clock[f.Lines[second].Member]
		if a == b || f.Time(first) == 0 || f.Time(second)-f.Time(first) > maxLatency {
			return
		}
		for id := range clock {
			if clock[id] == a {
				clock[id] = b
			}
		}
	}
	for _, r := range f.Messages.Requests {
		if r.Read != None && f.isVote(r.Sent) { // a MsgPreVote is repeated, so it can fit by chance
			compare(r.Sent, r.Read)
		}
	}
	f.eachConnection(compare)
	return clock
}

// eachConnection calls visit for each line about a new connection, with the last such line of the peer before it.
func (f *Facts) eachConnection(visit func(first, second int)) {
	opened := map[Link]int{}
	for _, i := range f.All(evidence.StreamEstablished) {
		l := &f.Lines[i]
		if l.Untimed {
			continue
		}
		if other, ok := opened[Link{l.Peer, l.Member}]; ok {
			visit(other, i)
		}
		opened[Link{l.Member, l.Peer}] = i
	}
}

// estimateSkews estimates the skew between each two clocks. Both ends log a new connection at the same moment, so the
// estimate is the shortest time between two such lines.
func (f *Facts) estimateSkews() map[Link]int64 {
	skew := map[Link]int64{}
	f.eachConnection(func(first, second int) {
		clocks := Link{f.clock[f.Lines[second].Member], f.clock[f.Lines[first].Member]}
		gap := f.Time(second) - f.Time(first)
		if least, ok := skew[clocks]; !ok || gap < least {
			skew[clocks] = gap
		}
	})
	return skew
}

// seemsAhead returns by how much the clock of member a seems to be ahead of that of b, 0 if nothing shows that it is.
func (f *Facts) seemsAhead(a, b view.NodeID) int64 {
	if f.SameClock(a, b) {
		return 0
	}
	return f.skew[Link{f.clock[a], f.clock[b]}]
}

// SameClock reports whether the logs prove that the times of two members can be compared.
func (f *Facts) SameClock(a, b view.NodeID) bool { return f.clock[a] == f.clock[b] }
