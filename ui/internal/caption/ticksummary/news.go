package ticksummary

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// News is a sentence about a summary. It tells what has happened, and predicts nothing. Each has a check in ui/internal/truth.
type News struct {
	Text *say.Text
	// Node is the node that the sentence is about, 0 for none.
	Node view.NodeID
}

// News returns the events of a summary, the most important first. Running timers and heartbeats are no news: see Routine.
func (s *Summary) News() (all []News) {
	add := func(text *say.Text, id view.NodeID) {
		if text != nil {
			all = append(all, News{text, id})
		}
	}
	addFirst := func(rules ...func(*Row) *say.Text) {
		for _, rule := range rules {
			if i := slices.IndexFunc(s.Rows, func(r Row) bool { return rule(&r) != nil }); i >= 0 {
				add(rule(&s.Rows[i]), s.Rows[i].Now.ID)
			}
		}
	}
	addFirst(overwrote, lostUnsaved, lostQuorum, s.won, s.ledBriefly)
	add(s.newSplitVote(), 0)
	addFirst(wentDown, started, abortedTransfer, s.failedPreVote, endedPreVote, refusedCampaign)
	addFirst(s.campaigned, s.ignoredInLease, gaveWay, s.voted, s.refusedVotes, endedStall)
	addFirst(replacedChange, appliedChange, committed, appliedSnapshot, sentSnapshot, s.rejected, s.received, s.learntCommit)
	return all
}

// Routine returns the sentences for a summary without news, the most important first.
func (s *Summary) Routine() []*say.Text {
	all := append(DiskWaits(s.After), s.slowClock(), SplitVote(s.After), s.learntTerm(), s.acknowledged(), s.passedCheck(), s.heartbeats())
	all = append(all, s.staleLeader(), s.staleHeartbeat(), s.nearestTimeout())
	if all = slices.DeleteFunc(all, func(t *say.Text) bool { return t == nil }); len(all) > 0 {
		return all
	}
	return []*say.Text{say.New("The clock is at tick %d.", s.After.Tick)}
}

func lostQuorum(r *Row) *say.Text {
	if r.SteppedDown == nil || r.SteppedDown.Peer != 0 {
		return nil
	}
	return steppedDown(r.SteppedDown)
}

// gaveWay tells of a leader that has seen a higher term. The election of that term is more important.
func gaveWay(r *Row) *say.Text {
	if r.SteppedDown == nil || r.SteppedDown.Peer == 0 {
		return nil
	}
	return steppedDown(r.SteppedDown)
}

func steppedDown(e *view.Event) *say.Text {
	return say.New("%v has stepped down: %s.", e.Node, e.Reason)
}

func abortedTransfer(r *Row) *say.Text {
	e := r.AbortedTransfer
	if e == nil {
		return nil
	}
	return say.New("%v has given up the transfer to %v: %s.", e.Node, e.Peer, e.Reason)
}

func wentDown(r *Row) *say.Text {
	if !r.wentDown || !r.Now.Down() || r.unsaved != nil {
		return nil
	}
	if r.Now.Removed {
		return say.New("%v was removed, and has stopped.", r.Now.ID)
	}
	return say.New("%v has gone down.", r.Now.ID)
}

func started(r *Row) *say.Text {
	switch {
	case !r.started || !r.Now.Up:
		return nil
	case r.wentDown:
		return say.New("%v has gone down, and has restarted from its disk.", r.Now.ID)
	}
	return say.New("%v has started.", r.Now.ID)
}

// hasEndedStall reports whether the node has missed the last tick of a stall.
func (r *Row) hasEndedStall() bool { return r.missedTick && !r.wentDown && r.Now.StalledTicks == 0 }

func endedStall(r *Row) *say.Text {
	if !r.hasEndedStall() {
		return nil
	}
	return say.New("The stall of %v has ended.", r.Now.ID)
}

func replacedChange(r *Row) *say.Text { return r.replacedChange }

// SayReplacedChange tells of an event of view.ReplacedChangeEvent. The reason of a pending change has raft's applied
// index, which can be out of date at the end of the tick.
func SayReplacedChange(step *view.Step, e *view.Event) *say.Text {
	n, change := step.View.Node(e.Node), say.New("a membership change")
	at := notation.Writer{}.Position(n.Log.Term(e.Index), e.Index)
	if n.PendingConfIndex <= n.RaftApplied() {
		return say.New("%v has replaced a membership change with the no-op entry %s: %s.", n.ID, at, e.Reason)
	}
	if first := &step.Events[0]; first.Kind == view.ConfigProposed { // otherwise a follower has forwarded it
		change = first.Reason
	}
	return say.New("%v has replaced %s with the no-op entry %s: raft still counted index %d as pending.", n.ID, change, at, n.PendingConfIndex)
}

// appliedChange tells of a leader's configuration change, unless the news of its commit names that entry.
func appliedChange(r *Row) *say.Text {
	if r.appliedChange == nil {
		return nil
	}
	e := r.appliedChange.Entry()
	if e.Index == r.Now.Commit && committed(r) != nil {
		return nil
	}
	return say.New("%v has applied %s.", r.Now.ID, notation.Writer{}.SayEntry(e, maxData))
}

// maxData is the number of columns for the content of an entry.
const maxData = 30

// committed tells what a leader has committed. The no-op entry of a new leader belongs to its election.
func committed(r *Row) *say.Text {
	n := r.Now
	e := n.Log.Entry(n.Commit)
	isOfOwnTerm := e != nil && e.Term == n.Term
	if !leads(n) || n.Commit <= r.Was.Commit || !isOfOwnTerm {
		return nil
	}
	awaitsSave := n.Saved() < n.Commit && n.Threads == nil
	switch {
	case awaitsSave:
		return nil
	case len(e.Data) == 0 && r.became(view.Leader):
		return nil
	}
	return say.New("%v has committed its log up to %s.", n.ID, notation.Writer{}.SayEntry(e, maxData))
}

func appliedSnapshot(r *Row) *say.Text {
	if r.AppliedSnapshot == nil {
		return nil
	}
	return say.New("%v has applied a snapshot at index %d.", r.Now.ID, r.AppliedSnapshot.Index)
}

func sentSnapshot(r *Row) *say.Text {
	if r.sentSnapshot == nil {
		return nil
	}
	return say.New("%v has sent a snapshot to %v.", r.Now.ID, r.sentSnapshot.To)
}

// rejected tells of a follower whose rejection of a MsgApp is still in flight.
func (s *Summary) rejected(r *Row) *say.Text {
	i := slices.IndexFunc(s.After.Messages, func(m view.InFlight) bool {
		return m.Type == raftpb.MsgAppResp && m.Reject && m.From == r.Now.ID && int(m.Sent) == s.After.Tick
	})
	if i < 0 {
		return nil
	}
	m := s.After.Messages[i]
	return say.New("%v has rejected a MsgApp: its log did not match at index %d.", m.From, m.Index)
}

// received tells which followers have the same new end of the log as this one.
func (s *Summary) received(r *Row) *say.Text {
	hasReceived := func(o *Row) bool {
		isKnown := !o.Was.Unknown.Has(view.FactLog)
		return isKnown && follows(o.Now) && o.Was.Role != view.Leader && o.Now.Log.Last() > o.Was.Log.Last() && o.Now.Log.Last() == r.Now.Log.Last()
	}
	if !hasReceived(r) || s.hasElected() {
		return nil
	}
	return say.New("The entries up to %d have reached %s.", r.Now.Log.Last(), list(s.where(hasReceived)))
}

// learntCommit tells which followers have only got the same new commit index as this one.
func (s *Summary) learntCommit(r *Row) *say.Text {
	hasLearnt := func(o *Row) bool {
		return follows(o.Now) && o.Now.Commit > o.Was.Commit && o.Now.Commit == r.Now.Commit && o.Now.Log.Last() == o.Was.Log.Last()
	}
	if !hasLearnt(r) {
		return nil
	}
	return say.New("The commit index %d has reached %s.", r.Now.Commit, list(s.where(hasLearnt)))
}

// learntTerm tells which followers have moved to the term of the leader.
func (s *Summary) learntTerm() *say.Text {
	leader := s.After.Node(s.After.Leader())
	if leader == nil {
		return nil
	}
	ids := s.where(func(r *Row) bool {
		return follows(r.Now) && r.Now.Term == leader.Term && r.Was.Term < leader.Term && !r.Was.HidesTerm()
	})
	if ids == nil {
		return nil
	}
	return say.New("Term %d has reached %s.", leader.Term, list(ids))
}

// acknowledged tells of the acknowledgements that a leader has got.
func (s *Summary) acknowledged() *say.Text {
	for _, r := range s.Rows {
		if ids := r.acknowledgers(); ids != nil {
			return say.New("%v has got an acknowledgement from %s.", r.Now.ID, list(ids))
		}
	}
	return nil
}

// heartbeats tells whose timers the heartbeats of the newest leader have reset, or else what has become of them.
func (s *Summary) heartbeats() *say.Text {
	leader := s.After.Leader()
	reset := s.where(func(r *Row) bool {
		return r.ResetBy != nil && r.ResetBy.From == leader && r.ResetBy.Type == raftpb.MsgHeartbeat
	})
	isCut := func(id view.NodeID) bool { return s.After.Links.Between(leader, id) != nil }
	if beforeCut := slices.DeleteFunc(slices.Clone(reset), func(id view.NodeID) bool { return !isCut(id) }); len(beforeCut) > 0 {
		return say.New("%v no longer reaches %s, but a heartbeat from before the cut has still arrived.", leader, list(beforeCut))
	}
	if late := s.where(s.hasLateHeartbeat); late != nil {
		return say.New("The leader is down, but a heartbeat that it had sent before has still reached %s.", list(late))
	}
	if reset != nil {
		return say.New("A heartbeat of %v has reset the election timer of %s.", leader, list(reset))
	}
	for _, w := range s.Waves {
		switch {
		case w.Hub != leader || w.First.Type != raftpb.MsgHeartbeat:
		case w.Fate == InFlight:
			return say.New("Heartbeats of %v are still in flight.", leader)
		case w.Fate == Lost && s.After.Node(w.Peers[0]) != nil && s.After.Node(w.Peers[0]).Up:
			return say.New("The heartbeats of %v to %s were lost.", leader, list(w.Peers))
		}
	}
	if n := s.After.Node(leader); n != nil && n.HeartbeatElapsed > 0 && n.StalledTicks == 0 {
		return say.New("The heartbeat timer of %v is at %d of %d.", leader, n.HeartbeatElapsed, s.After.Timing.Heartbeat)
	}
	return nil
}

func (s *Summary) hasLateHeartbeat(r *Row) bool {
	isSender := func(n *view.Node) bool { return n.ID == r.ResetBy.From && n.Down() }
	return s.After.Leader() == 0 && r.ResetBy != nil && r.ResetBy.Type == raftpb.MsgHeartbeat && slices.ContainsFunc(s.After.Nodes, isSender)
}

// nearestTimeout names the voter that is nearest to its election timeout, and those with the same timer.
// It says nothing if all timers were just reset.
func (s *Summary) nearestTimeout() *say.Text {
	v := s.After
	left := func(id view.NodeID) int { return ticksToTimeout(v.Node(id)) }
	ids := s.where(func(r *Row) bool {
		n := r.Now
		isKeptQuiet := r.ResetBy != nil && n.Lead != 0
		hasRunningTimer := hasTimers(n) && !leads(n) && n.StalledTicks == 0 && n.FsyncLeft == 0 && n.ClockPercent() > 0
		return hasRunningTimer && WhyNoCampaign(n) == nil && !isKeptQuiet
	})
	if ids == nil {
		return nil
	}
	isOfAll := !slices.ContainsFunc(s.Rows, func(r Row) bool { return r.ResetBy != nil })
	first := v.Node(slices.MinFunc(ids, func(a, b view.NodeID) int { return cmp.Compare(left(a), left(b)) }))
	ids = slices.DeleteFunc(ids, func(id view.NodeID) bool {
		n := v.Node(id)
		return n.ElectionElapsed != first.ElectionElapsed || n.ElectionTimeout != first.ElectionTimeout || n.ClockSkew != first.ClockSkew
	})
	if isOfAll && awaitsTimeout(v) {
		return say.New("Nobody leads, so the nodes wait for an election timeout. The timer of %s is nearest: %d of %d.", list(ids), first.ElectionElapsed, first.ElectionTimeout)
	}
	text := say.New("The election timer of %s is at %d of %d.", list(ids), first.ElectionElapsed, first.ElectionTimeout)
	if first.ClockSkew != 0 {
		text = say.New("%s With a clock at %d%%, the rest takes at most %d ticks.", text, first.ClockPercent(), ticksToTimeout(first))
	}
	if v.KnownLeader() == 0 && !v.HasRemote() && SplitVote(v) == nil {
		return say.New("Nobody leads. %s", text)
	}
	return text
}

// awaitsTimeout reports whether only followers run, whose timers all count alike, and nothing else is pending.
func awaitsTimeout(v *view.View) bool {
	isBusy := func(n *view.Node) bool {
		return n.Up && (n.Role != view.Follower || n.StalledTicks > 0 || why.HasUnfinishedReady(n))
	}
	isQuiet := len(v.Messages) == 0 && !slices.ContainsFunc(v.Nodes, isBusy)
	sharesClock := !v.HasRemote() && !v.HasOwnSpeeds()
	return isQuiet && sharesClock && SplitVote(v) == nil && !why.StandingOf(v).QuorumLost
}

// staleLeader tells of a leader that another one has replaced.
func (s *Summary) staleLeader() *say.Text {
	v := s.After
	for _, id := range v.Leaders() {
		switch n := v.Node(id); {
		case n.Term == v.Node(v.Leader()).Term:
		case v.Timing.CheckQuorum || n.Remote:
			return say.New("%v still leads the older term %d.", id, n.Term)
		default:
			return say.New("%v still leads the older term %d, and CheckQuorum is off.", id, n.Term)
		}
	}
	return nil
}

// staleHeartbeat tells of a heartbeat that has come too late.
func (s *Summary) staleHeartbeat() *say.Text {
	for _, r := range s.Rows {
		if m := r.ignoredHeartbeat(); m != nil {
			return say.New("%v has ignored a heartbeat of the older term %d.", r.Now.ID, m.Term)
		}
	}
	return nil
}

// ignoredHeartbeat returns the heartbeat of an older term that the node has ignored, nil for none.
func (r *Row) ignoredHeartbeat() *view.Message {
	if r.Ignored == nil {
		return nil
	}
	if m := r.Ignored.Message(); m.Type == raftpb.MsgHeartbeat && m.Term < r.Ignored.Term {
		return m
	}
	return nil
}

// where returns the nodes for whose rows a condition holds.
func (s *Summary) where(holds func(*Row) bool) (ids []view.NodeID) {
	for i := range s.Rows {
		if holds(&s.Rows[i]) {
			ids = append(ids, s.Rows[i].Now.ID)
		}
	}
	return ids
}

func leads(n *view.Node) bool { return n.Up && n.Role == view.Leader }

func follows(n *view.Node) bool { return n.Up && n.Role == view.Follower && n.Lead != 0 }

// list returns "n1", "n1 and n2" or "n1, n2, n3".
func list(ids []view.NodeID) say.Sayer {
	if len(ids) == 2 {
		return say.Join(ids, " and ")
	}
	return say.Join(ids, ", ")
}
