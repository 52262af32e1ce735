package trial

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/nodefacts"
	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/view"
)

// This file lists commands that are worth a replay. None of them has to help.

// maxMends is the number of cut links up to which each has its own command. More are healed at once.
const maxMends = 4

// repairs returns a command for each fault of the cluster after step `at`.
func repairs(h *history.Kept, at int) []string {
	v, faults := &h.Step(at).View, trouble.At(h, at)
	all := linkRepairs(v)
	for _, n := range v.Nodes {
		switch {
		case shouldRestart(v, faults, n) && !lacksFiles(h, v, n):
			all = append(all, "restart "+v.Word(n.ID))
		case n.Up && faults.IsUnwanted(n):
			all = append(all, "stop "+v.Word(n.ID))
		case n.Up && n.Loop.Own:
			all = append(all, "loop "+v.Word(n.ID)+" default")
		}
	}
	for _, id := range neverStarted(v) {
		all = append(all, "restart "+v.Word(id))
	}
	for _, n := range v.Nodes {
		all = append(all, commandsOf(faults.OfSnapshot(n))...)
	}
	return all
}

// shouldRestart reports whether a node is down, and its restart does no harm after a goal is reached. A removed node can
// disrupt the members, and one that has lost acknowledged entries panics at the next heartbeat.
func shouldRestart(v *view.View, faults trouble.Finder, n *view.Node) bool {
	return n.Down() && !n.Starting() && !n.Removed && !hasLostEntries(v, n) && !faults.IsUnwanted(n)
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

func linkRepairs(v *view.View) (all []string) {
	if len(v.Links.Groups) > 0 || len(v.Links.Rules) > 0 || len(v.Links.Cut) > maxMends {
		return []string{"heal"}
	}
	for _, l := range v.Links.Cut {
		all = append(all, "mend "+v.Word(l.From)+"->"+v.Word(l.To))
	}
	return all
}

func isMember(v *view.View, id view.NodeID) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Up && n.Config.Has(id) })
}

// joining returns the command that makes a node a member: the change that has failed, or else a new one.
func joining(now *view.Step, faults trouble.Finder, id view.NodeID) []string {
	switch failed := commandsOf(faults.ChangeOf(id)); {
	case isMember(&now.View, id):
		return nil
	case failed == nil && now.View.Node(id) == nil:
		return []string{fmt.Sprintf("add %d", id)}
	default:
		return failed
	}
}

func commandsOf(c trouble.Cause) []string {
	if c.Repair == "" {
		return nil
	}
	return strings.Split(c.Repair, ", ")
}
