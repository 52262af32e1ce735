package repair

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// memory is what the members have and remember at one point of a repair.
type memory struct {
	// files has the files of each member. They are nil for a member that got its data from the others.
	files map[view.NodeID]*Files
	// known has the members whose logs a running member may remember, and replaced those of them that have other files now.
	known    []view.NodeID
	replaced map[view.NodeID]bool
}

func running(v *view.View) []view.NodeID { return v.Where(func(n *view.Node) bool { return n.Up }) }

// judgeActions finds the actions that fail, and those whose result depends on chance. It returns the memory at the end.
func (p *Plan) judgeActions() *memory {
	m := &memory{files: map[view.NodeID]*Files{}, known: slices.Clone(p.first), replaced: map[view.NodeID]bool{}}
	for _, s := range p.r.Sources {
		m.files[s.ID] = s.Files
	}
	p.judgeStart(p.r.Begin, p.first, m.files)
	for i, a := range p.r.Actions {
		if len(running(a.Before)) == 0 {
			m.known, m.replaced = nil, map[view.NodeID]bool{}
		}
		p.doubt(a.Doubt)
		if a.Refused != nil {
			p.fail(say.New("%v: %s", cmp.Or(a.Via, a.Member), a.Refused))
			continue
		}
		switch a.Kind {
		case Wipe, Restore:
			m.files[a.Member], m.replaced[a.Member] = a.Files, slices.Contains(m.known, a.Member)
		case Start, Force, Join:
			p.judgeProcess(a, m)
		case Add, AddLearner, Promote, Remove:
			p.doubt(p.uncommitted(i))
		case Disarm:
			p.doubt(stillFull(a))
		}
	}
	p.fail(differing(p.end.Where(func(n *view.Node) bool { return n.Up && !n.Removed }), m.files))
	return m
}

// judgeProcess examines an action that starts a member.
func (p *Plan) judgeProcess(a *Action, m *memory) {
	id, others := a.Member, running(a.Before)
	switch {
	case a.Kind == Start && a.Before.Node(id).Removed:
		p.fail(say.New("%v starts, although it was removed", id))
		return
	case a.Kind == Force && len(others) > 0:
		p.doubt(say.New("other members run while %v starts a new cluster, so there can be two clusters", id))
		return
	case a.Kind == Force && p.hasOldAddress(id, m.files[id]):
		p.doubt(say.New("the files of %v have an old peer URL for it, at which new members would look for it", id))
	case m.replaced[id]:
		p.doubt(say.New("%v has lost entries, and panics if the leader of that time still leads", id))
	case p.mayHaveLostEntries(a, m) && p.onlyRealLeaderRemembers(a):
		p.doubt(say.New("%v panics if it lacks entries that it has acknowledged to %v, which still leads", id, a.Before.Leader()))
	}
	m.known = append(m.known, id)
	if a.Kind == Join {
		p.doubt(differing(others, m.files)) // it gets the database of the member that leads by chance
	}
	isOldMember := a.Kind == Start || a.Kind == Join && p.r.hasRun(id)
	if isOldMember {
		p.judgeStart(a.After, append(others, id), m.files)
	} else if f := m.files[id]; f != nil {
		p.doubt(f.Doubt)
	}
}

// mayHaveLostEntries reports whether a member that has run before starts without files, or from a copy that is behind.
func (p *Plan) mayHaveLostEntries(a *Action, m *memory) bool {
	if a.Kind == Join {
		return p.r.hasRun(a.Member)
	}
	_, hasOtherFiles := m.replaced[a.Member]
	return hasOtherFiles && a.After.Node(a.Member).Log.Last() < newestOf(p.r.Sources).Committed
}

// onlyRealLeaderRemembers reports whether the real leader may have a Match for the starting member that the lab's leader lacks.
// The lab begins with a new election, which resets Match. The real leader keeps Match until its term ends.
func (p *Plan) onlyRealLeaderRemembers(a *Action) bool {
	first, now := p.r.Begin.Node(p.r.Begin.Leader()), a.Before.Node(a.Before.Leader())
	stillLeads := first != nil && now != nil && now.ID == first.ID && now.Term == first.Term
	return stillLeads && first.ProgressOf(a.Member).Match == 0
}

// hasOldAddress reports whether the files of a member lack a later change of its peer URLs. f can be nil.
func (p *Plan) hasOldAddress(id view.NodeID, f *Files) bool {
	return f != nil && !slices.Equal(f.Members[id].PeerURLs, p.r.member(id).PeerURLs)
}

// uncommitted says that the change of the members in action i was not applied before the next action, nil if it was.
func (p *Plan) uncommitted(i int) *say.Text {
	a := p.r.Actions[i]
	if a.Applied != 0 && (a.Applied <= p.after(i).Step || p.joinsNext(i)) {
		return nil
	}
	return say.New("the change of %v was not committed before the next command; use \"run 10\" after it", a.Member)
}

// joinsNext reports whether action i adds a member that starts at once, and is applied before the action after that.
func (p *Plan) joinsNext(i int) bool {
	all := p.r.Actions
	return i+1 < len(all) && all[i+1].Kind == Join && all[i+1].Member == all[i].Member && all[i].Applied <= p.after(i+1).Step
}

// judgeStart examines members that run together with the logs that they have in v.
func (p *Plan) judgeStart(v *view.View, running []view.NodeID, files map[view.NodeID]*Files) {
	newest := newestOf(p.r.Sources)
	behind := func(id view.NodeID) bool {
		n, e := v.Node(id), newest.Log.Entry(newest.Committed)
		return slices.Contains(running, id) && (n.Log.Last() < newest.Committed || e != nil && !Keeps(e, n.Log))
	}
	cluster := clusterOf(p.r.Sources)
	for _, id := range running {
		if f := files[id]; f != nil && cluster != 0 && f.Cluster != cluster {
			p.fail(say.New("the files of %v are from another cluster", id))
		} else if f != nil {
			p.doubt(f.Doubt)
		}
		if newest.Config != nil && !newest.Config.Has(id) && v == p.r.Begin {
			p.fail(say.New("%v starts, although it was removed", id))
		}
		log := v.Node(id).Log
		change := log.Entry(log.NextConfChange(newest.Committed + 1))
		if v.Tick == 0 && change != nil && count(running, func(id view.NodeID) bool { return !Keeps(change, v.Node(id).Log) }) > 0 {
			p.doubt(say.New("only some members have %s, so the result depends on who wins the election", view.SayEntry(change)))
		}
		p.restartAll = p.restartAll || behind(id) && p.r.Begin.Leader() == 0
	}
	if newest.Config != nil && newest.Config.Majority(behind) {
		p.doubt(say.New("a majority lacks committed entries, so the result depends on who wins the election"))
	}
}

// clusterOf returns the cluster ID in the newest WAL that was read, 0 for none.
func clusterOf(sources []Source) uint64 {
	newest := newestOf(slices.DeleteFunc(slices.Clone(sources), func(s Source) bool { return s.Files.LacksWAL() }))
	if newest.Files == nil {
		return 0
	}
	return newest.Files.Cluster
}

// differing names two members that still have databases that differed before the repair, nil if there are none.
func differing(ids []view.NodeID, files map[view.NodeID]*Files) *say.Text {
	for i, a := range ids {
		for _, b := range ids[:i] {
			if differ, _ := Differ(files[a], files[b]); differ {
				return say.New("the databases of %v and %v differ", b, a)
			}
		}
	}
	return nil
}

// judgeEnd examines the cluster after the repair.
func (p *Plan) judgeEnd(m *memory) {
	leader := p.end.Node(p.end.Leader())
	if leader == nil || leader.Removed {
		if slices.ContainsFunc(p.end.Nodes, func(n *view.Node) bool {
			return n.Up && n.Config.Majority(func(id view.NodeID) bool { return Connected(p.end, n.ID, id) })
		}) {
			p.doubt(say.New("there is no leader yet; use \"run 50\""))
		} else {
			p.fail(say.New("no majority of the voters runs"))
		}
		return
	}
	for _, n := range p.end.Nodes {
		switch member := leader.Config.Has(n.ID); {
		case !member && n.Up && !n.Removed && leader.Applied == leader.Log.Last():
			p.fail(say.New("%v runs, but is not in the cluster of %v", n.ID, leader.ID))
		case !member:
		case !n.Up:
			p.fail(say.New("%v is a member, and does not run", n.ID))
		case n.Lead != leader.ID || n.Applied != leader.Log.Last() || n.KV.Database().Applied > n.Applied:
			p.doubt(say.New("%v has not caught up yet; use \"run 20\"", n.ID))
		case len(n.KV.Database().Alarms) > 0:
			p.fail(Alarmed(n.KV))
		case !n.KV.Equal(leader.KV):
			p.judgeDifference(leader, n, m)
		}
	}
}

// judgeDifference examines two members that have applied the same entries, and have different keys in the lab. Keys that
// the lab does not know, as with authentication, are equal if the members began with databases that agree.
func (p *Plan) judgeDifference(a, b *view.Node, m *memory) {
	if !a.KV.Database().Partial && !b.KV.Database().Partial {
		p.fail(say.New("the databases of %v and %v differ", a.ID, b.ID))
		return
	}
	haveOwnFiles := m.files[a.ID] != nil && m.files[b.ID] != nil
	if _, compared := Differ(m.files[a.ID], m.files[b.ID]); haveOwnFiles && !compared {
		p.doubt(say.New("the databases of %v and %v cannot be compared", a.ID, b.ID))
	}
}
