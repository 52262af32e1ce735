package explore

import (
	"slices"

	"raftviz/cluster/view"
)

// plainPlans returns the first tries. They go through the choices that the lab leaves open, so that chance leaves none out.
func plainPlans(v *view.View) []func(*try) {
	asItIs := func(t *try) {
		t.check()
		t.carryOn()
	}
	return slices.Concat([]func(*try){asItIs}, nextLeaderPlans(v), openElectionPlans(v))
}

// nextLeaderPlans give each node its best chance to lead a new term: first with all others, then without the present leader.
func nextLeaderPlans(v *view.View) (plans []func(*try)) {
	for _, n := range v.Nodes {
		plans = append(plans, func(t *try) {
			t.repair()
			t.campaign(n.ID)
			t.carryOn()
		})
	}
	for _, n := range v.Nodes {
		if old := v.Leader(); old != 0 && old != n.ID {
			plans = append(plans, func(t *try) { t.replaceLeader(old, n.ID) })
		}
	}
	return plans
}

// openElectionPlans give each node its best chance in an election that has begun: the requests of its rivals are lost.
func openElectionPlans(v *view.View) (plans []func(*try)) {
	candidates := v.Where(func(n *view.Node) bool { return n.Role == view.Candidate || n.Role == view.PreCandidate })
	if len(candidates) == 0 {
		return nil
	}
	for _, n := range v.Nodes {
		plans = append(plans, func(t *try) {
			for _, rival := range candidates {
				if rival != n.ID {
					t.silence(rival)
				}
			}
			if !slices.Contains(candidates, n.ID) {
				t.timeOut(n.ID)
			}
			t.carryOn()
		})
	}
	return plans
}
