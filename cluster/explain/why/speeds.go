package why

import (
	"slices"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file names the disks and the clocks that have hindered an election.

// tellSpeeds names the disks for which this election waits or the last failed one has waited, and the clocks that prolong a lease.
func (q *election) tellSpeeds(failed []*election) {
	if q.role != view.Leader && !q.runs() {
		q.tellLateDisks()
	} else if len(failed) > 0 {
		failed[0].tellLateDisks()
	}
	if !q.runs() {
		return
	}
	for _, id := range q.findSavingVoters(q.v) {
		q.sayRanked(whycause.Root, whycause.OfDisk(q.v.Node(id)))
	}
	_, _, rd := q.lastRound()
	for _, n := range q.v.Nodes {
		if n.ClockSkew < 0 && n.Lead != 0 && n.Role == view.Follower && rd.ballot(n.ID).ignored {
			q.sayRanked(whycause.Root, whycause.OfClock(n))
		}
	}
}

// tellLateDisks names the disks for which a failed election was waiting at its end.
func (q *election) tellLateDisks() {
	ids := q.findSavingVoters(&q.h.Step(q.end - 1).View)
	if len(ids) == 0 || q.down {
		return
	}
	text := say.New("the election of %v ended in step %d, while it waited for the slow disk of %s", q.node.ID, q.end, names(ids, say.Word(" and ")))
	if q.isPreVote() {
		text = say.New("the pre-vote of %v ended in step %d, while it waited for the slow disk of %s", q.node.ID, q.end, names(ids, say.Word(" and ")))
	}
	q.sayRanked(whycause.Root, whycause.Cause{Text: text})
}

// findSavingVoters returns the nodes that hold the election back in a view, because they wait for their disks: the candidate,
// and the voters that have got its request, and whose answer it lacks.
func (q *election) findSavingVoters(v *view.View) []view.NodeID {
	_, candidate, rd := q.lastRound()
	return slices.DeleteFunc(nodefacts.AllVoters(candidate.Config), func(id view.NodeID) bool {
		n, b := v.Node(id), rd.ballot(id)
		owesAnswer := b.decided && !b.ignored && !b.counted && b.lostAnswer == nil
		isAwaited := id == candidate.ID || owesAnswer
		return n == nil || n.DiskWaitTicks() == 0 || !isAwaited
	})
}

// addClusterTime completes a sentence about the ticks of the node's timer, if its clock or its disk has changed their length.
func (q *election) addClusterTime(text *say.Text, before *view.Node, ownTicks int) *say.Text {
	since := q.silenceBegan(before)
	ticks := q.h.Step(q.step).Tick - q.h.Step(max(since, q.h.Oldest())).Tick
	isForgotten := since <= q.h.Oldest() && q.h.Oldest() > 0
	if !before.HasOwnSpeed() || ticks == ownTicks || isForgotten {
		return text
	}
	return say.New("%s; with its clock and disk, that took %d ticks of the cluster", text, ticks)
}
