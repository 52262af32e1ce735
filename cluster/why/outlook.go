package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// outlook is a cluster after everything that is under way has ended, but before any election timeout: stalls and starts
// are over, messages have arrived, leaders have sent their logs, and committed changes of the configuration are applied.
//
// The nodes of its View are copies. Only the fields that decide about quorums and elections are up to date.
type outlook struct {
	view.View
	now *view.View
	// fates says for some leaders why they will not commit much longer.
	fates map[view.NodeID]*say.Text
	// ownLogs has the leaders whose logs are copies.
	ownLogs []view.NodeID
}

// outlookOf returns the outlook of a cluster. Messages that arrive later than `within` ticks are left out. A recording
// does not show what is under way, so its outlook is the cluster as it is.
func outlookOf(v *view.View, within int) *outlook {
	o := &outlook{View: *v, now: v}
	nodes := make([]view.Node, len(v.Nodes))
	o.Nodes = make([]*view.Node, len(nodes))
	for i, n := range v.Nodes {
		nodes[i], o.Nodes[i] = *n, &nodes[i]
	}
	if v.Timing == nil {
		return o
	}
	for _, n := range o.Nodes {
		o.resume(n)
	}
	for _, m := range pendingMessages(v, within) {
		o.receive(m)
	}
	for _, n := range v.Nodes {
		if n.Up && n.Role == view.Leader {
			o.outrun(n)
		}
	}
	for changed := true; changed; {
		changed = false
		for _, l := range o.Nodes {
			if l.Up && l.Role == view.Leader {
				changed = o.lead(l) || changed
			}
		}
	}
	return o
}

// pendingMessages returns the messages that arrive within a number of ticks, in the order of their arrival, and then those
// that a node is about to send.
func pendingMessages(v *view.View, within int) (all []*view.Message) {
	byArrival := func(a, b view.InFlight) int { return dueIn(v, a) - dueIn(v, b) }
	for _, f := range slices.SortedStableFunc(slices.Values(v.Messages), byArrival) {
		if dueIn(v, f) <= within {
			all = append(all, f.Message)
		}
	}
	for _, n := range v.Nodes {
		for _, m := range unsentMessages(n) {
			delay, _ := delays(v, n.ID, m.To)
			if !v.Obstacle(n.ID, m.To).Lasting() && int(n.StalledTicks)+delay <= within {
				all = append(all, m)
			}
		}
	}
	return all
}

// unsentMessages returns the messages that a node has not sent yet, as far as they are known. A view does not have the
// content of a waiting Ready, but a candidate that has not taken the Ready with its new term has a MsgVote for each voter.
func unsentMessages(n *view.Node) (all []*view.Message) {
	if !n.Up || n.Unknown != 0 {
		return nil
	}
	if slices.Contains(n.StagesLeft(), view.Send) {
		all = n.Ready.Messages
	}
	if n.Role == view.Candidate && hasUntakenTerm(n) {
		for _, id := range members(n.Config) {
			all = append(slices.Clip(all), &view.Message{Type: raftpb.MsgVote, From: n.ID, To: id, Term: n.Term})
		}
	}
	return all
}

// hasUntakenTerm reports whether a node's term is only in a Ready that it has not taken yet.
func hasUntakenTerm(n *view.Node) bool {
	if n.Ready != nil {
		return max(n.Ready.Hard.Term, n.Disk.Term) < n.Term
	}
	return n.ReadyWaiting && n.Disk.Term < n.Term
}

// resume ends the stall or the start of a node, and lets a follower apply its committed changes. A leader applies them
// in lead, after it has sent its commit index.
func (o *outlook) resume(n *view.Node) {
	n.StalledTicks = 0
	if n.Starting() && !n.CrashAt.InStart() {
		n.Up, n.Stage, n.Applied = true, view.NoStage, n.Log.Compacted
	}
	if n.Up && n.Removed {
		o.stop(n, say.New("%v was removed, and is about to stop", n.ID))
	}
	if n.Role != view.Leader {
		o.applyChanges(n)
	}
}

// outrun makes a leader a follower if a timer ends before it can act.
func (o *outlook) outrun(l *view.Node) {
	switch {
	case int(l.StalledTicks) > 2*o.Timing.Election: // all election timeouts end before its stall
		o.Node(l.ID).Role = view.Follower
	case o.Timing.CheckQuorum && hearsTooLate(o.now, l):
		o.Node(l.ID).Role = view.Follower
		o.setFate(l, say.New("%v steps down in %d ticks, before a quorum can answer it (CheckQuorum)", l.ID, quorumCheckIn(o.now, l)))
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
	case m.From == m.To || m.Term < n.Term:
		return
	}
	if m.Term > n.Term && raisesTerm(o.now, m, n) {
		o.depose(n, m.Term, m.From)
	}
	switch {
	case m.Type == raftpb.MsgTimeoutNow && n.Role == view.Follower && mayCampaign(n):
		o.transfer(n)
	case isFromLeader(m) && n.Role != view.Leader:
		n.Role, n.Lead, n.ElectionElapsed = view.Follower, m.From, 0
		o.replicate(m, n)
		o.applyChanges(n)
	}
}

// propose lets a leader append the entries of a forwarded proposal.
func (o *outlook) propose(l *view.Node, entries []raftpb.Entry) {
	if l.Transferee != 0 || !l.Config.Has(l.ID) {
		return
	}
	if !slices.Contains(o.ownLogs, l.ID) {
		l.Log, o.ownLogs = unapplied(l, l.Log.Last()), append(o.ownLogs, l.ID)
	}
	for _, e := range entries {
		e.Term, e.Index = l.Term, l.Log.Last()+1
		switch isPending := l.PendingConfIndex > l.Applied; {
		case e.Type == raftpb.EntryNormal:
		case isPending:
			e.Type = raftpb.EntryNormal
		default:
			l.PendingConfIndex = e.Index
		}
		l.Log = l.Log.Append(e)
	}
}

// raisesTerm reports whether a node takes the higher term of a message.
func raisesTerm(v *view.View, m *view.Message, n *view.Node) bool {
	switch m.Type {
	case raftpb.MsgPreVote:
		return false
	case raftpb.MsgPreVoteResp:
		return m.Reject
	case raftpb.MsgVote:
		return leaseLeft(timing(v), n) <= 0 || m.Context == campaignTransfer
	}
	return true
}

// depose makes a node a follower at a higher term, which it has from node `by`.
func (o *outlook) depose(n *view.Node, term uint64, by view.NodeID) {
	for _, l := range o.Nodes {
		if l.Up && l.Role == view.Leader && l.Term < term && o.fates[l.ID] == nil {
			o.setFate(l, say.New("%v is about to lose its quorum to the higher term %d of %v", l.ID, term, by))
		}
	}
	n.Term, n.Role, n.Lead = term, view.Follower, 0
}

// transfer lets a node campaign for a transfer of the leadership.
func (o *outlook) transfer(n *view.Node) {
	term := n.Term + 1
	o.depose(n, term, n.ID)
	for _, id := range members(n.Config) {
		if !o.Obstacle(n.ID, id).Lasting() {
			o.receive(&view.Message{Type: raftpb.MsgVote, From: n.ID, To: id, Term: term, Context: campaignTransfer})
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

// lead lets a leader send its log, and commit and apply its next change of the configuration. It reports whether that has
// changed the leader.
func (o *outlook) lead(l *view.Node) bool {
	if by := o.answersWithHigherTerm(l); by != nil {
		o.depose(l, by.Term, by.ID)
		return true
	}
	change := uint64(0)
	if l.PendingConfIndex > l.Applied {
		change = nextChange(l, l.Log.Last())
	}
	if change > l.Commit && o.commits(l) {
		l.Commit = change
	}
	o.broadcast(l)
	return change != 0 && o.applyChanges(l)
}

// answersWithHigherTerm returns a member that answers the leader's next message with a higher term, nil for none. Without
// PreVote and CheckQuorum, raft ignores such a message in silence.
func (o *outlook) answersWithHigherTerm(l *view.Node) *view.Node {
	if !o.Timing.PreVote && !o.Timing.CheckQuorum {
		return nil
	}
	for _, n := range o.Nodes {
		if l.Config.Has(n.ID) && o.Exchange(l.ID, n.ID).Kind == view.TermTooLow {
			return n
		}
	}
	return nil
}

// broadcast gives the leader's log to the members that answer it. The others that hear it learn only that the entries
// which they have acknowledged are committed (sendHeartbeat in raft.go).
func (o *outlook) broadcast(l *view.Node) {
	for _, n := range o.Nodes {
		isRival := n.Role == view.Leader && n.Term == l.Term
		if !n.Up || isRival || !hearsHeartbeats(&o.View, l, n) || o.timesOutDuringStall(l.ID, n) {
			continue
		}
		n.Term, n.Role, n.Lead = l.Term, view.Follower, l.ID
		if !o.acknowledges(l, n.ID) {
			n.Commit = max(n.Commit, min(progressOf(l, n.ID).Match, l.Commit, n.Log.Last()))
		} else {
			if n.Applied < l.Log.Compacted {
				n.Config, n.Applied = l.Config, l.Applied
			}
			n.Log, n.Commit = l.Log, max(n.Commit, l.Commit)
		}
		o.applyChanges(n)
	}
}

// timesOutDuringStall reports whether a node has a higher term when the stall of its leader ends.
func (o *outlook) timesOutDuringStall(leader view.NodeID, n *view.Node) bool {
	l := o.now.Node(leader)
	return l.StalledTicks > 0 && !o.Timing.PreVote && mayCampaign(n) && !heardInTime(o.now, l, o.now.Node(n.ID))
}

// acknowledges reports whether a member acknowledges the new entries of a leader.
func (o *outlook) acknowledges(l *view.Node, id view.NodeID) bool {
	return !o.Exchange(l.ID, id).Exists() && !neverCatchesUp(o.now, o.now.Node(l.ID), o.now.Node(id))
}

// commits reports whether a node leads, and a quorum acknowledges its entries.
func (o *outlook) commits(l *view.Node) bool {
	return l.Up && l.Role == view.Leader && l.Config.Majority(func(id view.NodeID) bool { return o.acknowledges(l, id) })
}

// applyChanges lets a node apply its committed changes of the configuration, and reports whether there were any. A node
// that applies its own removal stops.
func (o *outlook) applyChanges(n *view.Node) (applied bool) {
	if !n.Up || !appliesChanges(n) {
		return false
	}
	var removal *raftpb.Entry
	for index := nextChange(n, n.Commit); index != 0; index = nextChange(n, n.Commit) {
		e, was := n.Log.Entry(index), n.Config.Has(n.ID)
		n.Config, n.Applied, applied = changed(n.Config, e), index, true
		if removal = nil; was && !n.Config.Has(n.ID) {
			removal = e
		}
		if n.Role == view.Leader && !o.commits(n) && o.fates[n.ID] == nil {
			o.setFate(n, say.New("%v reaches no quorum when it has applied %s", n.ID, entryOf(n, index)))
		}
	}
	if removal != nil {
		o.stop(n, say.New("%v stops when it has applied %s", n.ID, entryOf(n, removal.Index)))
	}
	return applied
}

func (o *outlook) stop(n *view.Node, why *say.Text) {
	n.Up, n.Removed = false, true
	o.setFate(n, why)
}

func (o *outlook) setFate(n *view.Node, fate *say.Text) {
	if o.fates == nil {
		o.fates = map[view.NodeID]*say.Text{}
	}
	o.fates[n.ID] = fate
}
