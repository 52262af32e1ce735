package truth

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// raft's counters and flags are no history: a timer stands still in a stall, and a new member is RecentActive. The scans
// of this file find what has really happened, from the recorded ticks and messages.

func isTickOf(step *view.Step, id view.NodeID) bool {
	return hasEvent(step, func(e *view.Event) bool { return e.Kind == view.Ticked && e.Node == id })
}

func isStalledTickOf(step *view.Step, id view.NodeID) bool {
	return hasEvent(step, func(e *view.Event) bool { return e.Kind == view.Ticked && e.Node == id && e.IsTickOf(view.StallTimer) })
}

// ticksBetween counts the ticks of a node after one step, up to another one. stalled is the part that its raft has missed.
func (m *moment) ticksBetween(id view.NodeID, after, last int) (all, stalled int) {
	for at := after + 1; at <= last; at++ {
		if isTickOf(m.step(at), id) {
			all++
		}
		if isStalledTickOf(m.step(at), id) {
			stalled++
		}
	}
	return all, stalled
}

// lastStepUpTo returns the number of the last matching step up to a step, 0 for none.
func (m *moment) lastStepUpTo(last int, matches func(*view.Step) bool) int {
	for last > 0 && !matches(m.step(last)) {
		last--
	}
	return last
}

// lastAccepted returns the last step up to `last` that has given a node a matching message of its present term, 0 for none.
func (m *moment) lastAccepted(id view.NodeID, last int, matches func(*view.Message) bool) int {
	return m.lastStepUpTo(last, func(step *view.Step) bool {
		msg := step.Message
		return step.Kind == view.KindDeliver && msg.To == id && matches(msg) && msg.Term == step.View.Node(id).Term
	})
}

// quorumPeriod returns the step from which a leader has collected answers for the quorum check in a later step: its
// election, or its previous check.
func (m *moment) quorumPeriod(id view.NodeID, check int) int {
	return m.lastStepUpTo(check-1, func(step *view.Step) bool {
		hasChecked := isTickOf(step, id) && !isStalledTickOf(step, id) && step.View.Node(id).ElectionElapsed == 0
		return hasChecked || step.Node == id && hasEvent(step, isElected)
	})
}

func isAnswerToLeader(m *view.Message) bool {
	return m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgHeartbeatResp
}

// hasAnswered reports whether an answer of a member has reached a leader in the period of the quorum check in a step.
func (m *moment) hasAnswered(id, leader view.NodeID, check int) bool {
	at := m.lastAccepted(leader, check, func(msg *view.Message) bool { return msg.From == id && isAnswerToLeader(msg) })
	return at > m.quorumPeriod(leader, check) && progressOf(m.step(at).View.Node(leader), id) != nil
}

// isPromotable is raft.promotable.
func isPromotable(n *view.Node) bool { return isVoter(n) && !n.Backlog.Snapshot }

// endOfCampaign returns the last step in which a node has stopped being a candidate or a pre-candidate.
func (m *moment) endOfCampaign(id view.NodeID) *view.Step {
	return m.step(m.lastStepUpTo(m.at, func(step *view.Step) bool {
		return isCandidate(m.step(step.Step-1).View.Node(id)) && !isCandidate(step.View.Node(id))
	}))
}
