package why

import (
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

// Availability says whether a cluster can commit entries, and if not, why. It depends only on
// the network and the processes. Temporary states, such as a message in flight, do not change it.
type Availability struct {
	State State
	// Node is the leader if it reaches a quorum, else the node that reaches most voters. It is 0 if
	// no node is up.
	Node view.NodeID
	// halves has the voters in Node's configuration. In a joint configuration there are two halves,
	// the incoming one first.
	halves []half
	// Candidates has the nodes that ask for votes now. It can be nil if State is Available.
	Candidates []view.NodeID
}

// State says whether a cluster can commit entries. A lower State is better.
type State uint8

const (
	// Available: a leader reaches a quorum, so entries can be committed.
	Available State = iota
	// Leaderless: no leader reaches a quorum, but one can be elected.
	Leaderless
	// Deadlocked: some node reaches a quorum, but no node can win an election, because too
	// many of the nodes that it reaches have a newer log.
	Deadlocked
	// QuorumLost: no node reaches a quorum, or no node is up.
	QuorumLost
	// Unknown: the answer depends on nodes in other processes, or the files of a recording do not say
	// whether the nodes run.
	Unknown
)

// Lost reports whether the cluster cannot commit entries until somebody repairs it.
func (s State) Lost() bool { return s == Deadlocked || s == QuorumLost }

// half is the set of voters of a configuration, or of one half of a joint configuration. A majority
// of each half must agree.
type half struct {
	voters []view.NodeID
	// missing has the voters that cannot be reached.
	missing []view.NodeID
}

// need returns how many voters are a majority.
func (h half) need() int { return len(h.voters)/2 + 1 }

// have returns how many voters can be reached.
func (h half) have() int { return len(h.voters) - len(h.missing) }

// lost reports whether the voters that can be reached are no majority.
func (h half) lost() bool { return h.have() < h.need() }

// Missing returns the voters that Node cannot reach, sorted by ID. In a joint configuration, it
// leaves out a half in which Node reaches a majority.
func (a *Availability) Missing() []view.NodeID {
	var all []view.NodeID
	for _, h := range a.halves {
		if h.lost() {
			all = append(all, h.missing...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// AvailabilityOf returns the availability of the cluster in v.
func AvailabilityOf(v *view.View) Availability {
	if l := v.Node(v.Leader()); l != nil {
		// This usual case must be fast, because it is checked for every frame of the screen.
		if a := (Availability{Node: l.ID, halves: halves(v, l)}); !slices.ContainsFunc(a.halves, half.lost) {
			return a
		}
	}
	var best Availability
	for _, n := range v.Nodes {
		if !n.Up || n.Config == nil || len(n.Config.Voters) == 0 {
			continue
		}
		a := Availability{Node: n.ID, halves: halves(v, n)}
		switch {
		case slices.ContainsFunc(a.halves, half.lost):
			a.State = QuorumLost
		case n.Role == view.Leader:
			a.State = Available
		case canWin(v, n) || v.Leader() != 0 && obstacleTo(v, v.Leader(), n.ID) == noObstacle:
			// A leader without a quorum still sends its newest entries to the nodes that it reaches.
			a.State = Leaderless
		default:
			a.State = Deadlocked
		}
		if best.Node == 0 || a.State < best.State || a.State == best.State && a.votersReached() > best.votersReached() {
			best = a
		}
	}
	if best.State != Available || best.Node == 0 {
		best.considerRemote(v)
	}
	best.Candidates = v.Where(func(n *view.Node) bool {
		return n.Up && (n.Role == view.Candidate || n.Role == view.PreCandidate)
	})
	return best
}

// votersReached returns how many voters Node reaches.
func (a *Availability) votersReached() int {
	n := 0
	for _, h := range a.halves {
		n += h.have()
	}
	return n
}

// considerRemote corrects a.State if it depends on nodes in other processes. The State is Available
// if a local node follows a leader in another process, and Unknown otherwise. If no node is up, the State
// is QuorumLost, unless nothing is known of most nodes.
func (a *Availability) considerRemote(v *view.View) {
	lead := v.Node(v.KnownLeader())
	switch {
	case lead != nil && lead.Unobserved():
		a.State = Unknown
		for _, n := range v.Nodes {
			if n.Up && n.Lead == lead.ID && n.ElectionElapsed <= n.ElectionTimeout {
				*a = Availability{State: Available, Node: lead.ID}
				return
			}
		}
	case a.Node == 0 && (v.HasRemote() || 2*len(v.Where(isUnclear)) > len(v.Nodes)):
		a.State = Unknown
	case a.Node == 0:
		a.State = QuorumLost
	}
}

// isUnclear reports whether the files of a recording do not say whether a node runs, or in which configuration.
func isUnclear(n *view.Node) bool { return n.Unobserved() || n.Up && n.Unknown.Has(view.FactConfig) }

// halves returns the sets of voters in n's configuration, and which of them n cannot reach.
func halves(v *view.View, n *view.Node) []half {
	all := []half{{voters: n.Config.Voters}}
	if n.Config.Joint() {
		all = append(all, half{voters: n.Config.Outgoing})
	}
	for i := range all {
		for _, id := range all[i].voters {
			if obstacleTo(v, n.ID, id) != noObstacle {
				all[i].missing = append(all[i].missing, id)
			}
		}
	}
	return all
}

// obstacle is the reason why a node cannot be reached.
type obstacle uint8

const (
	noObstacle obstacle = iota // it can be reached
	neverStarted
	down
	cutOff // it runs, but a link to or from it is cut
	silent // it is in another process and does not answer
	mute   // one of the two nodes never sends a message: its Ready loop does not have the stage send
)

// obstacleTo returns the reason why node `from` gets no answer from node id.
func obstacleTo(v *view.View, from, id view.NodeID) obstacle {
	n := v.Node(id)
	switch {
	case n == nil:
		return neverStarted
	case n.Down():
		return down
	case id != from && (v.Links.Between(from, id) != nil || v.Links.Between(id, from) != nil):
		return cutOff
	case n.Unobserved() && n.Silent:
		return silent
	case id != from && (isMute(n) || isMute(v.Node(from))):
		return mute
	}
	return noObstacle
}

// isMute reports whether a node never sends a message.
func isMute(n *view.Node) bool { return !n.Loop.Has(view.Send) }

// canWin reports whether n could be elected in a later term: it reaches enough voters whose log is
// not newer than its own (Raft 5.4.1). An unobserved node has an empty log here, so it counts as a
// voter for n.
func canWin(v *view.View, n *view.Node) bool {
	return isVoter(n.Config, n.ID) && n.Config.Majority(func(id view.NodeID) bool {
		return obstacleTo(v, n.ID, id) == noObstacle && !newer(v.Node(id).Log, n.Log)
	})
}

// newer reports whether raft treats log a as newer than b. It compares the terms of the last
// entries, and if they are equal the indices.
func newer(a, b *view.Log) bool {
	ta, tb := a.Term(a.Last()), b.Term(b.Last())
	return ta > tb || ta == tb && a.Last() > b.Last()
}

func isVoter(c *view.Config, id view.NodeID) bool {
	return slices.Contains(c.Voters, id) || slices.Contains(c.Outgoing, id)
}

// Matters reports whether an event can change the availability.
func Matters(e view.Event) bool {
	switch e.Kind {
	case view.Started, view.Crashed, view.Stopped, view.Ended, view.LinksChanged, view.LoopChanged, view.ConfigChanged, view.AppliedSnapshot,
		view.RoleChanged, view.LeaderChanged, view.Watched, view.Unwatched, view.ActivityChanged,
		view.ConfigSwitched, view.ConnectionLost, view.ConnectionBack, view.LogEnded:
		return true
	}
	return false
}

// maxCompared limits the steps that since compares. If elections fail for days, there are too many
// steps to compare all of them.
const maxCompared = 20_000

// since returns the step in which the State after step `at` began, or the oldest step that it has
// compared.
func since(h *history.Kept, at int) int {
	state, compared := AvailabilityOf(&h.Step(at).View).State, 0
	for step := at; step > h.Oldest(); step-- {
		if !slices.ContainsFunc(h.Step(step).Events, Matters) {
			continue
		}
		if compared++; compared == maxCompared || AvailabilityOf(&h.Step(step-1).View).State != state {
			return step
		}
	}
	return h.Oldest()
}
