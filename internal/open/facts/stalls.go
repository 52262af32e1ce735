package facts

import (
	"slices"

	"raftviz/internal/open/evidence"
)

// Stall is a time in which a process wrote nothing although it had a reason to, and after which it went on.
type Stall struct {
	Span
	Life *Life
	// Since is the line that gave the reason or measured the time, and Woke the next line of the process.
	Since, Woke int
	// Late is a request for a vote that the process read only when it woke, nil for none.
	Late *Request
	// Confirmed is set if Late exists, and the silence was too long for raft's timers.
	Confirmed bool
	// lost is the line about the lost leader whose election the process missed, if it missed one.
	lost int
}

// findStalls returns the stalls that the four detectors find, each once.
func (f *Facts) findStalls() (all []*Stall) {
	byWake := map[int]*Stall{}
	for _, s := range f.missedElections() {
		if first := byWake[s.Woke]; first != nil { // one stall can last for several elections
			first.From, first.Confirmed = min(first.From, f.Time(s.lost)), first.Confirmed || s.Confirmed
		} else {
			byWake[s.Woke], all = s, append(all, s)
		}
	}
	for _, s := range slices.Concat(f.missedComplaints(), f.measuredPauses(), f.missedCompactions()) {
		if byWake[s.Woke] == nil {
			byWake[s.Woke], all = s, append(all, s)
		}
	}
	for i := range f.Messages.Requests {
		r := &f.Messages.Requests[i]
		if s := byWake[f.wokeFor(r)]; s != nil && s.Late == nil {
			s.Late = r
		}
	}
	for _, s := range all {
		s.Confirmed = s.Confirmed && s.Late != nil && f.timeoutKnown
	}
	return all
}

// nextLine returns the first line of a process from a time on, or None.
func (f *Facts) nextLine(p *Life, from int64) int {
	if lines := f.During(p, from, Forever); len(lines) > 0 {
		return lines[0]
	}
	return None
}

// silence returns a stall if a process wrote nothing from a time until `least` after the line `since`, and else nil.
func (f *Facts) silence(p *Life, from int64, since int, least int64) *Stall {
	woke := f.nextLine(p, from)
	least += f.seemsAhead(p.Member, f.Lines[since].Member)
	if woke == None || f.Time(woke)-f.Latest(since) < least || p.EndsAt(woke) {
		return nil
	}
	return &Stall{Span: Span{f.Time(since), f.Time(woke)}, Life: p, Since: since, Woke: woke}
}

// missedElections finds the leaders and voters that were silent when their leader was lost.
func (f *Facts) missedElections() (all []*Stall) {
	for _, r := range f.Leaders {
		if r.Lost == None {
			continue
		}
		for _, m := range f.Members {
			if s := f.missedElection(r, f.LifeAt(m.ID, f.Time(r.Lost))); s != nil {
				all = append(all, s)
			}
		}
	}
	return all
}

// missedElection returns the stall of a process at the end of a leadership, nil for none. p can be nil.
func (f *Facts) missedElection(r *Leadership, p *Life) *Stall {
	lost := f.Time(r.Lost)
	if p == nil || !p.Verbose {
		return nil
	}
	leads := p.Member == r.Leader
	leader, _ := f.LeaderOf(p, lost)
	since, limit := f.mustReact(r, leads)
	if leader != r.Leader || since == None || !leads && !f.Votes(p, lost) {
		return nil
	}
	least := limit
	if leads && !f.gaveUp(r, p) {
		least = f.Timeout / 2 // a leader that runs learns of its successor at once
	}
	s := f.silence(p, lost, since, max(least, jitter))
	if s != nil {
		s.From, s.lost = min(s.From, lost), r.Lost
		s.Confirmed = s.To-f.Latest(since) > limit && f.SameClock(p.Member, f.Lines[since].Member)
	}
	return s
}

// mustReact returns a line, or None, and the time after it within which raft's timers make the leader or a voter write
// about the end of a leadership. The time has half a timeout to spare.
func (f *Facts) mustReact(r *Leadership, isLeader bool) (since int, limit int64) {
	spare := f.Timeout / 2
	switch {
	case isLeader && r.Next != nil: // one of its two timeouts has passed when the others elect the next one
		return r.Next.Line, f.Timeout + spare
	case r.Resigned == None && r.Next != nil && f.Absent(r.Leader, f.Time(r.Lost), f.Time(r.Lost)):
		return r.Lost, f.LongestTimeout() + spare
	}
	return r.Resigned, f.LongestTimeout() + spare
}

// gaveUp reports whether the leader p stepped down by itself, or began a transfer.
func (f *Facts) gaveUp(r *Leadership, p *Life) bool {
	const maxTransfer = 2 * Second // raft gives a transfer up after a timeout, and the lines can have whole seconds
	around := f.During(p, f.Time(r.Lost)-maxTransfer, f.Time(r.Lost)+maxTransfer)
	return f.Is(r.Resigned, evidence.SteppedDown) || f.First(around, evidence.TransferBegan) != None
}

// missedComplaints finds the processes that were silent while another member could not reach them. If only the network
// had failed, they would have complained at about the same time.
func (f *Facts) missedComplaints() (all []*Stall) {
	for _, b := range f.Breaks {
		p := f.LifeAt(b.Peer, b.From)
		if p == nil || !f.looksLikeStall(b) {
			continue
		}
		least := Moment + jitter
		if !b.Stream && b.How == TimedOut && p.Verbose {
			least = jitter // the request had waited before
		}
		s := f.silence(p, b.From-Moment, b.First, least)
		if s != nil && b.To-Moment < s.To && s.To < b.To+proberDelay { // the complaints end when the process wakes
			all = append(all, s)
		}
	}
	return all
}

// looksLikeStall reports whether a peer that stands still would cause such a break.
func (f *Facts) looksLikeStall(b *Break) bool {
	closedAtOnce := b.How > TimedOut && f.Time(b.Line) <= b.From+Moment
	waited := b.Lasting() && (b.Length() > 0 || b.How == TimedOut)
	if closedAtOnce || !waited || f.Barred(b.Peer, b.From, b.To) || f.Barred(b.Member, b.From, b.To) {
		return false
	}
	// The member that complains can be hard to reach itself.
	return !slices.ContainsFunc(f.BreaksTo(b.Member, b.From-twoProbes, b.From+twoProbes), func(o *Break) bool {
		return o.Member != b.Peer && o.How == TimedOut
	})
}

// minPause is the shortest silence that counts as a stall without a complaint of another member.
func (f *Facts) minPause() int64 { return 2 * f.Noticeable() }

// measuredPauses finds the leaders that wrote nothing while their heartbeat was late.
func (f *Facts) measuredPauses() (all []*Stall) {
	for _, i := range f.All(evidence.SlowHeartbeat) {
		if f.Lines[i].Took <= f.minPause() {
			continue
		}
		p, from := f.LifeOf(i), f.began(i)
		if woke := f.nextLine(p, from); woke != None && f.Time(i)-f.Latest(woke) < catchUp {
			all = append(all, &Stall{Span: Span{from, f.Time(i)}, Life: p, Since: i, Woke: woke})
		}
	}
	return all
}

// missedCompactions finds the voters that were silent from the compaction of the others until their own. A voter that
// had only lost its network would have started an election.
func (f *Facts) missedCompactions() (all []*Stall) {
	for _, c := range f.compactions() {
		p, from := f.LifeOf(c.Line), f.Time(c.First)
		hadStarted := p.From < from && (!p.Begun || p.Published != None && p.Published < c.First)
		if !c.Late || !hadStarted || !f.Votes(p, from) {
			continue
		}
		s := f.silence(p, from, c.First, f.minPause())
		if s != nil && f.began(c.Line)-f.Latest(s.Woke) < catchUp && !f.Is(s.Woke, evidence.Defragmented, evidence.SlowDisk) {
			all = append(all, s)
		}
	}
	return all
}

// wokeFor returns the first line of a voter after a request, if it read the request late and together with that line.
// Otherwise it returns None.
func (f *Facts) wokeFor(r *Request) int {
	if r.Read == None || f.OnTime(*r) {
		return None
	}
	woke := f.nextLine(f.LifeOf(r.Read), f.Time(r.Sent))
	if woke == None || f.Time(r.Read) >= f.Latest(woke)+catchUp {
		return None
	}
	return woke
}

// addPauses adds the stalls and the slow writes to the times in which members were absent.
func (f *Facts) addPauses() {
	for _, s := range f.Stalls { // the others notice a stall only after their timeout
		f.absent.Add(s.Life.Member, Span{s.From - f.LongestTimeout(), s.To}, true)
	}
	for _, i := range f.All(evidence.SlowDisk) {
		f.absent.Add(f.Lines[i].Member, Span{f.began(i) - Moment, f.Latest(i)}, true)
	}
}

// Votes reports whether a process is known to be a voter at a time. A learner starts no elections.
func (f *Facts) Votes(p *Life, t int64) bool {
	c := p.History.Config(t)
	return c != nil && slices.Contains(c.Voters, p.Member)
}
