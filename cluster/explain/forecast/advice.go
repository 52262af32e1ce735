package forecast

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file searches for the commands of the row "try".

// advice is the result of a search. The zero value means that none was found.
type advice struct {
	commands []string
	// needed has the repairs among the commands, and effects says what the commands do.
	needed  []repair
	effects []*say.Text
}

// firstSucceeding returns the first list of commands after which a put commits, and that meets a demand.
// It returns nil for none.
func (s *search) firstSucceeding(d demand, lists ...[]string) ([]string, outcome) {
	for _, commands := range slices.CompactFunc(lists, slices.Equal) {
		if o := s.try(commands, d); o.succeeds && s.commitsPutAfter(commands) {
			return commands, o
		}
	}
	return nil, outcome{}
}

// withWaits returns some commands with each wait that is worth a try, if the goal has come some ticks after them.
func (s *search) withWaits(commands []string, ticks int) [][]string {
	return [][]string{
		slices.Concat(commands, shortWait(ticks)),
		slices.Concat(commands, wait(ticks)),
		slices.Concat(commands, wait(ticks+putTicks(s.now()))),
	}
}

// patience returns commands that do the same as the untouched replay, nil if it finds none.
func (s *search) patience(o outcome) []string {
	for _, list := range slices.CompactFunc(s.withWaits(nil, o.waited), slices.Equal) {
		commands, tried := s.firstSucceeding(demand{needsLeader: s.Goal.isLeadership()}, list)
		if commands != nil && tried.since.Leader() == o.since.Leader() { // a shorter wait can elect another node
			return commands
		}
	}
	return nil
}

// repair returns repairs that succeed, with the wait after them. It leaves out each repair that is not needed, unless the
// wait then gets much longer.
func (s *search) repair(untouched outcome) advice {
	needed, o := s.sufficient(untouched)
	if !o.succeeds {
		return advice{}
	}
	for i := len(needed) - 1; i >= 0 && len(needed) > 1; i-- {
		fewer := slices.Delete(slices.Clone(needed), i, i+1)
		if without := s.tryAndWait(fewer); without.succeeds && without.waited <= o.waited+putTicks(s.now()) {
			needed, o = fewer, without
		}
	}
	return s.adviceOf(commandsIn(needed), o.waited, needed)
}

// adviceOf completes commands with a wait, and says what they do. The goal has come some ticks after them. needed has the repairs
// among them.
func (s *search) adviceOf(commands []string, ticks int, needed []repair) advice {
	commands, o := s.firstSucceeding(demand{needsLeader: true}, s.withWaits(commands, ticks)...)
	if commands == nil {
		return advice{}
	}
	if s.Goal.isLeadership() {
		o.events = append(o.events, s.putsCommit(o))
	}
	effects := tell(o.told())
	for _, r := range needed {
		if r.risk != nil {
			effects = append(effects, r.risk)
		}
	}
	return advice{commands, needed, effects}
}

func commandsIn(all []repair) []string {
	return say.Each(all, func(r repair) string { return r.command })
}

// sufficient returns repairs that succeed. It first tries the speedups, unless all repairs together answer a client much sooner.
// It then tries all together, then with the restarts that these make necessary,
// then with a wait before the requests of the goal. At last it tries each one alone, because a repair can also hinder, for
// example if it brings back a rival.
func (s *search) sufficient(untouched outcome) ([]repair, outcome) {
	v, requests := s.now(), requestsOf(s.Goal.requests...)
	var faster outcome
	if len(s.speedups) > 0 {
		faster = s.tryAndWait(s.speedups)
	}
	clientWaitsLong := s.isForClient && faster.waited > 2*v.Timing.Election
	if faster.succeeds && !clientWaitsLong {
		return s.speedups, faster
	}
	ofFaults := slices.Concat(repairs(s.History, s.At, s.Subject), stallRepairs(v, s.Ticks-s.Lasting), restartsAfter(v, untouched.events))
	all, o := s.tryAccepted(slices.Concat(ofFaults, requests))
	if savesTime := o.succeeds && o.waited+v.Timing.Election < faster.waited; faster.succeeds && !savesTime {
		return s.speedups, faster
	}
	if o.succeeds {
		return all, o
	}
	if restarts := restartsAfter(v, o.events); len(restarts) > len(restartsAfter(v, untouched.events)) {
		if more, o := s.tryAccepted(slices.Concat(all, restarts)); o.succeeds {
			return more, o
		}
	}
	for _, ticks := range s.pauses() {
		if later, o := s.tryAccepted(slices.Concat(ofFaults, requestsOf(shortWait(ticks)...), requests)); o.succeeds {
			return later, o
		}
	}
	for i := 0; i < len(all) && len(all) > 1; i++ {
		if o := s.tryAndWait(all[i : i+1]); o.succeeds {
			return all[i : i+1], o
		}
	}
	return nil, outcome{}
}

// pauses returns the ticks after which the lab may accept a request of the goal that it refuses now: until the stalls have
// ended, and until an election has too.
func (s *search) pauses() []int {
	if len(s.Goal.requests) == 0 {
		return nil
	}
	stall := 0
	for _, n := range s.now().Nodes {
		for _, lane := range view.Lanes() {
			stall = max(stall, min(int(n.StalledIn(lane)), s.Ticks))
		}
	}
	return []int{stall + putTicks(s.now()), stall + s.Lasting}
}

// tryAccepted is tryAndWait without the repairs that the lab refuses. It also returns the others.
func (s *search) tryAccepted(all []repair) ([]repair, outcome) {
	for len(all) > 0 {
		o := s.tryAndWait(all)
		if isRefused := !o.violates && o.ran < len(all); !isRefused {
			return all, o
		}
		all = slices.Delete(all, o.ran, o.ran+1)
	}
	return nil, outcome{}
}

// tryAndWait runs repairs, and then gives the goal and a leader the time of the trial.
func (s *search) tryAndWait(repairs []repair) outcome {
	return s.try(slices.Concat(commandsIn(repairs), wait(0)), demand{patience: s.Ticks, needsLeader: true})
}
