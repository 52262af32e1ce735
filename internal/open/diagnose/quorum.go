package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// loss is a time in which a member could not be a part of a leader's quorum: it was down, stood still, or knew no leader.
type loss struct {
	facts.Span
	member  view.NodeID
	line    int
	certain bool
	search  *facts.Search // nil if the member was down or stood still
}

func (h *history) losses() (all []*loss) {
	for _, d := range h.Downs {
		all = append(all, &loss{d.Span, d.Member, d.Line, d.Stated(), nil})
	}
	for _, s := range h.Stalls {
		all = append(all, &loss{s.Span, s.Life.Member, s.Woke, false, nil})
	}
	for _, s := range h.Searches {
		l := &loss{s.Span, s.Life.Member, s.Line, true, s}
		if s.Found == facts.None {
			l.To = min(s.To+h.LongestTimeout(), h.End) // until its next election
		}
		if !h.isStart(s) {
			all = append(all, l)
		}
	}
	return all
}

// lostQuorums finds the times in which a member looked for a leader, and the members that could have followed one were
// no quorum. It is certain if enough members say in their own logs that they ended or knew no leader, and their clocks
// agree.
func lostQuorums(h *history) (all []Incident) {
	var byMember facts.Index[view.NodeID, *loss]
	losses := h.losses()
	for _, l := range losses {
		byMember.Add(l.member, l.Span, l)
	}
	var moments []*blockade
	for _, l := range losses {
		if l.search == nil || l.search.Found != facts.None && h.Latest(l.search.Found)-l.From < h.Timeout/2 {
			continue // a leader that stops still votes for its successor
		}
		for _, i := range leaderlessLines(l.search) {
			if b := h.blockadeAt(&byMember, i); b != nil {
				b.search, moments = l.search, append(moments, b)
			}
		}
	}
	for _, group := range facts.Episodes(moments, h.Timeout/2, func(b *blockade) (*facts.History, facts.Span) { return b.search.Life.History, b.Span }) {
		best, end := group[0], group[0].To
		for _, b := range group {
			end = max(end, b.To)
			if b.saysMore(best) {
				best = b
			}
		}
		answered := slices.ContainsFunc(group, func(b *blockade) bool { return end-b.From > h.LongestTimeout() && h.quorumAnswered(b) })
		if best.tooFew || !answered && end-group[0].From > h.twoElections() {
			all = append(all, h.describeBlockade(best, facts.Span{From: group[0].From, To: end}, last(group)))
		}
	}
	return all
}

// leaderlessLines returns the lines of a search at which its member certainly knew no leader.
func leaderlessLines(s *facts.Search) []int {
	lines := append([]int{s.Line}, s.Elections...)
	if s.Refusal > last(lines) {
		lines = append(lines, s.Refusal)
	}
	return lines
}

// blockade is a time in which no leader can have had a quorum.
type blockade struct {
	facts.Span
	config *view.Config
	search *facts.Search
	losses map[view.NodeID]*loss
	// tooFew is set if the members that ran were no quorum.
	tooFew, certain bool
}

// saysMore reports whether a blockade is a better description of the same time than another one.
func (b *blockade) saysMore(other *blockade) bool {
	if b.tooFew != other.tooFew {
		return b.tooFew
	}
	return b.certain && !other.certain
}

// ended reports whether one of the members found a leader.
func (b *blockade) ended() bool {
	for _, l := range b.losses {
		if l.search != nil && l.search.Found != facts.None {
			return true
		}
	}
	return b.search.Found != facts.None
}

// quorumAnswered reports whether a quorum answered an election at the beginning of a blockade, even if it did not agree.
// The candidate can be another member, because a voter with a higher term does not answer a request.
func (h *history) quorumAnswered(b *blockade) bool {
	wasAnswered := func(p *facts.Life) bool {
		lines := h.During(p, b.From, b.From+h.Timeout)
		return b.config.Majority(func(id view.NodeID) bool {
			return slices.ContainsFunc(lines, func(i int) bool {
				return h.Lines[i].Peer == id && h.Is(i, evidence.ReceivedVote, evidence.ReceivedNoVote)
			})
		})
	}
	return wasAnswered(b.search.Life) || slices.ContainsFunc(b.config.Voters, func(id view.NodeID) bool {
		return wasAnswered(h.LifeAt(id, b.From))
	})
}

// usualVoters is the size of most clusters. If the logs name fewer members, they probably lack some.
const usualVoters = 3

// blockadeAt returns the blockade at a line, nil if a quorum is possible.
func (h *history) blockadeAt(losses *facts.Index[view.NodeID, *loss], line int) *blockade {
	p, t := h.LifeOf(line), h.Time(line)
	b := &blockade{Span: facts.Span{From: t, To: facts.Forever}, config: p.History.Config(t), losses: map[view.NodeID]*loss{}}
	known := b.config != nil
	if !known {
		if b.config = (&view.Config{Voters: h.everyone()}); len(b.config.Voters) < usualVoters {
			return nil
		}
	}
	for _, id := range slices.Concat(b.config.Voters, b.config.Outgoing) {
		for _, l := range losses.During(id, t, t) {
			if h.LifeOf(l.line).History == p.History && (b.losses[id] == nil || l.search == nil) {
				b.losses[id], b.To = l, min(b.To, l.To)
			}
		}
	}
	blocks := func(counts func(*loss) bool) bool {
		return !b.config.Majority(func(id view.NodeID) bool { return b.losses[id] == nil || !counts(b.losses[id]) })
	}
	if !blocks(func(*loss) bool { return true }) {
		return nil
	}
	b.tooFew = blocks(func(l *loss) bool { return l.search == nil })
	b.certain = known && blocks(func(l *loss) bool {
		return l.certain && h.SameClock(l.member, p.Member) && (l.search == nil || !b.tooFew)
	})
	return b
}

func (h *history) describeBlockade(b *blockade, span facts.Span, latest *blockade) Incident {
	in := Incident{
		Cause: QuorumLost, Probable: !b.certain, Begin: span.From, weight: lasting, deposes: h.everyone(),
		span:        facts.Span{From: span.From - h.LongestTimeout(), To: span.To},
		Explanation: say.New("a leader needs the votes of a majority of the voters. Learners do not count"),
	}
	for _, id := range h.sorted(func(id view.NodeID) bool { return b.losses[id] != nil }) {
		if l := b.losses[id]; l.search != nil {
			in.Because = append(in.Because, h.campaigned(l.search))
		} else {
			in.involved, in.Member = append(in.involved, id), cmp.Or(in.Member, id)
			in.Because = append(in.Because, Reason{hedged(!l.certain, say.New("%v was missing from %v on", id, h.millis(l.From))), h.source(l.line)})
		}
	}
	if span.To >= h.End && (b.certain || b.tooFew) {
		in.status = ongoing
	}
	cluster, outsiders := say.New("the cluster"), h.outsiders(b.search.Life, span)
	if len(outsiders) > 0 {
		cluster = say.New("the cluster of %v", b.search.Life.Member)
	}
	what := h.endBlockade(&in, cluster, latest)
	h.explainBlockade(&in, what, b, outsiders)
	if in.status == over && in.involved != nil {
		in.LookAt = texts(say.New("why %s did not take part: the logs of the members and of the hosts", say.Join(in.involved, ", ")))
	} else if in.involved != nil && !h.main.WasForcedFrom(b.search.Life.History) {
		in.Fix = texts(say.New("start %s. If their data is lost, %s", h.membersToStart(b.config, in.involved), noSafeWay))
	}
	return in
}

// endBlockade ends a lost quorum if a leader follows its latest blockade. It returns the beginning of the headline.
func (h *history) endBlockade(in *Incident, cluster *say.Text, latest *blockade) *say.Text {
	begin, next := h.clock(in.Begin), h.nextLeaderTime(latest.search.Life.History, in.span.To)
	leaderFollows := next != 0 && last(h.Leaders).Term != 0
	if !latest.ended() && !leaderFollows {
		return say.New("%s had no quorum from %v on", cluster, begin)
	}
	in.End, in.status, in.weight = in.span.To, over, repeated
	if !latest.ended() && next-in.End > h.ElectionTime() {
		in.End = next
		return say.New("%s had no quorum from %v on, and the next leader in the logs is at %v", cluster, begin, h.clock(next))
	}
	return say.New("%s had no quorum %s", cluster, period(begin, h.clock(in.End)))
}

// explainBlockade completes the headline of a lost quorum with its reason.
func (h *history) explainBlockade(in *Incident, what *say.Text, b *blockade, outsiders map[view.NodeID]outsider) {
	if b.tooFew {
		voters := len(b.config.Voters)
		in.Headline = in.hedged(say.New("%s: only %d of %d voters ran, and %d are needed", what, voters-len(in.involved), voters, view.Quorum(voters)))
		return
	}
	if voters := h.blameOutsiders(in, b.config, outsiders); voters != nil {
		in.Headline = in.hedged(say.New("%s: it needs votes of members of another cluster: %s", what, say.Join(voters, ", ")))
		return
	}
	switch silent := h.silentVoters(b); {
	case silent != nil:
		h.blameSilent(in, silent)
		in.Headline = say.New("%s: probably, %s did not run or could not be reached", what, say.Join(in.involved, ", "))
	case len(outsiders) > 0:
		in.Headline = in.hedged(say.New("%s: its members did not elect a leader", what))
	default:
		in.Headline = in.hedged(say.New("%s: the members that ran did not elect a leader", what))
	}
}

// membersToStart names the voters that a quorum lacks at the end of the logs: the missing ones, and those that ended
// later. It offers a choice only if each of them is enough.
func (h *history) membersToStart(config *view.Config, missing []view.NodeID) say.Sayer {
	downs := h.lastingDowns()
	isMissing := func(id view.NodeID) bool {
		return slices.Contains(missing, id) || downs[id] != nil && config.IsVoter(id)
	}
	isTooLittle := func(started view.NodeID) bool {
		return !config.Majority(func(id view.NodeID) bool { return id == started || !isMissing(id) })
	}
	ids := h.sorted(isMissing)
	if slices.ContainsFunc(ids, isTooLittle) {
		return say.Join(ids, ", ")
	}
	return say.Join(ids, " or ")
}

// nextLeaderTime returns the time of the first leadership that begins after a time, 0 for none. The leaders of unrelated
// clusters that ran by then do not count.
func (h *history) nextLeaderTime(in *facts.History, after int64) int64 {
	for _, r := range h.Leaders {
		at := h.Time(r.Line)
		if at <= after {
			continue
		}
		runsBeside := areUnrelated(r.History, in) && h.began(r.History) < after
		if !runsBeside {
			return at
		}
	}
	return 0
}

// silentVoters returns a failed connection to each voter that says nothing about a blockade, and did not answer the member
// that looked for a leader. It returns nil unless the quorum lacks these voters.
func (h *history) silentVoters(b *blockade) (breaks []*facts.Break) {
	silent := map[view.NodeID]bool{}
	for _, id := range b.config.Voters {
		found := h.BreaksTo(id, b.From-aftermath, b.search.To)
		if b.losses[id] == nil && found != nil && !h.heardFrom(b.search, id) {
			silent[id], breaks = true, append(breaks, found[0])
		}
	}
	isDown := func(id view.NodeID) bool { return b.losses[id] != nil && b.losses[id].search == nil }
	if b.config.Majority(func(id view.NodeID) bool { return !silent[id] && !isDown(id) }) {
		return nil
	}
	return breaks
}

// heardFrom reports whether a member received a message from another one before the last election of its search.
func (h *history) heardFrom(s *facts.Search, id view.NodeID) bool {
	if s.Elections == nil {
		return true // it has asked nobody
	}
	return slices.ContainsFunc(h.During(s.Life, h.Time(s.Elections[0]), h.Time(last(s.Elections))), func(i int) bool {
		return h.Lines[i].Peer == id && h.Is(i, evidence.ReceivedVote, evidence.ReceivedNoVote, evidence.GrantedVote, evidence.RejectedVote)
	})
}

// blameSilent adds the voters that did not answer to a lost quorum. Only the complaints of others show them.
func (h *history) blameSilent(in *Incident, breaks []*facts.Break) {
	in.Probable = true
	for _, b := range breaks {
		in.involved, in.Member = append(in.involved, b.Peer), cmp.Or(in.Member, b.Peer)
		in.Because = append(in.Because, h.broke(b.Line))
	}
	in.LookAt = texts(say.New("why %s did not take part: the logs of the members and of the hosts", say.Join(in.involved, ", ")))
}

// unpublished finds the members that could not finish their start, which needs a write. Without a download of a snapshot,
// a lost quorum is probable.
func unpublished(h *history) (all []Incident) {
	for _, p := range h.Lives {
		_, _, failed := h.findUnpublished(p)
		if leader, _ := h.LeaderOf(p, facts.Forever); leader != 0 || failed == facts.None || p.Published != facts.None || p.EndsAt(failed) {
			continue
		}
		id, at := p.Member, h.Time(failed)
		in := Incident{
			Cause: QuorumLost, Probable: true, Member: id, Begin: at, weight: repeated, span: facts.Span{From: at - aftermath, To: at},
			Headline:    say.New("%v did not finish its start at %v: %s", id, h.clock(at), say.New("probably, it finds no quorum")),
			Explanation: say.New("after its start, a member writes its name and address through raft. For this, it needs a leader and a majority that answers"),
			Because:     []Reason{h.quote(failed)},
			LookAt:      texts(say.New("how many members `etcdctl member list` shows, and how many of them run")),
		}
		if h.First(h.During(p, at+1, facts.Forever), evidence.NotPublished) == facts.None {
			in.weight = notice // the first attempt of a healthy member can get lost
		}
		if next := h.nextGood[p]; next != nil && next.Published != facts.None {
			in.End, in.status = h.Time(next.Published), over
		}
		all = append(all, in)
	}
	return all
}
