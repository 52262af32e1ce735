package availability

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// arrivalIn returns when a message arrives that is in flight, or that its sender has yet to send.
func arrivalIn(v *view.View, m *view.Message) int {
	if i := slices.IndexFunc(v.Messages, func(f view.InFlight) bool { return f.Message == m }); i >= 0 {
		return nodefacts.DueIn(v, v.Messages[i])
	}
	delay, _ := v.Delays(m.From, m.To)
	return nodefacts.SendsIn(v.Node(m.From), m) + delay
}

// expectedMessages returns UnsentMessages, and the messages of the next Ready that matter to an outlook. A view has at most
// their types and receivers, so their fields follow from the state of the node.
func (o *outlook) expectedMessages(n *view.Node) []*view.Message {
	all := slices.Clip(nodefacts.UnsentMessages(n))
	if o.Timing.Linger == 0 && appliesOwnRemovalNext(n) {
		return all // it stops before it takes another Ready
	}
	// Put MsgTimeoutNow before the MsgApps. raft sends it only when the transferee has the whole log, so a MsgApp with
	// further entries was created after it.
	all = append(all, nodefacts.CollectedRequests(n)...)
	switch {
	case !nodefacts.HasReadyAhead(n):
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

// acknowledgement returns the MsgAppResp with which a follower accepts the entries up to an index.
func acknowledgement(n *view.Node, index uint64) *view.Message {
	return &view.Message{Type: raftpb.MsgAppResp, From: n.ID, To: n.Lead, Term: n.Term, Index: index}
}
