// Package rule names the obligations of the Ready contract, and the rules that a node can break on purpose.
//
// Package node breaks most of them: see its file variants.go.
package rule

import (
	"strings"

	"raftviz/cluster/say"
)

// Rule is a rule of the Ready contract or of the Algorithm. Its name says what a node does if it breaks the rule. The
// zero value is no rule.
type Rule uint8

// The rules. New ones go at the end.
const (
	None Rule = iota
	SendBeforeSave
	SaveHardStateBeforeSnapshot
	SnapshotRecordBeforeFile
	ForgetHardState
	NoFsync
	ForgetVoteOnRestart
	LoadNewestSnapshot
	LoadSnapshotLate
	WaitForNil
	PublishBeforeSave
	ApplyBeforeCommit
	ApplyUncommittedEntries
	ReorderApply
	DropConfChangeApply
	SnapshotBeforeApply
	SkipAdvance
	SkipSnapshotConfState
	NoReportSnapshot
	RespondBeforeSave
	VoteForAnyLog
	LongestLogWins
	VoteTwice
	MinorityElect
	NoConsistencyCheck
	AlwaysTruncate
	AcceptOldTerm
	CommitOldTerm
	FixedTimeout
	count
)

// String returns the name, such as "send-before-save".
func (r Rule) String() string { return descriptions[r].name }

// Summary says in one line what a node does if it breaks the rule.
func (r Rule) Summary() say.Word { return descriptions[r].summary }

// Effect says what can happen if a node breaks the rule: which safety properties are violated, or
// another problem.
func (r Rule) Effect() say.Word { return descriptions[r].effect }

// Explanation returns one paragraph. It says what the node does, where the contract forbids this,
// and what can happen.
func (r Rule) Explanation() say.Word { return descriptions[r].text }

// Applies reports whether a node can break the rule with AsyncStorageWrites, or without if async is false.
func (r Rule) Applies(async bool) bool {
	switch r {
	case RespondBeforeSave:
		return async
	case SendBeforeSave, PublishBeforeSave, ApplyBeforeCommit, ApplyUncommittedEntries, SkipAdvance:
		return !async // these need one loop that has the whole Ready
	}
	return !async || !Algorithm.Has(r)
}

// All returns all rules of the Ready contract, without None. The caller owns the slice.
func All() []Rule { return (Every &^ Algorithm).Rules() }

// Names returns the names of the rules in the set, in order. The list is never nil.
func (s Set) Names() []string { return say.Each(s.Rules(), Rule.String) }

// Parse returns the rule with a name. The error for an unknown name lists all names.
func Parse(name string) (Rule, error) {
	for _, r := range Every.Rules() {
		if r.String() == name {
			return r, nil
		}
	}
	return None, say.Errorf("unknown rule %q; rules are %s", name, Every.String())
}

// Set is a set of broken rules. The zero value is empty.
type Set uint32

// Raftexample2020 has the rules that etcd's raftexample broke in 2020, and that it follows in etcd 3.6.
//
// It lacks SnapshotBeforeApply. That rule changes the order of the stages, but raftexample had the usual order, and only a
// race with its store.
const Raftexample2020 Set = 1<<SaveHardStateBeforeSnapshot | 1<<SnapshotRecordBeforeFile | 1<<WaitForNil |
	1<<SkipSnapshotConfState | 1<<NoReportSnapshot

// Has reports whether r is in the set.
func (s Set) Has(r Rule) bool { return s&(1<<r) != 0 }

// HasAll reports whether each rule of other is in the set.
func (s Set) HasAll(other Set) bool { return s&other == other }

// With returns the set with r added.
func (s Set) With(r Rule) Set { return s | 1<<r }

// Without returns the set with r removed.
func (s Set) Without(r Rule) Set { return s &^ (1 << r) }

// Rules returns the rules in the set, in order, and nil for an empty set.
func (s Set) Rules() []Rule {
	var list []Rule
	for r := None + 1; r < count; r++ {
		if s.Has(r) {
			list = append(list, r)
		}
	}
	return list
}

// String returns the names of the rules, with commas between them.
func (s Set) String() string { return strings.Join(s.Names(), ", ") }
