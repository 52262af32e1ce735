package raw

import (
	"slices"

	quorum35 "go.etcd.io/etcd/raft/v3/quorum"
	"go.etcd.io/etcd/raft/v3/raftpb"
	quorum37 "go.etcd.io/raft/v3/quorum"

	"raftviz/cluster/view"
)

// breakable is what a Breaker needs from each version of raft.
type breakable interface {
	Node
	// stepInCall gives raft the vote of a member, as a part of the current call.
	stepInCall(vote raftpb.Message)
	// isWon reports whether these votes win an election.
	isWon(votes map[uint64]bool) bool
	// quorumIndexWith returns the last index that a quorum has if a peer acknowledges an index, 0 for an unknown peer.
	quorumIndexWith(peer, index uint64) uint64
	// endLogWith makes entries that the log has its last ones. The next Ready saves them again, which cuts the WAL too.
	endLogWith(entries []raftpb.Entry)
	// pretendTerm gives a leader another term until restore is called. Its messages keep the real term, and its postponed
	// reads still wait.
	pretendTerm(term uint64) (restore func())
}

// decisive points to the private fields of raft with which a Breaker changes elections.
type decisive struct {
	term, vote, lead *uint64
	// votes points to the field, because raft replaces the map at each reset.
	votes *map[uint64]bool
}

// attach must be called after NewRawNode.
func (b *Breaker) attach(r breakable, s structs, votes *map[uint64]bool, log func() *view.Log) {
	b.raft, b.log = r, log
	b.decisive = decisive{
		term: pointer[uint64](s.raft, "Term"), vote: pointer[uint64](s.raft, "Vote"), lead: pointer[uint64](s.raft, "lead"), votes: votes,
	}
}

func (r *raft35) stepInCall(vote raftpb.Message) { _ = r.rn.Step(vote) }

func (r *raft35) isWon(votes map[uint64]bool) bool {
	return r.tracker.Voters.VoteResult(votes) == quorum35.VoteWon
}

func (r *raft35) quorumIndexWith(peer, index uint64) uint64 {
	pr := r.tracker.Progress[peer]
	if pr == nil {
		return 0
	}
	defer replace(&pr.Match, max(pr.Match, index))()
	return r.tracker.Committed()
}

func (r *raft35) endLogWith(entries []raftpb.Entry) {
	first := entries[0].Index
	*r.offset = min(*r.offset, first)
	*r.entries = slices.Concat((*r.entries)[:first-*r.offset], entries)
}

func (r *raft35) pretendTerm(term uint64) func() {
	actual, postponed, queued := *r.breaker.term, *r.postponed, len(*r.messages)
	*r.breaker.term, *r.postponed = term, nil
	return func() {
		*r.breaker.term, *r.postponed = actual, postponed
		for i := queued; i < len(*r.messages); i++ {
			(*r.messages)[i].Term = actual
		}
	}
}

func (r *raft37) stepInCall(vote raftpb.Message) { _ = r.rn.Step(messageTo37(&vote)) }

func (r *raft37) isWon(votes map[uint64]bool) bool {
	return r.tracker.Voters.VoteResult(votes) == quorum37.VoteWon
}

func (r *raft37) quorumIndexWith(peer, index uint64) uint64 {
	pr := r.tracker.Progress[peer]
	if pr == nil {
		return 0
	}
	defer replace(&pr.Match, max(pr.Match, index))()
	return r.tracker.Committed()
}

func (r *raft37) endLogWith(entries []raftpb.Entry) {
	first := entries[0].Index
	*r.offset = min(*r.offset, first)
	*r.nextEntry = min(*r.nextEntry, first)
	*r.entries = slices.Concat((*r.entries)[:first-*r.offset], entriesTo37(entries))
}

func (r *raft37) pretendTerm(term uint64) func() {
	actual, postponed, queued := *r.breaker.term, *r.postponed, len(*r.messages)
	*r.breaker.term, *r.postponed = term, nil
	return func() {
		*r.breaker.term, *r.postponed = actual, postponed
		for i := queued; i < len(*r.messages); i++ {
			(*r.messages)[i].Term = new(actual)
		}
	}
}

// replace changes a field until restore is called.
func replace(field *uint64, value uint64) (restore func()) {
	old := *field
	*field = value
	return func() { *field = old }
}
