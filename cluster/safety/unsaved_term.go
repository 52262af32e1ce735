package safety

import (
	"cmp"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// unsavedTerms finds a bug of raft 3.7.0 with AsyncStorageWrites. A candidate can win with the votes of the others before it
// has saved its term. After a crash it can win that term again, and append other entries at the same positions.
type unsavedTerms struct {
	// lost has the step in which the leader of a term went down without the term in its files.
	lost map[uint64]int
	// again is the first election of such a term, nil for none.
	again *secondElection
	// hasOtherCause is set once a node has broken a rule or lost its disk.
	hasOtherCause bool
}

// secondElection is an election that a node has won for the second time.
type secondElection struct {
	cause *say.Text
	// first is the lowest index that an entry of the term can have.
	first uint64
	// violatedIn is the step of the first violation with this cause, 0 for none.
	violatedIn int
}

// wentDown notes the terms that a node with storage threads has led, and does not have in its files.
func (u *unsavedTerms) wentDown(c *Checker, n *view.Node) {
	for _, l := range c.leaders.above(n.Term) {
		if l.node != n.ID {
			continue
		}
		if u.lost == nil {
			u.lost = map[uint64]int{}
		}
		u.lost[l.term] = cmp.Or(u.lost[l.term], c.now.Step)
	}
}

// elected notes an election before it is added to the leaders.
func (u *unsavedTerms) elected(c *Checker, n *view.Node) {
	first, lostIn := c.leaders.of(n.Term), u.lost[n.Term]
	if u.again != nil || lostIn == 0 || first == nil || first.node != n.ID {
		return
	}
	u.again = &secondElection{
		first: min(first.log.Last(), n.Log.Last()),
		cause: say.New("a term that was not saved, and a bug of raft 3.7.0 with AsyncStorageWrites. %v won term %d in step %d with the votes "+
			"of the others, and went down in step %d before it had saved this term. So it could win the same term again in step %d",
			n.ID, n.Term, first.step, lostIn, c.now.Step),
	}
}

// causeOf returns the cause of a violation that is about the entries from the repeated term on, nil for any other.
func (u *unsavedTerms) causeOf(v *view.Violation) *say.Text {
	if u.again == nil || u.hasOtherCause || v.Index < u.again.first {
		return nil
	}
	if u.again.violatedIn == 0 {
		u.again.violatedIn = v.Steps[1]
	}
	return u.again.cause
}

// causeUpTo returns the cause if it has violated a property up to a step, else nil.
func (u *unsavedTerms) causeUpTo(step int) *say.Text {
	if u.again == nil || u.again.violatedIn == 0 || u.again.violatedIn > step {
		return nil
	}
	return u.again.cause
}
