package why

import (
	"cmp"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/history"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Entry is EntryAt for a caller that has only a view. It leaves out what only earlier steps say.
func Entry(v *view.View, id view.NodeID, index uint64) say.Sayer {
	q := &question{v: v, n: v.Node(id), index: index, leader: v.Node(v.Leader())}
	if !nodefacts.IsExplainable(q.v) {
		return q.onlyObserved(q.observedEntry)
	}
	q.entry()
	return &q.Lines
}

// EntryAt says whether the entry at an index of node id's log is committed and applied after step `at`, and why. The step
// must have the node. index can be any number.
func EntryAt(h *history.Kept, at int, s setting.Settings, id view.NodeID, index uint64) say.Sayer {
	q := newQuestion(h, at, s)
	q.n, q.index = q.v.Node(id), index
	if !nodefacts.IsExplainable(q.v) {
		return q.onlyObserved(q.observedEntry)
	}
	q.useRows()
	q.sayCause(q.finder().OfEntry(q.n, index))
	q.entry()
	q.entryConditions()
	return q.result()
}

// entryConditions adds the present conditions of the nodes that the entry waits for.
func (q *question) entryConditions() {
	n, finder := q.n, q.finder()
	isOpen := n.Log.Entry(q.index) != nil && !q.v.IsCommitted(n, q.index) && !q.v.IsSuperseded(n.Log.Term(q.index), q.index)
	switch {
	case n.Applied >= q.index:
	case !isOpen:
		q.sayRanked(whycause.Background, whycause.PlannedFault(n))
	case q.leader == nil:
		q.conditionsOfElection()
	case q.sameAsLeaders():
		q.sayConditions(q.leader.ID, finder.Conditions(q.leader))
	default:
		q.sayRanked(whycause.Background, finder.Conditions(n)...)
	}
}

func (q *question) entry() {
	n := q.n
	switch {
	case recorded(q.v):
		q.recordedEntry()
		return
	case n.Unobserved():
		q.Linef("%v runs in another process, so its log is not known here", n.ID)
		return
	case nodefacts.IsEndedProcess(n):
		q.isDown()
		return
	case q.index == 0:
		q.Linef("there is no entry 0: a log begins with entry 1")
	case q.index <= n.Log.Compacted:
		q.Linef("%v's log no longer has entry %d: it begins after %d/%d", n.ID, q.index, n.Log.CompactedTerm, n.Log.Compacted)
		q.sayFirst(say.New("a snapshot has only committed entries, so the entry is committed"))
		q.inFirstLine(q.application)
	case q.index > n.Log.Last():
		q.notInLog()
	case q.index <= n.Commit:
		q.committed()
	default:
		q.beyondCommit()
	}
	q.replacedChange()
	q.noOp()
	q.brokenRules(q.index > min(n.Commit, n.Applied))
}

// replacedChange says which change of the configuration raft has replaced with the entry, if it has.
func (q *question) replacedChange() {
	if e := q.n.Log.Entry(q.index); q.h != nil && e != nil && len(e.Data) == 0 {
		q.inFirstLine(func() {
			q.recall(0, func(r *view.Event) bool { return r.Kind == view.Refused && r.Index == e.Index && r.Term == e.Term })
		})
	}
}

// noOp explains the empty entry that a node has appended when it was elected.
func (q *question) noOp() {
	e := q.n.Log.Entry(q.index)
	if q.h == nil || e == nil || len(e.Data) > 0 {
		return
	}
	step, won := q.h.Last(q.at, func(_ int, w *view.Event) bool { return became(w, w.Node, view.Leader) && w.Term == e.Term })
	if won != nil && q.h.Step(step).View.Node(won.Node).Log.Last() == q.index {
		q.sayFirst(say.New("a new leader appends this no-op entry, so that it can commit the entries of older terms and serve reads"))
	}
}

// notInLog answers for an index after the end of the node's log.
func (q *question) notInLog() {
	last := q.n.Log.Last()
	q.Linef("%v has no entry %d: its log ends with %d/%d", q.n.ID, q.index, q.n.Log.Term(last), last)
	switch l := q.leader; {
	case l == nil:
		q.leaderless()
	case l == q.n:
		q.sayReason(say.New("it is the leader, so this entry does not exist yet"))
	case l.Log.Last() < q.index:
		q.sayReason(say.New("leader %v does not have it either: its log ends with index %d", l.ID, l.Log.Last()))
	default:
		committed := say.New("not committed")
		if q.v.IsCommitted(l, q.index) {
			committed = say.New("committed")
		}
		q.sayFirst(say.New("leader %v has %s, which is %s", l.ID, nodefacts.SayEntryAt(l, q.index), committed))
		if last < l.Log.Compacted {
			q.sayFirst(say.New("%v has compacted entry %d, so it can send %v only a snapshot in its place", l.ID, last+1, q.n.ID))
		}
		q.sayCause(q.unacknowledged(q.n.ID, q.index))
	}
}

// committed answers for an entry that the node has committed.
func (q *question) committed() {
	n := q.n
	q.Linef("%v's entry %s is committed", n.ID, nodefacts.SayEntryAt(n, q.index))
	if n.Up && n.Role == view.Leader && n.Saved() < q.index && q.v.Committed.Index < q.index {
		q.Linef("%v's commit index is %d, but it has counted itself before it has saved the entry", n.ID, n.Commit)
	} else if n.Up {
		q.Linef("%v's commit index is %d", n.ID, n.Commit)
	} else {
		q.Linef("%v's disk has commit index %d", n.ID, n.Commit)
	}
	if l := q.leader; l != nil && l.Commit >= q.index && q.sameAsLeaders() && !q.otherConfig() {
		q.tally()
	}
	q.inFirstLine(q.application)
}

// superseded explains an entry that conflicts with committed entries. It says "never" only while Raft's guarantees hold.
func (q *question) superseded() {
	hasGuarantees := false // only earlier steps can tell
	if q.h != nil {
		_, fault := q.h.Last(q.at, func(_ int, e *view.Event) bool { return e.Kind.VoidsGuarantees() })
		hasGuarantees = fault == nil
	}
	if !hasGuarantees {
		q.sayFirst(say.New("it conflicts with a committed entry of another term, so its commit would violate safety"))
		return
	}
	q.sayFirst(say.New("it can never be committed, because it conflicts with a committed entry of another term"))
}

// beyondCommit answers for an entry after the node's commit index.
func (q *question) beyondCommit() {
	n, l := q.n, q.leader
	switch entry := nodefacts.SayEntryAt(n, q.index); {
	case q.v.IsCommitted(n, q.index):
		q.Linef("%v's entry %s is committed, but %v does not know this (commit index %d)", n.ID, entry, n.ID, n.Commit)
	case q.v.CommitIsUnclear(q.index):
		q.Linef("%v does not know whether its entry %s is committed", n.ID, entry)
	case n.Applied >= q.index:
		q.Linef("%v has applied its entry %s, although it is not committed", n.ID, entry)
	default:
		q.Linef("%v's entry %s is not committed", n.ID, entry)
	}
	isDoomed := q.v.IsSuperseded(n.Log.Term(q.index), q.index) && len(q.v.Violations) == 0
	if isDoomed {
		q.superseded()
	}
	if !n.Up {
		q.Linef("%v is down; its disk has the entry and commit index %d", n.ID, n.Commit)
	}
	deposed := l != nil && n.Up && n.Role == view.Leader && n.Term < l.Term
	if deposed {
		q.sayReason(say.New("%v still leads term %d, but %v leads term %d; the nodes that know the newer term ignore %v", n.ID, n.Term, l.ID, l.Term, n.ID))
	}
	switch {
	case isDoomed && (l == nil || q.sameAsLeaders()): // no voter and no election helps
	case l == nil:
		q.leaderless()
	case l.Term < n.Term && !q.sameAsLeaders():
		q.sayReason(say.New("%v still leads term %d, but %v is at term %d and ignores it", l.ID, l.Term, n.ID, n.Term))
	case !q.sameAsLeaders():
		q.conflict()
	case deposed:
		q.sayCause(q.unacknowledged(n.ID, q.index))
	case l.Commit >= q.index:
		q.unknownCommit()
	default:
		q.tally()
	}
}

// sameAsLeaders reports whether the leader has the entry too. Entries with the same term and
// index are equal (Log Matching, Raft §5.3).
func (q *question) sameAsLeaders() bool {
	return q.leader == q.n || q.leaderTerm(q.index) == q.n.Log.Term(q.index)
}

// conflict answers for an entry that the leader does not have.
func (q *question) conflict() {
	n, l := q.n, q.leader
	first := q.index
	for first > n.Log.First() && first > l.Log.First() && n.Log.Term(first-1) != l.Log.Term(first-1) {
		first--
	}
	switch {
	case l.Log.Last() < first:
		q.sayReason(say.New("leader %v, term %d, has no entry %d; if it appends one and %v accepts it, that entry replaces this one", l.ID, l.Term, first, n.ID))
		return
	case first <= l.Log.Compacted:
		q.sayReason(say.New("leader %v, term %d, has compacted index %d; its snapshot replaces the log of %v when %v accepts it", l.ID, l.Term, first, n.ID, n.ID))
	default:
		q.sayReason(say.New("leader %v, term %d, has %s instead; %v loses its entries from index %d on when %v accepts the leader's entry", l.ID, l.Term, nodefacts.SayEntryAt(l, first), n.ID, first, n.ID))
	}
	q.sayCause(q.unacknowledged(n.ID, first))
}

// leaderless answers if no node leads, or only an unobserved one.
func (q *question) leaderless() {
	if n := q.v.Node(q.v.KnownLeader()); n != nil {
		q.sayReason(say.New("%v leads term %d in another process, and only that process knows which nodes have the entry", n.ID, n.Term))
		return
	}
	q.sayReason(say.New("no node leads, and only a leader commits entries"))
	have := q.v.Where(func(n *view.Node) bool {
		return !nodefacts.IsEndedProcess(n) && q.n.Log.Entry(q.index) != nil && n.Log.Term(q.index) == q.n.Log.Term(q.index)
	})
	if len(have) > 0 {
		q.Linef("it is in the logs of %s", say.Join(have, ", "))
	}
	q.Linef("it needs an election; try: why leader")
}

// unknownCommit answers for an entry that the leader has committed, if the node does not know this
// yet.
func (q *question) unknownCommit() {
	n, l := q.n, q.leader
	q.Linef("leader %v has committed the entries up to %d/%d, but %v knows only of those up to index %d", l.ID, l.Log.Term(l.Commit), l.Commit, n.ID, n.Commit)
	p := l.ProgressOf(n.ID)
	if !n.Up || p.ID == 0 || p.Match < q.index || n.Term > l.Term || nodefacts.LostAcknowledged(l, n) {
		q.sayCause(q.unacknowledged(n.ID, q.index))
		if q.v.RunsRaft() && p.ID != 0 && p.Match < q.index && !q.v.Obstacle(l.ID, n.ID).Exists() { // raft.sendHeartbeat
			q.sayReason(say.New("a heartbeat of %v has no commit index above the match of %v, which is %d", l.ID, n.ID, p.Match))
		}
		return
	}
	hasCommit := func(m *view.Message) bool {
		return m.From == l.ID && m.To == n.ID && m.Commit >= q.index && nodefacts.IsFromLeader(m)
	}
	inFlight := q.inFlight(hasCommit, say.New(" with the commit index"))
	if o := q.v.Obstacle(l.ID, n.ID); inFlight == nil && o.Lasting() {
		q.sayCause(whycause.OfObstacle(q.v, o))
		return
	}
	q.sayCause(whycause.Between(whycause.Message, l.ID, n.ID, cmp.Or(
		inFlight,
		q.unsent(l, say.New("the message with the commit index"), hasCommit),
		say.New("no message with the commit index is in flight"),
	)))
}

// otherConfig explains a committed entry if the leader had another configuration when it committed
// the entry. It reports whether this is so. raft uses a new configuration when the change is
// applied, so the change itself is committed under the old configuration.
func (q *question) otherConfig() bool {
	l := q.leader
	next := l.Log.NextConfChange(q.index)
	for q.isFirst(l.Log, next) && next != q.index {
		next = l.Log.NextConfChange(next + 1)
	}
	switch {
	case q.isFirst(l.Log, q.index):
		q.Linef("it is part of the first configuration, which is committed from the start")
	case next == q.index:
		q.Linef("it is a configuration change, and was committed under the old configuration")
	case next != 0 && next <= l.Applied:
		q.Linef("it was committed before the leader applied the configuration change %s", nodefacts.SayEntryAt(l, next))
	case l.Log.Term(q.index) == l.Term && !l.Config.Majority(func(id view.NodeID) bool { return l.ProgressOf(id).Match >= q.index }):
		q.Linef("it was committed under an earlier configuration")
	default:
		return false
	}
	return true
}

// isFirst reports whether an entry is a configuration change of raft.RawNode.Bootstrap.
func (q *question) isFirst(log *view.Log, index uint64) bool {
	e := log.Entry(index)
	return e != nil && e.Type != raftpb.EntryNormal && q.v.IsBootstrapTerm(e.Term)
}
