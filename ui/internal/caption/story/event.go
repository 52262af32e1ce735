package story

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/notate"
)

// Event returns a short sentence for an event whose own sentence has raft's notation, or leaves out what a newcomer
// watches. It returns nil for other events. before and after are the cluster around the event's step.
func Event(before, after *view.View, e *view.Event) *say.Text {
	m := e.Message()
	was := before.Node(e.Node)
	switch {
	case e.Kind == view.Delivered && m != nil:
		return delivery(m)
	case e.Kind == view.Dropped && m != nil:
		return say.New("the network lost %s from %v to %v", content(m), m.From, m.To)
	case e.Kind == view.Duplicated && m != nil:
		return say.New("the network duplicated %s from %v to %v", content(m), m.From, m.To)
	case was == nil:
		return nil
	case e.Kind == view.Overwrote:
		return overwrite(was, e.Index)
	case e.Kind == view.TermChanged && was.Role == view.Candidate && after.Node(e.Node).Role == view.Candidate:
		return say.New("%v campaigns again, at term %d", e.Node, e.Term)
	case e.CountsOwnVote() && was.Role == view.Candidate && after.Node(e.Node).Role != view.PreCandidate:
		return say.New("%v counted its own MsgVoteResp", e.Node)
	}
	return nil
}

func delivery(m *view.Message) *say.Text {
	switch {
	case m.Type == raftpb.MsgVoteResp && m.Reject:
		return say.New("%v hears that %v refuses its vote", m.To, m.From)
	case m.Type == raftpb.MsgPreVoteResp && m.Reject:
		return say.New("%v hears that %v refuses its pre-vote", m.To, m.From)
	case m.Type == raftpb.MsgAppResp && m.Reject:
		return say.New("%v hears that the log of %v did not match at index %d", m.To, m.From, m.Index)
	case m.Type == raftpb.MsgAppResp && m.Index > 0:
		return say.New("%v hears that %v acknowledges index %d", m.To, m.From, m.Index)
	}
	return say.New("%v received %s from %v", m.To, content(m), m.From)
}

// content names a message, and the entries of a MsgApp.
func content(m *view.Message) *say.Text {
	switch n := len(m.Entries); {
	case m.Type != raftpb.MsgApp || n == 0:
		return say.New("a %v message", m.Type)
	case n == 1:
		return say.New("a MsgApp with %s", entry(&m.Entries[0]))
	default:
		return say.New("a MsgApp with the entries %s", formatRange(m.Entries))
	}
}

// overwrite names the entries that a node loses from an index on, and the first one with data among them. It returns nil if
// none has data.
func overwrite(was *view.Node, from uint64) *say.Text {
	last := was.Log.Last()
	for i := from; i <= last; i++ {
		lost := was.Log.Entry(i)
		switch {
		case lost == nil || len(lost.Data) == 0:
		case from == last:
			return say.New("%v overwrote its log from index %d on, and lost %s", was.ID, from, entry(lost))
		default:
			all := notate.Position(was.Log.Term(from), from) + "…" + notate.Position(was.Log.Term(last), last)
			return say.New("%v overwrote %s in its log, among them %s", was.ID, all, entry(lost))
		}
	}
	return nil
}
