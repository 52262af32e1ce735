package walkthrough

import (
	"cmp"

	"raftviz/cluster/say"
)

// Detail says how much of a cluster a step shows, so that a lesson can introduce one part at a time. The zero value is
// everything.
type Detail uint8

// The first three include the ones before them. The others add one part to the usual view.
const (
	upToNodes Detail = iota + 1
	upToMessages
	upToLogs
	withTicks
	withProgress
	withTable
	withLoop
	withStruct
	withParts
	withNumbers
	withFields
	withExact
	withOutline
	withBoxes
)

// detailOf reads the value of the option "show".
func detailOf(value string) (Detail, error) {
	d, ok := map[string]Detail{
		"nodes": upToNodes, "messages": upToMessages, "logs": upToLogs, "ticks": withTicks, "progress": withProgress, "table": withTable,
		"loop": withLoop, "struct": withStruct, "parts": withParts, "numbers": withNumbers, "fields": withFields, "exact": withExact,
		"outline": withOutline, "boxes": withBoxes,
	}[value]
	if !ok {
		return 0, say.Errorf("show is %q; allowed are nodes, messages, logs, ticks, numbers, progress, table, loop, fields, exact, struct, parts, boxes and outline", say.Excerpt(value))
	}
	return d, nil
}

// HasMessages reports whether the step shows messages, votes and timers.
func (d Detail) HasMessages() bool { return d != upToNodes }

// HasLogs reports whether the step shows the entries of the logs.
func (d Detail) HasLogs() bool { return d == upToLogs || d.HasReady() }

// HasReady reports whether the step shows Readies, disks and indexes such as match.
func (d Detail) HasReady() bool { return d == 0 || d > upToLogs }

// HasProgress reports whether the ring shows what the leader knows of each follower.
func (d Detail) HasProgress() bool { return d == withProgress }

// HasNumbers reports whether the ring has the values that decide what raft does, as it has them outside a lesson.
func (d Detail) HasNumbers() bool { return d == withNumbers }

// HasTable reports whether the view "ready" has the table of Readies.
func (d Detail) HasTable() bool { return d == withTable }

// HasLoop reports whether the view "ready" has the Ready, the loop and the places of the entries together.
func (d Detail) HasLoop() bool { return d == withLoop }

// HasOnlyFields reports whether the view "ready" has only the fields of a Ready, with their values or as code.
func (d Detail) HasOnlyFields() bool { return d == withFields || d == withStruct }

// HasExact reports whether the view "ready" has a Ready as raft has returned it, below its summary.
func (d Detail) HasExact() bool { return d == withExact }

// HasStruct reports whether the view "ready" has only raft's type Ready, as code.
func (d Detail) HasStruct() bool { return d == withStruct }

// HasParts reports whether the view "inside" has only the three parts of raftexample and their channels.
func (d Detail) HasParts() bool { return d == withParts || d == withBoxes }

// HasOnlyMarkedNames reports whether the three parts have no names between them but those that the text marks.
func (d Detail) HasOnlyMarkedNames() bool { return d == withBoxes }

// HasOutline reports whether the view "inside" has only the outlines of the functions that run.
func (d Detail) HasOutline() bool { return d == withOutline }

// HasTicks reports whether the step begins with the box of the tick in the place of the Ready.
func (d Detail) HasTicks() bool { return d == withTicks }

// checkDetail returns an error if the step has the option "show" where it cannot work.
func (s *Step) checkDetail() error {
	switch {
	case s.Task != nil && !s.Looks.Detail.HasReady():
		return say.Errorf("show= is not allowed in a step with a task, because its reader needs the whole cluster")
	case s.Question != nil:
		return cmp.Or(s.Looks.checkDetail(), s.Question.Looks.checkDetail())
	}
	return s.Looks.checkDetail()
}

// onlyViews has the view of each detail that works only in one.
var onlyViews = map[Detail]string{
	withNumbers: "ring", withProgress: "ring", withTable: "ready", withLoop: "ready", withStruct: "ready", withFields: "ready", withExact: "ready",
	withParts: "inside", withBoxes: "inside", withOutline: "inside",
}

func (l Look) checkDetail() error {
	only, hasOne := onlyViews[l.Detail]
	switch {
	case hasOne && l.View != only:
		return say.Errorf("show=numbers or progress need view=ring, show=parts, boxes or outline need view=inside, and show=table, loop, fields, exact or struct need view=ready")
	case hasOne, l.Detail == 0, l.View == "cluster", l.View == "ring", l.View == "logs" && l.Detail == upToLogs:
		return nil
	}
	return say.Errorf("show= needs view=cluster or view=ring; show=logs also works with view=logs")
}
