package proof

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file decides whether a run of Raft can produce some logs. It assumes the rules of the Raft paper, fixed members, and
// no lost disk. Any such run can be reordered term by term. In a term, a leader wins with the logs that the nodes had before
// it. Then each other node keeps its log, or gets a prefix of the leader's that it lacked.

// Log has the term of each entry, from index 1.
type Log []uint64

// String returns the log as the command "given" takes it.
func (l Log) String() string {
	if len(l) == 0 {
		return "-"
	}
	return strings.Join(say.Each(l, func(term uint64) string { return strconv.FormatUint(term, 10) }), ",")
}

func (l Log) end() raftlog.Position {
	if len(l) == 0 {
		return raftlog.Position{}
	}
	return raftlog.At(l[len(l)-1], uint64(len(l)))
}

// before returns the entries with a lower term.
func (l Log) before(term uint64) Log {
	end, _ := slices.BinarySearch(l, term)
	return l[:end]
}

// isPrefixOf needs to compare only one entry, because of Log Matching.
func (l Log) isPrefixOf(other Log) bool {
	return len(l) <= len(other) && l.end() == other[:len(l)].end()
}

// Verdict says whether logs can arise.
type Verdict uint8

const (
	Undecided Verdict = iota
	Possible
	Impossible
)

// maxExactNodes is the size up to which undoing the terms finds each run. In a larger cluster, a run can need entries that
// were overwritten later.
const maxExactNodes = 5

// maxUndone limits the terms that the search undoes in a larger cluster.
const maxUndone = 20_000

// Origin says whether some logs can arise, and how.
type Origin struct {
	Verdict Verdict
	// History is set for Possible, and Reason for Impossible.
	History []Term
	Reason  *say.Text
}

// Arises decides whether a run can produce these logs, one for each voter. They must obey Log Matching, and each term must
// begin at one index.
func Arises(logs []Log) Origin {
	if reason := fork(logs); reason != nil {
		return Origin{Verdict: Impossible, Reason: reason}
	}
	if history, ok := plainHistory(logs); ok {
		return Origin{Verdict: Possible, History: history}
	}
	isExact := len(logs) <= maxExactNodes
	u := undoing{quorum: quorumOf(logs), budget: maxUndone}
	if isExact {
		u.budget = math.MaxInt
	}
	// Each useful term without entries empties a log, so one such term for each node is enough.
	switch found := u.undo(logs, lastTerm(logs)+uint64(len(logs))); {
	case found:
		return Origin{Verdict: Possible, History: u.history}
	case isExact:
		return Origin{Verdict: Impossible, Reason: u.reason()}
	}
	return Origin{}
}

func quorumOf(logs []Log) int { return view.Quorum(len(logs)) }

func lastTerm(logs []Log) (term uint64) {
	for _, l := range logs {
		term = max(term, l.end().Term)
	}
	return term
}

// fork looks for a leader that too many branches were newer than. An entry that still exists has always been on some node.
// Two branches cannot share a node, and each such node has refused its vote. This holds for any number of nodes.
func fork(logs []Log) *say.Text {
	checked := map[uint64]bool{}
	for _, l := range logs {
		for _, term := range l {
			if checked[term] {
				continue
			}
			checked[term] = true
			base := l.before(term)
			newer := branches(logs, term, base)
			switch votes := len(logs) - len(newer); {
			case votes >= quorumOf(logs):
			case len(newer) == 1:
				return say.New("The leader of term %d had the log %v. The newer log %v existed then, so it got at most %d of the %d votes that it needs.",
					term, base, newer[0], votes, quorumOf(logs))
			default:
				return say.New("The leader of term %d had the log %v. The newer logs %s existed then, each on another node, so it got at most %d of the %d votes that it needs.",
					term, base, and(newer), votes, quorumOf(logs))
			}
		}
	}
	return nil
}

// branches returns the logs from before a term that are newer than base, without those that are a prefix of another one.
func branches(logs []Log, term uint64, base Log) (found []Log) {
	for _, l := range logs {
		old := l.before(term)
		if !old.end().IsNewerThan(base.end()) || slices.ContainsFunc(found, old.isPrefixOf) {
			continue
		}
		found = append(slices.DeleteFunc(found, func(shorter Log) bool { return shorter.isPrefixOf(old) }), old)
	}
	return found
}

// undoing searches for a run backwards, from the newest term on.
type undoing struct {
	quorum int
	// budget is the number of terms that it may still undo.
	budget int
	// history has the terms of the run that it has found, oldest first.
	history []Term
	// defeats has the election at which each try has ended.
	defeats []defeat
}

// defeat is an election that the leader of a term with entries cannot have won.
type defeat struct {
	term  uint64
	log   Log
	votes int
}

// undo reports whether the terms up to top can produce the logs.
func (u *undoing) undo(logs []Log, top uint64) bool {
	term := lastTerm(logs)
	if term == 0 {
		return true
	}
	if u.budget--; u.budget < 0 {
		return false
	}
	leader := newest(logs)
	if before, votes := undoTerm(logs, leader, term); votes < u.quorum {
		u.defeats = append(u.defeats, defeat{term, before[leader], votes})
	} else if u.undo(before, term-1) {
		u.history = append(u.history, termBetween(term, leader, before, logs))
		return true
	}
	return top > term && u.undoTermWithoutEntries(logs, top)
}

// undoTermWithoutEntries tries each node as the leader of a term that has left no entry.
func (u *undoing) undoTermWithoutEntries(logs []Log, term uint64) bool {
	for leader := range logs {
		before, votes := undoTerm(logs, leader, term)
		hasSpreadEntries := !slices.EqualFunc(before, logs, func(a, b Log) bool { return len(a) == len(b) })
		if hasSpreadEntries && votes >= u.quorum && u.undo(before, term-1) {
			next := u.history[len(u.history)-1].Number + 1 // the lowest number that the term can have
			u.history = append(u.history, termBetween(next, leader, before, logs))
			return true
		}
	}
	return false
}

// newest returns the node with the most entries of the last term, which can be its leader.
func newest(logs []Log) (node int) {
	for i, l := range logs {
		if l.end().IsNewerThan(logs[node].end()) {
			node = i
		}
	}
	return node
}

// undoTerm returns the logs before a term, and the votes that they give its leader. Each prefix of the leader's log can have
// arrived in this term. It becomes empty, because an empty log votes for anyone.
func undoTerm(logs []Log, leader int, term uint64) (before []Log, votes int) {
	own := logs[leader].before(term)
	for i, l := range logs {
		switch {
		case i == leader:
			l = own
		case l.isPrefixOf(logs[leader]):
			l = nil
		}
		if !l.end().IsNewerThan(own.end()) {
			votes++
		}
		before = append(before, l)
	}
	return before, votes
}

// reason names the oldest election that a try has reached, with its best result.
func (u *undoing) reason() *say.Text {
	best := slices.MinFunc(u.defeats, func(a, b defeat) int { return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(b.votes, a.votes)) })
	return say.New("The leader of term %d had the log %v. Whoever led the later terms, the other logs were too new then, so it got at most %d of the %d votes that it needs.",
		best.term, best.log, best.votes, u.quorum)
}

// and joins a list for a sentence: "n1, n2 and n3".
func and[T any](items []T) say.Sayer {
	last := len(items) - 1
	if last == 0 {
		return say.New("%v", items[0])
	}
	return say.New("%s and %v", say.Join(items[:last], ", "), items[last])
}
