package ticksummary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file tells why a leader has passed its quorum check.

// explainCheck finds out why the voters have counted as active, if the node has had a quorum check. raft sets
// RecentActive for an answer, and also when it adds a member: see initProgress in package confchange.
func (r *Row) explainCheck(kept *history.Kept) {
	l := r.Ticked
	if !r.RanOut || !leads(l) || !kept.Step(r.tickedAt).Timing.CheckQuorum {
		return
	}
	for _, p := range l.Progress {
		if p.ID == l.ID || !p.RecentActive || !l.Config.IsVoter(p.ID) {
			continue
		}
		for at := r.tickedAt - 1; at >= max(kept.Oldest(), r.tickedAt-maxSteps); at-- {
			step := kept.Step(at)
			if step.View.Node(l.ID).ProgressOf(p.ID).ID == 0 {
				r.added = append(r.added, p.ID)
				break
			}
			if deliversAnswer(step, p.ID, l) {
				r.answered = append(r.answered, p.ID)
				break
			}
		}
	}
}

// deliversAnswer reports whether a step gives a leader a message that marks a member as active.
func deliversAnswer(step *view.Step, from view.NodeID, l *view.Node) bool {
	m := step.Message
	isAnswer := step.Kind == view.KindDeliver && (m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgHeartbeatResp)
	return isAnswer && m.From == from && m.To == l.ID && m.Term == l.Term
}

// passedCheck tells who has let a leader pass CheckQuorum. Their answers can be older than a fault.
func (s *Summary) passedCheck() *say.Text {
	for _, r := range s.Rows {
		id := r.Now.ID
		hasAnswered := func(voter view.NodeID) bool { return voter == id || slices.Contains(r.answered, voter) }
		switch {
		case !leads(r.Now) || r.way != nil:
		case r.added != nil && !r.Ticked.Config.Majority(hasAnswered):
			return say.New("%v has passed its quorum check without an answer of %s: raft counts a member that it has just added as active.", id, list(r.added))
		case r.answered != nil:
			return say.New("%v has passed its quorum check: %s had answered in time.", id, list(r.answered))
		}
	}
	return nil
}
