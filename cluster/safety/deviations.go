package safety

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// deviations are the newest decisions in which a node has broken a safety rule of the algorithm, oldest first.
type deviations []deviation

// maxDeviations limits the memory of a long run.
const maxDeviations = 1000

type deviation struct {
	event view.Event
	step  int
	// request is the message about which the node has decided, nil for none.
	request *view.Message
	// isInTally is set if the candidate has got the vote during its campaign.
	isInTally bool
	// counted is the first step in which the decision had an effect, 0 for none. A vote has one if the candidate wins with it.
	// A decision about entries has one if it changes a log or a commit index, or if a leader gets its acknowledgement.
	counted int
}

func (d deviation) text() *say.Text {
	return say.New("%v in step %d: %s", d.event.Rule(), d.step, d.event.Reason)
}

// concerns reports whether the decision was about the election or the entry of a violation.
func (d deviation) concerns(v *view.Violation) bool {
	e := &d.event
	if e.Term != 0 {
		return e.Term == v.Term
	}
	return e.Index <= v.Index && v.Index < e.Index+uint64(e.EntryCount())
}

// note adds the decisions of a step, and finds those that count from this step on. was is the cluster before the step.
func (all *deviations) note(was *view.View, s *view.Step) {
	var delivered *view.Message
	for _, e := range s.Events {
		if e.Kind == view.Delivered {
			delivered = e.Message()
		}
	}
	for _, e := range s.Events {
		if e.Kind == view.Deviated && e.Rule() != rule.FixedTimeout {
			*all = append(*all, deviation{event: e, step: s.View.Step, request: delivered})
		}
	}
	*all = (*all)[max(len(*all)-maxDeviations, 0):]
	before, after := was.Node(s.Node), s.View.Node(s.Node)
	if before == nil || after == nil {
		return
	}
	for i := range *all {
		d := &(*all)[i]
		d.isInTally = d.isInTally || d.isVoteIn(delivered, before)
		actsAtOnce := d.step == s.View.Step && d.changesNode(before, after)
		if d.counted == 0 && (actsAtOnce || d.elects(after) || d.isAcknowledgedIn(delivered, before)) {
			d.counted = s.View.Step
		}
	}
}

// changesNode reports whether the node that has decided has changed its log or its commit index, or has won without a quorum.
func (d *deviation) changesNode(before, after *view.Node) bool {
	if d.event.Rule() == rule.MinorityElect {
		return leads(after)
	}
	changesLog := after.Log.DiffersAt(before.Log) <= max(before.Log.Last(), after.Log.Last())
	return changesLog || after.Commit != before.Commit
}

// isAcceptedIn reports whether m is the node's positive answer to a request of a type. m can be nil.
func (d *deviation) isAcceptedIn(m *view.Message, request, answer raftpb.MessageType) bool {
	if m == nil || d.request == nil || d.request.Type != request {
		return false
	}
	return m.Type == answer && !m.Reject && m.From == d.event.Node && m.To == d.request.From
}

// isVoteIn reports whether m brings the vote to a node that still campaigns. A pre-vote elects nobody.
func (d *deviation) isVoteIn(m *view.Message, to *view.Node) bool {
	campaigns := to.Role == view.Candidate && to.Term == d.event.Term
	return campaigns && d.isAcceptedIn(m, raftpb.MsgVote, raftpb.MsgVoteResp) && m.Term == to.Term
}

// elects reports whether n has won with the vote.
func (d *deviation) elects(n *view.Node) bool {
	return d.isInTally && n.ID == d.event.Peer && n.Term == d.event.Term && leads(n)
}

// isAcknowledgedIn reports whether m tells the leader that the node has the entries of the request.
func (d *deviation) isAcknowledgedIn(m *view.Message, to *view.Node) bool {
	if !d.isAcceptedIn(m, raftpb.MsgApp, raftpb.MsgAppResp) {
		return false
	}
	return leads(to) && m.Term == to.Term && m.Index == d.request.Index+uint64(len(d.request.Entries))
}

// causeOf names the newest deviation that has counted and concerns a violation, or else a suspect.
func (all deviations) causeOf(v *view.Violation) *say.Text {
	for _, d := range slices.Backward(all) {
		if d.counted != 0 && d.concerns(v) {
			return d.text()
		}
	}
	return all.suspect(v.Steps[1])
}

// suspect names the newest deviation that has counted up to a step, nil for none.
func (all deviations) suspect(step int) *say.Text {
	for _, d := range slices.Backward(all) {
		if d.counted != 0 && d.counted <= step {
			return say.New("possibly %s", d.text())
		}
	}
	return nil
}
