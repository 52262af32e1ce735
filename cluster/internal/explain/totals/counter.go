package totals

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/cluster/why"
)

// Counter computes the totals from the steps of a run, which need not be kept. The zero value has seen no step.
type Counter struct {
	// previous is the view after the last step.
	previous                           *view.View
	ticks, leaderless, leaderlessLater int
	hasHadLeader                       bool
	// elections has the state of each term with a campaign. newestTerm is the highest of them.
	elections  map[uint64]election
	newestTerm uint64
	// putAt has the tick of each put without an answer, by its ID. waits has the time that each other one took.
	putAt map[uint64]int
	waits []int
}

type election uint8

const (
	undecided election = iota + 1
	split
	won
)

// Add counts the next step.
func (c *Counter) Add(s *view.Step) {
	if c.previous == nil {
		c.elections, c.putAt, c.hasHadLeader = map[uint64]election{}, map[uint64]int{}, s.Leader() != 0
	} else if s.Tick > c.previous.Tick {
		c.addTicks(s.Tick - c.previous.Tick)
	}
	c.previous = &s.View
	for i := range s.Events {
		switch e := &s.Events[i]; e.Kind {
		case view.RoleChanged, view.TermChanged:
			c.addRole(s.View.Node(e.Node))
		case view.Proposed, view.Acknowledged:
			c.addRequest(e, s.Tick)
		}
	}
	if c.elections[c.newestTerm] == undecided && s.Term() == c.newestTerm && hasSplitVote(&s.View) {
		c.elections[c.newestTerm] = split
	}
}

func (c *Counter) addTicks(count int) {
	c.ticks += count
	if hasLeader(c.previous) {
		return
	}
	c.leaderless += count
	if c.hasHadLeader {
		c.leaderlessLater += count
	}
}

// hasLeader reports whether a leader reaches a quorum. One that is cut off, stalled or in an old term does not.
func hasLeader(v *view.View) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Role == view.Leader && reachesQuorum(v, n) })
}

// hasSplitVote is false if no candidate reaches a quorum, because none could then have won without rivals either.
func hasSplitVote(v *view.View) bool {
	return slices.ContainsFunc(why.SplitRivals(v), func(id view.NodeID) bool { return reachesQuorum(v, v.Node(id)) })
}

func reachesQuorum(v *view.View, n *view.Node) bool {
	return n.Up && n.Config.Majority(func(id view.NodeID) bool { return !v.Exchange(n.ID, id).Exists() })
}

func (c *Counter) addRole(n *view.Node) {
	switch n.Role {
	case view.Leader:
		c.elections[n.Term], c.hasHadLeader = won, true
	case view.Candidate:
		c.elections[n.Term], c.newestTerm = cmp.Or(c.elections[n.Term], undecided), max(c.newestTerm, n.Term)
	}
}

func (c *Counter) addRequest(e *view.Event, tick int) {
	r := e.Subject.(*view.Request)
	switch since, waits := c.putAt[r.ID]; {
	case r.Kind != view.PutRequest:
	case e.Kind == view.Proposed:
		c.putAt[r.ID] = tick
	case waits:
		c.waits = append(c.waits, tick-since)
		delete(c.putAt, r.ID)
	}
}

// Totals returns the totals of the steps so far.
func (c *Counter) Totals() Totals {
	t := Totals{Ticks: c.ticks, Elections: len(c.elections), SplitVotes: 0, Leaderless: c.leaderless}
	for _, state := range c.elections {
		if state == split {
			t[SplitVotes]++
		}
	}
	if c.hasHadLeader {
		t[LeaderlessLater] = c.leaderlessLater
	}
	if len(c.putAt)+len(c.waits) > 0 {
		t[UnansweredPuts] = len(c.putAt)
	}
	if len(c.waits) > 0 {
		slices.Sort(c.waits)
		t[MedianWait], t[LongestWait] = Median(c.waits), slices.Max(c.waits)
	}
	return t
}
