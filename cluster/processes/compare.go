package processes

import (
	"slices"

	"raftviz/cluster/act"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// This file compares the stores of a user's program. raftviz sees them only through GET.

// topic is something that a comparison asks for.
type topic struct {
	request wire.Request
	// key is "" for a GET of the user that names no key.
	key string
}

// asking says when a comparison waits for the answers that need the cluster, such as that of a linearizable GET.
type asking uint8

const (
	allAtOnce asking = iota
	oneByOne
	withoutSteps // it does not wait
)

// comparison adds what only the comparison of a program has.
type comparison struct {
	*act.Comparison
	// topics has an element for each row.
	topics []topic
	// neededCluster is set if an answer has not come at once. hasOverlapped is set if other requests were sent meanwhile.
	neededCluster, hasOverlapped bool
	// hasProposed is set if a GET has proposed an entry. early names one that was answered before its commit, nil for none.
	hasProposed bool
	early       *say.Text
}

func (g *Group) compareOnce(how asking) (*comparison, error) {
	if err := g.settleWhileAsking(); err != nil {
		return nil, err
	}
	past := agreement.Read(g.sim.Log.History.Kept().Walk)
	return g.compareTopics(g.topics(past), past, how)
}

func (g *Group) compareTopics(topics []topic, past *agreement.Past, how asking) (*comparison, error) {
	c := &comparison{Comparison: act.NewComparison(g.sim, isAtRestIn(past)), topics: topics}
	calls, err := g.askAll(c, how)
	if err != nil {
		return nil, err
	}
	for i, t := range topics {
		g.addRow(c, t, calls[i], past)
	}
	return c, nil
}

// settleWhileAsking settles. What the requests so far have caused gets a step of its own before.
func (g *Group) settleWhileAsking() error {
	r := g.sim.Log
	if g.sim.Schedule.HasWork() && len(r.Changed()) > 0 {
		id := r.Changed()[0].ID
		r.Events = slices.Insert(r.Events, 0, view.Event{Kind: view.Compared, Node: id, Reason: say.New("the members are asked for their stores")})
		if err := g.sim.Log.Record(view.Step{Kind: view.KindRequest, Node: id}); err != nil {
			return err
		}
	}
	return act.Settle(g.sim)
}

func isOpen(c *debuggee.Call) bool { return c.Answer() == view.Answer{} }

// isAtRestIn returns whether the store of a member must have exactly the entries that its raft counts as applied.
func isAtRestIn(past *agreement.Past) func(*sim.Member) bool {
	return func(m *sim.Member) bool {
		isMember := m.Now.Config.Has(m.ID)
		return isMember && m.Now.Ready == nil && nodefacts.Halt(&m.Now) == nil && !past.MayBeAhead(&m.Now)
	}
}

// topics returns a GET for each key that a request has used, and the user's own GETs.
func (g *Group) topics(past *agreement.Past) (all []topic) {
	add := func(t topic) {
		if !slices.ContainsFunc(all, func(known topic) bool { return known.request == t.request }) {
			all = append(all, t)
		}
	}
	get := g.Debuggee.Forms.Get
	for _, key := range past.Keys() {
		all = append(all, topic{get.Fill(key, ""), key})
	}
	for _, r := range g.ofUser {
		if key := get.KeyIn(r.Target); key != "" {
			add(topic{get.Fill(key, ""), key})
		}
		if r.Method == "GET" {
			add(topic{request: r.Request})
		}
	}
	return all
}

// askAll returns for each topic the call to each node.
func (g *Group) askAll(c *comparison, how asking) ([][]*debuggee.Call, error) {
	calls := make([][]*debuggee.Call, len(c.topics))
	for i, t := range c.topics {
		for _, id := range c.Nodes {
			call := g.askFor(t, id)
			calls[i], c.neededCluster = append(calls[i], call), c.neededCluster || isOpen(call)
			if how != oneByOne || !isOpen(call) {
				continue
			}
			if err := g.settleWhileAsking(); err != nil {
				return nil, err
			}
		}
	}
	c.hasOverlapped = how == allAtOnce && slices.ContainsFunc(slices.Concat(calls...), isOpen)
	if c.hasOverlapped {
		return calls, g.settleWhileAsking()
	}
	return calls, nil
}

// askFor sends a GET. The node can have stopped during the comparison, and then does not answer.
func (g *Group) askFor(t topic, id view.NodeID) *debuggee.Call {
	m := g.sim.Members.GetUp(id)
	if m == nil {
		return &debuggee.Call{}
	}
	call := g.running[m.ID].Send(t.request, debuggee.OfComparison)
	g.sim.Host.Update(m, nil)
	return call
}

// addRow judges the answers of the nodes to a topic.
func (g *Group) addRow(c *comparison, t topic, calls []*debuggee.Call, past *agreement.Past) {
	row := view.ComparedRow{Request: t.request.String(), Key: t.key, Answers: say.Each(calls, (*debuggee.Call).Answer), Varies: g.varying[t.request]}
	if !row.Varies {
		g.judgeAnswers(c, &row, past)
	}
	c.Rows, c.Asked = append(c.Rows, row), c.Asked+1
	if !row.Varies && slices.ContainsFunc(row.Answers, view.Answer.ShowsStore) {
		c.Answered++
	}
	for i, call := range calls {
		c.hasProposed = c.hasProposed || call.HasProposed()
		if call.IsEarly && c.early == nil {
			c.early = say.New("%v has answered %s before it had that request's own entry as committed", c.Nodes[i], say.OneLine(row.Request))
		}
	}
}

func (g *Group) judgeAnswers(c *comparison, row *view.ComparedRow, past *agreement.Past) {
	q := agreement.Question{Nodes: c.Nodes, Answers: row.Answers, Leader: g.leaderOfAll(c.Nodes)}
	var put *view.Request
	if row.Key != "" {
		put, q.Logged = past.Allowed(row.Key, c.Applied)
	}
	if act.JudgeRow(row, q, put); row.Logged != nil && !g.logDecides(put) {
		q.Logged = nil
		act.JudgeRow(row, q, nil)
	}
	if row.Wrong != nil && g.isOnlyGuessed(row.Key, past) && g.differsFromStart(row.Key) {
		row.Wrong = nil
	}
}

// isOnlyGuessed reports whether a key is known only from the path of a write. Nobody has asked for its GET then.
func (g *Group) isOnlyGuessed(key string, past *agreement.Past) bool {
	isItsGet := func(r sentRequest) bool { return r.Request == g.Debuggee.Forms.Get.Fill(key, "") }
	return key != "" && !slices.Contains(past.Keys(), key) && !slices.ContainsFunc(g.ofUser, isItsGet)
}

// leaderOfAll returns the leader if the members have caught up with it, and the network has no fault. Otherwise it returns 0.
func (g *Group) leaderOfAll(nodes []view.NodeID) view.NodeID {
	v := g.sim.Log.View()
	if v.Links.IsDisturbed() || g.sim.Settings.Delay > 0 || v.Leader() == 0 {
		return 0
	}
	hasCaughtUp := func(id view.NodeID) bool { return !slices.Contains(v.Lagging(), id) }
	config := v.Node(v.Leader()).Config
	if !config.Majority(hasCaughtUp) || slices.ContainsFunc(nodes, func(id view.NodeID) bool { return !config.Has(id) || !hasCaughtUp(id) }) {
		return 0
	}
	return v.Leader()
}

// answeredGet is a get of a node that had applied the entries up to an index.
type answeredGet struct {
	node    view.NodeID
	applied uint64
	answer  view.Answer
}

// compareWithLastGet compares the stores for a key, if two gets have got different answers at the same index. It returns nil
// unless they really differ. The comparison adds no step, so it needs answers that come at once.
func (g *Group) compareWithLastGet(m *sim.Member, key string) *act.Comparison {
	last, now := g.gets[key], answeredGet{m.ID, m.Now.Applied, g.newest.Answer()}
	if !now.answer.ShowsStore() {
		return nil
	}
	g.gets[key] = now
	isOfOtherNode := last.node != 0 && last.node != now.node
	differs := isOfOtherNode && last.applied == now.applied && !last.answer.Means(now.answer)
	if !differs || g.isKnownToDiffer(key, now.applied) || !g.showsPlainValues(key) {
		return nil
	}
	past, topics := agreement.Read(g.sim.Log.History.Kept().Walk), []topic{{request: g.Debuggee.Forms.Get.Fill(key, "")}}
	compare := func() (*comparison, error) { return g.compareTopics(topics, past, withoutSteps) }
	c, _ := compare() // only a step can fail
	c, _ = g.confirm(c, compare)
	if c.FirstWrong() == nil {
		return nil
	}
	c.Rows[0].Key = key
	return c.Comparison
}

// isKnownToDiffer reports whether the last comparison has found a key wrong at an index.
func (g *Group) isKnownToDiffer(key string, applied uint64) bool {
	last := g.sim.Log.View().Timing.Compared
	isWrong := func(row view.ComparedRow) bool { return row.Key == key && len(row.Wrong) > 0 }
	return last != nil && last.Applied == applied && slices.ContainsFunc(last.Rows, isWrong)
}
