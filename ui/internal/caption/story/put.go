package story

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/grid"
	"raftviz/ui/internal/summary"
)

// lastPut returns the last put, nil if there is none.
func (t *teller) lastPut() *summary.Operation {
	for i, o := range slices.Backward(t.past.OperationsUpTo(t.at)) {
		if o.Kind == view.PutRequest {
			return &t.past.Operations[i]
		}
	}
	return nil
}

// maxWritten is the number of columns for a put in a sentence. A client can write megabytes.
const maxWritten = 40

// written returns what a put writes: "x=1".
func written(o *summary.Operation) string {
	r := o.Brief()
	return grid.Clip(r.Key+"="+r.Value, maxWritten)
}

// index returns the index of a put in a node's log, 0 if the node does not have it.
func (t *teller) index(n *view.Node, o *summary.Operation) uint64 {
	if n.Unknown.Has(view.FactLog) {
		return 0
	}
	if o.Committed > 0 && o.Committed <= t.at && o.Index <= n.Log.Last() && t.IsCommitted(n, o.Index) {
		return o.Index // the log may have compacted it
	}
	older := t.step(o.Asked - 1).Committed.Index
	for i := max(older+1, n.Log.First()); i <= n.Log.Last(); i++ {
		if p, err := kv.Peek(n.Log.Entry(i).Data, 0); err == nil && p.ID == o.ID {
			return i
		}
	}
	return 0
}

// put tells about the last put until each node that the leader reaches has applied it.
func (t *teller) put() Line {
	o := t.lastPut()
	if o == nil {
		return Line{}
	}
	index := t.index(t.lead, o)
	if index == 0 {
		return t.awayFromLeader(o)
	}
	l := Line{began: o.Asked}
	if o.FateAt(t.at) != summary.Pending {
		l.began = o.End
	}
	if t.committed(index) {
		l.committed = index
	}
	applied := func(n *view.Node) bool { return n.Up && n.Applied >= index }
	switch {
	case !t.committed(index):
		l.Text = t.replication(o, index)
	case !seesApplying(t.lead):
		l.Text, l.Ended = say.New("%s is committed.", written(o)), t.everywhere(applied)
	case t.all(applied):
		l.Text, l.Ended = say.New("%s is committed, and all nodes have applied it.", written(o)), true
	case t.everywhere(applied):
		l.Text, l.Ended = say.New("%s is committed, and all nodes that %v reaches have applied it.", written(o), t.lead.ID), true
	default:
		l.Text = t.application(o, index)
	}
	return l
}

// awayFromLeader tells about a put that the leader does not have.
func (t *teller) awayFromLeader(o *summary.Operation) Line {
	if o.FateIn(t.View) != summary.Pending {
		return Line{}
	}
	if n := t.first(func(n *view.Node) bool { return t.index(n, o) > 0 }); n != nil {
		return ended(o.Asked, say.New("%s is in the log of %v, but the leader %v does not have it.", written(o), n.ID, t.lead.ID))
	}
	return ongoing(o.Asked, say.New("%s waits at %v until the leader has it.", written(o), o.Node))
}

// replication says how far the put at an index of the leader's log has come, which is not committed.
func (t *teller) replication(o *summary.Operation, index uint64) *say.Text {
	what, lead := written(o), t.lead
	holds := func(n *view.Node) bool { return n != lead && t.follows(n) && t.has(n, index) }
	if text := t.answers(what, index); text != nil && t.first(holds) != nil {
		return text
	}
	switch {
	case lead.Commit >= index && lead.Saved() < index:
		return say.New("raft counts %s as committed, but %v has not saved it yet.", what, lead.ID)
	case !t.hasFollower() || t.first(holds) != nil:
		return say.New("%s is in the log of %v, and is not committed yet.", what, lead.ID)
	case lead.Saved() >= index:
		return say.New("%v has saved %s. The others still wait for it.", lead.ID, what)
	}
	return say.New("%s waits at %v to be saved and committed.", what, lead.ID)
}

// answers tells about the followers that have the put at an index, nil if there is nothing to tell. It names all that are
// at the told stage: the answer is due, the entry is not saved, the answer is in flight, or it has arrived.
func (t *teller) answers(what string, index uint64) *say.Text {
	followers := func(holds func(*view.Node) bool) []view.NodeID {
		return t.Where(func(n *view.Node) bool { return n != t.lead && t.follows(n) && t.has(n, index) && holds(n) })
	}
	isInFlight := func(n *view.Node) bool {
		return slices.ContainsFunc(t.Messages, func(f view.InFlight) bool { return t.acknowledges(n, index)(f.Message) })
	}
	isAwaited := func(n *view.Node) bool { return n.Saved() >= index && !t.acknowledged(n, index) }
	due := followers(func(n *view.Node) bool { return isAwaited(n) && !isInFlight(n) && t.hasAnswer(n, index) })
	unsaved := followers(func(n *view.Node) bool { return n.Saved() < index })
	sent := followers(func(n *view.Node) bool { return isAwaited(n) && isInFlight(n) })
	arrived := t.Where(func(n *view.Node) bool { return n != t.lead && t.acknowledged(n, index) })
	switch {
	case len(due) == 1:
		return say.New("%v has saved %s, so it may answer the leader.", due[0], what)
	case len(due) > 1:
		return say.New("%s have saved %s, so they may answer the leader.", list(due), what)
	case len(unsaved) == 1:
		return say.New("%v has received %s. It must save it before it answers.", unsaved[0], what)
	case len(unsaved) > 1:
		return say.New("%s have received %s. They must save it before they answer.", list(unsaved), what)
	case len(sent) > 1:
		return say.New("%s is not committed yet: the answers of %s are on their way to the leader.", what, list(sent))
	case sent != nil:
		return say.New("%s is not committed yet: the answer of %s is on its way to the leader.", what, list(sent))
	case arrived != nil && t.lead.Commit < index:
		return say.New("%s is not committed yet: the leader has an answer only from %s.", what, list(arrived))
	}
	return nil
}

// acknowledges returns a function that reports whether a message is a follower's acknowledgement of an index.
func (t *teller) acknowledges(n *view.Node, index uint64) func(*view.Message) bool {
	return func(m *view.Message) bool {
		acceptsEntry := m.Type == raftpb.MsgAppResp && !m.Reject && m.Index >= index
		return acceptsEntry && m.From == n.ID && m.Term == t.lead.Term
	}
}

// hasAnswer reports whether a follower has an acknowledgement of an index in a Ready, and has not sent it.
func (t *teller) hasAnswer(n *view.Node, index uint64) bool {
	acknowledges := t.acknowledges(n, index)
	isQueued := n.QueuedFor(view.SendResponses, func(rd *view.Ready) bool { return slices.ContainsFunc(rd.PeerResponses(), acknowledges) }) != nil
	return isQueued || slices.Contains(n.StagesLeft(), view.Send) && slices.ContainsFunc(n.Ready.Messages, acknowledges)
}

// application says how far the committed put at an index has come, which some nodes have not applied.
func (t *teller) application(o *summary.Operation, index uint64) *say.Text {
	what, lead := written(o), t.lead
	usual := t.foreseeable && t.savedByMajority(index)
	has204 := o.NoWait || t.past.HasLate204(o.Request, t.at)
	switch {
	case lead.Applied >= index:
		return t.appliedByLeader(what, index, usual)
	case usual && lead.Threads != nil && lead.Saved() < index:
		return say.New("%s is committed: a majority has saved it, although %v has not. The leader applies it after its own save.", what, lead.ID)
	case lead.StalledIn(view.ApplyLane) > 0:
		return say.New("%s is committed, but it waits: %s.", what, lead.SayStall(view.ApplyLane))
	case lead.Commit < index || !usual:
		return say.New("%s is committed, but %v has not applied it yet.", what, lead.ID)
	case !t.live && !has204 && o.Node == lead.ID && o.FateAt(t.at) == summary.Pending:
		return say.New("A majority has saved %s, so it is committed. %v must apply it, and answer the client.", what, lead.ID)
	}
	return say.New("A majority has saved %s, so it is committed. %v must apply it.", what, lead.ID)
}

// oldPutOnMajority returns the last put if a majority has its entry, but it is not committed because it comes from an
// older term: section 5.4.2 of the Raft paper. It returns nil otherwise.
func (t *teller) oldPutOnMajority() *summary.Operation {
	o := t.lastPut()
	if o == nil {
		return nil
	}
	index := t.index(t.lead, o)
	if index == 0 || t.IsCommitted(t.lead, index) || t.lead.Log.Term(index) == t.lead.Term {
		return nil
	}
	if !t.lead.Config.Majority(func(id view.NodeID) bool { return t.has(t.Node(id), index) }) {
		return nil
	}
	return o
}

// appliedByLeader is application after the leader has applied the entry.
func (t *teller) appliedByLeader(what string, index uint64, usual bool) *say.Text {
	isElsewhere := func(n *view.Node) bool { return n != t.lead && n.Up && (n.Applied >= index || !t.has(n, index)) }
	switch {
	case !usual:
		return say.New("%s is committed, and %v has applied it.", what, t.lead.ID)
	case t.first(isElsewhere) != nil:
		return say.New("%s is committed: a majority has saved it. %v has applied it.", what, t.lead.ID)
	}
	return say.New("%s is committed: a majority has saved it. %v has applied it. The others apply it when they learn that it is committed.", what, t.lead.ID)
}
