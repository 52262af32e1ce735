package story

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Taken tells about the snapshot that a node has taken in a step. It returns nil if none has.
func Taken(s *view.Step) *say.Text {
	i := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind == view.TriggeredSnapshot })
	if i < 0 {
		return nil
	}
	e := &s.Events[i]
	n := s.View.Node(e.Node)
	if n.Kind == view.SteppedProgram && !n.Up { // it can have died before it saved the snapshot, or compacted its log
		return nil
	}
	if n.Log.Compacted >= e.Index {
		return say.New("%v has taken a snapshot at index %d. Its log has no entries up to there any more.", n.ID, e.Index)
	}
	if isInReady := n.Threads == nil && n.Ready != nil; isInReady && n.Kind == view.OwnNode && n.Log.Compacted == n.RaftApplied() {
		return say.New("%v has taken a snapshot at index %d. Its log keeps %s up to there, because raft can read them until Advance.",
			n.ID, e.Index, view.Entries(int(e.Index-n.Log.Compacted)))
	}
	return say.New("%v has taken a snapshot at index %d. Its log keeps %s up to there. A follower gets the snapshot only if it needs older ones.",
		n.ID, e.Index, view.Entries(int(e.Index-n.Log.Compacted)))
}

// snapshot tells how a snapshot gets to a follower, or why it gets entries instead. It returns nil if neither
// happens, or if the step is something that the user has done.
func (t *teller) snapshot() *say.Text {
	s := t.step(t.at)
	if !slices.Contains([]view.Kind{view.KindTake, view.KindStage, view.KindDeliver, view.KindTick, view.KindResponses}, s.Kind) {
		return nil
	}
	for _, n := range append([]*view.Node{t.Node(s.Node)}, t.Nodes...) { // the node that acts is first
		if text := installs(n); text != nil {
			return text
		}
	}
	if t.lead == nil {
		return nil
	}
	for _, m := range t.Messages {
		switch to := t.Node(m.To); {
		case m.From != t.lead.ID || to == nil || !t.reached(to):
		case m.Snapshot != nil && replacesSaved(t.lead, to, m.Snapshot):
			return say.New("%v has compacted up to index %d, so it sends %v a new snapshot at index %d. raftexample would send the saved one at %d.",
				m.From, t.lead.Log.Compacted, m.To, m.Snapshot.Index, t.lead.Disk.Snapshot)
		case m.Snapshot != nil:
			return say.New("%v sends %v its snapshot at index %d in a MsgSnap, in place of the entries up to there.", m.From, m.To, m.Snapshot.Index)
		case m.Type == raftpb.MsgApp && len(m.Entries) > 0 && m.Index == to.Log.Last() && keptFor(t.lead, to):
			return say.New("%v gets entries, not the snapshot: %v has kept %s up to its snapshot, and no older one is missing.", m.To, m.From, kept(t.lead))
		}
	}
	for _, n := range t.Nodes {
		if text := t.needsSnapshot(n); text != nil {
			return text
		}
	}
	return nil
}

// needsSnapshot tells about a follower whose next entry the leader has compacted. It returns nil for other nodes.
func (t *teller) needsSnapshot(n *view.Node) *say.Text {
	lead := t.lead
	if !t.follows(n) || n.Log.Last() >= lead.Log.Compacted || t.getsNextEntry(n) {
		return nil
	}
	if p := lead.ProgressOf(n.ID); p.State == view.StateSnapshot || p.Next <= lead.Log.Compacted { // the leader has found it out
		return say.New("%v needs index %d, but the log of %v now begins at %d. So only a snapshot lets it catch up.", n.ID, n.Log.Last()+1, lead.ID, lead.Log.First())
	}
	return say.New("%v needs index %d, but the log of %v now begins at %d. When the leader finds this out, it sends its snapshot.",
		n.ID, n.Log.Last()+1, lead.ID, lead.Log.First())
}

// getsNextEntry reports whether a message is in flight that has the entry after the end of a node's log.
func (t *teller) getsNextEntry(n *view.Node) bool {
	return slices.ContainsFunc(t.Messages, func(m view.InFlight) bool {
		return m.Type == raftpb.MsgApp && m.To == n.ID && m.Index <= n.Log.Last() && n.Log.Last() < m.Index+uint64(len(m.Entries))
	})
}

// installs tells how far a node has come with a snapshot that it has received, nil if it has none.
func installs(n *view.Node) *say.Text {
	if n == nil || !n.Up || n.StalledTicks > 0 {
		return nil
	}
	index := n.Log.Compacted
	rd := n.Ready
	if n.Threads != nil {
		rd, _ = n.Work(view.AppendLane)
	}
	if rd != nil && rd.Snapshot != nil {
		index = rd.Snapshot.Index
	} else if index <= n.Applied || index <= n.Disk.Snapshot { // a node can take a snapshot without applying its entries
		return nil
	}
	switch {
	case !seesApplying(n):
	case n.Applied >= index:
		return say.New("%v has applied the snapshot at index %d: it has replaced the content of its store and of MemoryStorage.", n.ID, index)
	case n.Disk.Snapshot >= index:
		return say.New("%v has saved the snapshot at index %d on its disk. Its store does not have it yet.", n.ID, index)
	}
	return say.New("%v has received the snapshot at index %d. raft hands it over in a Ready, to be saved and applied.", n.ID, index)
}

// keptFor reports whether a follower lacks entries of the leader's snapshot, all of which are still in the leader's log.
func keptFor(lead, n *view.Node) bool {
	last := n.Log.Last()
	return lead.Log.Compacted <= last && last < lead.Disk.Snapshot && n.Log.Term(last) == lead.Log.Term(last)
}

func kept(n *view.Node) *say.Text { return view.Entries(int(n.Disk.Snapshot - n.Log.Compacted)) }

// maxSnapshots limits the snapshots that caughtUpBy reads. With more of them, the catching up is old news.
const maxSnapshots = 50

// caughtUpBy says whether a node that has caught up since a step has needed a snapshot. It returns nil if no snapshot
// had entries that the node lacked.
func (t *teller) caughtUpBy(id view.NodeID, since int) *say.Text {
	if t.past.Count(moment.Snapshotted, since, t.at+1) > maxSnapshots {
		return nil
	}
	for at, ok := t.past.Next(moment.Snapshotted, since); ok && at <= t.at; at, ok = t.past.Next(moment.Snapshotted, at+1) {
		for _, e := range t.step(at).Events {
			if e.Kind == view.AppliedSnapshot && e.Node == id {
				return say.New("%v has caught up with the snapshot at index %d.", id, e.Index)
			}
		}
	}
	then := &t.step(since).View
	if lead, n := then.Node(then.Leader()), then.Node(id); lead != nil && n != nil && keptFor(lead, n) {
		return say.New("%v has caught up without a snapshot: %v had kept %s up to its snapshot, and no older one was missing.", id, lead.ID, kept(lead))
	}
	return nil
}

// replacesSaved reports whether one of raftviz's own leaders has made a new snapshot for a node that lacks compacted entries.
func replacesSaved(lead, to *view.Node, sent *view.Snapshot) bool {
	isOwn := !lead.IsRecorded() && lead.Unknown == 0
	return isOwn && to.Log.Last() < lead.Log.Compacted && 0 < lead.Disk.Snapshot && lead.Disk.Snapshot < sent.Index
}
