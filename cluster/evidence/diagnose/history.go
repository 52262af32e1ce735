package diagnose

import (
	"cmp"
	"math"
	"slices"
	"time"

	"raftviz/cluster/evidence"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// history is the evidence with the facts that several searches need.
type history struct {
	*evidence.Evidence
	// linesOf has the indexes of each member's lines in ascending order.
	linesOf map[view.NodeID][]int
	// byKind has the same indexes for each kind of line.
	byKind map[view.NodeID]*[evidence.Kinds][]int
	// elections has the indexes of the lines of kinds BecameCandidate and RejectedVote, sorted by term.
	elections []int
	// latest has the latest time of the lines up to each line, and earliest the earliest time of the lines from there
	// on. Both are sorted, even if a clock was set back.
	latest, earliest []int64
	// restarts has the first line of each process of a member, except for its first process.
	restarts map[view.NodeID][]int
	// leaders has the known leaders, sorted by term.
	leaders []leadership
	// timeout is the configured election timeout. A follower starts an election when it has not heard from its leader
	// for one to two timeouts.
	timeout time.Duration
	// resolution is one second if a log has only whole seconds, else 0.
	resolution time.Duration
	// severalDays is set if the logs are of more than one day.
	severalDays bool
	// requests has the requests for votes that arrived.
	requests []request
}

// leadership says which member led a term.
type leadership struct {
	leader view.NodeID
	term   uint64
	// line is the index of the first line that says who leads. If the leader itself logged it, it is the leader's line.
	line int
}

// defaultTimeout is etcd's election timeout if no other one was configured.
const defaultTimeout = time.Second

func historyOf(e *evidence.Evidence) *history {
	h := &history{
		Evidence: e, linesOf: map[view.NodeID][]int{}, byKind: map[view.NodeID]*[evidence.Kinds][]int{}, restarts: map[view.NodeID][]int{}, timeout: defaultTimeout,
	}
	h.index()
	for i := range e.Lines {
		l := &e.Lines[i]
		switch l.Kind {
		case evidence.Starting:
			if l.Took > 0 {
				h.timeout = time.Duration(l.Took)
			}
		case evidence.BecameLeader:
			h.addLeader(l.Member, l.Term, i, true)
		case evidence.ElectedLeader, evidence.ChangedLeader:
			h.addLeader(l.Peer, l.Term, i, false)
		case evidence.LostLeader:
			// A piece of a log can begin after the election.
			if term := h.termBefore(i); term > 0 {
				h.addLeader(l.Peer, term, 0, false)
			}
		}
	}
	for id, lines := range h.linesOf {
		h.restarts[id] = h.restartLines(id)
		if len(lines) > 5 && !slices.ContainsFunc(lines, func(i int) bool { return e.Lines[i].Time%int64(time.Second) != 0 }) {
			h.resolution = time.Second
		}
	}
	if n := len(e.Lines); n > 0 {
		h.severalDays = h.time(0)/int64(24*time.Hour) != h.time(n-1)/int64(24*time.Hour)
	}
	h.requests = h.findRequests()
	return h
}

// index sets the fields with which other methods find lines quickly. There can be millions of lines and thousands of
// elections.
func (h *history) index() {
	h.latest, h.earliest = make([]int64, len(h.Lines)), make([]int64, len(h.Lines))
	latest, earliest := int64(math.MinInt64), int64(math.MaxInt64)
	for i := range h.Lines {
		l := &h.Lines[i]
		if h.byKind[l.Member] == nil {
			h.byKind[l.Member] = &[evidence.Kinds][]int{}
		}
		lines := &h.byKind[l.Member][l.Kind]
		*lines = append(*lines, i)
		if l.Kind != evidence.NoKind {
			h.linesOf[l.Member] = append(h.linesOf[l.Member], i)
		}
		if l.Kind == evidence.BecameCandidate || l.Kind == evidence.RejectedVote {
			h.elections = append(h.elections, i)
		}
		latest = max(latest, h.time(i))
		h.latest[i] = latest
	}
	for i := range slices.Backward(h.Lines) {
		earliest = min(earliest, h.time(i))
		h.earliest[i] = earliest
	}
	slices.SortStableFunc(h.elections, func(a, b int) int { return cmp.Compare(h.Lines[a].Term, h.Lines[b].Term) })
}

// addLeader adds the leader of a term. line is the line that says it, 0 if no line says when the term began. own is set
// if the leader itself wrote the line.
func (h *history) addLeader(leader view.NodeID, term uint64, line int, own bool) {
	at, known := slices.BinarySearchFunc(h.leaders, term, func(r leadership, term uint64) int {
		return int(int64(r.term - term))
	})
	switch {
	case !known && at > 0:
		h.leaders = slices.Insert(h.leaders, at, leadership{leader, term, max(line, h.leaders[at-1].line)})
	case !known:
		h.leaders = slices.Insert(h.leaders, at, leadership{leader, term, line})
	case own && h.Lines[h.leaders[at].line].Member != leader:
		h.leaders[at] = leadership{leader, term, line}
	}
}

// lossReasons are the kinds of the lines that say why a member lost its leader. StartedElection and HigherTerm have the
// term of the lost leader. SteppedDown has no term, because the term stays the same.
var lossReasons = []evidence.Kind{evidence.StartedElection, evidence.HigherTerm, evidence.SteppedDown}

// termBefore returns the term of the leader that a line of kind LostLeader names, 0 if it is unknown.
func (h *history) termBefore(lost int) uint64 {
	l := &h.Lines[lost]
	if since := h.last(l.Member, lost, evidence.ElectedLeader, evidence.ChangedLeader); since >= 0 && h.Lines[since].Peer == l.Peer {
		return h.Lines[since].Term
	}
	switch why := h.whyLost(lost); h.Lines[why].Kind {
	case evidence.LostLeader:
		return 0
	case evidence.SteppedDown:
		return l.Term
	default:
		return h.Lines[why].Term
	}
}

// whyLost returns the line that says why a member lost its leader. lost is the line of kind LostLeader. It returns
// `lost` if no line says why.
func (h *history) whyLost(lost int) int {
	id := h.Lines[lost].Member
	why := h.last(id, lost, lossReasons...)
	if why < 0 || why < h.last(id, lost, evidence.ElectedLeader, evidence.ChangedLeader) {
		return lost
	}
	return why
}

// time returns the time of a line. It is corrected if the clock of the member's host was wrong.
func (h *history) time(line int) int64 {
	l := &h.Lines[line]
	if m := h.Member(l.Member); m != nil {
		return l.Time - m.ClockAhead
	}
	return l.Time
}

// between returns the time from one line to another.
func (h *history) between(from, to int) time.Duration {
	return time.Duration(h.time(to) - h.time(from))
}

// source returns the places of lines.
func (h *history) source(lines ...int) []view.Source {
	lines = slices.Compact(lines)
	return say.Each(lines, func(i int) view.Source { return h.Source(&h.Lines[i]) })
}

// next returns the index of the first line of a member at or after index `from` whose kind is one of kinds, -1 if there
// is none. Without kinds, it returns the next line of any kind.
func (h *history) next(id view.NodeID, from int, kinds ...evidence.Kind) int {
	found := -1
	for _, lines := range h.lists(id, kinds) {
		if at, _ := slices.BinarySearch(lines, from); at < len(lines) && (found < 0 || lines[at] < found) {
			found = lines[at]
		}
	}
	return found
}

// lists returns the indexes of a member's lines as one list for each of the kinds. Without kinds, it returns one list
// of all lines.
func (h *history) lists(id view.NodeID, kinds []evidence.Kind) [][]int {
	of := h.byKind[id]
	switch {
	case of == nil:
		return nil
	case len(kinds) == 0:
		return [][]int{h.linesOf[id]}
	}
	return say.Each(kinds, func(k evidence.Kind) []int { return of[k] })
}

// last returns the index of the last line of a member before index `before` whose kind is one of kinds, -1 if there is
// none. Without kinds, it returns the last line of any kind.
func (h *history) last(id view.NodeID, before int, kinds ...evidence.Kind) int {
	found := -1
	for _, lines := range h.lists(id, kinds) {
		if at, _ := slices.BinarySearch(lines, before); at > 0 {
			found = max(found, lines[at-1])
		}
	}
	return found
}

// within returns the lines of a member between two times whose kind is one of kinds.
func (h *history) within(id view.NodeID, from, to int64, kinds ...evidence.Kind) (found []int) {
	first, _ := slices.BinarySearch(h.latest, from)
	end, _ := slices.BinarySearch(h.earliest, to+1)
	for _, lines := range h.lists(id, kinds) {
		at, _ := slices.BinarySearch(lines, first)
		for _, i := range lines[at:] {
			if i >= end {
				break
			}
			if t := h.time(i); t >= from && t <= to {
				found = append(found, i)
			}
		}
	}
	slices.Sort(found)
	return found
}

// hasLog reports whether the evidence has lines of a member.
func (h *history) hasLog(id view.NodeID) bool { return len(h.linesOf[id]) > 0 }

// restartLines returns history.restarts of a member. A process writes several kinds of lines when it starts, but each
// of them only once. So if a kind comes again, a new process has started. Which kinds there are depends on the version
// of etcd.
func (h *history) restartLines(id view.NodeID) (begins []int) {
	seen := map[evidence.Kind]bool{}
	for _, i := range h.linesOf[id] {
		switch kind := h.Lines[i].Kind; kind {
		case evidence.Starting, evidence.StartedMember, evidence.Restarted, evidence.ForcedNew, evidence.Created:
			if seen[kind] {
				begins = append(begins, i)
				clear(seen)
			}
			seen[kind] = true
		}
	}
	return begins
}
