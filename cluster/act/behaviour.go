package act

import (
	"fmt"

	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// This file gives nodes another Ready loop, and lets them break rules.

// Violate makes node `on` break a rule from now on. The node can be down. If `on` is 0, all nodes
// break the rule, including those that join later.
func Violate(c *sim.Cluster, r rule.Rule, on view.NodeID) error {
	if rule.Algorithm.Has(r) && (!c.Mode.IsVirtual() || c.Settings.Async) {
		return say.Errorf("violate: %v changes the algorithm; that needs a lab in virtual time without async=true", r)
	}
	if err := checkRule(c.Settings, r); err != nil {
		return err
	}
	return changeBehaviour(c, "violate", on, func(b *node.Behaviour) { b.Broken = b.Broken.With(r) }, view.Event{Kind: view.RuleBroken, Node: on}.About(r))
}

// checkRule returns an error if the nodes cannot break a rule.
func checkRule(s setting.Settings, r rule.Rule) error {
	switch {
	case r.Applies(s.Async):
		return nil
	case s.Async:
		return say.Errorf("violate: %v is a mistake in the usual Ready loop, which async=true does not have; try %v", r, rule.RespondBeforeSave)
	}
	return say.Errorf("violate: %v needs \"cluster raft=3.7 async=true\"", r)
}

// Obey makes node `on` follow a rule again. If `on` is 0, all nodes follow it, including those that
// join later.
func Obey(c *sim.Cluster, r rule.Rule, on view.NodeID) error {
	return changeBehaviour(c, "obey", on, func(b *node.Behaviour) { b.Broken = b.Broken.Without(r) }, view.Event{Kind: view.RuleObeyed, Node: on}.About(r))
}

// SetRaftexample2020 makes node `on` break all rules of rule.Raftexample2020 in one step, or follow them again if old is
// false. `on` has the same meaning as in Violate.
func SetRaftexample2020(c *sim.Cluster, old bool, on view.NodeID) error {
	if old && c.Settings.Async {
		return say.Errorf("raftexample: it does not use AsyncStorageWrites; start a cluster without async=true")
	}
	kind, broken := view.RuleObeyed, rule.Set(0)
	if old {
		kind, broken = view.RuleBroken, rule.Raftexample2020
	}
	events := say.Each(rule.Raftexample2020.Rules(), func(r rule.Rule) view.Event { return view.Event{Kind: kind, Node: on}.About(r) })
	return changeBehaviour(c, "raftexample", on, func(b *node.Behaviour) { b.Broken = b.Broken&^rule.Raftexample2020 | broken }, events...)
}

// SetLoop sets the stages that node `on` runs for each Ready from now on. The node can be down, and it
// finishes its current Ready as before. If `on` is 0, all nodes get the loop, including those that join later.
// With asCode, the loop behaves as the small node would with the same calls: see node.Node.SetLoopAsCode.
func SetLoop(c *sim.Cluster, loop view.Loop, on view.NodeID, asCode bool) error {
	if err := checkOwnLoop(c.Settings); err != nil {
		return err
	}
	e := view.LoopChangedEvent(on, loop == view.Loop{}, say.New("%s", loop.String()))
	return changeBehaviour(c, "loop", on, func(b *node.Behaviour) { b.Loop, b.Code, b.AsCode = loop, nil, asCode }, e)
}

// SetCode is SetLoop for a loop that a user has written in Go. load reads the file.
func SetCode(c *sim.Cluster, file string, on view.NodeID, load func() (node.Code, error)) error {
	if err := checkOwnLoop(c.Settings); err != nil {
		return err
	}
	p, err := load()
	if err != nil {
		return fmt.Errorf("loop: %w", err)
	}
	for _, m := range c.Members.All {
		getsLoop := !m.Now.Remote && (on == 0 || m.ID == on)
		if err := p.RunsOn(c.Members.Version(m.ID)); getsLoop && err != nil {
			return fmt.Errorf("loop: %w", err)
		}
	}
	e := view.LoopChangedEvent(on, false, say.New("%s", file))
	return changeBehaviour(c, "loop", on, func(b *node.Behaviour) { b.Loop, b.Code, b.AsCode = view.Loop{}, p, false }, e)
}

// checkOwnLoop returns an error if the nodes cannot run a loop of the user.
func checkOwnLoop(s setting.Settings) error {
	if s.Async {
		return say.Errorf("loop: with async=true a node has three lanes and no single loop; \"violate\" changes the order of their stages")
	}
	return nil
}

// changeBehaviour changes the behaviour of node `on`, or of all nodes if `on` is 0, and records a step with
// the events.
func changeBehaviour(c *sim.Cluster, command string, on view.NodeID, change func(*node.Behaviour), events ...view.Event) error {
	if on != 0 {
		if _, err := Local(c, command, on); err != nil {
			return err
		}
	} else {
		change(&c.Members.OfNewMembers)
	}
	c.Log.EmitAll(events)
	for _, m := range c.Members.All {
		if m.Now.Remote || on != 0 && m.ID != on {
			continue
		}
		change(&m.Behaviour)
		if m.Broken&rule.Algorithm != 0 {
			c.Log.ChangeTiming().Deviates = true
		}
		if n := m.Process(); n != nil {
			n.Behave(m.Loop, nil, m.Broken)
			n.SetCode(m.Code)
			if failure := n.SetLoopAsCode(m.AsCode); failure != nil {
				c.Host.Update(m, failure)
			}
		}
		if m.Node != nil {
			c.Host.Refresh(m)
			continue
		}
		m.Now.Broken, m.Now.Loop = m.Broken, node.LoopOf(m.Loop, m.Broken)
		m.Now.LoopAsCode = m.AsCode && m.Now.Loop == m.Loop
		c.Log.Change(&m.Now)
	}
	return c.Log.Record(view.Step{Kind: view.KindControl, Node: on})
}
