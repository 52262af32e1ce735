package screen

import (
	"raftviz/ui/frame"
	"raftviz/ui/internal/filter"
	"raftviz/ui/internal/views/readytable"
	"raftviz/ui/screen/keyaction"
)

// This file has the keys of the table of Readies. They go to the step that takes a Ready, so the whole screen follows.

// showsTable reports whether the table is on the screen.
func showsTable(m *Model) bool {
	return m.Viewer.IsTable(frame.EventsPane) && !m.Layout().Panes[frame.EventsPane].Empty()
}

// moveInTable goes down by a number of rows, or up if by is negative.
func moveInTable(m *Model, by int) {
	switch row := readytable.Move(m.Viewer.Content(), by); {
	case row.Kind != frame.Nothing:
		goToRow(m, row)
	case by < 0:
		m.Status.ShowNote(m.T("the table has no earlier Ready"))
	case m.Viewer.Past() && m.Viewer.Found() == nil && WhyBusy(m) == "":
		lookAtNewest(m)
	case m.Viewer.Found() == nil && whyNothingFollows(m) == "":
		m.Status.ShowNote(m.F("this is the newest Ready; %s runs to the next one", m.Keys.Of(keyaction.NextReady)))
	default:
		m.Status.ShowNote(m.T("the table has no later Ready"))
	}
}

// goToRow shows the step of a row, and selects its node.
func goToRow(m *Model, row frame.Item) {
	if why := WhyBusy(m); why != "" {
		m.Status.ShowError(why)
		return
	}
	m.Pause()
	m.Viewer.SelectRow(row)
	openReady(m, row.Step)
}

func isInTable(m *Model) bool { return m.Viewer.IsTable(m.Viewer.Pane()) }

// ranksInTable has the keys whose place in the bottom line changes while the table has the focus.
var ranksInTable = map[keyaction.ID]rank{
	keyaction.NextTick: urgent, keyaction.Filter: front, keyaction.Newest: front, keyaction.Play: usual,
	keyaction.Follow: spare, keyaction.Back: spare, keyaction.FirstStep: spare,
}

// jumpInTable goes to the first row (end is 0) or the last one (end is 1). Without a filter, the end is the newest step, so
// that the next command starts no branch.
func jumpInTable(m *Model, end int) {
	row := readytable.Ends(m.Viewer.Content())[end]
	switch {
	case end == 1 && m.Viewer.Found() == nil:
		m.Keys.Row(keyaction.Newest).Perform(m)
	case row.Kind != frame.Nothing:
		goToRow(m, row)
	}
}

// filterHelp returns examples of filters for the pane in focus.
func filterHelp(m *Model) string {
	if isInTable(m) {
		return "n2  key:x  vote  snapshot  refused  member  kind:MsgApp  term:3"
	}
	return m.Say(filter.Help)
}
