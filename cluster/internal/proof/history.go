package proof

import "slices"

// Term is one term of a run that produces some logs. A node is its position among the logs.
type Term struct {
	Number uint64
	Leader int
	// Voters has all nodes whose logs allow a vote for the leader, and the leader itself.
	Voters []int
	// Log is the leader's log at the end of the term.
	Log Log
	// Copies has for each node the number of entries of Log that it gets in place of its own log, 0 if it keeps that.
	Copies []int
}

// Appended returns the first and the last index of the leader's new entries. first is above last if there are none.
func (t Term) Appended() (first, last int) { return len(t.Log.before(t.Number)) + 1, len(t.Log) }

// termBetween returns the term that has changed the logs from `before` to `after`.
func termBetween(number uint64, leader int, before, after []Log) Term {
	t := Term{Number: number, Leader: leader, Log: after[leader], Copies: make([]int, len(after))}
	for i, l := range before {
		if !l.end().IsNewerThan(before[leader].end()) {
			t.Voters = append(t.Voters, i)
		}
		if i != leader && len(l) != len(after[i]) {
			t.Copies[i] = len(after[i])
		}
	}
	return t
}

// plainHistory returns the run in which each node gets each entry in the entry's own term, if that run is possible. A reader
// expects this one, whereas the search lets entries arrive as late as it can.
func plainHistory(logs []Log) (history []Term, ok bool) {
	for term := lastTerm(logs); term > 0; term = lastTerm(logs) {
		before := make([]Log, len(logs))
		for i, l := range logs {
			before[i] = l.before(term)
		}
		t := termBetween(term, newest(logs), before, logs)
		if len(t.Voters) < quorumOf(logs) {
			return nil, false
		}
		history, logs = append(history, t), before
	}
	slices.Reverse(history)
	return history, true
}
