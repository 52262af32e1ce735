package replay

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// setUp marks the member that wrote a line as up, unless its process has ended.
func (p *player) setUp(m *member, line int) {
	m.life = p.facts.LifeOf(line)
	if !m.now.Up && (m.life.End == facts.None || line < m.life.End) {
		m.now.Up, m.now.Silent = true, false
		m.setKnown(view.FactUp)
		p.setChanged(m)
	}
}

// startProcess handles a line that a process writes before its raft node starts.
func (p *player) startProcess(m *member, l *evidence.Line) {
	how := view.StartFromFiles
	switch l.Kind {
	case evidence.Starting:
		p.reset(m)
		if l.Text != nil && l.Text.Version != "" {
			p.emit(view.Event{Kind: view.Logged, Node: m.now.ID, Reason: say.New("starts etcd %s", l.Text.Version)})
		}
		return
	case evidence.StartedMember:
		how = view.StartEmpty
	case evidence.ForcedNew:
		p.emit(view.Event{Kind: view.Warned, Node: m.now.ID, Reason: say.New("starts alone as a new cluster (--force-new-cluster)")})
	}
	p.reset(m)
	m.starts = &how
}

// duplicateLine handles a line of a process that was started beside the running one. It does not change the member.
func (p *player) duplicateLine(l *evidence.Line) {
	switch l.What() {
	case evidence.Panicked, evidence.Blocked, evidence.UnknownError:
		p.emit(view.Event{Kind: view.Warned, Node: l.Member, Reason: say.New("has a second process that cannot start: %s", facts.Mask(l.Text.Reason))})
	}
}

// reset removes what a member loses when its process ends: everything that is not in its files.
func (p *player) reset(m *member) {
	n := &m.now
	n.Role, n.Lead, n.Transferee = view.Follower, 0, 0
	m.setKnown(view.FactRole)
	clear(m.lost)
	p.setChanged(m)
}

// startNode handles the line that raft writes when a node starts.
func (p *player) startNode(m *member, l *evidence.Line) {
	n := &m.now
	how := view.StartFromFiles
	switch {
	case m.starts != nil:
		how = *m.starts
	case l.Index == 0:
		how = view.StartEmpty
	}
	m.starts = nil
	p.reset(m)
	n.Failure = nil
	if n.Unknown.Has(view.FactTerm) || n.Term != l.Term {
		n.Term, n.Vote = l.Term, 0
		m.setKnown(view.FactTerm)
	}
	p.setLastEntry(m, l)
	p.emit(view.Event{Kind: view.Started, Node: n.ID, Index: l.Index}.About(how))
}

// stopProcess handles a line that says that a process has ended.
func (p *player) stopProcess(m *member, why *say.Text) {
	p.reset(m)
	m.now.Up = false
	m.setKnown(view.FactUp)
	p.emit(view.StoppedEvent(m.now.ID, view.StoppedByFailure, why))
}

// checkEnd is called when m logs that its connection to another member broke. If the log of the other member ends
// before that, its process has ended too, or its log was copied earlier. So the state of that member is unknown
// from now on.
func (p *player) checkEnd(m *member, l *evidence.Line) {
	other := p.members[l.Peer]
	if other == nil || other.life == nil || other.life.End != facts.None || other.life.Witness == nil || l != &p.evidence.Lines[other.life.Witness.Line] {
		return
	}
	if other.life.Next == nil {
		p.records.addAllOf(l.Peer)
	}
	p.reset(other)
	other.now.Up = false
	other.now.Unknown |= view.FactUp | view.FactRole
	p.emit(view.Event{Kind: view.LogEnded, Node: l.Peer, Peer: m.now.ID})
}
