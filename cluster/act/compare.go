package act

import (
	"slices"

	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Compare settles the cluster, and asks the members that have applied the most entries for the keys that were used. It returns
// a *safety.Violated if their answers differ, or contradict the log. Timing.Compared has the result, also if nobody has answered.
func Compare(c *sim.Cluster, p pin.Pin) error {
	if err := anyUp(c, "compare"); err != nil {
		return err
	}
	result, err := serviceOf(c).Compare(p.Release)
	if err != nil {
		return err
	}
	var first view.NodeID
	if len(result.Nodes) > 0 {
		first = result.Nodes[0]
	}
	summary := view.Event{Kind: view.Compared, Node: first, Index: result.Applied, Reason: result.say()}
	isLeftOut := func(n *view.Node) bool { return !n.Removed && !slices.Contains(result.Nodes, n.ID) }
	if others := c.Log.View().Where(isLeftOut); first != 0 && len(others) > 0 {
		summary.Reason = say.New("%s; not compared, because down or behind: %s", summary.Reason, agreement.SayNodes(others))
	}
	for _, row := range result.Rows {
		if row.Varies {
			summary.Reason = say.New("%s; %s", summary.Reason, agreement.SayVaries(row.Request))
		}
	}
	c.Log.Events = slices.Insert(c.Log.Events, 0, summary)
	return RecordResult(c, first, result)
}

// Comparison is a view.Comparison while it is made.
type Comparison struct {
	view.Comparison
	// Asked is the number of keys and other requests, and Answered that of those to which some node has shown its store.
	Asked, Answered int
}

// say returns the result in a sentence.
func (c *Comparison) say() *say.Text {
	nodes := agreement.SayNodes(c.Nodes)
	switch {
	case len(c.Nodes) == 0:
		return say.New("nothing is compared: each member is behind what it had applied before its restart, or cannot finish its Ready")
	case c.FirstWrong() != nil:
		return say.New("the stores of %s are compared at index %d", nodes, c.Applied)
	case c.Asked == 0:
		return say.New("nothing is compared: no key was used")
	case c.Answered == 0 && slices.ContainsFunc(c.Rows, func(r view.ComparedRow) bool { return r.Varies }):
		return say.New("nothing is compared")
	case c.Answered == 0:
		return say.New("nothing is compared: no value has come from %s", nodes)
	}
	return say.New("no difference was found in %d keys on %s, at index %d", c.Answered, nodes, c.Applied)
}

// RecordResult records a step of a node that ends a comparison. result is nil for none.
func RecordResult(c *sim.Cluster, id view.NodeID, result *Comparison) error {
	var found []*view.Violation
	if result != nil {
		result.Step = c.Log.Len()
		c.Log.ChangeTiming().Compared = &result.Comparison
		found = violationsOf(&result.Comparison)
	}
	c.Log.Violate(found)
	if err := c.Log.Record(view.Step{Kind: view.KindRequest, Node: id}); err != nil || found == nil {
		return err
	}
	return c.Mode.AfterStep(&safety.Violated{Violation: found[0]})
}

// violationsOf returns a violation for the first wrong row of a comparison, nil for none.
func violationsOf(c *view.Comparison) []*view.Violation {
	row := c.FirstWrong()
	if row == nil {
		return nil
	}
	v := &view.Violation{Property: view.StateMachineSafety, Nodes: row.Wrong, Index: c.Applied, Steps: [2]int{c.Step, c.Step}}
	v.Text = say.New("the stores differ at index %d: %s", c.Applied, agreement.SayAnswers(c.Nodes, row))
	if row.Logged != nil {
		v.Steps[0] = row.Logged.Step
		v.Text = say.New("%s, although the last put up to index %d is %s", agreement.SayAnswers(c.Nodes, row), c.Applied, row.Logged.Answer())
	}
	if row.Overlap != nil {
		v.Text = say.New("%s; %s", agreement.SayAnswers(c.Nodes, row), row.Overlap)
	}
	return []*view.Violation{v}
}

// NewComparison returns a comparison of the members that have applied the most entries, among those that can be asked.
func NewComparison(c *sim.Cluster, canBeAsked func(*sim.Member) bool) *Comparison {
	result := &Comparison{}
	for _, m := range c.Members.All {
		switch {
		case m.Node == nil || m.Removed || !canBeAsked(m) || m.Now.Applied < result.Applied:
		case m.Now.Applied > result.Applied:
			result.Applied, result.Nodes = m.Now.Applied, []view.NodeID{m.ID}
		default:
			result.Nodes = append(result.Nodes, m.ID)
		}
	}
	return result
}

// JudgeRow sets the wrong nodes of a row. put is the last one of its key, nil for none.
func JudgeRow(row *view.ComparedRow, q agreement.Question, put *view.Request) {
	wrong, byLog := q.Wrong()
	row.Wrong, row.Logged = nil, nil
	if len(wrong) > 0 {
		row.Wrong = wrong
	}
	if byLog {
		row.Logged = put
	}
}
