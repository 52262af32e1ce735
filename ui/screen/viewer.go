package screen

import (
	"cmp"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/code/loopedit"
	"raftviz/ui/internal/code/usercode"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/summary"
	"raftviz/ui/internal/views/events"
	"raftviz/ui/internal/views/readytable"
	"raftviz/ui/lang"
)

// viewer has everything that the panes show: the steps, and what the user has selected and filtered in them. It keeps
// the selection valid when the steps change. It runs no commands, and knows neither keys nor overlays.
type viewer struct {
	language *lang.Language
	shown
	selection
	search
	known lookups
	stack askedStack
	walk  lineWalk
	texts frame.Texts
	memo  memo.Cache
	tick  tickCache
	// editor has the rows of the loop, and the target of a drag.
	editor loopedit.Editor
	// inTransit is set in the copy that draws a step on the way to the next Ready.
	inTransit bool
}

// usualHitAreas is enough for a screen of 200×60. The timeline has an area for each column.
const usualHitAreas = 400

// content returns a frame with the data of the panes.
func (v *viewer) content() *frame.Frame {
	f := &frame.Frame{
		Language:   *v.language,
		Title:      v.language.T("lab"),
		About:      v.language.F("seed %d", v.state.Settings.Seed),
		Copied:     v.trace.lab != nil && v.trace.lab.Copied(),
		Program:    v.trace.program,
		Step:       v.trace.step,
		At:         v.at,
		Oldest:     v.trace.oldest,
		Newest:     v.trace.newest(),
		Settings:   v.state.Settings,
		Summary:    &v.summary,
		Texts:      v.texts,
		Memo:       v.memo,
		Disk:       v.shownDisk(),
		Verdict:    v.shownVerdict(),
		Checks:     v.fewOperations(),
		Branches:   v.state.Branches,
		Playing:    v.play.On() || v.clusterRuns(),
		Speed:      v.play.Speed.String(),
		Motion:     v.play.Motion.Left(),
		Page:       v.page,
		Ring:       v.ring,
		Level:      v.level(),
		PlainLanes: v.hasPlainLanes,
		Focus:      v.pane(),
		Cursors:    v.cursors,
		Tops:       v.tops,
		HitAreas:   make([]frame.HitArea, 0, usualHitAreas),
		Raft:       v.raftLog,
		Found:      v.found,
		RealSource: v.opensCall,
		Editor:     v.editor,
		Unfolded:   v.unfolded,
		Commands:   func(i int) string { return briefLine(v.state.Command(i)) },
	}
	f.Breakpoints = v.state.Breakpoints
	f.EditedLoop, f.Cursors[frame.SourcePane] = v.chosenLoop(), v.cursor(frame.SourcePane)
	v.situation().Subject().Show(f)
	if !v.hasLesson() { // later rows could give away an answer
		f.SeenUpTo = v.seenUpTo
	}
	if v.showsTickBox() {
		f.Tick = v.shownTick()
	}
	if !v.view().IsRecorded() {
		f.Timers = v.tickOfStep
	}
	if v.trace.lab != nil {
		f.Breaches = v.trace.lab.Breaches(v.at)
		f.Causes, f.Stack = v.trace.lab.Causes(v.at), v.shownStack()
		f.ExactReadies = v.trace.lab.ExactReadies()
	}
	v.showExact(f)
	if v.recordsLines() {
		f.Lines, f.Walk = v.trace.lab.Lines, v.shownWalk()
		f.Hanging = v.trace.lab.HangingRequests
	}
	f.ShowsCode = v.showsCode || f.Stack != nil
	if v.zoom || f.Stack != nil && v.stack.zooms && f.Focus == frame.SourcePane {
		f.Zoom = f.Focus
	}
	if len(v.state.Branches) > 1 {
		f.Branch = v.state.Branch.Name
	}
	return f
}

// grow updates the trace, the summary and the filter, so that they have the steps 0..steps-1 of a
// lab. If it is another lab than before, they start again.
func (v *viewer) grow(lab *cluster.Lab, steps int) {
	if lab != v.trace.lab {
		isFirstLab := v.trace.lab == nil
		v.trace, v.summary = trace{lab: lab, program: usercode.Of(lab)}, summary.Summary{}
		if isFirstLab && v.trace.program != nil {
			v.showsCode = true
		}
		*v.language = v.language.Naming(lab.View()).Brief(true)
		if v.found != nil {
			v.startSearch(v.found.Filter, steps)
		}
		v.seenUpTo = 0
	}
	*v.language = v.language.Folding(lab.View())
	v.trace.len, v.trace.kept = steps, lab.Kept()
	if v.trace.oldest = v.trace.kept.Oldest(); v.trace.oldest >= steps {
		v.trace.len = v.trace.kept.Len() // the lab has dropped all of these steps
	}
	v.at = max(v.at, v.trace.oldest)
	v.forget(v.trace.oldest, v.trace.newest())
	v.summary.Grow(lab, v.trace.len)
	if v.found != nil {
		v.tops[frame.EventsPane] -= v.found.Drop(v.trace.oldest)
	}
}

// pane returns the pane in focus. In view 2, that is at first the table, unless the code has its place.
func (v *viewer) pane() frame.Pane {
	hasCodeFirst := v.showsCode || v.opensCall || v.hasLesson()
	if v.page == frame.ReadyPage && !hasCodeFirst && v.isTable(frame.EventsPane) && v.shownStack() == nil {
		return cmp.Or(v.focus[v.page], frame.EventsPane)
	}
	return cmp.Or(v.focus[v.page], v.page.Main())
}

// node returns the selected node at the shown step, nil if the cluster has no such node.
func (v *viewer) node() *view.Node { return v.view().Node(v.selected) }

// targetOfRestart is nodeToRestart for the key itself. No advice names a removed node, but a user can select one if no member is down.
func (v *viewer) targetOfRestart() (id view.NodeID, isClear bool) {
	down := v.view().Where(func(n *view.Node) bool { return n.Down() && !n.Starting() && !n.Remote })
	if id, isClear = v.nodeToRestart(); id != 0 || len(down) == 0 {
		return id, isClear
	}
	if slices.Contains(down, v.selected) {
		return v.selected, true
	}
	return down[0], false
}

// nodeToRestart is subject.ToRestart for the shown step.
func (v *viewer) nodeToRestart() (id view.NodeID, isClear bool) {
	return subject.ToRestart(v.view(), v.selected)
}

// cursor returns the selected item of a pane. If no event is selected, it returns the newest event.
// If the user has selected a log entry, a key or a part of raftexample and then another node, it returns
// the entry with the same index, or the same key or part, on that other node.
func (v *viewer) cursor(p frame.Pane) frame.Item {
	t := v.cursors[p]
	switch {
	case p == frame.NodesPane, p == frame.FieldsPane && v.showsTickBox() && !v.exact.isOpen:
		return frame.Item{Kind: frame.Node, Node: v.selected}
	case v.isTable(p):
		return readytable.Shown(v.content())
	case p == frame.EventsPane && t.Kind == frame.Nothing:
		return events.Newest(v.content())
	case p == frame.ReportPane:
		return v.recording.report.Selected(t)
	case p == frame.SourcePane && v.selectsCode(): // each change of the loop is a step, and the line stays selected
		t.Step = v.at
	case p == frame.FieldsPane && t.Kind != frame.Nothing:
		t.Node = v.situation().Node()
	case t.Kind == frame.Entry || t.Kind == frame.Key || t.Kind == frame.Identifier:
		t.Node = v.selected
	}
	return t
}

// hasSelected reports whether the user has selected an item in the pane in focus. It returns false
// for the messages and the table of Readies, which select an item by themselves. The exact Ready names its own keys.
func (v *viewer) hasSelected() bool {
	if v.isInExact() {
		return false
	}
	if v.pane() == frame.ReportPane {
		return len(v.recording.report.Steps) > 0
	}
	return v.pane() != frame.MessagesPane && !v.isTable(v.pane()) && v.cursors[v.pane()] != (frame.Item{})
}

// selectedStep returns the step of the selected item: for a message the step that sent it, for an
// operation the step of the client's request. ok is false if the item has no step.
func (v *viewer) selectedStep() (step int, ok bool) {
	t := v.cursor(v.pane())
	step = t.Step
	switch t.Kind {
	case frame.Message:
		step = v.trace.sentIn(int(t.Number), t.Step)
	case frame.Event, frame.Moment, frame.Operation:
	default:
		if step <= 0 {
			return 0, false
		}
	}
	return step, step >= v.trace.oldest && step <= v.trace.newest()
}

// briefLine cuts a command line that no row of a screen has room for.
func briefLine(line string) string { return say.Shorten(line, maxWidth) }
