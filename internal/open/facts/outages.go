package facts

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Outage sums up the overlapping breaks of all connections to one member.
type Outage struct{ Break }

// startTogether is the time within which the members of a cluster count as started together.
const startTogether = 3 * proberDelay

func (f *Facts) findOutages() []*Outage {
	serious := slices.DeleteFunc(slices.Clone(f.Breaks), func(b *Break) bool { return !f.isSerious(b) })
	return say.Each(Episodes(serious, jitter, func(b *Break) (view.NodeID, Span) { return b.Peer, b.Span }), f.outageOf)
}

// isSerious reports whether a break says something about its peer.
func (f *Facts) isSerious(b *Break) bool {
	if b.How == Aborted && b.WasRefused {
		return true
	}
	isHiccup := b.How == Unanswered && !b.Stream && !b.Inactive && b.Length() <= Moment
	return b.Lasting() && !isHiccup && !f.awaitsStart(b)
}

// awaitsStart reports whether a member only waited for a peer that started a little later.
func (f *Facts) awaitsStart(b *Break) bool {
	p := f.LifeOf(b.Line)
	added, ok := p.History.Added[b.Peer]
	isNew := ok && !f.Replays(added) && b.From-f.Time(added) < twoProbes
	cameSoon := f.Is(b.Back, evidence.StreamEstablished) && p.Begun && b.To-p.From < startTogether
	return !b.Stream && (isNew || cameSoon)
}

// outageOf sums up breaks with the same peer.
func (f *Facts) outageOf(group []*Break) *Outage {
	o := &Outage{*group[0]}
	for _, b := range group {
		if b.How > o.How {
			o.How, o.Line, o.Member = b.How, b.Line, b.Member
		}
		o.Listens, o.WasRefused = o.Listens || b.Listens, o.WasRefused || b.WasRefused
		o.Open, o.Inactive = o.Open && b.Open && !b.Stream, o.Inactive || b.Inactive
		o.To, o.Back = max(o.To, b.To), max(o.Back, b.Back)
	}
	stillBroken := func(b *Break) bool {
		wouldShowStream := b.Stream && !b.Blind && f.LifeOf(b.Line).To > o.To+Moment
		return b.Back == None && wouldShowStream
	}
	switch last := f.Contact(o.Peer); {
	case o.How <= TimedOut && slices.ContainsFunc(group, stillBroken):
		o.Back = None
	case o.How >= Refused && o.Back == None && last != None && f.Time(last) > o.To:
		o.Back = last // a process that answers one member runs for all
	}
	return o
}
