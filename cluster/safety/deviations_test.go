package safety

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// delivery is a step that gives a message to a node, which changes from was to now.
type delivery struct {
	message  view.Message
	was, now *view.Node
	// deviation is the zero Event if the node keeps the rules.
	deviation view.Event
}

func hasSuspect(deliveries []delivery) bool {
	var all deviations
	for i, d := range deliveries {
		s := &view.Step{View: view.View{Step: i + 1, Nodes: []*view.Node{d.now}}, Node: d.now.ID}
		s.Events = []view.Event{view.Event{Kind: view.Delivered}.About(&d.message), d.deviation}
		all.note(&view.View{Nodes: []*view.Node{d.was}}, s)
	}
	return all.suspect(len(deliveries)) != nil
}

func TestOnlyADeviationThatCountsIsACause(t *testing.T) {
	log, longer := view.NewLog(1, 1), view.NewLog(1, 1).AppendAll([]raftpb.Entry{{Term: 2, Index: 2}})
	n2, n1, candidate := follower(2, 2, log), leading(1, 2, log), follower(1, 2, log)
	candidate.Role = view.Candidate
	decides := func(r rule.Rule, request raftpb.MessageType, now *view.Node) delivery {
		e := view.Event{Kind: view.Deviated, Node: 2, Peer: 1, Term: 2}.About(r)
		return delivery{view.Message{Type: request, From: 1, To: 2, Term: 2, Index: 1}, n2, now, e}
	}
	answers := func(answer raftpb.MessageType, from view.NodeID, was, now *view.Node) delivery {
		return delivery{message: view.Message{Type: answer, From: from, To: 1, Term: 2, Index: 1}, was: was, now: now}
	}
	vote, accepts := decides(rule.VoteTwice, raftpb.MsgVote, n2), decides(rule.NoConsistencyCheck, raftpb.MsgApp, n2)
	rejection := answers(raftpb.MsgAppResp, 2, n1, n1)
	rejection.message.Reject = true
	for name, tt := range map[string]struct {
		steps  []delivery
		counts bool
	}{
		"the deciding vote":     {[]delivery{vote, answers(raftpb.MsgVoteResp, 2, candidate, n1)}, true},
		"an early vote":         {[]delivery{vote, answers(raftpb.MsgVoteResp, 2, candidate, candidate), answers(raftpb.MsgVoteResp, 3, candidate, n1)}, true},
		"a lost vote":           {[]delivery{vote, answers(raftpb.MsgVoteResp, 3, candidate, n1)}, false},
		"a late vote":           {[]delivery{vote, answers(raftpb.MsgVoteResp, 2, n1, n1)}, false},
		"a vote for a loser":    {[]delivery{vote, answers(raftpb.MsgVoteResp, 2, candidate, candidate)}, false},
		"a pre-vote":            {[]delivery{decides(rule.VoteTwice, raftpb.MsgPreVote, n2), answers(raftpb.MsgVoteResp, 2, candidate, n1)}, false},
		"a minority's pre-vote": {[]delivery{decides(rule.MinorityElect, raftpb.MsgPreVoteResp, n2)}, false},
		"a minority's leader":   {[]delivery{decides(rule.MinorityElect, raftpb.MsgVoteResp, leading(2, 2, longer))}, true},
		"an unchanged log":      {[]delivery{accepts}, false},
		"a longer log":          {[]delivery{decides(rule.AcceptOldTerm, raftpb.MsgApp, follower(2, 2, longer))}, true},
		"a commit":              {[]delivery{decides(rule.AcceptOldTerm, raftpb.MsgApp, committing(follower(2, 2, log), 1))}, true},
		"an acknowledgement":    {[]delivery{accepts, answers(raftpb.MsgAppResp, 2, n1, n1)}, true},
		"a rejection":           {[]delivery{accepts, rejection}, false},
		"a deposed leader":      {[]delivery{accepts, answers(raftpb.MsgAppResp, 2, candidate, candidate)}, false},
	} {
		if got := hasSuspect(tt.steps); got != tt.counts {
			t.Errorf("%s counts: %v, want %v", name, got, tt.counts)
		}
	}
}
