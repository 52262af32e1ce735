package diagnose

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// This file finds the members whose own logs show that they did not reach the others. Only a few lines are about the
// connections, so the unanswered elections show how long the fault lasted.

// timeouts are the connections of one member to several peers that timed out together.
type timeouts struct {
	facts.Span
	breaks []*facts.Break
	ended  bool
}

// isolatedMembers finds the members whose connections to several others timed out together. Without the logs of the
// others, a fault of its own network is only probable.
func isolatedMembers(h *history) (all []Incident) {
	for _, group := range facts.Episodes(h.jointTimeouts(), 0, func(t timeouts) (view.NodeID, facts.Span) { return t.breaks[0].Member, t.Span }) {
		begin, end := group[0].From, last(group)
		breaks := slices.Concat(say.Each(group, func(t timeouts) []*facts.Break { return t.breaks })...)
		id, peers := breaks[0].Member, h.peersOf(breaks)
		in := Incident{
			Cause: NetworkCut, Probable: true, Member: id, Begin: begin, weight: harmful, affected: peers,
			span:        facts.Span{From: begin - aftermath, To: end.To},
			Explanation: say.New("the connections timed out or found no route. So a firewall or the network drops packets, or the other hosts are off. A host without a process would refuse them"),
			Because:     []Reason{h.broke(breaks[0].Line), h.broke(last(breaks).Line)},
			LookAt:      texts(say.New("the network of %v's host, and the logs of the other members", id)),
		}
		if end.ended {
			in.End, in.status = end.To, over
		}
		h.name(&in, say.New("the network was cut between %s on one side and %s on the other", id, say.Join(peers, ", ")))
		if back := h.reachedAgain(id, peers, end.To); !end.ended && back != facts.None { // the headline does not get this latest end
			in.End, in.status = h.Time(back), over
			in.Because = append(in.Because, Reason{say.New("the cut between %v and %v was over by %v", id, h.Lines[back].Member, h.at(back)), h.source(back)})
		}
		all = append(all, in)
	}
	return all
}

// reachedAgain returns the first line in which a peer connected to a member after a time. It returns None if there is
// none, or if a peer has lost the member since.
func (h *history) reachedAgain(id view.NodeID, peers []view.NodeID, after int64) int {
	for _, i := range h.All(evidence.PeerActive, evidence.StreamEstablished) {
		l, gap := &h.Lines[i], h.Time(i)-after
		isLater := gap > longQuiet || gap > 0 && h.SameClock(l.Member, id)
		if l.Peer != id || !slices.Contains(peers, l.Member) || !isLater {
			continue
		}
		if slices.ContainsFunc(h.BreaksTo(id, h.Time(i), facts.Forever), func(b *facts.Break) bool { return b.Back == facts.None }) {
			break
		}
		return i
	}
	return facts.None
}

// jointTimeouts returns the timeouts of all members. Each includes the search in which its peers did not answer.
func (h *history) jointTimeouts() (all []timeouts) {
	const together = 2 * facts.Second // the streams to all peers time out within one interval of their heartbeats
	silent := slices.DeleteFunc(slices.Clone(h.Breaks), func(b *facts.Break) bool {
		return b.How != facts.TimedOut || h.Absent(b.Peer, b.From, b.To) || h.Absent(b.Member, b.From-facts.Moment, b.From)
	})
	searches := h.searchesByLife()
	for _, breaks := range facts.Episodes(silent, together, func(b *facts.Break) (view.NodeID, facts.Span) { return b.Member, b.Span }) {
		peers := h.peersOf(breaks)
		if len(peers) < 2 {
			continue
		}
		end := slices.MaxFunc(breaks, func(a, b *facts.Break) int { return cmp.Compare(a.To, b.To) })
		t := timeouts{facts.Span{From: breaks[0].From, To: end.To}, breaks, end.Back != facts.None}
		for _, s := range searches.During(h.LifeOf(end.Line), t.From, t.To) {
			if !h.heardFromAny(s, peers) && !h.wasRefused(s, peers) {
				t.include(s)
			}
		}
		all = append(all, t)
	}
	return all
}

func (t *timeouts) include(s *facts.Search) {
	t.From = min(t.From, s.From)
	if s.To > t.To {
		t.To, t.ended = s.To, t.ended || s.Found != facts.None
	}
}

// wasRefused reports whether one of the peers refused or closed a connection during a search. Its host answered then.
func (h *history) wasRefused(s *facts.Search, peers []view.NodeID) bool {
	return slices.ContainsFunc(peers, func(id view.NodeID) bool {
		return slices.ContainsFunc(h.BreaksTo(id, s.From, s.To), func(b *facts.Break) bool { return b.How >= facts.Refused })
	})
}

// cutOffLeaders finds the leaders that stepped down on time, while the others elected the next one. A cut is probable.
func cutOffLeaders(h *history) (all []Incident) {
	searches := h.searchesByLife()
	for _, r := range h.Leaders {
		if !h.wasLeftOut(r) {
			continue
		}
		in, at := h.lostLeadership(r), h.Time(r.Resigned)
		for _, s := range searches.During(h.LifeOf(r.Resigned), at, at) {
			if !h.heardFrom(s, r.Next.Leader) {
				in.explainsUntil = s.To
			}
		}
		all = append(all, in)
	}
	return all
}

// unreachableQuorums finds the members that knew no leader, and could not reach enough voters. It does not say which
// side has the fault, because a firewall can refuse connections too.
func unreachableQuorums(h *history) (all []Incident) {
	var found []Incident
	for _, s := range h.Searches {
		config := s.Life.History.Config(s.From)
		if config == nil || h.isStart(s) || h.isElection(s) {
			continue
		}
		breaks := h.breaksBefore(s, config.Voters)
		if needsOneOf(config, h.peersOf(breaks)) {
			found = append(found, h.describeUnreachable(s, breaks))
		}
	}
	for _, same := range facts.Episodes(found, 0, func(in Incident) (string, facts.Span) { return fmt.Sprint(in.involved), in.span }) {
		in := same[0]
		in.affected = say.Each(same, func(in Incident) view.NodeID { return in.observer })
		in.deposes = in.affected
		all = append(all, in)
	}
	return all
}

func (h *history) describeUnreachable(s *facts.Search, breaks []*facts.Break) Incident {
	id, peers := s.Life.Member, h.peersOf(breaks)
	in := Incident{
		Cause: Unreachable, Member: peers[0], involved: peers, observer: id, Begin: s.From, weight: harmful,
		span:        facts.Span{From: s.From - h.LongestTimeout(), To: s.To},
		Explanation: say.New("without these members, %v had no quorum. They did not run, their addresses are wrong, or the network was cut", id),
		Because:     say.Each(breaks, func(b *facts.Break) Reason { return h.broke(b.Line) }),
		LookAt:      texts(say.New("the network of %v's host, and the logs of the other members", id)),
	}
	if s.Found != facts.None {
		in.End, in.status = s.To, over
	}
	h.name(&in, say.New("%v could not reach %v", id, say.Join(peers, ", ")))
	in.clause = nil // the lines do not show that this made a leader step down
	return in
}

// needsOneOf reports whether the voters have no quorum without some members.
func needsOneOf(config *view.Config, ids []view.NodeID) bool {
	return ids != nil && !config.Majority(func(id view.NodeID) bool { return !slices.Contains(ids, id) })
}

// breaksBefore returns a connection to each voter that was broken when a search began, unless the voter answered.
// A name without an address has its own explanation: see unreachable.
func (h *history) breaksBefore(s *facts.Search, voters []view.NodeID) (all []*facts.Break) {
	for _, id := range voters {
		breaks := h.BreaksTo(id, s.From-aftermath, s.From+aftermath)
		own := slices.IndexFunc(breaks, func(b *facts.Break) bool {
			return b.Member == s.Life.Member && b.Lasting() && b.How != facts.Unresolved
		})
		if own >= 0 && !h.heardFrom(s, id) {
			all = append(all, breaks[own])
		}
	}
	return all
}

func (h *history) heardFromAny(s *facts.Search, peers []view.NodeID) bool {
	return slices.ContainsFunc(peers, func(id view.NodeID) bool { return h.heardFrom(s, id) })
}

func (h *history) searchesByLife() (index facts.Index[*facts.Life, *facts.Search]) {
	for _, s := range h.Searches {
		index.Add(s.Life, s.Span, s)
	}
	return index
}

func (h *history) peersOf(breaks []*facts.Break) []view.NodeID {
	return h.sorted(func(id view.NodeID) bool {
		return slices.ContainsFunc(breaks, func(b *facts.Break) bool { return b.Peer == id })
	})
}
