package facts

import (
	"cmp"
	"slices"
	"sort"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// History is one raft log with its terms and configurations. Another cluster ID, a restore from a snapshot and
// --force-new-cluster each begin a new one, in which the same member IDs and terms mean something else.
type History struct {
	// Cluster is the ID of the cluster, 0 if it is unknown.
	Cluster uint64
	// Forced is the line of kind ForcedNew that began the history, or None. Parent is the history that it left.
	Forced int
	Parent *History
	// Restored has the processes that started from a restored snapshot.
	Restored []*Life
	// Added and Removed have the first line about the addition and the removal of each member.
	Added, Removed map[view.NodeID]int

	configs []configFrom
	// away has the times between the removal of a member and its return with the same ID.
	away Index[view.NodeID, bool]
}

type configFrom struct {
	from   int64
	config *view.Config
}

// Config returns the configuration at a time, nil if it is unknown.
func (h *History) Config(t int64) *view.Config {
	if n := sort.Search(len(h.configs), func(i int) bool { return h.configs[i].from > t }); n > 0 {
		return h.configs[n-1].config
	}
	return nil
}

func (f *Facts) newHistory() *History {
	h := &History{Forced: None, Added: map[view.NodeID]int{}, Removed: map[view.NodeID]int{}}
	f.Histories = append(f.Histories, h)
	return h
}

// Excludes reports whether the history is known to have another cluster ID. The ID 0 is unknown.
func (h *History) Excludes(cluster uint64) bool {
	return cluster != 0 && h.Cluster != 0 && h.Cluster != cluster
}

// WasForcedFrom reports whether one or more starts with --force-new-cluster led from an older history to h.
func (h *History) WasForcedFrom(old *History) bool {
	return h.Parent != nil && (h.Parent == old || h.Parent.WasForcedFrom(old))
}

func (f *Facts) findHistories() {
	newest := map[uint64]*History{0: f.newHistory()} // by cluster
	// withRaft has the last process of each member that got far enough to be in a history.
	withRaft, added := map[view.NodeID]*Life{}, f.additions()
	for _, p := range f.Lives {
		start, cluster := f.First(p.Lines, evidence.StartedMember, evidence.Restarted, evidence.ForcedNew), p.Cluster
		h, before := cmp.Or(newest[cluster], newest[0]), withRaft[p.Member]
		if before == nil {
			h = cmp.Or(f.joinedHistory(p, added), h)
		} else if !before.History.Excludes(cluster) {
			h = before.History
		}
		switch {
		case f.Is(start, evidence.ForcedNew):
			parent := h
			h = f.newHistory()
			h.Forced, h.Parent, newest[cluster] = start, parent, h
			h.configs = []configFrom{{0, &view.Config{Voters: []view.NodeID{p.Member}}}}
		case f.isRestored(p):
			if line := f.followsOldLeader(p, before); line != None && !h.Excludes(cluster) {
				f.LoneRestores = append(f.LoneRestores, LoneRestore{p, line})
				break
			}
			h = f.addRestored(p, before, newest[cluster])
			newest[cluster] = h
		case h.Excludes(cluster):
			h = f.newHistory()
		}
		p.History, h.Cluster, newest[cluster] = h, cmp.Or(h.Cluster, cluster), cmp.Or(newest[cluster], h)
		for _, duplicate := range p.Duplicates {
			duplicate.History = h
		}
		if p.Ran || cluster != 0 || f.highestTerm(p) > 0 {
			withRaft[p.Member] = p
		}
	}
}

// addRestored adds a restored process to h, the newest history of its cluster, if that began with the same restore.
// Otherwise it begins a history. It returns the history. h and before, the member's earlier process, can be nil.
func (f *Facts) addRestored(p, before *Life, h *History) *History {
	if h == nil || h.Restored == nil || before != nil && before.History == h {
		h = f.newHistory()
	}
	h.Restored = append(h.Restored, p)
	return h
}

// isRestored reports whether a process is the first one after `etcdutl snapshot restore`. That command writes a log of
// term 1 with one entry for each member, and a snapshot of it.
func (f *Facts) isRestored(p *Life) bool {
	i := f.First(p.Lines, evidence.Created)
	if i == None || f.Lines[i].Term != 1 || f.Text(i).Config == nil || f.Lines[i].Index != uint64(len(f.Text(i).Config.Voters)) {
		return false
	}
	if before := p.Previous; before != nil && f.First(before.Lines, evidence.Created) != None { // it may never have left term 1
		return slices.ContainsFunc(before.Lines, func(i int) bool { return f.Lines[i].Term > 1 })
	}
	return true
}

// maxReplay is the time after its start in which a process applies old entries, if no line ends the start.
const maxReplay = 10 * Second

// Replays reports whether a line can be about an old entry that a starting process applies again.
func (f *Facts) Replays(line int) bool {
	p := f.LifeOf(line)
	if p.Published != None {
		return line < p.Published
	}
	if f.isNearReplay(line) {
		return true
	}
	return p.Begun && f.Time(line)-p.From < maxReplay && !(f.OtherProgram && f.caughtUp(p, line))
}

// isNearReplay reports whether a process logged that it replays its entries shortly before a line, or at the same moment.
// This shows a start that was slow, or whose first lines are missing.
func (f *Facts) isNearReplay(line int) bool {
	const window = 5 * Second // etcd adds no member until its peers have been connected for this time
	signs, t := f.LifeOf(line).replays, f.Time(line)
	n := sort.Search(len(signs), func(i int) bool { return f.Time(signs[i]) > t-window })
	return n < len(signs) && f.Time(signs[n]) <= t+Moment
}

// caughtUp reports whether a process had applied its old changes of the members before a line. raft starts no election
// earlier. A member of a new cluster has only the changes that it applies before it does anything else.
func (f *Facts) caughtUp(p *Life, line int) bool {
	n, _ := slices.BinarySearch(p.Lines, line)
	before := p.Lines[:n]
	if f.First(before, evidence.StartedElection) != None {
		return true
	}
	return f.First(before, evidence.ElectedLeader) != None && f.Bootstraps(p)
}

// Bootstraps reports whether a process began with an empty log, and wrote a configuration before it knew a leader. This
// is what raft.StartNode does.
func (f *Facts) Bootstraps(p *Life) bool {
	created := f.First(p.Lines, evidence.Created)
	if created == None || f.Lines[created].Index != 0 {
		return false
	}
	return f.Is(f.First(p.Lines[slices.Index(p.Lines, created):], evidence.SwitchedConfig, evidence.ElectedLeader), evidence.SwitchedConfig)
}

// findConfigs gives each history the configurations that its processes have after their start.
func (f *Facts) findConfigs() {
	own := map[*Life]*view.Config{}
	for _, i := range f.All(evidence.Created, evidence.SwitchedConfig, evidence.CutConfig, evidence.AddedMember, evidence.RemovedMember, evidence.Named, evidence.StartedElection) {
		p := f.LifeOf(i)
		h, c := p.History, f.configAfter(own[p], i)
		changed := c != own[p] && !f.Replays(i)
		own[p] = c
		switch {
		case f.Is(i, evidence.CutConfig) && h.configs != nil && !f.Replays(i):
			h.configs = append(h.configs, configFrom{f.Time(i), nil})
		case c == nil || len(c.Voters) == 0:
		case h.configs == nil && (f.Is(i, evidence.StartedElection) || i == p.Published):
			h.configs = []configFrom{{0, c}}
		case changed || i == p.Published:
			h.configs = append(h.configs, configFrom{f.Time(i), c})
		}
	}
}

// configAfter returns the configuration of a process after a line. c is the one before it. Both are nil if unknown.
func (f *Facts) configAfter(c *view.Config, line int) *view.Config {
	switch {
	case f.Is(line, evidence.SwitchedConfig):
		return f.Text(line).Config
	case f.Is(line, evidence.CutConfig):
		return nil
	case f.Is(line, evidence.Created):
		return cmp.Or(c, f.Text(line).Config, &view.Config{})
	case c != nil:
		return Changed(c, &f.Lines[line])
	case f.Is(line, evidence.StartedElection) && f.LifeOf(line).History.configs == nil:
		return f.asked(line)
	}
	return nil
}

// asked returns the voters of an election, because a candidate asks all of them. It is nil if the log may lack some.
func (f *Facts) asked(election int) *view.Config {
	p := f.LifeOf(election)
	at, _ := slices.BinarySearch(p.Lines, election)
	c := &view.Config{Voters: []view.NodeID{p.Member}}
	for _, i := range p.Lines[at+1:] {
		switch {
		case f.Is(i, evidence.SentVoteRequest) && !c.Has(f.Lines[i].Peer):
			c.Voters = append(c.Voters, f.Lines[i].Peer)
		case len(c.Voters) > 1 && f.Lines[i].Kind <= evidence.SteppedDown && f.Lines[i].Kind != evidence.NoKind:
			return c
		case len(c.Voters) > 1 && f.Time(i)-f.Latest(election) > sameStep:
			return c
		case f.Is(i, evidence.StartedElection):
			return nil
		}
	}
	return nil
}

// Changed returns the configuration after a line about an added or removed member, which old versions of etcd do not
// log. It returns c if the line changes nothing.
func Changed(c *view.Config, l *evidence.Line) *view.Config {
	with := func(ids []view.NodeID) []view.NodeID {
		return slices.Sorted(slices.Values(append(slices.Clip(ids), l.Peer)))
	}
	without := func(ids []view.NodeID) []view.NodeID {
		return slices.DeleteFunc(slices.Clone(ids), func(id view.NodeID) bool { return id == l.Peer })
	}
	next, has := *c, c.Has(l.Peer)
	switch {
	case l.Peer == 0: // the line is cut off
		return c
	case l.Kind == evidence.AddedMember && !has && l.Count == 0:
		next.Voters = with(c.Voters)
	case l.Kind == evidence.AddedMember && !has:
		next.Learners = with(c.Learners)
	case l.Kind == evidence.RemovedMember && has && !c.Joint():
		next.Voters, next.Learners = without(c.Voters), without(c.Learners)
	default:
		return c
	}
	return &next
}
