package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// maxFailuresTold limits the failed elections that an answer describes.
const maxFailuresTold = 2

// miss says why a candidate has not counted a vote. A set of them is their bitwise or.
type miss uint8

const (
	missRefused miss = 1 << iota
	missLost
	missLate
)

// course is the same for elections that have failed in the same way.
type course struct {
	request raftpb.MessageType
	down    bool
	misses  miss
}

// failedBefore returns the elections that began between the previous win and this election, and have failed. The newest
// one comes first.
func (q *election) failedBefore() (all []*election) {
	isWin := func(e view.Event) bool { return became(&e, e.Node, view.Leader) }
	for step := q.step - 1; step >= max(q.h.Oldest(), q.step-maxElectionSteps); step-- {
		if slices.ContainsFunc(q.h.Step(step).Events, isWin) {
			break
		}
		if n, cause := q.campaign(step); n != nil {
			earlier := &election{question: q.question, node: n, step: step, cause: cause}
			earlier.follow()
			if !earlier.runs() && earlier.role != view.Leader {
				all = append(all, earlier)
			}
		}
	}
	return all
}

// tellSlowLinks names links that were too slow for an earlier election or for the last leader, and are still as slow.
func (q *election) tellSlowLinks(failed []*election) {
	since := q.step
	isLate := func(f *election) bool { return f.course().misses&missLate != 0 }
	if i := slices.IndexFunc(failed, isLate); i >= 0 {
		since = failed[i].step
	} else if !q.runs() && !q.timedOutBesideLeader() {
		return
	}
	if slowLinks(whycause.At(q.h, since)).Text != nil {
		q.sayRanked(whycause.Root, slowLinks(q.finder()))
	}
}

func slowLinks(f whycause.Finder) whycause.Cause {
	_, slow := f.UnreliableLinks()
	return whycause.First(f.SlowVotes(), slow)
}

// timedOutBesideLeader reports whether a timeout began the election, although the last leader could reach the node.
func (q *election) timedOutBesideLeader() bool {
	lead := q.formerLeader()
	return q.cause == view.Ticked && lead != 0 && !q.h.Step(q.step).View.Obstacle(lead, q.node.ID).Exists()
}

// tellSplit says that the election was needed because the votes of the term before were split, if this is so.
func (q *election) tellSplit(failed []*election) {
	_, _, own := q.lastRound()
	for _, f := range failed[:min(len(failed), len(q.v.Nodes))] { // a term has at most one election of each node
		_, _, rd := f.lastRound()
		if rivals := f.splitAmong(rd); len(rivals) > 1 && rd.request.Term+1 == own.request.Term {
			q.Linef("no node won term %d, because its votes were split between %s", rd.request.Term, names(rivals, say.Word(" and ")))
			return
		}
	}
}

// tellFailures counts the results of failedBefore. It describes the newest election of each course.
func (q *election) tellFailures(failed []*election) {
	if len(failed) == 0 {
		return
	}
	var courses []course
	var examples []*election
	for _, f := range failed {
		if c := f.course(); !slices.Contains(courses, c) && len(examples) < maxFailuresTold {
			courses, examples = append(courses, c), append(examples, f)
		}
	}
	if len(failed) == len(examples) {
		q.Linef("%s:", q.countFailures(failed))
	} else {
		q.Linef("%s; for example:", q.countFailures(failed))
	}
	for _, f := range slices.Backward(examples) {
		f.tellFailure()
	}
}

// countFailures says how many elections and pre-votes have failed. failed is not empty.
func (q *election) countFailures(failed []*election) *say.Text {
	hasPreVote := slices.ContainsFunc(failed, (*election).isPreVote)
	hasElection := slices.ContainsFunc(failed, func(f *election) bool { return !f.isPreVote() })
	since := q.moment(failed[len(failed)-1].step)
	switch {
	case len(failed) == 1 && hasPreVote:
		return say.New("an earlier pre-vote has failed")
	case len(failed) == 1:
		return say.New("an earlier election has failed")
	case hasPreVote && hasElection:
		return say.New("%d earlier elections and pre-votes have failed since %s", len(failed), since)
	case hasPreVote:
		return say.New("%d earlier pre-votes have failed since %s", len(failed), since)
	}
	return say.New("%d earlier elections have failed since %s", len(failed), since)
}

func (q *election) course() course {
	_, candidate, rd := q.lastRound()
	c := course{request: rd.request.Type, down: q.down}
	for _, id := range nodefacts.AllVoters(candidate.Config) {
		if id != candidate.ID {
			c.misses |= rd.ballot(id).miss()
		}
	}
	return c
}

// miss is 0 for a vote that the candidate has counted.
func (b *ballot) miss() miss {
	switch {
	case b.decided && !b.granted:
		return missRefused
	case b.counted:
		return 0
	case b.lostAnswer != nil, !b.decided && b.lostRequest != nil:
		return missLost
	}
	return missLate
}

// tellFailure says how a failed election ended, and what each voter had done by then.
func (q *election) tellFailure() {
	began, candidate, rd := q.lastRound()
	if rd.request.Type == raftpb.MsgPreVote {
		q.Linef("%v asked for pre-votes in %s, to lead term %d; %s", candidate.ID, q.moment(began), rd.request.Term, q.sayEnd())
	} else {
		q.Linef("%v asked for votes in %s, to lead term %d; %s", candidate.ID, q.moment(began), rd.request.Term, q.sayEnd())
	}
	for _, id := range nodefacts.AllVoters(candidate.Config) {
		if vote := q.voteAtEnd(rd, id); vote != nil {
			q.Linef("  %v  %s", id, vote)
		}
	}
	if rivals := q.splitAmong(rd); len(rivals) > 1 {
		q.Linef("  the votes of term %d were split between %s", rd.request.Term, names(rivals, say.Word(" and ")))
	}
}

func (q *election) sayEnd() *say.Text {
	_, cause := q.campaign(q.end)
	switch m := q.h.Step(q.end).Message; {
	case q.down:
		return say.New("it went down in step %d", q.end)
	case q.repeated && cause == view.Ticked:
		return say.New("its election timeout ended in step %d", q.end)
	case q.repeated:
		return say.New("it was told to campaign again in step %d", q.end)
	case m != nil:
		return say.New("it became a follower in step %d, when it got a %v of term %d from %v", q.end, m.Type, m.Term, m.From)
	}
	return say.New("it became a follower in step %d", q.end)
}

// voteAtEnd says what had become of a voter's vote when the election ended. It is nil if the steps do not show this, and
// for the candidate's own vote if raft has counted it.
func (q *election) voteAtEnd(rd *round, id view.NodeID) *say.Text {
	v := &q.h.Step(q.end - 1).View
	b, outcome := rd.ballot(id), rd.outcome(id)
	if id == q.node.ID {
		if rd.ownCounted || q.node.Raft == view.Raft35 || recorded(v) {
			return nil
		}
		if rd.isPreVote() {
			return say.New("had not counted its own pre-vote yet")
		}
		return say.New("had not counted its own vote yet")
	}
	late := q.lateMessage(rd, id)
	switch {
	case b.counted:
		return outcome
	case late != nil && outcome != nil:
		return say.New("%s; %s", outcome, late)
	case late != nil:
		return late
	case b.miss() != missLate || b.diedWithAnswer() || recorded(v) || v.HasRemote():
		return outcome
	case b.decided:
		return say.New("%s, but had not sent its answer", outcome)
	}
	return say.New("had not received the request")
}

// lateMessage names the request to a voter or its answer, if it was in flight when the election ended. It is nil otherwise.
func (q *election) lateMessage(rd *round, id view.NodeID) *say.Text {
	v := &q.h.Step(q.end - 1).View
	i := slices.IndexFunc(v.Messages, func(m view.InFlight) bool {
		return m.To == id && rd.asks(m.Message) || m.From == id && rd.answers(m.Message)
	})
	if i < 0 {
		return nil
	}
	m := v.Messages[i]
	text := say.New("#%d %v->%v %v was still in flight", m.ID, m.From, m.To, m.Type)
	if to := v.Node(m.To); to != nil && to.StalledTicks > 0 {
		return say.New("%s, and %v was stalled", text, m.To)
	}
	if ticks := int(m.Due) - q.h.Step(q.end).Tick; m.Due != view.OnWire && ticks > 0 && !recorded(v) {
		return say.New("%s, and was due %d ticks later", text, ticks)
	}
	return text
}

// splitAmong returns the candidates of the round's term, if too few votes were left for each of them when the election ended.
func (q *election) splitAmong(rd *round) []view.NodeID {
	v, term := &q.h.Step(q.end-1).View, rd.request.Term
	wasRefused := q.course().misses&missRefused != 0
	_, win := q.h.Last(q.at, func(_ int, e *view.Event) bool { return became(e, e.Node, view.Leader) && e.Term == term })
	if rd.request.Type != raftpb.MsgVote || win != nil || !wasRefused || recorded(v) || v.HasRemote() {
		return nil
	}
	if q.hasGivenMajority(term) {
		return nil
	}
	rivals := v.Where(func(n *view.Node) bool { return n.Term == term && n.Vote == n.ID })
	for _, rival := range rivals {
		canSupport := func(id view.NodeID) bool {
			n := v.Node(id)
			if n != nil && n.Term == term && n.Vote != 0 {
				return n.Vote == rival
			}
			return !v.Exchange(rival, id).Lasting()
		}
		if q.node.Config.Majority(canSupport) {
			return nil
		}
	}
	return rivals
}

// hasGivenMajority reports whether a majority has voted for one candidate in a term, even if that node has never learned it.
func (q *election) hasGivenMajority(term uint64) bool {
	votes := map[view.NodeID]view.NodeID{}
	_, deciding := q.h.Last(q.at, func(_ int, e *view.Event) bool {
		if e.Kind != view.Voted || e.Term != term {
			return false
		}
		votes[e.Node], votes[e.Peer] = e.Peer, e.Peer
		return q.node.Config.Majority(func(id view.NodeID) bool { return votes[id] == e.Peer })
	})
	return deciding != nil
}
