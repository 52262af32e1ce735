package whycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

const (
	// refusalTimeouts is the age, in election timeouts, up to which a refusal counts. A candidate asks again within two.
	refusalTimeouts = 3
	// maxRefusals leaves room for the faults that have led to them.
	maxRefusals = 2
)

// Refusals returns how voters have lately refused a candidate for a reason that can last: a lease, or a newer log. It has the
// newest refusal of each voter since the last election was won. The candidate 0 stands for any.
func (f Finder) Refusals(candidate view.NodeID) (all []Cause) {
	if f.v.IsRecorded() {
		return nil
	}
	oldest := f.v.Tick - refusalTimeouts*f.v.Timing.Election
	f.h.Last(f.at, func(step int, e *view.Event) bool {
		isKnown := func(c Cause) bool { return c.Fault.Node == e.Node }
		if (candidate == 0 || e.Peer == candidate) && !slices.ContainsFunc(all, isKnown) {
			all = known(append(all, f.refusal(step, e)))
		}
		isWin := e.Became(view.Leader)
		return isWin || len(all) == maxRefusals || f.h.Step(step).Tick < oldest
	})
	slices.Reverse(all)
	return all
}

// refusal returns the cause for an event in which a voter refuses a candidate, unless its reason has ended.
func (f Finder) refusal(step int, e *view.Event) Cause {
	r := e.Rejection()
	isRejection := e.Kind == view.Rejected && r.Type != raftpb.MsgApp
	if !isRejection && e.Kind != view.VoteIgnored {
		return Cause{}
	}
	voter, candidate, then := f.v.Node(e.Node), f.v.Node(e.Peer), f.h.Step(step).View.Node(e.Node)
	switch {
	case candidate == nil || !candidate.Up || !voter.Up:
	case e.Kind == view.VoteIgnored && voter.Lead == then.Lead:
		return Between(Lease, voter.ID, candidate.ID,
			say.New("%v ignored the request of %v for its vote in step %d, within the lease of leader %v", voter.ID, candidate.ID, step, then.Lead))
	case isRejection && r.Cause == view.HasNewerLog && voter.Log.NewerThan(candidate.Log):
		return Between(NewerLog, voter.ID, candidate.ID,
			say.New("%v refused to vote for %v in step %d, because its own log is newer", voter.ID, candidate.ID, step))
	}
	return Cause{}
}
