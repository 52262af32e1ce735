package cluster

import (
	"slices"

	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/internal/nodefacts"
	"raftviz/cluster/internal/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file compares the stores of a user's program. raftviz sees them only through GET.

// lingerParts has the waits between the attempts of a comparison, as parts of the program's patience. A program can apply
// entries on the real clock, long after its loop has got them. So a difference counts only if it lasts.
var lingerParts = []int{100, 30, 10}

// topic is something that a comparison asks for.
type topic struct {
	request wire.Request
	// key is "" for a GET of the user that names no key.
	key string
}

// compare implements Lab.Compare.
func (l *processes) compare() (*comparison, error) { return l.whileWrong(l.compareOnce) }

// whileWrong repeats a comparison while it has a wrong answer, and lets the processes run on the real clock meanwhile.
func (l *processes) whileWrong(compare func() (*comparison, error)) (*comparison, error) {
	c, err := compare()
	for _, parts := range lingerParts {
		if err != nil || c.FirstWrong() == nil {
			break
		}
		if m := l.nextUp(0); m != nil {
			m.stepped.Do(wire.Command{Kind: wire.Linger, Parts: parts})
			l.updateMember(m, nil)
		}
		c, err = compare()
	}
	return c, err
}

func (l *processes) compareOnce() (*comparison, error) {
	if err := l.settleWhileAsking(); err != nil {
		return nil, err
	}
	past := agreement.Read(l.Walk)
	c, topics := l.newComparison(isAtRestIn(past)), l.topics(past)
	calls := l.askAll(c.Nodes, topics)
	if slices.ContainsFunc(slices.Concat(calls...), isOpen) { // a linearizable GET needs the cluster
		if err := l.settleWhileAsking(); err != nil {
			return nil, err
		}
	}
	l.judgeAll(c, topics, calls, past)
	return c, nil
}

// settleWhileAsking settles. What the requests so far have caused gets a step of its own before.
func (l *processes) settleWhileAsking() error {
	r := &l.recorder
	if isPending := l.pendingNode(nil) != nil || l.pendingMessage(nil) >= 0; isPending && len(r.Changed()) > 0 {
		id := r.Changed()[0].ID
		r.Events = slices.Insert(r.Events, 0, view.Event{Kind: view.Compared, Node: id, Reason: say.New("the members are asked for their stores")})
		if err := l.record(view.Step{Kind: view.KindRequest, Node: id}); err != nil {
			return err
		}
	}
	return l.Settle()
}

func isOpen(c *debuggee.Call) bool { return c.Answer() == view.Answer{} }

// isAtRestIn returns whether the store of a member must have exactly the entries that its raft counts as applied.
func isAtRestIn(past *agreement.Past) func(*member) bool {
	return func(m *member) bool {
		isMember := m.now.Config.Has(m.id)
		return isMember && m.now.Ready == nil && nodefacts.Halt(&m.now) == nil && !past.MayBeAhead(&m.now)
	}
}

// topics returns a GET for each key that a request has used, and the user's own GETs.
func (l *processes) topics(past *agreement.Past) (all []topic) {
	add := func(t topic) {
		if !slices.ContainsFunc(all, func(known topic) bool { return known.request == t.request }) {
			all = append(all, t)
		}
	}
	get := l.cluster.Forms.Get
	for _, key := range past.Keys() {
		all = append(all, topic{get.Fill(key, ""), key})
	}
	for _, r := range l.ofUser {
		if key := get.KeyIn(r.Target); key != "" {
			add(topic{get.Fill(key, ""), key})
		}
		if r.Method == "GET" {
			add(topic{request: r.Request})
		}
	}
	return all
}

// askAll returns for each topic the call to each node. A node can stop meanwhile, and then has not answered.
func (l *processes) askAll(nodes []view.NodeID, topics []topic) [][]*debuggee.Call {
	calls := make([][]*debuggee.Call, len(topics))
	for i, t := range topics {
		for _, id := range nodes {
			call := &debuggee.Call{}
			if m := l.memberUp(id); m != nil {
				call = m.stepped.Send(t.request, debuggee.OfComparison)
				l.updateMember(m, nil)
			}
			calls[i] = append(calls[i], call)
		}
	}
	return calls
}

// judgeAll adds a row for each topic to a comparison.
func (l *processes) judgeAll(c *comparison, topics []topic, calls [][]*debuggee.Call, past *agreement.Past) {
	for i, t := range topics {
		row := view.ComparedRow{Request: t.request.String(), Key: t.key, Answers: say.Each(calls[i], (*debuggee.Call).Answer)}
		q := agreement.Question{Nodes: c.Nodes, Answers: row.Answers, Leader: l.leaderOfAll(c.Nodes)}
		var put *view.Request
		if t.key != "" {
			put, q.Logged = past.Allowed(t.key, c.Applied)
		}
		if judgeRow(&row, q, put); row.Logged != nil && !l.logDecides(t.key) {
			q.Logged = nil
			judgeRow(&row, q, nil)
		}
		c.Rows, c.asked = append(c.Rows, row), c.asked+1
		if slices.ContainsFunc(row.Answers, view.Answer.ShowsStore) {
			c.answered++
		}
	}
}

// leaderOfAll returns the leader if the members have caught up with it, and the network has no fault. Otherwise it returns 0.
func (l *processes) leaderOfAll(nodes []view.NodeID) view.NodeID {
	v := l.View()
	links := v.Links
	isWhole := links == nil || len(links.Cut)+len(links.Groups)+len(links.Rules) == 0
	if !isWhole || l.settings.Delay > 0 || v.Leader() == 0 {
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
func (l *processes) compareWithLastGet(m *member, key string) *comparison {
	last, now := l.gets[key], answeredGet{m.id, m.now.Applied, l.newest.Answer()}
	if !now.answer.ShowsStore() {
		return nil
	}
	l.gets[key] = now
	isOfOtherNode := last.node != 0 && last.node != now.node
	differs := isOfOtherNode && last.applied == now.applied && !last.answer.Means(now.answer)
	if !differs || l.isKnownToDiffer(key, now.applied) || !l.showsPlainValues(key) {
		return nil
	}
	past, topics := agreement.Read(l.Walk), []topic{{request: l.cluster.Forms.Get.Fill(key, "")}}
	c, _ := l.whileWrong(func() (*comparison, error) {
		c := l.newComparison(isAtRestIn(past))
		l.judgeAll(c, topics, l.askAll(c.Nodes, topics), past)
		return c, nil
	})
	if c.FirstWrong() == nil {
		return nil
	}
	c.Rows[0].Key = key
	return c
}

// isKnownToDiffer reports whether the last comparison has found a key wrong at an index.
func (l *processes) isKnownToDiffer(key string, applied uint64) bool {
	last := l.View().Timing.Compared
	isWrong := func(row view.ComparedRow) bool { return row.Key == key && len(row.Wrong) > 0 }
	return last != nil && last.Applied == applied && slices.ContainsFunc(last.Rows, isWrong)
}
