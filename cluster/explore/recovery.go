package explore

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

const oneTick = "run 1"

// probeKey returns the key that a check of recovery puts, with the value 1. No command of a random run uses the usual one.
func (g goal) probeKey() string { return cmp.Or(g.key, "probe") }

// recovery checks that a cluster recovers: after all faults have ended, a put must reach each member.
type recovery struct {
	*violationJudge
	found *Finding
	err   error
	// waited is the number of ticks since the last fault has ended.
	waited int
	// term is that of the last leader that has accepted the put.
	term uint64
	// retryAt is the value of waited at which a refused put is repeated. The wait doubles with each refusal.
	retryAt, refusals int
}

// checkRecovery ends all faults, and waits for the put. It returns nil if the put has reached each member, or if the
// quorum is lost for good. It also returns the findings of other kinds that occur meanwhile.
func (j *violationJudge) checkRecovery() (*Finding, error) {
	r := recovery{violationJudge: j}
	faults := len(j.Lines)
	// The timeouts of a search are short, so they would leave too few ticks for the delays that are still in flight.
	limit := j.patience * max(j.Lab.Settings().Election, setting.Defaults().Election)
	r.mendLinks()
	for ; r.waited < limit; r.waited++ {
		r.restartNodes()
		if slices.ContainsFunc(j.Lab.View().Nodes, engine.IsStalled) {
			r.waited, r.retryAt = 0, 0 // a stall ends by itself
		}
		r.putIfLost()
		if !r.do(oneTick) || j.lacking(j.Lab.View()) == 0 {
			return r.found, r.err
		}
	}
	v := j.Lab.View()
	if engine.QuorumLost(v) {
		return nil, nil
	}
	f := &Finding{Node: j.lacking(v), faultLines: faults, key: j.key}
	f.Text = fmt.Sprintf("the cluster does not recover: %d ticks after the last fault, no node has applied a new put", limit)
	if slices.ContainsFunc(v.Nodes, j.hasProbe) {
		f.Text = fmt.Sprintf("%v does not recover: %d ticks after the last fault, it has not applied a new put that is committed", f.Node, limit)
	}
	return j.with(f), nil
}

// do runs a line, unless the check has ended. It reports whether the check can go on: the line has made steps without
// a finding, and has ended by itself.
func (r *recovery) do(line string) bool {
	before := r.Steps()
	if r.found == nil && r.err == nil {
		r.found, r.err = r.violationJudge.do(line)
	}
	made := r.Steps() - before
	return r.found == nil && r.err == nil && made > 0 && made < engine.MaxSettleSteps
}

// mendLinks repairs the network. It also ends the delay of the cluster's settings, which can be too long for an election.
func (r *recovery) mendLinks() {
	if r.Lab.View().Links.IsDisturbed() {
		r.do("heal")
	}
	if r.Lab.Settings().Delay > 0 {
		r.do("link all delay=0")
	}
}

// restartNodes restarts the nodes that a fault has stopped. A crash that was planned earlier can still occur, so the
// time begins again then.
func (r *recovery) restartNodes() {
	for _, n := range r.Lab.View().Nodes {
		if engine.IsDown(n) && !n.Starting() && !hasFailed(n) && r.do(fmt.Sprintf("restart %d", n.ID)) {
			r.waited, r.retryAt = 0, 0
		}
	}
}

// putIfLost gives the put to each new leader until a node has applied it, because a change of the leader can lose it.
func (r *recovery) putIfLost() {
	v := r.Lab.View()
	leader := v.Node(v.Leader())
	if leader == nil || slices.ContainsFunc(v.Nodes, r.hasProbe) {
		return
	}
	if leader.Term == r.term || r.waited < r.retryAt || !r.do("put "+r.probeKey()+" 1") {
		return
	}
	if r.Lab.Step(r.Steps()-1).Refusal() == nil {
		r.term = leader.Term
		return
	}
	r.retryAt = r.waited + r.Lab.Settings().Election<<r.refusals
	r.refusals++
}

func (g goal) hasProbe(n *view.Node) bool {
	if !n.Up {
		return false
	}
	_, has := n.KV.Get(g.probeKey())
	return has
}

// lacking returns the first member that has not applied the put, 0 for none. The members are those of the node that has
// applied most. A node that has applied its removal or has failed is no member.
func (g goal) lacking(v *view.View) view.NodeID {
	members := engine.NewestMembers(v)
	for _, n := range v.Nodes {
		isMember := members.Has(n.ID) && !n.Removed && !hasFailed(n)
		if isMember && !g.hasProbe(n) {
			return n.ID
		}
	}
	return 0
}
