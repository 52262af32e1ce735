// Package why explains a cluster in plain sentences. It answers four questions:
//
//   - Leader: who leads and how that node keeps its lead, or why no node leads.
//   - Election: what started the last election, and who voted.
//   - Node: what a node waits for.
//   - Entry: why an entry of a node's log is committed or not, and applied or not.
//
// Availability says whether the cluster can commit entries at all.
//
// The package only reads recorded steps. Its answers use all nodes, links and messages, so
// they contain more than one node can know.
package why

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// question is a question about a cluster. Lines has the answer so far.
type question struct {
	say.Lines
	v *view.View
	// leader is the leader of the highest term that has one, nil for none.
	leader *view.Node
	// n is the node that the question is about, and index the index of the entry.
	n     *view.Node
	index uint64

	// h is the history, at the step of v, and s the cluster's settings. They are not set in the
	// questions of Entry.
	h  *history.Kept
	at int
	s  cluster.Settings
}

func newQuestion(h *history.Kept, at int, s cluster.Settings) *question {
	v := &h.Step(at).View
	return &question{v: v, leader: v.Node(v.Leader()), h: h, at: at, s: s}
}

// Entry says whether node id has committed and applied the entry at an index of its log, and why. v
// must have the node. index can be any number.
func Entry(v *view.View, id view.NodeID, index uint64) say.Sayer {
	q := &question{v: v, n: v.Node(id), index: index, leader: v.Node(v.Leader())}
	switch {
	case recorded(v):
		q.recordedEntry()
		return &q.Lines
	case q.n.Unobserved():
		q.Linef("%v runs in another process, so its log is not known here", id)
		return &q.Lines
	case index == 0:
		q.Linef("there is no entry 0: a log begins with entry 1")
	case index <= q.n.Log.Compacted:
		q.Linef("%v's log no longer has entry %d: it begins after %d/%d", id, index, q.n.Log.CompactedTerm, q.n.Log.Compacted)
		q.Linef("a snapshot has only committed entries, so the entry is committed")
		q.application()
	case index > q.n.Log.Last():
		q.notInLog()
	case index <= q.n.Commit:
		q.committed()
	default:
		q.uncommitted()
	}
	q.brokenRules()
	return &q.Lines
}

// brokenRules names the rules that the node breaks, and its Ready loop if this is not the usual one.
func (q *question) brokenRules() {
	if q.n.Broken != 0 {
		q.Linef("%v has this fault on purpose: %v", q.n.ID, q.n.Broken)
	}
	if loop := q.n.Loop; loop != (view.Loop{}) && loop != view.EmptyLoop {
		q.Linef("its Ready loop has only these stages, in this order: %s", say.Join(loop.Stages(), ", "))
	}
	if gap := q.n.Loop.Gap(); gap != nil {
		q.Linef("%s", gap)
	}
}

// notInLog answers for an index after the end of the node's log.
func (q *question) notInLog() {
	last := q.n.Log.Last()
	q.Linef("%v has no entry %d: its log ends with %d/%d", q.n.ID, q.index, q.n.Log.Term(last), last)
	switch l := q.leader; {
	case l == nil:
		q.leaderless()
	case l == q.n && l.StalledTicks > 0:
		q.Linef("it is the leader, so this entry does not exist yet")
	case l == q.n:
		q.Linef("it is the leader, so this entry does not exist yet; try: put x 1")
	case l.Log.Last() < q.index:
		q.Linef("leader %v does not have it either: its log ends with index %d", l.ID, l.Log.Last())
	default:
		committed := say.New("not committed")
		if q.index <= l.Commit {
			committed = say.New("committed")
		}
		q.Linef("leader %v has %s, which is %s", l.ID, entryOf(l, q.index), committed)
		q.sayReason(q.whyNoAcknowledgement(q.n.ID, q.index))
	}
}

// committed answers for an entry that the node has committed.
func (q *question) committed() {
	n := q.n
	q.Linef("%v's entry %s is committed", n.ID, entryOf(n, q.index))
	if n.Up {
		q.Linef("%v's commit index is %d", n.ID, n.Commit)
	} else {
		q.Linef("%v's disk has commit index %d", n.ID, n.Commit)
	}
	if l := q.leader; l != nil && l.Commit >= q.index && q.sameAsLeaders() && !q.otherConfig() {
		q.tally()
	}
	q.application()
}

// uncommitted answers for an entry that the node has not committed.
func (q *question) uncommitted() {
	n, l := q.n, q.leader
	if n.Applied >= q.index {
		q.Linef("%v has applied its entry %s, although it is not committed", n.ID, entryOf(n, q.index))
	} else {
		q.Linef("%v's entry %s is not committed", n.ID, entryOf(n, q.index))
	}
	if !n.Up {
		q.Linef("%v is down; its disk has the entry and commit index %d", n.ID, n.Commit)
	}
	deposed := l != nil && l != n && n.Up && n.Role == view.Leader
	if deposed {
		q.Linef("%v still leads term %d, but %v leads term %d; the nodes that know the newer term ignore %v", n.ID, n.Term, l.ID, l.Term, n.ID)
	}
	switch {
	case l == nil:
		q.leaderless()
	case !q.sameAsLeaders():
		q.conflict()
	case deposed:
		q.sayReason(q.whyNoAcknowledgement(n.ID, q.index))
	case l.Commit >= q.index:
		q.unknownCommit()
	default:
		q.tally()
	}
}

// sameAsLeaders reports whether the leader has the entry too. Entries with the same term and
// index are equal (Log Matching, Raft §5.3). Entries that the leader has compacted were
// committed.
func (q *question) sameAsLeaders() bool {
	return q.leader == q.n || q.index < q.leader.Log.Compacted ||
		q.leader.Log.Term(q.index) == q.n.Log.Term(q.index)
}

// conflict answers for an entry that the leader does not have.
func (q *question) conflict() {
	n, l := q.n, q.leader
	first := q.index
	for first > n.Log.First() && first > l.Log.First() && n.Log.Term(first-1) != l.Log.Term(first-1) {
		first--
	}
	if l.Log.Last() < first {
		q.Linef("leader %v, term %d, has no entry %d; the next entry that %v appends will replace this one", l.ID, l.Term, first, l.ID)
		return
	}
	q.Linef("leader %v, term %d, has %s instead, so it will overwrite %v's log from index %d on", l.ID, l.Term, entryOf(l, first), n.ID, first)
	q.sayReason(q.whyNoAcknowledgement(n.ID, first))
}

// leaderless answers if no node leads, or only an unobserved one.
func (q *question) leaderless() {
	if n := q.v.Node(q.v.KnownLeader()); n != nil {
		q.Linef("%v leads term %d in another process, and only that process knows which nodes have the entry", n.ID, n.Term)
		return
	}
	q.Linef("no node leads term %d, so no entry can be committed now", q.v.Term())
	have := q.v.Where(func(n *view.Node) bool {
		return q.n.Log.Entry(q.index) != nil && n.Log.Term(q.index) == q.n.Log.Term(q.index)
	})
	if len(have) > 0 {
		q.Linef("it is in the logs of %s", say.Join(have, ", "))
	}
	switch a := AvailabilityOf(q.v); a.State {
	case QuorumLost:
		q.quorumLost(&a)
	case Deadlocked:
		q.deadlocked()
	case Unknown:
		q.Linef("the voters run in other processes, and their state is not known here")
	default:
		q.Linef("a leader can be elected; try: why leader")
	}
}

// unknownCommit answers for an entry that the leader has committed, if the node does not know this
// yet.
func (q *question) unknownCommit() {
	n, l := q.n, q.leader
	q.Linef("leader %v has committed it (commit index %d), but %v does not know this yet (commit index %d)", l.ID, l.Commit, n.ID, n.Commit)
	p := q.progress(n.ID)
	if !n.Up || p.ID == 0 || p.Match < q.index {
		// A heartbeat has no commit index above match (raft.sendHeartbeat).
		q.sayReason(q.whyNoAcknowledgement(n.ID, q.index))
		return
	}
	hasCommit := func(m *view.Message) bool {
		return m.From == l.ID && m.To == n.ID && m.Commit >= q.index &&
			(m.Type == raftpb.MsgApp || m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgSnap)
	}
	q.sayReason(cmp.Or(
		q.inFlight(hasCommit, say.New(" with the commit index")),
		q.cutOff(l.ID, n.ID),
		q.unsent(l, say.New("the message with the commit index"), hasCommit),
		q.unfinishedReady(l),
		reason{say.New("%v sends the commit index with its next MsgApp or heartbeat", l.ID), q.try("tick", l)},
	))
}

// otherConfig explains a committed entry if the leader had another configuration when it committed
// the entry. It reports whether this is so. raft uses a new configuration when the change is
// applied, so the change itself is committed under the old configuration.
func (q *question) otherConfig() bool {
	l := q.leader
	next := l.Log.NextConfChange(q.index)
	for isFirst(l.Log, next) && next != q.index {
		next = l.Log.NextConfChange(next + 1)
	}
	switch {
	case isFirst(l.Log, q.index):
		q.Linef("it is part of the first configuration, which is committed from the start")
	case next == q.index:
		q.Linef("it is a configuration change, and was committed under the old configuration")
	case next != 0 && next <= l.Applied:
		q.Linef("it was committed before the leader applied the configuration change %s", entryOf(l, next))
	case l.Log.Term(q.index) == l.Term && !l.Config.Majority(func(id view.NodeID) bool { return q.progress(id).Match >= q.index }):
		q.Linef("it was committed under an earlier configuration")
	default:
		return false
	}
	return true
}

// isFirst reports whether an entry is a configuration change of raft.RawNode.Bootstrap. No other
// configuration change has term 1.
func isFirst(log *view.Log, index uint64) bool {
	e := log.Entry(index)
	return e != nil && e.Type != raftpb.EntryNormal && e.Term <= 1
}

// application says whether a committed entry is applied, and if not, what the node must do first.
func (q *question) application() {
	n, r := q.n, q.n.Ready
	switch {
	case !n.Up && q.leader != nil && q.lostAcknowledged(n):
		q.Linef("it is not applied: %v is down", n.ID)
		q.sayReason(q.replacement(n))
	case !n.Up:
		q.Linef("it is not applied: %v is down, and applies the committed entries when it restarts; try: restart %d", n.ID, n.ID)
	case n.Applied >= q.index:
		q.Linef("it is applied: %v's applied index is %d", n.ID, n.Applied)
	case !n.Loop.Has(view.Publish):
		q.Linef("it is not applied: the Ready loop of %v does not have the stage %v", n.ID, view.Publish)
	case r == nil && n.ReadyWaiting:
		q.Linef("it is not applied: it is in a Ready that waits to be taken; try: %s", q.try("ready", n))
	case r == nil:
		q.Linef("it is not applied, and no Ready contains it")
	case r.Snapshot != nil && r.Snapshot.Index >= q.index:
		q.stagesLeft(view.ApplySnapshot, say.New("in snapshot %d/%d of Ready #%d", r.Snapshot.Term, r.Snapshot.Index, r.Number))
	case slices.ContainsFunc(r.CommittedEntries, func(e raftpb.Entry) bool { return e.Index == q.index }):
		q.stagesLeft(view.Publish, say.New("in CommittedEntries of Ready #%d", r.Number))
	default:
		q.Linef("it is not applied: it comes in a Ready after the current Ready #%d; try: %s", r.Number, q.try("ready", n))
	}
}

// stagesLeft says how many stages the node must run to apply an entry in its current Ready. applies
// is the stage that applies the entry. where says in which part of the Ready the entry is.
func (q *question) stagesLeft(applies view.Stage, where *say.Text) {
	if q.n.Ready.Foreign {
		q.Linef("it is %s; the recording does not show that it is applied", where)
		return
	}
	if !slices.Contains(q.n.Ready.Plan, applies) {
		q.Linef("it is not applied: it is %s, but the node's Ready loop does not have the stage %v", where, applies)
		return
	}
	left := slices.Index(q.n.StagesLeft(), applies) + 1
	if left == 0 {
		q.Linef("it is not applied, although it was %s and stage %v has run", where, applies)
		return
	}
	next := say.New("this stage is next")
	if left > 1 {
		next = say.New("the next stage is %v", q.n.Stage)
	}
	command := fmt.Sprintf("stage %s %d", q.v.Word(q.n.ID), left)
	if q.n.StalledTicks > 0 {
		command = q.try("run", q.n)
	}
	q.Linef("it is not applied: it is %s, and stage %v applies it; %s; try: %s", where, applies, next, command)
}

// maxContent is the maximum width of an entry in an answer, in columns.
const maxContent = 40

// entryOf returns the entry at an index of a node's log: "2/7 put x=1".
func entryOf(n *view.Node, index uint64) say.Sayer {
	e := n.Log.Entry(index)
	if e == nil {
		return say.New("entry %d, compacted", index)
	}
	return say.Cut(view.SayEntry(e), maxContent)
}
