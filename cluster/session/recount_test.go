package session

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/seeds"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// recount has the totals of a run without crashes and partitions. It reads only the sent messages.
type recount struct {
	nodes int
	// votes counts the votes for each candidate of each term.
	votes map[uint64]map[view.NodeID]int
	// terms has the last term in which each node has sent a message, and led the last one in which it has sent a MsgApp.
	terms, led map[view.NodeID]uint64
}

func (r recount) add(m *view.Message) {
	r.terms[m.From] = max(r.terms[m.From], m.Term)
	switch {
	case m.Type == raftpb.MsgVote:
		if r.votes[m.Term] == nil {
			r.votes[m.Term] = map[view.NodeID]int{}
		}
		r.votes[m.Term][m.From] = 1
	case m.Type == raftpb.MsgVoteResp && !m.Reject:
		r.votes[m.Term][m.To]++
	case m.Type == raftpb.MsgApp:
		r.led[m.From] = m.Term
	}
}

func (r recount) hasLeader() bool {
	for id, term := range r.led {
		ahead := 0
		for _, other := range r.terms {
			if other > term {
				ahead++
			}
		}
		if r.terms[id] == term && r.nodes-ahead > r.nodes/2 {
			return true
		}
	}
	return false
}

func (r recount) countSplits() (splits int) {
	for _, shares := range r.votes {
		sum, most := 0, 0
		for _, votes := range shares {
			sum, most = sum+votes, max(most, votes)
		}
		if sum > r.nodes/2 && most <= r.nodes/2 {
			splits++
		}
	}
	return splits
}

func TestTheTotalsAgreeWithTheMessages(t *testing.T) {
	t.Parallel()
	splits := 0
	for seed := range labtest.Size(3, 60) {
		r := recount{3 + seed%3, map[uint64]map[view.NodeID]int{}, map[view.NodeID]uint64{}, map[view.NodeID]uint64{}}
		s := scripted(t, fmt.Sprintf("cluster nodes=%d election=6 seed=%d; settle; link all delay=1..6 loss=%d%%; run 100; heal; run 40", r.nodes, seed, seed%4*10))
		leaderless := 0
		for at := 1; at <= s.At(); at++ {
			step := s.Lab().Step(at)
			if step.Tick > s.Lab().Step(at-1).Tick && !r.hasLeader() {
				leaderless++
			}
			for _, e := range step.Events {
				for _, m := range e.SentMessages() {
					r.add(m)
				}
			}
		}
		got := seeds.TotalsOf(s.Lab().Kept(), s.At())
		for f, want := range (seeds.Totals{seeds.Elections: len(r.votes), seeds.SplitVotes: r.countSplits(), seeds.Leaderless: leaderless}) {
			if got[f] != want {
				t.Errorf("seed %d: %s is %d, but the messages give %d", seed, f.Name(), got[f], want)
			}
		}
		splits += r.countSplits()
	}
	if splits == 0 {
		t.Error("no run has a split vote")
	}
}
