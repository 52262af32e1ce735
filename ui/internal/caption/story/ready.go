package story

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/membernews"
	"raftviz/ui/internal/pane/notate"
)

// ReadyAt returns the caption of the Ready that the step `at` has taken: its most important news, with the reason. It
// returns nil if the step has taken none, or one with only heartbeats. The caption stays true while the node processes the
// Ready, with any loop. The function step returns the steps from oldest on.
func ReadyAt(step func(int) *view.Step, oldest, at int) *say.Text {
	s := step(at)
	rd := s.NewReady()
	if rd == nil {
		return nil
	}
	c := captionOf(s)
	c.earlier = earlierThan(step, oldest, at)
	news := cmp.Or(c.bootstrap(), c.win(), c.replaced(), c.rejection(), c.election(), c.newEntries(), c.commit(),
		c.handover(), c.replication(), c.request(), c.role(), say.New("%v has taken Ready #%d.", s.Node, rd.Number))
	if c.steppedDown != nil {
		return say.New("%v steps down: %s. %s", s.Node, c.steppedDown.Reason, news)
	}
	return news
}

// StartsAt returns one caption for the nodes that have taken their first Ready in some steps. It returns nil unless these are
// several, and the last step is one of them.
func StartsAt(takes []*view.Step) *say.Text {
	isStart := func(s *view.Step) bool { return s.NewReady() != nil && captionOf(s).isBootstrap() }
	var ids []view.NodeID
	for _, s := range takes {
		if isStart(s) && !slices.Contains(ids, s.Node) {
			ids = append(ids, s.Node)
		}
	}
	if len(ids) < 2 || !isStart(takes[len(takes)-1]) {
		return nil
	}
	if len(ids) == len(takes[len(takes)-1].Nodes) {
		return say.New("The nodes start: their first entries list the members, and count as committed.")
	}
	return say.New("%s start: their first entries list the members, and count as committed.", say.Join(ids, ", "))
}

// captionOf returns the caption for a step with a new Ready, without what earlier steps show.
func captionOf(s *view.Step) caption {
	rd := s.NewReady()
	c := caption{Ready: rd, shown: &s.View, node: s.View.Node(s.Node)}
	c.sends = slices.DeleteFunc(slices.Concat(rd.Messages, rd.PeerResponses()), func(m *view.Message) bool { return m.To == s.Node })
	return c
}

// caption has what the caption of a Ready depends on. Each method for a part returns nil if the Ready has no such part.
type caption struct {
	*view.Ready
	node *view.Node
	earlier
	// shown is the cluster after the step.
	shown *view.View
	// sends has the messages for other nodes, also those that wait for the append thread.
	sends []*view.Message
}

// message returns the last message of a type, nil for none.
func (c caption) message(t raftpb.MessageType) *view.Message {
	for _, m := range slices.Backward(c.sends) {
		if m.Type == t {
			return m
		}
	}
	return nil
}

// last names the last of some entries. Only the program that has recorded an entry knows what it means.
func (c caption) last(entries []raftpb.Entry) say.Sayer {
	e := &entries[len(entries)-1]
	if c.Foreign && c.node.Kind != view.SteppedProgram {
		return say.New("the entry %s", notate.Position(e.Term, e.Index))
	}
	return entry(e)
}

// all names some entries by the last one, and by a membership change among them.
func (c caption) all(entries []raftpb.Entry) say.Sayer {
	if len(entries) == 1 {
		return c.last(entries)
	}
	if change := c.findChange(entries); change != nil {
		return say.New("the log with %s up to %s", entry(change), c.last(entries))
	}
	return say.New("the log up to %s", c.last(entries))
}

// isBootstrap reports whether the Ready has the entries of RawNode.Bootstrap. They have term 1, and no leader has sent them.
func (c caption) isBootstrap() bool {
	beginsLog := len(c.Entries) > 0 && c.Entries[0].Index == 1 && c.Entries[0].Type == raftpb.EntryConfChange
	return beginsLog && c.shown.IsBootstrapTerm(c.Hard.Term) && len(c.sends) == 0
}

func (c caption) bootstrap() *say.Text {
	if !c.isBootstrap() {
		return nil
	}
	return say.New("%v starts: its first entries list the members, and count as committed.", c.node.ID)
}

func (c caption) win() *say.Text {
	if c.node.Role != view.Leader || c.Soft == nil {
		return nil
	}
	return say.New("%v has won the election, and begins term %d with a no-op entry.", c.node.ID, c.node.Term)
}

// rejection gives the reason for the last rejection. A recording has none for a vote, so the method vote also tells about those.
func (c caption) rejection() *say.Text {
	for _, m := range slices.Backward(c.sends) {
		switch {
		case m.Type == raftpb.MsgAppResp && m.Reject:
			return say.New("%v rejects a MsgApp, because it lacks the entry that %v has at index %d.", c.node.ID, m.To, m.Index)
		case m.Rejection != nil:
			return m.Rejection.Sentence()
		}
	}
	return nil
}

// isOwnCandidate reports whether a node is a candidate that has not given its vote away. Only a broken rule lets it do that.
func isOwnCandidate(n *view.Node) bool {
	votesForOther := n.Vote != 0 && n.Vote != n.ID
	return n.Role == view.Candidate && !votesForOther
}

func (c caption) election() *say.Text {
	n, changed := c.node, c.Soft != nil
	switch {
	case isOwnCandidate(n) && (changed || c.message(raftpb.MsgVote) != nil):
		return say.New("%v has started an election for term %d, and votes for itself.", n.ID, n.Term)
	case n.Role == view.PreCandidate && (changed || c.message(raftpb.MsgPreVote) != nil):
		return say.New("%v wants to know whether it would get the votes for term %d.", n.ID, n.Term+1)
	}
	return c.vote()
}

func (c caption) vote() *say.Text {
	n, vote, preVote := c.node, c.message(raftpb.MsgVoteResp), c.message(raftpb.MsgPreVoteResp)
	switch {
	case vote != nil && vote.Reject:
		return say.New("%v refuses to vote for %v in term %d.", n.ID, vote.To, vote.Term)
	case vote != nil:
		return say.New("%v gives %v its vote for term %d.", n.ID, vote.To, vote.Term)
	case preVote != nil && preVote.Reject:
		return say.New("%v would not vote for %v.", n.ID, preVote.To)
	case preVote != nil:
		return say.New("%v would vote for %v.", n.ID, preVote.To)
	}
	return nil
}

func (c caption) newEntries() *say.Text {
	id, answer := c.node.ID, c.message(raftpb.MsgAppResp)
	switch {
	case c.Snapshot != nil:
		return say.New("%v has received a snapshot, which replaces its log up to index %d.", id, c.Snapshot.Index)
	case len(c.Entries) == 0:
	case c.node.Role == view.Leader:
		return c.appended()
	case answer != nil && !answer.Reject && answer.Index == c.Entries[len(c.Entries)-1].Index:
		return say.New("%v has received %s from %v.", id, c.all(c.Entries), answer.To)
	}
	return nil
}

// appended names the last entry of a leader, or its last run of no-op entries. It also names a membership change before that.
func (c caption) appended() *say.Text {
	if c.replacedChange != nil {
		return c.replacedChange
	}
	if c.autoLeave != nil {
		return membernews.SayAutoLeave(c.node.ID, c.autoLeave)
	}
	if change := c.findChange(c.Entries); change != nil {
		return say.New("The leader %v has appended %d entries, among them %s.", c.node.ID, len(c.Entries), entry(change))
	}
	var last []raftpb.Entry
	for row := range view.Folded(c.Entries, c.shown.HasFill()) {
		last = row
	}
	if len(last) > 1 {
		return say.New("The leader %v has appended the no-op entries %s.", c.node.ID, formatRange(last))
	}
	return say.New("The leader %v has appended %s to its log.", c.node.ID, c.last(last))
}

func (c caption) commit() *say.Text {
	n, entries := c.node, c.CommittedEntries
	if len(entries) == 0 {
		return c.unsavedCommit()
	}
	last := &entries[len(entries)-1]
	acknowledged := func(id view.NodeID) bool {
		return n.ProgressOf(id).Match >= last.Index
	}
	switch repeated := n.Replay().Repeated(entries); {
	case len(repeated) > 0:
		return c.replay(repeated)
	case c.hasReadCommit(last.Index) && n.HidesApplying(): // the disk of a user's program is unknown too
		return say.New("%v has known since its start that %s is committed.", n.ID, c.all(entries))
	case c.hasReadCommit(last.Index):
		return say.New("%v has read from its disk that %s is committed.", n.ID, c.all(entries))
	case c.commitsChange(last):
		return membernews.SayCommitOfChange(n, last)
	case removes(last, n.ID):
		return say.New("%v now knows that its own removal is committed.", n.ID)
	case n.Commit > last.Index: // raft limits the size of a Ready, or waits for the append thread
		return say.New("%v knows that the log up to index %d is committed. This Ready applies %s.", n.ID, n.Commit, c.all(entries))
	case n.Config.Majority(acknowledged):
		return say.New("%v has committed %s: a majority has confirmed it.", n.ID, c.all(entries))
	}
	return say.New("%v now knows that %s is committed.", n.ID, c.all(entries))
}

// commitsChange reports whether an entry is a membership change that the node has committed as the leader.
func (c caption) commitsChange(e *raftpb.Entry) bool {
	return e.Type != raftpb.EntryNormal && membernews.HasQuorumFor(c.node, e)
}

// findChange returns the last membership change among some entries, unless it is their last one or adds a first member.
func (c caption) findChange(entries []raftpb.Entry) *raftpb.Entry {
	_, index := notation.Writer{}.Survey(entries)
	if index == 0 || index == entries[len(entries)-1].Index || c.shown.IsBootstrapTerm(entries[index-entries[0].Index].Term) {
		return nil
	}
	return &entries[index-entries[0].Index]
}

// unsavedCommit tells about a commit index that is ahead of the node's append thread.
func (c caption) unsavedCommit() *say.Text {
	places, isKnown := c.node.Places()
	if !c.Async || !isKnown || c.Hard.Commit < places.Offset {
		return nil
	}
	return say.New("%v knows that index %d is committed, but applies it only after its own append thread has saved it.", c.node.ID, c.Hard.Commit)
}

// removes reports whether an entry is the simple removal of a node. In a joint change, the node would still be a member.
func removes(e *raftpb.Entry, id view.NodeID) bool {
	var cc raftpb.ConfChange
	isSimple := e.Type == raftpb.EntryConfChange && cc.Unmarshal(e.Data) == nil
	return isSimple && cc.Type == raftpb.ConfChangeRemoveNode && cc.NodeID == uint64(id)
}

// replication tells about messages that compare or copy older parts of the log.
func (c caption) replication() *say.Text {
	id, snap, app, answer := c.node.ID, c.message(raftpb.MsgSnap), c.message(raftpb.MsgApp), c.message(raftpb.MsgAppResp)
	switch {
	case snap != nil && c.node.ProgressOf(snap.To).Match <= c.node.Log.Last(): // after a violation, a follower can be ahead
		return say.New("%v has a snapshot for %v, in place of entries that it has compacted.", id, snap.To)
	case app != nil && c.backtrack != nil:
		return c.backtrack
	case app != nil && len(app.Entries) > 0:
		return say.New("%v offers %v its log from index %d on.", id, app.To, app.Index+1)
	case app != nil:
		return say.New("%v tells %v that the commit index is %d.", id, app.To, app.Commit)
	case answer != nil && answer.Index > 0 && c.shown.RunsRaft():
		return say.New("%v confirms that it has the log of %v up to index %d.", id, answer.To, answer.Index)
	}
	return nil
}

func (c caption) handover() *say.Text {
	if m := c.message(raftpb.MsgTimeoutNow); m != nil {
		return say.New("%v wants %v to start an election at once.", c.node.ID, m.To)
	}
	return nil
}

// request tells about reads and forwarded requests.
func (c caption) request() *say.Text {
	id := c.node.ID
	if len(c.ReadStates) > 0 {
		return say.New("%v may answer a read when it has applied index %d.", id, c.ReadStates[0].Index)
	}
	if c.RecordedReads > 0 {
		return say.New("%v has taken a Ready that confirms reads. The recording lacks their indexes.", id)
	}
	for _, m := range c.sends {
		switch {
		case m.Type == raftpb.MsgReadIndex:
			return say.New("%v needs the index of a read from %v.", id, m.To)
		case m.Type == raftpb.MsgProp, m.Type == raftpb.MsgTransferLeader:
			return say.New("%v forwards a request to %v.", id, m.To)
		case m.Type == raftpb.MsgReadIndexResp:
			return say.New("%v gives %v the index %d for its read.", id, m.To, m.Index)
		case m.Type == raftpb.MsgHeartbeat && m.Context != "":
			return c.checkForRead()
		case m.Type == raftpb.MsgHeartbeatResp && m.Context != "":
			return say.New("%v confirms for a read that it follows %v.", id, m.To)
		}
	}
	return nil
}

// checkForRead is nil for the old heartbeats of a node that has stepped down, because raft has dropped their reads.
func (c caption) checkForRead() *say.Text {
	if c.node.Role != view.Leader {
		return nil
	}
	if isRepeated := c.indexedRead == nil && c.node.WaitingReads().Queued.Len > 0; isRepeated {
		return say.New("%v still has no quorum for a read, so each heartbeat repeats the question.", c.node.ID)
	}
	return say.New("%v checks for a read that it still leads.", c.node.ID)
}

func (c caption) role() *say.Text {
	switch n := c.node; {
	case c.Soft == nil || !n.Up || n.Role != view.Follower:
		return nil
	case n.Lead != 0:
		return say.New("%v now follows %v.", n.ID, n.Lead)
	}
	return say.New("%v is a follower, and knows no leader.", c.node.ID)
}
