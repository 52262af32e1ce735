package truth

import (
	"slices"

	"raftviz/cluster/view"
)

// This file has the plain scans of recorded steps that the checks of several speakers share.

// isUp reports whether a node is up. n can be nil.
func isUp(n *view.Node) bool { return n != nil && n.Up }

// leads reports whether a node is up and a leader. n can be nil.
func leads(n *view.Node) bool { return isUp(n) && n.Role == view.Leader }

// votersOf returns the voters of both halves of a configuration, by ID.
func votersOf(c *view.Config) []view.NodeID {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Voters, c.Outgoing))))
}

// isVoter reports whether a node is a voter in the configuration that it has applied.
func isVoter(n *view.Node) bool { return slices.Contains(votersOf(n.Config), n.ID) }

// every reports whether a condition holds for all items.
func every[T any](items []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(items, func(item T) bool { return !holds(item) })
}

// count returns the number of items for which a condition holds.
func count[T any](items []T, holds func(T) bool) (n int) {
	for _, item := range items {
		if holds(item) {
			n++
		}
	}
	return n
}

// progressOf returns what a leader knows about a member, nil if it is none.
func progressOf(leader *view.Node, id view.NodeID) *view.Progress {
	if i := slices.IndexFunc(leader.Progress, func(p view.Progress) bool { return p.ID == id }); i >= 0 {
		return &leader.Progress[i]
	}
	return nil
}

// wasCommitted reports whether the commit index of a node has covered the entry term/index in a step up to the moment.
// A commit of a leader that has crashed before it saved the entry does not count, because no other node has seen it.
// With storage threads, a leader counts only saved copies.
func (m *moment) wasCommitted(term, index uint64) bool {
	return m.wasCommittedBy(func(*view.Node) bool { return true }, term, index)
}

// wasCommittedBy is wasCommitted for the nodes that count.
func (m *moment) wasCommittedBy(counts func(*view.Node) bool, term, index uint64) bool {
	for step := m.at; step >= 0; step-- {
		for _, n := range m.step(step).Nodes {
			if n.Commit < index || n.Log.Term(index) != term || !counts(n) {
				continue
			}
			if n.Role != view.Leader || n.Threads != nil || n.Saved() >= index || m.keepsCommit(n.ID, step, index) {
				return true
			}
		}
	}
	return false
}

// keepsCommit reports whether a node stays up after a step until the moment, or until it has saved an index.
func (m *moment) keepsCommit(id view.NodeID, step int, index uint64) bool {
	for ; step <= m.at; step++ {
		if n := m.step(step).View.Node(id); !n.Up || n.Disk.Snapshot >= index {
			return n.Up
		}
	}
	return true
}

// sentIn returns the messages that an event gives to the network: those of a Ready, or one that the user sends.
func sentIn(e *view.Event) []*view.Message {
	switch e.Kind {
	case view.Sent:
		return e.Ready().Messages
	case view.SentByHand:
		return []*view.Message{e.Message()}
	}
	return nil
}

// isCut reports whether a link is cut, or leads from one group of a partition to another.
func isCut(v *view.View, from, to view.NodeID) bool {
	apart := func(group []view.NodeID) bool { return slices.Contains(group, from) != slices.Contains(group, to) }
	return slices.Contains(v.Links.Cut, view.Link{From: from, To: to}) || slices.ContainsFunc(v.Links.Groups, apart)
}

// lossOf returns the loss of a link in percent.
func lossOf(v *view.View, from, to view.NodeID) (percent int) {
	for _, r := range v.Links.Rules {
		if r.Link == (view.Link{}) || r.Link == (view.Link{From: from, To: to}) {
			percent = r.LossPercent
		}
	}
	return percent
}

// sends reports whether a node's Ready loop has the stage send.
func sends(n *view.Node) bool { return slices.Contains(n.Loop.Stages(), view.Send) }

// arrives reports whether a message from one node can arrive at another.
func arrives(v *view.View, from, to view.NodeID) bool {
	if !isUp(v.Node(from)) || !isUp(v.Node(to)) {
		return false
	}
	return from == to || !isCut(v, from, to) && lossOf(v, from, to) < 100 && sends(v.Node(from))
}

// answers reports whether node `to` gets a request of node `from` now, accepts its term, and can answer.
func answers(v *view.View, from, to view.NodeID) bool {
	if !arrives(v, from, to) || !arrives(v, to, from) {
		return false
	}
	asks, asked := v.Node(from), v.Node(to)
	return asks.StalledTicks == 0 && asked.StalledTicks == 0 && asked.Term <= asks.Term
}

// stallsOf returns the ticks for which raft, the append thread and the apply thread of a node are stalled.
func stallsOf(n *view.Node) (raft, appending, applying int) {
	if t := n.Threads; t != nil {
		return int(n.StalledTicks), int(t.Append.StalledTicks), int(t.Apply.StalledTicks)
	}
	return int(n.StalledTicks), 0, 0
}

func longestStall(n *view.Node) int {
	raft, appending, applying := stallsOf(n)
	return max(raft, appending, applying)
}

// acknowledges is answers for a vote or an acknowledgement, which also needs the append thread.
func acknowledges(v *view.View, from, to view.NodeID) bool {
	if !answers(v, from, to) {
		return false
	}
	_, appending, _ := stallsOf(v.Node(to))
	return appending == 0
}

// obstacleChecks returns the checks of the texts of view.Obstacle, which several speakers print.
func obstacleChecks() checks {
	return checks{
		"%v was never started":           fact(func(s *statement) bool { return s.node(0) == nil }),
		"%v is still starting":           fact(func(s *statement) bool { return !s.node(0).Up && s.node(0).Stage != view.NoStage }),
		"%v is down":                     fact(func(s *statement) bool { return !s.node(0).Up }),
		"%v was removed and has stopped": fact(func(s *statement) bool { return !s.node(0).Up && s.node(0).Removed }),
		"link %v->%v is cut": fact(func(s *statement) bool {
			return slices.Contains(s.v.Links.Cut, view.Link{From: s.nodeID(0), To: s.nodeID(1)})
		}),
		"%v and %v are partitioned": fact(func(s *statement) bool {
			return isCut(s.v, s.nodeID(0), s.nodeID(1)) && isCut(s.v, s.nodeID(1), s.nodeID(0))
		}),
		"link %v->%v loses all messages":     fact(func(s *statement) bool { return lossOf(s.v, s.nodeID(0), s.nodeID(1)) == 100 }),
		"the Ready loop of %v does not send": fact(func(s *statement) bool { return !sends(s.node(0)) }),
		"%v is at term %d, and ignores messages of term %d": general("raft.Step: m.Term < r.Term", func(s *statement) bool {
			return s.node(0).Term == s.number(1) && s.number(2) < s.number(1)
		}),
		"%v is stalled for %d more ticks": fact(func(s *statement) bool {
			return s.int(1) > 0 && int(s.node(0).StalledTicks) == s.int(1)
		}),
	}.and(elsewhere("%v does not answer"))
}

// threadStallChecks has the texts of Node.SayStall about the storage threads.
func threadStallChecks() checks {
	return checks{
		"the append thread of %v is stalled for %d more ticks": fact(func(s *statement) bool {
			return s.int(1) > 0 && int(s.node(0).Threads.Append.StalledTicks) == s.int(1)
		}),
		"the append thread of %v waits for its slow disk, for %d more ticks": prediction(waitsForDisk),
		"the apply thread of %v is stalled for %d more ticks": fact(func(s *statement) bool {
			return s.int(1) > 0 && int(s.node(0).Threads.Apply.StalledTicks) == s.int(1)
		}),
	}
}
