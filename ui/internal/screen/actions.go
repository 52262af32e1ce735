package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/inspect"
	"raftviz/ui/internal/act"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/subject"
	"raftviz/ui/views/events"
	"raftviz/ui/views/logs"
)

// This file has the actions of the keys of the main screen, and the reasons why a key can do
// nothing.

// promptWith returns an action that opens the prompt with this text in it.
func promptWith(text string) Action {
	return func(m *Model) { m.openPrompt(text) }
}

// switchView returns an action that shows the next view, or the previous one if by is -1.
func switchView(by int) Action {
	return func(m *Model) {
		pages := frame.PagesOf(m.recorded(), whyNoReport(m) == "")
		m.showView(pages[(slices.Index(pages, m.page)+by+len(pages))%len(pages)])
	}
}

// showView shows a view. The status row describes the view, unless a narrator speaks there.
func (m *Model) showView(p frame.Page) {
	m.page, m.zoom = p, false
	if !m.status.Explains || !m.narrates() {
		m.ShowNote(m.F("%s: %s", m.T(p.String()), m.aboutView()))
	}
}

// aboutView describes the view.
func (v *viewer) aboutView() string {
	if v.page == frame.ReadyPage && (v.runsProgram() || v.recorded() && v.recording.report.Unknown.Foreign()) {
		return v.language.T("what the program did")
	}
	if v.runsProgram() && (v.page == frame.DiskPage || v.page == frame.InsidePage) {
		return v.language.T("unknown")
	}
	return strings.ReplaceAll(v.language.Say(v.page.About()), "%v", v.language.Node(v.situation().Node()))
}

// toggleZoom shows only the pane in focus, or all panes. The keys of the loop end if its pane has no room for its calls.
func toggleZoom(m *Model) {
	m.zoom = !m.zoom
	if m.selectsCode() && m.Layout().Panes[frame.SourcePane].H <= frame.LoopRows {
		m.cursors[frame.SourcePane] = frame.Item{}
	}
}

// moveFocus returns an action that moves the focus to the next pane of the view, or to the
// previous one if by is -1.
func moveFocus(by int) Action {
	return func(m *Model) {
		m.zoom = false
		panes := m.Layout().Panes
		p := m.pane()
		for range frame.Panes {
			p = frame.Pane((int(p) + by + int(frame.Panes)) % int(frame.Panes))
			if p != frame.TimelinePane && !panes[p].Empty() {
				break
			}
		}
		m.focus[m.page] = p
		m.ShowNote(m.F("%s in focus", m.T(p.String())))
	}
}

// move returns an action that moves the cursor of the pane in focus by this number of items, up if
// by is negative.
func move(by int) Action {
	return func(m *Model) {
		m.moveCursor(m.pane(), by)
		m.checkSelected()
	}
}

// checkSelected shows an error if the pane in focus has nothing to select.
func (m *Model) checkSelected() {
	if p := m.pane(); m.cursor(p) == (frame.Item{}) {
		m.ShowError(m.F("%s: there is nothing to select", m.T(p.String())))
	}
}

// moveCursor moves the cursor of a pane by this number of items, up if by is negative. It draws the
// screen again for each item, because a drawn frame has only the visible items, the one above and
// the one below them.
func (m *Model) moveCursor(p frame.Pane, by int) {
	step := 1
	if by < 0 {
		step, by = -1, -by
	}
	for range by {
		f := m.drawn()
		m.tops = f.Tops
		here := m.cursor(p)
		next := f.Next(p, here, step)
		if next == here {
			return
		}
		m.choose(p, next)
	}
}

// jump returns an action that selects the first item (end is 0) or the last item (end is 1) of the
// pane in focus. The nodes are no list: there it goes to the first or the newest step.
func jump(end int) Action {
	return func(m *Model) {
		if m.pane() == frame.NodesPane {
			id := [...]act.ID{act.FirstStep, act.Newest}[end]
			m.row(id).perform(m)
			return
		}
		if end == 0 && m.pane() == frame.EventsPane && m.found != nil && m.found.Done(m.trace.len) < 100 {
			m.await(jump(end)) // the first match is not known yet
			return
		}
		m.choose(m.pane(), m.drawn().Ends[m.pane()][end])
		m.checkSelected()
	}
}

// jumpInLog returns an action that selects the next notable entry in the selected node's raft log,
// for example the commit index, or the previous one if by is -1.
func jumpInLog(by int) Action {
	return func(m *Model) {
		place, what := logs.NextPlace(m.Frame(), by)
		if place == (frame.Item{}) {
			m.ShowError(m.F("the log of %v has no more notable entries", m.selected))
			return
		}
		m.choose(frame.LogsPane, place)
		m.ShowNote(what)
	}
}

// choose selects an item of a pane, and the node that it belongs to.
func (m *Model) choose(p frame.Pane, t frame.Item) {
	switch t.Kind {
	case frame.Nothing:
		return
	case frame.Node:
		m.chooseNode(t.Node)
		return
	case frame.Entry, frame.Configuration, frame.Key, frame.Identifier:
		m.selectNode(t.Node)
	}
	if p == frame.EventsPane && t == events.Newest(m.Frame()) {
		t = frame.Item{} // the list shows new events as they come
	}
	m.cursors[p] = t
	if t.Kind == frame.Incident && t.Step != m.at {
		m.lookAt(t.Step) // so that all views show the incident
		m.status = frame.Status{}
	}
	if isCall := t.Kind == frame.Code || t.Kind == frame.Stage; isCall && !m.status.Explains && !m.status.Busy {
		m.status = frame.Status{} // an old result would hide the caption of the call
	}
	m.tops = m.drawn().Tops
}

func (m *Model) chooseNode(id view.NodeID) {
	if m.view().Node(id) == nil {
		m.ShowError(m.F("there is no %v", id))
		return
	}
	m.selectNode(id)
	m.ShowNote(m.F("%v selected; %s inspects it, %s pins it", id, m.KeyOf(act.Inspect), m.KeyOf(act.FollowNode)))
}

// moveNode returns an action that selects the next node, or the previous one if by is -1. After the last node
// comes the first one.
func moveNode(by int) Action {
	return func(m *Model) {
		m.chooseNode(m.neighbour(by))
	}
}

// neighbour returns the node after the selected one, or before it if by is -1.
func (v *viewer) neighbour(by int) view.NodeID {
	nodes := v.content().Nodes()
	if len(nodes) == 0 {
		return v.selected
	}
	i := by + slices.IndexFunc(nodes, func(n *view.Node) bool { return n.ID == v.selected })
	return nodes[(i+len(nodes))%len(nodes)].ID
}

// togglePin pins the selected node, or ends its pin. Then the frame goes to the node that acts, unless the cluster plays.
func togglePin(m *Model) {
	m.pinned = !m.pinned
	if m.pinned {
		m.ShowNote(m.F("%v is pinned; %s follows the node that acts again", m.selected, m.KeyOf(act.FollowNode)))
		return
	}
	if !m.playing() {
		m.SelectActingNode()
	}
	if m.status.Explains && subject.GoesByReady(m.status.Line) {
		m.tell(m.at)
		return
	}
	m.ShowNote(m.T("following the node that acts"))
}

// toggleSource opens the call of the selected or the marked line, or goes back to the loop. It shows the code pane, if needed alone.
func toggleSource(m *Model) {
	isOpen := m.page == frame.ReadyPage && (m.opensCall || m.shownStack() != nil)
	m.stack = askedStack{}
	if isOpen {
		closeCall(m)
		return
	}
	if m.page != frame.ReadyPage {
		m.showView(frame.ReadyPage)
	}
	m.opensCall, m.cursors[frame.StagesPane] = true, m.cursors[frame.SourcePane] // the call stays chosen while the cursor moves in it
	if m.Layout().Panes[frame.SourcePane].H < minCallRows {
		m.focus[m.page], m.zoom = frame.SourcePane, true
	}
}

// minCallRows is the least height of a code pane in which a function can be read.
const minCallRows = 6

func closeCall(m *Model) {
	m.opensCall = false
	m.cursors[frame.SourcePane], m.cursors[frame.StagesPane] = m.cursors[frame.StagesPane], frame.Item{}
	if m.zoom && m.pane() == frame.SourcePane && m.editedLoop() == nil {
		m.focus[m.page], m.zoom = frame.NoPane, false
	}
}

// toggleFolds unfolds or folds the messages of the space-time view, and shows that view.
func toggleFolds(m *Model) {
	m.unfolded = !m.unfolded
	if m.page != frame.SpaceTimePage && m.page != frame.EventsPage {
		m.showView(frame.SpaceTimePage)
	}
}

func toggleRaftLog(m *Model) {
	m.raftLog = !m.raftLog
	if m.found != nil {
		m.setFilter(m.found.Filter)
	}
	if m.raftLog {
		m.ShowNote(m.T("raft's log messages are shown among the events"))
	} else {
		m.ShowNote(m.T("raft's log messages are hidden"))
	}
}

// back does the first of these that is possible: it stops the running command, deselects the name, closes the call, shows the newest
// step, stops playing, ends the zoom, deselects the event or the call, clears the filter, or moves
// the focus to the main pane. It never quits. It never hides the loop of a task. In a recording it does not change the step,
// and ends at the report.
func back(m *Model) {
	p := m.pane()
	switch {
	case m.running != nil:
		m.stop()
	case m.ShowsHarm():
		returnToLoop(m)
	case p == frame.InsidePane && m.cursors[p] != (frame.Item{}):
		m.cursors[p] = frame.Item{}
	case m.opensCall && m.page == frame.ReadyPage:
		closeCall(m)
	case m.Away():
		m.mode.WayBack(m)(m)
	case m.play.On():
		TogglePlay(m)
	case m.solvesLoop() && !m.Past():
		m.ClearStatus()
		m.makeRoomForLoop()
	case m.zoom:
		m.zoom = false
	case m.cursors[p] != (frame.Item{}) && (p == frame.EventsPane || p == frame.SpaceTimePane || p == frame.SourcePane):
		m.cursors[p] = frame.Item{}
	case m.found != nil:
		m.clearFilter()
	case m.focus[m.page] == frame.NoPane && whyNoReport(m) == "":
		showReport(m)
	default:
		m.mode.Escape(m)
	}
}

func (labMode) Escape(m *Model) {
	if !m.recorded() && m.focus[m.page] == frame.NoPane {
		m.page, m.status = frame.ClusterPage, frame.Status{}
		m.tell(m.at)
		return
	}
	focusMainPane(m)
}

// LeaveOrRefocus returns to the screen below this one. On the first screen, it moves the focus to the main pane instead, and
// reports false.
func (m *Model) LeaveOrRefocus() (left bool) {
	if m.below != nil {
		quit(m)
		return true
	}
	focusMainPane(m)
	return false
}

func focusMainPane(m *Model) {
	m.focus[m.page], m.status = frame.NoPane, frame.Status{}
	m.tell(m.at)
}

// describe returns the description of the selected item. If nothing is selected, it shows an error
// and returns nil.
func (m *Model) describe() *inspect.Description {
	f := m.drawn()
	about := inspect.Describe(f, m.cursor(f.Focus))
	if about == nil {
		m.ShowError(m.F("nothing is selected; select an item with %s, %s or a click", m.KeyOf(act.Down), m.KeyOf(act.Up)))
	}
	return about
}

// openSelected shows more about the selected item. For an incident of the report, these are its steps.
func openSelected(m *Model) {
	if m.pane() == frame.ReportPane {
		openReported(m)
	} else {
		openInspector(m)
	}
}

func openInspector(m *Model) {
	if about := m.describe(); about != nil {
		m.showDescription(about)
	}
}

func (m *Model) showDescription(about *inspect.Description) {
	m.overlay = &pager{dialog.Pager{Title: m.Say(about.Title), Lines: about.Lines, Whole: about.Text, Cause: about.CauseStep()}}
}

func copySelected(m *Model) {
	if about := m.describe(); about != nil {
		m.copy(about.Text())
	}
}

// Unless returns "" if the condition holds, else the text why.
func Unless(holds bool, why string) string {
	if holds {
		return ""
	}
	return why
}

// WhyBusy returns why no command can start, "" if none is running.
func WhyBusy(m *Model) string {
	if m.running == nil {
		return ""
	}
	return m.F("a command is running; %s stops it", m.KeyOf(act.Leave))
}

// whyNoChange returns why no command can change the cluster now, "" if one can. A live cluster can
// be changed only at its newest step.
func whyNoChange(m *Model) string {
	if why := whyFixed(m); why != "" {
		return why
	}
	if m.mode.Traits().realTime && m.Past() {
		return m.F("this is step %d; a live cluster changes only at its newest step, %s shows it", m.at, m.KeyOf(act.Leave))
	}
	return WhyBusy(m)
}

// whyNoStep returns why the key "step" can do nothing now, "" if it can. While the screen plays, this key
// pauses it.
func whyNoStep(m *Model) string {
	if m.playing() || m.replays() {
		return WhyBusy(m)
	}
	return whyNoChange(m)
}

// whyRealTime returns why the speed cannot change, "" if it can.
func whyRealTime(m *Model) string {
	return Unless(!m.mode.Traits().realTime || m.Past(), m.T("a live cluster runs in real time"))
}

// whyNoNode returns why no command can act on a node, "" if this process runs the node.
func whyNoNode(m *Model, id view.NodeID) string {
	switch n := m.view().Node(id); {
	case n == nil:
		return m.F("there is no %v", id)
	case n.Remote:
		return m.F("%v runs in another process", n.ID)
	}
	return ""
}

// whyNotUp returns why the selected node is not up, "" if it is.
func whyNotUp(m *Model) string {
	if why := whyNotRunning(m); why != "" || m.node().Up {
		return why
	}
	return m.F("%v is still starting; %s runs the next stage", m.selected, m.KeyOf(act.Stage))
}

// whyNotRunning returns why the process of the selected node does not run, "" if it does. The node can be
// starting.
func whyNotRunning(m *Model) string { return whyStopped(m, m.selected) }

func whyStopped(m *Model, id view.NodeID) string {
	n := m.view().Node(id)
	if why := whyNoNode(m, id); why != "" || n.Up || n.Starting() {
		return why
	}
	if n.Removed {
		return m.F("%v was removed", id)
	}
	if !m.Allows(act.Restart.Name()) {
		return m.F("%v is down", id)
	}
	return m.F("%v is down; %s restarts it", id, m.KeyOf(act.Restart))
}

// whyNoRestart returns why the key restarts no node, "" if it restarts one.
func whyNoRestart(m *Model) string {
	down, isClear := m.nodeToRestart()
	if down == 0 {
		return m.T("no node is down")
	}
	return Unless(isClear, m.F("%v is selected; select %v with %s first", m.selected, down, m.KeyOf(act.NextNode)))
}

// whyNoReady returns why the selected node has no Ready to process, "" if it has one.
func whyNoReady(m *Model) string { return whyNoReadyOn(m, m.selected) }

func whyNoReadyOn(m *Model, id view.NodeID) string {
	if n := m.view().Node(id); n != nil && n.Threads != nil && (n.BusyLane() != view.NoLane || n.HasResponses()) {
		return ""
	}
	if why := whyStopped(m, id); why != "" {
		return why
	}
	if n := m.view().Node(id); n.Ready == nil && !n.ReadyWaiting {
		return m.F("%v has no Ready; %s runs the next step", n.ID, m.KeyOf(act.Step))
	}
	return ""
}

func whyNoMessage(m *Model) string { return Unless(m.message() != 0, m.T("no message is in flight")) }

func whyNotInLogs(m *Model) string {
	if m.pane() != frame.LogsPane {
		return m.F("this key works only in the logs; %s shows them", m.KeyOf(act.View(frame.LogsPage)))
	}
	return ""
}

// WhyNoOlder returns why the screen can show no older step, "" if it can.
func WhyNoOlder(m *Model) string {
	switch m.at {
	case 0:
		return m.T("this is the first step")
	case m.trace.oldest:
		return m.T("this is the oldest step that is kept")
	}
	return ""
}

// WhyNoNewer returns why the screen can show no newer step, "" if it can.
func WhyNoNewer(m *Model) string { return Unless(m.Past(), m.T("this is the newest step")) }

func whyNoViolation(m *Model) string {
	if found := m.shownVerdict(); found != nil && len(found.Violations) > 0 {
		return Unless(m.violation() != nil, m.T("a read is wrong; :check explains it"))
	}
	return Unless(m.violation() != nil, m.T("no property is violated"))
}
