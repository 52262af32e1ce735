package explore

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
)

// electByQuorum holds an election among a majority. The others hear nothing yet.
func (t *try) electByQuorum(id view.NodeID) {
	quorum := t.groupWith(id, len(t.lab.View().Nodes)/2+1)
	t.heal()
	for _, voter := range quorum {
		t.wake(voter)
	}
	t.campaign(id)
	t.command("settle %s", listOf(quorum))
}

// electAndCutOff holds an election. The entries of the winner then reach only a minority.
func (t *try) electAndCutOff(id view.NodeID) {
	t.repair()
	t.campaign(id)
	t.command("until leader == %d within 0", t.numberOf(id))
	size := t.chance.Between(1, max(1, len(t.lab.View().Nodes)/2))
	t.command("partition %s", listOf(t.groupWith(id, size)))
	t.command("settle")
}

// replaceLeader holds an election while the old leader is cut off and its messages are lost. Then it ends all faults.
func (t *try) replaceLeader(old, id view.NodeID) {
	t.repair()
	t.command("isolate %d", old)
	t.command("drop all")
	t.campaign(id)
	t.command("settle")
	t.heal()
	t.carryOn()
}

// campaign lets a node campaign for a term in which nobody has voted, so that only the logs decide.
func (t *try) campaign(id view.NodeID) {
	if n := t.lab.Node(id); n.Applied < n.Commit {
		t.command("settle %d", id) // raft does not campaign before it has applied the committed changes of members
	}
	if t.lab.View().Leader() == id {
		return
	}
	t.endLeases(id)
	t.catchUpTerm(id)
	t.command("campaign %d", id)
}

// endLeases makes the other nodes forget their leader. With CheckQuorum they would ignore the candidate.
func (t *try) endLeases(candidate view.NodeID) {
	for _, n := range t.lab.View().Nodes {
		if t.lab.Settings().CheckQuorum && n.ID != candidate && n.Up && n.Lead != 0 {
			t.command("crash %d", n.ID)
			t.command("restart %d", n.ID)
		}
	}
}

// maxCampaigns is the number of terms by which a node catches up in lost elections. For more, a message takes fewer lines.
const maxCampaigns = 5

// catchUpTerm brings a node to the highest term, and elects nobody.
func (t *try) catchUpTerm(id view.NodeID) {
	ahead := slices.MaxFunc(t.lab.View().Nodes, func(a, b *view.Node) int { return cmp.Compare(a.Term, b.Term) })
	switch behind, preVote := ahead.Term-t.lab.Node(id).Term, t.lab.Settings().PreVote; {
	case behind > 0 && isLeader(t.lab.Node(id)): // a leader cannot campaign
		t.command("crash %d", id)
		t.command("restart %d", id)
		if t.goesOn() && !isLeader(t.lab.Node(id)) {
			t.catchUpTerm(id)
		}
	case preVote && behind > 0: // it gets the term with a rejection, or as a candidate
		t.command("campaign %d", id)
		if behind > 1 {
			t.command("settle %s", listOf([]view.NodeID{id, ahead.ID}))
		}
		t.command("until node(%d).term >= %d within 0", t.numberOf(id), ahead.Term)
	case behind > maxCampaigns:
		t.command("campaign %d", ahead.ID)
		t.command("settle %d", ahead.ID)
		t.command("settle %d", id)
		t.command("drop all")
	default:
		for range behind {
			t.command("campaign %d", id)
		}
	}
}

// numberOf returns the number that a member has in conditions.
func (t *try) numberOf(id view.NodeID) int {
	for number, member := range t.lab.View().Numbers() {
		if member == id {
			return number
		}
	}
	return 0
}
