package cluster

import (
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/majority"
	"raftviz/ui/paint"
)

// quorum draws how many votes a candidate has, or how many voters have acknowledged a leader's next entry. It returns
// false if the node collects neither, if their number is not known, or if it could answer the question of a lesson.
func (p *pane) quorum(c grid.Canvas) bool {
	n := p.n
	if p.f.HasOpenQuestion {
		return false
	}
	if !n.Up || n.Config == nil || n.Unknown.Has(view.FactConfig|view.FactRole|view.FactProgress|view.FactLog|view.FactCommit) {
		return false
	}
	if votes := votesFor(p.f, n, p.was); votes != nil {
		if n.Broken.Has(rule.MinorityElect) { // it needs no quorum
			return false
		}
		label := p.f.T("votes")
		if n.Role == view.PreCandidate {
			label = p.f.T("pre-votes")
		}
		p.gauge(c, label, "", func(id view.NodeID) bool { return votes[id] })
		return true
	}
	if n.Role != view.Leader || p.f.Live && p.f.Playing {
		return false
	}
	index := n.Commit // the full gauge stays until the entry is applied, or new voters have joined
	has := func(id view.NodeID) bool { return n.ProgressOf(id).Match >= index }
	if n.Applied >= index || n.Log.Term(index) != n.Term || !n.Config.Majority(has) {
		index = majority.Of(n).Next
	}
	if index == 0 {
		return false
	}
	p.gauge(c, p.f.T("acks"), p.f.F("entry %d", index), has)
	return true
}

// gauge draws a square for each voter that a quorum needs, and fills one for each voter that agrees. A joint
// configuration has two groups of squares. subject names what they agree to, "" for an election. A box without room
// for the squares has the number of these voters.
func (p *pane) gauge(c grid.Canvas, label, subject string, agrees func(view.NodeID) bool) {
	var squares, missing, numbers []string
	for _, voters := range [][]view.NodeID{p.n.Config.Voters, p.n.Config.Outgoing} {
		has, need := 0, len(voters)/2+1
		for _, id := range voters {
			if agrees(id) {
				has++
			}
		}
		if len(voters) > 0 {
			numbers = append(numbers, strconv.Itoa(has))
			has = min(has, need)
			squares = append(squares, strings.Repeat("■", has)+strings.Repeat("□", need-has))
			missing = append(missing, strconv.Itoa(need-has))
		}
	}
	style, words := paint.Good, []string{p.f.T("quorum")}
	if !p.n.Config.Majority(agrees) {
		style, words = paint.Warn, p.needs(strings.Join(missing, " & "), subject != "")
	}
	if subject != "" && !p.slim() {
		label = subject
	}
	room, gauge := c.W()-p.valueColumn(label), strings.Join(squares, " & ")
	forms := say.Each(words, func(text string) string { return gauge + " " + text })
	forms = append(forms, gauge)
	if p.slim() {
		forms = append(forms, strings.Join(numbers, "&"))
	}
	p.labelled(c, label, paint.In(style, grid.Fit(room, forms...)))
}

// needs says how many voters a quorum still lacks, in the longest form first.
func (p *pane) needs(missing string, isForEntry bool) []string {
	short := []string{p.f.F("needs %s more", missing), p.f.F("needs %s", missing)}
	switch {
	case !isForEntry:
		return short
	case missing == "1":
		return append([]string{p.f.T("needs 1 more answer")}, short...)
	}
	return append([]string{p.f.F("needs %s more answers", missing)}, short...)
}

// votesFor returns the answers that node n has received in its present election, or in the one that it has won in the
// shown step. was is the node before that step. The result is nil if the beginning of such an election is not known.
func votesFor(f *frame.Frame, n, was *view.Node) map[view.NodeID]bool {
	role, answer := n.Role, raftpb.MsgVoteResp
	switch {
	case n.Remote || n.IsRecorded(): // steps can be missing
		return nil
	case role == view.PreCandidate:
		answer = raftpb.MsgPreVoteResp
	case role == view.Candidate, role == view.Leader && was.Role == view.Candidate:
		role = view.Candidate
	default:
		return nil
	}
	votes := map[view.NodeID]bool{n.ID: n.Raft == view.Raft35}
	for i := f.At; i > max(f.Oldest, f.At-frame.LookBack); i-- {
		s, before := f.Step(i), f.Step(i-1).View.Node(n.ID)
		if before == nil || before.Role != role || before.Term != n.Term {
			return votes
		}
		if s.Node != n.ID {
			continue
		}
		if s.View.Node(n.ID).ElectionElapsed < before.ElectionElapsed && s.Kind == view.KindTick {
			return votes // a pre-candidate begins again in the same term
		}
		if campaigned := addVotes(votes, s, n, answer); campaigned {
			return votes
		}
	}
	return nil
}

// addVotes adds the votes that a candidate has counted in a step. It reports whether the step began the election.
func addVotes(votes map[view.NodeID]bool, s *view.Step, n *view.Node, answer raftpb.MessageType) (campaigned bool) {
	for _, e := range s.Events {
		if e.Kind == view.Campaigned && s.Refusal() == nil {
			return true
		}
		if !votes[n.ID] && e.CountsOwnVote() {
			votes[n.ID] = true
		}
		if m, ok := e.Subject.(*view.Message); ok && e.Kind == view.Delivered && m.Type == answer && m.Term >= n.Term {
			votes[m.From] = !m.Reject // raft keeps the first answer, which votesFor sees last
		}
	}
	return false
}
