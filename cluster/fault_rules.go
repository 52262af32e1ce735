package cluster

import (
	"fmt"

	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
)

// This file gives nodes another Ready loop, and lets them break rules.

// Violate makes node `on` break a rule from now on. The node can be down. If `on` is 0, all nodes
// break the rule, including those that join later.
func (l *Lab) Violate(r rule.Rule, on view.NodeID) error {
	if rule.Algorithm.Has(r) && (l.Live() != nil || l.settings.Async) {
		return say.Errorf("violate: %v changes the algorithm; that needs a lab in virtual time without async=true", r)
	}
	if err := checkRule(l.settings, r); err != nil {
		return err
	}
	return l.changeBehaviour("violate", on, func(b *behaviour) { b.broken = b.broken.With(r) }, view.Event{Kind: view.RuleBroken, Node: on, Subject: r})
}

// Obey makes node `on` follow a rule again. If `on` is 0, all nodes follow it, including those that
// join later.
func (l *Lab) Obey(r rule.Rule, on view.NodeID) error {
	return l.changeBehaviour("obey", on, func(b *behaviour) { b.broken = b.broken.Without(r) }, view.Event{Kind: view.RuleObeyed, Node: on, Subject: r})
}

// SetLoop sets the stages that node `on` runs for each Ready from now on. The node can be down, and it
// finishes its current Ready as before. If `on` is 0, all nodes get the loop, including those that join later.
func (l *Lab) SetLoop(loop view.Loop, on view.NodeID) error { return l.setLoop(loop, on, false) }

// SetLoopAsCode is SetLoop for a loop that behaves as the small node would with the same calls: see node.Node.SetLoopAsCode.
func (l *Lab) SetLoopAsCode(loop view.Loop, on view.NodeID) error { return l.setLoop(loop, on, true) }

func (l *Lab) setLoop(loop view.Loop, on view.NodeID, asCode bool) error {
	if err := checkOwnLoop(l.settings); err != nil {
		return err
	}
	e := view.LoopChangedEvent(on, loop == view.Loop{}, say.New("%s", loop.String()))
	return l.changeBehaviour("loop", on, func(b *behaviour) { b.loop, b.program, b.asCode = loop, nil, asCode }, e)
}

// UseFiles sets the access with which commands reach the files that they name. A session sets that of its user.
func (l *Lab) UseFiles(a userfile.Access) { l.files = a }

// SetCode is SetLoop for a loop that a user has written in Go. load reads the file.
func (l *Lab) SetCode(file string, on view.NodeID, load func(userfile.Access) (node.Code, error)) error {
	if err := checkOwnLoop(l.settings); err != nil {
		return err
	}
	p, err := load(l.files)
	if err != nil {
		return fmt.Errorf("loop: %w", err)
	}
	for _, m := range l.members {
		getsLoop := !m.now.Remote && (on == 0 || m.id == on)
		if err := p.RunsOn(l.version(m.id)); getsLoop && err != nil {
			return fmt.Errorf("loop: %w", err)
		}
	}
	e := view.LoopChangedEvent(on, false, say.New("%s", file))
	return l.changeBehaviour("loop", on, func(b *behaviour) { b.loop, b.program, b.asCode = view.Loop{}, p, false }, e)
}

// changeBehaviour changes the behaviour of node `on`, or of all nodes if `on` is 0, and records a step with
// the events.
func (l *Lab) changeBehaviour(command string, on view.NodeID, change func(*behaviour), events ...view.Event) error {
	if on != 0 {
		if _, err := l.member(command, on); err != nil {
			return err
		}
	} else {
		change(&l.usual)
	}
	for _, e := range events {
		l.recorder.Emit(e)
	}
	for _, m := range l.members {
		if m.now.Remote || on != 0 && m.id != on {
			continue
		}
		change(&m.behaviour)
		if m.broken&rule.Algorithm != 0 {
			l.recorder.ChangeTiming().Deviates = true
		}
		if n := m.process(); n != nil {
			n.Behave(m.loop, nil, m.broken)
			n.SetCode(m.program)
			if failure := n.SetLoopAsCode(m.asCode); failure != nil {
				l.updateMember(m, failure)
			}
		}
		if m.node != nil {
			l.refresh(m)
			continue
		}
		m.now.Broken, m.now.Loop = m.broken, node.LoopOf(m.loop, m.broken)
		m.now.LoopAsCode = m.asCode && m.now.Loop == m.loop
		l.recorder.Change(&m.now)
	}
	return l.record(view.Step{Kind: view.KindControl, Node: on})
}
