package availability

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// This file lets the nodes of an outlook receive the messages that are under way.

// receiveAll lets the nodes receive the messages that are under way.
func (o *outlook) receiveAll() {
	o.queue = nodefacts.Arrivals(o.now, 0, o.within, o.expectedMessages)
	o.deliver()
}

// deliver lets the nodes receive the messages of the queue, and those that these cause.
func (o *outlook) deliver() {
	for len(o.queue) > 0 {
		next := o.queue[0]
		o.queue = o.queue[1:]
		o.receive(next)
	}
}

// receive lets a node receive a message. It follows raft.Step.
func (o *outlook) receive(m *view.Message) {
	n := o.Node(m.To)
	switch {
	case n == nil || !n.Up:
		return
	case m.Type == raftpb.MsgProp && n.Role == view.Leader:
		o.propose(n, m.Entries)
		return
	case m.From == m.To:
		return
	case m.Term < n.Term:
		o.answerOldTerm(m, n)
		return
	case nodefacts.IsAnswerToLeader(m) && !membersAfterCommitted(n).Has(m.From): // ErrStepPeerNotFound
		return
	}
	if m.Term > n.Term && raisesTerm(o.now, m, n) {
		o.sendNewCommit(n)
		depose(n, m.Term)
	}
	switch {
	case m.Type == raftpb.MsgTimeoutNow && n.Role == view.Follower && o.mayCampaign(n):
		o.campaign(n, nodefacts.CampaignTransfer)
	case nodefacts.IsFromLeader(m) && n.Role != view.Leader:
		n.Role, n.Lead, n.ElectionElapsed = view.Follower, m.From, 0
		o.replicate(m, n)
		o.applyChanges(n)
	case nodefacts.IsAnswerToLeader(m):
		o.noteAnswer(m)
	case m.Type == raftpb.MsgPreVote:
		o.answerPreVote(m, n)
	case m.Type == raftpb.MsgPreVoteResp && !m.Reject:
		o.countPreVote(m, n)
	}
}

// answerPreVote lets a node grant a pre-vote, if raft does.
func (o *outlook) answerPreVote(m *view.Message, n *view.Node) {
	if nodefacts.WouldGrant(n, m, *o.Timing) && !o.Obstacle(n.ID, m.From).Lasting() && nodefacts.CanPromiseIn(n) == 0 {
		o.queue = append(o.queue, &view.Message{Type: raftpb.MsgPreVoteResp, From: n.ID, To: m.From, Term: m.Term})
	}
}

// countPreVote counts a granted pre-vote, and starts the election when a quorum has granted it. It counts none while a
// leader has a quorum, because that leader can commit its next entry before the pre-vote ends.
func (o *outlook) countPreVote(m *view.Message, n *view.Node) {
	l := o.now.Node(o.now.Leader())
	leaderHasQuorum := l != nil && !nodefacts.CandidateQuorum(o.now, l).Lost()
	if n.Role != view.PreCandidate || m.Term != n.Term+1 || leaderHasQuorum {
		return
	}
	o.preVotes = append(o.preVotes, view.Link{From: m.From, To: n.ID})
	hasGranted := func(id view.NodeID) bool {
		return id == n.ID && nodefacts.CountsItself(n) || slices.Contains(o.preVotes, view.Link{From: id, To: n.ID})
	}
	if n.Config.Majority(hasGranted) {
		o.campaign(n, "")
	}
}

// answerOldTerm lets a node answer a leader's message of an old term with its own term. Without PreVote and CheckQuorum,
// raft ignores such a message in silence.
func (o *outlook) answerOldTerm(m *view.Message, n *view.Node) {
	answers := nodefacts.IsFromLeader(m) && (o.Timing.PreVote || o.Timing.CheckQuorum)
	if answers && !o.Obstacle(n.ID, m.From).Lasting() && nodefacts.ThreadStall(n, view.AppendLane) == 0 {
		o.queue = append(o.queue, &view.Message{Type: raftpb.MsgAppResp, From: n.ID, To: m.From, Term: n.Term})
	}
}

// acknowledge lets a follower answer a MsgApp: it has the entries up to an index.
func (o *outlook) acknowledge(m *view.Message, n *view.Node, index uint64) {
	if o.Obstacle(n.ID, n.Lead).Lasting() || nodefacts.CanPromiseIn(n) > 0 {
		return
	}
	l := o.now.Node(m.From)
	stallIsTooLong := o.now.Node(n.ID).StalledTicks > 0 && nodefacts.UnansweredCheckIn(o.now, l) != nodefacts.Forever
	back, _ := o.now.Delays(n.ID, l.ID)
	arrival := arrivalIn(o.now, m) + back
	linkIsTooSlow := arrival > 2*o.Timing.Delay && arrival >= nodefacts.FailedCheckIn(o.now, l)
	if !stallIsTooLong && !linkIsTooSlow {
		o.queue = append(o.queue, acknowledgement(n, index))
	}
}

// noteAnswer notes that a leader gets an answer of a member, also if no later one can arrive.
func (o *outlook) noteAnswer(m *view.Message) {
	l := o.Node(m.To)
	if l.Role != view.Leader || l.Term != m.Term {
		return
	}
	counting := o.countingConfig(l)
	if hasStopped := l.Config.Has(l.ID) && !counting.Has(l.ID) && o.Timing.Linger == 0; hasStopped {
		return
	}
	if o.answers == nil {
		o.answers = map[view.Link]uint64{}
	}
	link, acknowledged := view.Link{From: m.From, To: m.To}, m.Index
	if m.Reject {
		acknowledged = 0
	}
	o.answers[link] = max(o.answers[link], acknowledged)
	hasIt := func(id view.NodeID) bool {
		// raft 3.7 counts the leader after its save, which comes before the answer unless its append thread is stalled.
		savesFirst := id == l.ID && o.acknowledges(l, id) && nodefacts.ThreadStall(o.now.Node(id), view.AppendLane) == 0
		return savesFirst || o.matchOf(l, id) >= acknowledged
	}
	if acknowledged > l.Commit && l.Log.Term(acknowledged) == l.Term && counting.Majority(hasIt) {
		l.Commit = acknowledged
	}
}

// countingConfig returns the configuration in which a leader counts its next answer. A leader that is not stalled
// applies a committed change before it reads the next answer.
func (o *outlook) countingConfig(l *view.Node) *view.Config {
	if o.now.Node(l.ID).StalledLane() != view.NoLane {
		return l.Config
	}
	return membersAfterCommitted(l)
}

// propose lets a leader append the entries of a forwarded proposal.
func (o *outlook) propose(l *view.Node, entries []raftpb.Entry) {
	if l.Transferee != 0 || !l.Config.Has(l.ID) {
		return
	}
	o.appendEntries(l, entries)
}

// appendEntries appends entries to a leader's log. A change becomes an empty entry while another one is pending.
func (o *outlook) appendEntries(l *view.Node, entries []raftpb.Entry) {
	if !slices.Contains(o.ownLogs, l.ID) {
		l.Log, o.ownLogs = unapplied(l, l.Log.Last()), append(o.ownLogs, l.ID)
	}
	for _, e := range entries {
		e.Term, e.Index = l.Term, l.Log.Last()+1
		switch isPending := l.PendingConfIndex > l.Applied; {
		case e.Type == raftpb.EntryNormal:
		case isPending && !o.Timing.NoValidation:
			e.Type = raftpb.EntryNormal
		default:
			l.PendingConfIndex = e.Index
		}
		l.Log = l.Log.Append(e)
	}
}

// isAboutToLeaveTerm reports whether a queued message raises a node's term above the leader's. The node then ignores what
// the leader sends now.
func (o *outlook) isAboutToLeaveTerm(n, l *view.Node) bool {
	return slices.ContainsFunc(o.queue, func(m *view.Message) bool { return m.To == n.ID && m.Term > l.Term && raisesTerm(o.now, m, n) })
}

// raisesTerm reports whether a node takes the higher term of a message.
func raisesTerm(v *view.View, m *view.Message, n *view.Node) bool {
	switch m.Type {
	case raftpb.MsgPreVote:
		return false
	case raftpb.MsgPreVoteResp:
		return m.Reject
	case raftpb.MsgVote:
		return nodefacts.LeaseLeft(nodefacts.TimingOf(v), n) <= 0 || m.Context == nodefacts.CampaignTransfer
	}
	return true
}

// depose makes a node a follower at a higher term.
func depose(n *view.Node, term uint64) {
	n.Term, n.Role, n.Lead = term, view.Follower, 0
}

// campaign lets a node ask for votes. context is that of its MsgVotes.
func (o *outlook) campaign(n *view.Node, context string) {
	term := n.Term + 1
	depose(n, term)
	for _, id := range nodefacts.AllVoters(n.Config) {
		if !o.Obstacle(n.ID, id).Lasting() {
			o.queue = append(o.queue, &view.Message{Type: raftpb.MsgVote, From: n.ID, To: id, Term: term, Context: context})
		}
	}
}

// replicate gives a node the entries and the commit index of a leader's message.
func (o *outlook) replicate(m *view.Message, n *view.Node) {
	switch {
	case m.Type == raftpb.MsgHeartbeat:
		n.Commit = max(n.Commit, min(m.Commit, n.Log.Last()))
	case m.Snapshot != nil:
		if s := m.Snapshot; s.Index > n.Commit && s.Config.Has(n.ID) && n.Log.Term(s.Index) != s.Term {
			n.Log, n.Config, n.Commit, n.Applied = view.NewLog(s.Index, s.Term), &s.Config, s.Index, s.Index
		}
	case m.Index >= n.Commit && m.Index <= n.Log.Last() && n.Log.Term(m.Index) == m.LogTerm:
		last := m.Index + uint64(len(m.Entries))
		if k := len(m.Entries); k > 0 && n.Log.Term(last) != m.Entries[k-1].Term {
			n.Log = o.appended(n, m)
		}
		n.Commit = max(n.Commit, min(m.Commit, last))
		o.acknowledge(m, n, last)
	}
}

// appended returns the log of a node with the entries of a MsgApp.
func (o *outlook) appended(n *view.Node, m *view.Message) *view.Log {
	last := &m.Entries[len(m.Entries)-1]
	if sender := o.now.Node(m.From); sender != nil && sender.Log.Compacted <= n.Applied && sender.Log.Holds(last) {
		return sender.Log.UpTo(last.Index) // the usual case, which copies nothing
	}
	return unapplied(n, m.Index).AppendAll(m.Entries)
}

// unapplied returns a log with a copy of a node's unapplied entries up to an index. The outlook must not append to the
// node's own log, which shares memory with the running node.
func unapplied(n *view.Node, last uint64) *view.Log {
	applied := min(max(n.Applied, n.Log.Compacted), last)
	log := view.NewLog(applied, n.Log.Term(applied))
	if applied == last {
		return log
	}
	return log.AppendAll(n.Log.Slice(applied+1, int(last-applied)))
}
