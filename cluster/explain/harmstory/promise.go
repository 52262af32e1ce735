package harmstory

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// promise returns what a node has done wrong. It is zero if the run does not show that. b can be nil.
func (r Run) promise(b *view.Breach) deed {
	if b == nil {
		return r.emptyLoop()
	}
	var d deed
	switch b.Obligation {
	case rule.SaveBeforeSend, rule.KeepPromises:
		d = r.claim(b)
	case rule.SaveBeforeApply:
		d = r.earlyApply(b)
	default:
		d = deed{b.Node, b.Step, r.sayBreach(b)}
	}
	if d.text == nil {
		return deed{step: b.Step, text: say.New("%v made a mistake: %s", b.Node, b.Text)}
	}
	return d
}

// emptyLoop returns the first campaign of a node whose loop has no stage. Such a loop breaches nothing, because it never runs.
func (r Run) emptyLoop() (d deed) {
	r.EachEvent(func(s *view.Step, e *view.Event) {
		if d.text == nil && e.Kind == view.Campaigned && isEmpty(s.View.Node(e.Node).Loop) {
			d = deed{e.Node, s.Step, say.New("began an election, but its loop does nothing that raft asks for")}
		}
	})
	return d
}

func isEmpty(loop view.Loop) bool { return len(loop.Stages()) == 0 }

// Mistake returns the mistake of a loop that explains the breach of Cause. It is zero for none.
func (r Run) Mistake(cause *view.Breach) Mistake {
	switch {
	case cause != nil:
		return MistakeOf(r.Steps[cause.Step].View.Node(cause.Node).Loop, cause)
	case r.emptyLoop().text != nil:
		return Mistake{Needed: view.Send}
	}
	return Mistake{}
}

// readyOf returns the Ready of a breach, and the step in which its node has taken it. It returns nil for none.
func (r Run) readyOf(b *view.Breach) (step int, rd *view.Ready) {
	r.EachEvent(func(s *view.Step, e *view.Event) {
		if e.Kind == view.Took && e.Node == b.Node && int(e.Index) == b.Ready && s.Step <= b.Step {
			step, rd = s.Step, e.Ready()
		}
	})
	return step, rd
}

// readyOfClaim returns the Ready whose messages have claimed what the node has later lost. The contract reports only the first
// of several early messages, so that need not be the Ready of the breach.
func (r Run) readyOfClaim(b *view.Breach) (step int, rd *view.Ready) {
	if lost := r.lostEntry(); lost != nil && !holds(r.end().View.Node(b.Node), lost) {
		isLost := func(e raftpb.Entry) bool { return e.Index == lost.Index && e.Term == lost.Term }
		r.EachEvent(func(s *view.Step, e *view.Event) {
			if e.Kind == view.Took && e.Node == b.Node && slices.ContainsFunc(e.Ready().Entries, isLost) {
				step, rd = s.Step, e.Ready()
			}
		})
		if rd != nil {
			return step, rd
		}
	}
	isBroken := func(other *view.Breach) bool { return other.Obligation == rule.KeepPromises && other.Node == b.Node }
	if i := slices.IndexFunc(r.Breaches, isBroken); i >= 0 {
		b = r.Breaches[i]
	}
	return r.readyOf(b)
}

// claim returns the message with which a node has claimed to have saved something. Its text is nil for none.
func (r Run) claim(b *view.Breach) deed {
	took, rd := r.readyOfClaim(b)
	if rd == nil {
		return deed{}
	}
	d := deed{node: b.Node, step: took + max(slices.IndexFunc(r.Steps[took:], has(view.Sent, b.Node)), 0)}
	isFalse, log := b.Obligation == rule.SaveBeforeSend, r.Steps[took].View.Node(b.Node).Log
	for _, m := range rd.Messages {
		switch {
		case m.Reject:
		case m.Type == raftpb.MsgVoteResp && isFalse:
			d.text = say.New("sent %v its vote, although it had not saved it", m.To)
		case m.Type == raftpb.MsgVoteResp:
			d.text = say.New("voted for %v", m.To)
		case m.Type == raftpb.MsgAppResp && rd.Snapshot != nil:
			d.text = sayAcknowledgement(m.To, say.New("that snapshot"), isFalse)
		case m.Type == raftpb.MsgAppResp && log.Entry(m.Index) != nil:
			d.text = sayAcknowledgement(m.To, sayEntry(log.Entry(m.Index)), isFalse)
		}
	}
	return d
}

// has returns a function that reports whether a step has an event of a node.
func has(kind view.EventKind, id view.NodeID) func(*view.Step) bool {
	return func(s *view.Step) bool {
		return slices.ContainsFunc(s.Events, func(e view.Event) bool { return e.Kind == kind && e.Node == id })
	}
}

func sayAcknowledgement(to view.NodeID, what *say.Text, isFalse bool) *say.Text {
	if isFalse {
		return say.New("told %v that it had saved %s, although it had not", to, what)
	}
	return say.New("told %v that it had saved %s", to, what)
}

// earlyApply returns the apply of the lost entry, if no node had saved it then. Otherwise its text is nil.
func (r Run) earlyApply(b *view.Breach) deed {
	lost := r.lostEntry()
	if lost == nil {
		return deed{}
	}
	s := r.Steps[r.violation().Steps[0]]
	mayHaveSaved := func(n *view.Node) bool { return n.Kind == view.SteppedProgram || n.Saved() >= lost.Index }
	if s.Node != b.Node || slices.ContainsFunc(s.Nodes, mayHaveSaved) {
		return deed{}
	}
	return deed{b.Node, s.Step, say.New("applied %s before any node had saved it", sayEntry(lost))}
}

// sayBreach says a breach in plain words, nil if it has no plainer ones than its own.
func (r Run) sayBreach(b *view.Breach) *say.Text {
	took, rd := r.readyOf(b)
	omits := func(kind view.EventKind) bool { return !slices.ContainsFunc(r.Steps[took:b.Step+1], has(kind, b.Node)) }
	isNoRequestForVote := func(m *view.Message) bool { return m.Type != raftpb.MsgVote }
	switch o := b.Obligation; {
	case rd == nil:
	case o == rule.ApplyInOrder && len(rd.CommittedEntries) > 0 && !rd.Foreign && omits(view.Published):
		return say.New("got a committed entry from raft, but did not apply it to its store")
	case o == rule.AdvanceEach && omits(view.Advanced):
		return say.New("did not tell raft that it had finished a Ready")
	case o == rule.SendAll && !slices.ContainsFunc(rd.Messages, isNoRequestForVote):
		return say.New("began an election, but did not send a request for a vote")
	case o == rule.SnapshotApplied && omits(view.AppendedStorage) && len(rd.Entries) > 0:
		return say.New("began a snapshot before it had appended the entries of its Ready")
	case rd.Snapshot != nil:
		return sayBreachWithSnapshot(o, rd)
	case o == rule.AppendBeforeAdvance && len(rd.Entries) > 0:
		return say.New("told raft that a new entry was in its storage, although it was not")
	}
	return nil
}

// sayBreachWithSnapshot is sayBreach for a Ready with a snapshot. The deed before it names that snapshot.
func sayBreachWithSnapshot(o rule.Obligation, rd *view.Ready) *say.Text {
	switch {
	case o == rule.SaveInOrder && len(rd.Entries) == 0:
		return say.New("saved the commit index of that snapshot, but not the snapshot")
	case o == rule.SnapshotFirst:
		return say.New("went on with the entries after that snapshot, although it had not applied the snapshot")
	case o == rule.AppendBeforeAdvance && len(rd.Entries) == 0:
		return say.New("told raft that this snapshot was in its storage, although it was not")
	}
	return nil
}

// maxPutBytes is the size of the largest put that a story quotes.
const maxPutBytes = 24

// sayEntry returns "x=1" for a short put, and else "entry 5".
func sayEntry(e *raftpb.Entry) *say.Text {
	put, err := kv.Decode(e.Data)
	isPut := e.Type == raftpb.EntryNormal && err == nil && put.Key != ""
	if isPut && len(put.Key)+len(put.Val) <= maxPutBytes {
		return say.New("%s=%s", say.Printable(put.Key), say.Printable(put.Val))
	}
	return say.New("entry %d", e.Index)
}
