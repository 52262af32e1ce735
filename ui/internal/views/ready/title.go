package ready

import (
	"fmt"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/internal/views/ready/readystate"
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
type titleMaker struct{ *readystate.Shown }

// newTitle returns the title for a pane of that width.
func newTitle(shown *readystate.Shown, width int) *title {
	v := titleMaker{shown}
	t := &title{name: v.ReadyName(), remarkX: titleX + len("Ready #10") + grid.Width(v.F(" of %s", "")) + v.NodeWidth() + titleGap}
	if v.Pinned && !v.NoKeys && v.Lesson == nil && !v.IsOverview() { // a lesson pins by itself, and the overview has boxes
		pin := paint.In(paint.Accent, v.T(" (pinned)"))
		t.name, t.remarkX = append(t.name, pin), t.remarkX+grid.Width(pin.Text)
	}
	if v.Value == nil && !v.canBeTaken() {
		t.remark = func(room int) []paint.Piece { return paint.CellOf(paint.Dim, grid.FirstClause(v.none(), room)) }
		return t
	}
	room := v.statusRoom(width)
	t.remark, t.status, t.statusX = v.cause, v.status(room), width-titleX-room
	if width < minStatusTitle && v.Value != nil && v.Owner.Up && v.ShowsStages {
		t.status = nil
	}
	return t
}

// canBeTaken reports whether a Ready waits, and nothing keeps its node from taking it.
func (v titleMaker) canBeTaken() bool {
	n := v.Owner
	if n == nil || !n.Up || !n.ReadyWaiting || v.IsAskedFor() {
		return false
	}
	isElsewhere := n.Kind == view.RecordedProgram || n.Unobserved() || n.Remote
	isBlocked := n.Loop == view.EmptyLoop || n.StalledTicks > 0 || v.PanicsAtReady()
	lanesHaveWork := n.Threads != nil && (n.BusyLane() != view.NoLane || n.HasResponses())
	return !isElsewhere && !isBlocked && !lanesHaveWork && !v.EndsWithoutReady()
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
	case v.Value == nil:
		return paint.CellOf(paint.Accent, v.T("it waits"))
	case v.InProgress():
		return v.progress(room)
	case !v.Owner.Up && v.Owner.Removed && v.Owner.Failure == nil:
		return paint.CellOf(paint.Dim, v.F("%v was removed", v.Owner.ID))
	case v.IsUnfinished():
		forms := []string{v.F("✗ not done: %s %s", v.Node(v.Owner.ID), v.WhyDown())}
		if stage := v.StoppedAt(); !v.ShowsStages && !v.Value.Foreign && stage != view.NoStage {
			forms = append(forms, readystate.Looks[readystate.Lost].Glyph+" "+stage.String())
		}
		return paint.CellOf(paint.Bad, grid.Fit(room, append(forms, v.T("✗ not done"))...))
	case !v.Owner.Up && v.Value.Foreign && paint.StateOf(v.Owner).Style == paint.Dim: // a clean stop is no fault
		return paint.CellOf(paint.Dim, paint.StateOf(v.Owner).Word(v.Language, room))
	case !v.Owner.Up:
		return paint.CellOf(paint.Bad, v.F("✗ %v is down", v.Owner.ID))
	}
	return v.doneStatus(room)
}

// progress is status for a Ready in progress. It names or counts the stages unless they are unknown, or in another pane.
func (v titleMaker) progress(room int) []paint.Piece {
	isPlain := v.Value.Code == nil && !v.Value.IsStart() // else the pane of the stages need not show how many are left
	if v.Value.Foreign || v.ShowsStages && isPlain {
		return paint.CellOf(paint.Accent, v.T("in progress"))
	}
	at, stage := len(v.Plan())-len(v.Owner.StagesLeftOf(v.Value))+1, v.CurrentStage()
	if stage != view.NoStage && room == stageWidth {
		return paint.CellOf(paint.Accent, readystate.Looks[readystate.Next].Glyph+" "+stage.String())
	}
	count := []paint.Piece{paint.Label(v.T("stage ")), paint.In(paint.AccentStrong, fmt.Sprint(at)), paint.Label(v.F(" of %d", len(v.Plan())))}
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
	case v.Owner.ReadyWaiting:
		return paint.CellOf(paint.Accent, grid.Fit(room, v.T("✓ done, the next Ready waits"), v.T("✓ next waits")))
	}
	return paint.CellOf(paint.Good, v.T("✓ done"))
}

// none returns why there is no Ready to show.
func (v titleMaker) none() string {
	switch {
	case v.IsAskedFor():
		return "?"
	case v.Owner == nil:
		return v.T("no such node")
	case v.Owner.Kind == view.RecordedProgram:
		return v.T("no recorded Ready")
	case v.Owner.Unobserved():
		return v.F("%v runs in another process, so its Readies are not known here", v.Owner.ID)
	case v.Owner.Removed && !v.Owner.Up:
		return v.F("%v was removed", v.Owner.ID)
	case v.Owner.Remote:
		return v.noneElsewhere()
	case cannotStart(v.Owner):
		return v.F("%v is down, and cannot start from its files", v.Owner.ID)
	case !v.Owner.Up:
		return v.F("%v is down: %s starts it again", v.Owner.ID, v.nodeKey(keyaction.Restart, "R"))
	}
	return v.noneWhileUp()
}

// noneWhileUp is none for a node that runs here.
func (v titleMaker) noneWhileUp() string {
	switch {
	case v.EndsWithoutReady():
		return v.T("this step has led to no Ready")
	case v.Owner.Loop == view.EmptyLoop:
		return v.F("%v: %s", v.Owner.ID, v.Owner.LoopGap())
	case v.Owner.Threads != nil && (v.Owner.BusyLane() != view.NoLane || v.Owner.HasResponses()):
		return v.T("its lanes have work")
	case v.Owner.StalledTicks > 0 && v.Owner.ReadyWaiting:
		return v.F("it waits, but %s", v.SayStall())
	case v.Owner.StalledTicks > 0:
		return v.F("no Ready: %s", v.SayStall())
	case v.PanicsAtReady():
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
	case !v.Owner.Up:
		return v.F("%v, of another process, is down", v.Owner.ID)
	case v.Owner.ReadyWaiting:
		return v.T("it waits, in another process")
	}
	return v.T("no Ready: raft has nothing to do")
}

// nodeKey is Key for an action on the Ready's node. While the cluster plays, the key can act on another node.
func (v titleMaker) nodeKey(action keyaction.ID, usual string) string {
	return v.KeyIf(v.ReadyNode() == v.Selected, action.Name(), usual)
}
