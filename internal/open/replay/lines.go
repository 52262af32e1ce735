package replay

import (
	"slices"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// maxStepTime is the maximum time between the first and the last line of a step.
const maxStepTime = 10 * time.Millisecond

// inSameStep reports whether line i belongs to the same step as the line before it, because the member wrote both
// for the same reason. first is the first line of the step.
func (p *player) inSameStep(first, i int) bool {
	l, f := &p.evidence.Lines[i], &p.evidence.Lines[first]
	if l.Member != f.Member || p.facts.LifeOf(first).Beside != nil || f.Kind == evidence.NoKind || l.Time-f.Time > int64(maxStepTime) || p.facts.Messages.Received[i] != nil {
		return false
	}
	switch l.What() {
	case evidence.Replaying, evidence.SimpleTokens, evidence.StoredMember, evidence.Revision, evidence.Created, evidence.BecameFollower, evidence.BecamePreCandidate, evidence.BecameCandidate, evidence.BecameLeader,
		evidence.SentVoteRequest, evidence.GrantedVote, evidence.RejectedVote, evidence.ReceivedVote, evidence.CountedVotes,
		evidence.ElectedLeader, evidence.ChangedLeader, evidence.LostLeader,
		evidence.SwitchedConfig, evidence.AddedMember, evidence.RemovedMember:
		return true
	}
	return false
}

// addLines adds the steps for the lines from index first up to end, which belong together. The first step has what
// the member received and changed. If the member sent messages then, there is a second step for them.
func (p *player) addLines(first, end int) {
	lines := p.evidence.Lines[first:end]
	m, l := p.member(lines[0].Member), &lines[0]
	s := view.Step{View: view.View{Origin: &view.Origin{Time: l.Time, Source: new(p.evidence.Source(l))}}, Kind: view.KindNote, Node: l.Member}
	if p.facts.LifeOf(first).Beside != nil {
		p.duplicateLine(l)
		p.step(s)
		return
	}
	p.setUp(m, first)
	if received := p.facts.Messages.Received[first]; received != nil {
		s.Kind, s.Message = view.KindDeliver, received
		p.emit(view.Event{Kind: view.Delivered, Node: l.Member}.About(received))
	}
	var sent []*view.Message
	for i := range lines {
		switch lines[i].Kind {
		case evidence.StartedElection, evidence.SteppedDown:
			s.Kind = view.KindTick
		case evidence.Created:
			s.Kind = view.KindStart
		}
		p.applyLine(m, &lines[i])
		sent = append(sent, p.facts.Messages.Sent[first+i]...)
	}
	p.step(s)
	p.records.addVote(m, l.Time)
	p.send(m, sent, s)
}

// send adds a step in which a member sends messages. A message that was not received is lost in the same step.
func (p *player) send(m *member, messages []*view.Message, s view.Step) {
	if len(messages) == 0 {
		return
	}
	s.Kind, s.Stage, s.Message = view.KindStage, view.Send, nil
	p.emit(view.Event{Kind: view.Sent, Node: m.now.ID, Count: int32(len(messages))}.About(&view.Ready{Messages: messages}))
	for _, message := range messages {
		if p.facts.Messages.Delivered[message] {
			continue
		}
		e := view.Event{Kind: view.Lost, Node: message.From, Reason: say.New("%v did not log that it arrived", message.To)}.About(message)
		if to := p.evidence.Member(message.To); to == nil || !to.HasLog {
			e.Kind, e.Reason = view.Untracked, say.New("there is no log of %v", message.To)
		}
		p.emit(e)
	}
	p.step(s)
}

// applyLine changes the state of the member that wrote a line, and emits the events of the line.
func (p *player) applyLine(m *member, l *evidence.Line) {
	n := &m.now
	event := func(kind view.EventKind, peer view.NodeID, reason *say.Text) {
		p.emit(view.Event{Kind: kind, Node: n.ID, Peer: peer, Term: n.Term, Reason: reason})
	}
	if l.Detail == evidence.CutConfig {
		n.Config, n.Unknown = &view.Config{}, n.Unknown|view.FactConfig
		p.setChanged(m)
	}
	if l.Detail == evidence.Ended && n.Up {
		p.stopProcess(m, say.New("its process ended"))
	}
	switch l.Kind {
	case evidence.Starting, evidence.StartedMember, evidence.Restarted, evidence.ForcedNew:
		p.startProcess(m, l)
	case evidence.Created:
		p.startNode(m, l)
	case evidence.Stopped:
		p.stopProcess(m, say.New("it was asked to stop"))
	case evidence.Exited:
		if n.Up {
			p.stopProcess(m, say.New("its process ended: %s", l.Text.Reason))
		}
	case evidence.Panicked:
		n.Failure = say.New("%s", facts.Mask(l.Text.Reason))
		p.stopProcess(m, n.Failure)
	case evidence.CommitLost:
		n.Failure = say.New("panic: tocommit(%d) is out of range [lastIndex(%d)]", l.Index, l.Count)
		p.stopProcess(m, n.Failure)

	case evidence.StartedElection:
		p.emit(view.Event{Kind: view.Ticked, Node: n.ID}.About(view.ElectionTimer))
		p.setTerm(m, l.Term)
	case evidence.BecameFollower:
		p.setTerm(m, l.Term)
		p.setRole(m, view.Follower)
	case evidence.BecamePreCandidate:
		p.setTerm(m, l.Term)
		p.setRole(m, view.PreCandidate)
	case evidence.BecameCandidate:
		p.setTerm(m, l.Term)
		p.setRole(m, view.Candidate)
		p.setVote(m, n.ID)
	case evidence.BecameLeader:
		p.setTerm(m, l.Term)
		p.setRole(m, view.Leader)
		p.records.noteLeader(m)
		n.Lead = n.ID
	case evidence.SentVoteRequest:
		p.setLastEntry(m, l)
	case evidence.GrantedVote:
		p.setTerm(m, l.Term)
		if l.Message == raftpb.MsgVote {
			p.setVote(m, l.Peer)
		} else {
			p.emit(view.Event{Kind: view.PreVoted, Node: n.ID, Peer: l.Peer, Term: l.Term + 1})
		}
	case evidence.RejectedVote:
		p.setTerm(m, l.Term)
		p.setLastEntry(m, l)
		event(view.VoteRejected, l.Peer, say.New("%v", l.Message))
	case evidence.IgnoredVote:
		p.setTerm(m, l.Term)
		e := view.Event{Kind: view.VoteIgnored, Node: n.ID, Peer: l.Peer, Count: int32(l.Count), Reason: say.New("%v", l.Message)}
		p.emitIgnoredVote(n, e)
	case evidence.HigherTerm, evidence.LowerTerm, evidence.ReceivedVote, evidence.ReceivedNoVote:
		p.setTerm(m, l.Term)
	case evidence.ElectedLeader, evidence.ChangedLeader:
		p.setTerm(m, l.Term)
		p.setLeader(m, l.Peer)
	case evidence.LostLeader:
		p.setTerm(m, l.Term)
		p.setLeader(m, 0)
	case evidence.SteppedDown:
		p.emit(view.Event{Kind: view.Ticked, Node: n.ID}.About(view.ElectionTimer))
		event(view.Warned, 0, say.New("stepped down, because a quorum was not active"))
	case evidence.TransferBegan:
		event(view.TransferStarted, l.Peer, nil)
	case evidence.RestoredSnapshot:
		p.setLastEntry(m, l)
		p.emit(view.Event{Kind: view.AppliedSnapshot, Node: n.ID, Term: l.LogTerm, Index: l.Index})
	case evidence.SwitchedConfig:
		p.switchConfig(m, l.Text.Config)
	case evidence.AddedMember, evidence.RemovedMember:
		if c := facts.Changed(n.Config, l); c != n.Config && !n.Unknown.Has(view.FactConfig) {
			p.switchConfig(m, c)
		}

	case evidence.SelfRemoved:
		n.Removed = true
		p.setChanged(m)
		p.otherLine(m, l)
	default:
		p.otherLine(m, l)
	}
}

// setTerm sets a member's term. A new term begins without a vote and without a leader.
func (p *player) setTerm(m *member, term uint64) {
	n := &m.now
	if !n.Unknown.Has(view.FactTerm) && n.Term == term {
		return
	}
	n.Term, n.Vote, n.Lead = term, 0, 0
	m.setKnown(view.FactTerm)
	p.setChanged(m)
	if m.starts != nil {
		return // a node that starts has term 0 for a moment
	}
	p.emit(view.Event{Kind: view.TermChanged, Node: n.ID, Term: term})
}

func (p *player) setRole(m *member, role view.Role) {
	n := &m.now
	if !n.Unknown.Has(view.FactRole) && n.Role == role {
		return
	}
	n.Role = role
	m.setKnown(view.FactRole)
	p.setChanged(m)
	p.emit(view.Event{Kind: view.RoleChanged, Node: n.ID, Term: n.Term}.About(role))
}

func (p *player) setVote(m *member, id view.NodeID) {
	m.now.Vote = id
	p.setChanged(m)
	p.emit(view.Event{Kind: view.Voted, Node: m.now.ID, Peer: id, Term: m.now.Term})
}

// setLeader sets the leader that a member knows, 0 for none. The roles of members without evidence follow from
// this.
func (p *player) setLeader(m *member, id view.NodeID) {
	n := &m.now
	n.Lead = id
	if n.Unknown.Has(view.FactRole) && id != n.ID {
		n.Role = view.Follower
	}
	m.setKnown(view.FactRole)
	p.setChanged(m)
	p.emit(view.Event{Kind: view.LeaderChanged, Node: n.ID, Peer: id, Term: n.Term})
	for _, other := range p.members {
		o := &other.now
		if !o.Unobserved() || o.Term > n.Term {
			continue
		}
		role := view.Follower
		if o.ID == id {
			role = view.Leader
		}
		if o.Role != role || o.Term != n.Term {
			o.Role, o.Term = role, n.Term
			p.setChanged(other)
		}
	}
}

// setLastEntry sets the index and the term of a member's last entry. The entries themselves stay unknown.
func (p *player) setLastEntry(m *member, l *evidence.Line) {
	if p.records.walOf(m.now.ID) == nil && m.now.Log.Last() != l.Index {
		m.now.Log = view.NewLog(l.Index, l.LogTerm)
		p.setChanged(m)
	}
}

func (p *player) switchConfig(m *member, c *view.Config) {
	n := &m.now
	if !n.Unknown.Has(view.FactConfig) && n.Config.String() == c.String() {
		return
	}
	p.setConfig(m, c)
	if len(c.Voters) == 0 {
		return // a new node has an empty configuration for a moment
	}
	// A member of a new cluster adds the members one by one. The step has only the last configuration.
	p.events = slices.DeleteFunc(p.events, func(e view.Event) bool { return e.Kind == view.ConfigSwitched })
	p.emit(view.Event{Kind: view.ConfigSwitched, Node: n.ID, Reason: say.New("%v", c)})
}

// setConfig sets the configuration of a member, and adds the members that are new in it.
func (p *player) setConfig(m *member, c *view.Config) {
	n := &m.now
	n.Config, n.Learner = c, slices.Contains(c.Learners, n.ID)
	m.setKnown(view.FactConfig)
	p.setChanged(m)
	for _, id := range slices.Concat(c.Voters, c.Outgoing, c.Learners) {
		if p.members[id] == nil {
			p.setChanged(p.member(id))
		}
	}
}

// emitIgnoredVote corrects what raft's line about a lease says, and emits its event.
func (p *player) emitIgnoredVote(n *view.Node, e view.Event) {
	if len(p.events) > 0 && p.events[0].Kind == view.Delivered {
		e.Term = p.events[0].Message().Term // the line has the member's own term
	}
	if n.Role == view.Leader { // the line has the ticks until its next quorum check
		e.Count = 0
	}
	p.emit(e)
}
