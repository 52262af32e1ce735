package nodefacts

import (
	"fmt"
	"testing"

	"raftviz/cluster/view"
)

func preVote(s scene) { s.v.Timing.PreVote = true }

func TestARequestForVotesHasTheNextTermAndTheLastEntry(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any {
		r := RequestOf(s.n2, *s.v.Timing)
		return fmt.Sprintf("%v of %v, term %d, %d/%d, asks %t", r.Type, r.From, r.Term, r.LogTerm, r.Index, AsksForVotes(s.n2))
	})
	want("MsgVote of n2, term 3, 1/3, asks false", logEnds(2, 3))
	want("MsgPreVote of n2, term 3, 2/4, asks false", preVote)
	want("MsgPreVote of n2, term 3, 2/4, asks true", role(2, view.PreCandidate))
	want("MsgVote of n2, term 2, 2/4, asks true", preVote, role(2, view.Candidate))
	want("MsgVote of n2, term 2, 2/4, asks false", down(2), role(2, view.Candidate))
}

func TestAVoterGrantsOutsideALeaseAndForANewLog(t *testing.T) {
	t.Parallel()
	asks := func(context string) func(any, ...change) {
		return asking(t, func(s scene) any {
			r, timing := RequestOf(s.n2, *s.v.Timing), *s.v.Timing
			r.Context = context
			return fmt.Sprint(LeaseLeft(timing, s.n3), InLease(s.n3, r, timing), WouldGrant(s.n3, r, timing))
		})
	}
	want := asks("")
	want("0 false true")
	want("0 false false", logEnds(2, 3))
	want("1 true false", checkQuorum, elapsed(3, 9))
	want("0 false true", checkQuorum, elapsed(3, 10))
	want("0 false true", checkQuorum, on(3, func(n *view.Node) { n.Lead = 0 }))
	want("10 false false", checkQuorum, term(3, 3)) // it has voted in that term
	asks(CampaignTransfer)("10 true true", checkQuorum)
}
