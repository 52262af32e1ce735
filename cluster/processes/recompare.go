package processes

import (
	"slices"

	"raftviz/cluster/act"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file asks again before a difference between the answers of a user's program counts.

// lingerParts has the waits between the attempts of a comparison, as parts of the program's patience. A program can apply
// entries on the real clock, long after its loop has got them. So a difference counts only if it lasts.
var lingerParts = []int{100, 30, 10}

// localRepeats is the number of further attempts that look for an answer that changes by itself. The order of a small map
// changes in one of eight. A GET that needs the cluster gets none, because they would add steps to stored scripts.
const localRepeats = 16

func (g runner) Compare(as pin.Release) (*act.Comparison, error) {
	c, err := g.compare(as)
	if err != nil {
		return nil, err
	}
	return c.Comparison, nil
}

// compare asks until the result is certain. The first attempt sends all GETs at once, which takes the fewest steps. 0.9.0 did so
// in each attempt.
func (g *Group) compare(as pin.Release) (*comparison, error) {
	first, err := g.compareOnce(allAtOnce)
	if err != nil || first.FirstWrong() == nil {
		return first, err
	}
	if !first.hasProposed || as == pin.Release09 {
		return g.confirm(first, func() (*comparison, error) { return g.compareOnce(allAtOnce) })
	}
	oneAtATime := func() (*comparison, error) { return g.compareOnce(oneByOne) }
	c, err := g.confirm(first, oneAtATime)
	if err != nil || c.FirstWrong() != nil || !first.neededCluster {
		return c, err
	}
	return g.compareOverlapping(oneAtATime)
}

// compareOverlapping looks for answers that are wrong only while requests overlap. A wrong answer counts if its request has
// proposed an entry, and the nodes agree again afterwards.
func (g *Group) compareOverlapping(oneAtATime func() (*comparison, error)) (*comparison, error) {
	c, err := g.compareOnce(allAtOnce)
	if err != nil || c.FirstWrong() == nil {
		return c, err
	}
	after, err := oneAtATime()
	if err != nil {
		return nil, err
	}
	if after.FirstWrong() != nil || !c.hasProposed {
		return g.confirm(after, oneAtATime)
	}
	row := c.FirstWrong()
	row.Overlap = say.New("the nodes agree if they get one request at a time")
	if c.early != nil {
		row.Overlap = say.New("%s; %s", row.Overlap, c.early)
	}
	return c, nil
}

// confirm repeats a comparison while it has a wrong answer, and lets the processes run on the real clock meanwhile.
func (g *Group) confirm(c *comparison, again func() (*comparison, error)) (*comparison, error) {
	attempts := len(lingerParts)
	if !c.neededCluster {
		attempts += localRepeats
	}
	changes := map[wire.Request]int{}
	for attempt := 0; attempt < attempts && c.FirstWrong() != nil; attempt++ {
		if m := g.sim.Members.NextUp(0); m != nil && attempt < len(lingerParts) {
			g.running[m.ID].Do(wire.Command{Kind: wire.Linger, Parts: lingerParts[attempt]})
			g.sim.Host.Update(m, nil)
		}
		next, err := again()
		if err != nil {
			return nil, err
		}
		for _, request := range next.changedSince(c) {
			changes[request]++
			g.varying[request] = changes[request] >= len(lingerParts) || g.varying[request]
		}
		c = next
	}
	for i, t := range c.topics {
		if row := &c.Rows[i]; row.Wrong != nil && row.Logged == nil && changes[t.request] > 0 {
			row.Wrong, row.Varies = nil, true
			c.Answered--
		}
	}
	return c, nil
}

// changedSince returns the requests that a node has answered with another value before. It leaves out those that the log
// decides, because their value follows the puts.
func (c *comparison) changedSince(before *comparison) (changed []wire.Request) {
	if before.hasOverlapped && before.hasProposed || !slices.Equal(c.Nodes, before.Nodes) {
		return nil
	}
	stays := func(a, b view.Answer) bool { return a.Means(b) || !a.HasValue() || !b.HasValue() }
	for i, row := range c.Rows {
		if row.Logged == nil && !slices.EqualFunc(row.Answers, before.Rows[i].Answers, stays) {
			changed = append(changed, c.topics[i].request)
		}
	}
	return changed
}
