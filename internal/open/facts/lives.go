package facts

import (
	"cmp"
	"slices"
	"sort"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Life is one process of a member. Its Span is the time that its log covers.
type Life struct {
	Span
	Member view.NodeID
	// Cluster is the ID of its cluster, 0 if its own lines do not have it.
	Cluster uint64
	History *History
	Lines   []int
	// Previous and Next are the processes of the member before and after this one, nil for none.
	Previous, Next *Life
	// Successor is a process with another ID that took the place of this one, nil for none.
	Successor *Life
	// Duplicates are the processes that failed to start while no line had shown the end of this one. Their Beside is this
	// one. They are not in Facts.Lives.
	Duplicates []*Life
	Beside     *Life
	// Begun is set if the log has the start of the process, and Ran if its raft node did something.
	Begun, Ran bool
	// RanFrom is the time of the first line in which the raft node does something. This can be long after the start,
	// because a process opens its database first.
	RanFrom int64
	// Verbose is set if the log has lines of the level info. Without them, it lacks elections and signals.
	Verbose bool
	// Published is the line that ends the start. Before it, the process applies old entries again.
	Published int
	// Stop is the line with which the process began to stop in order, Removed the one with which it learned of its
	// removal, Fatal its fatal error, and End the first line that says that it has ended.
	Stop, Removed, Fatal, End int
	// Witness is the first connection of another member that was closed at the end of the process, nil for none.
	Witness *Break

	stages  int   // has a bit for each of the startStages that the process has passed
	views   []int // the lines with which it learned or lost a leader
	replays []int // its lines of kind Replaying
}

// startStages are the lines that a process writes once while it starts, in their order. No version writes all of them.
var startStages = [][]evidence.Kind{
	{evidence.Launched}, {evidence.Starting}, {evidence.Discarded}, {evidence.StartedMember, evidence.Restarted, evidence.ForcedNew},
	{evidence.Created}, {evidence.SimpleTokens},
}

// StartStage returns the place of a line in the start of a process, from 1. It is 0 for other lines.
func StartStage(l *evidence.Line) int {
	return 1 + slices.IndexFunc(startStages, func(kinds []evidence.Kind) bool { return slices.Contains(kinds, l.What()) })
}

// Last returns the last line.
func (p *Life) Last() int { return p.Lines[len(p.Lines)-1] }

// Ending returns the first line that shows that the process ends, or None.
func (p *Life) Ending() int {
	first := None
	for _, i := range [...]int{p.Stop, p.Removed, p.Fatal, p.End} {
		if i != None && (first == None || i < first) {
			first = i
		}
	}
	return first
}

// EndsAt reports whether the process had begun to end at a line.
func (p *Life) EndsAt(line int) bool { return p.Ending() != None && p.Ending() <= line }

// SilentSinceDuplicate reports whether the process wrote no line since the start of its last duplicate.
func (p *Life) SilentSinceDuplicate() bool {
	return len(p.Duplicates) > 0 && p.Last() < p.Duplicates[len(p.Duplicates)-1].Lines[0]
}

// LifeOf returns the process that wrote a line.
func (f *Facts) LifeOf(line int) *Life { return f.lifeOf[line] }

// LifeAt returns the last process of a member whose log had begun at a time, nil for none.
func (f *Facts) LifeAt(id view.NodeID, t int64) *Life {
	lives := f.lives[id]
	if n := sort.Search(len(lives), func(i int) bool { return lives[i].From > t }); n > 0 {
		return lives[n-1]
	}
	return nil
}

// During returns the lines that a process wrote between two times. p can be nil.
func (f *Facts) During(p *Life, from, to int64) []int {
	if p == nil {
		return nil
	}
	lines := p.Lines[sort.Search(len(p.Lines), func(i int) bool { return f.Time(p.Lines[i]) >= from }):]
	return lines[:sort.Search(len(lines), func(i int) bool { return f.Time(lines[i]) > to })]
}

// First returns the first of the lines that has one of the kinds, or None.
func (f *Facts) First(lines []int, kinds ...evidence.Kind) int {
	for _, i := range lines {
		if f.Is(i, kinds...) {
			return i
		}
	}
	return None
}

func (f *Facts) findLives() {
	f.lives, f.lifeOf = map[view.NodeID][]*Life{}, make([]*Life, len(f.Lines))
	current := map[view.NodeID]*Life{}
	for i := range f.Lines {
		if f.lifeOf[i] != nil { // a duplicate has the line
			continue
		}
		l := &f.Lines[i]
		p, stage := current[l.Member], StartStage(l)
		if lines := f.duplicateAt(p, i); lines != nil {
			f.addDuplicate(p, lines)
			continue
		}
		if p == nil || f.isAfter(p, i, stage) {
			next := f.newLife(i)
			if p != nil {
				p.Next, next.Previous = next, p
				f.movePrelude(p, next, i)
			}
			p, current[l.Member] = next, next
			f.Lives, f.lives[l.Member] = append(f.Lives, p), append(f.lives[l.Member], p)
		}
		p.stages, p.Begun = p.stages|1<<stage, p.Begun || stage > 0
		f.addToLife(p, i)
	}
	for _, p := range f.Lives {
		f.extendToFile(p)
	}
	f.findSuccessors()
}

// movePrelude moves the lines that raft writes before a line of kind Created from the old process to the next one. If a
// program logs nothing of its own at a start, they would seem to be the last lines of the old process.
func (f *Facts) movePrelude(old, next *Life, first int) {
	if !f.Is(first, evidence.Created) {
		return
	}
	n := len(old.Lines)
	for _, kind := range []evidence.Kind{evidence.BecameFollower, evidence.SwitchedConfig} {
		if last := old.Lines[n-1]; f.Is(last, kind) && f.Time(first)-f.Time(last) <= Moment {
			n--
		}
	}
	for _, i := range old.Lines[n:] {
		next.From = min(next.From, f.Time(i))
		f.addToLife(next, i)
	}
	old.Lines = old.Lines[:n]
	old.To = f.Time(old.Last())
}

// newLife returns a process that begins at a line. It has no lines yet.
func (f *Facts) newLife(line int) *Life {
	return &Life{Span: Span{From: f.Time(line)}, Member: f.Lines[line].Member, Published: None, Stop: None, Removed: None, Fatal: None, End: None}
}

// extendToFile adds the time of the lines that were not kept to the first and the last process of a member.
func (f *Facts) extendToFile(p *Life) {
	first, last := &f.Lines[p.Lines[0]], &f.Lines[p.Last()]
	if file := f.Files[first.File]; p.Previous == nil && !p.Begun && file.Member == p.Member && file.First != 0 {
		p.From -= max(first.Time-file.First, 0)
	}
	if file := f.Files[last.File]; p.Next == nil && p.End == None && file.Member == p.Member && !p.SilentSinceDuplicate() {
		p.To += max(file.Last-last.Time, 0)
	}
}

// findSuccessors finds the processes that start under the name of an earlier member, or in the file of one without a name.
func (f *Facts) findSuccessors() {
	names, named, inFile := f.Names(), map[string]*Life{}, map[int32]*Life{}
	for _, p := range f.Lives {
		follows := func(old *Life) bool {
			return old != nil && old.Next == nil && p.Begun && f.isBefore(old.Last(), p.Lines[0])
		}
		name := names[p.Member]
		if old := named[name]; name != "" && follows(old) {
			old.Successor = p
		}
		if old := inFile[f.Lines[p.Lines[0]].File]; follows(old) && names[old.Member] == "" && p.Previous == nil {
			old.Successor = p
		}
		named[name], inFile[f.Lines[p.Last()].File] = p, p
	}
}

// isBefore reports whether a line was written before another one. One file has one clock, even if it has several members.
func (f *Facts) isBefore(a, b int) bool {
	return a < b || f.Lines[a].File == f.Lines[b].File && f.Lines[a].Time <= f.Lines[b].Time
}

// isAfter reports whether a line comes from a later process than p.
func (f *Facts) isAfter(p *Life, line, stage int) bool {
	switch {
	case stage > 0:
		repeats := p.stages&(1<<stage) != 0
		goesBack := p.stages > 1<<stage && f.Time(line)-p.To > Moment // an export can change the order within a second
		followsOlderLines := !p.Begun && f.Is(line, evidence.Launched, evidence.Starting) && f.Time(line)-p.From > Shutdown
		seemsNew := repeats || goesBack || followsOlderLines
		return seemsNew || p.Ran || p.Ending() != None
	case f.Is(line, evidence.Panicked, evidence.CommitLost):
		// A start that fails closes the server first. A start with a wrong flag writes only its error.
		hasEnded := p.Fatal != None || f.Is(p.End, evidence.Exited) || f.Is(p.Stop, evidence.Signal) && p.End != None
		hasReadFlags := p.Ran || p.Ending() != None
		return hasEnded || f.Lines[line].Detail == evidence.BadFlags && hasReadFlags
	}
	return p.End != None && (f.Is(p.Last(), evidence.Exited) || f.Time(line)-f.Time(p.End) > Shutdown) && f.showsRunning(line)
}

// showsRunning reports whether only a running raft node writes a line.
func (f *Facts) showsRunning(line int) bool {
	k := f.Lines[line].Kind
	return evidence.BecamePreCandidate <= k && k <= evidence.TransferAsked || f.Is(line, evidence.StreamLost, evidence.StreamEstablished,
		evidence.SlowApply, evidence.SlowHeartbeat, evidence.SavedSnapshot, evidence.AlarmActive, evidence.NotPublished, evidence.Compacted, evidence.DroppedMessage,
		evidence.RejectedEntries)
}

func (f *Facts) addToLife(p *Life, i int) {
	once := func(line *int) {
		if *line == None {
			*line = i
		}
	}
	p.Lines, p.To, f.lifeOf[i] = append(p.Lines, i), f.Time(i), p
	p.Cluster = cmp.Or(p.Cluster, f.Text(i).Cluster)
	if !p.Ran && f.showsRunning(i) {
		p.Ran, p.RanFrom = true, f.Time(i)
	}
	p.Verbose = p.Verbose || f.Is(i, evidence.Starting, evidence.BecameFollower, evidence.StartedElection, evidence.ElectedLeader,
		evidence.IgnoredVote, evidence.RejectedVote, evidence.PeerActive, evidence.SavedSnapshot, evidence.Compacted)
	switch f.Lines[i].What() {
	case evidence.Named:
		if f.Text(i).Cluster != 0 {
			once(&p.Published)
		}
	case evidence.Signal, evidence.Stopping, evidence.ServerStops:
		once(&p.Stop)
	case evidence.Replaying:
		p.replays = append(p.replays, i)
	case evidence.SelfRemoved:
		once(&p.Removed)
	case evidence.Panicked, evidence.CommitLost:
		once(&p.Fatal)
		once(&p.End)
	case evidence.Stopped:
		once(&p.Stop)
		once(&p.End)
	case evidence.Exited, evidence.Ended:
		once(&p.End)
	}
}
