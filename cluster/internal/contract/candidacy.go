package contract

import (
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// candidacy is an election in which the candidate has sent its MsgVote before it saved its own vote. raft 3.5 counts this
// vote at once. The request promises nothing, so it is a breach only if the node wins with something that a crash loses.
// Later versions count the vote when it is saved, so recordings have no candidacy. The zero value is none.
type candidacy struct {
	request *view.Message
	ready   int
	won     bool
}

// elected checks a node that has become the leader of a term.
func (m *member) elected(term uint64) {
	m.checkElectedConfig()
	c := &m.candidacy
	if c.request == nil || c.request.Term != term {
		return
	}
	c.won = true
	if x, log := c.request, m.now.Log; x.Index > log.Compacted && log.Term(x.Index) != x.LogTerm {
		m.breachIn(c.ready, rule.KeepPromises, say.New("it asked for votes with entry %d/%d, restarted without this entry, and was elected in the same term", x.LogTerm, x.Index))
	}
}

// checkOwnVote checks a node that has started. Without its own vote, it can help to elect a second leader.
func (m *member) checkOwnVote() {
	if c := m.candidacy; c.won && m.now.Term < c.request.Term {
		m.breachIn(c.ready, rule.KeepPromises, say.New("it was elected in term %d with its own vote, and restarted without this vote", c.request.Term))
	}
}
