package facts

import (
	"slices"
	"sort"

	"raftviz/cluster/evidence"
	"raftviz/cluster/view"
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
	// Line is the first line. Found is the line with which it learned a leader, or None.
	Line, Found int
	// Elections are the lines with which it started elections.
	Elections []int
}

// LeaderOf returns the leader that a process knew at a time, 0 for none or unknown. line is the line that says it.
func (f *Facts) LeaderOf(p *Life, t int64) (leader view.NodeID, line int) {
	n := sort.Search(len(p.views), func(i int) bool { return f.Time(p.views[i]) > t })
	if n == 0 { // the log begins later than the election, but may say whom the process lost
		if i := f.First(p.views[:min(len(p.views), 3)], evidence.LostLeader, evidence.ChangedLeader, evidence.ElectedLeader); i != None && !p.Begun {
			return f.formerLeader(i), None
		}
		return 0, None
	}
	return f.newLeader(p.views[n-1]), p.views[n-1]
}

func (f *Facts) newLeader(line int) view.NodeID {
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

func (f *Facts) findLeaders() {
	type key struct {
		history *History
		leader  view.NodeID
		term    uint64
	}
	known := map[key]*Leadership{}
	leadership := func(leader view.NodeID, term uint64, line int) *Leadership {
		k := key{f.LifeOf(line).History, leader, term}
		if known[k] == nil || term == 0 {
			known[k] = &Leadership{History: k.history, Leader: leader, Term: term, Line: line, Resigned: None, Lost: None}
			f.Leaders = append(f.Leaders, known[k])
		}
		return known[k]
	}
	follows, searches, reasons := map[*Life]*Leadership{}, map[*Life]*Search{}, map[*Life]int{}
	for _, i := range f.All(evidence.BecameLeader, evidence.ElectedLeader, evidence.ChangedLeader, evidence.LostLeader, evidence.SteppedDown, evidence.StartedElection,
		evidence.HigherTerm, evidence.NoLeader, evidence.DroppedProposal) {
		l, p := &f.Lines[i], f.LifeOf(i)
		if f.Is(i, evidence.NoLeader, evidence.DroppedProposal) && (follows[p] != nil || p.Begun) {
			continue // other lines say more
		}
		p.views = append(p.views, i)
		s := searches[p]
		if f.Is(i, evidence.HigherTerm, evidence.SteppedDown, evidence.StartedElection) {
			reasons[p] = i
		}
		if f.newLeader(i) == 0 && !p.EndsAt(i) && (s == nil || l.Kind == evidence.SteppedDown) {
			s = &Search{Span: Span{f.Time(i), f.Time(i)}, Life: p, Lost: follows[p], Line: i, Found: None}
			searches[p], f.Searches = s, append(f.Searches, s)
		}
		if former := f.formerLeader(i); former != 0 {
			why, ok := reasons[p]
			if !ok {
				why = i
			}
			if r := follows[p]; r == nil || r.Leader != former || l.Kind == evidence.SteppedDown && r.Resigned != None {
				follows[p] = leadership(former, f.termLeft(why), why)
			}
			if r := follows[p]; former == l.Member && r.Resigned == None {
				r.Resigned, r.Lost = why, why
			}
			if s != nil {
				s.Lost = follows[p]
			}
		}
		if s != nil && !p.EndsAt(i) {
			if s.To = f.Time(i); l.Kind == evidence.StartedElection {
				s.Elections = append(s.Elections, i)
			}
		}
		if leader := f.newLeader(i); leader != 0 {
			follows[p] = leadership(leader, l.Term, i)
			if delete(searches, p); s != nil {
				s.Found = i
			}
			delete(reasons, p)
		}
	}
	f.linkLeaders()
}

// termLeft returns the term of the leader that a member lost because of a line, 0 if it is unknown.
func (f *Facts) termLeft(why int) uint64 {
	if f.Is(why, evidence.SteppedDown) {
		why = f.First(f.During(f.LifeOf(why), f.Time(why), f.Latest(why)+Second/10), evidence.BecameFollower, evidence.LostLeader)
	} else if !f.Is(why, evidence.HigherTerm, evidence.StartedElection) {
		return 0
	}
	if why == None {
		return 0
	}
	return f.Lines[why].Term
}

// linkLeaders sets Next and Lost.
func (f *Facts) linkLeaders() {
	byTerm, last := slices.Clone(f.Leaders), map[*History]*Leadership{}
	sort.SliceStable(byTerm, func(a, b int) bool { return byTerm[a].Term < byTerm[b].Term })
	for _, r := range byTerm {
		if before := last[r.History]; before != nil && before.Term != 0 && before.Term < r.Term {
			if before.Next = r; before.Lost == None || r.Line < before.Lost {
				before.Lost = r.Line
			}
		}
		last[r.History] = r
	}
	for _, s := range f.Searches {
		// A member that lost the leader much earlier than the others was alone with this.
		if r := s.Lost; r != nil && r.Next != nil && s.Line < r.Lost && s.Found >= r.Next.Line && f.Time(r.Next.Line)-s.From < 3*f.Timeout && (r.Resigned == None || r.Resigned > r.Next.Line) {
			r.Lost = s.Line
		}
	}
}

// Alarm is a time in which an alarm of etcd was active.
type Alarm struct {
	// Name is NOSPACE or CORRUPT.
	Name string
	// Lines show that it was active.
	Lines []int
	// Disarmed is the line that ended it, or None. etcd 3.6 and later have no such line. Defragmented is a line about
	// a defragmentation after the last of Lines, or None.
	Disarmed, Defragmented int
}

func (f *Facts) findAlarms() {
	last := map[string]*Alarm{}
	for _, i := range f.All(evidence.AlarmRaised, evidence.NoSpace, evidence.AlarmActive, evidence.HashDiffers, evidence.AlarmDisarmed, evidence.Defragmented) {
		name := "NOSPACE"
		if f.Is(i, evidence.HashDiffers) || f.Text(i).Reason == "CORRUPT" {
			name = "CORRUPT"
		}
		switch a := last[name]; {
		case !f.Is(i, evidence.AlarmDisarmed, evidence.Defragmented):
			if a == nil || a.Disarmed != None && f.Time(i)-f.Time(a.Disarmed) > Second {
				a = &Alarm{Name: name}
				last[name], f.Alarms = a, append(f.Alarms, a)
			}
			a.Lines, a.Disarmed, a.Defragmented = append(a.Lines, i), None, None
		case a == nil || a.Disarmed != None:
		case f.Is(i, evidence.AlarmDisarmed):
			a.Disarmed = i
		default:
			a.Defragmented = i
		}
	}
}
