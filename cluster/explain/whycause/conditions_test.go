package whycause_test

import (
	"testing"

	. "raftviz/cluster/explain/whycause"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// conditionsOfLeader returns the conditions of n1, which leads three voters, after a change.
func conditionsOfLeader(change func(v *view.View)) []Cause {
	v := &view.View{Links: &view.Links{}, Timing: &view.Timing{Election: 10}}
	config := &view.Config{Voters: []view.NodeID{1, 2, 3}}
	for _, id := range config.Voters {
		v.Nodes = append(v.Nodes, &view.Node{ID: id, Up: true, Term: 2, Lead: 1, Config: config, Log: view.NewLog(0, 0)})
	}
	v.Nodes[0].Role = view.Leader
	change(v)
	h := history.New()
	h.Append(&view.Step{View: *v})
	return At(h.Kept(), 0).Conditions(v.Nodes[0])
}

func TestTheFaultsAroundALeader(t *testing.T) {
	for name, c := range map[string]struct {
		change func(v *view.View)
		want   string
		first  Fault
	}{
		"none":            {func(*view.View) {}, "", Fault{}},
		"two are down":    {func(v *view.View) { v.Nodes[1].Up, v.Nodes[2].Up = false, false }, "n2 is down", Fault{Down, 2, 0}},
		"a cut link":      {func(v *view.View) { v.Links.Cut = []view.Link{{From: 3, To: 1}} }, "link n3->n1 is cut", Fault{Link, 3, 1}},
		"two cut links":   {func(v *view.View) { v.Links.Cut = []view.Link{{From: 1, To: 2}, {From: 3, To: 1}} }, "the links n1->n2, n3->n1 are cut", Fault{}},
		"another link":    {func(v *view.View) { v.Links.Cut = []view.Link{{From: 2, To: 3}} }, "", Fault{}},
		"a partition":     {func(v *view.View) { v.Links.Groups = [][]view.NodeID{{1}, {2, 3}} }, "n1 is partitioned from n2, n3", Fault{}},
		"a stall":         {func(v *view.View) { v.Nodes[2].StalledTicks = 4 }, "n3 is stalled for 4 more ticks", Fault{Stall, 3, 0}},
		"a planned crash": {func(v *view.View) { v.Nodes[1].CrashAt = view.Send }, "n2 is set to crash before its next stage send", Fault{Planned, 2, 0}},
		"a higher term":   {func(v *view.View) { v.Nodes[1].Term = 5 }, "n2 is at term 5, and ignores messages of term 2", Fault{HigherTerm, 2, 1}},
	} {
		first := append(conditionsOfLeader(c.change), Cause{})[0]
		if first.Text.String() != c.want || first.Fault != c.first {
			t.Errorf("%s: the first cause is %q with %v, want %q with %v", name, first.Text, first.Fault, c.want, c.first)
		}
	}
}

func TestAStalledNodeHasOneStall(t *testing.T) {
	for _, c := range []struct {
		node int32
		want string
	}{
		{0, ""}, {7, "n1 is stalled for 7 more ticks"},
	} {
		causes := conditionsOfLeader(func(v *view.View) { v.Nodes[0].StalledTicks, v.Nodes[0].Config.Voters = c.node, []view.NodeID{1} })
		if got := say.English(say.Join(say.Each(causes, func(c Cause) *say.Text { return c.Text }), "; ")); got != c.want {
			t.Errorf("the faults are %q, want %q", got, c.want)
		}
	}
}
