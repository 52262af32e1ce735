package ticksummary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the news about elections. Each function returns nil if it has none.

func (r *Row) hasWon() bool { return r.became(view.Leader) && leads(r.Now) }

func (s *Summary) hasElected() bool { return s.where((*Row).hasWon) != nil }

// HasWholeElection reports whether a node has both begun and won an election.
func (s *Summary) HasWholeElection() bool {
	return s.where(func(r *Row) bool { return r.became(view.Candidate) && r.hasWon() }) != nil
}

func (s *Summary) won(r *Row) *say.Text {
	if !r.hasWon() {
		return nil
	}
	return s.afterTimeout(r, say.New("%v has won the election, and leads term %d.", r.Now.ID, r.Now.Term))
}

// ledBriefly tells of a node that has won an election, and no longer leads.
func (s *Summary) ledBriefly(r *Row) *say.Text {
	if r.wonTerm == 0 || leads(r.Now) {
		return nil
	}
	return s.afterTimeout(r, say.New("%v has won the election for term %d.", r.Now.ID, r.wonTerm))
}

// afterTimeout puts the cause of a campaign before a text, if that was the node's timer or a transfer.
func (s *Summary) afterTimeout(r *Row, text *say.Text) *say.Text {
	switch n := r.Ticked; {
	case r.handedOverBy != 0:
		return say.New("A MsgTimeoutNow of %v has made %v campaign. %s", r.handedOverBy, r.Now.ID, text)
	case !r.timedOut():
		return text
	case slices.Contains(s.rivals(), n.ID):
		return s.afterRivals(text)
	case isNextHeartbeatLate(s.After, n):
		return say.New("The election timer of %v ran out, while a heartbeat of %v is still in flight. %s", n.ID, n.Lead, text)
	case r.wasCutOff() && s.ignoredInLease(r) == nil:
		return say.New("The timer of %v ran out: a partition cut it off from %v for %d of its %d ticks. %s", n.ID, n.Lead, r.cutTicks, n.ElectionElapsed+1, text)
	case n.Lead != 0 && s.ignoredInLease(r) == nil: // the caption needs the room for the lease
		return say.New("The timer of %v ran out: it counted %d ticks without a heartbeat of %v. %s", n.ID, n.ElectionElapsed+1, n.Lead, text)
	default:
		return say.New("The election timer of %v ran out. %s", n.ID, text)
	}
}

// isNewCandidate reports whether the node has begun an election for its present term, and has not won it.
func (r *Row) isNewCandidate() bool {
	return r.became(view.Candidate) && r.Now.Up && r.Now.Vote == r.Now.ID && !r.became(view.Leader)
}

// rivals returns the nodes whose timers have started elections for the highest term, nil unless they are several.
func (s *Summary) rivals() []view.NodeID {
	ids := s.where(func(r *Row) bool {
		return r.timedOut() && r.became(view.Candidate) && r.Now.Vote == r.Now.ID && r.Now.Term == s.After.Term()
	})
	if len(ids) < 2 {
		return nil
	}
	return ids
}

// afterRivals puts the timeouts of the rivals before a text, if there are any.
func (s *Summary) afterRivals(text *say.Text) *say.Text {
	if s.rivals() == nil {
		return text
	}
	return say.New("The election timers of %s ran out. %s", list(s.rivals()), text)
}

func (s *Summary) campaigned(r *Row) *say.Text {
	switch n := r.Now; {
	case slices.Contains(s.rivals(), n.ID):
		if !s.hasElected() && s.newSplitVote() == nil { // these name the rivals
			return s.afterRivals(say.New("Each has started an election for term %d.", n.Term))
		}
	case r.isNewCandidate():
		return s.afterTimeout(r, say.New("%v has started an election for term %d.", n.ID, n.Term))
	case r.became(view.PreCandidate) && n.Role == view.PreCandidate && s.failedPreVote(r) == nil:
		return s.afterTimeout(r, say.New("%v has started a pre-vote.", n.ID))
	}
	return nil
}

func refusedCampaign(r *Row) *say.Text {
	isOverdue := func(n *view.Node) bool { return n.Up && !leads(n) && n.ElectionElapsed >= n.ElectionTimeout }
	switch n := r.Now; {
	case r.Refusal != nil && r.timedOut():
		return say.New("The election timer of %v ran out, but raft refused %s.", n.ID, r.Refusal.Reason)
	case r.Ticks == 0 || !isOverdue(n) || isOverdue(r.Was):
	case !n.Config.IsVoter(n.ID):
		return say.New("The election timer of %v ran out, but it is no voter in its configuration, so it does not campaign.", n.ID)
	case n.AwaitsSnapshot():
		return say.New("The election timer of %v ran out, but it must apply a snapshot before it campaigns.", n.ID)
	}
	return nil
}

// failedPreVote tells of a pre-vote whose last message has ended, and that has not made the node a candidate.
func (s *Summary) failedPreVote(r *Row) *say.Text {
	n := r.Now
	isRefused := r.isEndedBy(view.PreCandidate, raftpb.MsgPreVoteResp)
	isUnanswered := n.Role == view.PreCandidate && s.hasWave(n.ID, raftpb.MsgPreVote, raftpb.MsgPreVoteResp) && !why.IsPolling(s.After, n.ID)
	if !isRefused && !isUnanswered || !n.Up || n.Term != r.Was.Term {
		return nil
	}
	return say.New("The pre-vote of %v has failed: it got no majority, and stays in term %d.", n.ID, n.Term)
}

// endedPreVote tells of a pre-candidate that has heard from a leader: see stepCandidate in raft.go.
func endedPreVote(r *Row) *say.Text {
	if !r.isEndedBy(view.PreCandidate, raftpb.MsgHeartbeat, raftpb.MsgApp, raftpb.MsgSnap) {
		return nil
	}
	return say.New("A %v of the leader %v has ended the pre-vote of %v.", r.endedBy.Type, r.endedBy.From, r.Now.ID)
}

// ignoredInLease tells who has not answered a request for votes or pre-votes because of CheckQuorum.
func (s *Summary) ignoredInLease(r *Row) *say.Text {
	voters := s.where(func(o *Row) bool { return o.ignoredVote != nil && o.ignoredVote.Peer == r.Now.ID })
	if voters == nil {
		return nil
	}
	return say.New("%s ignored the request of %v within a leader's lease.", list(voters), r.Now.ID)
}

// voted tells who has voted for a candidate.
func (s *Summary) voted(r *Row) *say.Text {
	n := r.Now
	voters := s.where(func(o *Row) bool {
		return o.hasNewVote() && o.Now.Vote == n.ID && o.Now.Term == n.Term && o.Now.ID != n.ID
	})
	if voters == nil {
		return nil
	}
	return say.New("%s voted for %v.", list(voters), n.ID)
}

func (r *Row) hasNewVote() bool {
	was, n := r.Was, r.Now
	isNew := n.Term > was.Term || n.Term == was.Term && n.Vote != was.Vote // a restart can bring back an older vote
	return n.Up && !was.HidesTerm() && n.Vote != 0 && isNew
}

// refusedVotes tells whose refusals have reached a candidate, unless a split vote explains them.
func (s *Summary) refusedVotes(r *Row) *say.Text {
	i := slices.IndexFunc(s.Waves, func(w Wave) bool {
		return w.Hub == r.Now.ID && w.Fate == Delivered && w.First.Type == raftpb.MsgVoteResp && w.First.Reject
	})
	if i < 0 || SplitVote(s.After) != nil {
		return nil
	}
	return say.New("%s refused to vote for %v.", list(s.Waves[i].Peers), r.Now.ID)
}

// isOutvoted reports whether refusals have made a candidate a follower of nobody.
func (r *Row) isOutvoted() bool {
	n := r.Now
	followsNobody := n.Role == view.Follower && n.Lead == 0
	return r.isEndedBy(view.Candidate, raftpb.MsgVoteResp) && !r.wentDown && followsNobody && n.Vote == n.ID
}

func (s *Summary) newSplitVote() *say.Text {
	wasSplit := s.Before.Term() == s.After.Term() && SplitVote(s.Before) != nil
	if wasSplit || SplitVote(s.After) == nil {
		return nil
	}
	return s.afterRivals(SplitVote(s.After))
}

// SplitVote returns the sentence about a split vote, or nil if why.SplitRivals finds none.
func SplitVote(v *view.View) *say.Text {
	rivals := why.SplitRivals(v)
	if rivals == nil {
		return nil
	}
	return say.New("Split vote: %s voted for themselves in term %d, and none has a majority.", list(rivals), v.Term())
}
