package explore

import (
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// The breach of two rules is itself a violation of state-machine-safety: the node has skipped an entry. Such a violation
// is only a symptom. It does not show what clients or other nodes suffer, so the search goes on to that harm.

// symptomOf returns the rule of which a violation is a symptom, rule.None if it is none.
func symptomOf(now *view.View, v *view.Violation) rule.Rule {
	if v.Property != view.StateMachineSafety {
		return rule.None
	}
	for _, id := range v.Nodes {
		for _, r := range []rule.Rule{rule.ReorderApply, rule.DropConfChangeApply} {
			if now.Node(id).Broken.Has(r) {
				return r
			}
		}
	}
	return rule.None
}

// aimAtHarm returns the aim that leads from a symptom to its harm: it makes the entries that the node applies wrongly.
// It returns nil if f is nil, or no symptom.
func aimAtHarm(f *Finding) *aim {
	switch {
	case f == nil || f.symptom == rule.None:
		return nil
	case f.symptom == rule.DropConfChangeApply:
		return &atMembers
	}
	return &atPuts
}
