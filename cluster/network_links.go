package cluster

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// SetLink sets the delay and the loss of a link. The zero Link means all links.
func (l *Lab) SetLink(rule view.LinkRule) error {
	if rule.Link != (view.Link{}) {
		if err := l.checkLink("link", rule.Link); err != nil {
			return err
		}
	}
	if rule.MinDelay < 0 || rule.MaxDelay < rule.MinDelay || rule.MaxDelay > setting.MaxTicks {
		return say.Errorf("link: delay=%d..%d is out of range; 0-%d is allowed, the smaller one first", rule.MinDelay, rule.MaxDelay, setting.MaxTicks)
	}
	if rule.LossPercent < 0 || rule.LossPercent > 100 {
		return say.Errorf("link: loss=%d%% is out of range; 0%%-100%% is allowed", rule.LossPercent)
	}
	l.net.SetRule(rule)
	name := say.New("every link")
	if rule.Link != (view.Link{}) {
		name = say.New("link %v->%v", rule.Link.From, rule.Link.To)
	}
	return l.linksChanged(false, say.New("%s delays messages by %d..%d ticks and loses %d%% of them", name, rule.MinDelay, rule.MaxDelay, rule.LossPercent))
}

// Cut makes a link lose all messages, in this direction only.
func (l *Lab) Cut(link view.Link) error {
	if err := l.checkLink("cut", link); err != nil {
		return err
	}
	l.net.Cut(link)
	return l.linksChanged(false, say.New("link %v->%v is cut", link.From, link.To))
}

// Mend undoes Cut.
func (l *Lab) Mend(link view.Link) error {
	if err := l.checkLink("mend", link); err != nil {
		return err
	}
	l.net.Mend(link)
	return l.linksChanged(true, say.New("link %v->%v is mended", link.From, link.To))
}

// Partition divides the nodes into groups that cannot reach one another, and replaces the partition
// before it. Nodes that are not in groups form one more group.
func (l *Lab) Partition(groups [][]view.NodeID) error {
	seen := map[view.NodeID]bool{}
	for _, id := range slices.Concat(groups...) {
		if err := l.known("partition", id); err != nil {
			return err
		}
		if seen[id] {
			return say.Errorf("partition: %v is in two groups; each node is in one", id)
		}
		seen[id] = true
	}
	l.net.Partition(groups)
	return l.linksChanged(false, say.New("the network is partitioned into %s", say.Join(groups, " and ")))
}

// Isolate moves a node into a group of its own. The other groups stay as they are.
func (l *Lab) Isolate(id view.NodeID) error {
	if err := l.known("isolate", id); err != nil {
		return err
	}
	l.net.Isolate(id)
	return l.linksChanged(false, say.New("%v is isolated", id))
}

// Heal mends all links, ends the partition, and removes all delay and loss.
func (l *Lab) Heal() error {
	l.net.Heal()
	return l.linksChanged(true, say.New("every link is mended"))
}

// linksChanged records a change of the network.
func (l *Lab) linksChanged(isRepair bool, what *say.Text) error {
	l.recorder.Emit(view.LinksChangedEvent(isRepair, what))
	return l.record(view.Step{Kind: view.KindNetwork})
}

func (l *Lab) checkLink(command string, link view.Link) error {
	if err := cmp.Or(l.known(command, link.From), l.known(command, link.To)); err != nil {
		return err
	}
	if link.From == link.To {
		return say.Errorf("%s: a node has no link to itself; give two different nodes", command)
	}
	return nil
}
