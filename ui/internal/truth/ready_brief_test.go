package truth

import (
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/internal/code/nodecode"
)

// This file judges the short forms of a narrow or low pane.

// briefOutcomeChecks gives each brief outcome the check of its long form.
func briefOutcomeChecks() checks {
	long := readyOutcomeChecks().and(readyRemainsChecks(), readyAppliedChecks(), readyClientChecks(), readySnapshotChecks())
	all := checks{"%d for the storage threads": fact(func(s *statement) bool {
		hasWork := func(lane view.Lane) bool { return len(s.lastReady().StagesIn(lane)) > 0 }
		return s.int(0) == count([]view.Lane{view.AppendLane, view.ApplyLane}, hasWork)
	})}
	for brief, words := range map[string]string{
		"in OS cache": "in the OS cache", "kept on disk": "still on disk", "write is lost": "this write is lost",
		"index not kept": "commit index is lost", "saved, unused": "on disk, but unused", "files damaged": "files are damaged",
		"still in log": "still in the log", "memory is lost": "lost with the memory", "some skipped": "partly skipped",
		"in snapshot": "applied, in a snapshot", "after apply": "after the apply", "no answer yet": "not answered yet",
	} {
		all[brief] = long[words]
	}
	return all
}

// countHiddenCalls returns the number of the calls that process a Ready, and that the pane lacks.
func (s *statement) countHiddenCalls() (hidden int) {
	sites := nodecode.Find()
	for line := sites.Take + 1; line <= sites.Stages[view.Advance]; line++ {
		name, _, _ := strings.Cut(strings.TrimSpace(line.Text()), "(")
		hidden += countTrue(!s.paneShows(" " + name + "("))
	}
	return hidden
}
