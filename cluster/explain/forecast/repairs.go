package forecast

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/history"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file lists commands that are worth a replay. None of them has to help.

// maxMends is the number of cut links up to which each has its own command. More are healed at once.
const maxMends = 4

// repair is a command, and the fault that it removes. If it removes several, faults has the most telling one first.
type repair struct {
	command string
	faults  []whycause.Cause
	// risk says what the user must know before they run the command, nil for nothing.
	risk *say.Text
}

func repairOf(command string, fault whycause.Cause) repair {
	return repair{command: command, faults: []whycause.Cause{fault}}
}

// requestsOf returns repairs that name no fault.
func requestsOf(commands ...string) []repair {
	return say.Each(commands, func(command string) repair { return repair{command: command} })
}

// repairs returns a command for each fault of the cluster after step `at`. subject is the node that was asked about, 0 for none.
func repairs(h *history.Kept, at int, subject view.NodeID) []repair {
	v, faults := &h.Step(at).View, whycause.At(h, at)
	all := linkRepairs(v, subject)
	for _, n := range v.Nodes {
		switch {
		case shouldRestart(v, faults, n) && !lacksFiles(h, v, n):
			all = append(all, repairOf("restart "+v.Word(n.ID), whycause.Of(whycause.Down, n.ID, view.SayDown(n.ID))))
		case n.Up && faults.IsUnwanted(n):
			all = append(all, repairOf("stop "+v.Word(n.ID), faults.Removal(n)))
		case n.Up && n.Loop.Own:
			all = append(all, repairOf("loop "+v.Word(n.ID)+" default", whycause.Of(whycause.Loop, n.ID, say.New("%v has its own Ready loop", n.ID))))
		}
	}
	for _, id := range neverStarted(v) {
		all = append(all, repairOf("restart "+v.Word(id), whycause.OfObstacle(v, v.Obstacle(id, id))))
	}
	for _, n := range v.Nodes {
		c := faults.OfSnapshot(n)
		for _, command := range c.Repair {
			all = append(all, repairOf(command, c))
		}
	}
	return slices.Concat(all, speedRepairs(v), forcedRestart(v, faults))
}

// restartsAfter returns the commands that wait for the planned faults among the events of a replay, and then restart their nodes.
func restartsAfter(v *view.View, events []event) (all []repair) {
	waited := 0
	for _, e := range events {
		if n := v.Node(e.node); e.rank == stop && n != nil && whycause.PlannedFault(n).Text != nil {
			wait := repair{command: fmt.Sprintf("run %d", max(e.ticks-waited, 1))}
			all, waited = append(all, wait, repairOf("restart "+v.Word(n.ID), whycause.PlannedFault(n))), e.ticks
		}
	}
	return all
}

// shouldRestart reports whether a node is down, and its restart does no harm after a goal is reached. A removed node can
// disrupt the members, one that has lost acknowledged entries panics at the next heartbeat, and one without files can vote twice.
func shouldRestart(v *view.View, faults whycause.Finder, n *view.Node) bool {
	hasForgotten := hasLostEntries(v, n) || faults.Wipe(n).Text != nil || faults.MissingCopy(n).Text != nil
	isWanted := !n.Removed && !faults.IsUnwanted(n)
	return n.Down() && !n.Starting() && isWanted && !hasForgotten
}

// stallRepairs returns the commands that end each stall of more than some ticks.
func stallRepairs(v *view.View, ticks int) (all []repair) {
	for _, n := range v.Nodes {
		if i := slices.IndexFunc(view.Lanes(), func(lane view.Lane) bool { return int(n.StalledIn(lane)) > ticks }); i >= 0 {
			all = append(all, repairOf("crash "+v.Word(n.ID), whycause.OfStall(n, view.Lanes()[i])), repair{command: "restart " + v.Word(n.ID)})
		}
	}
	return all
}

// forcedRestart returns the commands with which a voter starts a new cluster, if too many voters have lost their files. It
// chooses only a voter that loses no committed entry by that.
func forcedRestart(v *view.View, faults whycause.Finder) []repair {
	hasFiles := func(id view.NodeID) bool {
		n := v.Node(id)
		return n == nil || faults.Wipe(n).Text == nil && !hasLostEntries(v, n)
	}
	for _, id := range v.Where(nodefacts.NeedsQuorum) {
		if n, name := v.Node(id), v.Word(id); !n.Config.Majority(hasFiles) && n.Applied >= v.Committed.Index {
			alone := repair{command: "restart " + name + " alone", risk: say.New("%v has dropped all other members, so these must never return", id)}
			return slices.Concat(requestsOf("stop "+name), []repair{alone}, requestsOf("settle", "campaign "+name, "settle"))
		}
	}
	return nil
}

// hasLostEntries reports whether a node lacks committed entries that it has acknowledged to the leader.
func hasLostEntries(v *view.View, n *view.Node) bool {
	l := v.Node(v.Leader())
	return l != nil && nodefacts.LacksAcknowledged(l, n)
}

// lacksFiles reports whether a lab from data directories began without the files of a member that has run before, and has
// not replaced them. A restart could let an empty member vote.
func lacksFiles(h *history.Kept, v *view.View, n *view.Node) bool {
	first := h.Step(0).View.Node(n.ID)
	beganDown := h.Oldest() == 0 && first != nil && !first.Up
	return beganDown && v.Names[n.ID] != "" && n.Log.Last() == 0
}

// neverStarted returns the members that a running node knows, and that were never started.
func neverStarted(v *view.View) (ids []view.NodeID) {
	for _, n := range v.Nodes {
		if n.Up {
			ids = slices.Concat(ids, n.Config.Voters, n.Config.Outgoing, n.Config.Learners)
		}
	}
	slices.Sort(ids)
	return slices.DeleteFunc(slices.Compact(ids), func(id view.NodeID) bool { return v.Node(id) != nil })
}

func linkRepairs(v *view.View, subject view.NodeID) (all []repair) {
	if len(v.Links.Groups) > 0 || len(v.Links.Rules) > 0 || len(v.Links.Cut) > maxMends {
		return []repair{{command: "heal", faults: linkFaults(v, cmp.Or(subject, v.Leader()))}}
	}
	for _, l := range v.Links.Cut {
		all = append(all, repairOf("mend "+v.Word(l.From)+"->"+v.Word(l.To), whycause.OfCut(v, l.From, l.To)))
	}
	return all
}

// linkFaults names each link that loses messages, first those to a node. If there is none, it says that the links have rules.
func linkFaults(v *view.View, first view.NodeID) (all []whycause.Cause) {
	for _, to := range slices.Concat([]*view.Node{v.Node(first)}, v.Nodes) {
		for _, from := range v.Nodes {
			if to == nil || to == from {
				continue
			}
			if cut := whycause.OfCut(v, from.ID, to.ID); cut.Text != nil {
				all = append(all, cut)
			} else if rule := v.Links.Rule(view.Link{From: from.ID, To: to.ID}); rule != nil && rule.LossPercent > 0 {
				all = append(all, whycause.Between(whycause.Link, from.ID, to.ID, view.SayLossy(from.ID, to.ID, rule.LossPercent)))
			}
		}
	}
	if all == nil {
		return []whycause.Cause{{Text: say.New("the links have other settings than at the start")}}
	}
	return all
}

func isMember(v *view.View, id view.NodeID) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Up && n.Config.Has(id) })
}

// joining returns the command that makes a node a member: the change that has failed, or else a new one.
func joining(now *view.Step, faults whycause.Finder, id view.NodeID) []string {
	switch failed := faults.ChangeOf(id).Repair; {
	case isMember(&now.View, id):
		return nil
	case failed == nil && now.View.Node(id) == nil:
		return append(leavingJoint(&now.View), fmt.Sprintf("add %d", id))
	default:
		return failed
	}
}

// leavingJoint returns the commands that end the leader's joint configuration, in which raft takes no other change.
func leavingJoint(v *view.View) []string {
	if l := v.Node(v.Leader()); l == nil || !l.Config.Joint() {
		return nil
	}
	return append([]string{"leave-joint"}, shortWait(putTicks(v))...)
}
