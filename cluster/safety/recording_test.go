package safety

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// recorded makes n a node of a recording, and returns it.
func recorded(n *view.Node) *view.Node {
	n.Unknown = view.FactProgress
	return n
}

func TestLeadersOfARecording(t *testing.T) {
	committed := left(recorded(committing(follower(1, 2, logOf("2 x=1")), 1)))
	cases{
		"a leader with the committed entry": {frames: []frame{committed, left(recorded(leading(2, 3, logOf("2 x=1"))))}},
		"a leader without it": {
			frames: []frame{committed, left(recorded(leading(2, 3, logOf())))},
			want:   []string{"leader-completeness is violated: n2 leads term 3 without 2/1 put x=1, which n1 has committed (steps 0 and 1)"},
		},
		"an election that is merged after the commits of its term": {
			frames: []frame{committed, left(recorded(leading(2, 2, logOf())))},
		},
		"such an election without the entry of a lower term": {
			frames: []frame{
				left(recorded(committing(follower(1, 3, logOf("2 x=1", "3 x=2")), 2))),
				left(recorded(leading(2, 3, logOf()))),
			},
			want: []string{"leader-completeness is violated: n2 leads term 3 without 2/1 put x=1, which n1 has committed (steps 0 and 1)"},
		},
		"two leaders of a term": {
			frames: []frame{left(recorded(leading(1, 2, logOf()))), left(recorded(leading(2, 2, logOf())))},
			want:   []string{"election-safety is violated: n1 and n2 were both elected leader of term 2 (steps 0 and 1)"},
		},
	}.run(t)
}

func TestVotesOfARecording(t *testing.T) {
	inLog, inProgram := recorded(follower(1, 2, logOf())), follower(1, 2, logOf())
	inProgram.Unknown = view.FactStages
	votes := func(n *view.Node, candidate view.NodeID) frame {
		return frame{[]*view.Node{n}, []view.Event{{Kind: view.Voted, Node: 1, Term: 2, Peer: candidate}}}
	}
	sends := func(kind raftpb.MessageType, to view.NodeID) frame {
		rd := &view.Ready{Messages: []*view.Message{{Type: kind, From: 1, To: to, Term: 2}}}
		return frame{[]*view.Node{inProgram}, []view.Event{view.Event{Kind: view.Sent, Node: 1}.About(rd)}}
	}
	cases{
		"the same vote twice":           {frames: []frame{votes(inLog, 2), votes(inLog, 2)}},
		"an own vote that was not sent": {frames: []frame{votes(inLog, 1), votes(inLog, 2)}},
		"a program's votes, not sent":   {frames: []frame{votes(inProgram, 2), votes(inProgram, 3)}},
		"two votes in a log": {
			frames: []frame{votes(inLog, 2), votes(inLog, 3)},
			want:   []string{"single-vote is violated: n1 voted for n2 and for n3 in term 2 (steps 0 and 1)"},
		},
		"a program gives its vote, and then asks for votes": {
			frames: []frame{sends(raftpb.MsgVoteResp, 3), sends(raftpb.MsgVote, 2)},
			want:   []string{"single-vote is violated: n1 voted for n3 and for n1 in term 2 (steps 0 and 1)"},
		},
		"a program asks for votes, and then gives its own": {
			frames: []frame{sends(raftpb.MsgVote, 2), sends(raftpb.MsgVoteResp, 3)},
			want:   []string{"single-vote is violated: n1 voted for n1 and for n3 in term 2 (steps 0 and 1)"},
		},
	}.run(t)
}
