package act

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// SetLink sets the delay and the loss of a link. The zero Link means all links.
func SetLink(c *sim.Cluster, rule view.LinkRule) error {
	if rule.Link != (view.Link{}) {
		if err := checkLink(c, "link", rule.Link); err != nil {
			return err
		}
	}
	if rule.MinDelay < 0 || rule.MaxDelay < rule.MinDelay || rule.MaxDelay > setting.MaxTicks {
		return say.Errorf("link: delay=%d..%d is out of range; 0-%d is allowed, the smaller one first", rule.MinDelay, rule.MaxDelay, setting.MaxTicks)
	}
	if rule.LossPercent < 0 || rule.LossPercent > 100 {
		return say.Errorf("link: loss=%d%% is out of range; 0%%-100%% is allowed", rule.LossPercent)
	}
	c.Net.SetRule(rule)
	name := say.New("every link")
	if rule.Link != (view.Link{}) {
		name = say.New("link %v->%v", rule.Link.From, rule.Link.To)
	}
	return linksChanged(c, false, say.New("%s delays messages by %d..%d ticks and loses %d%% of them", name, rule.MinDelay, rule.MaxDelay, rule.LossPercent))
}

// Cut makes a link lose all messages, in this direction only.
func Cut(c *sim.Cluster, link view.Link) error {
	if err := checkLink(c, "cut", link); err != nil {
		return err
	}
	c.Net.Cut(link)
	return linksChanged(c, false, say.New("link %v->%v is cut", link.From, link.To))
}

// Mend undoes Cut.
func Mend(c *sim.Cluster, link view.Link) error {
	if err := checkLink(c, "mend", link); err != nil {
		return err
	}
	c.Net.Mend(link)
	return linksChanged(c, true, say.New("link %v->%v is mended", link.From, link.To))
}

// Partition divides the nodes into groups that cannot reach one another, and replaces the partition
// before it. Nodes that are not in groups form one more group.
func Partition(c *sim.Cluster, groups [][]view.NodeID) error {
	seen := map[view.NodeID]bool{}
	for _, id := range slices.Concat(groups...) {
		if err := Known(c, "partition", id); err != nil {
			return err
		}
		if seen[id] {
			return say.Errorf("partition: %v is in two groups; each node is in one", id)
		}
		seen[id] = true
	}
	c.Net.Partition(groups)
	return linksChanged(c, false, say.New("the network is partitioned into %s", say.Join(groups, " and ")))
}

// Isolate moves a node into a group of its own. The other groups stay as they are.
func Isolate(c *sim.Cluster, id view.NodeID) error {
	if err := Known(c, "isolate", id); err != nil {
		return err
	}
	c.Net.Isolate(id)
	return linksChanged(c, false, say.New("%v is isolated", id))
}

// Heal mends all links, ends the partition, and removes all delay and loss.
func Heal(c *sim.Cluster) error {
	c.Net.Heal()
	return linksChanged(c, true, say.New("every link is mended"))
}

// linksChanged records a change of the network.
func linksChanged(c *sim.Cluster, isRepair bool, what *say.Text) error {
	c.Log.Emit(view.LinksChangedEvent(isRepair, what))
	return c.Log.Record(view.Step{Kind: view.KindNetwork})
}

func checkLink(c *sim.Cluster, command string, link view.Link) error {
	if err := cmp.Or(Known(c, command, link.From), Known(c, command, link.To)); err != nil {
		return err
	}
	if link.From == link.To {
		return say.Errorf("%s: a node has no link to itself; give two different nodes", command)
	}
	return nil
}
