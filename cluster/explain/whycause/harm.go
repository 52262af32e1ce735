package whycause

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the causes of a violation, and of a node that runs but is broken.

// livenessRules has the rules that can stop a node or a cluster, but violate no property.
const livenessRules rule.Set = 1<<rule.SaveHardStateBeforeSnapshot | 1<<rule.SnapshotRecordBeforeFile | 1<<rule.SkipSnapshotConfState |
	1<<rule.NoReportSnapshot | 1<<rule.FixedTimeout

// OfRules returns the cause that names some broken rules of a node. It is zero for none.
func OfRules(id view.NodeID, rules rule.Set) Cause {
	if rules == 0 {
		return Cause{}
	}
	return Of(Rules, id, say.New("%v has the fault %v", id, rules))
}

// NotServing returns the cause for a node that runs, but serves no clients.
func NotServing(n *view.Node) Cause {
	if !n.WaitsForNil {
		return Cause{}
	}
	return because(say.New("%v serves no clients: its HTTP server starts only when newKVStore has received the nil that ends the replay", n.ID))
}

// OfViolation returns what had voided Raft's guarantees when a violation was found.
func (f Finder) OfViolation(v *view.Violation) []Cause {
	found := v.Steps[1]
	if found <= f.h.Oldest() || found > f.at {
		return nil
	}
	then := At(f.h, found)
	all := []Cause{then.RestartAlone(), then.lastEvent(view.Wiped), f.unsafeRules(found), then.lastEvent(view.Deviated)}
	for _, id := range v.Nodes {
		if n := f.v.Node(id); n != nil {
			all = append(all, NotServing(n))
		}
	}
	if all = known(all); len(all) > 0 {
		return append(all, Ranked(Aside, then.lastEvent(view.Breached))...)
	}
	return Lines(then.lastEvent(view.Breached))
}

// unsafeRules names the rules that can violate a property, and that a node broke in a step and still breaks. It prefers the
// node that has acted in that step.
func (f Finder) unsafeRules(step int) (c Cause) {
	s := f.h.Step(step)
	for _, n := range slices.Concat([]*view.Node{s.View.Node(s.Node)}, s.Nodes) {
		if n != nil && f.v.Node(n.ID) != nil {
			c = First(c, OfRules(n.ID, n.Broken&f.v.Node(n.ID).Broken&^livenessRules))
		}
	}
	return c
}

// lastEvent quotes the last event of a kind.
func (f Finder) lastEvent(kind view.EventKind) Cause {
	step, e := f.h.Last(f.at, func(_ int, e *view.Event) bool { return e.Kind == kind })
	if e == nil {
		return Cause{}
	}
	return because(say.New("in step %d: %s", step, e))
}
