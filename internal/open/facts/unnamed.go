package facts

import (
	"slices"

	"raftviz/internal/open/evidence"
)

// This file ends a search for which no line names the leader. An excerpt can lack that line, and a RawNode does not write it.

// Growth has two lines of a process with the position of its last entry. The second one is newer, so the process had a
// leader between them.
type Growth struct{ Before, After int }

// longRest is longer than each election timeout that estimateTimeout accepts. A voter without a leader campaigns within it.
const longRest = 60 * Second

// readPosition reads a line that has the position of the member's last entry.
func (x *leaderFinder) readPosition(b *belief, line int) {
	s, before := b.search, b.position
	if s == nil {
		return
	}
	b.position = line
	if before == None || !x.hasGrown(before, line) {
		return
	}
	if before > s.Line {
		x.splitSearch(b, before, line)
	}
	if b.search != nil && x.Is(line, evidence.SentVoteRequest) {
		b.search.Growth = &Growth{before, line}
	}
}

// splitSearch ends a search at the line before, because a later line has a newer log. If that line is of an election, this
// begins the next search.
func (x *leaderFinder) splitSearch(b *belief, before, line int) {
	s := b.search
	n, _ := slices.BinarySearch(s.Elections, before)
	later := s.Elections[n:]
	s.To, s.Elections = x.Time(before), s.Elections[:n:n]
	if s.Refusal > before {
		s.Refusal = None
	}
	b.endSearch(line)
	if len(later) > 0 && x.Is(line, evidence.SentVoteRequest) {
		election := later[len(later)-1]
		x.beginSearch(b, election)
		b.search.Elections = []int{election}
	}
}

func (f *Facts) hasGrown(before, after int) bool {
	a, b := &f.Lines[before], &f.Lines[after]
	return b.LogTerm > a.LogTerm || b.LogTerm == a.LogTerm && b.Index > a.Index
}

// readLease ends a search at a line in which the member ignores a candidate. raft does that only while it knows a leader.
func (x *leaderFinder) readLease(b *belief, line int) {
	if b.search != nil && b.mistaken == 0 {
		p := x.LifeOf(line)
		p.views = append(p.views, line)
		b.endSearch(line)
	}
}

// readRest ends a search if its member has been a follower for longer than it could without a leader. line shows that it
// knows none now.
func (x *leaderFinder) readRest(b *belief, line int) {
	rested := b.becameFollower
	b.becameFollower = None
	if b.search != nil && rested > b.search.Line && x.Time(line)-x.Time(rested) > longRest {
		b.endSearch(rested)
	}
}

// endSearch ends the search of a process at a line that does not name the new leader.
func (b *belief) endSearch(line int) {
	b.search.Found = line
	b.search, b.follows = nil, nil
}
