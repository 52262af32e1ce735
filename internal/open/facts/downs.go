package facts

import (
	"cmp"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Down is a time in which a member had no process that took part in the cluster.
type Down struct {
	Span
	Member view.NodeID
	// Line shows the beginning.
	Line int
	// Life is the process that ended. If no log has it, Outage is what the other members saw. If both are nil, the
	// member was added, and nobody ever had a connection to it.
	Life   *Life
	Outage *Outage
	// Confirmed is set if the member's own log shows the end of the process, alone or together with another one.
	Confirmed bool
}

// Stated reports whether a line of the process itself, or systemd's, says that it ends.
func (d *Down) Stated() bool { return d.Life != nil && d.Life.Ending() != None }

// EndOf returns the time within which the process of a Down ended. To is Forever if the logs give no limit.
func (f *Facts) EndOf(d *Down) Span {
	switch p := d.Life; {
	case p != nil && !d.Stated() && p.Witness == nil: // only the next start shows the end
		return Span{min(p.To, d.To), d.To}
	case f.CanBeLater(d.Line):
		return Span{d.From, min(f.Latest(d.Line), d.To)}
	}
	return Span{d.From, d.From}
}

// endedLives returns the time after each process whose end the logs show.
func (f *Facts) endedLives() (all []*Down) {
	used := map[*Break]bool{}
	for _, p := range f.Lives {
		if d := f.downAfter(p, used); d != nil {
			all = append(all, d)
		}
	}
	return all
}

// downAfter returns the time from the end of a process to the next one. It is nil if nothing shows an end.
func (f *Facts) downAfter(p *Life, used map[*Break]bool) *Down {
	d := &Down{Span: Span{p.To, Forever}, Member: p.Member, Life: p, Line: p.Ending(), Confirmed: true}
	if d.Line != None {
		d.From = f.Time(d.Line)
	}
	next := cmp.Or(p.Next, p.Successor)
	if next != nil {
		d.To = max(next.From, d.From)
	}
	w, refused := f.witnessOf(d, next != nil, used)
	p.Witness = w
	switch {
	case d.Line != None:
	case w != nil:
		d.Line, d.From = w.Line, min(f.Time(w.Line), d.To)
		if f.Lines[w.Line].Untimed {
			d.From = max(d.From, p.To)
		}
		d.Confirmed = f.SameClock(w.Member, p.Member) && (next != nil || refused)
	case next != nil:
		d.Line, d.From = next.Lines[0], d.To // the time of the end is unknown
	default:
		return nil
	}
	if next == nil {
		f.endWithoutLog(d)
	}
	return d
}

// witnessOf returns the connection that shows the end of a process best, nil for none. refused is set if the member
// refused a connection then. restarted says whether a log has the next process.
//
// A break without a time can fit several processes of its peer. Each process takes the first one of each member that is
// not in used, and adds it there.
func (f *Facts) witnessOf(d *Down, restarted bool, used map[*Break]bool) (best *Break, refused bool) {
	hasUntimed := map[view.NodeID]bool{}
	for _, b := range f.breaks.During(d.Member, d.From-jitter, d.To) {
		inTime := f.Latest(b.Line) >= d.From-jitter && f.Time(b.Line) <= d.To+jitter
		lasts := b.Lasting()
		if restarted { // a connection that worked again before the next start does not show the end
			lasts = b.Back == None || max(b.To, f.nextTime[b.Back]) >= d.To-Moment
		}
		if !f.showsEnd(b) || !inTime || !lasts {
			continue
		}
		if f.Lines[b.Line].Untimed {
			if used[b] || hasUntimed[b.Member] {
				continue
			}
			used[b], hasUntimed[b.Member] = true, true
		}
		refused = refused || b.WasRefused
		if best == nil || b.How > best.How && b.From-best.From < Moment {
			best = b
		}
	}
	return best, refused
}

// showsEnd reports whether a break can mean that the process of its peer has ended. The end of a process breaks its
// streams. So refused connections mean something else while a stream stays open, or while the peer has a wrong address.
// A refusal without a time shows nothing, because the peer's own lines cannot contradict it.
func (f *Facts) showsEnd(b *Break) bool {
	refusalCounts := !b.Open && !f.Lines[b.Line].Untimed && !f.Barred(b.Peer, b.From, b.From)
	return b.How >= Refused && (b.Stream || refusalCounts)
}

// endWithoutLog ends a Down if the others heard from a later process, whose log is missing.
func (f *Facts) endWithoutLog(d *Down) {
	p, last := d.Life, f.Contact(d.Member)
	heardLater := last != None && f.Time(last) > p.To+Shutdown && f.SameClock(f.Lines[last].Member, p.Member)
	switch {
	case p.Witness != nil && p.Witness.Back != None:
		d.To, d.Confirmed = p.Witness.To, p.Ending() != None
	case p.Witness == nil && heardLater:
		d.To = f.Time(last)
	}
}

// unloggedEnds returns the ends of processes whose logs are missing, as the other members saw them.
func (f *Facts) unloggedEnds() (all []*Down) {
	for _, o := range f.Outages {
		p := f.LifeAt(o.Peer, o.From)
		noProcess := f.showsEnd(&o.Break) && (o.WasRefused || o.How == Closed || f.startsDuring(o))
		if !noProcess || p != nil && !p.replacedBefore(o.From) {
			continue
		}
		d := &Down{Span: o.Span, Member: o.Peer, Line: o.Line, Outage: o}
		if o.Back == None {
			d.To = Forever
		}
		if lives := f.lives[o.Peer]; p == nil && lives != nil {
			d.To = min(d.To, lives[0].From)
		}
		all = append(all, d)
	}
	return all
}

// replacedBefore reports whether the others had reached a later process without a log before a time.
func (p *Life) replacedBefore(t int64) bool {
	return p.Next == nil && p.Witness != nil && p.Witness.Back != None && p.Witness.To < t
}

// startsDuring reports whether the log of a member begins with a start that ends its outage.
func (f *Facts) startsDuring(o *Outage) bool {
	p := f.LifeAt(o.Peer, o.To)
	return p != nil && p.Begun && p.From > o.From
}

// neverSeen returns the members that were added, and of which no log shows a sign.
func (f *Facts) neverSeen() (all []*Down) {
	for _, c := range f.Changes {
		if c.Kind == evidence.AddedMember && f.Contact(c.Member) == None && f.lives[c.Member] == nil {
			all = append(all, &Down{Span: Span{f.Time(c.Line), Forever}, Member: c.Member, Line: c.Line})
		}
	}
	return all
}

// Absent reports whether a member was down, stood still or waited for its disk at some time between two times.
func (f *Facts) Absent(id view.NodeID, from, to int64) bool {
	return f.absent.Has(id, from, to)
}
