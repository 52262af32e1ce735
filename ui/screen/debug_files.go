package screen

import (
	"fmt"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/summary"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file tells what the crash of a user's program has lost, and leads to its files.

// showsDeath reports whether the walk shows the line before which its node has crashed.
func (m *Model) showsDeath() bool { return m.shownWalk() != nil && m.walk.line.IsFatal }

// sayLoss returns the sentence about what a node has lost, "" unless it has crashed in the shown step.
func (m *Model) sayLoss(id view.NodeID) string {
	for _, e := range m.Viewer.Step(m.Viewer.At()).Events {
		if loss, isText := e.Subject.(*say.Text); isText && e.Kind == view.Crashed && e.Node == id {
			return paint.Capitalize(m.asSentence(m.Say(loss)))
		}
	}
	return ""
}

// offerFiles names the key that shows the files of a node, "" if they are shown or the key would show others.
func (m *Model) offerFiles(id view.NodeID) string {
	return Unless(id != m.Viewer.Selected() || m.Viewer.Page() == frame.DiskPage, m.F("%s shows its files.", m.Keys.Of(keyaction.View(frame.DiskPage))))
}

// sayLostPuts returns the sentence about the puts with a 204 that were lost after an earlier step, "" for none.
func (m *Model) sayLostPuts(since int) string {
	var lost []*view.Request
	isLostAt := func(o summary.Operation, step int) bool {
		return o.Asked <= step && m.Viewer.Summary().FateOfPut(&m.Viewer.Step(step).View, o.Request).IsLost()
	}
	for _, o := range m.Viewer.Summary().OperationsUpTo(m.Viewer.At()) {
		isOpen := o.Committed == 0 && (o.Has204() || m.Viewer.Summary().HasLate204(o.Request, m.Viewer.At()))
		if isOpen && isLostAt(o, m.Viewer.At()) && !isLostAt(o, since) {
			lost = append(lost, o.Request)
		}
	}
	if len(lost) == 1 {
		return m.F("The request %s has got its 204, and is lost.", lost[0].Brief().Asks())
	}
	return Unless(len(lost) == 0, m.F("%d puts have got their 204, and are lost.", len(lost)))
}

// tellLosses begins the caption with the crashes and the lost puts after an earlier step.
func (m *Model) tellLosses(since int) {
	was, now := &m.Viewer.Step(since).View, m.Viewer.View()
	var crashes, key string
	for _, n := range now.Nodes {
		at, loss := now.Timing.CrashedBefore[n.ID], m.sayLoss(n.ID)
		switch {
		case at != nil && at != was.Timing.CrashedBefore[n.ID]:
			crashes = subject.Sentences(crashes, m.sayDeath(n.ID, at), loss)
		case loss != "":
			crashes = subject.Sentences(crashes, m.F("%v has died.", n.ID), loss)
		default:
			continue
		}
		key += m.offerFiles(n.ID)
	}
	if news := subject.Sentences(crashes, m.sayLostPuts(since), key); news != "" {
		m.Status.Explain(subject.Sentences(news, m.Status.Current().Note))
	}
}

// showFiles shows the stop of a tour in view 7.
func (r *tourRun) showFiles(m *Model) {
	id, line := r.stops[r.at].node, r.lines[r.at]
	m.Begin(fmt.Sprint("goto ", line.Step), func(Outcome) {
		m.Viewer.SelectNode(id)
		m.showView(frame.DiskPage)
		m.walk = lineWalk{lab: r.lab, node: id, line: line, isOpen: true, returns: true}
		m.Status.Clear()
		m.Status.Explain(r.caption(m))
	})
}

// isAtFiles reports whether the screen has the stop that showFiles shows.
func (r *tourRun) isAtFiles(m *Model) bool {
	return r.at+1 == r.filesStop && m.Viewer.Page() == frame.DiskPage && m.placeOfNode() != nil
}
