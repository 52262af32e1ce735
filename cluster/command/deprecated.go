package command

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/condition"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Command.StartsCluster].
func (c Command) Sets() bool { return c.StartsCluster() }

// Deprecated: Use [Command.Whole].
func Whole(c Command) Command { return c.Whole() }

// Deprecated: Use Spec.Run and Spec.NeedsNoCluster.
func (s *Spec) Acts() bool { return s.Run != nil && !s.NeedsNoCluster }

// Deprecated: Use [Specs].
func Groups() []string { return say.Each(groups, func(g group) string { return string(g.Name) }) }

// Deprecated: Use [Specs].
func InGroup(name string) []*Spec {
	for _, g := range groups {
		if string(g.Name) == name {
			return slices.Clone(g.Specs)
		}
	}
	return nil
}

// Deprecated: Use [Command.First] and [Command.Whole].
type Part struct {
	Count   int
	Command Command
}

// Deprecated: Use [Command.Whole].
func (a Args) Part(key string) Part {
	p := a[key].(part)
	return Part{p.steps, p.command}
}

// Deprecated: Use [Command.String] to get a range of ticks as text.
type Span struct{ Min, Max int }

// Deprecated: Use [Command.String] to get a range of ticks as text.
func (a Args) Span(key string) *Span {
	if r := a[key].(*tickRange); r != nil {
		return &Span{r.min, r.max}
	}
	return nil
}

// Deprecated: Use a type assertion.
func (a Args) Changes(key string) []raftpb.ConfChangeSingle {
	return a[key].([]raftpb.ConfChangeSingle)
}

// Deprecated: Use a type assertion.
func (a Args) Condition(key string) *condition.Condition { return a[key].(*condition.Condition) }

// Deprecated: Use a type assertion.
func (a Args) Groups(key string) [][]view.NodeID { return a[key].([][]view.NodeID) }

// Deprecated: Use a type assertion.
func (a Args) Link(key string) view.Link { return a[key].(view.Link) }

// Deprecated: Use a type assertion.
func (a Args) Nodes(key string) []view.NodeID { return a[key].([]view.NodeID) }

// Deprecated: Use a type assertion.
func (a Args) Percent(key string) *int { return a[key].(*int) }

// Deprecated: Use a type assertion.
func (a Args) Place(key string) *Place { return a[key].(*Place) }

// Deprecated: Use a type assertion.
func (a Args) Property(key string) view.Property { return a[key].(view.Property) }

// Deprecated: Use a type assertion.
func (a Args) Rule(key string) rule.Rule { return a[key].(rule.Rule) }

// Deprecated: Use a type assertion.
func (a Args) Stage(key string) view.Stage { return a[key].(view.Stage) }

// Deprecated: Use a type assertion.
func (a Args) Uint(key string) uint64 { return a[key].(uint64) }

// Deprecated: Use a type assertion.
func (a Args) Which(key string) cluster.Which { return a[key].(cluster.Which) }

// AsksForWait reports whether the command is "why leader", "why N" or "why N I". id and index are 0 if it has none.
//
// Deprecated: The subject of "why" can depend on the step.
func (c Command) AsksForWait() (id view.NodeID, index uint64, ok bool) {
	subject, _ := c.Args["leader|election|N"].(string)
	if id, err := readNode(subject); err == nil {
		return id, uint64(c.Args.Int("I")), true
	}
	return 0, 0, subject == "leader"
}
