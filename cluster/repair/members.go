package repair

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Check sets a.Refused if etcd refuses a change of the members (mayAddMember, mayRemoveMember and mayPromoteMember in
// etcdserver/server.go). etcd counts a connection only after 5 s. The plan waits for this, so the lab need not.
func (r *Rehearsal) Check(a *Action) {
	a.Refused = invalid(a)
	if a.Refused == nil && !r.NoStrictCheck {
		a.Refused, a.Doubt = r.strictCheck(a)
	}
}

func (a *Action) adds() bool { return a.Kind == Add || a.Kind == AddLearner }

// readyPercent is the part of the leader's log that a learner needs for its promotion (isLearnerReady).
const readyPercent = 90

// invalid says why etcd refuses a change even without its strict check, nil if it does not.
func invalid(a *Action) *say.Text {
	via, id := a.Before.Node(a.Via), a.Member
	inSync := 100*via.ProgressOf(id).Match >= readyPercent*via.Log.Last()
	switch {
	case a.adds() && via.Config.Has(id):
		return say.New("%v is a member already", id)
	case !a.adds() && !via.Config.Has(id):
		return say.New("%v is not a member", id)
	case a.Kind == AddLearner && len(via.Config.Learners) > 0:
		return say.New("etcd allows only one learner by default (too many learner members in cluster)")
	case a.Kind == Promote && !inSync:
		return say.New("etcd promotes only a learner that is in sync with the leader")
	}
	return nil
}

// strictCheck says why etcd fears for the quorum after a change, or why only some releases do. Both can be nil.
func (r *Rehearsal) strictCheck(a *Action) (refused, doubt *say.Text) {
	config, id := a.Before.Node(a.Via).Config, a.Member
	if a.Kind == Remove && slices.Contains(config.Learners, id) || a.adds() && len(config.Voters) == 1 {
		return nil, nil
	}
	connected := func(id view.NodeID) bool { return Connected(a.Before, a.Via, id) }
	others := slices.DeleteFunc(slices.Clone(config.Voters), func(v view.NodeID) bool { return v == id })
	started, active, after := count(others, r.started), count(others, connected), len(others)+1
	switch a.Kind {
	case Remove:
		after--
	case Promote:
		started++
	}
	switch quorum := view.Quorum(after); {
	case a.Kind != AddLearner && started < quorum:
		return say.New("etcd answers \"not enough started members\": %d voters have ever started, and the change needs %d", started, quorum), nil
	case a.Kind == Promote, a.Kind == Remove && !connected(id):
	case active < quorum:
		return say.New("etcd answers \"unhealthy cluster\": the change needs %d connected voters besides %v, and has %d", quorum, id, active), nil
	case a.adds() && active < len(config.Voters):
		return nil, say.New("older patch releases of etcd refuse to add %v while any voter is down", id)
	}
	return nil, nil
}

// Applied notes that a change of a member has led to a configuration.
func (r *Rehearsal) Applied(id view.NodeID, now *view.Config, step int) {
	for _, a := range r.Actions {
		if a.Member == id && a.Applied == 0 && now.Has(id) == (a.Kind != Remove) && slices.Contains(now.Learners, id) == (a.Kind == AddLearner) {
			a.Applied = step
		}
	}
}

// started reports whether etcd knows the name of a member. The lab starts its own members when it adds them.
func (r *Rehearsal) started(id view.NodeID) bool {
	return r.member(id).Name != "" || slices.ContainsFunc(r.Actions, func(a *Action) bool { return a.Kind == Join && a.Member == id && a.Refused == nil })
}

// Connected reports whether a peer runs and can talk to a member.
func Connected(v *view.View, member, peer view.NodeID) bool {
	return runs(v, peer) && v.Links.Between(member, peer) == nil && v.Links.Between(peer, member) == nil
}

func runs(v *view.View, id view.NodeID) bool { return v.Node(id) != nil && v.Node(id).Up }

func count(ids []view.NodeID, f func(view.NodeID) bool) (n int) {
	for _, id := range ids {
		if f(id) {
			n++
		}
	}
	return n
}
