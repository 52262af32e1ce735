package facts

import (
	"cmp"
	"slices"
	"sort"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Leadership is the time in which a member led a term.
type Leadership struct {
	History *History
	Leader  view.NodeID
	// Term is 0 if it is unknown.
	Term uint64
	// Line is the first line that names the leader.
	Line int
	// Resigned is the line with which the leader itself gave up, or None. Lost is the line that shows the end of the
	// leadership first, or None.
	Resigned, Lost int
	// Next is the next known leadership, nil for none.
	Next *Leadership
}

// Search is a time in which a running process knew no leader.
type Search struct {
	Span
	Life *Life
	// Lost is the leadership that it knew before, nil for none.
	Lost *Leadership
	// Line is the first line. Found is the line which shows that it has learned a leader, or None.
	Line, Found int
	// Elections are the lines with which it started elections.
	Elections []int
	// Refusal is the last line about a request that failed for lack of a leader, or None.
	Refusal int
	// Growth is set if it shows a leader before the search that no line names.
	Growth *Growth
}

// LeaderOf returns the leader that a process knew at a time, 0 for none or unknown. line is the line that says it.
func (f *Facts) LeaderOf(p *Life, t int64) (leader view.NodeID, line int) {
	n := sort.Search(len(p.views), func(i int) bool { return f.Time(p.views[i]) > t })
	if n == 0 { // the log begins later than the election, but may say whom the process lost
		const linesOfALoss = 3 // a timeout or a higher term, a step down, and the line that names the leader
		if i := f.First(p.views[:min(len(p.views), linesOfALoss)], evidence.LostLeader, evidence.ChangedLeader, evidence.ElectedLeader); i != None && !p.Begun {
			return f.formerLeader(i), None
		}
		return 0, None
	}
	if f.Is(p.views[n-1], evidence.IgnoredVote) { // it has a leader that no line names
		return 0, None
	}
	return f.newLeader(p.views[n-1]), p.views[n-1]
}

func (f *Facts) newLeader(line int) view.NodeID {
	if f.withdrawn[line] {
		return 0
	}
	switch l := &f.Lines[line]; l.Kind {
	case evidence.BecameLeader:
		return l.Member
	case evidence.ElectedLeader, evidence.ChangedLeader:
		return l.Peer
	}
	return 0
}

func (f *Facts) formerLeader(line int) view.NodeID {
	switch l := &f.Lines[line]; l.Kind {
	case evidence.SteppedDown:
		return l.Member
	case evidence.LostLeader:
		return l.Peer
	case evidence.ChangedLeader:
		return view.NodeID(l.Index)
	}
	return 0
}

// leaderFinder follows what each process knows about its leader.
type leaderFinder struct {
	*Facts
	leaders  []*Leadership
	searches []*Search
	byTerm   map[termOf]*Leadership
	beliefs  map[*Life]*belief
	terms    *terms
}

type termOf struct {
	history *History
	leader  view.NodeID
	term    uint64
}

// belief is what a process knows about its leader.
type belief struct {
	// follows is the last leadership that it knew, and search is set while it knows none. Both can be nil.
	follows *Leadership
	search  *Search
	// doubt is the last line since then that can make it give up the leader, or None.
	doubt int
	// mistaken is the member that it takes for the leader by mistake, 0 for none.
	mistaken view.NodeID
	// position is the last line of a search with the position of its last entry. becameFollower is the last line of that
	// kind, unless a later one shows that it knows no leader. Both can be None.
	position, becameFollower int
}

func newBelief(follows *Leadership) belief {
	return belief{follows: follows, doubt: None, position: None, becameFollower: None}
}

// findLeaders returns the leaderships and the searches in the order of their first lines.
func (f *Facts) findLeaders() ([]*Leadership, []*Search) {
	x := leaderFinder{Facts: f, byTerm: map[termOf]*Leadership{}, beliefs: map[*Life]*belief{}, terms: f.readTerms()}
	f.withdrawn = f.checkLeaders(x.terms)
	for _, p := range f.Lives {
		x.beliefs[p] = new(newBelief(nil))
	}
	for _, i := range f.All(evidence.BecameLeader, evidence.ElectedLeader, evidence.ChangedLeader, evidence.LostLeader, evidence.SteppedDown,
		evidence.StartedElection, evidence.HigherTerm, evidence.NoLeader, evidence.DroppedProposal, evidence.BecameFollower,
		evidence.SentVoteRequest, evidence.GrantedVote, evidence.RejectedVote, evidence.IgnoredVote) {
		switch b := x.beliefs[f.LifeOf(i)]; f.Lines[i].Kind {
		case evidence.BecameFollower:
			b.becameFollower = i
		case evidence.IgnoredVote:
			x.readLease(b, i)
		case evidence.SentVoteRequest, evidence.GrantedVote, evidence.RejectedVote:
			x.readPosition(b, i)
		case evidence.StartedElection, evidence.NoLeader, evidence.DroppedProposal:
			x.readRest(b, i)
			x.read(i)
		default:
			x.read(i)
		}
	}
	slices.SortStableFunc(x.searches, func(a, b *Search) int { return cmp.Compare(a.Line, b.Line) })
	linkTerms(x.leaders)
	for _, s := range x.searches {
		if f.noticedFirst(s) {
			s.Lost.Lost = s.Line
		}
	}
	return x.leaders, x.searches
}

func (x *leaderFinder) read(line int) {
	p := x.LifeOf(line)
	b := x.beliefs[p]
	if x.Is(line, evidence.NoLeader, evidence.DroppedProposal) && (b.follows != nil || p.Begun) {
		return // other lines say more
	}
	p.views = append(p.views, line)
	if x.Is(line, evidence.HigherTerm, evidence.SteppedDown, evidence.StartedElection) {
		b.doubt = line
	}
	leader := x.newLeader(line)
	if leader == 0 && !p.EndsAt(line) && (b.search == nil || x.Is(line, evidence.SteppedDown)) {
		x.beginSearch(b, line)
	}
	if former := x.formerLeader(line); former != 0 {
		x.lose(b, former, line)
	}
	if x.withdrawn[line] {
		b.mistaken = x.Lines[line].Peer
	}
	if s := b.search; s != nil && !p.EndsAt(line) {
		s.To = x.Time(line)
		if x.Is(line, evidence.StartedElection) {
			s.Elections = append(s.Elections, line)
		} else if x.Is(line, evidence.NoLeader, evidence.DroppedProposal) {
			s.Refusal = line
		}
	}
	if leader != 0 {
		if b.search != nil {
			b.search.Found = line
		}
		*b = newBelief(x.leadership(leader, x.Lines[line].Term, line))
	}
}

func (x *leaderFinder) beginSearch(b *belief, line int) {
	b.search = &Search{Span: Span{x.Time(line), x.Time(line)}, Life: x.LifeOf(line), Lost: b.follows, Line: line, Found: None, Refusal: None}
	x.searches = append(x.searches, b.search)
}

// lose reads a line in which a process gives up a leader.
func (x *leaderFinder) lose(b *belief, former view.NodeID, line int) {
	why := line
	if b.doubt != None {
		why = b.doubt
	}
	known := b.follows != nil && b.follows.Leader == former
	if former == b.mistaken || !known && x.terms.neverLed(termOf{x.LifeOf(line).History, former, x.termLeft(why)}) {
		b.mistaken = 0
		return
	}
	if !known || x.Is(line, evidence.SteppedDown) && b.follows.Resigned != None { // the log lacks the election
		b.follows = x.leadership(former, x.termLeft(why), why)
	}
	if r := b.follows; former == x.Lines[line].Member && r.Resigned == None {
		r.Resigned, r.Lost = why, why
	}
	if b.search != nil {
		b.search.Lost = b.follows
	}
}

// leadership returns the leadership that a line names, and adds it if it is new.
func (x *leaderFinder) leadership(leader view.NodeID, term uint64, line int) *Leadership {
	k := termOf{x.LifeOf(line).History, leader, term}
	if x.byTerm[k] == nil || term == 0 {
		x.byTerm[k] = &Leadership{History: k.history, Leader: leader, Term: term, Line: line, Resigned: None, Lost: None}
		x.leaders = append(x.leaders, x.byTerm[k])
	}
	return x.byTerm[k]
}

// sameStep is the time within which raft writes the lines about one change of its state.
const sameStep = Second / 10

// termLeft returns the term of the leader that a member lost because of a line, 0 if it is unknown.
func (f *Facts) termLeft(why int) uint64 {
	if f.Is(why, evidence.SteppedDown) {
		why = f.First(f.During(f.LifeOf(why), f.Time(why), f.Latest(why)+sameStep), evidence.BecameFollower, evidence.LostLeader)
	} else if !f.Is(why, evidence.HigherTerm, evidence.StartedElection) {
		return 0
	}
	if why == None {
		return 0
	}
	return f.Lines[why].Term
}

// linkTerms sets Next. A leadership is lost when the next one begins, or earlier.
func linkTerms(leaders []*Leadership) {
	byTerm, last := slices.Clone(leaders), map[*History]*Leadership{}
	slices.SortStableFunc(byTerm, func(a, b *Leadership) int { return cmp.Compare(a.Term, b.Term) })
	for _, r := range byTerm {
		if before := last[r.History]; before != nil && before.Term != 0 && before.Term < r.Term {
			if before.Next = r; before.Lost == None || r.Line < before.Lost {
				before.Lost = r.Line
			}
		}
		last[r.History] = r
	}
}

// noticedFirst reports whether a search is the first sign of the end of a leadership. A member that lost the leader much
// earlier than the others was alone with this.
func (f *Facts) noticedFirst(s *Search) bool {
	r := s.Lost
	if r == nil || r.Next == nil || s.Line >= r.Lost {
		return false
	}
	ledToElection := s.Found >= r.Next.Line && f.Time(r.Next.Line)-s.From < f.ElectionTime()
	resignedBefore := r.Resigned != None && r.Resigned <= r.Next.Line
	return ledToElection && !resignedBefore
}
