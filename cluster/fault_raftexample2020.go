package cluster

import (
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// SetRaftexample2020 makes node `on` break all rules of rule.Raftexample2020 in one step, or follow them again if old is
// false. `on` has the same meaning as in Violate.
func (l *Lab) SetRaftexample2020(old bool, on view.NodeID) error {
	if old && l.settings.Async {
		return say.Errorf("raftexample: it does not use AsyncStorageWrites; start a cluster without async=true")
	}
	kind, broken := view.RuleObeyed, rule.Set(0)
	if old {
		kind, broken = view.RuleBroken, rule.Raftexample2020
	}
	var events []view.Event
	for _, r := range rule.Raftexample2020.Rules() {
		events = append(events, view.Event{Kind: kind, Node: on, Subject: r})
	}
	return l.changeBehaviour("raftexample", on, func(b *behaviour) { b.broken = b.broken&^rule.Raftexample2020 | broken }, events...)
}
