package story

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/summary"
)

// These sentences say how it goes on in a cluster that cannot commit entries.
const (
	nextElection say.Word = "The voter whose election timeout ends first asks for votes."
	noSuccessor  say.Word = "No node leads a later term."
	held         say.Word = "Its heartbeats still arrive, and each one resets an election timer."
)

// election tells about a cluster in which some voter reaches a quorum, but no leader is free to commit entries.
func (t *teller) election(s why.Standing) Line {
	if l := t.restart(); l.Text != nil && l.began == t.at {
		return l
	}
	candidate, leader := t.bestCandidate(), t.Node(t.Leader())
	var text *say.Text
	switch {
	case leader != nil && t.handsOver(leader) && candidate == nil:
		text = say.New("%v wants to hand its leadership over to %v, and refuses puts meanwhile.", leader.ID, leader.Transferee)
	case ticksummary.SplitVote(t.View) != nil:
		text = ticksummary.SplitVote(t.View)
	case candidate != nil:
		return Line{Text: t.votes(candidate), began: t.at, tellsRoleOf: candidate.ID}
	case leader == nil:
		text = t.nobodyLeads()
	case t.isUnheard(leader) && t.anyTimesOut():
		text = t.unheard(leader)
	case t.holdsOthersBack(leader):
		return Line{Text: t.hindered(s, held), Ended: !t.Timing.CheckQuorum, began: t.at}
	default:
		text = t.hindered(s, noSuccessor)
	}
	return ongoing(t.at, text)
}

// anyTimesOut reports whether the election timer of a voter runs towards a campaign.
func (t *teller) anyTimesOut() bool {
	return t.first(func(n *view.Node) bool { return why.TimesOut(t.View, n) }) != nil
}

// holdsOthersBack reports whether a leader is cut off from the answers of a quorum, while each voter gets its heartbeats.
func (t *teller) holdsOthersBack(leader *view.Node) bool {
	return why.Unanswered(t.View, leader).Lasting() && t.isHeard(leader) && !t.anyTimesOut()
}

// handsOver reports whether a leader transfers its leadership, and has no worse problem.
func (t *teller) handsOver(leader *view.Node) bool {
	return leader.Transferee != 0 && leader.StalledTicks == 0 && !why.Unanswered(t.View, leader).Exists()
}

// bestCandidate returns the candidate with most votes, nil if there is none.
func (t *teller) bestCandidate() (best *view.Node) {
	most := -1
	for _, id := range why.Candidates(t.View) {
		if votes := why.Votes(t.View, t.Node(id)); votes > most {
			best, most = t.Node(id), votes
		}
	}
	return best
}

// votes says how far a candidate has come. Like the candidate's box, it counts a vote when the answer has arrived.
func (t *teller) votes(candidate *view.Node) *say.Text {
	id := candidate.ID
	if candidate.Role == view.PreCandidate {
		return say.New("%v is a pre-candidate. It starts an election only if a majority would vote for it.", id)
	}
	began, answers := t.campaign(candidate)
	if began != nil && !candidate.Config.Joint() {
		voters, has := candidate.Config.Voters, 0
		for _, voter := range voters {
			if answers[voter] {
				has++
			}
		}
		count := say.New("%v has %d of the %d votes that it needs.", id, has, view.Quorum(len(voters)))
		unheard := t.first(func(n *view.Node) bool {
			_, answered := answers[n.ID]
			return !answered && n.Term == candidate.Term && n.Vote == id && slices.Contains(voters, n.ID)
		})
		if unheard != nil {
			return say.New("%v has voted for %v, but its answer has not arrived. %s", unheard.ID, id, count)
		}
		if has > 1 {
			return count
		}
	}
	if began != nil && candidate.Config.Majority(func(voter view.NodeID) bool { return voter == id }) {
		return say.New("%v is the only voter. Its own vote counts when it has saved it.", id)
	}
	if began != nil && began.Kind == view.KindTick {
		return say.New("%v has heard from no leader for too long, and waits for the votes of the others.", id)
	}
	return say.New("%v has started an election, and waits for the votes of the others.", id)
}

// campaign returns the step in which the election of a candidate began, nil if that is too long ago. answers says for each
// node whose answer has arrived whether it grants its vote. It also says whether raft has counted the candidate's own vote.
func (t *teller) campaign(candidate *view.Node) (began *view.Step, answers map[view.NodeID]bool) {
	answers = map[view.NodeID]bool{candidate.ID: candidate.Raft == view.Raft35}
	for at := t.at; at > max(t.at-lookBack, 0); at-- {
		s := t.step(at)
		if before := t.step(at - 1).View.Node(candidate.ID); before == nil || before.Term != candidate.Term {
			return s, answers
		}
		for _, e := range s.Events {
			if e.Node == candidate.ID && e.CountsOwnVote() {
				answers[candidate.ID] = true
			}
			m := e.Message()
			if m == nil || e.Kind != view.Delivered {
				continue
			}
			answersCandidate := m.Type == raftpb.MsgVoteResp && m.To == candidate.ID && m.Term == candidate.Term
			if answersCandidate {
				answers[m.From] = !m.Reject // raft keeps the first answer, which this loop sees last
			}
		}
	}
	return nil, nil
}

// isUnheard reports whether a leader reaches no majority, and its heartbeats get to no other node.
func (t *teller) isUnheard(leader *view.Node) bool {
	return why.Unanswered(t.View, leader).Exists() && t.all(func(n *view.Node) bool { return n == leader || t.Obstacle(leader.ID, n.ID).Lasting() })
}

// unheard tells about a leader whose heartbeats get to no other node.
func (t *teller) unheard(leader *view.Node) *say.Text {
	if o := t.blockedPut(); o != nil && o.Node == leader.ID {
		return say.New("%s waits: %v reaches no majority, so it cannot commit. The others get no heartbeat. %s", written(o), leader.ID, nextElection)
	}
	return say.New("%v reaches no majority, and the others get no heartbeat from it. %s", leader.ID, nextElection)
}

// hindered says why the leader cannot commit entries. then says how it goes on.
func (t *teller) hindered(s why.Standing, then any) *say.Text {
	leader := t.Node(t.Leader())
	if o := why.Unanswered(t.View, leader); o.Exists() {
		return say.New("%v leads, but cannot commit, because no majority answers it: %s. %s", leader.ID, o.Text(), then)
	}
	if text := ownRemoval(leader); text != nil {
		return text
	}
	return say.New("%v leads, but not as usual: %s. %s", leader.ID, s.Obstacle, then)
}

// anyHasWork reports whether a node with the usual loop has a change to apply. It may campaign after that.
func (t *teller) anyHasWork() bool {
	hasWork := func(n *view.Node) bool { return n.Up && n.DeniesCampaign() == view.DeniedByChange }
	return t.hasUsualLoops() && t.first(hasWork) != nil
}

// isAskedToGiveWay reports whether a candidate of a later term than a leader's has a request under way that can reach it.
func (t *teller) isAskedToGiveWay(leader *view.Node) bool {
	return slices.ContainsFunc(t.Nodes, func(n *view.Node) bool {
		if !n.Up || n.Role != view.Candidate || n.Term <= leader.Term || t.Obstacle(n.ID, leader.ID).Lasting() {
			return false
		}
		isRequest := func(m view.InFlight) bool { return m.From == n.ID && m.Type == raftpb.MsgVote }
		return n.ReadyWaiting || n.Ready != nil || slices.ContainsFunc(t.Messages, isRequest)
	})
}

// nobodyLeads tells about a cluster that waits for an election timeout.
func (t *teller) nobodyLeads() *say.Text {
	if n := t.stalled(); n != nil {
		return say.New("Nobody leads, and %s.", n.SayStall(n.StalledLane()))
	}
	if !t.anyTimesOut() && !t.anyHasWork() {
		return say.New("Nobody leads. The command :why leader shows who reaches whom, and whose log is new enough.")
	}
	if up := t.first(func(n *view.Node) bool { return n.Up }); up != nil {
		last := t.Node(up.Lead)
		hasFailed := last != nil && !last.Up && !last.Removed
		if hasFailed && t.all(func(n *view.Node) bool { return !n.Up || n.Lead == last.ID }) {
			return say.New("%v is down, and the others wait for its heartbeat. %s", last.ID, nextElection)
		}
	}
	return say.New("Nobody leads. %s", nextElection)
}

// noQuorum tells about a cluster in which no voter reaches a quorum.
func (t *teller) noQuorum() *say.Text {
	if t.all((*view.Node).Down) {
		return say.New("No node is up.")
	}
	if o := t.blockedPut(); o != nil {
		return say.New("%s waits: no voter reaches a majority.", written(o))
	}
	return say.New("No voter reaches a majority. An election needs one, and so does each commit.")
}

// isHeard reports whether another member gets and accepts the heartbeats of a leader.
func (t *teller) isHeard(leader *view.Node) bool {
	return slices.ContainsFunc(t.Nodes, func(n *view.Node) bool {
		return n != leader && leader.Config.Has(n.ID) && !t.Obstacle(leader.ID, n.ID).Exists()
	})
}

// blockedPut returns the last put if it is pending, and no leader has reached a majority with it. It returns nil otherwise.
// An earlier put can still be committed by the answers that are in flight.
func (t *teller) blockedPut() *summary.Operation {
	o := t.lastPut()
	if o == nil || o.FateAt(t.at) != summary.Pending || o.Asked < t.past.Since(t.at).Step {
		return nil
	}
	if isCommitted := o.Committed > 0 && o.Committed <= t.at; isCommitted || t.isWithMajority(o) {
		return nil
	}
	return o
}

// isWithMajority reports whether a majority of some leader's voters has a put in the log, or in a MsgApp in flight. It is
// also true if the leader has committed the put, because the voters can have changed since.
func (t *teller) isWithMajority(o *summary.Operation) bool {
	return slices.ContainsFunc(t.Leaders(), func(leader view.NodeID) bool {
		l := t.Node(leader)
		index := t.index(l, o)
		if index <= l.Commit {
			return index > 0
		}
		return l.Config.Majority(func(id view.NodeID) bool {
			bringsPut := func(f view.InFlight) bool {
				return f.To == id && f.Index < index && index <= f.Index+uint64(len(f.Entries))
			}
			return t.Node(id) != nil && t.index(t.Node(id), o) > 0 || slices.ContainsFunc(t.Messages, bringsPut)
		})
	})
}

// newLeader tells about the leader until its first entry is committed.
func (t *teller) newLeader() Line {
	_, began := t.last(moment.Elected, view.RoleChanged)
	lead := t.lead
	if began == 0 {
		return Line{}
	}
	if t.CommittedTerm(t.Committed.Index) < lead.Term {
		return Line{Text: t.firstEntry(), began: began, tellsRoleOf: lead.ID}
	}
	l := t.committedFirstEntry(began)
	if before := &t.step(t.at - 1).View; before.CommittedTerm(before.Committed.Index) < lead.Term {
		l.committed = t.Committed.Index
	}
	return l
}

// committedFirstEntry tells about a leader that was elected in the step `began`, and whose first entry is committed.
func (t *teller) committedFirstEntry(began int) Line {
	lead := t.lead
	if stale := t.staleLeader(); stale != nil {
		return ended(began, say.New("%v leads term %d, and its first entry is committed. %v does not know that, and still leads term %d.",
			lead.ID, lead.Term, stale.ID, stale.Term))
	}
	unaware := func(n *view.Node) bool { return n != lead && t.reached(n) && n.Log.Term(n.Commit) < lead.Term }
	switch ids := t.Where(unaware); {
	case len(ids) == 1:
		return ended(began, say.New("%v leads, and its first entry is committed. %v does not know that it is committed.", lead.ID, ids[0]))
	case len(ids) > 1:
		return ended(began, say.New("%v leads, and its first entry is committed. %s do not know that it is committed.", lead.ID, list(ids)))
	}
	return ended(began, say.New("%v leads, and its first entry is committed.", lead.ID))
}

// firstEntry tells about a leader whose first entry is not committed.
func (t *teller) firstEntry() *say.Text {
	if o := t.oldPutOnMajority(); o != nil {
		return say.New("A majority has %s, but %v must not commit it yet, because it comes from an older term. First an entry of its own term must be on a majority.",
			written(o), t.lead.ID)
	}
	if !t.hasFollower() {
		return say.New("%v has a majority of the votes, and leads. Its first entry is not committed yet.", t.lead.ID)
	}
	return say.New("%v has a majority of the votes, and leads. It has a no-op entry for the others.", t.lead.ID)
}

// staleLeader returns a leader of a lower term, nil for none.
func (t *teller) staleLeader() *view.Node {
	return t.first(func(n *view.Node) bool { return n.Up && n.Role == view.Leader && n.Term < t.lead.Term })
}
