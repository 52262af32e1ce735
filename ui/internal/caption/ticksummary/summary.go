// Package ticksummary summarizes one tick of a cluster: what it has done to the timer and the state of each node, and which
// messages it has moved. A summary is computed from recorded steps alone, and knows nothing of the screen.
//
// A summary has the tick of each node, and all that follows from it. history.TickSpan says where that ends. It also has the
// rest of the tick before: the user's commands and the pending work, unless the user has stepped through that. See Begin.
//
// The tick summary on the screen, the network, the caption and the inspector all read the result of [At]. It ranks the
// tick's Readies as the notation does, and the box shows the most important one.
package ticksummary

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Summary is what has happened in some consecutive steps. It is immutable.
type Summary struct {
	// Before and After are the cluster around the steps. After.Tick is the number of the tick.
	Before, After *view.View
	Phase         Phase
	// Skipped is the number of earlier steps of a very long tick that the summary leaves out.
	Skipped int
	// HasRest is set if the first steps are the rest of an earlier tick, and so have its number.
	HasRest bool
	// Rows has a row for each node of After.
	Rows []Row
	// Waves are the messages that have ended in the steps, or are in flight after them.
	Waves []Wave
	// Readies are the Readies that the nodes have taken, in their order.
	Readies []Ready
	// Chart has the recent ticks, oldest first. The last column is for After.Tick.
	Chart []Column
}

// Ready is a Ready that a node has taken.
type Ready struct {
	Node view.NodeID
	// Number is the Ready's number on its node, and Step the step that has taken it.
	Number         uint64
	Step           int
	OnlyHeartbeats bool
	// Reaction is that to the node's inputs since its previous Ready.
	Reaction
	// place and isRare are its rank in the notation. Only a tick that has ended has them.
	place  int
	isRare bool
}

// Phase says which part of a tick a summary has.
type Phase uint8

// The phases.
const (
	Ended   Phase = iota // the whole tick
	Open                 // the beginning of a tick, whose rest is pending
	Between              // the steps since the end of the tick
)

// Row is what has happened to one node.
type Row struct {
	// Was and Now are the node around the steps. For a new node, Was is its first state.
	Was, Now *view.Node
	// Ticks is the number of times that its raft has ticked.
	Ticks int
	// Ticked is the node's state just before its timer last ran out. If the timer did not run out, it is the state before
	// the last tick. It is nil if the node had no tick.
	Ticked *view.Node
	// RanOut is set if electionElapsed has reached its limit, and raft has acted on that.
	RanOut bool
	// Roles are the roles that the node has taken, in their order. A repeated campaign counts too.
	Roles []view.Role
	// ResetBy is the last message that has reset the election timer, nil for none. ResetAt is electionElapsed before that.
	ResetBy *view.Message
	ResetAt int32
	// SentHeartbeats is set if the node has given heartbeats to the network.
	SentHeartbeats bool
	// Each of these is the last such event of the node, nil for none. Refusal is that of a campaign after a timeout.
	Refusal, SteppedDown, AbortedTransfer, AppliedSnapshot, Ignored *view.Event

	// Unanswered are the messages that the node has got, and that have led to no Ready in the summary. Rest is its reaction
	// to these, and to its other inputs after its last Ready.
	Unanswered []*view.Message
	Rest       Reaction

	// pending and untaken are the reaction and the messages that wait for the node's next Ready.
	pending Reaction
	untaken []*view.Message
	// way has the roles, and also "down". It begins with the state before them, or with "timeout".
	way []any
	// tickedAt is the step of the tick for which Ticked is the state.
	tickedAt int
	// cutTicks is the number of ticks of its election timeout in which a partition has cut it off from its leader.
	cutTicks int
	// wentDown and started are set if the node's process has done so. missedTick is set if a stall has kept a tick from raft.
	wentDown, started, missedTick bool
	// hasJoined is set if the node did not exist before the first step.
	hasJoined bool
	// wonTerm is the last term that the node has won, 0 for none.
	wonTerm uint64
	// endedBy is the message that has made the node a follower after its last campaign, nil for none. endedRole is the role
	// that it had then.
	endedBy   *view.Message
	endedRole view.Role
	// handedOverBy is the leader whose MsgTimeoutNow has begun the node's last campaign, 0 for none.
	handedOverBy view.NodeID
	// sentSnapshot is the last MsgSnap that the node has given to the network, nil for none.
	sentSnapshot *view.Message
	// ignoredVote is the last vote request that the node has ignored within a lease. appliedChange is the last
	// configuration change that it has applied as a leader. Each is nil for none.
	ignoredVote, appliedChange *view.Event
	// replacedChange tells of the last configuration change that its raft has replaced with an empty entry, nil for none.
	replacedChange *say.Text
	// overwrote is the node's first event of that kind. unsaved has the entries that its last crash has lost. Both can be nil.
	overwrote *view.Event
	unsaved   *lostEntries
	// hasRejected is set if the node has rejected a MsgApp.
	hasRejected bool
	// answered and added are the voters that have counted in a leader's quorum check: see explainCheck.
	answered, added []view.NodeID
}

// maxSteps limits the steps that a summary reads, so that its cost does not depend on the history.
const maxSteps = 20_000

// At returns the summary of the tick to which a step belongs, up to that step. It reads no later step. It returns nil for
// a recording, which has no clock.
func At(kept *history.Kept, at int) *Summary { return Update(nil, kept, at) }

// Update returns the same summary as At. It is faster with the summary of a nearby step of the same cluster, which can be nil.
func Update(nearby *Summary, kept *history.Kept, at int) *Summary {
	if kept.Step(at).IsRecorded() {
		return nil
	}
	s := Of(kept, afterCrashes(kept, Begin(kept, at), at), at)
	switch tick := kept.Tick(s.After.Tick, at); {
	case tick.IsOpen:
		s.Phase = Open
	case tick.Last < at:
		s.Phase = Between
	default:
		s.rankReadies(kept)
	}
	var known []Column
	if nearby != nil {
		known = nearby.Chart
	}
	s.Chart = extendChart(known, kept, at, MaxColumns)
	return s
}

// Begin returns the step after which the summary of a step begins. That is the previous end of a tick, unless earlier
// commands have done work between that end and the move of the clock. The user has seen that work.
func Begin(kept *history.Kept, at int) int {
	end, first := PreviousEnd(kept, at), kept.Step(kept.Tick(kept.Step(at).Tick, at).First)
	for i := first.Step - 1; i > max(end, first.Step-maxSteps); i-- {
		step := kept.Step(i)
		isWork := step.Kind.IsWork() || step.Kind == view.KindTick
		if isWork && step.Command != first.Command {
			return i
		}
	}
	return end
}

// afterCrashes moves the beginning of a summary past the crashes before its tick, which have had their own captions. One that
// has cost an entry stays, and so does that of a node which runs again.
func afterCrashes(kept *history.Kept, begin, at int) int {
	now := kept.Step(at)
	for i := begin + 1; kept.Step(min(i, at)).Tick < now.Tick && kept.Step(i).Kind == view.KindControl; i++ {
		for _, r := range Of(kept, i-1, i).Rows {
			if r.unsaved != nil {
				return begin
			}
			if r.wentDown && now.View.Node(r.Now.ID).Down() {
				begin = i
			}
		}
	}
	return begin
}

// PreviousEnd returns the last step before `at` in which a tick has ended, or else the oldest step.
func PreviousEnd(kept *history.Kept, at int) int {
	tick := kept.Tick(kept.Step(at).Tick, at)
	switch {
	case tick.Last < at:
		return tick.Last
	case tick.First == kept.Oldest():
		return tick.First
	}
	return kept.Tick(kept.Step(tick.First-1).Tick, at).Last
}

// Next returns the number of the first tick that ends after the step `at`. That tick may not have run yet.
func Next(kept *history.Kept, at, newest int) int {
	tick := kept.Tick(kept.Step(at).Tick, newest)
	if tick.IsOpen || at < tick.Last {
		return tick.Number
	}
	return tick.Number + 1
}

// Of returns the summary of the steps after `before`, up to last. It has no Phase and no Chart.
func Of(kept *history.Kept, before, last int) *Summary {
	from := max(before, last-maxSteps)
	s := &Summary{Before: &kept.Step(from).View, After: &kept.Step(last).View, Skipped: from - before}
	for _, n := range s.After.Nodes {
		s.Rows = append(s.Rows, Row{Was: s.Before.Node(n.ID), Now: n})
	}
	for i := from + 1; i <= last; i++ {
		s.addStep(&kept.Step(i-1).View, kept.Step(i))
	}
	s.HasRest = from < last && kept.Step(from+1).Tick < s.After.Tick
	for i := range s.Rows {
		s.Rows[i].closeInputs()
		s.Rows[i].explainCheck(kept)
		s.Rows[i].countCutTicks(kept, s.After)
	}
	for _, m := range s.After.Messages {
		s.addMessage(s.After, m.Message, InFlight)
	}
	return s
}

// Row returns the row of a node, nil if there is none.
func (s *Summary) Row(id view.NodeID) *Row {
	for i := range s.Rows {
		if s.Rows[i].Now.ID == id {
			return &s.Rows[i]
		}
	}
	return nil
}

func (s *Summary) addStep(before *view.View, step *view.Step) {
	for i := range s.Rows {
		r := &s.Rows[i]
		if r.Was == nil {
			r.Was, r.hasJoined = step.View.Node(r.Now.ID), true
		}
		r.addLife(before.Node(r.Now.ID), step.View.Node(r.Now.ID))
	}
	for i := range step.Events {
		s.addEvent(before, step, &step.Events[i])
	}
	r, was, now := s.Row(step.Node), before.Node(step.Node), step.View.Node(step.Node)
	if r == nil || !hasTimers(was) || !hasTimers(now) {
		return
	}
	r.addInput(step, was, now)
	if campaigns(step, was, now) {
		r.handedOverBy = senderOfTimeoutNow(step)
	}
	if now.Role != was.Role || campaigns(step, was, now) {
		r.addRole(step, was, now)
	}
	switch {
	case step.Kind == view.KindTick:
		r.addTick(step, was, now)
	case step.Kind == view.KindDeliver && now.ElectionElapsed < was.ElectionElapsed && was.Role != view.Leader:
		r.ResetBy, r.ResetAt = step.Message, was.ElectionElapsed
	}
}

// senderOfTimeoutNow returns the sender of the MsgTimeoutNow that a step delivers, 0 for any other step.
func senderOfTimeoutNow(step *view.Step) view.NodeID {
	if step.Kind != view.KindDeliver || step.Message.Type != raftpb.MsgTimeoutNow {
		return 0
	}
	return step.Message.From
}

// addLife notes if a step has ended or started the node's process. was and now can be nil.
func (r *Row) addLife(was, now *view.Node) {
	switch {
	case was == nil || now == nil:
	case was.Up && now.Down():
		r.wentDown, r.unsaved = true, lostInCrash(was, now)
		r.addToWay(was.Role, down)
		r.closeInputs()
	case was.Down() && now.Up:
		r.started, r.ResetBy = true, nil
		r.addToWay(down, now.Role)
	}
}

func (r *Row) addRole(step *view.Step, was, now *view.Node) {
	r.Roles, r.endedBy = append(r.Roles, now.Role), nil
	switch {
	case now.Role == view.Leader:
		r.wonTerm = now.Term
	case now.Role == view.Follower:
		r.endedBy, r.endedRole = step.Message, was.Role
	}
	if was.Role != view.Leader && runsOut(step, was, now) {
		r.addToWay(say.Word("timeout"), now.Role)
	} else {
		r.addToWay(was.Role, now.Role)
	}
}

// down is the state of a node without a process.
var down = say.Word("down")

func (r *Row) addToWay(from, to any) {
	if r.way == nil {
		r.way = []any{from}
	}
	r.way = append(r.way, to)
}

// isEndedBy reports whether a message of one of the types has ended the node's last campaign, in which it had a role.
func (r *Row) isEndedBy(role view.Role, types ...raftpb.MessageType) bool {
	return r.endedBy != nil && r.endedRole == role && slices.Contains(types, r.endedBy.Type)
}

func (s *Summary) addEvent(before *view.View, step *view.Step, e *view.Event) {
	if m := e.Message(); m != nil && fates[e.Kind] != 0 {
		s.addMessage(before, m, fates[e.Kind])
	}
	r := s.Row(e.Node)
	if e.Kind == view.Took {
		rd := Ready{Node: e.Node, Number: e.Index, Step: step.Step, OnlyHeartbeats: step.NewReady() == nil}
		if r != nil {
			rd.Reaction = r.takeReaction()
		}
		s.Readies = append(s.Readies, rd)
	}
	if r != nil {
		r.addEvent(step, e)
	}
}

func (r *Row) addEvent(step *view.Step, e *view.Event) {
	for _, m := range e.SentMessages() {
		if m.Type == raftpb.MsgSnap {
			r.sentSnapshot = m
		}
		r.hasRejected = r.hasRejected || m.Type == raftpb.MsgAppResp && m.Reject
	}
	switch {
	case e.ReplacedChange():
		r.replacedChange = SayReplacedChange(step, e)
	case e.Kind == view.Refused && step.Kind == view.KindTick:
		r.Refusal = e
	case e.Kind == view.ConfigChanged && leads(step.View.Node(e.Node)):
		r.appliedChange = e
	case e.Kind == view.Overwrote:
		r.overwrote = cmp.Or(r.overwrote, e)
	case e.Kind == view.VoteIgnored:
		r.ignoredVote = e
	case e.Kind == view.Ignored:
		r.Ignored = e
	case e.Kind == view.SteppedDown:
		r.SteppedDown = e
	case e.Kind == view.TransferAborted:
		r.AbortedTransfer = e
	case slices.ContainsFunc(e.SentMessages(), func(m *view.Message) bool { return m.Type == raftpb.MsgHeartbeat }):
		r.SentHeartbeats = true
	case e.Kind == view.AppliedSnapshot:
		r.AppliedSnapshot = e
	}
}

// addTick counts a tick if raft has got it. A stalled node gets none, and a user's program need not call Tick.
func (r *Row) addTick(step *view.Step, was, now *view.Node) {
	switch {
	case was.StalledTicks > 0:
		r.missedTick = true
		return
	case runsOut(step, was, now):
		r.Ticked, r.tickedAt, r.RanOut = was, step.Step, true
	case now.ElectionElapsed != was.ElectionElapsed+1:
		return
	case !r.RanOut:
		r.Ticked, r.tickedAt = was, step.Step
	}
	r.Ticks++
}

// timedOut reports whether the election timer of the node has run out. That of a leader has another purpose.
func (r *Row) timedOut() bool { return r.RanOut && r.Ticked.Role != view.Leader }

func (r *Row) became(role view.Role) bool { return slices.Contains(r.Roles, role) }

// limitOf returns the value with which a tick compares the electionElapsed of a node: see tickElection and tickHeartbeat in
// raft.go.
func limitOf(v *view.View, n *view.Node) int32 {
	if n.Role == view.Leader {
		return int32(v.Timing.Election)
	}
	return n.ElectionTimeout
}

// runsOut reports whether a step is a tick in which electionElapsed has reached its limit, and has begun again.
func runsOut(step *view.Step, was, now *view.Node) bool {
	isTick := step.Kind == view.KindTick && was.StalledTicks == 0
	return isTick && now.ElectionElapsed == 0 && was.ElectionElapsed+1 >= limitOf(&step.View, was)
}

// campaigns reports whether a node has begun an election or a pre-vote in a step.
func campaigns(step *view.Step, was, now *view.Node) bool {
	if now.Role == view.PreCandidate { // a repeated pre-vote changes neither the role nor the term
		has := func(kind view.EventKind) bool {
			return slices.ContainsFunc(step.Events, func(e view.Event) bool { return e.Kind == kind })
		}
		return was.Role != now.Role || (runsOut(step, was, now) || has(view.Campaigned)) && !has(view.Refused)
	}
	return now.Role == view.Candidate && now.Term != was.Term
}

// hasTimers reports whether a node is up, and its timers are known. n can be nil.
func hasTimers(n *view.Node) bool { return n != nil && n.Up && !n.Unknown.Has(view.FactTimers) }
