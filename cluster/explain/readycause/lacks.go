package readycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file says what a step has not added to a Ready: a commit, an entry, or a message for a peer. It compares the recorded
// calls with the node's values around the step. If these do not decide the reason, a sentence has only the values.

// effect is what one step has done to the raft of a running node.
type effect struct {
	h        *history.Kept
	step     *view.Step
	was, now *view.Node
	// calls is empty if no call of the step has added to a Ready.
	calls []raftcalls.Call
}

// effectOf returns nil unless the node runs before and after the step, and both views are kept.
func effectOf(h *history.Kept, step int, id view.NodeID) *effect {
	if step <= h.Oldest() {
		return nil
	}
	e := &effect{h: h, step: h.Step(step), was: h.Step(step - 1).View.Node(id), now: h.Step(step).View.Node(id)}
	if e.was == nil || !e.was.Up || !e.now.Up {
		return nil
	}
	for _, c := range h.Since(step).CallsBefore(step + 1) {
		if c.Node == id {
			e.calls = append(e.calls, c)
		}
	}
	slices.Reverse(e.calls)
	return e
}

// has reports whether the node has an event of a kind in the step.
func (e *effect) has(kind view.EventKind) bool {
	return slices.ContainsFunc(e.step.Events, func(ev view.Event) bool { return ev.Node == e.now.ID && ev.Kind == kind })
}

// queued returns the messages that the calls have queued.
func (e *effect) queued() (all []raftcalls.Envelope) {
	for _, c := range e.calls {
		all = append(all, c.Messages.All()...)
	}
	return all
}

// sayLacks says what the step of a call has not added, and why.
func sayLacks(h *history.Kept, p *Part) []say.Sayer {
	e := effectOf(h, p.Step, p.Call.Node)
	if e == nil || !e.step.RunsRaft() {
		return nil
	}
	var lacks []say.Sayer
	isRefused := e.has(view.Ignored) || e.has(view.Refused) // the event has the reason
	if e.has(view.Delivered) && !isRefused {
		lacks = e.lacksOfMessage(e.step.Message)
	}
	if e.now.Role == view.Leader {
		lacks = slices.Concat(lacks, e.lacksOfBroadcast(), e.lacksOfHeartbeats())
	}
	return withoutNil(lacks)
}

// lacksOfMessage says what a delivered message has not done.
func (e *effect) lacksOfMessage(m *view.Message) []say.Sayer {
	keepsLead := e.was.Role == view.Leader && e.now.Role == view.Leader
	isOfMember := keepsLead && e.now.ProgressOf(m.From).ID != 0
	switch {
	case m.Type == raftpb.MsgApp:
		return []say.Sayer{e.sayKnownEntries(m)}
	case m.Type == raftpb.MsgHeartbeat:
		return []say.Sayer{e.sayReceivedCommit(m)}
	case m.Type == raftpb.MsgVoteResp, m.Type == raftpb.MsgPreVoteResp:
		return e.lacksOfVote(m)
	case !isOfMember:
	case m.Type == raftpb.MsgHeartbeatResp:
		return []say.Sayer{e.sayNothingToSend(e.now.ProgressOf(m.From))}
	case m.Type == raftpb.MsgAppResp && m.Reject:
		return []say.Sayer{e.sayIdleRejection(m), e.sayStale(m)}
	case m.Type == raftpb.MsgAppResp && e.now.Commit == e.was.Commit:
		return e.lacksOfCommit(m)
	}
	return nil
}

// sayKnownEntries explains a MsgApp whose entries the log has already.
func (e *effect) sayKnownEntries(m *view.Message) say.Sayer {
	if len(m.Entries) == 0 || e.has(view.Rejected) {
		return nil
	}
	last := &m.Entries[len(m.Entries)-1]
	if last.Index > e.was.Commit && e.was.Log.Term(last.Index) != last.Term {
		return nil
	}
	return say.New("it appends nothing, because %v has the entries up to index %d already", e.now.ID, last.Index)
}

// lacksOfVote explains an answer to a vote request that has won no election. raft logs its count of the answers.
func (e *effect) lacksOfVote(m *view.Message) []say.Sayer {
	asker := view.Candidate
	if m.Type == raftpb.MsgPreVoteResp {
		asker = view.PreCandidate
	}
	var result say.Sayer
	switch {
	case e.now.Term != e.was.Term:
		return nil
	case e.was.Role != asker:
		return []say.Sayer{say.New("%v is a %v, and counts no %v", e.now.ID, say.Word(e.was.Role.String()), m.Type)}
	case e.now.Role == asker:
		result = say.New("the election is not decided yet: %v needs the votes of a majority of %v", e.now.ID, e.now.Config)
	case e.now.Role == view.Follower:
		result = say.New("%v has lost the election: too many voters have refused for a majority", e.now.ID)
	default:
		return nil
	}
	return append([]say.Sayer{result}, e.quoteLog()...)
}

// quoteLog returns the lines that the node's raft has logged in the step.
func (e *effect) quoteLog() (lines []say.Sayer) {
	for _, ev := range e.step.Events {
		if ev.Kind == view.Raft && ev.Node == e.now.ID {
			lines = append(lines, say.New("raft logs: %s", ev.Reason))
		}
	}
	return lines
}

// lacksOfCommit says why an acknowledgement has not moved the commit index (maybeCommit in raft.go).
func (e *effect) lacksOfCommit(m *view.Message) (lacks []say.Sayer) {
	leader := e.now
	switch {
	case m.Index <= leader.Commit:
		return []say.Sayer{say.New("it commits nothing: it acknowledges index %d, and the commit index is %d already", m.Index, leader.Commit)}
	case leader.ProgressOf(m.From).Learner:
		return []say.Sayer{say.New("it commits nothing, because %v is a learner", m.From)}
	case m.Index > leader.Log.Last():
		return nil
	}
	term := leader.Log.Term(m.Index)
	hasEntry := func(id view.NodeID) bool { return leader.ProgressOf(id).Match >= m.Index }
	if !leader.Config.Majority(hasEntry) {
		lacks = append(lacks, sayTally(leader, term, m.Index))
	}
	if term < leader.Term {
		lacks = append(lacks, say.New("it commits nothing: %d/%d is from an earlier term, and raft counts nodes only for entries of term %d (Raft 5.4.2)",
			term, m.Index, leader.Term))
	}
	return lacks
}

// sayTally names the voters that have acknowledged an entry, which are no quorum.
func sayTally(leader *view.Node, term, index uint64) say.Sayer {
	var voters []view.NodeID
	for _, p := range leader.Progress {
		if !p.Learner && p.Match >= index {
			voters = append(voters, p.ID)
		}
	}
	names, c := say.Join(voters, ", "), leader.Config
	if c.Joint() {
		return say.New("it commits nothing: %d/%d is acknowledged only by %s, and needs a majority of each half of %v", term, index, names, c)
	}
	return say.New("it commits nothing: %d/%d is acknowledged only by %s, and needs %d of %d voters", term, index, names, view.Quorum(len(c.Voters)), len(c.Voters))
}

// sayIdleRejection has the values of a rejection that has not moved the leader back.
func (e *effect) sayIdleRejection(m *view.Message) say.Sayer {
	p := e.now.ProgressOf(m.From)
	if p.Next != e.was.ProgressOf(m.From).Next || len(e.queued()) > 0 {
		return nil
	}
	return say.New("it rejects index %d, but %v keeps match %d and next %d for %v", m.Index, e.now.ID, p.Match, p.Next, p.ID)
}

// sayStale says why raft takes a rejection for an old one (Progress.MaybeDecrTo), nil if it does not.
func (e *effect) sayStale(m *view.Message) say.Sayer {
	switch p := e.was.ProgressOf(m.From); {
	case p.State == view.StateReplicate && m.Index <= p.Match:
		return say.New("the rejection is stale: %v has acknowledged index %d", p.ID, p.Match)
	case p.State != view.StateReplicate && m.Index != p.Next-1:
		return say.New("the rejection is stale: in the state %v, raft accepts only one for next-1, which is %d", p.State, p.Next-1)
	}
	return nil
}

// sayNothingToSend explains the answer to a heartbeat after which the leader sends no entries.
func (e *effect) sayNothingToSend(p view.Progress) say.Sayer {
	switch {
	case len(e.calls) > 0: // it has added a MsgApp, or has confirmed a read
		return nil
	case p.Match >= e.now.Log.Last():
		return say.New("%v needs no MsgApp: it has acknowledged the whole log, up to index %d", p.ID, p.Match)
	}
	return e.sayUnsent(p)
}

// sendsLogTo reports whether the calls have queued a MsgApp or a MsgSnap for a peer.
func (e *effect) sendsLogTo(peer view.NodeID) bool {
	return slices.ContainsFunc(e.queued(), func(m raftcalls.Envelope) bool {
		return m.To == peer && (m.Type == raftpb.MsgApp || m.Type == raftpb.MsgSnap)
	})
}

// lacksOfBroadcast names the peers that get no message about a proposal or a new commit index (bcastAppend in raft.go).
func (e *effect) lacksOfBroadcast() (lacks []say.Sayer) {
	appends := func(c raftcalls.Call) bool { return c.Method == raftcalls.Step && c.Entries.Count > 0 }
	if !slices.ContainsFunc(e.calls, appends) && e.now.Commit == e.was.Commit {
		return nil
	}
	for _, p := range e.now.Progress {
		if p.ID != e.now.ID && !e.sendsLogTo(p.ID) {
			lacks = append(lacks, e.sayUnsent(p))
		}
	}
	return lacks
}

// sayUnsent says why a peer has got no MsgApp (maybeSendAppend in raft.go).
func (e *effect) sayUnsent(p view.Progress) say.Sayer {
	switch {
	case p.State == view.StateSnapshot:
		return say.New("%v gets no MsgApp: its progress is paused for the snapshot of index %d, until it has caught up or the program calls ReportSnapshot", p.ID, p.PendingSnapshot)
	case p.Paused && p.State == view.StateProbe:
		return say.New("%v gets no MsgApp: its progress is paused in the state probe, until it answers", p.ID)
	case p.Paused:
		return say.New("%v gets no MsgApp: its progress is paused, because its inflights are full (%d)", p.ID, p.Inflight)
	case p.Next <= e.now.Log.Compacted && !p.RecentActive:
		return say.New("%v gets no message: it needs a snapshot, and raft sends one only to a peer that is recently active", p.ID)
	}
	return say.New("%v gets no MsgApp; its progress has the state %v, match %d and next %d", p.ID, p.State, p.Match, p.Next)
}

// lacksOfHeartbeats names the heartbeats that lack the leader's commit index.
func (e *effect) lacksOfHeartbeats() (lacks []say.Sayer) {
	queued := e.queued()
	for _, p := range e.now.Progress {
		if slices.Contains(queued, raftcalls.Envelope{Type: raftpb.MsgHeartbeat, To: p.ID}) {
			lacks = append(lacks, sayLowCommit(e.now, p.ID))
		}
	}
	return lacks
}

// sayReceivedCommit is sayLowCommit for the receiver of a heartbeat.
func (e *effect) sayReceivedCommit(m *view.Message) say.Sayer {
	w := walk{h: e.h}
	link := w.message(e.step.Step, m.ID)
	if link == nil || link.Copy != 0 {
		return nil
	}
	return sayLowCommit(e.h.Step(link.Step).View.Node(m.From), m.To)
}

// sayLowCommit says why a leader's heartbeat has less than its commit index (sendHeartbeat in raft.go), nil if it has not.
func sayLowCommit(leader *view.Node, to view.NodeID) say.Sayer {
	p := leader.ProgressOf(to)
	if p.ID == 0 || p.Match >= leader.Commit {
		return nil
	}
	return say.New("the heartbeat for %v has the commit index %d and not %d, because it may not exceed the match of %[1]v", to, p.Match, leader.Commit)
}
