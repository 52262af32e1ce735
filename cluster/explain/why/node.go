package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/history"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Node says what node id is doing after step `at`, and what it waits for. The node may also be one
// that was never started.
func Node(h *history.Kept, at int, s setting.Settings, id view.NodeID) say.Sayer {
	q := newQuestion(h, at, s)
	q.n = q.v.Node(id)
	if q.n != nil && !nodefacts.IsExplainable(q.v) {
		return q.onlyObserved(q.observedNode)
	}
	q.useRows()
	q.node(id)
	return q.result()
}

func (q *question) node(id view.NodeID) {
	causes := q.finder()
	if q.n != nil && q.n.Up && q.n.Role != view.Leader && nodefacts.HeardLeader(q.v, q.n) == nil {
		q.sayCause(causes.Refusals(id)...)
	}
	q.sayCause(causes.OfNode(id))
	if q.n != nil {
		q.conditionsOfNode()
	}
	switch n := q.n; {
	case n == nil:
		q.neverStarted(id)
		q.firstNames(q.obstacle(id, id))
		return
	case recorded(q.v):
		q.recordedNode()
		return
	case n.Starting():
		q.isStarting()
		return
	case n.Removed && n.Up:
		q.Linef("%v was removed from the cluster, and still runs", id)
	case n.Removed && causes.ReusedID(n).Text == nil:
		q.Linef("%v was removed from the cluster and has stopped; its ID cannot be used again", id)
	case n.Down():
		q.isDown()
	case n.Unobserved():
		q.isUnobserved()
	case n.Role == view.Leader:
		q.isLeader()
	case n.Role == view.Candidate || n.Role == view.PreCandidate:
		q.tallyVotes(n)
		q.oldConfigurations([]view.NodeID{id})
	default:
		q.follows()
	}
	if q.n.Up {
		q.lastIgnored()
		q.notServing()
		q.reads()
		q.ownWork()
		q.queues()
		q.brokenRules(true)
	}
	q.otherSnapshot()
	q.sayCause(causes.ChangeOf(id))
}

// conditionsOfNode adds the faults around the node, and a restart that has split its cluster.
func (q *question) conditionsOfNode() {
	n, causes := q.n, q.finder()
	q.sayRanked(whycause.Root, causes.SecondHistory())
	if causes.WasDropped(n) {
		q.sayRanked(whycause.Root, causes.RestartAlone())
	}
	q.sayRanked(whycause.Root, causes.SurvivedRemoval(n))
	if n.Up && (n.Lead == 0 || n.Role == view.Leader) {
		q.sayOutdatedConfigs(n.ID)
	}
	q.sayCause(causes.EarlierWipe(n))
	if change := whycause.Lines(causes.ChangeOf(n.ID)); len(change) > 0 && n.Up && n.Log.Last() == 0 { // it waits to be added
		q.sayRanked(whycause.Root, change[0])
	}
	if n.Role == view.Follower && causes.OfNode(n.ID).Text != nil { // it needs no quorum of its own
		q.sayConditions(n.ID, causes.Conditions(n))
	} else {
		q.sayRanked(whycause.Background, causes.Conditions(n)...)
	}
}

func (q *question) isStarting() {
	n := q.n
	q.Linef("%v is starting; the next stage of its start is %v", n.ID, n.Stage)
}

// lastIgnored names the last message that the node has ignored, unless it has made progress since then.
func (q *question) lastIgnored() {
	id := q.n.ID
	progress, _ := q.h.Last(q.at, func(_ int, e *view.Event) bool {
		return e.Node == id && (e.Kind == view.CommitAdvanced || e.Kind == view.Started || e.Kind == view.RoleChanged || e.Kind == view.TermChanged)
	})
	q.recall(progress, func(e *view.Event) bool {
		return e.Node == id && (e.Kind == view.Ignored || e.Kind == view.VoteIgnored)
	})
}

// notServing says why the node serves no clients, if this is so.
func (q *question) notServing() {
	n := q.n
	if !n.WaitsForNil {
		return
	}
	q.sayCause(whycause.NotServing(n))
	q.recall(0, func(e *view.Event) bool {
		return e.Node == n.ID && e.Kind == view.Omitted && e.Rule() == rule.WaitForNil
	})
}

// reads says how many linearizable reads wait at the node.
func (q *question) reads() {
	n, waiting := q.n, 0
	for _, r := range q.v.Requests {
		if r.Node == n.ID && r.Kind == view.ReadRequest {
			waiting++
		}
	}
	if waiting > 0 {
		q.sayFirst(say.New("reads that it has not answered: %d", waiting))
	}
	if queued := n.WaitingReads().Queued.Len; queued > 0 {
		q.Linef("read requests that wait for a quorum of heartbeat answers: %d", queued)
	}
}

// neverStarted says whether a node that was never started is a member.
func (q *question) neverStarted(id view.NodeID) {
	for _, n := range q.v.Nodes {
		if n.Up && n.Config.Has(id) {
			q.Linef("%v is a member, but it was never started", id)
			return
		}
	}
	q.Linef("%v was never started, and it is not a member", id)
}

// isDown says why the node is down, and what its disk has.
func (q *question) isDown() {
	n := q.n
	switch {
	case n.Failure != nil:
		q.Linef("%v stopped by itself: %s", n.ID, n.FailureText())
	case n.Kind == view.RecordedProgram:
		q.Linef("the program stopped %v", n.ID)
		return
	case n.Remote:
		q.Linef("%v is down; it belongs to another process", n.ID)
		return
	default:
		q.Linef("%v is down", n.ID)
		q.sayRanked(whycause.Root, whycause.Cause{Text: q.wentDownIn(n.ID)})
	}
	q.firstNames(q.obstacle(n.ID, n.ID))
	if nodefacts.IsEndedProcess(n) {
		q.filesUnknown()
		return
	}
	if q.leader != nil && nodefacts.LostAcknowledged(q.leader, n) {
		q.lostEntries(n) // a restart would panic again
		return
	}
	q.Linef("its disk has the log up to index %d, and term %d", n.Disk.Last, n.Disk.Term)
}

// wentDownIn says in which step a node has crashed or was stopped, nil if the question has no such step. The loss of its
// files replaces this.
func (q *question) wentDownIn(id view.NodeID) *say.Text {
	if q.h == nil || q.finder().Wipe(q.v.Node(id)).Text != nil {
		return nil
	}
	if reused := q.finder().ReusedID(q.v.Node(id)); reused.Text != nil {
		return reused.Text
	}
	switch step, e := q.h.Last(q.at, func(_ int, e *view.Event) bool { return wentDown(e, id) }); {
	case e == nil:
		return nil
	case e.Kind == view.Crashed:
		return say.New("%v crashed in step %d", id, step)
	default:
		return say.New("%v was stopped in step %d", id, step)
	}
}

// isUnobserved says what a local leader knows about a node in another process.
func (q *question) isUnobserved() {
	n := q.n
	if n.Silent {
		q.Linef("%v does not answer: its process does not run, or it is cut off", n.ID)
	} else {
		q.Linef("%v runs in another process, which does not send its steps to this one", n.ID)
	}
	if q.leader == nil {
		return
	}
	if p := q.leader.ProgressOf(n.ID); p.ID != 0 {
		q.Linef("leader %v knows that it has the entries up to index %d; its progress is in state %s", q.leader.ID, p.Match, state(p))
	}
}

// isLeader says which acknowledgements a leader waits for.
func (q *question) isLeader() {
	n := q.n
	q.Linef("%v leads term %d", n.ID, n.Term)
	if q.leader.Term > n.Term {
		q.sayFirst(say.New("%v leads the newer term %d, and the nodes that know this term ignore %v", q.leader.ID, q.leader.Term, n.ID))
		q.leadership(n)
		return
	}
	q.leader = n // after a violation, two nodes can lead one term
	q.leadership(n)
	if n.Applied < n.Log.Last() { // the question is what it waits for
		q.rows.Ground = nil
	}
	if last := n.Log.Last(); n.Commit < last {
		q.sayFirst(say.New("its log ends with %d/%d; the first entry after its commit index is %s", n.Log.Term(last), last, nodefacts.SayEntryAt(n, n.Commit+1)))
		q.index = n.Commit + 1
		q.tally()
		return
	}
	q.sayFirst(say.New("all entries of its log are committed, up to %d/%d", n.Log.Term(n.Commit), n.Commit))
}

// follows says what a follower or a learner waits for: a leader, or entries.
func (q *question) follows() {
	n, l := q.n, q.leader
	word := say.New("follower")
	if n.Learner {
		word = say.New("learner")
	}
	switch lead := q.v.Node(n.Lead); {
	case n.Lead == 0:
		q.Linef("%v is a %s at term %d, and knows no leader", n.ID, word, n.Term)
	case lead != nil && lead.Unobserved():
		q.Linef("%v is a %s of %v, which runs in another process; its election timer has counted %d ticks", n.ID, word, n.Lead, n.ElectionElapsed)
	default:
		q.Linef("%v is a %s of %v at term %d", n.ID, word, n.Lead, n.Term)
	}
	if nodefacts.HeardLeader(q.v, n) == nil {
		q.campaigns()
	}
	if l == nil {
		return
	}
	p := q.leader.ProgressOf(n.ID)
	if p.ID == 0 {
		q.sayReason(say.New("it is not in the configuration of leader %v, which sends it nothing", l.ID))
		return
	}
	if q.faultOf(n.ID).Text == nil {
		q.sayCause(q.finder().RecentStart(n))
	}
	q.replication(p)
	switch last := l.Log.Last(); {
	case nodefacts.LostAcknowledged(l, n):
		q.lostEntries(n)
	case p.Match < last:
		q.sayFirst(q.lag(p))
		q.sayCause(q.unacknowledged(n.ID, last))
	case n.Commit < l.Commit:
		q.index = l.Commit
		q.unknownCommit()
	case n.Log.Term(last) == l.Log.Term(last) || n.Log.Compacted > last:
		q.sayFirst(say.New("it has all entries of the leader, up to %d/%d", l.Log.Term(last), last))
	}
}

// lag says how far the node is behind its leader. p is its progress, whose match is 0 until it answers in the leader's term.
func (q *question) lag(p view.Progress) *say.Text {
	own, l := q.n.Log, q.leader
	if p.Match == 0 {
		return say.New("its log ends with %d/%d, and it has acknowledged nothing to leader %v in term %d", own.Term(own.Last()), own.Last(), l.ID, l.Term)
	}
	return say.New("it has acknowledged entries up to index %d, but the log of %v ends with %d/%d", p.Match, l.ID, l.Log.Term(l.Log.Last()), l.Log.Last())
}

// campaigns says when the election timeout of a node ends that hears from no leader.
func (q *question) campaigns() {
	n := q.n
	if unable := q.inability(n); unable.Text != nil {
		q.sayRanked(q.rankOfInability(), unable)
		if q.v.KnownLeader() == 0 {
			q.inCauses(q.nextTimeout)
		}
		return
	}
	rank := whycause.Background
	if q.leader != nil { // the node waits for that leader
		rank = whycause.Aside
	}
	if !n.HasOwnSpeed() {
		q.sayRanked(rank, whycause.Cause{Text: say.New("%v hears from no leader; its election timeout ends in %d ticks", n.ID, nodefacts.TimeoutIn(n))})
	}
	q.oldConfigurations([]view.NodeID{n.ID})
}

// replication says what delays the entries that the leader sends to the node: a snapshot, a probe or
// a full window. p is the node's progress.
func (q *question) replication(p view.Progress) {
	l := q.leader
	switch {
	case p.State == view.StateSnapshot:
		q.snapshot(p)
		q.snapshotLoop(p)
	case p.State == view.StateProbe:
		q.Linef("%s", sayProbe(l, p))
		q.Linef("%s", q.probing())
	case p.Paused && q.isFullOfBytes(p):
		q.Linef("its window of %d bytes is full: %v waits for an answer before it sends more entries", nodefacts.TimingOf(q.v).InflightBytes, l.ID)
	case p.Paused:
		q.Linef("its window is full: %v has sent %d MsgApps, and waits for an answer before it sends more", l.ID, p.Inflight)
	}
}

// sayProbe says what a leader waits for in the state probe (MsgHeartbeatResp in stepLeader).
func sayProbe(l *view.Node, p view.Progress) *say.Text {
	switch {
	case p.Paused:
		return say.New("%v probes it: the leader sends no further MsgApp until it gets an answer", l.ID)
	case l.Raft == view.Raft35 && p.Match >= l.Log.Last():
		return say.New("%v keeps it in the state probe, but waits for nothing: after a heartbeat, raft 3.5 sends a MsgApp only to a follower that lacks entries", l.ID)
	}
	return say.New("%v probes it: the leader tries again after the next answer to a heartbeat", l.ID)
}

// snapshotLoop names the cause if the node needs one snapshot after another.
func (q *question) snapshotLoop(p view.Progress) {
	if count, index := readycause.OutdatedSnapshots(q.h, q.at, q.leader, p.ID); count > 0 {
		text := say.New("%v needs snapshot number %d in a row: %v compacted entry %d while the last one was on its way; a larger catchup, "+
			"or no compaction during a send, ends that", p.ID, count+1, q.leader.ID, index+1)
		q.sayRanked(whycause.Root, whycause.Cause{Text: text})
	}
}

// snapshot says which snapshot the leader sends to the node. A node of raftviz replaces raft's snapshot with its current
// state, so the index can be higher than that in the progress.
func (q *question) snapshot(p view.Progress) {
	l := q.leader
	isSnapshot := func(m *view.Message) bool { return m.To == p.ID && m.Snapshot != nil && nodefacts.Carries(m, l, 0) }
	pending := nodefacts.PendingMessages(q.v, nodefacts.Forever)
	switch i := slices.IndexFunc(pending, isSnapshot); {
	case p.Match >= l.Log.Compacted:
		q.Linef("%v chose a snapshot before it knew that %v has the entries up to index %d; until there is a report about the "+
			"snapshot, the leader sends no entries", l.ID, p.ID, p.Match)
	case i >= 0:
		q.Linef("%v sends it the snapshot at %d, because the leader's log no longer has entry %d; until there is a report "+
			"about the snapshot, the leader sends no entries", l.ID, pending[i].Snapshot.Index, p.Match+1)
	default:
		q.Linef("it needs a snapshot, because the log of %v no longer has entry %d; until there is a report about the snapshot, "+
			"the leader sends no entries", l.ID, p.Match+1)
	}
}

// probing says why the leader probes the node. It reads the steps back to the one in which the probe began.
func (q *question) probing() *say.Text {
	l, id := q.leader, q.n.ID
	for step := q.at; step > q.h.Oldest(); step-- {
		s, before := q.h.Step(step), q.h.Step(step-1).View.Node(l.ID)
		old, m := before.ProgressOf(id), s.Message
		isAnswer := s.Kind == view.KindDeliver && m.From == id && m.To == l.ID && m.Type == raftpb.MsgAppResp && m.Term == l.Term
		switch {
		case before.Role != view.Leader:
			return say.New("it does so because it was elected in %s, and %v has not acknowledged anything since", q.moment(step), id)
		case isAnswer && m.Rejection != nil:
			return say.New("%v rejected a MsgApp in %s: %s", id, q.moment(step), m.Rejection.Reason())
		case isAnswer && m.Reject:
			return say.New("%v rejected a MsgApp in %s, because its log lacked the entry before the new ones", id, q.moment(step))
		case old.ID == 0:
			return say.New("it does so because %v became a member in %s, and has not acknowledged anything since", id, q.moment(step))
		case old.State == view.StateReplicate:
			return say.New("it does so because %v was reported as unreachable in %s", id, q.moment(step))
		case old.State == view.StateSnapshot:
			return say.New("it does so because it got the report about its snapshot to %v in %s", id, q.moment(step))
		}
	}
	return say.New("the reason is in a step that is no longer kept")
}

// ownWork says which Ready the node must process.
func (q *question) ownWork() {
	n := q.n
	switch {
	case n.Ready != nil && n.Kind == view.SteppedProgram:
		q.sayReason(sayNextLine(n))
	case n.Ready != nil && n.Ready.Foreign:
		q.Linef("it has not finished Ready #%d; its stages are unknown", n.Ready.Number)
	case n.Ready != nil:
		q.Linef("it is processing Ready #%d; stages left: %s", n.Ready.Number, say.Join(n.StagesLeft(), ", "))
	case n.ReadyWaiting:
		q.Linef("a Ready waits to be taken")
	}
	if n.Applied < n.Commit && !n.HidesApplying() {
		q.Linef("it has applied entries up to index %d; its commit index is %d", n.Applied, n.Commit)
	}
}
