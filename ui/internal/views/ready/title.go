package ready

import (
	"fmt"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// title is the first row of a pane with a Ready. Each part begins in a fixed column:
//
//	── Ready #6 of n3 ─── cause: MsgSnap from n1 ──── +SoftState ─ stage 2 of 6 ──
//	   name               remark                      hidden       status
type title struct {
	name, status []paint.Piece
	// remark returns the cause of the Ready, or why there is none, in the longest form that has room.
	remark func(width int) []paint.Piece
	// hidden has the forms of a note on what the pane leaves out, from long to short.
	hidden [][]paint.Piece
	// remarkX and statusX are columns.
	remarkX, statusX int
}

// The columns of a title.
const (
	titleX = 3
	// titleGap is the least distance between two parts. It has room for a piece of the border.
	titleGap = 3
	// A narrower title than minStatusTitle has the status in the place of the remark, if it matters more.
	minStatusTitle = 70
	// statusWidth has room for the number of a stage, stageWidth for its name, and wideStatus for both.
	statusWidth, stageWidth, wideStatus = len("n1 was removed"), len("> trigger-snapshot"), len("stage 6 of 8: trigger-snapshot")
)

func (t *title) draw(f *frame.Frame, c grid.Canvas) {
	paint.Heading(c, t.name)
	f.HitClickOnly(frame.NoPane, c, grid.Rect{X: titleX, W: paint.Width(t.name), H: 1}, frame.Item{Kind: frame.Press, Name: keyaction.ExactReady.Name()})
	x, end := max(t.remarkX, titleX+paint.Width(t.name)+1), c.W()-titleX
	if t.status != nil {
		writeInBorder(c, max(t.statusX, x), end, t.status)
		end = t.statusX - 2
	}
	for i, note := range t.hidden {
		if width := paint.Width(note); width <= (end-x)/2 || i == len(t.hidden)-1 && width <= end-x {
			writeInBorder(c, end-width, end, note)
			end -= width + 2
			break
		}
	}
	if t.remark != nil && end > x {
		writeInBorder(c, x, end, t.remark(end-x))
	}
}

// writeInBorder writes pieces into a border from column x on, with a blank at each side.
func writeInBorder(c grid.Canvas, x, end int, pieces []paint.Piece) {
	if paint.Width(pieces) > 0 {
		c.Text(x-1, 0, paint.Text, " ")
		c.Text(paint.Write(c, x, 0, end, pieces...), 0, paint.Text, " ")
	}
}

// titleMaker has the words of a title.
type titleMaker struct{ *readyView }

// newTitle returns the title for a pane of that width.
func newTitle(shown *readyView, width int) *title {
	v := titleMaker{shown}
	t := &title{name: v.name(), remarkX: titleX + len("Ready #10") + grid.Width(v.F(" of %s", "")) + v.NodeWidth() + titleGap}
	if v.Pinned && !v.NoKeys && v.Lesson == nil && !v.isOverview() { // a lesson pins by itself, and the overview has boxes
		pin := paint.In(paint.Accent, v.T(" (pinned)"))
		t.name, t.remarkX = append(t.name, pin), t.remarkX+grid.Width(pin.Text)
	}
	if v.rd == nil && !v.canBeTaken() {
		t.remark = func(room int) []paint.Piece { return paint.CellOf(paint.Dim, grid.FirstClause(v.none(), room)) }
		return t
	}
	room := v.statusRoom(width)
	t.remark, t.status, t.statusX = v.cause, v.status(room), width-titleX-room
	if width < minStatusTitle && v.rd != nil && v.node.Up && v.ShowsStages {
		t.status = nil
	}
	return t
}

// name returns the number of the Ready, and its node.
func (v titleMaker) name() []paint.Piece {
	name := "Ready"
	if v.rd != nil && !v.rd.IsStart() {
		name = fmt.Sprintf("Ready #%d", v.rd.Number)
	}
	return []paint.Piece{paint.In(paint.Title, name), paint.Label(v.F(" of %s", v.Node(v.ReadyNode())))}
}

// canBeTaken reports whether a Ready waits, and nothing keeps its node from taking it.
func (v titleMaker) canBeTaken() bool {
	n := v.node
	if n == nil || !n.Up || !n.ReadyWaiting || v.isAskedFor() {
		return false
	}
	isElsewhere := n.Kind == view.RecordedProgram || n.Unobserved() || n.Remote
	isBlocked := n.Loop == view.EmptyLoop || n.StalledTicks > 0 || v.panicsAtReady()
	lanesHaveWork := n.Threads != nil && (n.BusyLane() != view.NoLane || n.HasResponses())
	return !isElsewhere && !isBlocked && !lanesHaveWork && !v.endsWithoutReady()
}

// statusRoom returns the columns for the status in a title of that width.
func (v titleMaker) statusRoom(width int) int {
	switch {
	case width >= minSecondWidth:
		return wideStatus
	case !v.ShowsStages && width >= minStatusTitle:
		return stageWidth
	}
	return statusWidth
}

// status says how far the node is with the Ready, in the longest form that has room.
func (v titleMaker) status(room int) []paint.Piece {
	switch {
	case v.rd == nil:
		return paint.CellOf(paint.Accent, v.T("it waits"))
	case v.InProgress():
		return v.progress(room)
	case !v.node.Up && v.node.Removed && v.node.Failure == nil:
		return paint.CellOf(paint.Dim, v.F("%v was removed", v.node.ID))
	case v.isUnfinished():
		forms := []string{v.F("✗ not done: %s %s", v.Node(v.node.ID), v.whyDown())}
		if stage := v.stoppedAt(); !v.ShowsStages && !v.rd.Foreign && stage != view.NoStage {
			forms = append(forms, looks[lost].glyph+" "+stage.String())
		}
		return paint.CellOf(paint.Bad, grid.Fit(room, append(forms, v.T("✗ not done"))...))
	case !v.node.Up:
		return paint.CellOf(paint.Bad, v.F("✗ %v is down", v.node.ID))
	}
	return v.doneStatus(room)
}

// progress is status for a Ready in progress. The stages of a user's program are not known.
func (v titleMaker) progress(room int) []paint.Piece {
	if v.rd.Foreign {
		return paint.CellOf(paint.Accent, v.T("in progress"))
	}
	at, stage := len(v.plan())-len(v.node.StagesLeftOf(v.rd))+1, v.current()
	if stage != view.NoStage && room == stageWidth {
		return paint.CellOf(paint.Accent, looks[next].glyph+" "+stage.String())
	}
	count := []paint.Piece{paint.Label(v.T("stage ")), paint.In(paint.AccentStrong, fmt.Sprint(at)), paint.Label(v.F(" of %d", len(v.plan())))}
	if stage == view.NoStage || room < wideStatus {
		return count
	}
	return append(count, paint.Label(v.T(": ")), paint.In(paint.Accent, stage.String()))
}

// doneStatus is status for a Ready that a running node has processed.
func (v titleMaker) doneStatus(room int) []paint.Piece {
	switch {
	case v.IsReadyOfTick:
		return paint.CellOf(paint.Good, grid.Fit(room, v.F("✓ done in tick %d", v.Ready[0].Tick), v.F("✓ in tick %d", v.Ready[0].Tick), "✓"))
	case v.KeepsReady:
		return paint.CellOf(paint.Good, grid.Fit(room, v.T("✓ done, then only heartbeats"), v.T("✓ now idle")))
	case v.node.ReadyWaiting:
		return paint.CellOf(paint.Accent, grid.Fit(room, v.T("✓ done, the next Ready waits"), v.T("✓ next waits")))
	}
	return paint.CellOf(paint.Good, v.T("✓ done"))
}

// none returns why there is no Ready to show.
func (v titleMaker) none() string {
	switch {
	case v.isAskedFor():
		return "?"
	case v.node == nil:
		return v.T("no such node")
	case v.node.Kind == view.RecordedProgram:
		return v.T("no recorded Ready")
	case v.node.Unobserved():
		return v.F("%v runs in another process, so its Readies are not known here", v.node.ID)
	case v.node.Removed && !v.node.Up:
		return v.F("%v was removed", v.node.ID)
	case v.node.Remote:
		return v.noneElsewhere()
	case cannotStart(v.node):
		return v.F("%v is down, and cannot start from its files", v.node.ID)
	case !v.node.Up:
		return v.F("%v is down: %s starts it again", v.node.ID, v.nodeKey(keyaction.Restart, "R"))
	}
	return v.noneWhileUp()
}

// noneWhileUp is none for a node that runs here.
func (v titleMaker) noneWhileUp() string {
	switch {
	case v.endsWithoutReady():
		return v.T("this step has led to no Ready")
	case v.node.Loop == view.EmptyLoop:
		return v.F("%v: %s", v.node.ID, v.node.LoopGap())
	case v.node.Threads != nil && (v.node.BusyLane() != view.NoLane || v.node.HasResponses()):
		return v.T("its lanes have work")
	case v.node.StalledTicks > 0 && v.node.ReadyWaiting:
		return v.F("it waits, but %s", v.stall())
	case v.node.StalledTicks > 0:
		return v.F("no Ready: %s", v.stall())
	case v.panicsAtReady():
		return v.T("it waits, but raft 3.7 panics when it is taken: an Advance is missing")
	}
	if v.HasOpenQuestion {
		return v.T("no Ready: raft has nothing to do")
	}
	tick, put := v.KeyIf(!offer.Node(v.View(), v.Selected).Exists(), keyaction.NextTick.Name(), "."), v.KeyIf(!offer.Put(v.View()).Exists(), keyaction.Put.Name(), "p")
	return v.F("no Ready: raft has nothing to do. %s runs a tick, %s proposes a put", tick, put)
}

// cannotStart reports whether a node is down, and its files are known to be unusable.
func cannotStart(n *view.Node) bool {
	return !n.Up && !n.Unknown.Has(view.FactDisk) && n.Remains(false).Unusable()
}

// noneElsewhere is none for a node of another process, on which no key acts.
func (v titleMaker) noneElsewhere() string {
	switch {
	case !v.node.Up:
		return v.F("%v, of another process, is down", v.node.ID)
	case v.node.ReadyWaiting:
		return v.T("it waits, in another process")
	}
	return v.T("no Ready: raft has nothing to do")
}
