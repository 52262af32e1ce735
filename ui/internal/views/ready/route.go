package ready

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// hop is a destination of a part of the Ready, and the stage that takes the part there.
type hop struct {
	stage view.Stage
	// to is a say.Word, or a string if it is the same in every language.
	to any
}

// routes has the destinations of the five parts, of the ReadStates, and of the responses of a MsgStorageAppend.
var routes = map[view.ReadyPart][]hop{
	view.PartHardState:        {{view.SaveWAL, "WAL"}},
	view.PartEntries:          {{view.SaveWAL, "WAL"}, {view.AppendStorage, "MemoryStorage"}},
	view.PartMessages:         {{view.Send, say.Word("network")}},
	view.PartResponses:        {{view.SendResponses, say.Word("network")}},
	view.PartCommittedEntries: {{view.Publish, "kv"}},
	view.PartReadStates:       {{view.NoStage, say.Word("client")}},
	view.PartSnapshot:         {{view.SaveSnapshot, say.Word("file")}, {view.ApplySnapshot, "kv"}},
}

// route returns the destinations of a field, nil for none.
func (v *readyView) route(d *field) []hop {
	if d.staysInNode {
		return nil
	}
	if d.name != view.PartCommittedEntries {
		return routes[d.name]
	}
	switch {
	case d.lastChange == 0:
		return routes[d.name]
	case d.writes == 0:
		return []hop{{view.Publish, "ApplyConfChange"}}
	}
	return []hop{{view.Publish, "kv, ApplyConfChange"}}
}

// knownRoute returns the route of a field, nil if it is not known. Of a stepped program, raftviz sees the saves and the sends.
func (v *readyView) knownRoute(d *field) []hop {
	isSavedOrSent := d.name == view.PartHardState || d.name == view.PartEntries || d.name == view.PartMessages
	isSeen := v.node.Kind == view.SteppedProgram && isSavedOrSent
	if v.node.Unknown != 0 && !isSeen {
		return nil
	}
	return v.route(d)
}

// Columns of the row of a field.
const (
	valueColumn     = 3 + len("CommittedEntries ")
	minRoutedWidth  = 78 // a narrower pane has only the first destination, without words
	minAlignedWidth = 56 // a narrower pane is tight
	minWrapped      = 12 // a value with less room is not broken into lines
	minListWidth    = 12 // a list with less room takes that of its destination
	minArrow        = 4  // with the blanks around it
)

// destinationColumn returns the usual column of a field's first destination in a pane of that width.
func (v *readyView) destinationColumn(width int, d *field) int {
	if width < minRoutedWidth {
		return width - 1 - max(len("network"), grid.Width(v.Say(v.route(d)[0].to)))
	}
	return min(width-len(longestRoute), width*5/8, 70)
}

// These have the widths of what stands after an arrow.
const (
	longestRoute   = "WAL + on disk => MemoryStorage "
	longestSending = "network after the save "
	longestSaving  = "WAL + in the OS cache "
)

// lastDestinationColumn returns the column to which a long value can push its destination.
func (v *readyView) lastDestinationColumn(width int, d *field) int {
	switch {
	case width < minRoutedWidth:
	case d.name == view.PartHardState:
		return width - len(longestSaving)
	case isSent(d.name):
		return width - len(longestSending)
	case d.name == view.PartSnapshot:
		return width - len(longestRoute)
	}
	return v.destinationColumn(width, d)
}

// fitValue returns the form of a field for a pane of that width. It pushes its destination only if it says more then. A size
// and the unchanged values of a HardState are no reason.
func (v *readyView) fitValue(d *field, width int) []paint.Piece {
	value := d.within(v.valueRoom(d, width))
	if v.knownRoute(d) == nil {
		return value
	}
	room := v.destinationColumn(width, d) - minArrow - v.contentColumn(width, string(d.name))
	if paint.Width(value) <= room {
		return value
	}
	if d.size != nil && paint.Width(d.fit(notate.Whole)) <= room {
		return d.within(room)
	}
	if d.short != nil && paint.Width(d.short) <= room {
		return d.within(room)
	}
	return value
}

// contentColumn returns the column in which the content of a row begins. In a tight pane, the longest name does not
// move the other rows.
func (v *readyView) contentColumn(width int, name string) int {
	if width < minAlignedWidth {
		return 3 + max(len(view.PartHardState), len(name)) + 1
	}
	return valueColumn
}

// drawField draws the content of a field. From each of the five parts, an arrow leads to its destination. A tight pane
// leaves out the destination if the content needs the room.
func (v *readyView) drawField(c grid.Canvas, d *field) {
	route, from, to := v.knownRoute(d), v.contentColumn(c.W(), string(d.name)), c.W()
	if route != nil {
		to = v.destinationColumn(c.W(), d)
	}
	if d.isEmpty() {
		c.Text(3, 0, paint.Faint, string(d.name))
		x := c.Text(from, 0, paint.Faint, v.noContent(to-from-1))
		if d.name == view.PartSnapshot {
			c.Text(x+2, 0, paint.Accent, v.ownSnapshot(c.W()-x-3))
		}
		return
	}
	c.Text(3, 0, paint.Text, string(d.name))
	room := v.valueRoom(d, c.W())
	value := v.fitValue(d, c.W())
	needsWholeRow := paint.Width(value) > room || d.fit != nil && room < minListWidth
	if route == nil || c.W() < minAlignedWidth && needsWholeRow {
		paint.Write(c, from, 0, c.W()-1, d.within(c.W()-1-from)...)
		return
	}
	to = min(max(to, from+paint.Width(value)+minArrow), v.lastDestinationColumn(c.W(), d))
	x := paint.Write(c, from, 0, to-minArrow, value...)
	if v.rd == nil { // no stage is next yet
		v.drawHop(c, x, to, route[0], toCome)
		return
	}
	if v.rd.Foreign {
		v.drawHop(c, x, to, route[0], v.seenState(d.name))
		return
	}
	if d.name == view.PartReadStates {
		v.drawWayOfReads(c, x, to)
		return
	}
	v.drawRoute(c, x, to, d)
}

// noContent returns what stands for the content of a field without a value.
func (v *readyView) noContent(width int) string {
	if v.rd == nil && v.node.ReadyWaiting && v.node.Waiting == nil {
		return grid.Fit(width, v.T("? not known until it is taken"), v.T("? not known"), "?")
	}
	return "–"
}

// drawRoute draws the way of a part from column x to its first destination in column to. A wide pane also has what has
// become of the part, and its second destination.
func (v *readyView) drawRoute(c grid.Canvas, x, to int, d *field) {
	route := v.route(d)
	first := v.firstState(d.name)
	if c.W() < minRoutedWidth && first == done && v.node.Down() { // there is no room for words
		if _, isKept := v.result(d.name); !isKept {
			first = lost
		}
	}
	x, moving := v.drawHop(c, x, to, route[0], first)
	if c.W() < minRoutedWidth {
		return
	}
	outcome := v.outcome(d.name, first)
	if !moving {
		paint.Write(c, x+1, 0, c.W()-1, outcome)
	}
	if len(route) > 1 {
		end := x + 1 + max(grid.Width(outcome.Text), len("+ on disk"))
		if outcome.Text != "" {
			x = end
		}
		if to = min(end+3*minArrow, c.W()-1-grid.Width(v.Say(route[1].to))); to >= end+minArrow {
			v.drawHop(c, x, to, route[1], v.partState(d.name, route[1].stage))
		}
	}
}

// firstState returns the state of a part's first hop. A node with a fault can run the stage without the part.
func (v *readyView) firstState(part view.ReadyPart) state {
	switch {
	case part == view.PartHardState && v.breaksIn(view.SaveWAL, rule.ForgetHardState):
		return skipped
	case part == view.PartCommittedEntries && v.breaks(rule.ApplyUncommittedEntries):
		return skipped
	case part == view.PartCommittedEntries && v.skippedChange() && !v.publishedAny():
		return skipped
	case part == view.PartCommittedEntries && eventOf(v.ran[view.Publish], view.Overtaken) != nil:
		return skipped
	case part == view.PartCommittedEntries && eventOf(v.ran[view.Publish], view.SkippedApplied) != nil && len(v.publishes()) == 0:
		return skipped
	case part == view.PartSnapshot && v.breaksIn(view.SaveSnapshot, rule.SnapshotRecordBeforeFile):
		return v.state(view.ApplySnapshot)
	}
	return v.partState(part, routes[part][0].stage)
}

// skippedChange reports whether the stage publish has left out ApplyConfChange for a ConfChange.
func (v *readyView) skippedChange() bool {
	for _, step := range v.Ready {
		for i := range step.Events {
			if e := &step.Events[i]; e.Kind == view.ConfigRejected || e.Kind == view.Omitted && e.Rule() == rule.DropConfChangeApply {
				return true
			}
		}
	}
	return false
}

// publishedAny reports whether the stage publish has changed the store or the configuration.
func (v *readyView) publishedAny() bool {
	return slices.ContainsFunc(v.Ready, func(s *view.Step) bool {
		return eventOf(s, view.Applied) != nil || eventOf(s, view.ConfigChanged) != nil
	})
}

// drawHop draws an arrow from column x to a destination in column to, and returns the column after the destination. The
// arrow is dotted until the stage has run. moving is set while the part is on its way.
func (v *readyView) drawHop(c grid.Canvas, x, to int, h hop, s state) (end int, moving bool) {
	first, last, name := x+1, to-2, paint.Dim
	c.Repeat(first, 0, last-first, paint.Faint, '·')
	c.Text(last, 0, paint.Faint, "▶")
	switch s {
	case next:
		c.Text(first, 0, paint.AccentStrong, "●")
		c.Text(last, 0, paint.Accent, "▶")
		name = paint.Accent
	case done:
		head, line, style := last, '─', paint.Dim
		name = paint.Text
		if ran := v.ran[h.stage]; ran != nil && ran.View.Step == v.At {
			head, line, style, name = v.Moved(first, last), '━', paint.Accent, paint.Changed
		}
		c.Repeat(first, 0, head-first, style, line)
		tip := "▶"
		if moving = head < last; moving {
			tip, name = "●", paint.Accent
		}
		c.Text(head, 0, style, tip)
	case needless:
		c.Text(last, 0, paint.Dim, "–")
	case skipped, lost, failed:
		c.Text(last, 0, paint.Bad, "✗")
	}
	return c.Text(to, 0, name, v.Say(h.to)), moving
}

// outcome says what has become of a part whose first hop is in state s.
func (v *readyView) outcome(part view.ReadyPart, s state) paint.Piece {
	switch {
	case s == skipped && v.rd.Code != nil && v.ran[routes[part][0].stage] != nil:
		return paint.In(paint.Warn, v.T("incomplete"))
	case s == skipped:
		return paint.In(paint.Warn, v.Say(looks[skipped].word))
	case s == done && part == view.PartCommittedEntries && v.skippedChange():
		return paint.In(paint.Warn, v.T("incomplete"))
	case s == toCome && isSent(part) && v.savesBefore(routes[part][0].stage):
		return paint.Label(v.T("after the save"))
	case s != next && s != toCome:
		return v.outcomeAfterStage(part, s)
	case v.waitsInQueue(routes[part][0].stage):
		return paint.Label(v.T("in the queue"))
	}
	return paint.Piece{}
}

// outcomeAfterStage is outcome for a part whose stage has run, or will never run.
func (v *readyView) outcomeAfterStage(part view.ReadyPart, s state) paint.Piece {
	if s == done && v.isReplaced(part) {
		return paint.Label(v.T("replaced since"))
	}
	words, good := v.result(part)
	switch {
	case s != done && (good || part == view.PartCommittedEntries):
		return paint.In(paint.Warn, v.Say(looks[s].word))
	case part == v.promisingPart() && v.sentTooEarly():
		return paint.In(paint.Bad, v.T("✗ too early"))
	case !good:
		return paint.In(paint.Warn, v.Say(words))
	}
	return paint.In(paint.Good, "✓ "+v.Say(words))
}

// keepsCommittedEntries reports whether the log of a node has the Ready's CommittedEntries, so that it can apply them again.
func (v *readyView) keepsCommittedEntries() bool {
	entries := v.rd.CommittedEntries
	return len(entries) > 0 && v.node.Log.Term(entries[len(entries)-1].Index) == entries[len(entries)-1].Term
}

// result returns where a part is after its first hop. good is false if it is lost, or not on disk yet.
func (v *readyView) result(part view.ReadyPart) (words say.Word, good bool) {
	switch {
	case isSent(part):
		return say.Word("sent"), true
	case part != view.PartCommittedEntries:
		return v.durability(part)
	case v.node.Down() && v.node.Removed:
		return say.Word("applied"), true
	case v.node.Down() && v.keepsCommittedEntries():
		return say.Word("still in the log"), true
	case v.node.Down():
		return say.Word("lost with the memory"), false
	}
	if len(v.skips()) > 0 {
		return say.Word("partly skipped"), true
	}
	if _, lastChange := v.notation.Survey(v.rd.CommittedEntries); lastChange > 0 { // their destination leaves less room
		return say.Word("applied"), true
	}
	if v.isInSnapshot() {
		return say.Word("applied, in a snapshot"), true
	}
	return say.Word("applied, only in memory"), true
}

// isSent reports whether a part goes to the network.
func isSent(part view.ReadyPart) bool { return part == view.PartMessages || part == view.PartResponses }

// promisingPart returns the part that has the votes and acknowledgements.
func (v *readyView) promisingPart() view.ReadyPart {
	if v.inLanes() {
		return view.PartResponses
	}
	return view.PartMessages
}

// savesBefore reports whether the node has yet to run save-wal, and runs it before another stage.
func (v *readyView) savesBefore(s view.Stage) bool {
	left := v.node.StagesLeftOf(v.rd)
	save := slices.Index(left, view.SaveWAL)
	return save >= 0 && save < slices.Index(left, s)
}
