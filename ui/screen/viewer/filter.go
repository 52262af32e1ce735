package viewer

import (
	"raftviz/ui/frame"
	"raftviz/ui/internal/filter"
)

// search decides which events the screen lists.
type search struct {
	// found has the filter and the events that match it. It is nil without a filter.
	found *filter.Found
	// raftLog is set when raft's own log is shown among the events.
	raftLog bool
	// searchesTable is set while the filter applies to the table of Readies, because the screen has it.
	searchesTable bool
}

// Found returns the filter and its matches, nil without a filter.
func (v *Viewer) Found() *filter.Found { return v.found }

// ToggleRaftLog shows or hides raft's log among the events, and reports whether it is shown.
func (v *Viewer) ToggleRaftLog() bool {
	v.raftLog = !v.raftLog
	if v.found != nil {
		v.SetFilter(v.found.Filter)
	}
	return v.raftLog
}

// SetFilter shows only the events that match. A filter without terms shows all events.
func (v *Viewer) SetFilter(f filter.Filter) {
	v.tops[frame.EventsPane] = 0
	switch {
	case f.Empty():
		v.found = nil
	case v.found == nil || v.found.Filter.Text != f.Text || v.found.Raft != v.raftLog:
		v.startSearch(f, v.trace.len)
	}
}

// startSearch begins to search a number of steps, for rows of the table or for events.
func (v *Viewer) startSearch(f filter.Filter, steps int) {
	v.found = filter.New(f, *v.language, v.raftLog, steps)
	if v.searchesTable {
		v.found.Readies = &v.summary.Readies
	}
}

// searchedAtOnce is the number of steps that one update searches. It takes a few milliseconds.
const searchedAtOnce = 4096

// Search searches the next steps for the filter, which must exist: new ones first, then older ones. showsTable is set if the
// screen has the table of Readies. It reports whether steps are left.
func (v *Viewer) Search(showsTable bool) bool {
	if showsTable != v.searchesTable {
		v.searchesTable = showsTable
		v.startSearch(v.found.Filter, v.trace.len)
	}
	none := len(v.found.Events) == 0
	before, more := v.found.Search(v.trace.lab, v.trace.len, searchedAtOnce)
	if !none {
		v.tops[frame.EventsPane] += before // the same rows stay visible
	}
	return more
}
