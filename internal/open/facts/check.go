package facts

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// This file checks what the lines of one member say about another one against that member's own lines. A fact that they
// contradict is withdrawn before any rule reads it.

// terms has what the members' own logs say about the terms that they led.
type terms struct {
	led map[termOf]bool
	// covered has the terms in which a log would show that its member became the leader.
	covered Index[memberOf, bool]
}

type memberOf struct {
	history *History
	id      view.NodeID
}

func (f *Facts) readTerms() *terms {
	t := &terms{led: map[termOf]bool{}}
	before := map[memberOf]int{} // the last change of its role
	for _, i := range f.All(evidence.BecameFollower, evidence.BecameCandidate, evidence.BecameLeader, evidence.ElectedLeader) {
		l, p := &f.Lines[i], f.LifeOf(i)
		if f.newLeader(i) == l.Member {
			t.led[termOf{p.History, l.Member, l.Term}] = true
		}
		if l.Kind == evidence.ElectedLeader {
			continue
		}
		m := memberOf{p.History, l.Member}
		// Between two files of different processes, another file can be missing.
		if last, ok := before[m]; ok && (f.LifeOf(last) == p || f.Lines[last].File == l.File) {
			t.cover(m, &f.Lines[last], l)
		}
		before[m] = i
	}
	return t
}

// cover adds the terms that two changes of a member's role decide. A candidate can still win its term. A term is not
// covered if the member's first line in it is a start or a step down, because the election can be older than the log.
func (t *terms) cover(m memberOf, first, second *evidence.Line) {
	from, to := int64(first.Term)+1, int64(second.Term)
	if first.Kind == evidence.BecameCandidate {
		from--
	}
	if second.Kind != evidence.BecameFollower {
		to--
	}
	if first.Term > 0 && from <= to { // a node that starts has term 0 for a moment
		t.covered.Add(m, Span{from, to}, true)
	}
}

// neverLed reports whether the log of a member covers a term, and never says that it leads.
func (t *terms) neverLed(k termOf) bool {
	return !t.led[k] && t.covered.Has(memberOf{k.history, k.leader}, int64(k.term), int64(k.term))
}

// checkLeaders returns the lines that name a member as the leader which did not lead. Up to etcd 3.2, raft takes the
// sender of nearly any message with a higher term for the leader.
func (f *Facts) checkLeaders(t *terms) map[int]bool {
	lines := f.All(evidence.ElectedLeader, evidence.ChangedLeader)
	claim := func(i int) termOf { return termOf{f.LifeOf(i).History, f.Lines[i].Peer, f.Lines[i].Term} }
	oldRaft := slices.ContainsFunc(lines, func(i int) bool { return f.Is(i, evidence.ChangedLeader) && f.followsResponse(i) }) ||
		slices.ContainsFunc(f.All(evidence.Starting), func(i int) bool { return hasOldRaft(f.Text(i).Version) })
	confirmed := map[termOf]bool{}
	for _, i := range lines {
		if !oldRaft || !f.followsResponse(i) || f.keptLeader(i) {
			confirmed[claim(i)] = true
		}
	}
	withdrawn := map[int]bool{}
	for _, i := range lines {
		if k := claim(i); t.neverLed(k) || !confirmed[k] && !t.led[k] {
			withdrawn[i] = true
		}
	}
	return withdrawn
}

func hasOldRaft(version string) bool {
	return slices.ContainsFunc([]string{"2.", "3.0.", "3.1.", "3.2."}, func(old string) bool { return strings.HasPrefix(version, old) })
}

// followsResponse reports whether a line names a leader directly after a message from it that any member can send.
func (f *Facts) followsResponse(line int) bool {
	const linesOfAStep = 3 // the higher term, the new role, and a line of another goroutine
	p := f.LifeOf(line)
	at, _ := slices.BinarySearch(p.Lines, line)
	for _, i := range slices.Backward(p.Lines[max(at-linesOfAStep, 0):at]) {
		if f.Is(i, evidence.LostLeader) {
			return false
		}
		if l := &f.Lines[i]; l.Kind == evidence.HigherTerm {
			fromLeader := l.Message == raftpb.MsgApp || l.Message == raftpb.MsgHeartbeat || l.Message == raftpb.MsgSnap
			asksForVote := l.Message == raftpb.MsgVote || l.Message == raftpb.MsgPreVote
			return l.Peer == f.Lines[line].Peer && !fromLeader && !asksForVote
		}
	}
	return false
}

// keptLeader reports whether a process stayed with the leader in a line for longer than it could without heartbeats.
func (f *Facts) keptLeader(line int) bool {
	p, until := f.LifeOf(line), f.Latest(line)+f.ElectionTime()
	return p.To > until && !slices.ContainsFunc(f.During(p, f.Time(line), until), func(i int) bool {
		return i > line && f.Is(i, evidence.StartedElection, evidence.HigherTerm, evidence.LostLeader, evidence.ChangedLeader)
	})
}

// longestStop is the time in which a process that was asked to stop has stopped. It waits for its clients and hands over
// its leadership, each for at most etcd's timeout of a request.
const longestStop = 30 * Second

// MayHaveEnded reports whether a line about the end of an unknown process can be about p.
func (f *Facts) MayHaveEnded(p *Life) bool {
	first, last := &f.Lines[p.Lines[0]], &f.Lines[p.Last()]
	end := f.Files[last.File].UnassignedEnd
	return end != 0 && first.Time <= end && last.Time <= end+longestStop
}

// checkDowns ends each Down at the next line that the member wrote. Unless the member said that it ends, such a line
// withdraws the Down.
func (f *Facts) checkDowns(all []*Down) (kept []*Down) {
	for _, d := range all {
		switch line := f.wroteWhile(d); {
		case line == None:
			d.To, kept = min(d.To, f.WarnedAfter(d.Life)), append(kept, d)
		case d.Stated():
			d.To, kept = f.Time(line), append(kept, d)
		case d.Life != nil:
			d.Life.Witness = nil
		}
	}
	return kept
}

// silentFrom returns the time from which a process that has said that it ends writes no more lines.
func (f *Facts) silentFrom(p *Life) int64 {
	if p.End != None {
		return f.Time(p.End) + Shutdown
	}
	return f.Time(p.Ending()) + longestStop
}

// wroteWhile returns a line that a member wrote while it should have been down, or None.
func (f *Facts) wroteWhile(d *Down) int {
	quiet := d.From + Shutdown
	if d.Stated() {
		quiet = f.silentFrom(d.Life)
	}
	return f.WroteBetween(d.Member, quiet, d.To-Moment)
}

// WarnedAfter returns the time of a warning after the last process of a member has ended, or Forever. In a log of
// warnings, this can be the only trace of the next start. p can be nil.
func (f *Facts) WarnedAfter(p *Life) int64 {
	if p == nil || p.Ending() == None || p.Next != nil {
		return Forever
	}
	quiet := f.silentFrom(p)
	if p.Fatal != None {
		quiet = f.Time(p.Fatal) + exitTime
	}
	last := &f.Lines[p.Last()]
	file := f.Files[last.File]
	if at := f.Time(p.Last()) + file.LastWarning - last.Time; file.Member == p.Member && at > quiet {
		return at
	}
	return Forever
}

// WroteBetween returns the first line between two times that only the etcd of a member writes, or None. It looks at
// the process of the first time.
func (f *Facts) WroteBetween(id view.NodeID, from, to int64) int {
	if from > to {
		return None
	}
	for _, i := range f.During(f.LifeAt(id, from), from, to) {
		// These can come from systemd, or from the program around etcd.
		if !f.Is(i, evidence.Exited, evidence.Ended, evidence.Panicked, evidence.UnknownError, evidence.Blocked, evidence.NotPublished, evidence.AlarmActive, evidence.AlarmReported, evidence.Stopped) {
			return i
		}
	}
	return None
}
