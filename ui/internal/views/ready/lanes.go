package ready

import (
	"fmt"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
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
	// maxQueueRows is the number of messages of a queue that get a row each.
	maxQueueRows = 4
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
	// queueRows is the number of rows for the queue.
	queueRows int
}

// hasLanes reports whether the node runs with AsyncStorageWrites.
func (v *readyView) hasLanes() bool { return v.node != nil && v.node.Threads != nil }

// drawLanes draws the lanes one below another: each with its queue, and the stages for the first Ready in it.
func (v *readyView) drawLanes(c grid.Canvas) {
	lanes := say.Each(view.Lanes(), func(l view.Lane) *lane { return v.lane(l, c.W()) })
	if c.H() < minLaneRows {
		v.drawLanesInARow(c, lanes)
		return
	}
	title := []paint.Piece{paint.In(paint.Title, v.T("lanes")), paint.Label(v.F(" of %s", v.Node(v.node.ID)))}
	body := paint.Heading(c, title, v.placesKey(c.W(), title)...)
	withStages := shareRows(lanes, body.H())
	y := 0
	for _, l := range lanes {
		row := body.Row(y)
		row.Text(3, 0, paint.Strong, l.String())
		paint.Write(row, laneColumn, 0, row.W()-1, v.laneState(l, row.W()-1-laneColumn, !withStages)...)
		y++
		if withStages {
			y += v.drawLaneStages(body.Sub(grid.Rect{X: indent(c.W()), Y: y, W: body.W(), H: body.H() - y}), l)
		}
		y += v.drawQueue(body.Sub(grid.Rect{X: indent(c.W()), Y: y, W: body.W() - indent(c.W()) - 1, H: l.queueRows}), l)
	}
}

// indent returns the column of a lane's stages and queue, in a pane of that width.
func indent(width int) int {
	if width < minIndentedWidth {
		return 5
	}
	return laneColumn
}

// lane returns a lane of the node for a pane of that width. An idle lane has its stages of the shown Ready.
func (v *readyView) lane(which view.Lane, width int) *lane {
	l := &lane{Lane: which, queue: v.node.Threads.Responses}
	if which != view.RaftLane {
		l.queue = say.Each(v.node.Threads.Thread(which).Queue, func(rd *view.Ready) view.Responses { return view.Responses{Lane: which, Ready: rd} })
	}
	if l.rd, _ = v.node.Work(which); l.rd == nil {
		l.rd = v.rd
	}
	if l.rd != nil {
		l.stages = flow(l.rd.StagesIn(which), width-indent(width)-1, glyphWidth)
	}
	return l
}

// shareRows gives the queues the spare rows of a pane. It reports whether there is room for the stages.
func shareRows(lanes []*lane, rows int) (withStages bool) {
	spare, stageRows := rows-len(lanes), 0
	for _, l := range lanes {
		stageRows += height(l.stages)
	}
	if withStages = stageRows <= spare; withStages {
		spare -= stageRows
	}
	for range maxQueueRows {
		for _, l := range lanes {
			if spare > 0 && l.queueRows < len(l.queue) {
				l.queueRows++
				spare--
			}
		}
	}
	return withStages
}

// drawLanesInARow draws the lanes side by side. A second row has their next stages.
func (v *readyView) drawLanesInARow(c grid.Canvas, lanes []*lane) {
	// Raft's lane has the least to show, and the append thread the most.
	room := c.W() - 3
	edges := []int{3, 3 + room/4, 3 + room*2/3, c.W()}
	for i, l := range lanes {
		x, end := edges[i], edges[i+1]-1
		from := c.Text(x, 0, paint.Strong, l.String()) + 1
		paint.Write(c, from, 0, end, v.laneState(l, end-from, c.H() == 1)...)
		if rd, stage := v.node.Work(l.Lane); rd != nil && c.H() > 1 {
			v.drawLaneStage(c.Sub(grid.Rect{Y: 1, W: end, H: 1}), x, 0, rd, stage)
		}
	}
}

// laneState returns the numbers of the Readies in a lane's queue, and its stall, for room columns. withStage adds the
// next stage if it fits.
func (v *readyView) laneState(l *lane, room int, withStage bool) []paint.Piece {
	var stall, stage []paint.Piece
	if left := v.node.StalledIn(l.Lane); left > 0 {
		text := v.F("stalled for %d more ticks", left)
		if grid.Width(text)+minQueueWidth > room {
			text = v.F("stalled: %d", left)
		}
		stall = paint.CellOf(paint.Warn, text)
	}
	rd, next := v.node.Work(l.Lane)
	if rd != nil && withStage {
		stage = []paint.Piece{paint.In(paint.AccentStrong, " ▶ "+next.String())}
	}
	queue := queueNumbers(l.queue, room-paint.Width(stall))
	switch {
	case queue != "" || stall != nil:
	case rd != nil:
		queue = fmt.Sprintf("#%d", rd.Number)
	case l.Lane == view.RaftLane && v.node.ReadyWaiting:
		return paint.CellOf(paint.Accent, "○ Ready")
	default:
		return paint.CellOf(paint.Faint, v.T("idle"))
	}
	return paint.Fitting(room, append([]paint.Piece{paint.In(paint.Accent, queue)}, stall...), stage)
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

// drawLaneStages draws the stages of a lane, and returns the number of their rows.
func (v *readyView) drawLaneStages(c grid.Canvas, l *lane) int {
	for _, p := range l.stages {
		v.drawLaneStage(c, p.x, p.y, l.rd, p.Stage)
	}
	return height(l.stages)
}

// drawLaneStage draws a stage of a Ready with its state. Only the stages of the shown Ready can be selected.
func (v *readyView) drawLaneStage(c grid.Canvas, x, y int, rd *view.Ready, s view.Stage) {
	if rd != v.rd {
		l := looks[stateInLane(v.node, rd, s)]
		c.Text(c.Text(x, y, l.mark, l.glyph+" "), y, l.name, s.String())
		return
	}
	l := looks[v.state(s)]
	v.name(c, c.Text(x, y, l.mark, l.glyph+" "), y, s)
	ends := &v.Ends[v.pane]
	if ends[0].Kind != frame.Stage || ends[0].Step != v.At {
		ends[0] = v.stageItem(s)
	}
	ends[1] = v.stageItem(s)
}

// drawQueue draws a row for each of the first messages in a lane's queue, and returns the number of rows.
func (v *readyView) drawQueue(c grid.Canvas, l *lane) int {
	for y, r := range l.queue[:l.queueRows] {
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
	return l.queueRows
}

// queuedEntriesWidth leaves room for the other parts of a storage message.
const queuedEntriesWidth = 26

// storageMessage returns the content of the MsgStorageAppend or the MsgStorageApply of a Ready.
func (v *readyView) storageMessage(r view.Responses) []paint.Piece {
	rd := r.Ready
	if r.Lane == view.ApplyLane {
		return notate.Paint(v.notation.Entries(rd.CommittedEntries, nil, queuedEntriesWidth))
	}
	var parts [][]paint.Piece
	if rd.Snapshot != nil {
		parts = append(parts, []paint.Piece{paint.Plain("Snapshot "), paint.In(paint.Term(rd.Snapshot.Term), notate.Position(rd.Snapshot.Term, rd.Snapshot.Index))})
	}
	if len(rd.Entries) > 0 {
		parts = append(parts, notate.Paint(v.notation.Entries(rd.Entries, nil, queuedEntriesWidth)))
	}
	if !raft.IsEmptyHardState(rd.Hard) {
		parts = append(parts, text("HardState"))
	}
	if len(parts) == 0 {
		return paint.CellOf(paint.Dim, v.T("no data"))
	}
	return joined(parts)
}

// responsesOf returns the responses that wait for a storage message, nil for none. It leaves out the thread's own report,
// unless there is no other response.
func (v *readyView) responsesOf(r view.Responses) []paint.Piece {
	list := strings.Join(r.Types(), ", ")
	if r.Lane == view.AppendLane && len(r.Ready.Append.Responses) > 0 {
		list = v.messageList(groupsOf(r.Ready.Append.Responses))
	}
	if list == "" {
		return nil
	}
	return []paint.Piece{paint.Label(v.T("  then ")), paint.Plain(list)}
}

// groupsOf groups messages by type and receiver.
func groupsOf(messages []*view.Message) []view.MessageGroup {
	return (&view.Ready{Messages: messages}).MessageGroups()
}
