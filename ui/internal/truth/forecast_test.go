package truth

import (
	"slices"

	"raftviz/cluster/view"
)

const forecastFormat = `with "run %d", %s`

// forecastRun returns a branch on which the command of the forecast has run.
func (s *statement) forecastRun() *branch {
	return remember(s.moment, "forecast", func() *branch {
		b := s.branch()
		b.do("run %d", s.after(forecastFormat).int(0))
		return b
	})
}

// forecastPut tries whether a put after the run of the forecast is committed. taken is false if the leader appends no entry.
func (s *statement) forecastPut() (t trial, taken bool) {
	b := s.forecastRun()
	delete(s.results, "forecast") // the put changes the branch
	l := b.view().Node(b.view().Leader())
	if l == nil || !b.do("put k v via %d", l.ID) || b.view().Node(l.ID).Log.Last() == l.Log.Last() {
		return trial{false, b}, false
	}
	e := lastEntryOf(b.view().Node(l.ID))
	b.do("run %d", s.after(forecastFormat).int(0))
	commits := func(n *view.Node) bool { return n.Commit >= e.Index && n.Log.Term(e.Index) == e.Term }
	return trial{heldOn(b, func(v *view.View) bool { return slices.ContainsFunc(v.Nodes, commits) }), b}, true
}

// forecastElections returns the steps of the forecast in which a node is elected.
func (s *statement) forecastElections() (steps []*view.Step) {
	b := s.forecastRun()
	for at := b.from + 1; at < b.lab.Len(); at++ {
		if hasEvent(b.lab.Step(at), isElected) {
			steps = append(steps, b.lab.Step(at))
		}
	}
	return steps
}

func forecastChecks() checks {
	return checks{
		"%v goes down after %d ticks": prediction(func(s *statement) bool {
			return heldOn(s.forecastRun(), func(v *view.View) bool { return v.Tick == s.v.Tick+s.int(1) && !v.Node(s.nodeID(0)).Up })
		}),
		"%v is elected after %d ticks": prediction(func(s *statement) bool {
			first := s.forecastElections()[0]
			return first.Node == s.nodeID(0) && first.Tick == s.v.Tick+s.int(1)
		}),
		"no new leader is elected":                   prediction(func(s *statement) bool { return len(s.forecastElections()) == 0 }),
		"%d elections are won in all":                prediction(func(s *statement) bool { return len(s.forecastElections()) == s.int(0) }),
		"and then no node leads":                     prediction(func(s *statement) bool { return !slices.ContainsFunc(s.forecastRun().view().Nodes, leads) }),
		"and then a put commits":                     prediction(func(s *statement) bool { t, _ := s.forecastPut(); return t.happened }),
		"and then %v does not take a put":            prediction(func(s *statement) bool { _, taken := s.forecastPut(); return !taken }),
		"and then a put does not commit in %d ticks": prediction(func(s *statement) bool { t, taken := s.forecastPut(); return taken && !t.happened }),
		"and then a safety property is violated": prediction(func(s *statement) bool {
			t, _ := s.forecastPut()
			return t.on.happened(func(e *view.Event) bool { return e.Kind == view.Violated }) != nil
		}),
	}.and(wording(forecastFormat, "there is no forecast after step %d", "there is no forecast: %s"))
}
