package can

import (
	"cmp"
	"slices"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// plainPlans returns the first tries. They go through the choices that the lab leaves open, so that chance leaves none out.
func plainPlans(v *view.View, c *clues) []func(*try) {
	asItIs := func(t *try) {
		t.check()
		t.carryOn()
	}
	return slices.Concat([]func(*try){asItIs}, nextLeaderPlans(v), openElectionPlans(v), splitMembersPlans(v, c))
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

// splitMembersPlans look for two majorities that have no node in common, if a node ignores changes of the members. That takes
// several changes in one direction, which chance seldom makes.
func splitMembersPlans(v *view.View, c *clues) (plans []func(*try)) {
	ignoresChanges := func(n *view.Node) bool { return n.Broken.Has(rule.DropConfChangeApply) }
	if !slices.ContainsFunc(v.Nodes, ignoresChanges) || !c.mentions("violations leaders") {
		return nil
	}
	grow := func(t *try) { t.command("add %d", cmp.Or(t.Lab.View().Unused()...)) }
	shrink := func(t *try) { // the nodes that ignore their removal stay
		if ids := t.Lab.View().Where(func(n *view.Node) bool { return ignoresChanges(n) && t.isVoterOfLeader(n.ID) }); len(ids) > 0 {
			t.command("remove %d", ids[0])
		}
	}
	const maxChanges = 4
	for changes := range maxChanges + 1 {
		for _, change := range []func(*try){grow, shrink} {
			plans = append(plans, func(t *try) {
				t.leadByOneOf(t.Lab.View().Where(func(n *view.Node) bool { return n.Up && !ignoresChanges(n) }))
				for range changes {
					change(t)
					t.settle()
					t.command("run %d", 3*t.Lab.Settings().Heartbeat)
				}
				t.electInEachConfiguration()
			})
		}
	}
	return plans
}

func (t *try) isVoterOfLeader(id view.NodeID) bool {
	l := t.Lab.View().Node(t.Lab.View().Leader())
	return l != nil && l.Config.IsVoter(id)
}

// leadByOneOf elects the first of some nodes, unless one of them leads.
func (t *try) leadByOneOf(ids []view.NodeID) {
	if len(ids) > 0 && !slices.Contains(ids, t.Lab.View().Leader()) {
		t.campaign(ids[0])
		t.settle()
	}
}

// electInEachConfiguration separates the nodes that disagree about the voters. Then a follower of each group campaigns.
func (t *try) electInEachConfiguration() {
	v := t.Lab.View()
	agree := func(a, b view.NodeID) bool {
		return v.Node(a).Up && v.Node(b).Up && slices.Equal(v.Node(a).Config.Voters, v.Node(b).Config.Voters)
	}
	t.separate(agree)
	var candidates []view.NodeID
	for _, n := range v.Nodes {
		if n.Up && !engine.IsLeader(n) && !slices.ContainsFunc(candidates, func(other view.NodeID) bool { return agree(n.ID, other) }) {
			candidates = append(candidates, n.ID)
			t.timeOut(n.ID)
		}
	}
	t.settle()
}
