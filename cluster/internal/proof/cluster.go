package proof

import (
	"reflect"
	"slices"
	"sort"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file reads from a lab where entries can come from before the next election.

// futureOf returns the logs that the nodes can hold before the next election, and their sources. It returns nil if the
// model does not cover the cluster.
func futureOf(v *view.View) (*Future, []source) {
	members := slices.DeleteFunc(slices.Clone(v.Nodes), func(n *view.Node) bool { return n.Removed && n.Down() })
	if len(members) == 0 || slices.ContainsFunc(members, hasHiddenState) || hasOpenChange(v, members) {
		return nil, nil
	}
	f := &Future{tree: tree{}, config: commonConfig(members)}
	if f.config == nil || len(f.config.Voters) == 0 { // a node without files writes the first entries again when it starts
		return nil, nil
	}
	for _, n := range members {
		f.nodes = append(f.nodes, f.newNode(v, n))
	}
	var sources []source
	for i, n := range members {
		sources = append(sources, f.unsaved(f.nodes[i], n)...)
		if n.Up && n.Role == view.Leader {
			sources = append(sources, f.ledBy(n)...)
		}
	}
	for _, m := range messagesOf(v) {
		sources = append(sources, f.carriedBy(m)...)
	}
	f.receiveAll(sources)
	return f, sources
}

// hasHiddenState reports whether the view does not show all that a node can save or send.
func hasHiddenState(n *view.Node) bool {
	if n.Unknown != 0 || n.Disk == nil || n.Disk.Killed == nil || n.Failure != nil {
		return true
	}
	hasOtherLogOnDisk := n.Overwritten > 0 || n.Remains(true).Snapshot < n.Log.Compacted
	carriesEntries := func(c view.MessageCount) bool { return c.Type == raftpb.MsgApp || c.Type == raftpb.MsgSnap }
	hasOldAppends := n.Role != view.Leader && n.Waiting != nil && slices.ContainsFunc(n.Waiting.Messages, carriesEntries)
	return hasOtherLogOnDisk || hasOldAppends
}

// commonConfig returns the members with which each node campaigns, also after a crash. It returns nil if they can differ.
// After a restart, a node applies the committed changes again, and raft does not campaign until then.
func commonConfig(members []*view.Node) *view.Config {
	hasAppliedAll := func(n *view.Node) bool { return n.Log.NextConfChange(n.Applied+1) == 0 }
	i := slices.IndexFunc(members, hasAppliedAll)
	if i < 0 {
		return nil
	}
	for _, n := range members {
		differs := hasAppliedAll(n) && !reflect.DeepEqual(n.Config, members[i].Config)
		mayLackChange := !hasAppliedAll(n) && n.Remains(true).Commit < members[i].Log.Compacted
		if differs || mayLackChange {
			return nil
		}
	}
	return members[i].Config
}

// hasOpenChange reports whether a change of the members exists that is not committed on the disk of each node.
func hasOpenChange(v *view.View, members []*view.Node) bool {
	committed := slices.Min(say.Each(members, func(n *view.Node) uint64 { return n.Remains(true).Commit }))
	isOpen := func(e raftpb.Entry) bool { return e.Type != raftpb.EntryNormal && e.Index > committed }
	holdsOne := func(n *view.Node) bool {
		return n.Log.NextConfChange(committed+1) != 0 || n.Ready != nil && slices.ContainsFunc(n.Ready.Entries, isOpen)
	}
	carriesOne := func(m *view.Message) bool { return slices.ContainsFunc(m.LogEntries(), isOpen) }
	return slices.ContainsFunc(members, holdsOne) || slices.ContainsFunc(messagesOf(v), carriesOne)
}

// messagesOf returns the messages in flight, and those in the nodes' Readies.
func messagesOf(v *view.View) (all []*view.Message) {
	for _, m := range v.Messages {
		all = append(all, m.Message)
	}
	for _, n := range v.Nodes {
		if n.Ready != nil {
			all = append(all, n.Ready.Messages...)
		}
	}
	return all
}

// newNode returns a node with the log that a power loss would leave. That log is a prefix of the one in memory.
func (f *Future) newNode(v *view.View, n *view.Node) *node {
	kept := n.Remains(true)
	m := &node{id: n.ID, log: f.addLog(n.Log), savedTerm: kept.Term, snapshot: kept.Snapshot, firstTerm: kept.Term + 1}
	m.logs = map[uint64]span{n.Log.Term(kept.Last): {kept.Last, kept.Last}}
	if n.Up && n.Role == view.Candidate {
		m.firstTerm = min(m.firstTerm, n.Term)
		m.votes = v.Where(func(voter *view.Node) bool { return voter.Term > n.Term || voter.Term == n.Term && voter.Vote == n.ID })
	}
	return m
}

// addLog adds a log to the tree, and returns its end. It reads a few entries of each term.
func (f *Future) addLog(l *view.Log) raftlog.Position {
	end := raftlog.At(l.CompactedTerm, l.Compacted)
	f.tree.add(end)
	for end.Index < l.Last() {
		first := f.tree.link(end, l.Term(end.Index+1))
		more := sort.Search(int(l.Last()-first.Index), func(i int) bool { return l.Term(first.Index+1+uint64(i)) != first.Term })
		end = raftlog.At(first.Term, first.Index+uint64(more))
	}
	return end
}

// addEntries adds entries that follow a position to the tree, and returns the last one.
func (f *Future) addEntries(end raftlog.Position, entries []raftpb.Entry) raftlog.Position {
	for i := range entries {
		end = f.tree.link(end, entries[i].Term)
	}
	return end
}

// unsaved returns what a node can still write to its WAL: its log, and the entries of its Ready. raft can have replaced those
// since.
func (f *Future) unsaved(m *node, n *view.Node) []source {
	sources := []source{{m, m.log}}
	if n.Ready != nil && len(n.Ready.Entries) > 0 && slices.Contains(n.StagesLeft(), view.SaveWAL) {
		before := n.Ready.Entries[0].Index - 1 // it is on disk, so the log still has it
		sources = append(sources, source{m, f.addEntries(raftlog.At(n.Log.Term(before), before), n.Ready.Entries)})
	}
	return sources
}

// ledBy returns a leader's log with its future entries, for each node that can accept its term.
func (f *Future) ledBy(leader *view.Node) (sources []source) {
	for _, to := range f.nodes {
		if leader.Term >= to.savedTerm {
			sources = append(sources, source{to, raftlog.At(leader.Term, endless)})
		}
	}
	return sources
}

// carriedBy returns the log that a message brings, if it has one and its receiver can accept its term.
func (f *Future) carriedBy(m *view.Message) []source {
	switch to := f.node(m.To); {
	case to == nil || m.Term < to.savedTerm:
	case m.Type == raftpb.MsgApp && len(m.Entries) > 0:
		return []source{{to, f.addEntries(raftlog.At(m.LogTerm, m.Index), m.Entries)}}
	case m.Type == raftpb.MsgSnap:
		end := raftlog.At(m.Snapshot.Term, m.Snapshot.Index)
		f.tree.add(end)
		return []source{{to, end}}
	}
	return nil
}
