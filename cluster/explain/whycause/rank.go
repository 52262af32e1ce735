package whycause

import "slices"

// Rank says how much a cause matters to a question. An answer lists the lower ranks first.
type Rank uint8

const (
	Root       Rank = iota + 1 // it answers the question, and the other causes follow from it
	Repaired                   // a replay has reached the goal by removing it
	Blocking                   // a fault of a node or a link that the subject depends on
	Effect                     // what raft does because of a fault, or without one
	Background                 // it concerns the subject, but does not hold it back now
	Aside                      // it does not matter to the question, so only the whole answer has it
)

// Rank returns the rank that Ranked has given c, or else that of its faults.
func (c Cause) Rank() Rank {
	switch {
	case c.rank != 0:
		return c.rank
	case slices.ContainsFunc(c.Faults(), Fault.blocks):
		return Blocking
	}
	return Effect
}

func (f Fault) blocks() bool {
	switch f.Kind {
	case Down, Link, Partition, Stall, AppendStall, ApplyStall, Loop, Removal, LostFiles, LostEntries, Snapshot, Disruptor, Alone, Clock, SlowDisk:
		return true
	}
	return false
}

// Ranked returns the Lines of some causes, each with a rank.
func Ranked(rank Rank, causes ...Cause) []Cause {
	all := Lines(causes...)
	for i := range all {
		all[i].rank = rank
	}
	return all
}
