package contract

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// After Advance, raft assumes that the ConfChanges of the Ready are applied. Its documentation allows Advance before that.
// So the order is a breach only if raft acts on the old configuration meanwhile. A recording does not show when raft acts.

// appliedChange removes a ConfChange from those that wait.
func (m *member) appliedChange(e *view.Event) {
	i := max(slices.IndexFunc(m.changes, func(c change) bool { return m.recorded() && e.Entry() == c.entry }), 0)
	m.changes = slices.Delete(m.changes, i, min(i+1, len(m.changes)))
	if m.atAdvance != nil && m.atAdvance.Role == view.Leader && len(m.changes) == 0 {
		m.checkAutoLeave(e.Entry())
	}
}

// checkAutoLeave checks a leader that has applied the last ConfChange of its Ready after Advance. In Advance, raft proposes
// the end of a joint configuration with AutoLeave, once the applied index has reached PendingConfIndex.
func (m *member) checkAutoLeave(last *raftpb.Entry) {
	then, committed := m.atAdvance, m.rd.CommittedEntries
	wasDue := then.PendingConfIndex <= committed[len(committed)-1].Index
	pending := then.Log.Entry(then.PendingConfIndex)
	hasProposed := !wasDue && pending != nil && pending.Type == raftpb.EntryConfChangeV2 && len(pending.Data) == 0
	switch isAutoLeave := m.now.Config.AutoLeave; {
	case isAutoLeave && !then.Config.AutoLeave && wasDue:
		m.breach(rule.ApplyBeforeAdvance, say.New("it called Advance before it applied %s, so raft did not propose to leave the joint configuration", view.SayEntry(last)))
	case !isAutoLeave && then.Config.AutoLeave && hasProposed:
		m.breach(rule.ApplyBeforeAdvance, say.New("it called Advance before it applied %s, so raft proposed to leave the joint configuration a second time", view.SayEntry(last)))
	}
}

// checkElectedConfig checks a node that has become the leader. raft does not campaign while it knows of a committed
// ConfChange that is not applied (hup in raft.go).
func (m *member) checkElectedConfig() {
	if m.atAdvance != nil && len(m.changes) > 0 {
		m.breach(rule.ApplyBeforeAdvance, say.New("it called Advance before it applied %s, and was elected with the old configuration", view.SayEntry(m.changes[0].entry)))
	}
}

// committed checks a new commit index. A leader accepts the next ConfChange when it believes that the last one is applied.
// If it commits that one too, its quorum is two changes old.
func (m *member) committed(index uint64) {
	if m.atAdvance == nil || len(m.changes) == 0 || m.now.Role != view.Leader {
		return
	}
	if next := m.now.PendingConfIndex; next > m.atAdvance.Log.Last() && next <= index {
		m.breach(rule.ApplyBeforeAdvance, say.New("it called Advance before it applied %s, and committed the next change with the old configuration", view.SayEntry(m.changes[0].entry)))
	}
}
