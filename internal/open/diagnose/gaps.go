package diagnose

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// gap is evidence that messages from one running member to another did not arrive.
type gap struct {
	facts.Span
	facts.Link
	// line and proof are the evidence. Their meaning depends on the kind.
	line, proof int
	kind        gapKind
	// awake is set if lines prove that both members ran meanwhile. Otherwise the receiver may have stood still.
	awake bool
}

type gapKind uint8

const (
	lostRequest gapKind = iota // the request for a vote in `line` was not read in time
	bothBroke                  // both members complain about each other
	unheard                    // the leader read the request in `line` at once, in `proof`, but the candidate did not hear it
)

// present reports whether two processes of one history ran during a time, without a known fault or a wrong setting.
func (h *history) present(a, b *facts.Life, s facts.Span) bool {
	return b != nil && a.History == b.History && !h.excused(a.Member, s.From, s.To) && !h.excused(b.Member, s.From, s.To)
}

// excused reports whether a known fault explains that a member did not answer between two times.
func (h *history) excused(id view.NodeID, from, to int64) bool {
	return h.Absent(id, from, to) || h.Barred(id, from, to)
}

// requestGaps returns the gaps that requests for votes show.
func (h *history) requestGaps() (all []gap) {
	for _, r := range h.Messages.Requests {
		l, t := &h.Lines[r.Sent], h.Time(r.Sent)
		voter := h.LifeAt(l.Peer, t)
		if !h.wouldShowArrival(r, voter) {
			continue
		}
		// The clocks are not exact, so the line of the voter can come first, and be matched with an older request.
		early, late := h.Latest(r.Sent)-t+h.Noticeable()/4, h.inTime()
		near := h.During(voter, t-early, h.Latest(r.Sent)+late)
		switch read := h.readAmong(near, r.Sent); {
		case read == facts.None:
			if voter.To >= t && h.First(near, evidence.CutVote) == facts.None {
				all = append(all, h.lostRequestGap(r, voter))
			}
		case h.leaderIsUnheard(r.Sent, read) && h.First(near, evidence.TransferBegan) == facts.None:
			all = append(all, gap{Span: facts.Span{From: t, To: t}, Link: facts.Link{Member: l.Peer, Peer: l.Member}, line: r.Sent, proof: read, kind: unheard, awake: true})
		}
	}
	return all
}

// inTime is the longest time that a message needs in a healthy cluster.
func (h *history) inTime() int64 { return h.Noticeable() / 2 }

// wouldShowArrival reports whether the log of a voter would have a request that arrived. voter can be nil.
func (h *history) wouldShowArrival(r facts.Request, voter *facts.Life) bool {
	candidate, t := h.LifeOf(r.Sent), h.Time(r.Sent)
	if !h.present(candidate, voter, facts.Span{From: t - h.Noticeable(), To: h.Latest(r.Sent) + h.inTime()}) {
		return false
	}
	logsEndFirst := r.Read == facts.None && t+h.Noticeable() > h.End
	return voter.Verbose && !logsEndFirst && h.connected(candidate, t) && h.connected(voter, t)
}

// readAmong returns the line among some of a voter in which it read a request without delay, or None.
func (h *history) readAmong(lines []int, sent int) int {
	request := &h.Lines[sent]
	i := slices.IndexFunc(lines, func(i int) bool {
		return h.Lines[i].Peer == request.Member && h.Lines[i].Message == request.Message && !h.Is(i, evidence.SentVoteRequest)
	})
	if i < 0 || h.timedOutTwice(lines[:i]) {
		return facts.None
	}
	return lines[i]
}

// leaderIsUnheard reports whether a leader refused a request, and the candidate did not hear of it even after that.
func (h *history) leaderIsUnheard(sent, read int) bool {
	leader, since := h.LeaderOf(h.LifeOf(read), h.Time(read)-1)
	ledBefore := leader == h.Lines[read].Member && (since == facts.None || h.Latest(since) < h.Time(sent)-h.inTime())
	heard, _ := h.LeaderOf(h.LifeOf(sent), h.Latest(sent)+h.inTime())
	return ledBefore && heard != leader && h.Is(read, evidence.IgnoredVote, evidence.RejectedVote)
}

// lostRequestGap returns the gap for a request that a voter read late or never.
func (h *history) lostRequestGap(r facts.Request, voter *facts.Life) gap {
	t, wait := h.Time(r.Sent), h.Noticeable()
	g := gap{Span: facts.Span{From: t, To: t}, Link: facts.Link{Member: h.Lines[r.Sent].Member, Peer: voter.Member}, line: r.Sent, proof: r.Read}
	wrote := func(from, to int64) bool { return len(h.During(voter, from, to)) > 0 }
	due := h.Latest(r.Sent) + wait/10 // a request arrives within a heartbeat interval
	if r.Read == facts.None {
		hasNoHole := wrote(t-wait, t) && wrote(t+1, t+wait)
		g.awake = wrote(due, t+aftermath) && hasNoHole
		return g
	}
	g.To = min(h.Time(r.Read), t+aftermath)
	own := h.First(h.During(voter, h.Latest(r.Sent), g.To), evidence.StartedElection)
	timerRan := own != facts.None && own < r.Read && h.Time(own)-t > h.inTime()
	g.awake = timerRan || wrote(due, g.To-wait/4) // a process that wakes writes other lines just before it reads the request
	return g
}

// timedOutTwice reports whether a leader stepped down and then started an election. So the lines took a timeout or more,
// even if they have only whole seconds.
func (h *history) timedOutTwice(lines []int) bool {
	down := h.First(lines, evidence.SteppedDown)
	return down != facts.None && h.First(lines, evidence.StartedElection) > down
}

// leads reports whether a member took itself for the leader at a time.
func (h *history) leads(id view.NodeID, t int64) bool {
	p := h.LifeAt(id, t)
	if p == nil {
		return false
	}
	leader, _ := h.LeaderOf(p, t)
	return leader == id
}

// connected reports whether a process had had the time to open its connections.
func (h *history) connected(p *facts.Life, t int64) bool {
	if p.Published != facts.None && h.Time(p.Published) < t {
		return true
	}
	return !p.Begun || p.Ran && t-p.RanFrom > aftermath
}

// connectionGaps returns the gaps in which two members complained about each other.
func (h *history) connectionGaps() (all []gap) {
	for _, a := range h.Breaks {
		for _, b := range h.BreaksTo(a.Member, a.From, a.To) {
			both := facts.Span{From: max(a.From, b.From), To: min(a.To, b.To)}
			mutual := b.Member == a.Peer && both.Length() > facts.Moment
			orderly := a.How == facts.Closed || b.How == facts.Closed
			if mutual && !orderly && h.present(h.LifeOf(a.Line), h.LifeOf(b.Line), both) {
				all = append(all, gap{both, a.Link, a.Line, b.Line, bothBroke, true})
			}
		}
	}
	return all
}
