package diagnose

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// This file finds the leaders and the elections whose own lines are missing.

// unnamedLeaders finds the members whose logs have grown between two of their elections. Only a leader can cause that.
func unnamedLeaders(h *history) (all []Incident) {
	for _, s := range h.Searches {
		if s.Growth == nil {
			continue
		}
		id, before, after := s.Life.Member, &h.Lines[s.Growth.Before], &h.Lines[s.Growth.After]
		grew := say.New("the log of %v grew from %d/%d to %d/%d, and only a leader appends entries", id, before.LogTerm, before.Index, after.LogTerm, after.Index)
		all = append(all, Incident{
			Cause: Unknown, observer: id, Begin: s.From, End: s.From, weight: notice,
			Headline: say.New("%v had a leader between %v and %v, and then started an election: %s",
				id, h.clock(h.Time(s.Growth.Before)), h.clock(s.From), say.New("the cause is unknown")),
			Because: []Reason{{grew, h.source(s.Growth.Before, s.Growth.After)}},
			LookAt:  texts(say.New("the logs of the other members, which say who led")),
		})
	}
	return all
}

// lateLeaders finds the leaders whose messages arrived after an election for a higher term had begun. It leaves out those
// of lostLeaders.
func lateLeaders(h *history) []Incident {
	type leadership struct {
		id   view.NodeID
		term uint64
	}
	told := map[leadership]bool{}
	for _, r := range h.Leaders {
		told[leadership{r.Leader, r.Term}] = r.Lost != facts.None
	}
	var lines []int
	for _, i := range h.All(evidence.LowerTerm) {
		l := &h.Lines[i]
		isOfLeader := l.Message == raftpb.MsgHeartbeat || l.Message == raftpb.MsgApp
		if old := (leadership{l.Peer, l.LogTerm}); isOfLeader && !told[old] {
			told[old], lines = true, append(lines, i)
		}
	}
	if lines == nil {
		return nil
	}
	in := Incident{
		Cause: Unknown, Begin: h.Time(lines[0]), End: h.Time(last(lines)), weight: harmful,
		Headline:    say.New("an election began while the old leader was alive, %s", h.periodOf(lines)),
		Explanation: say.New("the leader's heartbeats came too late, or did not reach the candidate. Its process, its disk or the network can have been slow"),
		LookAt:      texts(say.New("the log of the old leader, and the load, the disk and the network of its host")),
	}
	if len(lines) > 1 {
		in.Headline = say.New("%d elections began while the old leader was alive, %s", len(lines), h.periodOf(lines))
	}
	for _, i := range lines[:min(len(lines), maxReasons)] {
		l := &h.Lines[i]
		text := say.New("%v was in term %d at %v, when it got a %v of %v, the leader of term %d", l.Member, l.Term, h.at(i), l.Message, l.Peer, l.LogTerm)
		in.Because = append(in.Because, Reason{text, h.source(i)})
	}
	return []Incident{in}
}

// withOwnTerm are the kinds of lines whose Term is that of their member.
var withOwnTerm = []evidence.Kind{
	evidence.BecameFollower, evidence.BecameCandidate, evidence.BecameLeader, evidence.StartedElection, evidence.HigherTerm,
	evidence.LowerTerm, evidence.ElectedLeader, evidence.ChangedLeader, evidence.LostLeader, evidence.GrantedVote, evidence.RejectedVote,
}

// skippedTerms finds the process whose term has jumped over the most terms that no log has. Each of them had an election.
func skippedTerms(h *history) []Incident {
	lines := h.All(withOwnTerm...)
	byLife := map[*facts.Life][]int{}
	for _, i := range lines {
		if p := h.LifeOf(i); byLife[p] != nil || h.showsCurrentTerm(i) {
			byLife[p] = append(byLife[p], i)
		}
	}
	logged := say.Each(lines, func(i int) uint64 { return h.Lines[i].Term })
	slices.Sort(logged)
	logged = slices.Compact(logged)

	var own []int
	most, at := uint64(minSplits-1), 0
	for _, p := range h.Lives {
		for n := 1; n < len(byLife[p]); n++ {
			if skipped := countMissing(logged, h.Lines[byLife[p][n-1]].Term, h.Lines[byLife[p][n]].Term); skipped > most {
				own, most, at = byLife[p], skipped, n
			}
		}
	}
	if own == nil {
		return nil
	}
	return []Incident{h.describeSkippedTerms(own, at)}
}

// showsCurrentTerm reports whether a member has the cluster's term at a line. After its start, it has the one of its files.
func (h *history) showsCurrentTerm(line int) bool {
	const bootstrapTerm = 1
	namesLeader := h.Is(line, evidence.ElectedLeader, evidence.BecameLeader)
	return namesLeader || !h.LifeOf(line).Begun && h.Lines[line].Term > bootstrapTerm
}

// countMissing returns the number of terms between two that a sorted list lacks. The list has both.
func countMissing(terms []uint64, from, to uint64) uint64 {
	if to <= from {
		return 0
	}
	first, _ := slices.BinarySearch(terms, from)
	end, _ := slices.BinarySearch(terms, to)
	return to - from - uint64(end-first)
}

// describeSkippedTerms describes the lines of a process with its terms. The largest jump ends at lines[at].
func (h *history) describeSkippedTerms(lines []int, at int) Incident {
	first, end, before, after := lines[0], last(lines), lines[at-1], lines[at]
	id, from, to := h.Lines[after].Member, h.Lines[first].Term, h.Lines[end].Term
	jump := say.New("%v was in term %d at %v, and in term %d at %v", id, h.Lines[before].Term, h.at(before), h.Lines[after].Term, h.at(after))
	return Incident{
		Cause: Unknown, observer: id, Begin: h.Time(first), End: h.Time(end), weight: warning,
		span:        facts.Span{From: h.Time(after), To: h.Time(after)},
		Headline:    say.New("the term rose by %d %s (term %d → %d)", to-min(from, to), period(h.clock(h.Time(first)), h.clock(h.Time(end))), from, to),
		Explanation: say.New("each new term begins with an election. These lines do not show all of them, or why they began"),
		Because:     []Reason{{jump, h.source(before, after)}},
		LookAt:      texts(say.New("the whole logs of all members for that time")),
	}
}
