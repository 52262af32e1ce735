package diagnose

import (
	"slices"
	"time"

	"raftviz/cluster/evidence"
	"raftviz/cluster/evidence/internal/facts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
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
	time    int64
	members []memberState
	leader  view.NodeID
	term    uint64
	quorum  string
	// probable is about the leader and the quorum.
	probable bool
	alarms   []activeAlarm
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

// Ended returns the members whose processes had ended at the end of the logs.
func Ended(e *evidence.Evidence) (ids []view.NodeID) {
	for _, m := range historyOf(e).stateAtEnd().members {
		if m.state == down || m.state == removed {
			ids = append(ids, m.id)
		}
	}
	return ids
}

func (h *history) stateAtEnd() state {
	s := state{calendar: h.calendar, time: h.End, quorum: unknown}
	if len(h.Lines) == 0 {
		return s
	}
	downs, outages := map[view.NodeID]*facts.Down{}, map[view.NodeID]*facts.Outage{}
	for _, d := range h.Downs {
		if d.To == facts.Forever && (d.Life != nil || d.Outage != nil && d.Outage.WasRefused || d.Outage != nil && d.Outage.How > facts.Refused) {
			downs[d.Member] = d
		}
	}
	for _, o := range h.Outages {
		outages[o.Peer] = o
	}
	config := h.main.Config(facts.Forever)
	for _, m := range h.Members {
		p := h.LifeAt(m.ID, facts.Forever)
		if config != nil && config.Has(m.ID) || p != nil && p.Successor == nil || p == nil && config == nil {
			one := h.stateOf(m.ID, downs[m.ID], outages[m.ID])
			one.learner = config != nil && slices.Contains(config.Learners, m.ID)
			s.members = append(s.members, one)
		}
	}
	h.findQuorum(&s, config, outages)
	for _, a := range h.Alarms {
		if a.Disarmed == facts.None && a.Defragmented == facts.None {
			s.alarms = append(s.alarms, activeAlarm{a.Name, h.alarmStatus(a) != ongoing})
		}
	}
	return s
}

// stateOf returns the state of a member. d is the Down that lasts, and o the last Outage. Both can be nil.
func (h *history) stateOf(id view.NodeID, d *facts.Down, o *facts.Outage) memberState {
	m, p := memberState{id: id, state: unknown}, h.LifeAt(id, facts.Forever)
	history := h.main
	if p != nil {
		m.time, history = p.To, p.History
	}
	switch {
	case h.removal(history, id) != facts.None:
		m.state = removed
	case d != nil && !d.Certain && o != nil && h.End-o.To > aftermath && o.Blind:
	case d != nil && d.Outage != nil && d.Outage.Listens:
	case d != nil:
		m.state, m.probable = down, !d.Certain || p != nil && (p.Stop != facts.None && p.End == facts.None && p.Witness == nil || h.heardLater(p))
	case p != nil && p.Successor != nil:
	case o != nil && o.Back == facts.None && (p == nil || p.To < o.From):
	case p == nil || p.Ending() != facts.None || p.Witness != nil:
		if at := h.Contact(id); at != facts.None && !slices.ContainsFunc(h.BreaksTo(id, h.Time(at), facts.Forever), func(b *facts.Break) bool { return b.Back == facts.None }) {
			m.state, m.probable = running, true
		}
	case history != h.main && !h.twoHistoriesRun:
	case p.Begun && !p.Ran && p.Verbose || h.failureLine(p) != facts.None:
		m.state = starting
	case p.Ran || h.First(p.Lines, evidence.PeerUnreachable, evidence.SlowDisk) != facts.None:
		m.state, m.probable, m.apart = running, h.End-p.To > int64(time.Minute), history != h.main
	}
	return m
}

// findQuorum sets the leader and the quorum. A quorum is certain if the logs of a majority name the same leader at
// their ends, and no connection between them is broken.
func (h *history) findQuorum(s *state, config *view.Config, outages map[view.NodeID]*facts.Outage) {
	states, follows := map[view.NodeID]memberState{}, map[view.NodeID]view.NodeID{}
	for _, m := range s.members {
		p := h.LifeAt(m.id, facts.Forever)
		if states[m.id] = m; p == nil || m.state != running || m.apart || !p.Verbose || p.Ending() != facts.None {
			continue
		}
		if leader, line := h.LeaderOf(p, facts.Forever); line != facts.None {
			if follows[m.id] = leader; leader != 0 && h.Lines[line].Term > s.term {
				s.leader, s.term = leader, h.Lines[line].Term
			}
		}
	}
	if own, ok := follows[s.leader]; ok && own != s.leader || states[s.leader].state != running {
		s.leader, s.term = 0, 0
	}
	possible := func(doubt bool) bool {
		return config == nil || config.Majority(func(id view.NodeID) bool {
			leader, known := follows[id]
			return states[id].state != down && (!known || leader != 0) || doubt && (states[id].probable || known && h.End-states[id].time > 3*h.Timeout)
		})
	}
	switch {
	case !possible(false):
		s.quorum, s.probable, s.leader, s.term = no, possible(true), 0, 0
	case s.leader != 0:
		s.quorum = yes
		// A member that still looks for a leader can know more than the silent log of the leader.
		doubted := slices.ContainsFunc(h.Searches, func(o *facts.Search) bool { return o.Found == facts.None && o.To > states[s.leader].time })
		s.probable = doubted || config == nil || follows[s.leader] == 0 || !config.Majority(func(id view.NodeID) bool {
			return follows[id] == s.leader && !states[id].probable && (outages[id] == nil || outages[id].Back != facts.None)
		})
	}
}

// State returns sentences about the cluster at the end of the logs: who leads, whether there is a quorum, who runs, and
// which alarms are active. There are none without logs.
func (r *Report) State() (lines []*say.Text) {
	s := &r.state
	if len(s.members) == 0 {
		return nil
	}
	hedged := func(probable bool, t *say.Text) *say.Text { return (&Incident{Probable: probable}).hedged(t) }
	cluster := map[string]*say.Text{
		yes:     say.New("%v leads term %d with a quorum", s.leader, s.term),
		no:      say.New("there is no leader with a quorum"),
		unknown: say.New("the leader and the quorum are unknown"),
	}[s.quorum]
	lines = texts(say.New("at the end of the logs (%v): %s", s.clock(s.time), hedged(s.probable, cluster)))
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
		!slices.ContainsFunc(r.state.members, func(m memberState) bool { return m.state != running && m.state != removed }) &&
		!slices.ContainsFunc(r.Incidents, func(in Incident) bool { return in.weight != planned || in.status != over })
}
