package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// pendingMessages returns the messages that arrive within a number of ticks, as far as a view has them.
func pendingMessages(v *view.View, within int) []*view.Message {
	return arrivals(v, 0, within, unsentMessages)
}

// arrivals returns the messages that arrive from one time up to another: those in flight in the order of their arrival,
// and then those that the nodes are about to send.
func arrivals(v *view.View, from, upTo int, unsent func(*view.Node) []*view.Message) (all []*view.Message) {
	inTime := func(arrival int) bool { return from <= arrival && arrival <= upTo }
	byArrival := func(a, b view.InFlight) int { return dueIn(v, a) - dueIn(v, b) }
	inFlight := slices.Clone(v.Messages)
	slices.SortStableFunc(inFlight, byArrival)
	all = make([]*view.Message, 0, 2*len(inFlight)) // an outlook appends the answers
	for _, f := range inFlight {
		if inTime(dueIn(v, f)) && !isLateAnswer(v, f) {
			all = append(all, f.Message)
		}
	}
	for _, n := range v.Nodes {
		if !n.Up || n.Unknown != 0 && !n.Unknown.Stepped() {
			continue
		}
		for _, m := range unsent(n) {
			delay, _ := v.Delays(n.ID, m.To)
			if !v.Obstacle(n.ID, m.To).Lasting() && inTime(sendsIn(n, m)+delay) {
				all = append(all, m)
			}
		}
	}
	return all
}

// arrivalIn returns when a message arrives that is in flight, or that its sender has yet to send.
func arrivalIn(v *view.View, m *view.Message) int {
	if i := slices.IndexFunc(v.Messages, func(f view.InFlight) bool { return f.Message == m }); i >= 0 {
		return dueIn(v, v.Messages[i])
	}
	delay, _ := v.Delays(m.From, m.To)
	return sendsIn(v.Node(m.From), m) + delay
}

// isLateAnswer reports whether an answer on a slow link arrives only after its leader has stepped down.
func isLateAnswer(v *view.View, f view.InFlight) bool {
	l, arrival := v.Node(f.To), dueIn(v, f)
	isSlow := arrival > timing(v).Delay
	answersLeader := l != nil && f.Type == raftpb.MsgAppResp && f.Term == l.Term
	return isSlow && answersLeader && arrival >= failedCheckIn(v, l)
}

// unsentMessages returns the messages of a node's Ready that it has not sent yet. A candidate that has not taken the Ready
// with its new term also has a MsgVote for each voter.
func unsentMessages(n *view.Node) (all []*view.Message) {
	if slices.Contains(n.StagesLeft(), view.Send) {
		all = n.Ready.Messages
	}
	all = append(slices.Clip(all), unsentResponses(n)...)
	if n.Role == view.Candidate && hasUntakenTerm(n) {
		for _, id := range members(n.Config) {
			all = append(slices.Clip(all), &view.Message{Type: raftpb.MsgVote, From: n.ID, To: id, Term: n.Term})
		}
	}
	return all
}

// expectedMessages returns unsentMessages, and the messages of the next Ready that matter to an outlook. A view has at most
// their types and receivers, so their fields follow from the state of the node.
func (o *outlook) expectedMessages(n *view.Node) []*view.Message {
	all := slices.Clip(unsentMessages(n))
	if o.Timing.Linger == 0 && appliesOwnRemovalNext(n) {
		return all // it stops before it takes another Ready
	}
	// Put MsgTimeoutNow before the MsgApps. raft sends it only when the transferee has the whole log, so a MsgApp with
	// further entries was created after it.
	all = append(all, collectedRequests(n)...)
	switch {
	case !hasReadyAhead(n):
	case n.Role == view.Leader:
		all = append(all, collectedAppends(n)...)
	case n.Role == view.Follower && n.Lead != 0 && lastTakenEntry(n) < n.Log.Last():
		all = append(all, acknowledgement(n, n.Log.Last()))
	}
	return all
}

// collectedAppends returns the MsgApps with the unsaved entries of a leader. In the state replicate, raft has collected
// each entry before Next.
func collectedAppends(l *view.Node) (all []*view.Message) {
	saved := lastTakenEntry(l)
	if saved < l.Log.Compacted {
		return nil
	}
	for from := saved; from < l.Log.Last(); {
		upTo := lastOfAppend(l.Log, from)
		for _, p := range l.Progress {
			if last := min(p.Next-1, upTo); p.State == view.StateReplicate && from < last {
				all = append(all, &view.Message{
					Type: raftpb.MsgApp, From: l.ID, To: p.ID, Term: l.Term, Commit: l.Commit,
					Index: from, LogTerm: l.Log.Term(from), Entries: l.Log.Slice(from+1, int(last-from)),
				})
			}
		}
		from = upTo
	}
	return all
}

// lastOfAppend returns the last index of the MsgApp with the entries after an index. raft sends a MsgApp for each
// proposal. The outlook joins them, except for two changes of the configuration: the first one changes the quorum that
// must acknowledge the second.
func lastOfAppend(log *view.Log, after uint64) uint64 {
	if first := log.NextConfChange(after + 1); first != 0 && log.NextConfChange(first+1) != 0 {
		return first
	}
	return log.Last()
}

// collectedRequests returns the MsgProps, MsgPreVotes and MsgTimeoutNows of a waiting Ready. A MsgProp gets an empty entry,
// because its content is not known.
func collectedRequests(n *view.Node) (all []*view.Message) {
	if n.Waiting == nil {
		return nil
	}
	for _, c := range n.Waiting.Messages {
		switch c.Type {
		case raftpb.MsgProp:
			all = append(all, &view.Message{Type: c.Type, From: n.ID, To: c.To, Entries: make([]raftpb.Entry, 1)})
		case raftpb.MsgPreVote:
			request := requestOf(n, view.Timing{PreVote: true})
			request.To = c.To
			all = append(all, request)
		case raftpb.MsgTimeoutNow:
			all = append(all, &view.Message{Type: c.Type, From: n.ID, To: c.To, Term: n.Term})
		}
	}
	return all
}

// hasReadyAhead reports whether raft can have collected messages that the node has not taken yet.
func hasReadyAhead(n *view.Node) bool { return n.ReadyWaiting || n.Ready != nil }

// isAboutToSend reports whether a leader may have an unsent message for a member. It is always true while the leader
// processes a Ready, because a view does not show the messages of the next one then.
func isAboutToSend(l *view.Node, id view.NodeID) bool {
	if l.Ready != nil || l.Waiting == nil {
		return hasReadyAhead(l)
	}
	return slices.ContainsFunc(l.Waiting.Messages, func(c view.MessageCount) bool { return c.To == id })
}

// acknowledgement returns the MsgAppResp with which a follower accepts the entries up to an index.
func acknowledgement(n *view.Node, index uint64) *view.Message {
	return &view.Message{Type: raftpb.MsgAppResp, From: n.ID, To: n.Lead, Term: n.Term, Index: index}
}

// hasUntakenTerm reports whether a node's term is only in a Ready that it has not taken yet.
func hasUntakenTerm(n *view.Node) bool {
	if !hasReadyAhead(n) {
		return false
	}
	hasTerm := func(rd *view.Ready) bool { return rd != nil && rd.Hard.Term == n.Term }
	return n.Disk.Term < n.Term && !hasTerm(n.Ready) && !slices.ContainsFunc(unreported(n, view.AppendLane), hasTerm)
}
