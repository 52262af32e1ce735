package codepane

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// This file draws the three lanes of a node with AsyncStorageWrites, in place of the stages of one loop.

const (
	// laneColumn is the column behind the names of the lanes.
	laneColumn = 3 + len("append") + 2
	// minLaneRows has room for the title, and a row for each lane.
	minLaneRows = 4
	// minQueueWidth has room for the numbers of three Readies.
	minQueueWidth = len("#10 #11 #12 ")
	// minIndentedWidth is the least width of a pane whose stages and queues begin behind the names of the lanes.
	minIndentedWidth = 48
)

// lane has what is drawn of one lane.
type lane struct {
	view.Lane
	// queue has the Readies whose storage messages wait for a thread, or whose responses wait for raft.
	queue []view.Responses
	// rd is the Ready whose stages are drawn, nil for none.
	rd     *view.Ready
	stages []place
}

// drawLanes draws the lanes one below another: each with its queue, and the stages for the first Ready in it.
func (v stageView) drawLanes(c grid.Canvas) {
	lanes := say.Each(view.Lanes(), func(l view.Lane) *lane { return v.lane(l, c.W()) })
	if c.H() < minLaneRows {
		v.drawLanesInARow(c, lanes)
		return
	}
	title := []paint.Piece{paint.In(paint.Title, v.T("lanes")), paint.Label(v.F(" of %s", v.Node(v.Owner.ID)))}
	body := paint.Heading(c, title, v.placesKey(c.W(), title)...)
	y := 0
	for i, rows := range laneHeights(body.H()) {
		v.drawLane(body.Sub(grid.Rect{Y: y, W: body.W(), H: rows}), lanes[i])
		y += rows
	}
}

// laneHeights divides some rows between the lanes. Raft's lane has the least to show, and the append thread the most.
func laneHeights(rows int) [3]int {
	const mostRows = 18 // more would only part the lanes
	rows = min(rows, mostRows)
	raft, apply := max(rows/4, 1), max(rows*3/10, 1)
	return [...]int{raft, rows - raft - apply, apply}
}

// drawLane draws the name of a lane with the numbers of all Readies in its queue. Its stages and the first messages of its queue
// follow, as far as the canvas has rows.
func (v stageView) drawLane(c grid.Canvas, l *lane) {
	hasStages := height(l.stages) < c.H()
	c.Text(3, 0, paint.Strong, l.String())
	paint.Write(c, laneColumn, 0, c.W()-1, v.laneState(l, c.W()-1-laneColumn, !hasStages)...)
	x, y := indent(c.W()), 1
	if hasStages {
		for _, p := range l.stages {
			v.drawLaneStage(c, x+p.x, y+p.y, l.rd, p.Stage)
		}
		y += height(l.stages)
	}
	v.drawQueue(c.Sub(grid.Rect{X: x, Y: y, W: c.W() - x - 1, H: c.H() - y}), l)
}

// indent returns the column of a lane's stages and queue, in a pane of that width.
func indent(width int) int {
	if width < minIndentedWidth {
		return 5
	}
	return laneColumn
}

// lane returns a lane of the node for a pane of that width. An idle lane has its stages of the shown Ready.
func (v stageView) lane(which view.Lane, width int) *lane {
	l := &lane{Lane: which}
	switch {
	case v.Owner.Threads == nil: // the queues are lost with the process
	case which == view.RaftLane:
		l.queue = v.Owner.Threads.Responses
	default:
		l.queue = say.Each(v.Owner.Threads.Thread(which).Queue, func(rd *view.Ready) view.Responses { return view.Responses{Lane: which, Ready: rd} })
	}
	if l.rd, _ = v.Owner.Work(which); l.rd == nil {
		l.rd = v.Value
	}
	if l.rd != nil {
		l.stages = flow(l.rd.StagesIn(which), width-indent(width)-1, glyphWidth)
	}
	return l
}

// drawLanesInARow draws the lanes side by side. A second row has their next stages.
func (v stageView) drawLanesInARow(c grid.Canvas, lanes []*lane) {
	// Raft's lane has the least to show, and the append thread the most.
	room := c.W() - 3
	edges := []int{3, 3 + room/4, 3 + room*2/3, c.W()}
	for i, l := range lanes {
		x, end := edges[i], edges[i+1]-1
		from := c.Text(x, 0, paint.Strong, l.String()) + 1
		paint.Write(c, from, 0, end, v.laneState(l, end-from, c.H() == 1)...)
		if rd, stage := v.Owner.Work(l.Lane); rd != nil && c.H() > 1 {
			v.drawLaneStage(c.Sub(grid.Rect{Y: 1, W: end, H: 1}), x, 0, rd, stage)
		}
	}
}

// laneState returns the numbers of the Readies in a lane's queue, and its stall, for room columns. withStage adds the
// next stage if it fits.
func (v stageView) laneState(l *lane, room int, withStage bool) []paint.Piece {
	var stall, stage []paint.Piece
	if left := v.Owner.StalledIn(l.Lane); left > 0 {
		text := v.F("stalled for %d more ticks", left)
		if grid.Width(text)+minQueueWidth > room {
			text = v.F("stalled: %d", left)
		}
		stall = paint.CellOf(paint.Warn, text)
	}
	rd, next := v.Owner.Work(l.Lane)
	if rd != nil && withStage {
		stage = []paint.Piece{paint.In(paint.AccentStrong, " ▶ "+next.String())}
	}
	queue := queueNumbers(l.queue, room-paint.Width(stall))
	switch {
	case queue != "" || stall != nil:
	case rd != nil:
		queue = fmt.Sprintf("#%d", rd.Number)
	case l.Lane == view.RaftLane && v.Owner.ReadyWaiting:
		return paint.CellOf(paint.Accent, "○ Ready")
	case v.Owner.Down():
		return paint.Fitting(room, paint.CellOf(paint.Faint, v.T("down")), v.lostStage(l, withStage))
	default:
		return paint.CellOf(paint.Faint, v.T("idle"))
	}
	return paint.Fitting(room, append([]paint.Piece{paint.In(paint.Accent, queue)}, stall...), stage)
}

// lostStage returns the first stage of a lane that a crash has prevented, nil for none or if it is not wanted.
func (v stageView) lostStage(l *lane, isWanted bool) []paint.Piece {
	for _, p := range l.stages {
		if isWanted && v.StateOf(p.Stage) == readystate.Lost {
			return paint.CellOf(paint.Bad, " "+readystate.Looks[readystate.Lost].Glyph+" "+p.Stage.String())
		}
	}
	return nil
}

// queueNumbers returns the numbers of the Readies in a queue, each with a blank behind it. If they do not fit, it leaves out
// those before the last one: "#7 #9 … #14 ".
func queueNumbers(queue []view.Responses, room int) string {
	text := ""
	for i, r := range queue {
		number, rest := fmt.Sprintf("#%d ", r.Ready.Number), fmt.Sprintf("… #%d ", queue[len(queue)-1].Ready.Number)
		if isInner := i > 0 && i+1 < len(queue); isInner && grid.Width(text+number+rest) > room {
			return text + rest
		}
		text += number
	}
	return text
}

// drawLaneStage draws a stage of a Ready with its state. Only the stages of the shown Ready can be selected.
func (v stageView) drawLaneStage(c grid.Canvas, x, y int, rd *view.Ready, s view.Stage) {
	if rd != v.Value {
		l := readystate.Looks[readystate.StateInLane(v.Owner, rd, s)]
		c.Text(c.Text(x, y, l.Mark, l.Glyph+" "), y, l.Name, s.String())
		return
	}
	stageName{x: x, y: y, text: s.String(), look: readystate.Looks[v.StateOf(s)], item: v.StageItem(s), canBeSelected: true}.draw(v.Frame, v.pane, c)
}

// drawQueue draws a row for each of the first messages in a lane's queue.
func (v stageView) drawQueue(c grid.Canvas, l *lane) {
	for y, r := range l.queue[:min(len(l.queue), c.H())] {
		number := paint.In(paint.Accent, fmt.Sprintf("#%d ", r.Ready.Number))
		if l.Lane == view.RaftLane {
			paint.Write(c, 0, y, c.W(), number, paint.Plain(strings.Join(r.Types(), ", ")))
			continue
		}
		content, responses := v.storageMessage(r), v.responsesOf(r)
		long := append([]paint.Piece{number, paint.Label(l.Message() + " ")}, content...)
		if paint.Width(long)+paint.Width(responses) > c.W() {
			long = append([]paint.Piece{number}, content...)
		}
		paint.Write(c, 0, y, c.W(), paint.Fitting(c.W(), long, responses)...)
	}
}

// queuedEntriesWidth leaves room for the other parts of a storage message.
const queuedEntriesWidth = 26

// storageMessage returns the content of the MsgStorageAppend or the MsgStorageApply of a Ready.
func (v stageView) storageMessage(r view.Responses) []paint.Piece {
	rd := r.Ready
	if r.Lane == view.ApplyLane {
		return notate.Paint(v.Notation.Entries(rd.CommittedEntries, nil, queuedEntriesWidth))
	}
	var parts [][]paint.Piece
	if rd.Snapshot != nil {
		parts = append(parts, []paint.Piece{paint.Plain("Snapshot "), paint.In(paint.Term(rd.Snapshot.Term), notate.Position(rd.Snapshot.Term, rd.Snapshot.Index))})
	}
	if len(rd.Entries) > 0 {
		parts = append(parts, notate.Paint(v.Notation.Entries(rd.Entries, nil, queuedEntriesWidth)))
	}
	if !raft.IsEmptyHardState(rd.Hard) {
		parts = append(parts, paint.CellOf(paint.Text, "HardState"))
	}
	if len(parts) == 0 {
		return paint.CellOf(paint.Dim, v.T("no data"))
	}
	all := parts[0]
	for _, part := range parts[1:] {
		all = slices.Concat(all, paint.CellOf(paint.Text, " "), part)
	}
	return all
}

// responsesOf returns the responses that wait for a storage message, nil for none. It leaves out the thread's own report,
// unless there is no other response.
func (v stageView) responsesOf(r view.Responses) []paint.Piece {
	list := strings.Join(r.Types(), ", ")
	if r.Lane == view.AppendLane && len(r.Ready.Append.Responses) > 0 {
		list = v.MessageList(readystate.GroupsOf(r.Ready.Append.Responses))
	}
	if list == "" {
		return nil
	}
	return []paint.Piece{paint.Label(v.T("  then ")), paint.Plain(list)}
}
