package screen

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/linewalk"
	"raftviz/ui/internal/views/walkpane"
	"raftviz/ui/screen/keyaction"
)

// This file has the walk through the lines that a user's program has run. A step runs all its lines at once, so the keys only
// look at them. Beyond the last line of the node, they make further steps.

// lineWalk is the last place of the walk. It counts while the screen shows the step of its line.
type lineWalk struct {
	lab  *cluster.Lab
	node view.NodeID
	line *linelog.Line
	// isOpen is set if view 2 shows the place instead of the loop.
	isOpen bool
	// returns is set if the walk has begun at the newest step. It then only looks at earlier steps, and starts no branch there.
	returns bool
	// isTold is set while the walk is visible. caption is then the text about its line, which can be "".
	isTold  bool
	caption string
}

// close ends the walk, and forgets its place.
func (w *lineWalk) close() { *w = lineWalk{} }

// placeIn returns the place of the walk, also if view 2 shows the loop instead. It is nil unless that is in the shown step.
func (w *lineWalk) placeIn(m *Model) *linewalk.Place {
	if w.line == nil || w.lab != m.Viewer.Lab() || w.line.Step != m.Viewer.At() {
		return nil
	}
	log := m.logOf(w.node)
	first := log.First(m.Viewer.At())
	if i := slices.Index(log.Lines[first:], w.line); i >= 0 {
		return &linewalk.Place{Log: log, Index: first + i}
	}
	return nil
}

// walkKeys returns the keys that only a user's program has.
func walkKeys() []binding {
	rows := []binding{
		{id: keyaction.NextLine, key: "J", does: "line", more: "show the node's next line, also in a call or another goroutine", synonyms: "walk into debugger",
			do: queued(walkOn(linewalk.Next))},
		{id: keyaction.PreviousLine, key: "K", does: "back", more: "show the node's previous line", do: queued(walkBack)},
		{id: keyaction.StepOver, key: "X", does: "over", more: "go to the next line of this function, over its calls", do: queued(walkOn(linewalk.Over))},
		{id: keyaction.StepOut, key: "E", does: "out", more: "go out of this function, to its caller", synonyms: "return finish", do: queued(walkOn(linewalk.Out))},
		{id: keyaction.FollowSend, key: "Y", does: "follow", more: "go from a send on a channel to its receiver, or back",
			do: queued(followSend), caption: func(m *Model) string { return m.Within("send", "follow") }},
		{id: keyaction.Calls, key: "L", does: "calls", more: "list the calls and the functions, and go to one; or type :FILE:LINE", do: queued(openCalls)},
	}
	for i := range rows {
		rows[i].place, rows[i].why, rows[i].yields = inProgram, []Reason{whyNoLines}, true
	}
	return rows
}

func whyNoLines(m *Model) string {
	return Unless(m.Viewer.RecordsLines(), m.T("these nodes do not record their lines"))
}

// logOf returns the lines of a node in the steps that the screen has.
func (m *Model) logOf(id view.NodeID) linewalk.Log {
	all := m.Viewer.Lab().Lines(id)
	log := linewalk.Log{Node: id, Lines: all.Lines, After: all.After}
	log.Lines = log.Lines[log.First(m.Viewer.Oldest()):log.First(m.Viewer.Len())]
	return log
}

// placeOfNode is the place of the walk, but nil if another node is selected.
func (m *Model) placeOfNode() *linewalk.Place {
	if m.walk.node != m.Viewer.Selected() {
		return nil
	}
	return m.walk.placeIn(m)
}

// shownWalk returns the place that view 2 shows, nil for none.
func (m *Model) shownWalk() *linewalk.Place {
	if !m.walk.isOpen || m.Viewer.Page() != frame.ReadyPage || m.Viewer.IsCodeCovered() {
		return nil
	}
	return m.placeOfNode()
}

// updateWalk lets the caption follow when another view or node covers the walk, or uncovers it. It ends a walk whose step the user
// has left, so that it does not appear again when they come back.
func (m *Model) updateWalk() {
	switch isShown := m.shownWalk() != nil; {
	case m.Busy():
	case m.walk.placeIn(m) == nil:
		m.walk.close()
	case isShown && !m.walk.isTold:
		m.tellLine("")
	case !isShown && m.walk.isTold:
		if m.Status.Current().Note == m.walk.caption {
			m.Status.Clear()
			m.tell(m.Viewer.At())
		}
		m.walk.isTold = false
	}
}

// openWalk shows the step of a node's line, and the walk at that line. The caption begins with lead, which can be "". No command may
// be running.
func (m *Model) openWalk(id view.NodeID, line *linelog.Line, lead string) {
	m.Pause()
	returns, wasShown := !m.Viewer.Past() || m.walk.returns, m.walk.isTold
	show := func() {
		if !wasShown {
			m.Viewer.CloseExact()
			m.Viewer.Zoom(false)
		}
		m.Viewer.SelectNode(id)
		m.Viewer.ShowTicks(false)
		m.Viewer.ShowCode()
		m.walk = lineWalk{lab: m.Viewer.Lab(), node: id, line: line, isOpen: true, returns: returns}
		m.tellLine(lead)
	}
	if line.Step == m.Viewer.At() {
		show()
		return
	}
	m.Viewer.NoteSeen()
	m.Begin(fmt.Sprint("goto ", line.Step), func(out Outcome) {
		if m.Viewer.At() == line.Step {
			show()
		} else {
			m.report(out, 0)
		}
	})
}

// looksBack reports whether only the walk has led to the earlier step that is shown.
func (m *Model) looksBack() bool {
	return m.Viewer.Past() && m.walk.returns && m.walk.placeIn(m) != nil
}

// returnsBefore ends such a look before a command that changes the cluster, and then goes on with an action. It reports whether it does.
func (m *Model) returnsBefore(line command.Line, then Action) bool {
	if !m.looksBack() || m.Busy() {
		return false
	}
	if spec := line.Spec; spec == nil || spec.Run == nil || spec.InRecordings() {
		return false
	}
	m.returnToNewest(then)
	return true
}

// returnToNewest ends the walk, and shows the newest step with the same node.
func (m *Model) returnToNewest(then Action) {
	selected := m.Viewer.Selected()
	m.walk.close()
	m.Begin(toNewest, func(Outcome) {
		m.Viewer.SelectNode(selected)
		then(m)
	})
}

func (m *Model) tellLine(lead string) {
	m.Status.Clear()
	m.transit.pictures = nil // they are of earlier steps, which have no walk
	caption := subject.Sentences(lead, subject.Sentences(walkpane.Caption(m.Frame())...))
	if fatal := m.tellFatalLine(); fatal != "" {
		caption = subject.Sentences(fatal, lead)
	}
	if caption = cmp.Or(m.tour.caption(m), caption); caption != "" {
		m.Status.Explain(caption)
	}
	m.walk.isTold, m.walk.caption = true, m.Status.Current().Note
}

// leaveWalk deselects the line, or else returns to the loop. That is after the step, so its mark can stand on a later line.
func leaveWalk(m *Model) {
	if m.selectsIn(frame.SourcePane) {
		m.Viewer.Deselect(frame.SourcePane)
		return
	}
	if m.isTouring() {
		m.tour.leave(m)
		return
	}
	m.walk.isOpen = false
	m.Viewer.Zoom(false)
	if m.looksBack() {
		m.returnToNewest(func(m *Model) { m.tell(m.Viewer.At()) })
		return
	}
	m.Status.Clear()
	m.Status.Explain(m.F("This is the loop after all lines of step %d. Press %s to return to the walk.", m.Viewer.At(), m.Keys.Of(keyaction.NextLine)))
}

// beginning returns the place at which a walk begins: where it was closed, or at what the user has just caused. A node that works
// on a Ready has its next line instead, and another one the first line of the Ready that is shown. The place is nil if its line has
// not run yet.
func (m *Model) beginning() *linewalk.Place {
	if p := m.placeOfNode(); p != nil {
		return p
	}
	cause := linewalk.Cause(m.Viewer.Step, m.Viewer.Oldest(), m.Viewer.At(), m.Viewer.Selected(), m.Viewer.Choice().Chosen || m.Viewer.Choice().Pinned)
	isFresh := cause != nil && cause.Command == m.Viewer.Step(m.Viewer.At()).Command
	n, log := m.Viewer.Node(), m.logOf(m.Viewer.Selected())
	index := log.First(m.Viewer.At() + 1)
	ready := frame.ReadySteps(m.Viewer.Step, m.Viewer.Selected(), m.Viewer.Oldest(), m.Viewer.At())
	switch isWorking := n.Ready != nil || n.ReadyWaiting; {
	case !n.Up && !isFresh:
		index--
	case !isFresh && !isWorking && ready != nil && !m.hasJustRunAfter(cause):
		index = log.First(ready[0].Step)
	case cause != nil && (isFresh || !isWorking):
		if cause.Step > 0 {
			log = m.logOf(cause.Node)
		}
		index = log.BeginningOf(cause)
	}
	if index < 0 || index == len(log.Lines) {
		return nil
	}
	return &linewalk.Place{Log: log, Index: index}
}

// hasJustRunAfter reports whether the user has let the cluster run directly after a cause, such as a put, and has not turned to a node
// since. cause can be nil.
func (m *Model) hasJustRunAfter(cause *view.Step) bool {
	return cause != nil && cause.Step > 0 && !m.Viewer.Choice().Chosen && m.Viewer.Step(m.Viewer.At()).Command == cause.Command+1
}

// beginWalk opens the walk at its beginning.
func beginWalk(m *Model) {
	m.Pause()
	lead := m.F("▶ runs next; %s runs it.", m.Keys.Of(keyaction.NextLine))
	if p := m.beginning(); p != nil {
		if !m.Viewer.View().Node(p.Node).Up {
			lead = m.F("%v is down, and has run these lines before that.", p.Node)
		}
		m.openWalk(p.Node, p.Line(), lead)
		return
	}
	m.walkAfterStep(lead)
}

// walkAfterStep opens the walk at the first line that the selected node runs after the shown step.
func (m *Model) walkAfterStep(lead string) {
	id, after := m.Viewer.Selected(), m.Viewer.At()
	m.runToLine(id, lead, func() *linelog.Line {
		log := m.logOf(id)
		return log.LineAt(log.First(after + 1))
	})
}

// walkOn returns the action for a move forward. Without a walk, it begins one.
func walkOn(move linewalk.Move) Action {
	return func(m *Model) {
		from := m.shownWalk()
		if from == nil {
			beginWalk(m)
			return
		}
		id, line := from.Node, from.Line()
		find := func() (*linelog.Line, *linelog.Goroutine) {
			log := m.logOf(id)
			return log.Find(line, move, m.Viewer.Newest(), func(l *linelog.Line) bool { return m.breakpointAt(id, l) != nil })
		}
		stack := from.Stack()
		if move == linewalk.Out {
			stack = stack[:len(stack)-1]
		}
		if _, waits := find(); waits != nil && !walkpane.RunsLoop(m.content(&m.Viewer), stack) { // only the loop is sure to come there
			m.Status.ShowError(m.F("this goroutine has not come that far: it waits at %s; %s shows what runs next",
				walkpane.PlaceOf(waits.Stack[len(waits.Stack)-1]), m.Keys.Of(keyaction.NextLine)))
			return
		}
		m.runToLine(id, "", func() *linelog.Line { next, _ := find(); return next })
	}
}

// maxWalkSteps limits the steps that one key makes. They are enough for several election timeouts of nine nodes.
const maxWalkSteps = 2000

// runToLine makes steps until find returns a line of a node, and opens the walk there. One undo takes back all of them.
func (m *Model) runToLine(id view.NodeID, lead string, find func() *linelog.Line) {
	start := m.Viewer.Newest()
	var proceed func(options ...session.Option)
	proceed = func(options ...session.Option) {
		newest := m.Viewer.Newest()
		switch line := find(); {
		case line != nil:
			m.openWalk(id, line, cmp.Or(m.nameStop(m.breakpointAt(id, line)), lead))
		case !m.Viewer.Step(newest).View.Node(id).Up:
			m.Status.ShowError(m.F("%v runs no further line, because it is down; %s restarts it, %s goes back, and %s selects another node",
				id, m.Keys.Of(keyaction.Restart), m.Keys.Of(keyaction.PreviousLine), m.Keys.Of(keyaction.NextNode)))
		case newest-start >= maxWalkSteps:
			m.Status.ShowError(m.F("%v has not come to such a line in %s; %s takes them back", id, m.Status.Steps(maxWalkSteps), m.Keys.Of(keyaction.Undo)))
		case m.Viewer.Past():
			m.Begin(toNewest, func(Outcome) { proceed() })
		default:
			m.Begin("step", func(out Outcome) {
				if out.Made() > 0 && (out.Err == nil || out.isBreak() && m.stopsInLinesOf(id)) {
					proceed(session.Continued)
				} else {
					m.showOutcome(out, start, false)
				}
			}, options...)
		}
	}
	proceed()
}

// walkBack goes to the previous line. Without a walk, that is the last line that the node has run.
func walkBack(m *Model) {
	m.Pause()
	log := m.logOf(m.Viewer.Selected())
	index := log.First(m.Viewer.At() + 1)
	if p := m.shownWalk(); p != nil {
		index = p.Index
	}
	if index == 0 {
		m.Status.ShowError(m.F("no earlier line of %v is kept", m.Viewer.Selected()))
		return
	}
	m.openWalk(m.Viewer.Selected(), log.Lines[index-1], "")
}

// otherEnd returns the line at the other end of the channel that the caption names, nil for none.
func (m *Model) otherEnd() *linelog.Line {
	p := m.shownWalk()
	if p == nil {
		return nil
	}
	switch sender, send := p.Transfer(m.Viewer.Lab().Lines(p.Node).Send); {
	case send == nil:
		return nil
	case send.Receiver == p.Line():
		return sender
	default:
		return send.Receiver
	}
}

// followSend goes to the other end of a channel. From any other line, it goes to the next send in the step.
func followSend(m *Model) {
	p := m.shownWalk()
	if p == nil {
		beginWalk(m)
		return
	}
	log := m.Viewer.Lab().Lines(p.Node)
	rest := p.Lines[p.Index:p.First(m.Viewer.At()+1)]
	switch i := slices.IndexFunc(rest, func(l *linelog.Line) bool { return log.Send(l) != nil }); {
	case m.otherEnd() != nil:
		m.openWalk(p.Node, m.otherEnd(), "")
	case i > 0:
		m.openWalk(p.Node, rest[i], "")
	case i == 0:
		m.Status.ShowError(m.F("no line of your module has received this value so far; %s shows what runs next", m.Keys.Of(keyaction.NextLine)))
	default:
		m.Status.ShowError(m.F("no further line of this step sends on a channel; %s shows what runs next", m.Keys.Of(keyaction.NextLine)))
	}
}

// walkHints returns the keys of the bottom line during a walk.
func (m *Model) walkHints() []frame.Hint {
	leave, stop := m.hintFor(keyaction.Leave, m.Within("key", "loop")), m.hintFor(keyaction.Breakpoint, m.T("break here"))
	if m.Viewer.IsInExact() {
		return m.Hints(keyaction.NextLine, keyaction.PreviousLine, keyaction.StepOver, keyaction.StepOut, keyaction.Inspect)
	}
	if m.Viewer.HasSelected() {
		leave.Does = m.Within("key", "back")
		return slices.Concat([]frame.Hint{m.hintFor(keyaction.Inspect, m.Within("key", "go there")), stop}, m.Hints(keyaction.NextLine, keyaction.Calls), []frame.Hint{leave})
	}
	if m.walk.line.IsFatal && !m.Viewer.Past() {
		return append(m.Hints(keyaction.Restart, keyaction.Undo, keyaction.PreviousLine, keyaction.Calls), leave)
	}
	keys := slices.Concat(m.Hints(keyaction.NextLine, keyaction.PreviousLine), []frame.Hint{m.hintFor(keyaction.Crash, m.T("crash here"))},
		m.Hints(keyaction.StepOver, keyaction.Calls))
	if m.otherEnd() != nil {
		return append(slices.Insert(keys, 1, m.Hints(keyaction.FollowSend)...), leave)
	}
	return append(keys, stop, leave)
}

// keyAfterRequest names the keys that go on after a request or a start. A program also has the lines of these.
func keyAfterRequest(m *Model) string {
	if !m.Viewer.RecordsLines() {
		return keyToGoOn(m)
	}
	return m.F("Press %s for its lines, or %s for the next Ready.", m.Keys.Of(keyaction.NextLine), m.Keys.Of(keyaction.NextReady))
}
