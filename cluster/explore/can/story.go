package can

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// maxPassages keeps a story to a few lines.
const maxPassages = 4

// story tells the last elections and overwrites of a replay, its first violation, what makes the condition true, and
// its detours.
func (r *replay) story() say.Sayer {
	var all passages
	for i, s := range r.steps {
		for j := range s.Events {
			all.note(r.before(i), s, &s.Events[j])
		}
	}
	all = slices.DeleteFunc(all, r.wasDecidedBefore)
	var l say.Lines
	if len(all) > maxPassages {
		all = all[len(all)-maxPassages:]
		l.Linef("Only the end of the run is told here.")
	}
	for _, e := range all {
		if el, isElection := e.(*election); isElection {
			el.earlier = r.earlierVoters(el)
		}
		e.tell(&l)
	}
	for _, v := range r.violations() {
		l.Linef("%s", v)
	}
	if remark := r.compaction(); remark != nil {
		l.Paragraph(remark)
	} else if ending := r.ending(); ending != nil {
		l.Paragraph(ending)
	}
	for _, d := range r.detours() {
		d.tell(&l)
	}
	return &l
}

// compaction tells that a condition about entries has come true because a snapshot has replaced some, nil if it has not.
func (r *replay) compaction() *say.Text {
	if !r.clues.mentions("entry") || r.clues.mentions("first snapshot") {
		return nil
	}
	for _, n := range r.steps[r.toGoal-1].Nodes {
		if was := r.before(r.toGoal - 1).Node(n.ID); was != nil && n.Log.Compacted > was.Log.Compacted {
			return say.New("The condition holds when a snapshot replaces the entries of %v up to index %d. Such an entry is nil, but not lost.", n.ID, n.Log.Compacted)
		}
	}
	return nil
}

// earlierVoters returns the other nodes that have voted in an election before the question.
func (r *replay) earlierVoters(el *election) (ids []view.NodeID) {
	r.history.Last(r.from.Step, func(_ int, e *view.Event) bool {
		if e.Kind == view.Voted && e.Peer == el.candidate && e.Term == el.term && e.Node != e.Peer {
			ids = withNode(ids, e.Node)
		}
		return false
	})
	return ids
}

// wasDecidedBefore reports whether a passage has only late answers in an election that was won before the question.
func (r *replay) wasDecidedBefore(p passage) bool {
	el, isElection := p.(*election)
	if !isElection {
		return false
	}
	n := r.from.Node(el.candidate)
	return n != nil && n.Role == view.Leader && n.Term == el.term
}

// passage is an *election or an *overwrite.
type passage interface{ tell(*say.Lines) }

// passages are in the order of their first events.
type passages []passage

// note adds an event of step s to its passage, if it belongs to one.
func (all *passages) note(before *view.View, s *view.Step, e *view.Event) {
	m := s.Message
	switch {
	case isWin(e):
		all.election(e.Node, e.Term, endOf(before.Node(e.Node).Log)).isWon = true
	case m == nil:
	case e.Kind == view.Overwrote:
		all.noteOverwrite(m.From, e)
	case m.Type != raftpb.MsgVote:
	case e.Kind == view.Voted:
		all.election(m.From, m.Term, raftlog.At(m.LogTerm, m.Index)).noteVote(s, before.Node(e.Node))
	case e.Kind == view.Rejected:
		el := all.election(m.From, m.Term, raftlog.At(m.LogTerm, m.Index))
		el.remarks = append(el.remarks, e.Rejection().Sentence())
	}
}

func isWin(e *view.Event) bool { return e.Became(view.Leader) }

func endOf(l *view.Log) raftlog.Position { return raftlog.At(l.Term(l.Last()), l.Last()) }

// election is the campaign of one candidate for one term. One that nobody answers has no passage.
type election struct {
	candidate view.NodeID
	term      uint64
	// end is the last entry of the candidate's log.
	end   raftlog.Position
	isWon bool
	// The voters, by what the candidate's log has compared with theirs.
	byTerm, byLength, byEqual []view.NodeID
	// earlier has those that have voted before the question.
	earlier []view.NodeID
	// remarks tell the refusals, and the votes that Raft would have refused.
	remarks []*say.Text
}

// election returns the passage of a campaign. It adds one if there is none.
func (all *passages) election(candidate view.NodeID, term uint64, end raftlog.Position) *election {
	for _, e := range *all {
		if el, ok := e.(*election); ok && el.candidate == candidate && el.term == term {
			return el
		}
	}
	el := &election{candidate: candidate, term: term, end: end}
	*all = append(*all, el)
	return el
}

// noteVote adds the vote that a node has cast in step s.
func (el *election) noteVote(s *view.Step, voter *view.Node) {
	deviation := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind == view.Deviated })
	switch own := endOf(voter.Log); {
	case deviation >= 0:
		el.remarks = append(el.remarks, say.New("%s.", s.Events[deviation].Reason))
	case el.end.Term > own.Term:
		el.byTerm = withNode(el.byTerm, voter.ID)
	case el.end.Index > own.Index:
		el.byLength = withNode(el.byLength, voter.ID)
	default:
		el.byEqual = withNode(el.byEqual, voter.ID)
	}
}

func (el *election) tell(l *say.Lines) {
	if el.isWon {
		l.Linef("%v wins term %d with a log that ends at %d/%d.", el.candidate, el.term, el.end.Term, el.end.Index)
	} else {
		l.Linef("%v asks for votes in term %d with a log that ends at %d/%d.", el.candidate, el.term, el.end.Term, el.end.Index)
	}
	if el.earlier != nil {
		l.Linef("  It has had the vote of %s since before the script.", sayNodes(el.earlier))
	}
	if el.byTerm != nil {
		l.Linef("  It gets the vote of %s, because its last term is higher.", sayNodes(el.byTerm))
	}
	if el.byLength != nil {
		l.Linef("  It gets the vote of %s, because its log is longer and has the same last term.", sayNodes(el.byLength))
	}
	if el.byEqual != nil {
		l.Linef("  It gets the vote of %s, whose log ends there too.", sayNodes(el.byEqual))
	}
	for _, remark := range el.remarks {
		l.Linef("  %s", remark)
	}
}

// overwrite is the replacement of one entry by a leader.
type overwrite struct {
	leader   view.NodeID
	old, new raftlog.Position
	// on are the nodes that had the old entry. Those in withLater had entries after it.
	on, withLater []view.NodeID
}

func (all *passages) noteOverwrite(leader view.NodeID, e *view.Event) {
	o := &overwrite{leader: leader, old: raftlog.At(e.Entry().Term, e.Index), new: raftlog.At(e.Term, e.Index)}
	at := slices.IndexFunc(*all, func(e passage) bool {
		known, ok := e.(*overwrite)
		return ok && known.leader == o.leader && known.old == o.old && known.new == o.new
	})
	if at < 0 {
		*all = append(*all, o)
	} else {
		o = (*all)[at].(*overwrite)
	}
	o.on = withNode(o.on, e.Node)
	if e.RemovedEntryCount() > 0 {
		o.withLater = withNode(o.withLater, e.Node)
	}
}

func (o *overwrite) tell(l *say.Lines) {
	l.Linef("%v overwrites %d/%d with %d/%d on %s.", o.leader, o.old.Term, o.old.Index, o.new.Term, o.new.Index, sayNodes(o.on))
	if o.withLater != nil {
		l.Linef("  This also removes the rest of the log of %s.", sayNodes(o.withLater))
	}
}

// sayNodes returns "n1, n2 and n3". There must be at least one node.
func sayNodes(ids []view.NodeID) say.Sayer {
	ids = slices.Sorted(slices.Values(ids))
	last := len(ids) - 1
	if last == 0 {
		return say.Join(ids, ", ")
	}
	return say.Join([]any{say.Join(ids[:last], ", "), ids[last]}, " and ")
}
