package walkthrough

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

// This file checks that elections can have led to the terms, votes and logs of a practice question. Term 1 needs no election,
// because a cluster begins with it.

// savedState is what a node has on its disk. log has the term of each entry. Nodes count from 0, and vote is -1 for none.
type savedState struct {
	term uint64
	vote int
	log  []uint64
}

// logBefore returns the log that the node had when a term began.
func (s savedState) logBefore(term uint64) []uint64 {
	return slices.DeleteFunc(slices.Clone(s.log), func(t uint64) bool { return t >= term })
}

// isUpToDate is the function of that name in raft's log.go.
func isUpToDate(candidate, voter []uint64) bool {
	last := func(log []uint64) uint64 { return slices.Max(append([]uint64{0}, log...)) }
	return last(candidate) > last(voter) || last(candidate) == last(voter) && len(candidate) >= len(voter)
}

type savedCluster []savedState

func (c savedCluster) mayHaveVoted(voter, candidate int, term uint64) bool {
	v := c[voter]
	hadVote := v.term > term || v.term == term && v.vote == candidate
	return hadVote && isUpToDate(c[candidate].logBefore(term), v.logBefore(term))
}

func (c savedCluster) mayHaveWon(candidate int, term uint64) bool {
	votes := 0
	for voter := range c {
		if c.mayHaveVoted(voter, candidate, term) {
			votes++
		}
	}
	return c.mayHaveVoted(candidate, candidate, term) && votes > len(c)/2
}

func (c savedCluster) hasNode(is func(node int) bool) bool {
	for node := range c {
		if is(node) {
			return true
		}
	}
	return false
}

// findFault returns why raft cannot reach the state of a node, "" if no rule forbids it.
func (c savedCluster) findFault(node int) string {
	s := c[node]
	for _, term := range s.log {
		hasWritten := func(leader int) bool {
			return c.mayHaveWon(leader, term) && slices.Equal(c[leader].logBefore(term), s.logBefore(term))
		}
		if term > 1 && !c.hasNode(hasWritten) {
			return fmt.Sprintf("no node can have led term %d", term)
		}
	}
	// A node learns a term without a vote from its leader, or from a candidate that it refuses.
	hasTold := func(other int) bool {
		isRefused := c.mayHaveVoted(other, other, s.term) && !isUpToDate(c[other].logBefore(s.term), s.logBefore(s.term))
		return isRefused || c.mayHaveWon(other, s.term)
	}
	switch {
	case s.vote >= 0 && !c.mayHaveVoted(s.vote, s.vote, s.term):
		return "its vote is for a node that has not campaigned"
	case s.vote >= 0 && !c.mayHaveVoted(node, s.vote, s.term):
		return "its vote is for an older log"
	case s.vote < 0 && s.term > 1 && !c.hasNode(hasTold):
		return "it would have voted"
	}
	return ""
}

// findFaults returns the faults of the session's cluster.
func findFaults(on *session.Session) (faults []string) {
	var c savedCluster
	for _, n := range on.View().Nodes {
		s := savedState{term: n.Term, vote: int(n.Vote) - 1}
		for index := range n.Log.Last() {
			s.log = append(s.log, n.Log.Term(index+1))
		}
		c = append(c, s)
	}
	for node := range c {
		if fault := c.findFault(node); fault != "" {
			faults = append(faults, fmt.Sprintf("n%d: %s", node+1, fault))
		}
	}
	return faults
}

// findGivenFaults runs the commands cluster and given at the beginning of a step, and returns the faults of that state.
func findGivenFaults(t *testing.T, s *Step) []string {
	isGiven := func(l script.Line) bool { return l.Command.Spec.Does(command.GivesState) }
	if !slices.ContainsFunc(s.Lines, isGiven) {
		return nil // raft has made the state
	}
	on := session.New("")
	defer on.Close()
	for _, line := range s.Lines {
		if !isGiven(line) && !line.Command.StartsCluster() {
			break
		}
		if _, err := on.Run(line.Command, session.WithoutOutput); err != nil {
			t.Fatal(err)
		}
	}
	return findFaults(on)
}

func TestRaftCanReachEachGivenStateOfThePractice(t *testing.T) {
	for _, l := range listPracticeLessons("en") {
		for i := range l.Steps {
			if faults := findGivenFaults(t, &l.Steps[i]); faults != nil {
				t.Errorf("%s, step %d: %s", l.Name, i+1, strings.Join(faults, "; "))
			}
		}
	}
}

func TestTheCheckFindsStatesThatRaftCannotReach(t *testing.T) {
	for given, want := range map[string]string{
		"logs=1,1,2 | 1,3 | 1,1 term=3\ngiven 2 term=3 vote=2\ngiven 3 term=3 vote=2": "n3: its vote is for an older log",
		"logs=1 | 1 | 1\ngiven 2 term=2 vote=3\ngiven 3 term=2 vote=2":                "n2: its vote is for a node that has not campaigned",
		"logs=1 | 1 | 1\ngiven 2 term=2\ngiven 3 term=2 vote=3":                       "n2: it would have voted",
		"logs=1,2 | 1 | 1\ngiven 1 term=2 vote=1":                                     "n1: no node can have led term 2",
	} {
		l := lesson(t, "## A\n```raft\ncluster nodes=3\ngiven "+given+"\n```\n")
		if faults := findGivenFaults(t, &l.Steps[0]); !slices.Contains(faults, want) {
			t.Errorf("%q has the faults %q, want %q", given, faults, want)
		}
	}
}
