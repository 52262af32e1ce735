package trace

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// IsGone reports whether no log, file or message has the uncommitted put r. entries are those that leaders have appended
// for it. A view does not show raft's messages before their Ready. So each node that has received the put must have taken a
// Ready since, or have gone down.
func IsGone(v *view.View, r *view.Request, entries []raftpb.Entry) bool {
	if len(entries) == 0 && mayBeHeld(v, r) {
		return false
	}
	return isGone(v, func(e *raftpb.Entry) bool { return contains(e, r) }, entries)
}

// isGone is IsGone for any proposal. isIn reports whether an entry has it.
func isGone(v *view.View, isIn func(*raftpb.Entry) bool, entries []raftpb.Entry) bool {
	remains := func(e raftpb.Entry) bool {
		return (&Entry{Term: e.Term, Index: e.Index, data: e.Data}).whereabouts(v) != nil
	}
	forwards := func(m *view.Message) bool {
		return m.Type == raftpb.MsgProp && slices.ContainsFunc(m.Entries, func(e raftpb.Entry) bool { return isIn(&e) })
	}
	showsAll := !v.HasRemote() && !nodefacts.HasDropped(v)
	return showsAll && !slices.ContainsFunc(entries, remains) && findMessage(v, forwards) == nil
}

// whereabouts says where an uncommitted entry is, nil for nowhere.
func (e *Entry) whereabouts(v *view.View) *say.Text {
	isUnknown := func(n *view.Node) bool { return n.Unobserved() || nodefacts.IsEndedProcess(n) }
	holds := func(n *view.Node) bool { return e.inLogOf(n) && !nodefacts.IsEndedProcess(n) }
	if holders := v.Where(holds); len(holders) > 0 {
		return say.New("%v is not committed, but it is in the log of %s", e, say.Join(holders, ", "))
	}
	if m := findMessage(v, func(m *view.Message) bool { return m.Type == raftpb.MsgApp && e.isOneOf(m.Entries) }); m != nil {
		return say.New("%v is in no log, but the message #%d %v->%v MsgApp still has it", e, m.ID, m.From, m.To)
	}
	if removing := v.Where(e.isBeingRemoved); len(removing) > 0 {
		return say.New("%v is in no log; %v has removed it, but has not saved this yet", e, removing[0])
	}
	if unknown := v.Where(isUnknown); len(unknown) > 0 {
		return say.New("%v is in no known log; the log of %s is not known", e, say.Join(unknown, ", "))
	}
	return nil
}

// findMessage returns a matching message that is in flight, or that a node is about to send. It returns nil for none.
func findMessage(v *view.View, matches func(*view.Message) bool) *view.Message {
	for _, f := range v.Messages {
		if matches(f.Message) {
			return f.Message
		}
	}
	for _, n := range v.Nodes {
		programMaySend := n.Kind == view.SteppedProgram && n.Ready != nil
		if !programMaySend && !slices.Contains(n.StagesLeft(), view.Send) {
			continue
		}
		if i := slices.IndexFunc(n.Ready.Messages, matches); i >= 0 {
			return n.Ready.Messages[i]
		}
	}
	return nil
}

// isBeingRemoved reports whether the entry can come back from a node whose log does not have it any more: from its WAL
// after a crash, from a Ready, or in a message of its next Ready.
func (e *Entry) isBeingRemoved(n *view.Node) bool {
	if !n.Up {
		return false
	}
	inReady := func(rd *view.Ready) bool { return rd != nil && e.isOneOf(rd.Entries) }
	inWAL := func(r *view.Remains) bool { return e.Index > r.Snapshot && r.Has(e.Term, e.Index) }
	hasTwin := n.Log.Term(e.Index) == e.Term
	isSaved := !hasTwin && (inWAL(n.Remains(false)) || inWAL(n.Remains(true)))
	return isSaved || e.untakenBy == n.ID || inReady(n.Ready) || n.QueuedFor(view.SaveWAL, inReady) != nil
}
