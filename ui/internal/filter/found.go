package filter

import (
	"cmp"
	"slices"
	"sort"

	"raftviz/cluster"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/history"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
)

// Ref identifies an event: its step, and its position among the events of the step.
type Ref struct{ Step, Number int }

// Found has the events that match a filter. The search begins with the newest steps, because
// the screen shows those first.
type Found struct {
	Filter Filter
	// Language is the language of the screen, which the words of the filter match.
	Language lang.Language
	// Raft is set if lines that raft's logger prints can match, too.
	Raft bool
	// The steps From..To-1 have been read.
	From, To int
	// Events are the events that were found, ordered by step.
	Events []Ref
	// Readies is set if only the rows of the table of Readies can match, with their texts there. Set it before the first Search.
	Readies *readylist.List

	causes readycause.Finder
	oldest int // the oldest step that the cluster still has
}

// New returns a search that has read no step yet. in is the language of the screen. raft is set if
// lines that raft's logger prints can match, too. steps is the number of steps that the cluster has
// now.
func New(f Filter, in lang.Language, raft bool, steps int) *Found {
	return &Found{Filter: f, Language: in, Raft: raft, From: steps, To: steps}
}

// UpTo returns the number of events that were found in a step and in the steps before it.
func (f *Found) UpTo(step int) int { return before(f.Events, step+1) }

// Next returns the nearest step after step `at` that has a matching event, or the nearest one before it if by
// is -1. step is -1 if there is none. known is false if the search has not read enough steps to say this.
// steps is the number of steps that the cluster has now.
func (f *Found) Next(at, by, steps int) (step int, known bool) {
	i, read, end := f.UpTo(at), f.From <= at+1, f.To == steps
	if by < 0 {
		i, read, end = before(f.Events, at)-1, f.To >= at, f.From == f.oldest
	}
	if i < 0 || i >= len(f.Events) {
		return -1, read && end
	}
	return f.Events[i].Step, read
}

// before returns the number of events in the steps before a step.
func before(events []Ref, step int) int {
	return sort.Search(len(events), func(i int) bool { return events[i].Step >= step })
}

// Index returns the position of an event in Events, -1 if it was not found.
func (f *Found) Index(step, number int) int {
	i, ok := slices.BinarySearchFunc(f.Events, Ref{step, number}, func(a, b Ref) int {
		return cmp.Or(cmp.Compare(a.Step, b.Step), cmp.Compare(a.Number, b.Number))
	})
	if !ok {
		return -1
	}
	return i
}

// maxReadBytes ends a call of Search early if the events have long texts, so that the next key need not wait.
const maxReadBytes = 32 << 10

// Search reads the next steps, at most chunk of them. steps is the number of steps that the cluster
// has now. New steps come first. Search returns the number of events that it has put before the
// others. more is false if all steps had been read.
func (f *Found) Search(lab *cluster.Lab, steps, chunk int) (earlier int, more bool) {
	kept, read := lab.Kept(), 0
	f.causes = readycause.At(lab.Kept(), kept.Oldest())
	if f.To < steps {
		for end := min(f.To+chunk, steps); f.To < end && read < maxReadBytes; f.To++ {
			f.addWorkedOn(kept, f.To, &read)
			f.Events = f.appendMatches(f.Events, kept, f.To, &read)
		}
		return 0, true
	}
	to := f.From
	var found []Ref
	for end := max(to-chunk, f.oldest); f.From > end && read < maxReadBytes; f.From-- {
		newer := len(found)
		found = f.appendMatches(found, kept, f.From-1, &read)
		slices.Reverse(found[newer:])
	}
	slices.Reverse(found)
	f.Events = slices.Insert(f.Events, 0, found...)
	return len(found), f.From < to
}

// Drop removes the events of the steps before step oldest, because the cluster has dropped these
// steps. It returns the number of events that it removed.
func (f *Found) Drop(oldest int) (dropped int) {
	if oldest <= f.oldest {
		return 0
	}
	f.oldest = oldest
	f.From, f.To = max(f.From, oldest), max(f.To, oldest)
	dropped = before(f.Events, oldest)
	f.Events = slices.Clone(f.Events[dropped:])
	return dropped
}

// Done returns the percentage of the steps that have been read. steps is the number of steps that
// the cluster has now.
func (f *Found) Done(steps int) int {
	if steps == f.oldest {
		return 100
	}
	return (f.To - f.From) * 100 / (steps - f.oldest)
}

// appendMatches appends the events of a step that match, if it is still kept. It adds the size of their rows to read.
func (f *Found) appendMatches(found []Ref, kept *history.Kept, number int, read *int) []Ref {
	if number < kept.Oldest() {
		return found
	}
	if f.Readies != nil {
		return f.appendRows(found, kept, number, read)
	}
	// The lines that raft's logger printed match if the screen shows them, or for kind:raft.
	raft := f.Raft || f.Filter.kinds.events[view.Raft]
	s := kept.Step(number)
	for i := range s.Events {
		if e := &s.Events[i]; (raft || e.Kind != view.Raft) && f.Filter.matchFacts(s, e) {
			row := f.Filter.rowOf(e, f.Language)
			*read += len(row)
			if f.Filter.matchWords(row) {
				found = append(found, Ref{number, i})
			}
		}
	}
	return found
}
