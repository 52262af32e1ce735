package nodestate

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/majority"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// Gauge says how many voters agree with a node.
type Gauge struct {
	// Label names the answers. Subject names what they agree to, "" for an election.
	Label, Subject string
	// Index is that of the entry in Subject.
	Index uint64
	// Forms are those of Notation.Quorum. Short is the shortest one that says what is missing, and Squares the next one.
	Forms          []string
	Short, Squares string
	Style          grid.Style
	// Halves returns the old and the new voters of a joint configuration. It is nil for any other.
	Halves func() []Half
}

// Half is the quorum of the old or of the new voters. Its forms go from long to short: "old voters ■□ needs 1 more".
type Half struct {
	Forms []string
	Style grid.Style
}

// Quorum returns how many votes a candidate has, or how many voters have acknowledged a leader's next entry. ok is false if
// the node collects neither, if their number is not known, or if it could answer the question of a lesson.
func (n Node) Quorum() (g Gauge, ok bool) {
	isUnknown := n.Config == nil || n.Unknown.Has(view.FactConfig|view.FactRole|view.FactProgress|view.FactLog|view.FactCommit)
	if n.f.HasOpenQuestion || !n.Up || isUnknown {
		return Gauge{}, false
	}
	if votes := votesFor(n.f, n.Node, n.Was); votes != nil {
		if n.Broken.Has(rule.MinorityElect) { // it needs no quorum
			return Gauge{}, false
		}
		label := n.f.T("votes")
		if n.Role == view.PreCandidate {
			label = n.f.T("pre-votes")
		}
		return n.gauge(label, "", 0, func(id view.NodeID) bool { return votes[id] }), true
	}
	if n.Role != view.Leader || n.f.Live && n.f.Playing {
		return Gauge{}, false
	}
	index := n.Commit // the full gauge stays until the entry is applied, or new voters have joined
	has := func(id view.NodeID) bool { return n.ProgressOf(id).Match >= index }
	if n.Applied >= index || n.Log.Term(index) != n.Term || !n.Config.Majority(has) {
		index = majority.Of(n.Node).Next
	}
	if index == 0 || n.f.View().IsSuperseded(n.Log.Term(index), index) { // no answer can commit such an entry
		return Gauge{}, false
	}
	return n.gauge(n.f.T("acks"), n.f.F("entry %s", notate.Position(n.Log.Term(index), index)), index, has), true
}

func (n Node) gauge(label, subject string, index uint64, agrees func(view.NodeID) bool) Gauge {
	g := Gauge{Label: label, Subject: subject, Index: index, Forms: notate.Quorum(n.f, n.Node, agrees, index), Style: paint.Warn}
	squares := len(g.Forms) - 2
	if n.Config.Joint() { // they keep their labels
		squares--
		g.Halves = func() []Half {
			return []Half{
				n.countHalf(n.f.T("old voters"), n.Config.Outgoing, agrees), n.countHalf(n.f.T("new voters"), n.Config.Voters, agrees),
			}
		}
	}
	g.Short, g.Squares = g.Forms[squares-1], g.Forms[squares]
	if n.Config.Majority(agrees) {
		g.Style = paint.Good
	}
	return g
}

func (n Node) countHalf(label string, voters []view.NodeID, agrees func(view.NodeID) bool) Half {
	alone, h := &view.Config{Voters: voters}, Half{Style: paint.Warn}
	if alone.Majority(agrees) {
		h.Style = paint.Good
	}
	forms := notate.Of(n.f).Quorum(alone, agrees, false)
	for _, form := range forms[:len(forms)-1] { // the last one is only a number
		h.Forms = append(h.Forms, label+" "+form)
	}
	return h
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
	case role == view.Candidate, role == view.Leader && was.Role == view.Candidate && f.Tick == nil: // a tick goes on after the win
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
		if m := e.Message(); m != nil && e.Kind == view.Delivered && m.Type == answer && m.Term >= n.Term {
			votes[m.From] = !m.Reject // raft keeps the first answer, which votesFor sees last
		}
	}
	return false
}
