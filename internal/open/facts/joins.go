package facts

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// This file finds the history of a process whose own start does not decide it: a member is in that of its leader.

// LoneRestore is a process that started from a restored snapshot, and then followed a leader of the old history. raft
// accepts it, because a restore with the same flags gives the same IDs.
type LoneRestore struct {
	Life *Life
	// Followed is the line that names the leader.
	Followed int
}

// firstElectedTerm is the term of the first election in a new or restored cluster.
const firstElectedTerm = 2

// joinedHistory returns the history that a member without an earlier one has joined, nil if no line shows it. added has
// the processes that saw the addition of each member.
func (f *Facts) joinedHistory(p *Life, added map[view.NodeID]*Life) *History {
	for _, other := range []*Life{f.leaderIn(f.First(p.Lines, evidence.ElectedLeader, evidence.ChangedLeader)), added[p.Member]} {
		if other != nil && other.History != nil && !other.History.Excludes(p.Cluster) {
			return other.History
		}
	}
	return nil
}

// additions returns a process that applied the addition of each member when it was new.
func (f *Facts) additions() map[view.NodeID]*Life {
	added := map[view.NodeID]*Life{}
	for _, i := range f.All(evidence.AddedMember) {
		if !f.Replays(i) {
			added[f.Lines[i].Peer] = f.LifeOf(i)
		}
	}
	return added
}

// leaderIn returns the process that a line names as the leader, nil if no log has its election. The line can be None.
func (f *Facts) leaderIn(line int) *Life {
	if line == None {
		return nil
	}
	l := &f.Lines[line]
	p := f.LifeAt(l.Peer, f.Time(line)+Moment)
	isElection := func(i int) bool { return f.Is(i, evidence.BecameLeader) && f.Lines[i].Term == l.Term }
	if p == nil || !slices.ContainsFunc(p.Lines, isElection) {
		return nil
	}
	return p
}

// followsOldLeader returns the line with which a restored member follows a leader that was not restored with it, or None.
// before is the member's last process before the restore, nil for none.
func (f *Facts) followsOldLeader(p, before *Life) int {
	line, ownTerm := f.firstLeaderAfter(p)
	if line == None || f.Lines[line].Peer == p.Member || f.Lines[line].Term <= firstElectedTerm {
		return None
	}
	l := &f.Lines[line]
	if before != nil && (before.History.Excludes(p.Cluster) || l.Term < f.highestTerm(before)) {
		return None
	}
	for leader := f.LifeAt(l.Peer, f.Time(line)+Moment); leader != nil; leader = leader.Previous {
		isOlderRestore := before != nil && leader.History == before.History
		if !isOlderRestore && f.isRestored(leader) {
			return None
		}
	}
	if ownElectionsExplainTerm := l.Term <= ownTerm+1; ownElectionsExplainTerm && f.leaderIn(line) == nil {
		return None
	}
	return line
}

// firstLeaderAfter returns the first line that names a leader after a restore, or None. ownTerm is the term of the
// member's last election before that.
func (f *Facts) firstLeaderAfter(restored *Life) (line int, ownTerm uint64) {
	for p := restored; p != nil && (p == restored || !f.HasNewFiles(p)); p = p.Next {
		for _, i := range p.Lines {
			switch l := &f.Lines[i]; l.Kind {
			case evidence.BecameCandidate:
				ownTerm = l.Term
			case evidence.ElectedLeader:
				return i, ownTerm
			}
		}
	}
	return None, ownTerm
}

// HasNewFiles reports whether a process started with an empty data directory, or with a restored one.
func (f *Facts) HasNewFiles(p *Life) bool {
	return f.First(p.Lines, evidence.StartedMember) != None || f.isRestored(p)
}

func (f *Facts) highestTerm(p *Life) (term uint64) {
	for _, i := range p.Lines {
		term = max(term, f.Lines[i].Term)
	}
	return term
}
