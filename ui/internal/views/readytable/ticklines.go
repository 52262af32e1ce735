package readytable

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// This file lists the lines of a tick, and chooses those that a pane has room for.

// lineKind says what a line of a tick is about.
type lineKind uint8

const (
	readyLine  lineKind = iota // one Ready
	faultLine                  // a crash, a start, or a change of the network
	nodeLine                   // the inputs of a node that have led to no Ready
	remarkLine                 // the second line of the one above
	foldLine                   // some quiet lines
)

// quietness says why a line can be folded. Lower values are folded first.
type quietness uint8

const (
	hasNews quietness = iota // the line is not folded
	onlyHeartbeats
	onlyTicks
	noEffect // messages that have led to no Ready
)

// tickLine is a line in the table of a tick.
type tickLine struct {
	kind lineKind
	id   view.NodeID
	// step is the step whose tick the line has, -1 for a remark.
	step int
	// listed is the Ready or the fault of the line, node its node without a Ready, and folded are the lines that it stands for.
	listed readylist.Row
	node   *ticksummary.Row
	folded []tickLine
	remark []paint.Piece
	quiet  quietness
	// isFirst is set for the first visible line.
	isFirst, isHighlighted bool
}

// listTick returns the Readies and the faults of the tick in their order, and then the nodes with inputs that have led to no Ready.
func (w *writer) listTick() (lines []tickLine) {
	readies := w.Tick.Readies
	for _, r := range w.rowsOfTick() {
		line := tickLine{kind: faultLine, id: r.Node, step: r.Step, listed: r}
		if !r.IsReady {
			lines = append(lines, line)
			continue
		}
		for len(readies) > 1 && readies[0].Step < r.Step {
			readies = readies[1:]
		}
		remark := joinRemarks(w.describeReaction(readies[0].Reaction), w.describeSnapshot(r))
		line.kind, line.isHighlighted = readyLine, r.Step == w.TickRow
		if r.OnlyHeartbeats && remark == nil && !line.isHighlighted {
			line.quiet = onlyHeartbeats
		}
		lines = appendWithRemark(lines, line, remark)
	}
	for i := range w.Tick.Rows {
		r := &w.Tick.Rows[i]
		isGone := r.Now.Removed && !r.Now.Up
		if r.Unanswered == nil && (isGone || w.hasReady(r.Now.ID)) {
			continue
		}
		line, remark := tickLine{kind: nodeLine, id: r.Now.ID, step: w.At, node: r, quiet: noEffect}, w.describeReaction(r.Rest)
		switch {
		case remark != nil:
			line.quiet = hasNews
		case r.Unanswered == nil:
			line.quiet = onlyTicks
		}
		lines = appendWithRemark(lines, line, remark)
	}
	return lines
}

func appendWithRemark(lines []tickLine, line tickLine, remark []paint.Piece) []tickLine {
	if remark == nil {
		return append(lines, line)
	}
	return append(lines, line, tickLine{kind: remarkLine, id: line.id, step: -1, listed: line.listed, remark: remark})
}

func joinRemarks(remarks ...[]paint.Piece) (joined []paint.Piece) {
	for _, remark := range remarks {
		if joined != nil && remark != nil {
			joined = append(joined, paint.In(paint.Faint, " · "))
		}
		joined = append(joined, remark...)
	}
	return joined
}

func (w *writer) hasReady(id view.NodeID) bool {
	return slices.ContainsFunc(w.Tick.Readies, func(rd ticksummary.Ready) bool { return rd.Node == id })
}

// describeReaction returns a node's change of role, and why it has refused something. It returns nil for neither.
func (w *writer) describeReaction(r ticksummary.Reaction) (remark []paint.Piece) {
	switch {
	case r.IsTimeout:
		remark = paint.CellOf(paint.AccentStrong, w.F("timeout: %v→%v", r.OldRole, r.NewRole))
	case r.HasNewRole:
		remark = paint.CellOf(paint.AccentStrong, w.F("%v→%v", r.OldRole, r.NewRole))
	}
	for _, e := range r.Refusals {
		text := strings.TrimPrefix(w.notation.Event(e), w.Node(e.Node)+" ")
		if why := e.Rejection(); why != nil {
			text = w.F("refuses: %s", why.Reason())
		}
		remark = joinRemarks(remark, paint.CellOf(paint.Warn, text))
	}
	return remark
}

// describeSnapshot returns a snapshot with its members if its column is too narrow for them, and else nil.
func (w *writer) describeSnapshot(r readylist.Row) []paint.Piece {
	snapshot := r.Ready(w.Step).Snapshot
	whole := notate.Paint(w.notation.Snapshot(snapshot, notate.Whole))
	if paint.Width(whole) <= w.columns[snapshotColumn].width {
		return nil
	}
	return append(paint.CellOf(paint.Snapshot, w.Say(verbs[view.PartSnapshot])+" Snapshot "), whole...)
}

// nodeRow returns the row for the inputs of a node that have led to no Ready.
func (w *writer) nodeRow(r *ticksummary.Row) row {
	line := row{textColumn: firstPartColumn, text: paint.CellOf(paint.Dim, w.T("no Ready"))}
	line.cells[nodeColumn] = paint.Plain(w.Node(r.Now.ID))
	switch got := r.Unanswered; {
	case len(got) > 0:
		line.cells[gotColumn] = paint.Plain(w.formatUnanswered(got, w.columns[gotColumn].width))
	case r.Ticks > 0:
		line.cells[gotColumn] = paint.Label(w.T("tick"))
	}
	switch {
	case !r.Now.Up:
		line.text = paint.CellOf(paint.Dim, paint.StateOf(r.Now).Words(w.Language)[0])
	case r.Now.ReadyWaiting:
		line.text = paint.CellOf(paint.Accent, w.T("a Ready waits"))
	}
	if !w.hasReady(r.Now.ID) {
		line.text = w.addTimers(line.text, r)
	}
	return line
}

// addTimers adds the changes of a node's timers to a text. If not all have room, the last one counts most: the timers show the first.
func (w *writer) addTimers(text []paint.Piece, r *ticksummary.Row) (whole []paint.Piece) {
	last := w.columns[snapshotColumn]
	room := last.x + last.width - w.columns[firstPartColumn].x
	for changes := w.Tick.Timers(r); ; changes = changes[1:] {
		whole = text
		for _, change := range changes {
			whole = joinRemarks(whole, paint.CellOf(paint.Dim, w.Say(change.Words(w.HasPlainNames()))))
		}
		if len(changes) <= 1 || paint.Width(whole) <= room {
			return whole
		}
	}
}

// formatUnanswered returns the name of some messages if they all have the same one, and else their number.
func (w *writer) formatUnanswered(got []*view.Message, width int) string {
	differs := func(m *view.Message) bool {
		return m.Type != got[0].Type || m.Reject || w.notation.Name(m) != w.notation.Name(got[0])
	}
	switch name := w.notation.Name(got[0]); {
	case len(got) == 1:
		return w.formatReceived(got[0], w.At, width)
	case slices.ContainsFunc(got, differs):
		return w.F("%d messages", len(got))
	default:
		return grid.Fit(width, fmt.Sprint(name, " ×", len(got)), name)
	}
}

// fitLines returns the lines for a pane of that height, and the number of those that it leaves out. It first folds as many quiet
// lines as it must. If that is not enough, it shows the other lines around the highlighted one, or the last ones.
func fitLines(lines []tickLine, height int, showsEnd bool) (shown []tickLine, hidden int) {
	if len(lines) <= height {
		return lines, 0
	}
	rest, quiet := takeQuiet(lines, len(lines)-height+1)
	if quiet != nil {
		rest = append(rest, tickLine{kind: foldLine, step: -1, folded: quiet})
	}
	if len(rest) <= height {
		return rest, 0
	}
	highlighted := slices.IndexFunc(rest, func(l tickLine) bool { return l.isHighlighted })
	const following = 2                                                                        // the highlighted line and the next one, which can be its remark
	firstReady := slices.IndexFunc(rest, func(l tickLine) bool { return l.kind != faultLine }) // the user knows the faults before it
	top := max(highlighted+min(following, height)-height, firstReady)
	if top > 0 && rest[top].kind == remarkLine { // its row is out of sight
		top++
	}
	if showsEnd {
		top = len(rest)
	}
	top = max(min(top, len(rest)-height), 0)
	shown = rest[top : top+height]
	if height == 0 {
		return nil, len(lines)
	}
	shown[0].isFirst = true
	if shown[height-1].kind == foldLine {
		return shown, top
	}
	return shown, len(lines) - height
}

// takeQuiet removes up to count quiet lines: first the Readies with only heartbeats, then the nodes that have only ticked, and
// then the messages that have led to no Ready.
func takeQuiet(lines []tickLine, count int) (rest, quiet []tickLine) {
	rest = slices.Clone(lines)
	for level := onlyHeartbeats; level <= noEffect; level++ {
		for i := len(rest) - 1; i >= 0 && len(quiet) < count; i-- {
			if l := rest[i]; l.quiet == level {
				quiet, rest = append(quiet, l), slices.Delete(rest, i, i+1)
			}
		}
	}
	return rest, quiet
}
