package ringview

import (
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/paint"
)

// This file declares the fields that appear only while they decide what the leader does next. Those of a progress come
// and go with match, whose title names the leader.

var (
	firstField = &field{
		title: named("first"), needs: view.FactLog, rank: 6, rankInElection: 7, isMinor: true,
		applies: decidesIf((*picture).lacksNextEntry),
		measure: (*picture).measureIndex,
		format:  countOf(func(n *view.Node) (uint64, bool) { return n.Log.First(), isKnown(view.FactLog, n) }),
	}
	activeField = &field{
		title: named("RecentActive"), needs: view.FactProgress | view.FactTimers, rank: matchField.rank, rankInElection: matchField.rankInElection, isOfLeader: true,
		applies: decidesIf((*picture).isSilentBeforeCheck),
		measure: func(*picture) (int, int) { return len("false"), 0 },
		format:  ofFollowers((*picture).formatActive),
	}
	// windowField is inflightField outside a lesson.
	windowField = &field{
		title: inflightField.title, needs: view.FactProgress, rank: matchField.rank, rankInElection: matchField.rankInElection, isOfLeader: true,
		applies: decidesIf(func(_ *picture, _ *view.Node, pr view.Progress) bool {
			return pr.State == view.StateReplicate && pr.Paused
		}),
		measure: inflightField.measure, format: inflightField.format,
	}
)

// decidesIf returns field.applies for a value that matters while a condition holds for a follower. The text of a lesson is
// written for the usual columns.
func decidesIf(holds func(p *picture, lead *view.Node, pr view.Progress) bool) func(*picture) bool {
	return func(p *picture) bool {
		lead := p.progressOwner()
		if lead == nil || p.Lesson != nil || p.View().IsRecorded() {
			return false
		}
		return slices.ContainsFunc(lead.Progress, func(pr view.Progress) bool { return pr.ID != lead.ID && holds(p, lead, pr) })
	}
}

// lacksNextEntry reports whether the leader has compacted the entry that it would send next, or that the follower needs,
// and has not chosen a snapshot yet.
func (p *picture) lacksNextEntry(lead *view.Node, pr view.Progress) bool {
	n := p.View().Node(pr.ID)
	isBehind := n != nil && isKnown(view.FactLog, n) && n.Log.Last() < lead.Log.Compacted
	return pr.State != view.StateSnapshot && (isBehind || pr.Next <= lead.Log.Compacted)
}

// isSilentBeforeCheck reports whether the leader's next tick checks its quorum, and will not count a voter.
func (p *picture) isSilentBeforeCheck(lead *view.Node, pr view.Progress) bool {
	timing := p.View().Timing
	checksNext := timing.CheckQuorum && int(lead.ElectionElapsed)+1 >= timing.Election
	return checksNext && !pr.RecentActive && !pr.Learner
}

func (p *picture) formatActive(member *view.Node, _ int) paint.Piece {
	owner := p.findOwnerOf(member)
	if owner == nil {
		return paint.Piece{}
	}
	return paint.Plain(strconv.FormatBool(owner.ProgressOf(member.ID).RecentActive))
}
