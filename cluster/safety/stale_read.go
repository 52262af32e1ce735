package safety

import (
	"slices"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// round begins when a read reaches a leader. Without a lease, the leader then sends heartbeats with the ID of the read as
// their context. A quorum of answers confirms this read, and all reads that the leader has got before it (read_only.go).
type round struct {
	leader view.NodeID
	term   uint64
	config *view.Config
	step   int
	// asksNobody is set if raft answers at once because there is only one voter. raft 3.7.0 also does that if the leader is
	// not this voter. isEarly is set if the leader has not committed an entry of its term.
	asksNobody, isEarly bool
	// successor is a leader of a later term that was elected before the client sent the read, nil for none.
	successor *leader
	// heard has the first step in which each follower got a heartbeat for the read in this term. Only the first round of a term
	// has them, because raft cannot tell the heartbeats of two rounds apart.
	heard []contact
	// answers has the first answer of each follower that reached the leader in this round.
	answers []contact
}

// contact is a message from or to a follower, and the step of its delivery.
type contact struct {
	follower      view.NodeID
	message, step int
}

func addContact(list []contact, c contact) []contact {
	if slices.ContainsFunc(list, func(known contact) bool { return known.follower == c.follower }) {
		return list
	}
	return append(list, c)
}

// readReached begins a round if the read has reached a leader.
func (o *operation) readReached(c *Checker, id view.NodeID) {
	n := c.now.Node(id)
	if n == nil || !leads(n) {
		return
	}
	r := round{leader: id, term: n.Term, config: n.Config, step: c.now.Step}
	hasOneVoter := len(n.Config.Voters) == 1 && !n.Config.Joint()
	r.asksNobody, r.isEarly = hasOneVoter && n.Raft != view.Raft35, n.Log.Term(n.Commit) < n.Term
	if later := c.leaders.above(n.Term); len(later) > 0 {
		if l := slices.MinFunc(later, func(a, b leader) int { return a.step - b.step }); l.step < o.request.Step {
			r.successor = &leader{node: l.node, term: l.term, step: l.step}
		}
	}
	o.rounds = append(o.rounds, r)
}

// delivered records a message that belongs to a read.
func (p *linearizability) delivered(c *Checker, m *view.Message) {
	o := p.readOf(m)
	if o == nil {
		return
	}
	inTerm := func(r round) bool { return r.term == m.Term }
	switch m.Type {
	case raftpb.MsgReadIndex:
		o.readReached(c, m.To)
	case raftpb.MsgHeartbeat:
		if i := slices.IndexFunc(o.rounds, inTerm); i >= 0 {
			o.rounds[i].heard = addContact(o.rounds[i].heard, contact{m.To, m.ID, c.now.Step})
		}
	case raftpb.MsgHeartbeatResp:
		if last := len(o.rounds) - 1; last >= 0 && inTerm(o.rounds[last]) {
			o.rounds[last].answers = addContact(o.rounds[last].answers, contact{m.From, m.ID, c.now.Step})
		}
	}
}

// readOf returns the read whose ID a message carries, nil for none.
func (p *linearizability) readOf(m *view.Message) *operation {
	context := m.Context
	if m.Type == raftpb.MsgReadIndex && len(m.Entries) > 0 {
		context = string(m.Entries[0].Data)
	}
	if context == "" {
		return nil
	}
	id, err := strconv.ParseUint(context, 10, 64)
	if err != nil {
		return nil
	}
	return valueAt(p.operations, id)
}

// causeOfStaleRead says why a leader has answered a read that misses the operation newer. It returns nil if the
// steps show no known cause.
func (p *linearizability) causeOfStaleRead(read, newer *operation) *say.Text {
	for _, r := range read.rounds {
		if r.asksNobody && r.isEarly && newer.term < r.term && r.step <= read.answered {
			return say.New("a read on the only voter, and a bug of raft 3.7.0 (stepLeader in raft.go). %v confirmed %v at once in step %d, "+
				"before it had committed an entry of its term %d. So its commit index was too low", r.leader, read.request, r.step, r.term)
		}
		isOnlyVoter := r.config.Majority(func(id view.NodeID) bool { return id == r.leader }) // it asks nobody in any case
		if r.successor == nil || newer.term <= r.term || r.step > read.answered || isOnlyVoter {
			continue
		}
		replaced := say.New("%v was elected leader of term %d in step %d, but %v still led term %d", r.successor.node, r.successor.term, r.successor.step, r.leader, r.term)
		if r.asksNobody {
			return say.New("a read on a leader that is not a voter, and a bug of raft 3.7.0 (stepLeader in raft.go). %s. "+
				"It confirmed %v without asking, because its configuration has only one voter", replaced, read.request)
		}
		if p.leaseReads {
			return say.New("a lease read (readonly=lease). %s, and confirmed %v without asking a quorum. "+
				"raft trusts the lease until the leader steps down, which can be after the next election, also with exact clocks", replaced, read.request)
		}
		if old := p.oldConfirmation(read, &r); old != nil {
			return say.New("a duplicated MsgReadIndex, and a bug of raft 3.5 and 3.6 (read_only.go). %s. It got %v a second time in step %d. "+
				"So it counted #%d, the answer of %v to an old heartbeat for that read, as a confirmation of %v", replaced, old.read, old.began, old.message, old.follower, read.request)
		}
	}
	return nil
}

// oldAnswer is an answer to a heartbeat of another read, which the leader has counted in a repeated round.
type oldAnswer struct {
	contact
	read *view.Request
	// began is the step in which the repeated round began.
	began int
}

// oldConfirmation returns an answer of the quorum that confirmed a read in round own, if the follower had got the
// heartbeat before the client sent the read. It returns nil if newer heartbeats have confirmed the read.
func (p *linearizability) oldConfirmation(read *operation, own *round) (found *oldAnswer) {
	for other := range valuesOf(p.operations) {
		for i, r := range other.rounds {
			if r.leader != own.leader || r.term != own.term || r.step < own.step {
				continue
			}
			quorum := r.quorumBy(read.answered)
			if quorum == nil {
				continue
			}
			first := slices.IndexFunc(other.rounds, func(earlier round) bool { return earlier.term == r.term })
			old := slices.IndexFunc(quorum, func(a contact) bool { return other.rounds[first].heardBefore(a.follower, read.request.Step) })
			if old < 0 || first == i {
				return nil
			}
			if found == nil || quorum[old].step < found.step {
				found = &oldAnswer{quorum[old], other.request, r.step}
			}
		}
	}
	return found
}

// quorumBy returns the first answers that form a quorum with the leader, nil if there were too few up to a step.
func (r *round) quorumBy(step int) []contact {
	for i, last := range r.answers {
		counted := r.answers[:i+1]
		agrees := func(id view.NodeID) bool {
			return id == r.leader || slices.ContainsFunc(counted, func(a contact) bool { return a.follower == id })
		}
		if last.step <= step && r.config.Majority(agrees) {
			return counted
		}
	}
	return nil
}

func (r *round) heardBefore(follower view.NodeID, step int) bool {
	return slices.ContainsFunc(r.heard, func(c contact) bool { return c.follower == follower && c.step < step })
}
