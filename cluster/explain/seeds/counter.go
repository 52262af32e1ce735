package seeds

import (
	"slices"

	"raftviz/cluster/view"
)

// Counter computes the totals from the steps of a run, which need not be kept. The zero value has seen no step.
type Counter struct {
	// previous is the view after the last step.
	previous                           *view.View
	ticks, leaderless, leaderlessLater int
	hasHadLeader                       bool
	// diskBlocked is the figure DiskBlocked. The run has it only if hasSlowDisk is set.
	diskBlocked int
	hasSlowDisk bool
	// elections has each term with a campaign.
	elections map[uint64]*election
	// putAt has the tick of each put without an answer, by its ID. waits has the time that each other one took.
	putAt map[uint64]int
	waits []int
}

// Add counts the next step.
func (c *Counter) Add(s *view.Step) {
	if c.previous == nil {
		c.elections, c.putAt, c.hasHadLeader = map[uint64]*election{}, map[uint64]int{}, s.Leader() != 0
	} else if s.Tick > c.previous.Tick {
		c.addTicks(s.Tick - c.previous.Tick)
	}
	c.previous = &s.View
	for i := range s.Events {
		switch e := &s.Events[i]; e.Kind {
		case view.RoleChanged, view.TermChanged:
			c.addRole(&s.View, s.View.Node(e.Node))
		case view.Voted:
			c.addVote(&s.View, e.Term, e.Node, e.Peer)
		case view.DiskSet, view.FsyncBegan:
			c.hasSlowDisk = true
		case view.Proposed, view.Acknowledged:
			c.addRequest(e, s.Tick)
		}
	}
}

func (c *Counter) addTicks(count int) {
	c.ticks += count
	if l := FindLeader(c.previous); l != nil {
		if c.hasSlowDisk && isBlockedByDisk(c.previous, l) {
			c.diskBlocked += count
		}
		return
	}
	c.leaderless += count
	if c.hasHadLeader {
		c.leaderlessLater += count
	}
}

// FindLeader returns a leader that reaches a quorum, nil for none. One that is cut off, stalled or in an old term does not.
func FindLeader(v *view.View) *view.Node {
	for _, n := range v.Nodes {
		if n.Role == view.Leader && ReachesQuorum(v, n) {
			return n
		}
	}
	return nil
}

// ReachesQuorum reports whether a node is up, and can exchange messages with a quorum.
func ReachesQuorum(v *view.View, n *view.Node) bool {
	return n.Up && n.Config.Majority(func(id view.NodeID) bool { return !v.Exchange(n.ID, id).Exists() })
}

// isBlockedByDisk reports whether the Ready loop of a leader waits for an fsync, or a voter in each of its quorums does.
func isBlockedByDisk(v *view.View, l *view.Node) bool {
	canAnswer := func(id view.NodeID) bool { return !v.Exchange(l.ID, id).Exists() && v.Node(id).DiskWaitTicks() == 0 }
	return l.FsyncLeft > 0 || !l.Config.Majority(canAnswer)
}

func (c *Counter) addRequest(e *view.Event, tick int) {
	r := e.Request()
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
	t := Totals{Ticks: c.ticks, Elections: len(c.elections), SplitVotes: c.countSplitVotes(), Leaderless: c.leaderless}
	if c.hasSlowDisk {
		t[DiskBlocked] = c.diskBlocked
	}
	if v := c.previous; v != nil && !v.IsRecorded() && FindLeader(v) == nil {
		t[EndsLeaderless] = 1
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
