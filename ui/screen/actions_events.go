package screen

import (
	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/internal/filter"
	"raftviz/ui/internal/views/readytable"
	"raftviz/ui/screen/keyaction"
)

// This file has the keys of the filter, and of the table of Readies. Those go to the step that takes a Ready, so the whole
// screen follows.

// showsTable reports whether the table is on the screen.
func showsTable(m *Model) bool {
	return m.Viewer.IsTable(frame.EventsPane) && !m.Layout().Panes[frame.EventsPane].Empty()
}

// moveInTable goes down by a number of rows, or up if by is negative.
func moveInTable(m *Model, by int) {
	switch row := readytable.Move(m.Viewer.Content(), by); {
	case row.Kind != frame.Nothing:
		GoToRow(m, row)
	case by < 0:
		m.Status.ShowNote(m.T("the table has no earlier Ready"))
	case m.Viewer.Past() && m.Viewer.Found() == nil && WhyBusy(&m.State) == "":
		lookAtNewest(m)
	case m.Viewer.Found() == nil && whyNothingFollows(&m.State) == "":
		m.Status.ShowNote(m.F("this is the newest Ready; %s runs to the next one", m.Keys.Of(keyaction.NextReady)))
	default:
		m.Status.ShowNote(m.T("the table has no later Ready"))
	}
}

// GoToRow shows the step of a row, and selects its node.
func GoToRow(m *Model, row frame.Item) {
	if m.Status.Refuse(WhyBusy(&m.State)) {
		return
	}
	m.Pause()
	m.Viewer.SelectRow(row)
	openReady(m, row.Step)
}

// jumpInTable goes to the first row (end is 0) or the last one (end is 1). Without a filter, the end is the newest step, so
// that the next command starts no branch.
func jumpInTable(m *Model, end int) {
	row := readytable.Ends(m.Viewer.Content())[end]
	switch {
	case end == 1 && m.Viewer.Found() == nil:
		m.Perform(keyaction.Newest)
	case row.Kind != frame.Nothing:
		GoToRow(m, row)
	}
}

// filterHelp returns examples of filters for the pane in focus.
func filterHelp(m *State) string {
	if IsInTable(m) {
		return "n2  key:x  vote  snapshot  refused  member  kind:MsgApp  term:3"
	}
	return m.Say(filter.Help)
}

// ClearFilter ends the filter, and says so.
func (m *Model) ClearFilter() {
	m.Viewer.SetFilter(filter.Filter{})
	if showsTable(m) {
		m.Status.ShowNote(m.T("all Readies are shown"))
		return
	}
	m.Status.ShowNote(m.T("all events are shown"))
}

// filterWait lets the search for the filter go on in parts.
type filterWait struct {
	// awaited is an action that needs more results, nil for none.
	awaited Action
}

// searchMore searches the next steps for the filter. It causes another update, which searches further, until all steps are searched.
func (fw *filterWait) searchMore(m *Model) {
	if m.Viewer.Found() == nil {
		return
	}
	if m.Viewer.Search(showsTable(m)) {
		m.Async(func() tea.Msg { return func() {} })
	}
	if do := fw.awaited; do != nil && m.running == nil {
		fw.awaited = nil
		do(m)
	}
}

// await repeats an action after each part of the search, because the search has not found enough for it yet.
// The next key or click cancels this.
func (fw *filterWait) await(m *Model, do Action) {
	fw.awaited = do
	m.Status.ShowNote(m.F("searching… %d%%", m.Viewer.Found().Done(m.Viewer.Len())))
}

// toMatch returns an action that goes to the next step with a matching event, or to the previous
// one if by is -1.
func toMatch(by int) Action {
	return func(m *Model) {
		step, known := m.Viewer.Found().Next(m.Viewer.At(), by, m.Viewer.Len())
		switch {
		case !known:
			m.filterWait.await(m, toMatch(by))
		case step < 0:
			m.Status.ShowError(whyNoMatch(by)(&m.State))
		case m.Viewer.Found().Readies != nil:
			GoToRow(m, frame.Item{Node: m.Viewer.Step(step).Node, Step: step})
		default:
			m.Viewer.Deselect(frame.EventsPane)
			m.LookAt(step)
		}
	}
}

// whyNoMatch returns a function that says why toMatch(by) can do nothing.
func whyNoMatch(by int) Reason {
	return func(m *State) string {
		if m.Viewer.Found() == nil {
			return m.Status.Join(m.F("no filter is set; %s sets one", m.Keys.Of(keyaction.Filter)), nameKeyForReady(m, by))
		}
		step, known := m.Viewer.Found().Next(m.Viewer.At(), by, m.Viewer.Len())
		switch {
		case step >= 0 || !known:
			return ""
		case by > 0:
			return m.F("no later event matches %s", m.Viewer.Found().Filter.Text)
		}
		return m.F("no earlier event matches %s", m.Viewer.Found().Filter.Text)
	}
}

// ShowEvents moves the focus to the events or the table of Readies. If the view has neither, it shows the view of events.
func (m *Model) ShowEvents() {
	m.Viewer.Zoom(m.Viewer.Zoomed() && m.Viewer.Pane() == frame.EventsPane)
	if m.Viewer.Page() == frame.ReadyPage && !m.HasLesson() && !showsTable(m) {
		m.Viewer.ShowTable()
	}
	if m.Layout().Panes[frame.EventsPane].Empty() {
		m.ShowView(frame.EventsPage)
	}
	m.Viewer.Focus(frame.EventsPane)
}
