package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/ui/internal/pane/linewalk"
	"raftviz/ui/screen/keyaction"
)

// This file leads a walk to a place that the user has typed at the prompt.

// walksToPlace goes to the selected node's last run of a line or a function, or else offers to run until it. It reports false if a
// text names no place. A command keeps its meaning, so a function with the same name needs "func".
func (m *Model) walksToPlace(text string) bool {
	id, name := m.Viewer.Selected(), strings.TrimPrefix(text, "func ")
	if !m.Viewer.RecordsLines() || command.Find(text) != nil || strings.Contains(name, " ") {
		return false
	}
	sites, err := linelog.SitesNamed(m.Viewer.Lab().Program().Lines, name)
	if err != nil {
		m.Status.ShowFailure(err)
	}
	if err != nil || sites == nil {
		return err != nil
	}
	m.Pause()
	isRun := func(l *linelog.Line) bool {
		return slices.ContainsFunc(sites, func(s *linelog.Site) bool { return s.Source == l.Source && s.Function == l.Function })
	}
	lastRunSince := func(step int) *linelog.Line {
		log := m.logOf(id)
		return linewalk.Last(log.Lines[log.First(step):], isRun)
	}
	if line := lastRunSince(0); line != nil {
		m.openWalk(id, line, m.F("This is the last recorded run of %s on %v.", name, id))
		return true
	}
	newest, lead := m.Viewer.Newest(), m.F("%v has reached %s.", id, name)
	run := func(m *Model) { m.runToLine(id, lead, func() *linelog.Line { return lastRunSince(newest) }) }
	about := m.F("It makes at most %s, and %s takes them back.", m.Status.Steps(maxWalkSteps), m.Keys.Of(keyaction.Undo))
	items := []Item{
		{Key: "y", Does: m.F("run the cluster until %v gets there", id), About: about, Act: queued(run)},
		{Key: "n", Does: m.T("stay here"), Act: func(*Model) {}},
	}
	m.OpenMenu(Menu{Title: m.F("no run of %s is recorded on %v", name, id), Items: func(*Model) []Item { return items }})
	return true
}
