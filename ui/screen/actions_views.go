package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/views/ringview"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/viewer"
)

// This file has the keys that choose a view, its panes and what they show.

// switchView returns an action that shows the next view, or the previous one if by is -1.
func switchView(by int) Action {
	return func(m *Model) {
		pages := frame.PagesOf(m.Viewer.Recorded())
		m.ShowView(pages[(slices.Index(pages, m.Viewer.Page())+by+len(pages))%len(pages)])
	}
}

// chooseView shows the view of a key or a tab. In the cluster view, it switches between the row and the ring. In the
// Ready view, it switches between the table and the code.
func (m *Model) chooseView(p frame.Page) {
	if m.Viewer.HasExact() && p == m.Viewer.Page() {
		if m.carryExact(p); !m.Viewer.HasExact() { // the pane has hidden this view
			m.ShowView(p)
			return
		}
	}
	if p == frame.ReadyPage && m.tools.leave(m) { // the walk has the place of the loop
		return
	}
	if p == frame.ReadyPage && m.Viewer.Page() == p && !m.HasLesson() && !m.Frame().Unknown().Has(view.FactReady) {
		m.toggleCode()
		return
	}
	if p == frame.ClusterPage && m.Viewer.Page() == p {
		m.Viewer.SetRing(!m.Viewer.Ring())
		note := m.Status.Current()
		note.Explains = false // the user must learn what the key has done
		m.Status.Show(note)
		m.ShowView(p)
		if m.Viewer.Playing() { // the next caption would replace the note at once
			m.Status.ShowNotice(m.Status.Current().Note)
		}
		return
	}
	m.ShowView(p)
}

// toggleCode switches view 2 between the table and the code. It zooms the code if only that shows the places of the entries.
func (m *Model) toggleCode() {
	m.Viewer.CloseExact()
	key := m.Keys.Of(keyaction.View(frame.ReadyPage))
	if m.Frame().ShowsCode || m.Viewer.Zoomed() && m.Viewer.Pane() == frame.SourcePane {
		m.Viewer.ShowTable()
		m.Status.ShowNote(m.F("the table of Readies; %s shows the loop", key))
		return
	}
	m.Viewer.PreferCode()
	m.Viewer.Focus(frame.SourcePane)
	m.Viewer.Zoom(false)
	m.Viewer.Zoom(m.Drawn().HidesPlaces && !m.Viewer.RunsProgram()) // its lines do not show the Ready
	m.Status.ShowNote(m.F("%s; %s shows the table", m.T("the loop"), key))
}

// FirstView returns the name of the view with which the user wants the screen to start, "" for no choice.
func (m *State) FirstView() string { return m.appearance.View }

// ShowNamedView is ShowView for one of frame.ViewNames.
func (m *Model) ShowNamedView(name string) {
	m.Viewer.SetView(name)
	m.ShowView(m.Viewer.Page())
}

// ShowView shows a view. The status row describes the view, unless a narrator speaks there.
func (m *Model) ShowView(p frame.Page) {
	if m.Viewer.HasExact() {
		m.carryExact(p)
	}
	m.Viewer.SetPage(p)
	m.Viewer.Zoom(false)
	if m.Status.Current().Explains && m.narrates() {
		return
	}
	switch key := m.Keys.Of(keyaction.View(p)); {
	case p == frame.ReadyPage && m.Viewer.PrefersCode() && !m.HasLesson():
		m.Status.ShowNote(m.F("%s; %s shows the table", m.AboutView(), key))
	case p != frame.ClusterPage:
		m.Status.ShowNote(m.F("%s: %s", m.T(p.String()), m.AboutView()))
	case !m.Viewer.Ring():
		m.Status.ShowNote(m.F("the nodes in a row; %s shows them in a ring", key))
	case m.Layout().Ring.Nodes == 0:
		m.Status.ShowNote(ringview.WhyNoRoom(m.Frame()))
	default:
		m.Status.ShowNote(m.F("the nodes in a ring; %s shows them in a row", key))
	}
}

// AboutRing describes the ring.
const AboutRing say.Word = "the nodes in a ring, and the messages between them"

// AboutView describes the view.
func (m *State) AboutView() string {
	if m.Viewer.Page() == frame.InsidePage && m.Viewer.RecordsLines() {
		return m.F("where each goroutine of %v waits, and the variables", m.Viewer.Selected())
	}
	if m.Viewer.Page() == frame.ReadyPage && (m.Viewer.RunsProgram() || m.Viewer.Recorded() && m.Viewer.Report().Unknown.Foreign()) {
		return m.T("what the program did")
	}
	if m.Viewer.RunsProgram() && m.Viewer.Page() == frame.InsidePage {
		return m.T("unknown")
	}
	return strings.ReplaceAll(m.Say(m.Viewer.Page().About()), "%v", m.Node(m.Viewer.Situation().Node()))
}

// toggleZoom shows only the pane in focus, or all panes. The keys of the loop end if its pane has no room for its calls.
func toggleZoom(m *Model) {
	m.Viewer.Zoom(!m.Viewer.Zoomed())
	if m.Viewer.SelectsCode() && m.Layout().Panes[frame.SourcePane].H <= frame.LoopRows {
		m.Viewer.Deselect(frame.SourcePane)
	}
}

// moveFocus returns an action that moves the focus to the next pane of the view, or to the
// previous one if by is -1.
func moveFocus(by int) Action {
	return func(m *Model) {
		m.Viewer.Zoom(false)
		panes := m.Layout().Panes
		p := m.Viewer.Pane()
		for range frame.Panes {
			p = frame.Pane((int(p) + by + int(frame.Panes)) % int(frame.Panes))
			if p != frame.TimelinePane && !panes[p].Empty() {
				break
			}
		}
		m.Viewer.Focus(p)
		m.Status.ShowNote(m.F("%s in focus", m.T(p.String())))
	}
}

// toggleSource opens the call of the selected or the marked line, or goes back to the loop. It shows the code pane, if needed alone.
func toggleSource(m *Model) {
	isOpen := m.Viewer.Page() == frame.ReadyPage && m.Viewer.IsCodeCovered()
	m.Viewer.UncoverCode()
	if isOpen {
		closeCall(m)
		return
	}
	if m.Viewer.CloseExact(); m.Viewer.Page() != frame.ReadyPage {
		m.ShowView(frame.ReadyPage)
	}
	m.Viewer.OpenCall()
	lacksRoom := func() bool { return m.Layout().Panes[frame.SourcePane].H < minCallRows }
	if lacksRoom() {
		m.Viewer.PreferCode()
		m.Viewer.Focus(frame.SourcePane)
	}
	if lacksRoom() {
		m.Viewer.Focus(frame.SourcePane)
		m.Viewer.Zoom(true)
	}
}

// minCallRows is the least height of a code pane in which a function can be read.
const minCallRows = 6

func closeCall(m *Model) {
	m.Viewer.CloseCall()
	if m.Viewer.Zoomed() && m.Viewer.Pane() == frame.SourcePane && EditedLoop(&m.Viewer) == nil {
		m.Viewer.Focus(frame.NoPane)
		m.Viewer.Zoom(false)
	}
}

// ToggleFolds unfolds or folds heartbeats and messages. If the screen has none of them, it shows the space-time view.
func ToggleFolds(m *Model) {
	unfolded := m.Viewer.ToggleFolds()
	switch hasTable := showsTable(m); {
	case hasTable && unfolded:
		m.Status.ShowNote(m.F("each Ready has its own row; %s folds the heartbeats again", m.Keys.Of(keyaction.Unfold)))
	case hasTable:
		m.Status.ShowNote(m.T("the Readies with only heartbeats are folded"))
	case m.Viewer.Page() != frame.SpaceTimePage && m.Viewer.Page() != frame.EventsPage:
		m.ShowView(frame.SpaceTimePage)
	}
}

func toggleRaftLog(m *Model) {
	if m.Viewer.ToggleRaftLog() {
		m.Status.ShowNote(m.T("raft's log messages are shown among the events"))
	} else {
		m.Status.ShowNote(m.T("raft's log messages are hidden"))
	}
}

// startsWithNumbers reports the level of a new screen. Whoever only watches gets no numbers, unless the configuration fixes
// the level.
func (o Options) startsWithNumbers() bool {
	switch {
	case o.Numbers, o.NoNumbers:
		return o.Numbers
	case o.example != nil:
		return o.example.GoesByTicks()
	}
	return !o.ElectsFirst
}

// whyLevelIsFixed returns why a step of a lesson keeps its picture, "" if the user can switch.
func whyLevelIsFixed(m *State) string {
	if m.HasLesson() && (m.mode.Lesson().Detail().HasNumbers() || !m.mode.Lesson().Detail().HasReady()) {
		return m.T("this step of the lesson chooses its picture")
	}
	return ""
}

// toggleNumbers switches the level. From another view, it shows the ring with numbers.
func toggleNumbers(m *Model) {
	m.Viewer.ToggleNumbers()
	if !showsRing(&m.State) {
		m.ShowNamedView(ringlayout.ViewName)
		return
	}
	if m.Layout().Panes[m.Viewer.Pane()].Empty() { // the loop has gone
		m.Viewer.Focus(frame.NoPane)
	}
	if m.Layout().Ring.Nodes == 0 {
		m.ShowView(m.Viewer.Page()) // it says why
	}
}

// exactWord is the word of the prompt that does the same as the key.
const exactWord = "exact"

// exactKeysWidth is the width from which the bottom line has room for the keys of the pane.
const exactKeysWidth = 120

func toggleExact(m *Model) {
	switch {
	case m.Status.Refuse(whyNoReadies(&m.State)):
	case m.Viewer.HasExact():
		m.Viewer.CloseExact()
	default:
		m.Viewer.OpenExact("")
	}
}

func selectsExactRow(v *viewer.Viewer) bool {
	return v.IsInExact() && v.Item(frame.FieldsPane).Kind == frame.ReadyField
}

// carryExact takes the pane from the shown view to another one. It closes the pane if that would hide the other view, or if
// the user asks again for a view that it hides.
func (m *Model) carryExact(to frame.Page) {
	m.Viewer.Zoom(false)
	panes := m.layoutAfter(func(v *viewer.Viewer) { v.SetPage(to) }).Panes
	if isVisible := !panes[frame.NodesPane].Empty() || !panes[frame.EventsPane].Empty(); isVisible {
		m.Viewer.CarryExact(to)
	} else {
		m.Viewer.CloseExact()
	}
}

// openExactIfFree opens the pane without the focus, if the screen keeps all its other panes.
func (m *Model) openExactIfFree() {
	closed, open := m.Layout(), m.layoutAfter((*viewer.Viewer).ShowExact)
	keepsPicture := open.Panes[frame.NodesPane] == closed.Panes[frame.NodesPane] && open.Panes[frame.EventsPane] == closed.Panes[frame.EventsPane]
	keepsSide := open.Panes[frame.SourcePane] == closed.Panes[frame.SourcePane] && open.Aside.Empty() == closed.Aside.Empty()
	if keepsPicture && keepsSide {
		m.Viewer.ShowExact()
	}
}

// Show selects the first call of the Ready loop. It shows the code pane, if needed alone. From a harm, it returns to
// the loop that has done it.
func (ed *LoopEditor) Show(m *Model) {
	if m.Finding.ShowsHarm(&m.State) {
		returnToLoop(m)
		return
	}
	m.Pause()
	m.Viewer.UncoverCode()
	m.Viewer.Deselect(frame.StagesPane)
	ed.Top, ed.Held = 0, false
	m.Status.Clear() // so that the caption explains the call
	MakeRoomForLoop(m)
	if loop, isGoFile := givenLoop(&m.Viewer); isGoFile {
		m.moveCursor(frame.SourcePane, 1)
	} else {
		SelectCall(&m.Viewer, ed.Rows.Of(loop)[0])
	}
}

// Begin is Show for a new task. It forgets the places of the calls that were switched off before.
func (ed *LoopEditor) Begin(m *Model) {
	ed.reset(m)
	ed.Show(m)
}
