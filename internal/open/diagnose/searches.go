package diagnose

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// This file finds the members that knew no leader.

// isStart reports whether a member only looked for its first leader after its start.
func (h *history) isStart(s *facts.Search) bool {
	const startAll = 30 * facts.Second // an operator needs this time to start the members of a cluster
	waitedForOthers := s.Found != facts.None && s.Length() < startAll
	insists := len(s.Elections) > 1 || len(s.Elections) == 1 && s.Found == facts.None && s.Refusal > s.Elections[0]
	justBegan := s.Length() < h.ElectionTime() && (s.Life.Begun || !insists)
	return s.Lost == nil && (waitedForOthers || justBegan)
}

// isElection reports whether a member only took part in a normal change of the leader.
func (h *history) isElection(s *facts.Search) bool {
	if s.Lost == nil {
		return false
	}
	quick := s.Found != facts.None && s.Length() < h.ElectionTime() && s.Lost.Next != nil
	return quick || len(s.Elections) == 0
}

// searches finds the members that knew no leader for longer than an election takes. It claims a cause only if
// the log ends in the first election, and the leader fell silent.
func searches(h *history) (all []Incident) {
	announcements := h.All(evidence.ElectedLeader, evidence.ChangedLeader)
	for _, s := range h.Searches {
		if h.isStart(s) || h.isElection(s) {
			continue
		}
		id := s.Life.Member
		in := Incident{
			Cause: Unknown, Member: id, Begin: s.From, span: s.Span, weight: harmful,
			Headline:    say.New("%v has known no leader since %v", id, h.clock(s.From)),
			Explanation: say.New("these lines do not show why: too few members ran, the leader was too slow, or messages were lost"),
			Because:     []Reason{h.campaigned(s)},
			LookAt:      texts(say.New("the logs of the other members, which say whether they had a leader")),
		}
		if s.Found != facts.None {
			in.End, in.status, in.Headline = s.To, over, say.New("%v knew no leader %s", id, period(h.clock(s.From), h.clock(s.To)))
			all = append(all, in)
			continue
		}
		if later := h.laterLeader(s, announcements); later != facts.None || h.endsEarly(s.Life) {
			h.describePastSearch(&in, s, later)
		}
		if s.Lost != nil && len(s.Elections) == 1 && h.fellSilent(s.Lost.Leader, s.Line) {
			in.Cause, in.Probable, in.Member = StalledProcess, true, s.Lost.Leader
			in.Headline = say.New("%s: %s", in.Headline, in.hedged(say.New("%v's process stood still, or its disk was slow", in.Member)))
		}
		all = append(all, in)
	}
	return all
}

// endsEarly reports whether the lines of a process without a leader end before the other lines do. It
// starts an election after each timeout, so it would have written more.
func (h *history) endsEarly(p *facts.Life) bool {
	return h.End-p.To > h.ElectionTime()
}

// laterLeader returns the first line that shows that an unfinished search was over, or None. It is a line of a later
// process of the member, or one that names the member as the leader. announcements are all lines that name a leader.
func (h *history) laterLeader(s *facts.Search, announcements []int) int {
	id := s.Life.Member
	first, _ := slices.BinarySearch(announcements, s.Life.Last())
	for _, i := range announcements[first:] {
		l := &h.Lines[i]
		wonElection := l.Peer == id && l.Term > h.Lines[s.Line].Term
		if l.Member == id || wonElection {
			return i
		}
	}
	return facts.None
}

// describePastSearch describes a search whose lines end early. later is the result of laterLeader.
func (h *history) describePastSearch(in *Incident, s *facts.Search, later int) {
	in.Headline = say.New("%v knew no leader from %v on, but its lines end at %v", in.Member, h.clock(s.From), h.clock(s.Life.To))
	if later != facts.None {
		in.End, in.status = h.Time(later), over
		in.Headline = say.New("%v knew no leader at %v, which was over by %v", in.Member, h.clock(s.From), h.clock(in.End))
		in.Because = append(in.Because, Reason{say.New("%v was the leader at %v", h.Lines[later].Peer, h.at(later)), h.source(later)})
	}
}

// campaigned returns the elections of a search as evidence.
func (h *history) campaigned(s *facts.Search) Reason {
	return Reason{say.New("%v knew no leader %s", s.Life.Member, period(h.millis(s.From), h.millis(s.To))), h.source(s.Line)}
}
