package seeds

import (
	"strconv"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
)

// This file counts the elections of a run, its time without a leader, and the waits of its puts.

// Figure is one of the totals of a run.
type Figure uint8

// The figures. All times are in ticks.
const (
	Ticks           Figure = iota
	Elections              // the terms in which a node has campaigned; a pre-vote has no term
	SplitVotes             // the terms whose votes were split, and that nobody has won
	Leaderless             // the ticks that began while no leader reached a quorum
	LeaderlessLater        // those of them after the first election was won
	MedianWait             // from a put until its node has applied it
	LongestWait
	UnansweredPuts // the puts that were refused or lost, or still wait
	DiskBlocked    // the ticks that began while a leader or its quorum waited for an fsync
	// Count is the number of figures that have a row in a table.
	Count
	// EndsLeaderless is 1 if no leader reaches a quorum at the end of the run.
	EndsLeaderless = Count
)

var names = [...]string{
	"ticks", "elections", "splitVotes", "leaderless", "leaderlessLater", "medianWait", "longestWait", "unansweredPuts",
	"diskBlocked", "endsLeaderless",
}

var titles = [Count]say.Word{
	"ticks of the run", "elections", "split votes", "ticks without a working leader", "… after the first leader",
	"median wait of a put", "longest wait of a put", "puts without an answer", "ticks blocked by a disk",
}

// Name returns the name of the figure in JSON.
func (f Figure) Name() string { return names[f] }

// Title returns the name of the figure for a reader.
func (f Figure) Title() say.Word { return titles[f] }

// Totals has the figures of a run. It lacks those that the run does not have, such as the waits if no put was answered.
type Totals map[Figure]int

// IsLowerBound reports whether a figure counts an outage that has not ended with the run.
func (t Totals) IsLowerBound(f Figure) bool {
	return t[EndsLeaderless] > 0 && (f == Leaderless || f == LeaderlessLater)
}

// MarkBound puts the sign for "at least" before a number, if it is a lower bound.
func MarkBound(number string, isLowerBound bool) string {
	if isLowerBound {
		return "≥" + number
	}
	return number
}

// TotalsOf returns the totals of the kept steps up to the number last.
func TotalsOf(kept *history.Kept, last int) Totals {
	var c Counter
	for i := kept.Oldest(); i <= last; i++ {
		c.Add(kept.Step(i))
	}
	return c.Totals()
}

// Compare returns a table with a column for each of two runs.
func Compare(leftName string, left Totals, rightName string, right Totals) *say.Table {
	var t say.Table
	t.Row("", leftName, rightName)
	for f := range Count {
		if a, b := left.format(f), right.format(f); a != absent || b != absent {
			t.Row(f.Title(), a, b)
		}
	}
	return &t
}

const absent = "-"

func (t Totals) format(f Figure) string {
	if value, has := t[f]; has {
		return MarkBound(strconv.Itoa(value), t.IsLowerBound(f))
	}
	return absent
}

// Median returns the middle one of some sorted values, or the higher one of two. There must be at least one.
func Median(sorted []int) int { return sorted[len(sorted)/2] }
