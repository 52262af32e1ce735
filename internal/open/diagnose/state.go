package diagnose

import (
	"cmp"
	"maps"
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// The states of a member, and the answers to the question whether there is a quorum. The JSON report has the values.
const (
	running  = "running"
	starting = "starting"
	down     = "down"
	removed  = "removed"
	unknown  = "unknown"
	yes      = "yes"
	no       = "no"
)

// state is the state of the cluster at the end of the logs.
type state struct {
	calendar
	time int64
	// endsLater is set if lines without a time follow the last one with a time.
	endsLater bool
	members   []memberState
	leader    view.NodeID
	term      uint64
	quorum    string
	// clusterOf is a member of the cluster that quorum is about. It is 0 unless several clusters run.
	clusterOf view.NodeID
	// probable is about the leader and the quorum.
	probable bool
	// leaderless has the members that say that they know no leader, in logs that reach the end.
	leaderless []view.NodeID
	alarms     []activeAlarm
}

type memberState struct {
	id    view.NodeID
	state string
	// time is the time of the member's last line, 0 if it has no log.
	time              int64
	probable, learner bool
	// apart is set if the member belongs to another cluster than most members.
	apart bool
}

type activeAlarm struct {
	Name     string `json:"name"`
	Probable bool   `json:"probable"`
}

// stateNeeds has the facts that stateAtEnd reads.
const stateNeeds = facts.Configs | facts.Leaders | facts.Breaks | facts.Barriers | facts.Downs | facts.Alarms

// Ended returns the members whose processes had ended at the end of the logs.
func Ended(e *evidence.Evidence) (ids []view.NodeID) {
	for _, m := range historyOf(e, stateNeeds).stateAtEnd().members {
		if m.state == down || m.state == removed {
			ids = append(ids, m.id)
		}
	}
	return ids
}

// Leader returns the member that led with a quorum at the end of the logs, 0 if none did or if it is unknown.
func Leader(e *evidence.Evidence) view.NodeID { return historyOf(e, stateNeeds).stateAtEnd().leader }

func (h *history) stateAtEnd() state {
	s := state{calendar: h.calendar, time: h.End, quorum: unknown}
	if len(h.Lines) == 0 {
		return s
	}
	s.endsLater = slices.ContainsFunc(h.Lives, func(p *facts.Life) bool { return h.Latest(p.Last()) == facts.Forever })
	config, outages := h.main.Config(facts.Forever), map[view.NodeID]*facts.Outage{}
	for _, o := range h.Outages {
		outages[o.Peer] = o
	}
	downs := h.lastingDowns()
	for _, m := range h.Members {
		if h.isListed(m.ID, config) {
			one := h.stateOf(m.ID, downs[m.ID], outages[m.ID])
			one.learner = config != nil && slices.Contains(config.Learners, m.ID)
			s.members = append(s.members, one)
		}
	}
	h.findQuorum(&s, config, outages)
	s.clusterOf = h.mainAmongSeveral()
	s.probable = s.probable || s.quorum != unknown && slices.ContainsFunc(h.Twins, func(t repair.Twin) bool { return t.Host != 0 })
	for _, a := range h.Alarms {
		if a.Disarmed == facts.None && a.Defragmented == facts.None {
			s.alarms = append(s.alarms, activeAlarm{a.Name, h.alarmStatus(a) != ongoing})
		}
	}
	return s
}

// lastingDowns returns the processes that ended and did not come back.
func (h *history) lastingDowns() map[view.NodeID]*facts.Down {
	downs := map[view.NodeID]*facts.Down{}
	for _, d := range h.Downs {
		seenEnding := d.Outage != nil && (d.Outage.WasRefused || d.Outage.How > facts.Refused)
		if d.To == facts.Forever && (d.Life != nil || seenEnding) {
			downs[d.Member] = d
		}
	}
	return downs
}

// isListed reports whether the state has a member: one of the cluster, or one with a log that no other has replaced.
func (h *history) isListed(id view.NodeID, config *view.Config) bool {
	if config != nil && config.Has(id) {
		return true
	}
	if p := h.LifeAt(id, facts.Forever); p != nil {
		return p.Successor == nil && !h.isClient(id)
	}
	return config == nil
}

// stateOf returns the state of a member. d is the Down that lasts, and o the last Outage. Both can be nil.
func (h *history) stateOf(id view.NodeID, d *facts.Down, o *facts.Outage) memberState {
	m, p := memberState{id: id, state: unknown}, h.LifeAt(id, facts.Forever)
	history := h.main
	if p != nil {
		m.time, history = p.To, p.History
	}
	switch {
	case h.removal(history, id) != facts.None, d != nil && h.wasForcedOut(id):
		m.state = removed
	case p != nil && p.Fatal != facts.None && h.hasTwin(p.Fatal): // the others hear the twin
		m.state = down
	case d != nil:
		m.state, m.probable = h.stateAfter(d, o)
	case p != nil && p.Successor != nil:
	case o != nil && h.silentSince(p, o):
	case p == nil || p.Ending() != facts.None || p.Witness != nil: // no log has its last process
		if h.answers(id) {
			m.state, m.probable = running, true
		}
	case history != h.main && !h.twoHistoriesRun:
	default:
		m.state = h.stateIn(p)
		if m.state == running {
			m.probable, m.apart = h.End-p.To > longQuiet || p.SilentSinceDuplicate(), h.isApart(p)
		}
	}
	return m
}

// isApart reports whether a process is known to be in another cluster than most members. A restore alone does not show
// this, because it can keep all IDs.
func (h *history) isApart(p *facts.Life) bool {
	config := h.main.Config(facts.Forever)
	isNoMember := config != nil && !config.Has(p.Member)
	return p.History != h.main && (h.main.Excludes(p.History.Cluster) || p.History.Forced != facts.None || isNoMember)
}

// silentSince reports whether a member has not answered since the last line of its process, which can be nil.
func (h *history) silentSince(p *facts.Life, o *facts.Outage) bool {
	return o.Back == facts.None && (p == nil || p.To < o.From && !h.Barred(o.Peer, o.From, o.From))
}

// stateAfter returns the state of a member whose process has ended. o is its last Outage, or nil.
func (h *history) stateAfter(d *facts.Down, o *facts.Outage) (state string, probable bool) {
	complaintsEnded := o != nil && o.Blind && h.End-o.To > aftermath
	somethingListens := d.Outage != nil && d.Outage.Listens
	if !d.Confirmed && complaintsEnded || somethingListens {
		return unknown, false
	}
	if !d.Stated() {
		return down, true
	}
	p := d.Life
	onlyAskedToStop := p.Stop != facts.None && p.End == facts.None && p.Witness == nil
	return down, onlyAskedToStop || h.heardLater(p) || h.mayBeDuplicate(p)
}

// mayBeDuplicate reports whether a process found its port or its files in use, and no line says that the one before it ended.
func (h *history) mayBeDuplicate(p *facts.Life) bool {
	before := p
	for before != nil && !before.Ran && h.FoundInUse(h.failureLine(before)) {
		before = before.Previous
	}
	return before != p && (before == nil || before.Ending() == facts.None)
}

// stateIn returns the state of a process that has not ended.
func (h *history) stateIn(p *facts.Life) string {
	switch {
	case h.MayHaveEnded(p), p.SilentSinceDuplicate() && !p.Verbose:
		return unknown
	case p.Begun && !p.Ran && p.Verbose, h.failureLine(p) != facts.None:
		return starting
	case p.Ran, h.First(p.Lines, evidence.PeerUnreachable, evidence.SlowDisk, evidence.NoLeader) != facts.None:
		return running
	}
	return unknown
}

// answers reports whether the others heard from a member, and have not lost it since.
func (h *history) answers(id view.NodeID) bool {
	at := h.Contact(id)
	return at != facts.None && !slices.ContainsFunc(h.BreaksTo(id, h.Time(at), facts.Forever), func(b *facts.Break) bool { return b.Back == facts.None })
}

// poll has what the members say about the leader at the ends of their logs.
type poll struct {
	states map[view.NodeID]memberState
	// follows has the leader of each member whose log says it. It is 0 for a member that knows none.
	follows map[view.NodeID]view.NodeID
	// leader is the one with the highest term. It is 0 if that member does not run, or names another leader.
	leader view.NodeID
	term   uint64
}

func (h *history) pollOf(members []memberState) poll {
	o := poll{states: map[view.NodeID]memberState{}, follows: map[view.NodeID]view.NodeID{}}
	for _, m := range members {
		o.states[m.id] = m
		p := h.LifeAt(m.id, facts.Forever)
		takesPart := p != nil && m.state == running && p.History == h.main
		if !takesPart || p.Ending() != facts.None {
			continue
		}
		leader, line := h.LeaderOf(p, facts.Forever)
		wouldShowChange := p.Verbose || h.Is(line, evidence.NoLeader) && p.To-h.Time(line) < h.ElectionTime()
		if line == facts.None || !wouldShowChange || leader == 0 && h.endsBeforeElection(p, line) {
			continue
		}
		o.follows[m.id] = leader
		if leader != 0 && h.Lines[line].Term > o.term {
			o.leader, o.term = leader, h.Lines[line].Term
		}
	}
	if own, ok := o.follows[o.leader]; ok && own != o.leader || o.states[o.leader].state != running {
		o.leader, o.term = 0, 0
	}
	return o
}

// endsBeforeElection reports whether the log of a process ends too early to show whether it found the newest leader.
// line is the last one in which it knew no leader.
func (h *history) endsBeforeElection(p *facts.Life, line int) bool {
	if len(h.Leaders) == 0 {
		return false
	}
	newest := last(h.Leaders)
	return newest.Term >= h.Lines[line].Term && p.To-h.Time(newest.Line) < h.Timeout
}

// mayFollow reports whether nothing says that a member is down or knows no leader.
func (o *poll) mayFollow(id view.NodeID) bool {
	leader, known := o.follows[id]
	return o.states[id].state != down && (!known || leader != 0)
}

// showsQuorum reports whether there is a leader that a majority may follow. If config is nil, all named members count.
func (o *poll) showsQuorum(config *view.Config) bool {
	return o.leader != 0 && cmp.Or(config, &view.Config{Voters: slices.Collect(maps.Keys(o.states))}).Majority(o.mayFollow)
}

// findQuorum sets the leader and the quorum. A quorum is certain if the logs of a majority name the same leader at
// their ends, and no connection between them is broken.
func (h *history) findQuorum(s *state, config *view.Config, outages map[view.NodeID]*facts.Outage) {
	o := h.pollOf(s.members)
	s.leaderless = h.sorted(func(id view.NodeID) bool {
		leader, known := o.follows[id]
		return known && leader == 0 && h.End-o.states[id].time <= longQuiet
	})
	switch {
	case config != nil && !config.Majority(o.mayFollow):
		s.quorum = no
		s.probable = config.Majority(func(id view.NodeID) bool {
			_, known := o.follows[id]
			mayHaveLeader := len(config.Voters) == 1 || h.End-o.states[id].time > h.ElectionTime()
			return o.mayFollow(id) || o.states[id].probable || known && mayHaveLeader
		})
	case config != nil && !config.Majority(func(id view.NodeID) bool { return o.mayFollow(id) && !h.wasNeverSeen(id) }):
		s.quorum, s.probable = no, true
	case o.showsQuorum(config):
		s.quorum, s.leader, s.term = yes, o.leader, o.term
		// A member that still looks for a leader can know more than the silent log of the leader.
		doubted := slices.ContainsFunc(h.Searches, func(x *facts.Search) bool { return x.Found == facts.None && x.To > o.states[o.leader].time })
		confirms := func(id view.NodeID) bool {
			connected := outages[id] == nil || outages[id].Back != facts.None
			return o.follows[id] == o.leader && !o.states[id].probable && connected
		}
		s.probable = doubted || config == nil || o.follows[o.leader] == 0 || !config.Majority(confirms)
	}
}

// wasNeverSeen reports whether a member was added, and no log shows a sign of it.
func (h *history) wasNeverSeen(id view.NodeID) bool {
	return slices.ContainsFunc(h.Downs, func(d *facts.Down) bool { return d.Member == id && d.Life == nil && d.Outage == nil })
}

// State returns sentences about the cluster at the end of the logs: who leads, whether there is a quorum, who runs, and
// which alarms are active. There are none without logs.
func (r *Report) State() (lines []*say.Text) {
	s := &r.state
	if len(s.members) == 0 {
		return nil
	}
	lines = texts(s.headline())
	var groups []*say.Text
	for _, group := range []struct {
		state string
		label *say.Text
	}{{running, say.New("running")}, {starting, say.New("still starting")}, {down, say.New("down")}, {removed, say.New("removed")}, {unknown, say.New("unknown")}} {
		var names []*say.Text
		for _, m := range s.members {
			if m.state == group.state {
				names = append(names, r.describeMember(m))
			}
		}
		if names != nil {
			groups = append(groups, say.New("%s: %s", group.label, say.Join(names, ", ")))
		}
	}
	lines = append(lines, say.New("%s", say.Join(groups, "; ")))
	for _, a := range s.alarms {
		lines = append(lines, hedged(a.Probable, say.New("the alarm %s is active, and writes fail", a.Name)))
	}
	return lines
}

// headline says who leads at the end of the logs, and whether there is a quorum.
func (s *state) headline() *say.Text {
	cluster := map[string]*say.Text{
		yes:     say.New("%v leads term %d with a quorum", s.leader, s.term),
		no:      say.New("there is no leader with a quorum"),
		unknown: say.New("the leader and the quorum are unknown"),
	}[s.quorum]
	if s.quorum == unknown && s.leaderless != nil {
		cluster = say.New("no leader is known to %s; the logs do not show whether the others have one", say.Join(s.leaderless, ", "))
	}
	if s.quorum == no && s.clusterOf != 0 {
		cluster = say.New("the cluster of %v has no leader with a quorum", s.clusterOf)
	}
	if s.time == 0 {
		return say.New("at the end of the logs: %s", hedged(s.probable, cluster))
	}
	return say.New("at the end of the logs (%v): %s", orLater(s.endsLater, s.clock(s.time)+" UTC"), hedged(s.probable, cluster))
}

func (r *Report) describeMember(m memberState) *say.Text {
	name := say.New("%v", m.id)
	names := r.Evidence.Names()
	if names[m.id] != "" && hexID(m.id) != "" && slices.ContainsFunc(r.state.members, func(o memberState) bool { return o.id != m.id && names[o.id] == names[m.id] }) {
		name = say.New("%v (ID %s)", m.id, hexID(m.id))
	}
	if m.learner {
		name = say.New("%s (learner)", name)
	}
	if m.apart {
		name = say.New("%s (in another cluster)", name)
	}
	if m.probable {
		name = say.New("%s (probably)", name)
	}
	return name
}

// allClear reports whether the logs show a working cluster, in which only planned things happened.
func (r *Report) allClear() bool {
	return r.state.quorum == yes && len(r.unexplained) == 0 &&
		!slices.ContainsFunc(r.state.members, func(m memberState) bool { return m.apart || m.state != running && m.state != removed }) &&
		!slices.ContainsFunc(r.Evidence.Files, func(f *evidence.File) bool { return f.UnassignedEnd != 0 }) &&
		!slices.ContainsFunc(r.Incidents, func(in Incident) bool { return in.weight != planned || in.status != over })
}
