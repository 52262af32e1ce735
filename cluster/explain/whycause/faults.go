package whycause

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// stall returns the stall of a running node, or of one of its threads. A program can also halt: see nodefacts.Halt.
func stall(n *view.Node) Cause {
	lane := n.StalledLane()
	if lane == view.NoLane {
		return halt(n)
	}
	return OfStall(n, lane)
}

func halt(n *view.Node) Cause { return Of(Loop, n.ID, nodefacts.Halt(n)) }

// OfClock returns the cause for a node whose clock differs.
func OfClock(n *view.Node) Cause { return Of(Clock, n.ID, n.SayClock()).delaying() }

// OfDisk returns the cause for a node with a slow disk.
func OfDisk(n *view.Node) Cause {
	if n.Threads != nil && n.Threads.Append.InFsync { // both faults have the same sentence
		return OfStall(n, view.AppendLane).delaying()
	}
	return Of(SlowDisk, n.ID, n.SayDisk()).delaying()
}

// OfFsync returns the cause for a node whose Ready loop waits for the disk now.
func OfFsync(n *view.Node) Cause {
	if n.FsyncLeft == 0 {
		return Cause{}
	}
	return OfDisk(n)
}

// PlannedFault returns the crash or the failed write that a user has planned for a node.
func PlannedFault(n *view.Node) Cause {
	switch {
	case n.CrashAt != view.NoStage:
		return Of(Planned, n.ID, say.New("%v is set to crash before its next stage %v", n.ID, n.CrashAt)).delaying()
	case n.FailDiskAt != view.NoStage:
		return Of(Planned, n.ID, say.New("the next write of %v in the stage %v is set to fail", n.ID, n.FailDiskAt)).delaying()
	}
	return Cause{}
}

// Wipe returns the cause for a node that has lost its files, and has not run since.
func (f Finder) Wipe(n *view.Node) Cause {
	if step, e := f.whyNoFiles(n); e != nil && e.Kind == view.Wiped {
		return Of(LostFiles, n.ID, say.New("%v lost its files in step %d, so it must not return with its old ID", n.ID, step))
	}
	return Cause{}
}

// MissingCopy explains why a member of a real cluster is down in the lab: its data directory is missing or unusable.
func (f Finder) MissingCopy(n *view.Node) Cause {
	if _, e := f.whyNoFiles(n); e != nil && e.Kind == view.Noted {
		return Of(LostFiles, n.ID, e.Reason)
	}
	return Cause{}
}

// whyNoFiles returns the last event about the files of a node that is down and has no log: its start, its wipe, or the note
// about its copy in step 0. The event is nil for another node.
func (f Finder) whyNoFiles(n *view.Node) (int, *view.Event) {
	if n == nil || !n.Down() || n.Log.Last() > 0 {
		return 0, nil
	}
	return f.h.Last(f.at, func(step int, e *view.Event) bool {
		isAboutCopy := e.Kind == view.Noted && step == 0
		return e.Node == n.ID && (e.Kind == view.Started || e.Kind == view.Wiped || isAboutCopy)
	})
}

// contact returns the obstacle between a node and l, which leads or has led it.
func (f Finder) contact(l, n *view.Node) Cause {
	switch o := f.v.Exchange(l.ID, n.ID); {
	case !o.Exists():
		return Cause{}
	case o.Kind == view.TermTooLow:
		return OfObstacle(f.v, o).and(f.raisedTerm(n.ID, l))
	case o.From == l.ID:
		return OfObstacle(f.v, o).saying(say.New("%v gets no new messages from %v: %s", n.ID, l.ID, o.Text()))
	default:
		return OfObstacle(f.v, o).saying(say.New("the answers of %v do not reach %v: %s", n.ID, l.ID, o.Text()))
	}
}

// commit returns what keeps a leader from committing an index.
func (f Finder) commit(l *view.Node, index uint64) Cause {
	return First(OfFsync(l).and(First(halt(l), f.ownQuorum(l, index), PlannedFault(l))), OfDisk(l))
}

// ownQuorum is quorum for a node that can be stalled itself.
func (f Finder) ownQuorum(n *view.Node, index uint64) Cause {
	return First(f.absence(n.ID), f.quorum(n, index))
}

// quorum returns the faults of a node's voters, if the other voters are no quorum. The node is a leader that waits for
// the acknowledgements of an index, or a node that needs votes, whose index is 0.
func (f Finder) quorum(n *view.Node, index uint64) Cause {
	faults := map[view.NodeID]Cause{}
	for _, id := range nodefacts.AllVoters(n.Config) {
		faults[id] = f.voter(n, id, index)
	}
	isHealthy := func(id view.NodeID) bool { return faults[id].Text == nil }
	missing := nodefacts.QuorumOf(n.Config, isHealthy).Missing()
	if len(missing) == 0 {
		return Cause{}
	}
	parts := slices.CompactFunc(say.Each(missing, func(id view.NodeID) Cause { return faults[id] }), isSame)
	if n.Config.Joint() {
		parts = append(parts, because(say.New("the joint configuration of %v needs %s", n.ID, nodefacts.SayMajority(n.Config))))
	}
	names, reasons := say.Join(missing, ", "), say.Join(say.Each(parts, func(c Cause) *say.Text { return c.Text }), "; ")
	answers := func(id view.NodeID) bool { return isHealthy(id) || faults[id].isDelay }
	mayAnswer := func(id view.NodeID) bool { return answers(id) && !f.v.Exchange(n.ID, id).Lasting() }
	changeGivesQuorum := index > 0 && nodefacts.ConfigAfter(n, index-1).Majority(mayAnswer)
	commitsEarlierEntry := index > n.Commit+1 && f.quorum(n, n.Commit+1).Text == nil
	result := say.New("%v has no quorum without %s", n.ID, names)
	whole := say.New("%v has no quorum without %s: %s", n.ID, names, reasons)
	if n.Config.Majority(answers) || changeGivesQuorum || commitsEarlierEntry {
		result = say.New("%v still waits for a quorum, because of %s", n.ID, names)
		whole = say.New("%v still waits for a quorum, because of %s: %s", n.ID, names, reasons)
	}
	lines := append(withOnePartition(n.ID, parts), Of(Quorum, n.ID, result))
	return list(whole, lines...)
}

func isSame(a, b Cause) bool { return a.Fault.Kind != 0 && a.Fault == b.Fault }

// voter is quorum for one voter.
func (f Finder) voter(n *view.Node, id view.NodeID, index uint64) Cause {
	isAnswer := func(m *view.Message) bool { return m.Term == n.Term && nodefacts.Acknowledges(m, id, n.ID, index) }
	switch o := f.v.Promise(n.ID, id); {
	case index > 0 && n.ProgressOf(id).Match >= index:
		return Cause{}
	case index > 0 && f.isInFlight(isAnswer):
		return f.held(isAnswer)
	case (o.Lasting() || o.Kind == view.TermTooLow) && index > 0 && f.canStillAnswer(n, id, index):
		return Cause{}
	case o.Kind == view.TermTooLow && n.Role == view.Follower: // it has not asked yet
		return f.vote(n, f.v.Node(id))
	case nodefacts.IsStartingNode(f.v, o):
		return OfObstacle(f.v, o).delaying()
	case o.Exists() || id == n.ID:
		return First(f.MissingCopy(f.v.Node(id)), OfObstacle(f.v, o))
	case index == 0:
		return f.vote(n, f.v.Node(id))
	}
	return First(f.replication(n, id, index), PlannedFault(f.v.Node(id)), OfDisk(f.v.Node(id)))
}

// canStillAnswer reports whether a member can acknowledge an entry without a further message of the leader.
func (f Finder) canStillAnswer(l *view.Node, id view.NodeID, index uint64) bool {
	if index > l.Log.Last() || f.v.Obstacle(id, l.ID).Exists() {
		return false
	}
	n := f.v.Node(id)
	isAnswering := n.Log.Term(index) == l.Log.Term(index) && (nodefacts.HasReadyAhead(n) || len(nodefacts.UnsentMessages(n)) > 0)
	return isAnswering || f.isInFlight(func(m *view.Message) bool { return m.To == id && m.Term >= n.Term && nodefacts.Carries(m, l, index) })
}

// vote returns what keeps a node from getting the vote of a voter that it reaches.
func (f Finder) vote(n, voter *view.Node) Cause {
	hasVoted := n.Role == view.Candidate && voter.Term == n.Term && voter.Vote == n.ID
	if !hasVoted && voter.Log.NewerThan(n.Log) {
		return Between(NewerLog, voter.ID, n.ID, say.New("%v has a newer log than %v", voter.ID, n.ID))
	}
	return First(f.lossyLink(n.ID, voter.ID), f.lossyLink(voter.ID, n.ID), f.lostVote(n, voter.ID), PlannedFault(voter))
}

// lostVote returns the loss of a candidate's last request to a voter, or of the answer.
func (f Finder) lostVote(n *view.Node, voter view.NodeID) Cause {
	belongs := func(m *view.Message) bool {
		asks := (m.Type == raftpb.MsgVote || m.Type == raftpb.MsgPreVote) && m.From == n.ID && m.To == voter
		answers := (m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp) && m.From == voter && m.To == n.ID
		return m.Term >= n.Term && (asks || answers)
	}
	if n.Role == view.Follower {
		return Cause{}
	}
	return f.lost(n, belongs)
}

// replication returns what delays the acknowledgement of an index by a member that l reaches. If l has no such entry, no
// single message counts.
func (f Finder) replication(l *view.Node, id view.NodeID, index uint64) Cause {
	if c := f.unusableSnapshot(l, id); c.Text != nil {
		return c
	}
	isSnapshot := func(m *view.Message) bool { return m.To == id && m.Snapshot != nil && nodefacts.Carries(m, l, 0) }
	if c := f.held(isSnapshot); c.Text != nil && l.ProgressOf(id).State == view.StateSnapshot { // no entries follow before it
		return c
	}
	lossy := First(f.lossyLink(l.ID, id), f.lossyLink(id, l.ID))
	if index > l.Log.Last() {
		return First(f.unreported(l, id), lossy)
	}
	isNeeded := func(m *view.Message) bool {
		return m.To == id && nodefacts.Carries(m, l, index) || m.Term == l.Term && nodefacts.Acknowledges(m, id, l.ID, index)
	}
	if f.isInFlight(isNeeded) {
		return First(f.held(isNeeded), lossy)
	}
	return First(f.unreported(l, id), lossy, f.lost(l, isNeeded), f.lostLast(l, id))
}

// lostLast returns the loss of a leader's last message to a member. It outlasts a fault that has just been repaired.
func (f Finder) lostLast(l *view.Node, id view.NodeID) Cause {
	if n := f.v.Node(id); n == nil || l.ProgressOf(id).Match > n.Log.Last() {
		return Cause{} // no message brings back acknowledged entries
	}
	return f.lost(l, func(m *view.Message) bool { return m.From == l.ID && m.To == id })
}

func (f Finder) lossyLink(from, to view.NodeID) Cause {
	if r := f.v.Links.Rule(view.Link{From: from, To: to}); r != nil && r.LossPercent > 0 {
		return Between(Link, from, to, view.SayLossy(from, to, r.LossPercent)).delaying()
	}
	return Cause{}
}

func (f Finder) isInFlight(matches func(*view.Message) bool) bool {
	return slices.ContainsFunc(f.v.Messages, func(m view.InFlight) bool { return matches(m.Message) })
}

// held returns why the matching message that is due first does not arrive by the next tick.
func (f Finder) held(matches func(*view.Message) bool) Cause {
	all := slices.DeleteFunc(slices.Clone(f.v.Messages), func(m view.InFlight) bool { return !matches(m.Message) || m.Due == view.OnWire })
	if len(all) == 0 {
		return Cause{}
	}
	m := slices.MinFunc(all, func(a, b view.InFlight) int { return cmp.Compare(a.Due, b.Due) })
	if o := f.v.Obstacle(m.To, m.To); o.Exists() {
		return OfObstacle(f.v, o).saying(say.New("#%d %v->%v %v has not arrived: %s", m.ID, m.From, m.To, m.Type, o.Text()))
	}
	if ticks := int(m.Due) - f.v.Tick; ticks > 1 {
		return Between(Message, m.From, m.To, say.New("#%d %v->%v %v is delayed for %d more ticks", m.ID, m.From, m.To, m.Type, ticks)).delaying()
	}
	return Cause{}
}

// lastEnd returns the last delivery or loss of a matching message since l got its role, and its step. The event is
// nil for none.
func (f Finder) lastEnd(l *view.Node, matches func(*view.Message) bool) (int, *view.Event) {
	step, e := f.h.Last(f.at, func(_ int, e *view.Event) bool {
		ends := e.Kind == view.Delivered || e.Kind == view.Lost || e.Kind == view.Dropped
		return ends && matches(e.Message()) || e.Kind == view.RoleChanged && e.Node == l.ID
	})
	if e != nil && e.Kind == view.RoleChanged {
		return step, nil
	}
	return step, e
}

// lost returns the loss of the last matching message, unless another one is in flight.
func (f Finder) lost(l *view.Node, matches func(*view.Message) bool) Cause {
	step, e := f.lastEnd(l, matches)
	if e == nil || e.Kind == view.Delivered || f.isInFlight(matches) {
		return Cause{}
	}
	m := e.Message()
	if e.Kind == view.Dropped {
		return Between(Message, m.From, m.To, say.New("#%d %v->%v %v was dropped in step %d", m.ID, m.From, m.To, m.Type, step)).delaying()
	}
	return Between(Message, m.From, m.To, say.New("#%d %v->%v %v was lost in step %d: %s", m.ID, m.From, m.To, m.Type, step, view.Past(e.Reason))).delaying()
}

// OfSnapshot returns why the leader's snapshot does not help a member: it is too old, or its report is missing.
func (f Finder) OfSnapshot(n *view.Node) Cause {
	if f.leader == nil || !f.leader.Config.Has(n.ID) {
		return Cause{}
	}
	return First(f.unusableSnapshot(f.leader, n.ID), f.unreported(f.leader, n.ID))
}

// unusableSnapshot returns the cause for a member that needs a snapshot, if the leader's snapshot is older than its membership.
func (f Finder) unusableSnapshot(l *view.Node, id view.NodeID) Cause {
	if n := f.v.Node(id); !l.Broken.Has(rule.SkipSnapshotConfState) || n == nil || n.Unobserved() || n.Log.Last() >= l.Log.Compacted {
		return Cause{}
	}
	_, end := f.lastEnd(l, func(m *view.Message) bool { return m.From == l.ID && m.To == id && m.Snapshot != nil })
	if end == nil {
		return Cause{}
	}
	sent := end.Message().Snapshot
	if sent.Config.Has(id) || sent.Index != l.Disk.Snapshot {
		return Cause{}
	}
	c := Of(Snapshot, id, say.New("%v ignores the snapshot of leader %v, because its ConfState %v lacks %v (%v)", id, l.ID, &sent.Config, id, rule.SkipSnapshotConfState))
	c.Repair = append([]string{"snapshot " + f.v.Word(l.ID)}, f.unreported(l, id).Repair...)
	return c
}

// unreported returns the cause for a member that lacks a snapshot whose report the leader has omitted.
func (f Finder) unreported(l *view.Node, id view.NodeID) Cause {
	isNeeded := func(m *view.Message) bool { return m.To == id && m.Snapshot != nil && nodefacts.Carries(m, l, 0) }
	if p := l.ProgressOf(id); p.State != view.StateSnapshot || f.v.Node(id).Log.Compacted > p.Match || f.isInFlight(isNeeded) {
		return Cause{}
	}
	sent, end := f.lastEnd(l, isNeeded)
	_, omitted := f.h.Since(sent).Last(f.at, func(_ int, e *view.Event) bool {
		return e.Kind == view.Omitted && e.Rule() == rule.NoReportSnapshot && e.Node == l.ID && e.Peer == id
	})
	if end == nil || omitted == nil {
		return Cause{}
	}
	text := say.New("leader %v sends %v no entries, because it has not called ReportSnapshot (%v)", l.ID, id, rule.NoReportSnapshot)
	if loss := First(f.lost(l, isNeeded), f.crashSince(sent, id)); loss.Text != nil {
		text = say.New("%s; %s", text, loss.Text)
	}
	report := fmt.Sprintf("report-snapshot %s->%s failed", f.v.Word(l.ID), f.v.Word(id))
	return Cause{Text: text, Fault: Fault{Kind: Snapshot, Node: id}, Repair: []string{report}}
}

// crashSince returns the crash after which a node's log lacks the snapshot that it got in a step. The file can remain.
func (f Finder) crashSince(got int, id view.NodeID) Cause {
	step, e := f.h.Since(got).Last(f.at, func(step int, e *view.Event) bool {
		if e.Kind != view.Crashed || e.Node != id {
			return false
		}
		was := f.h.Step(step - 1).View.Node(id) // a program can crash in its first start
		return was != nil && f.h.Step(step).View.Node(id).Log.Last() < was.Log.Compacted
	})
	if e == nil {
		return Cause{}
	}
	return because(say.New("%v crashed in step %d, which left its log without the snapshot", id, step))
}
