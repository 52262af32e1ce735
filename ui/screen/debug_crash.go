package screen

import (
	"fmt"
	"path/filepath"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen/keyaction"
)

// This file crashes a user's program before the line that the walk shows, restarts it, and returns to that line.

// crashOrigin is what the screen has shown before such a crash.
type crashOrigin struct {
	walk lineWalk
	tour tourRun
}

// isOnSelected reports whether a line is the command with this name for the selected node, without further arguments.
func (m *Model) isOnSelected(line command.Line, name string) bool {
	c, err := parseWithNames(m, line)
	if err == nil {
		c, err = c.ResolveRoles(m.Viewer.View())
	}
	return err == nil && c.String() == fmt.Sprintf("%s %d", name, m.Viewer.Selected())
}

// crashesAtLine takes the place of a plain "crash N" while the walk shows a line of that node, and reports whether it does. The
// further commands of a typed line follow it.
func (m *Model) crashesAtLine(line command.Line, further ...command.Line) bool {
	p := m.shownWalk()
	if p == nil || m.Busy() || !m.isOnSelected(line, "crash") {
		return false
	}
	m.Pause()
	at, item := p.Line(), m.Viewer.Cursor(frame.SourcePane)
	if m.selectsIn(frame.SourcePane) && item.Kind == frame.Code && int(item.Number) != at.Line {
		place := view.Source{File: at.File, Line: int(item.Number)}
		if at = p.Nearest(func(l *linelog.Line) bool { return l.Source == place }); at == nil {
			m.Status.ShowError(m.F("no run of line %d is recorded on %v; :%s plans a crash for its next run",
				place.Line, p.Node, fmt.Sprintf("crash %d at %s:%d", p.Node, filepath.Base(place.File), place.Line)))
			return true
		}
	}
	if at.IsFatal {
		m.openWalk(p.Node, at, "")
	} else {
		m.crashBefore(p.Node, at, further)
	}
	return true
}

// crashBefore crashes a node before a line that it has run, on a new branch, and opens the walk there.
func (m *Model) crashBefore(id view.NodeID, at *linelog.Line, further []command.Line) {
	lab, origin := m.Viewer.Lab(), crashOrigin{m.walk, m.tour}
	origin.walk.line = at
	place := linelog.ShortPlace(lab.Program().Lines, at.Site)
	line := fmt.Sprintf("crash %d at %s count %d step %d", id, command.Quote(place.String()), lab.Lines(id).CountInStep(at), at.Step)
	m.Begin(line, func(out Outcome) {
		forked, hasForked := out.Output.(session.Forked)
		if m.report(out, 0); !hasForked {
			return
		}
		if m.crashOrigins == nil {
			m.crashOrigins = map[string]crashOrigin{}
		}
		m.crashOrigins[m.Viewer.State().Branch.Name] = origin
		m.Viewer.Deselect(frame.SourcePane)
		lines := m.logOf(id).Lines
		m.openWalk(id, lines[len(lines)-1], strings.TrimSpace(m.Say(forked.Output)))
		if len(further) > 0 {
			m.runTyped(strings.Join(say.Each(further, func(l command.Line) string { return l.Text }), "; "), further)
		}
	}, session.ByKey)
}

// returnToOrigin shows the walk and the tour again, if "undo" has taken back the crash with which a branch began.
func (m *Model) returnToOrigin(branch string) {
	o, exists := m.crashOrigins[branch]
	if !exists || o.walk.placeIn(m) == nil {
		return
	}
	delete(m.crashOrigins, branch)
	m.walk, m.tour = o.walk, o.tour
	m.openWalk(o.walk.node, o.walk.line, m.T("The crash is taken back."))
}

// restartsWithWalk takes the place of "restart N" after a crash before a line, and reports whether it does. The walk begins at main.
// A user who has crashed the node in another view, or lets the cluster play, does not read lines.
func (m *Model) restartsWithWalk(line command.Line) bool {
	if !m.Viewer.RecordsLines() || m.Viewer.View().Timing.CrashedBefore[m.Viewer.Selected()] == nil || !m.isOnSelected(line, "restart") {
		return false
	}
	id, before := m.Viewer.Selected(), m.Viewer.At()
	last := m.placeOrLastLine()
	if readsLines := m.Viewer.Page() == frame.ReadyPage || last != nil && last.Line().IsFatal; !readsLines || m.Player.On() {
		return false
	}
	m.begin(line, func(out Outcome) {
		m.showOutcome(out, before, false)
		log := m.logOf(id)
		first := log.LineAt(log.BeginningOf(m.Viewer.Step(m.Viewer.At())))
		if out.Err == nil && first != nil {
			m.openWalk(id, first, m.F("%v restarts from its files; %s runs the next line, and %s lists the calls.",
				id, m.Keys.Of(keyaction.NextLine), m.Keys.Of(keyaction.Calls)))
		}
	}, session.ByKey)
	return true
}

// tellFatalLine returns the caption of a walk at the line before which its node has crashed, "" at another line.
func (m *Model) tellFatalLine() string {
	id, l := m.walk.node, m.walk.line
	if !l.IsFatal {
		return ""
	}
	place := linelog.ShortPlace(m.Viewer.Lab().Program().Lines, l.Site)
	text := m.sayDeath(id, &place)
	if l.IsCase() {
		text = m.F("%v has died at %s: the select has chosen this case, but its statements have not run.", id, place.String())
	}
	text = subject.Sentences(text, m.sayLoss(id), m.sayLostPuts(max(m.Viewer.At()-1, m.Viewer.Oldest())), m.offerFiles(id))
	if _, isOfKey := m.crashOrigins[m.Viewer.State().Branch.Name]; isOfKey && !m.Viewer.Past() {
		return subject.Sentences(text, m.F("%s restarts it; %s returns to the line.", m.Keys.Of(keyaction.Restart), m.Keys.Of(keyaction.Undo)))
	}
	return text
}

func (m *Model) sayDeath(id view.NodeID, at *view.Source) string {
	return m.F("%v has died before %s: this line has not run.", id, at.String())
}

// tell begins the caption with the losses since the step `before`. A plan for a crash is all that its step has to tell.
func (p *programMode) tell(m *Model, before int) {
	p.narrator.tell(m, before)
	for _, e := range m.Viewer.Step(m.Viewer.At()).Events {
		if e.Kind == view.CrashPlanned {
			m.Status.Explain(m.F("%s.", e))
		}
	}
	m.tellLosses(max(min(before, m.Viewer.At()-1), m.Viewer.Oldest()))
}
