package raw

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Breaker makes an unmodified raft break the rules of rule.Algorithm. It changes a message or private fields around one
// call, and only if raft then decides differently. All such interventions are in this file.
type Breaker struct {
	// Broken are the rules to break. They can change between calls.
	Broken rule.Set
	// Report gets the Deviated event of each intervention.
	Report func(view.Event)

	raft breakable
	decisive
	// log returns the log before the current call.
	log func() *view.Log
	// finish ends the intervention in the current call of Step, nil for none.
	finish   func()
	misleads bool
	// skippedTimeout is the random election timeout that a fixed one replaces, 0 for none.
	skippedTimeout int
}

// Misleads reports whether raft works with changed values at the moment. Its log lines are then false.
func (b *Breaker) Misleads() bool { return b.misleads }

func (b *Breaker) isActive() bool { return b.Broken&rule.Algorithm != 0 }

func (b *Breaker) leads() bool { return b.raft.BasicStatus().RaftState == raft.StateLeader }

func (b *Breaker) state() view.Node {
	s := b.raft.BasicStatus()
	return view.Node{ID: view.NodeID(s.ID), Term: s.Term, Vote: view.NodeID(s.Vote), Lead: view.NodeID(s.Lead), Commit: s.Commit, Log: b.log()}
}

func (b *Breaker) report(r rule.Rule, e view.Event, what *say.Text) {
	e.Kind, e.Reason = view.Deviated, what
	e.SetSubject(r)
	b.Report(e)
}

// aboutEntries returns an event about the entries first..last.
func aboutEntries(first, last uint64) view.Event {
	return view.Event{Index: first, Count: int32(last + 1 - first)}
}

func requestOf(m *raftpb.Message) *view.Message {
	return &view.Message{Type: m.Type, From: view.NodeID(m.From), Term: m.Term, LogTerm: m.LogTerm, Index: m.Index}
}

// beforeStep can change a message that raft is about to get. afterCall must follow the call.
func (b *Breaker) beforeStep(m *raftpb.Message) {
	if !b.isActive() {
		return
	}
	switch m.Type {
	case raftpb.MsgVote, raftpb.MsgPreVote:
		b.changeVote(m)
	case raftpb.MsgApp:
		b.changeAppend(m)
	case raftpb.MsgAppResp:
		b.commitOldTerm(m)
	}
}

// afterCall follows each call in which raft can step a message.
func (b *Breaker) afterCall() {
	if !b.isActive() {
		return
	}
	if b.finish != nil {
		b.finish()
	}
	if b.Broken.Has(rule.MinorityElect) {
		b.addMissingVote(raft.StatePreCandidate)
		b.addMissingVote(raft.StateCandidate)
	}
	b.finish, b.misleads = nil, false
}

// RejectionOf is view.Node.RejectionOf under the broken rules.
func (b *Breaker) RejectionOf(n view.Node, m *raftpb.Message) *view.Rejection {
	request := requestOf(m)
	if m.Type == raftpb.MsgApp { // no broken rule adds a reason to reject it
		return n.RejectionOf(request)
	}
	if b.Broken.Has(rule.VoteTwice) {
		n.Vote, n.Lead = 0, 0
	}
	request.LogTerm, request.Index = b.comparedPosition(n.Log, m)
	r := n.RejectionOf(request)
	if r == nil {
		return nil
	}
	r.LogTerm, r.Index = m.LogTerm, m.Index
	if r.Cause == view.HasNewerLog && b.Broken.Has(rule.LongestLogWins) {
		r.Cause = view.HasLongerLog
	}
	return r
}

// comparedPosition returns the position that a voter with this log takes for the end of the candidate's log.
func (b *Breaker) comparedPosition(log *view.Log, m *raftpb.Message) (term, index uint64) {
	switch {
	case b.Broken.Has(rule.VoteForAnyLog):
		return log.Term(log.Last()), log.Last()
	case b.Broken.Has(rule.LongestLogWins):
		return log.Term(log.Last()), m.Index
	}
	return m.LogTerm, m.Index
}

// changeVote breaks the three rules of a voter.
func (b *Breaker) changeVote(m *raftpb.Message) {
	n, request := b.state(), requestOf(m)
	usual, changed := n.RejectionOf(request), b.RejectionOf(n, m)
	if (usual == nil) == (changed == nil) {
		return
	}
	m.LogTerm, m.Index = b.comparedPosition(n.Log, m)
	broken := rule.LongestLogWins
	switch {
	case usual != nil && usual.Cause != view.HasNewerLog:
		broken = rule.VoteTwice
		*b.vote, *b.lead = 0, 0
	case b.Broken.Has(rule.VoteForAnyLog):
		broken = rule.VoteForAnyLog
	}
	answers := b.raft.Answers()
	b.misleads = true
	b.finish = func() {
		if broken == rule.VoteTwice {
			*b.lead = uint64(n.Lead)
			if request.Type == raftpb.MsgPreVote {
				*b.vote = uint64(n.Vote)
			}
		}
		if b.raft.Answers() > answers { // raft ignores a request within a lease
			b.reportVote(broken, &n, request, usual)
		}
	}
}

// reportVote reports a changed answer. usual is raft's reason to reject the request, nil for none.
func (b *Breaker) reportVote(r rule.Rule, n *view.Node, m *view.Message, usual *view.Rejection) {
	e := view.Event{Peer: m.From}
	if usual == nil {
		b.report(r, e, say.New("%v rejected the %v of %v, whose log is shorter; Raft would grant it, because that log ends with the higher term %d",
			n.ID, m.Type, m.From, m.LogTerm))
		return
	}
	e.Term = m.Term
	b.report(r, e, say.New("%v granted the %v of %v; Raft would reject it, because %s", n.ID, m.Type, m.From, usual.Reason()))
}

// addMissingVote lets a node in this role win if it lacks one vote. It steps that vote after the call, because a campaign
// resets the votes, and counts the node's own one in the same call.
func (b *Breaker) addMissingVote(role raft.StateType) {
	s := b.raft.BasicStatus()
	if s.RaftState != role {
		return
	}
	cs, votes := b.raft.ConfState(), *b.votes
	voters := slices.Compact(slices.Sorted(slices.Values(slices.Concat(cs.Voters, cs.VotersOutgoing))))
	granted := slices.DeleteFunc(slices.Clone(voters), func(id uint64) bool { return !votes[id] })
	missing := slices.IndexFunc(voters, func(id uint64) bool { return b.wins(append(slices.Clip(granted), id)) })
	if len(granted) == 0 || missing < 0 || b.wins(granted) {
		return
	}
	vote := raftpb.Message{Type: raftpb.MsgVoteResp, From: voters[missing], To: s.ID, Term: s.Term}
	what := say.New("%v won term %d with %d of %d votes; Raft would need one more", view.NodeID(s.ID), s.Term, len(granted), len(voters))
	if role == raft.StatePreCandidate {
		vote.Type, vote.Term = raftpb.MsgPreVoteResp, s.Term+1
		what = say.New("%v won the pre-vote with %d of %d votes; Raft would need one more", view.NodeID(s.ID), len(granted), len(voters))
	}
	b.report(rule.MinorityElect, view.Event{Term: vote.Term}, what)
	delete(votes, vote.From) // raft counts only the first answer of a voter
	b.misleads = true
	b.raft.stepInCall(vote)
}

// wins reports whether these voters are a quorum.
func (b *Breaker) wins(voters []uint64) bool {
	votes := map[uint64]bool{}
	for _, id := range voters {
		votes[id] = true
	}
	return b.raft.isWon(votes)
}

// changeAppend breaks the three rules of a follower.
func (b *Breaker) changeAppend(m *raftpb.Message) {
	n, from := b.state(), view.NodeID(m.From)
	isOld := m.Term < n.Term
	staysLeader := b.leads() && m.Term <= n.Term
	if staysLeader || isOld && !b.Broken.Has(rule.AcceptOldTerm) {
		return
	}
	last := m.Index + uint64(len(m.Entries))
	if isOld {
		b.report(rule.AcceptOldTerm, aboutEntries(m.Index+1, max(last, n.Log.Last())),
			say.New("%v handled a MsgApp of %v from term %d; Raft would ignore it in term %d", n.ID, from, m.Term, n.Term))
		m.Term, b.misleads = n.Term, true
	}
	if m.Index < n.Commit || m.Index > n.Log.Last() { // raft does not compare the previous entry
		return
	}
	own := n.Log.Term(m.Index)
	if own != m.LogTerm && b.Broken.Has(rule.NoConsistencyCheck) {
		b.report(rule.NoConsistencyCheck, aboutEntries(m.Index, last),
			say.New("%v accepted a MsgApp of %v after its own entry %d/%d; Raft would reject it, because the previous entry must be %d/%d",
				n.ID, from, own, m.Index, m.LogTerm, m.Index))
		m.LogTerm, b.misleads = own, true
	}
	if own == m.LogTerm && b.Broken.Has(rule.AlwaysTruncate) {
		b.truncateAfter(m.Entries, from)
	}
}

// truncateAfter cuts the log after the entries of a MsgApp that raft will accept.
func (b *Breaker) truncateAfter(entries []raftpb.Entry, from view.NodeID) {
	n := b.state()
	isNew := func(e raftpb.Entry) bool { return n.Log.Term(e.Index) != e.Term }
	if len(entries) == 0 || slices.ContainsFunc(entries, isNew) { // raft itself keeps nothing after a new entry
		return
	}
	last := entries[len(entries)-1].Index
	if last == n.Log.Last() {
		return
	}
	b.finish = func() {
		b.raft.endLogWith(entries)
		b.report(rule.AlwaysTruncate, aboutEntries(last+1, n.Log.Last()),
			say.New("%v cut its log after index %d; Raft would keep it up to index %d, because the MsgApp of %v conflicts with no entry",
				n.ID, last, n.Log.Last(), from))
	}
}

// commitOldTerm lets a leader commit an entry of an older term, if m completes a quorum for it. The leader has the entry's
// term during the call. So raft itself commits the entry, and tells the followers.
func (b *Breaker) commitOldTerm(m *raftpb.Message) {
	if !b.Broken.Has(rule.CommitOldTerm) || !b.leads() || m.Reject || m.Term != *b.term {
		return
	}
	n, index := b.state(), b.raft.quorumIndexWith(m.From, m.Index)
	term := n.Log.Term(index)
	isOlder := term != 0 && term < n.Term
	if index <= n.Commit || !isOlder {
		return
	}
	m.Term = term
	restore := b.raft.pretendTerm(term)
	b.finish = func() {
		restore()
		if b.raft.BasicStatus().Commit == index {
			b.report(rule.CommitOldTerm, aboutEntries(n.Commit+1, index),
				say.New("%v committed %d/%d by counting its copies; Raft would wait until a quorum has an entry of term %d", n.ID, term, index, n.Term))
		}
	}
}

// Timeout returns the election timeout of a node whose usual one has this number of ticks.
func (b *Breaker) Timeout(usual, fixed int) int {
	if !b.Broken.Has(rule.FixedTimeout) {
		b.skippedTimeout = 0
		return usual
	}
	b.skippedTimeout = usual
	return fixed
}

// beforeTick prepares the report of a timeout that ends early. afterCall must follow the call.
func (b *Breaker) beforeTick() {
	if b.skippedTimeout == 0 || b.leads() {
		return
	}
	elapsed := b.raft.Fields().ElectionElapsed
	ticks := *elapsed + 1
	b.finish = func() {
		if *elapsed == 0 && ticks < b.skippedTimeout {
			b.report(rule.FixedTimeout, view.Event{},
				say.New("%v timed out after %d ticks; Raft would wait for its random timeout of %d ticks", b.state().ID, ticks, b.skippedTimeout))
		}
	}
}
