package can

import (
	"cmp"
	"slices"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// needLeader returns the leader. If there is none, it holds an election first. It returns id if that fails.
func (t *try) needLeader(id view.NodeID) view.NodeID {
	if t.Lab.View().Leader() == 0 {
		t.campaign(id)
		t.settle()
	}
	return t.leaderOr(id)
}

// elect holds an election, and ends no fault. The winner has sent no entry yet.
func (t *try) elect(id view.NodeID) {
	t.campaign(id)
	t.command("until leader == %d within 0", t.numberOf(id))
}

// electAnew is elect, also for the present leader. Another node leads in between.
func (t *try) electAnew(id view.NodeID) {
	v := t.Lab.View()
	others := v.Where(func(n *view.Node) bool { return n.ID != id && !isOut(n) && !n.Learner })
	if v.Leader() == id && len(others) > 0 {
		t.campaign(oneOf(t, others))
		t.settle()
	}
	t.elect(id)
}

// electNamed elects a node that the condition wants as a leader, or else the given node.
func (t *try) electNamed(id view.NodeID) {
	for _, named := range t.shuffled(t.inquiry.clues.candidates) {
		if n := t.Lab.View().Node(named); n != nil && !engine.IsLeader(n) {
			id = named
		}
	}
	t.elect(id)
}

// depose cuts the leader off, often with new entries. Then it holds an election.
func (t *try) depose(id view.NodeID) {
	old := t.needLeader(id)
	if t.command("isolate %d", old); t.chance.OneIn(2) {
		t.putMany(old)
	}
	followers := t.Lab.View().Where(func(n *view.Node) bool { return n.Up && !engine.IsLeader(n) })
	for _, candidate := range slices.Concat([]view.NodeID{id}, t.inquiry.clues.nodes, t.shuffled(followers)) {
		if slices.Contains(followers, candidate) {
			t.elect(candidate)
			return
		}
	}
}

// rivals lets two or three nodes campaign at the same time. Often a partition shares the voters out among them.
func (t *try) rivals(view.NodeID) {
	v := t.Lab.View()
	var candidates []view.NodeID
	count := oneOf(t, []int{2, 2, 2, 3})
	for _, id := range slices.Concat(t.shuffled(t.inquiry.clues.candidates), t.shuffled(v.Where(engine.IsUp))) {
		if n := v.Node(id); len(candidates) < count && n != nil && !engine.IsLeader(n) {
			candidates = withNode(candidates, id)
		}
	}
	if candidates != nil && !t.chance.OneIn(3) {
		order := slices.Clone(candidates)
		for _, id := range t.shuffled(v.Where(engine.IsAny)) {
			order = withNode(order, id)
		}
		side := func(id view.NodeID) int { return slices.Index(order, id) % len(candidates) }
		t.separate(func(a, b view.NodeID) bool { return side(a) == side(b) })
	}
	for _, id := range candidates {
		t.timeOut(id)
	}
}

// voteAndReboot restarts the voters of a candidate, before they get the request of a rival.
func (t *try) voteAndReboot(id view.NodeID) {
	quorum := t.groupWith(id, view.Quorum(len(t.Lab.View().Nodes)))
	outside := t.Lab.View().Where(func(n *view.Node) bool { return !slices.Contains(quorum, n.ID) })
	t.partition(quorum)
	t.elect(id)
	t.partition([]view.NodeID{id})
	for _, voter := range quorum {
		if voter != id {
			t.reboot(voter)
		}
	}
	if len(outside) > 0 {
		t.timeOut(oneOf(t, outside))
	}
}

// electApart holds an election in a bare majority that is cut off from the leader. It returns the candidate, which mostly
// has the newest log there.
func (t *try) electApart() view.NodeID {
	quorum := t.quorumWith()
	if len(quorum) == 0 {
		return t.someNode()
	}
	t.partition(quorum)
	id, wantsNewest := oneOf(t, quorum), !t.chance.OneIn(5)
	for _, voter := range quorum {
		if t.wake(voter); wantsNewest && t.Lab.Node(voter).Log.NewerThan(t.Lab.Node(id).Log) {
			id = voter
		}
	}
	t.elect(id)
	return id
}

// shortTerm elects a leader, and cuts it off at once or after its first commit. A leader that has inherited uncommitted
// entries mostly gets the time to spread them.
func (t *try) shortTerm(view.NodeID) {
	id := t.electApart()
	n := t.Lab.Node(id)
	spreadPercent := 25
	if n.Log.Last() > n.Commit+1 {
		spreadPercent = 75
	}
	if t.chance.Below(100) < spreadPercent {
		t.untilCommit(id)
	}
	if t.cutOff(id); engine.IsLeader(n) && t.chance.OneIn(4) {
		t.putMany(id)
	}
	t.command("settle")
}

// changeLeaders is a try of short terms, which let the logs diverge most.
func (t *try) changeLeaders() {
	if leader := t.Lab.View().Leader(); leader != 0 && !t.chance.OneIn(3) {
		t.putVia(leader)
	}
	for left := t.chance.Between(3, 8); left > 0 && t.GoesOn(); left-- {
		t.shortTerm(0)
	}
	t.conclude()
}

// electByQuorum holds an election among a majority. The others hear nothing yet.
func (t *try) electByQuorum(id view.NodeID) {
	quorum := t.groupWith(id, view.Quorum(len(t.Lab.View().Nodes)))
	t.heal()
	for _, voter := range quorum {
		t.wake(voter)
	}
	t.campaign(id)
	t.command("settle %s", engine.ListOf(quorum))
}

// electAndCutOff holds an election. The entries of the winner then reach only a minority.
func (t *try) electAndCutOff(id view.NodeID) {
	t.repair()
	t.elect(id)
	size := t.chance.Between(1, max(1, len(t.Lab.View().Nodes)/2))
	t.partition(t.groupWith(id, size))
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
	t.applyCommitted(id)
	if t.Lab.View().Leader() == id {
		return
	}
	t.endLeases(id)
	t.catchUpTerm(id)
	t.timeOut(id)
}

// applyCommitted prepares a campaign. raft starts none before it has applied the committed changes of members.
func (t *try) applyCommitted(id view.NodeID) {
	if n := t.Lab.Node(id); n.Applied < n.Commit {
		t.command("settle %d", id)
	}
}

// timeOut starts one campaign of a node. If that command is forbidden, it ticks the node up to its timeout.
func (t *try) timeOut(id view.NodeID) {
	t.applyCommitted(id)
	if t.inquiry.admits(engine.Parsef("campaign %d", id), 0) {
		t.command("campaign %d", id)
		return
	}
	n := t.Lab.Node(id)
	t.command("tick %d %d", id, max(1, n.ElectionTimeout-n.ElectionElapsed))
}

// endLeases makes the nodes that a candidate reaches forget their leader. With CheckQuorum they would ignore the candidate.
func (t *try) endLeases(candidate view.NodeID) {
	for _, n := range t.Lab.View().Nodes {
		isReached := n.ID != candidate && !isOut(n) && !isBlocked(t.Lab.View().Links, candidate, n.ID)
		if t.Lab.Settings().CheckQuorum && isReached && n.Lead != 0 {
			t.command("crash %d", n.ID)
			t.command("restart %d", n.ID)
		}
	}
}

// maxCampaigns is the number of terms by which a node catches up in lost elections. For more, a message takes fewer lines.
const maxCampaigns = 5

// catchUpTerm brings a node to the highest term, and elects nobody.
func (t *try) catchUpTerm(id view.NodeID) {
	ahead := slices.MaxFunc(t.Lab.View().Nodes, func(a, b *view.Node) int { return cmp.Compare(a.Term, b.Term) })
	switch behind, preVote := ahead.Term-t.Lab.Node(id).Term, t.Lab.Settings().PreVote; {
	case behind > 0 && engine.IsLeader(t.Lab.Node(id)): // a leader cannot campaign
		t.stepDown(id)
		if t.GoesOn() && !engine.IsLeader(t.Lab.Node(id)) {
			t.catchUpTerm(id)
		}
	case preVote && behind > 0: // it gets the term with a rejection, or as a candidate
		t.command("campaign %d", id)
		if behind > 1 {
			t.command("settle %s", engine.ListOf([]view.NodeID{id, ahead.ID}))
		}
		t.command("until node(%d).term >= %d within 0", t.numberOf(id), ahead.Term)
	case behind > maxCampaigns:
		t.command("campaign %d", ahead.ID)
		t.command("settle %d", ahead.ID)
		t.command("settle %d", id)
		t.command("drop all")
	default:
		for range behind {
			t.timeOut(id)
		}
	}
}

// stepDown ends the lead of a stale leader: by the campaign of a node for which it will not vote, or else by a restart.
func (t *try) stepDown(id view.NodeID) {
	v, stale := t.Lab.View(), t.Lab.Node(id)
	losers := v.Where(func(n *view.Node) bool {
		canAsk := n.Up && !engine.IsLeader(n) && !isBlocked(v.Links, n.ID, id)
		return canAsk && n.Term == v.Term() && stale.Log.NewerThan(n.Log)
	})
	if len(losers) > 0 {
		t.timeOut(losers[0])
		t.command("settle %s", engine.ListOf([]view.NodeID{id, losers[0]}))
	}
	if engine.IsLeader(t.Lab.Node(id)) {
		t.command("crash %d", id)
		t.command("restart %d", id)
	}
}

// numberOf returns the number that a member has in conditions.
func (t *try) numberOf(id view.NodeID) int {
	for number, member := range t.Lab.View().Numbers() {
		if member == id {
			return number
		}
	}
	return 0
}
