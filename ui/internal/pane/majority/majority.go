// Package majority computes which entries of a leader's log a majority of the voters has
// acknowledged, and which voters are missing for the next entry.
package majority

import (
	"cmp"
	"slices"
	"sort"

	"raftviz/cluster/view"
)

// Tally has the acknowledgements that a leader has received.
type Tally struct {
	// Halves has the two sets of voters of a joint configuration, the incoming set first. In
	// other configurations, it has one set.
	Halves []Half
	// Index is the highest index that a majority of each half has acknowledged. The leader
	// commits up to Index if the entry at Index is from its own term (Raft §5.4.2).
	Index uint64
	// Next is the index of the first entry of the leader's own term that is not committed, 0 for
	// none. The leader commits older entries together with it.
	Next uint64
}

// Half is a set of voters. A majority of them must acknowledge an entry.
type Half struct {
	// Acks has what the leader knows of each voter, the highest Match first.
	Acks []view.Progress
	// Need is the number of voters in a majority.
	Need int
}

// Of returns the tally of a leader. Halves is empty if the leader has no configuration.
func Of(lead *view.Node) Tally {
	t := Tally{Next: next(lead)}
	if lead.Config == nil {
		return t
	}
	for _, voters := range [][]view.NodeID{lead.Config.Voters, lead.Config.Outgoing} {
		if len(voters) == 0 {
			continue
		}
		h := half(lead, voters)
		if len(t.Halves) == 0 || h.Index() < t.Index { // the lower index of the two halves
			t.Index = h.Index()
		}
		t.Halves = append(t.Halves, h)
	}
	return t
}

// next returns the index of the first uncommitted entry of the leader's own term, 0 for none. It
// can use binary search, because the terms in a log never decrease.
func next(lead *view.Node) uint64 {
	first := max(lead.Commit+1, lead.Log.First())
	uncommitted := max(int(lead.Log.Last())-int(first)+1, 0)
	i := sort.Search(uncommitted, func(i int) bool { return lead.Log.Term(first+uint64(i)) >= lead.Term })
	if i == uncommitted {
		return 0
	}
	return first + uint64(i)
}

// half returns the acknowledgements of one set of voters.
func half(lead *view.Node, voters []view.NodeID) Half {
	h := Half{Need: view.Quorum(len(voters)), Acks: make([]view.Progress, 0, len(voters))}
	for _, id := range voters {
		ack := lead.ProgressOf(id)
		ack.ID = id // also if the progress is unknown
		h.Acks = append(h.Acks, ack)
	}
	slices.SortFunc(h.Acks, func(a, b view.Progress) int {
		return cmp.Or(cmp.Compare(b.Match, a.Match), cmp.Compare(a.ID, b.ID))
	})
	return h
}

// Index returns the highest index that a majority has acknowledged.
func (h *Half) Index() uint64 { return h.Acks[h.Need-1].Match }

// Split returns the voters that have acknowledged index, and those that have not. Both lists are
// sorted by ID.
func (h *Half) Split(index uint64) (has, lacks []view.NodeID) {
	for _, a := range h.Acks {
		if a.Match >= index {
			has = append(has, a.ID)
		} else {
			lacks = append(lacks, a.ID)
		}
	}
	slices.Sort(has)
	slices.Sort(lacks)
	return has, lacks
}

// HeldBack returns the index of the last entry that a majority has acknowledged, but that the
// leader cannot commit yet because the entry is from an earlier term (Raft §5.4.2, figure 8). It
// returns 0 for none.
func (t *Tally) HeldBack(lead *view.Node) uint64 {
	last := t.Index
	if t.Next > 0 {
		last = min(last, t.Next-1)
	}
	if last <= lead.Commit {
		return 0
	}
	return last
}
