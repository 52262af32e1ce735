package diagnose

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// This file compares the configurations that members have logged. All members of one history apply the same ones in the
// same order, so a member can only be behind another one. That is usual, and no finding.

// loggedConfigs has the configurations of one process.
type loggedConfigs struct {
	*facts.Life
	// lines has the first line of each configuration, by its text. newest is the line of the last one.
	lines  map[string]int
	newest int
	// isWhole is set if they begin with the first one of the history, and no snapshot has skipped any.
	isWhole bool
	// bootstrap is the line with the first members, if the process has written them itself. Otherwise it is None.
	bootstrap int
}

// conflictingConfigs finds members that ran at the same time, and whose configurations cannot have one history. It is
// certain. It is never over, because raft does not merge two histories.
func conflictingConfigs(h *history) (all []Incident) {
	var processes []*loggedConfigs
	for _, p := range h.Lives {
		if c := h.configsOf(p); c != nil {
			processes = append(processes, c)
		}
	}
	for i, a := range processes {
		for _, b := range processes[i+1:] {
			if b.From > max(a.To, h.Latest(a.Last())) {
				break
			}
			if a.Member == b.Member || a.History != b.History {
				continue
			}
			if because := h.conflict(a, b); because != nil {
				all = h.addConflict(all, a, b, because)
			} else if because := h.conflict(b, a); because != nil {
				all = h.addConflict(all, b, a, because)
			}
		}
	}
	return all
}

// configsOf returns nil if a process has logged no configuration, or if one is cut off.
func (h *history) configsOf(p *facts.Life) *loggedConfigs {
	c := &loggedConfigs{Life: p, lines: map[string]int{}, newest: facts.None, bootstrap: facts.None}
	isBootstrapping := h.Bootstraps(p)
	for _, i := range p.Lines {
		switch config := h.Text(i).Config; h.Lines[i].What() {
		case evidence.CutConfig:
			return nil
		case evidence.Created:
			c.isWhole = c.newest == facts.None && (config == nil || len(config.Voters) == 0)
		case evidence.RestoredSnapshot:
			c.isWhole = false
		case evidence.StartedElection, evidence.ElectedLeader:
			isBootstrapping = false
		case evidence.BecameFollower: // a RawNode logs no ElectedLeader
			isBootstrapping = isBootstrapping && h.Lines[i].Term <= 1
		case evidence.SwitchedConfig:
			if config == nil || len(config.Voters) == 0 {
				continue
			}
			if _, isKnown := c.lines[config.String()]; !isKnown {
				c.lines[config.String()] = i
			}
			if c.newest = i; isBootstrapping {
				c.bootstrap = i
			}
		}
	}
	if c.newest == facts.None {
		return nil
	}
	return c
}

// conflict returns the proof that the process odd has another history than the other one, nil if there is none.
func (h *history) conflict(odd, other *loggedConfigs) []Reason {
	addsOther := func(c facts.Change) bool { return c.Member == other.Member && c.Kind == evidence.AddedMember }
	if other.bootstrap != facts.None && slices.ContainsFunc(h.Changes, addsOther) {
		return nil // see bootstrappedJoiners
	}
	for _, prove := range []func(odd, other *loggedConfigs) []Reason{h.skipsFirstMembers, h.leadsAloneBeside, h.divergesFrom} {
		if because := prove(odd, other); because != nil {
			return because
		}
	}
	return nil
}

// skipsFirstMembers finds a process that is past the entries of the first members, but has never had their configuration.
func (h *history) skipsFirstMembers(odd, other *loggedConfigs) []Reason {
	if !odd.isWhole || other.bootstrap == facts.None {
		return nil
	}
	first := h.Text(other.bootstrap).Config
	isPast := h.pastFirstEntries(odd, uint64(len(first.Voters)))
	if _, hasThem := odd.lines[first.String()]; hasThem || isPast.Text == nil {
		return nil
	}
	return []Reason{h.hasConfig(odd.newest), {say.New("%v began a new cluster with %v", other.Member, first), h.source(other.bootstrap)}, isPast}
}

// pastFirstEntries returns the proof that a process will not apply the first entries of a cluster any more, or the zero value. There
// is one such entry for each first member, and it has term 1. raft starts no election before it has applied the committed ones.
func (h *history) pastFirstEntries(p *loggedConfigs, count uint64) Reason {
	created := h.First(p.Lines, evidence.Created)
	start, campaign := &h.Lines[created], h.First(p.Lines, evidence.StartedElection)
	follows := h.First(p.Lines[slices.Index(p.Lines, p.newest):], evidence.ElectedLeader)
	hasReplayed := follows != facts.None && h.End > h.Time(p.newest)+h.Timeout
	switch {
	case campaign != facts.None:
		return Reason{say.New("%v started an election, although it never had that configuration", p.Member), h.source(campaign)}
	case start.Index <= count && start.LogTerm > 1:
		return Reason{say.New("%v had the entry %d/%d at its start, but that cluster has an entry of term 1 there", p.Member, start.LogTerm, start.Index), h.source(created)}
	case start.Count >= count && hasReplayed:
		return Reason{say.New("%v had committed index %d at its start, but never had that configuration", p.Member, start.Count), h.source(created)}
	}
	return Reason{}
}

// leadsAloneBeside finds the election of another member, while the only voter leads. It would have had to add that member.
func (h *history) leadsAloneBeside(odd, other *loggedConfigs) []Reason {
	config, leads := h.Text(odd.newest).Config, h.First(odd.Lines, evidence.BecameLeader)
	if leads == facts.None || config.Joint() || !slices.Equal(config.Voters, []view.NodeID{odd.Member}) {
		return nil
	}
	margin := h.Timeout
	if len(odd.lines) > 1 { // a leader that it has just removed can have another clock
		margin = aftermath
	}
	rival := h.First(h.During(other.Life, h.Time(odd.newest)+margin, odd.To), evidence.BecameLeader)
	if rival == facts.None {
		return nil
	}
	return []Reason{
		h.hasConfig(odd.newest), h.hasConfig(other.newest),
		{say.New("%v was the leader at %v", odd.Member, h.at(leads)), h.source(leads)},
		{say.New("%v was the leader at %v", other.Member, h.at(rival)), h.source(rival)},
	}
}

// divergesFrom finds two whole lists of configurations, of which neither is the beginning of the other.
func (h *history) divergesFrom(odd, other *loggedConfigs) []Reason {
	own, others := odd.lastLackedBy(other), other.lastLackedBy(odd)
	if !odd.isWhole || !other.isWhole || own == facts.None || others == facts.None {
		return nil
	}
	return []Reason{h.hasConfig(own), h.hasConfig(others), {Text: say.New("both have applied their logs from the beginning, and neither ever had the other configuration")}}
}

// lastLackedBy returns the last line with a configuration that another process has not logged, or None.
func (c *loggedConfigs) lastLackedBy(other *loggedConfigs) int {
	found := facts.None
	for config, line := range c.lines {
		if _, hasIt := other.lines[config]; !hasIt {
			found = max(found, line)
		}
	}
	return found
}

func (h *history) hasConfig(line int) Reason {
	return Reason{say.New("%v had the configuration %v", h.Lines[line].Member, h.Text(line).Config), h.source(line)}
}

// addConflict adds an incident, unless one of the two members has one already. That one then gets the other member too.
func (h *history) addConflict(all []Incident, odd, other *loggedConfigs, because []Reason) []Incident {
	at := slices.IndexFunc(all, func(in Incident) bool {
		return slices.Contains(in.blamed(), odd.Member) || slices.Contains(in.blamed(), other.Member)
	})
	if at < 0 {
		at, all = len(all), append(all, h.describeConflict(odd, other, because))
	}
	in := &all[at]
	for _, p := range []*loggedConfigs{odd, other} {
		if !slices.Contains(in.blamed(), p.Member) {
			in.involved = append(in.involved, p.Member)
		}
	}
	if odd.Next == nil && other.Next == nil {
		in.status = ongoing
	}
	return all
}

func (h *history) describeConflict(odd, other *loggedConfigs, because []Reason) Incident {
	in := Incident{
		Cause: MixedClusters, Member: odd.Member, Begin: max(odd.From, other.From), weight: grave, endangersWrites: true, hasTwoConfigs: true,
		Headline:    say.New("%v and %v are in two different clusters: their configurations cannot have one history", odd.Member, other.Member),
		Explanation: say.New("a member has kept the files of an earlier cluster, or the first members got different lists of peers. Each side can elect a leader and accept writes, and raft cannot merge them"),
		Because:     because,
		Fix:         texts(keepAllCopies, say.New("decide which data you want to keep, and replace the other members by ones with new IDs")),
		span:        facts.Span{From: min(odd.From, other.From), To: facts.Forever},
	}
	if created := h.First(odd.Lines, evidence.Created); h.OtherProgram && created != facts.None && h.Lines[created].Index > 0 {
		in.LookAt = texts(say.New("the old WAL from which %v has started. In raftexample, it is in the folder raftexample-%d, and its members count instead of --cluster", odd.Member, uint64(odd.Member)))
	}
	return in
}
