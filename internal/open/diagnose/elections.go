package diagnose

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// lostLeaders finds each leader that lost its leadership, except those of cutOffLeaders. The cause is unknown,
// unless another rule explains it, or the way in which the leader lost makes a stall probable.
func lostLeaders(h *history) (all []Incident) {
	for _, r := range h.Leaders {
		if r.Lost == facts.None || r.Next == nil && h.LifeOf(r.Lost).EndsAt(r.Lost) {
			continue
		}
		if !h.wasLeftOut(r) {
			all = append(all, h.lostLeadership(r))
		}
	}
	return all
}

// lostLeadership returns the incident of a leadership that has ended. The first reason says what happened.
func (h *history) lostLeadership(r *facts.Leadership) Incident {
	restart := h.unnoticedRestart(r)
	if restart != facts.None {
		r = new(*r)
		r.Lost = restart
	}
	id, at := r.Leader, h.clock(h.Time(r.Lost))
	in := Incident{Cause: Unknown, Member: id, Leader: id, Term: r.Term, Begin: h.Time(r.Lost), weight: harmful, affected: h.everyone()}
	in.span = facts.Span{From: in.Begin - h.ElectionTime(), To: h.Latest(r.Lost)}
	if h.Is(r.Line, evidence.BecameLeader, evidence.ElectedLeader) {
		in.span.From = min(max(in.span.From, h.Time(r.Line)), in.Begin)
	}
	in.Because = []Reason{{say.New("%v lost its leadership at %v", id, at), h.source(r.Lost)}}
	in.LookAt = texts(say.New("the load, the disk and the network of %v's host at %v", id, at))
	clause := say.New("the cause is unknown")
	switch {
	case restart != facts.None:
		clause = say.New("a new process of %v started at %v", id, at)
	case h.Is(r.Resigned, evidence.SteppedDown):
		in.Explanation = say.New("no quorum answered %v for an election timeout: the others did not run, the network was cut, or %v was too slow to send heartbeats", id, id)
		in.Because = append(in.Because, Reason{say.New("%v stepped down at %v, because no quorum answered it", id, h.at(r.Resigned)), h.source(r.Resigned)})
		if h.wasLeftOut(r) {
			in.Cause, in.Probable, clause = NetworkCut, true, say.New("%v was cut off from the others", id)
			in.Explanation = say.New("%v stepped down on time, so it ran. The others elected a leader without it, so they ran too", id)
		}
	case h.Is(r.Resigned, evidence.HigherTerm) && slices.Contains([]raftpb.MessageType{raftpb.MsgApp, raftpb.MsgHeartbeat}, h.Lines[r.Resigned].Message) && !h.wroteMeanwhile(r):
		in.Cause, in.Probable, clause = StalledProcess, true, say.New("%v's process stood still", id)
		in.Explanation = say.New("a leader that loses its connections steps down by itself. %v did not. So its process stood still, or it could receive messages but not send any", id)
	case r.Resigned == facts.None && r.Next != nil && !h.sawTimeout(r):
		in.weight, in.Explanation = notice, say.New("these logs do not show whether %v transferred its leadership or failed", id)
		in.LookAt = texts(say.New("the log of %v at %v; open it together with the others", id, at))
	case r.Resigned == facts.None:
		if h.fellSilent(id, r.Lost) {
			in.Cause, in.Probable, clause = StalledProcess, true, say.New("%v's process stood still, or its disk was slow", id)
		}
		in.Explanation = say.New("the others heard nothing from %v: its process ended or stood still, its disk was slow, or its messages were lost", id)
		in.LookAt = append(in.LookAt, say.New("the log of %v at %v; open it together with the others", id, at))
	}
	if r.Next != nil {
		h.addNextLeader(&in, r)
	}
	if in.noticedLate = h.lostUnseen(r); in.noticedLate {
		in.Because[0].Text = say.New("the leadership of %v in term %d ended with its process", id, r.Term)
	}
	in.Headline, in.firstSign = say.New("%s: %s", in.Because[0].Text, in.hedged(clause)), h.sayFirstSign(r.Lost)
	return in
}

// sayFirstSign says what the line shows with which a leadership has ended.
func (h *history) sayFirstSign(line int) *say.Text {
	switch l := &h.Lines[line]; {
	case l.Kind == evidence.HigherTerm && l.Message == raftpb.MsgVote:
		return say.New("%v asked for a vote in term %d", l.Peer, l.LogTerm)
	case l.Kind == evidence.HigherTerm:
		return say.New("%v got a %v of %v with the higher term %d", l.Member, l.Message, l.Peer, l.LogTerm)
	case l.Kind == evidence.StartedElection:
		return say.New("%v started an election at %v", l.Member, h.at(line))
	case h.Is(line, evidence.ElectedLeader, evidence.ChangedLeader):
		return say.New("%v was the leader at %v", l.Peer, h.at(line))
	case facts.StartStage(l) > 0 || line == h.LifeOf(line).Lines[0] && h.LifeOf(line).Previous != nil:
		return say.New("a new process of %v started at %v", l.Member, h.at(line))
	default:
		return say.New("the log of %v shows the change first, at %v", l.Member, h.at(line))
	}
}

// citeFirstSign replaces the first reason of a lost leadership, which repeats the headline. Only another incident that
// absorbs this one needs that sentence.
func (in *Incident) citeFirstSign() {
	if in.firstSign == nil {
		return
	}
	first, others := in.Because[0], in.Because[1:]
	if in.Because = others; !slices.ContainsFunc(others, func(r Reason) bool { return slices.Equal(r.Lines, first.Lines) }) {
		in.Because = append([]Reason{{in.firstSign, first.Lines}}, others...)
	}
}

// lostUnseen reports whether a leadership ended with its process, and the first sign of this is much later: a line of a
// process that never knew this leader.
func (h *history) lostUnseen(r *facts.Leadership) bool {
	led, noticed := h.LifeAt(r.Leader, h.Time(r.Line)), h.LifeOf(r.Lost)
	if led == nil || led.Next == nil && led.Ending() == facts.None {
		return false
	}
	first := h.First(noticed.Lines, evidence.ElectedLeader)
	neverKnew := noticed.Begun && (first == facts.None || h.Lines[first].Term > r.Term)
	return neverKnew && h.Time(r.Lost)-led.To > h.ElectionTime()
}

// addNextLeader ends the incident of a lost leadership with the next one.
func (h *history) addNextLeader(in *Incident, r *facts.Leadership) {
	id, at, next := r.Leader, h.clock(in.Begin), r.Next
	in.NewLeader, in.NewTerm, in.End, in.status = next.Leader, next.Term, h.Time(next.Line), over
	in.Because[0].Text = say.New("%v lost its leadership to %v at %v (term %d → %d)", id, next.Leader, at, r.Term, next.Term)
	if next.Leader == id {
		in.Because[0].Text = say.New("%v lost its leadership at %v and was elected again (term %d → %d)", id, at, r.Term, next.Term)
	}
	in.Because = append(in.Because, Reason{say.New("%v was the leader at %v", next.Leader, h.at(next.Line)), h.source(next.Line)})
}

// unnoticedRestart returns the first line of the leader's next process, if no line shows the end of the leadership within an
// election time after it. Otherwise it returns None. A leadership ends with its process at the latest.
func (h *history) unnoticedRestart(r *facts.Leadership) int {
	p := h.LifeAt(r.Leader, h.Time(r.Line))
	if p == nil || p.Next == nil || r.Resigned != facts.None {
		return facts.None
	}
	if start := p.Next.Lines[0]; h.Time(start) < h.Time(r.Lost)-h.ElectionTime() {
		return start
	}
	return facts.None
}

// wasLeftOut reports whether a leader stepped down without a sign of slowness, and the others elected the next one without it.
func (h *history) wasLeftOut(r *facts.Leadership) bool {
	if !h.Is(r.Resigned, evidence.SteppedDown) || r.Next == nil || r.Next.Leader == r.Leader {
		return false
	}
	p, at, elected := h.LifeOf(r.Resigned), h.Time(r.Resigned), h.Time(r.Next.Line)
	before := h.During(p, at-h.ElectionTime(), at+facts.Moment)
	onTime := at-elected < h.LongestTimeout() && h.First(before, evidence.SlowHeartbeat, evidence.SlowDisk, evidence.MissedTick) == facts.None
	voted := slices.ContainsFunc(h.During(p, at, h.Latest(r.Next.Line)), func(i int) bool {
		return h.Is(i, evidence.GrantedVote) && h.Lines[i].Term == r.Next.Term && i < r.Next.Line
	})
	allRan := !slices.ContainsFunc(h.everyone(), func(id view.NodeID) bool { return h.excused(id, at-h.LongestTimeout(), at) })
	return onTime && !voted && allRan
}

// wroteMeanwhile reports whether a leader wrote lines between the next election and its own end as the leader. It did not
// stand still then.
func (h *history) wroteMeanwhile(r *facts.Leadership) bool {
	return r.Next != nil && h.WroteBetween(r.Leader, h.Latest(r.Next.Line), h.Time(r.Resigned)-facts.Moment) != facts.None
}

// fellSilent reports whether a leader without a log was lost by two members that reached each other, while the
// connections to it stayed open. Unless the log is a short excerpt, a late message of the leader must show this.
func (h *history) fellSilent(leader view.NodeID, lost int) bool {
	p, t := h.LifeOf(lost), h.Time(lost)
	if h.LifeAt(leader, facts.Forever) != nil {
		return false
	}
	isExcerpt := p.To-t < h.Timeout && !p.Begun
	cameLate := slices.ContainsFunc(h.During(p, t, t+h.LongestTimeout()), func(i int) bool {
		return h.Lines[i].Peer == leader && h.Is(i, evidence.LowerTerm)
	})
	broke := slices.ContainsFunc(h.BreaksTo(leader, t-aftermath, t+aftermath), func(b *facts.Break) bool { return b.Stream || b.How != facts.Unanswered })
	anotherAgreed := slices.ContainsFunc(h.During(p, t, t+h.ElectionTime()), func(i int) bool {
		return h.Is(i, evidence.ReceivedVote, evidence.GrantedVote) && h.Lines[i].Peer != p.Member && h.Lines[i].Peer != leader
	})
	return (isExcerpt || cameLate) && !broke && anotherAgreed
}

// transfers finds the leaders that handed over. It is certain if the old or the new leader logged it. It is probable if
// the election had no MsgPreVote, although pre-vote is on.
func transfers(h *history) (all []Incident) {
	var logged facts.Index[view.NodeID, int]
	for _, i := range h.All(evidence.TransferBegan, evidence.TransferAsked) {
		from := h.Lines[i].Member
		if h.Is(i, evidence.TransferAsked) {
			from = h.Lines[i].Peer
		}
		logged.Add(from, facts.Span{From: h.Time(i) - facts.Moment, To: h.Latest(i) + h.Timeout}, i)
	}
	for _, r := range h.Leaders {
		if r.Lost == facts.None {
			continue
		}
		at := h.Time(r.Lost)
		lines := logged.During(r.Leader, at, at)
		in := Incident{Cause: Transferred, Probable: lines == nil, Member: r.Leader, Begin: at, End: at, status: over}
		if lines == nil && !h.skipsPreVote(r) {
			continue
		}
		line := append(lines, r.Lost)[0]
		in.Explanation = h.forProgram(whyTransfers, nil)
		in.Because = []Reason{{say.New("the transfer began at %v", h.at(line)), h.source(line)}}
		h.name(&in, say.New("%v transferred its leadership", r.Leader))
		all = append(all, in)
	}
	return all
}

var whyTransfers = say.New("a leader transfers its leadership when it stops, or when somebody runs `etcdctl move-leader`")

// endedTransfers finds the transfers of which an excerpt has etcd's line, but none of raft.
func endedTransfers(h *history) (all []Incident) {
	for _, i := range h.All(evidence.TransferEnded) {
		l := &h.Lines[i]
		during := h.During(h.LifeOf(i), l.Time-l.Took-facts.Moment, l.Time)
		if h.First(during, evidence.TransferBegan, evidence.HigherTerm, evidence.BecameFollower) != facts.None {
			continue
		}
		in := Incident{Cause: Transferred, Member: l.Member, NewLeader: l.Peer, Begin: l.Time, End: l.Time, status: over, Explanation: whyTransfers}
		in.Because = []Reason{{say.New("the log of %v says this", l.Member), h.source(i)}}
		h.name(&in, say.New("%v transferred its leadership", l.Member))
		all = append(all, in)
	}
	return all
}

// skipsPreVote reports whether a leadership ended with a MsgVote of the next term that no MsgPreVote came before.
func (h *history) skipsPreVote(r *facts.Leadership) bool {
	l, p := &h.Lines[r.Lost], h.LifeOf(r.Lost)
	if l.Kind != evidence.HigherTerm || l.Message != raftpb.MsgVote || l.LogTerm != r.Term+1 {
		return false
	}
	const firstLines = 5 // the flags are among the first lines of a process
	start := h.First(p.Lines[:min(len(p.Lines), firstLines)], evidence.Starting)
	return start != facts.None && h.Text(start).PreVote == "true" && !h.sawTimeout(r)
}

// sawTimeout reports whether the election that ended a leadership shows that a timeout began it.
func (h *history) sawTimeout(r *facts.Leadership) bool {
	return slices.ContainsFunc(h.During(h.LifeOf(r.Lost), h.Time(r.Lost)-h.Timeout, h.Time(r.Lost)), func(i int) bool {
		if !h.Is(i, evidence.StartedElection) {
			return h.Is(i, evidence.IgnoredVote) || h.Lines[i].Message == raftpb.MsgPreVote
		}
		// A transfer begins with the same line as a timeout, and the log can begin after the line that names it.
		p, tick := h.LifeOf(i), h.Timeout/10
		return i != p.Lines[0] || h.First(h.During(p, h.Time(i), h.Latest(i)+tick), evidence.BecamePreCandidate) != facts.None
	})
}

// higherTerms finds the members whose higher term made a leader step down. The leader logs a response with a term
// that had no leader. It is certain if the next leader has a still higher term, and the member's log has several elections.
func higherTerms(h *history) (all []Incident) {
	for _, r := range h.Leaders {
		if !h.Is(r.Resigned, evidence.HigherTerm) {
			continue
		}
		l, at := &h.Lines[r.Resigned], h.Time(r.Resigned)
		termHadLeader := r.Next != nil && r.Next.Term <= l.LogTerm
		if l.Message != raftpb.MsgAppResp || termHadLeader || h.Absent(r.Leader, at-h.LongestTimeout(), at) {
			continue
		}
		if l.LogTerm == r.Term+1 && h.First(h.During(h.LifeOf(r.Resigned), at-h.ElectionTime(), at), evidence.SlowHeartbeat) != facts.None {
			continue // the leader's own delay explains one election
		}
		by := l.Peer
		own := h.First(h.During(h.LifeAt(by, at), at-h.betweenCampaigns(), at), evidence.BecameCandidate)
		in := Incident{
			Cause: HigherTerm, Probable: own == facts.None || r.Next == nil || l.LogTerm < r.Term+2, Member: by, Begin: at, End: at, weight: harmful, deposes: []view.NodeID{r.Leader},
			Explanation: say.New("%v heard no leader, so it started elections, and each one raised its term. When it reached %v, the higher term made that leader step down", by, r.Leader),
			Because:     []Reason{{say.New("%v received the higher term %d from %v at %v", r.Leader, l.LogTerm, by, h.at(r.Resigned)), h.source(r.Resigned)}},
			Fix: texts(h.forProgram(
				say.New("set --pre-vote=true, which prevents this. etcd has it since 3.4, and it is the default since 3.5"),
				say.New("set PreVote in raft.Config, which prevents this"))),
		}
		// The leader may itself have been away, unless it wrote lines as the leader during the member's elections.
		in.Probable = in.Probable || len(h.During(h.LifeOf(r.Resigned), max(h.Time(r.Line), h.Time(own)), at-h.Timeout)) == 0
		if r.Next != nil {
			in.status = over
		}
		h.name(&in, say.New("%v came back with a higher term and forced an election", by))
		all = append(all, in)
	}
	return all
}

// betweenCampaigns is the longest time between two elections of one member, if the logs lack one in between.
func (h *history) betweenCampaigns() int64 { return h.LongestTimeout() + h.ElectionTime() }

// minSplits is the smallest number of failed elections in a row that is an incident. One split vote is normal.
const minSplits = 3

// splitVotes finds elections that failed although a quorum took part. It is certain: in each term, candidates rejected
// each other. Candidates in a minority prove nothing, because they could not have won.
func splitVotes(h *history) (all []Incident) {
	type term struct {
		history *facts.History
		number  uint64
	}
	settled, took, candidates := map[term]bool{}, map[term][]view.NodeID{}, map[term][]view.NodeID{}
	for _, r := range h.Leaders {
		settled[term{r.History, r.Term}] = true
	}
	var failed []int
	for _, i := range h.All(evidence.BecameCandidate, evidence.RejectedVote, evidence.GrantedVote) {
		l := &h.Lines[i]
		t := term{h.LifeOf(i).History, l.Term}
		if l.Kind == evidence.BecameCandidate {
			candidates[t] = append(candidates[t], l.Member)
		} else if c := t.history.Config(h.Time(i)); l.Message == raftpb.MsgVote && c != nil && !settled[t] {
			took[t] = append(took[t], l.Member, l.Peer)
			if l.Kind == evidence.RejectedVote && slices.Contains(candidates[t], l.Member) && c.Majority(func(id view.NodeID) bool { return slices.Contains(took[t], id) }) {
				settled[t], failed = true, append(failed, i)
			}
		}
	}
	for _, lines := range facts.Episodes(failed, h.betweenCampaigns(), func(i int) (bool, facts.Span) { return true, facts.Span{From: h.Time(i), To: h.Latest(i)} }) {
		if len(lines) < minSplits {
			continue
		}
		first, end := lines[0], last(lines)
		in := Incident{
			Cause: SplitVotes, Begin: h.Time(first), End: h.Time(end), weight: repeated, affected: h.everyone(),
			Headline:    say.New("%d elections failed %s: the votes were split", len(lines), h.periodOf(lines)),
			Explanation: say.New("several members became candidates at almost the same time and voted for themselves, so none got a majority"),
			Because:     []Reason{{say.New("the first of these elections was for term %d, and the last one for term %d", h.Lines[first].Term, h.Lines[end].Term), h.source(first, end)}},
			Fix:         h.forEtcd(say.New("set --election-timeout to at least ten times the round-trip time between the members")),
		}
		if len(h.Leaders) > 0 && last(h.Leaders).Line > end {
			in.status = over
		}
		all = append(all, in)
	}
	return all
}
