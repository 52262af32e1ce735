package story

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file tells about a crash: the node that is down, then what is safe, and then what is lost.

// crash tells about the last crash, if the others go on.
func (t *teller) crash() Line {
	e, began := t.last(moment.Crashed, view.Crashed, view.Stopped)
	if e == nil || t.Node(e.Node).Up || t.Node(e.Node).Starting() {
		return Line{}
	}
	if down := t.Where(func(n *view.Node) bool { return n.Down() && (n.ID == e.Node || t.lead.Config.Has(n.ID)) }); len(down) > 1 {
		return ended(began, say.New("%s are down. The others are a majority, and %v still leads.", list(down), t.lead.ID))
	}
	if n := t.step(began - 1).View.Node(e.Node); e.Kind == view.Crashed && n != nil && n.CrashAt != view.NoStage && n.CrashAt == n.Stage {
		if saved := t.unanswered(n); saved != nil {
			return ended(began, say.New("%v had saved %s, but has crashed before it could send its answer. The others are a majority, and %v still leads.",
				e.Node, entry(saved), t.lead.ID))
		}
		return ended(began, say.New("%v has crashed before its stage %v. The others are a majority, and %v still leads.", e.Node, n.Stage, t.lead.ID))
	}
	return ended(began, say.New("%v is down. The others are a majority, and %v still leads.", e.Node, t.lead.ID))
}

// withCrash makes the line of a crash's step begin with that crash. It adds the node's disk to each line about the crash.
func (t *teller) withCrash(l Line) Line {
	e, crashed := t.last(moment.Crashed, view.Crashed, view.Stopped)
	if e == nil || !t.Node(e.Node).Down() || t.Node(e.Node).Removed {
		return l
	}
	if isTold := t.lead != nil && l.Text != nil && l.began == crashed; crashed == t.at && !isTold {
		l = Line{Text: t.crashWithoutLeader(e.Node), Ended: l.Ended, began: crashed}
	}
	if l.Text == nil || l.began != crashed {
		return l
	}
	if disk := t.remains(t.step(crashed-1).View.Node(e.Node), t.Node(e.Node)); disk != nil {
		l.Text = say.New("%s %s", l.Text, disk)
	}
	return l
}

// crashWithoutLeader tells about a crash after which no leader is free to commit entries.
func (t *teller) crashWithoutLeader(id view.NodeID) *say.Text {
	switch {
	case t.all((*view.Node).Down):
		return say.New("No node is up.")
	case why.StandingOf(t.View).QuorumLost:
		return say.New("%v is down, and no voter reaches a majority.", id)
	case t.all(func(n *view.Node) bool { return !n.Up || n.Lead == id }):
		return say.New("%v is down, and the others wait for its heartbeat.", id)
	}
	return say.New("%v is down.", id)
}

// remains says what the disk of a crashed node has kept, and then what the node has lost. A new commit index alone needs no
// fsync, so it is often lost. It returns nil if the disk is unknown.
func (t *teller) remains(was, n *view.Node) *say.Text {
	if was == nil || n.Unknown.Has(view.FactDisk) || n.Unknown.Has(view.FactLog) {
		return nil
	}
	last, change := was.Log.Last(), was.Log.ConfChangeIn(n.Commit+1, was.Applied)
	savesSnapshot := was.Ready != nil && was.Ready.Snapshot != nil // its log was not the one on its disk
	hasOlderLog := n.Log.Last() > last || n.Log.Last() == last && n.Log.Term(last) != was.Log.Term(last)
	switch files := n.Remains(false); {
	case files.Ignores(was.Log.Compacted):
		return say.New("The snapshot at index %d is still on the disk of %v, but raft will not use it: the saved commit index is lower.", was.Log.Compacted, n.ID)
	case !was.Up, savesSnapshot, hasOlderLog, files.Damaged:
		return nil
	case n.Log.Last() < last:
		return say.New("The disk of %v has its log up to index %d, and the entries after that are lost.", n.ID, n.Log.Last())
	case n.Commit >= was.Commit || was.Commit > t.Committed.Index:
		return say.New("The log of %v is safe on its disk.", n.ID)
	case change != 0:
		return say.New("The log of %v is safe, but it returns to the old members until it learns again that index %d is committed.", n.ID, change)
	}
	return say.New("The log of %v is safe, but it has forgotten that index %d is committed.", n.ID, was.Commit)
}

// unanswered returns the last entry that a follower has on its disk, and was about to acknowledge when it crashed. n is
// the follower before the crash. The result is nil if there is no such entry.
func (t *teller) unanswered(n *view.Node) *raftpb.Entry {
	if n.Stage != view.Send || len(n.Ready.Entries) == 0 {
		return nil
	}
	last := n.Ready.Entries[len(n.Ready.Entries)-1]
	acknowledges := func(m *view.Message) bool { return m.Type == raftpb.MsgAppResp && !m.Reject && m.Index == last.Index }
	if t.Node(n.ID).Saved() < last.Index || !slices.ContainsFunc(n.Ready.Messages, acknowledges) {
		return nil
	}
	return n.Log.Entry(last.Index)
}

// isCrash reports whether a node has gone down in the step.
func (t *teller) isCrash() bool {
	e, crashed := t.last(moment.Crashed, view.Crashed, view.Stopped)
	return e != nil && crashed == t.at
}
