package frame

import "raftviz/ui/grid"

// This file arranges the cluster view: the nodes, the network, the caption, and the Ready beside its loop.

// Sizes of the cluster view.
const (
	minLoopWidth   = 110 // the least width of a view with the loop beside the Ready
	loopWidth      = codeWidth + 2
	wholeLoop      = 17  // a title, the lines of the loop, and a line from outside it
	spacedParts    = 12  // a title, and the five parts with blank rows between them
	pictureWidth   = 120 // the least width of the picture beside the events
	roomyBoxWidth  = 28  // and of each box in it
	wideBoxWidth   = 40  // a wider box shows no more
	minEventsWidth = 58
	eventsWidth    = 78 // most events fit into one row
	minEventsRows  = 5
	allRows        = 1000
)

// The sections of the cluster view, from top to bottom.
const (
	nodes = iota
	messages
	caption
	ready
	events
	sections
)

// target is a height that a section grows to if there are enough rows.
type target struct {
	section, height int
	// whole is set if the section does not grow at all when it cannot reach the height.
	whole bool
}

// clusterView has what the arrangement of the cluster view depends on.
type clusterView struct {
	needs
	// width is that of the picture. A wide screen has the events beside it.
	width           int
	hasEventsBeside bool
	// boxRows is the number of rows of boxes. hasNarrowBoxes is set if they are narrower than minBoxWidth.
	boxRows        int
	hasNarrowBoxes bool
}

func newClusterView(width int, n needs) clusterView {
	v := clusterView{needs: n, width: width}
	if least := max(pictureWidth, n.nodes*roomyBoxWidth); width-least-gap >= minEventsWidth && n.lessonDetail.HasReady() {
		v.width, v.hasEventsBeside = max(least, min(n.nodes*wideBoxWidth, width-gap-eventsWidth)), true
	}
	v.boxRows, v.hasNarrowBoxes = fewestRows(v.width, n.nodes)
	return v
}

func (v *clusterView) wantsLoop() bool { return v.width >= minLoopWidth && !v.namesStages }

func (v *clusterView) loopColumns() int {
	if v.runsProgram {
		return programColumns(v.width)
	}
	return loopWidth
}

// captionRows returns the rows that a usual caption needs. They stay free, so that nothing moves from step to step.
func (v *clusterView) captionRows() int {
	switch {
	case v.hasLesson:
		return 1
	case v.width < FullWidth:
		return 3
	}
	return 2
}

// targets returns the order in which the sections get their rows.
func (v *clusterView) targets() []target {
	names := min(v.boxRows-1, 1) // the lines of two rows of boxes need a row for their names
	arrows := max(6, 2*v.nodes-1) + names
	broadcast := min(max(v.nodes, 4), 5) // the client, and an arrow to each follower of a usual cluster
	lowReady, wholeReady := target{ready, partRows + 2*stagesRow, false}, target{ready, spacedParts + stagesRow, true}
	if v.wantsLoop() {
		lowReady, wholeReady = target{ready, codeRows, false}, target{ready, wholeLoop, false}
	}
	all := []target{
		{nodes, 1, false}, {caption, 1, false}, {ready, usualParts, false}, {caption, v.captionRows(), false}, {ready, partRows, false},
		{nodes, flatBoxHeight, true}, {messages, 6 * names, false},
	}
	if v.hasTimers {
		all = append(all, target{nodes, voteBoxHeight, false}, target{ready, v.readyAndTimers(), false})
	}
	if v.hasLesson { // its text can point at any of four arrows
		all = append(all, target{nodes, voteBoxHeight, false}, target{messages, 5, false})
	}
	all = append(all, []target{
		{ready, partRows + stagesRow, false}, {nodes, voteBoxHeight, false}, {messages, bareArrows, true}, {messages, broadcast, false},
		{nodes, usualBoxHeight, false}, {messages, 5, false}, lowReady, {messages, arrows, false}, wholeReady,
		{caption, v.captionRows() + 1, false}, {nodes, diskBoxHeight, true},
	}...)
	if v.hasEventsBeside {
		return append(all, target{messages, arrows + 2, false}, target{nodes, 15, false}, target{ready, 21, false}, target{nodes, 22, false},
			target{ready, allRows, false})
	}
	return append(all, target{events, minEventsRows, true}, target{events, 13, false}, target{nodes, 11, false}, target{events, allRows, false})
}

// lessonTargets returns the order for the few rows below a lesson. The Ready comes late there, because the text points at
// nodes and messages.
func (v *clusterView) lessonTargets() []target {
	arrows := 5
	if v.marksMessages {
		arrows++
	}
	return []target{
		{caption, 1, false}, {nodes, flatBoxHeight, false}, {messages, bareArrows, false}, {messages, minMessages, false},
		{nodes, usualBoxHeight, false}, {messages, 4, false}, {ready, usualParts, true}, {messages, arrows, false},
		{ready, partRows, true}, {ready, partRows + stagesRow, true},
	}
}

// taskTargets returns the order for a task that is about a Ready.
func taskTargets() []target {
	return []target{
		{nodes, flatBoxHeight, false}, {caption, 1, false}, {ready, usualParts + stagesRow, false}, {messages, bareArrows, false},
		{nodes, voteBoxHeight, false}, {messages, 5, false}, {ready, partRows + stagesRow, false},
	}
}

// tickTargets returns the order if the box of a tick has the place of the Ready. Each node needs a row in it.
func (v *clusterView) tickTargets() []target {
	const title, axis, electionWaves = tickTitle, tickAxis, 4
	all := []target{
		{nodes, 1, false}, {caption, 1, false}, {ready, title + v.nodes, false}, {caption, v.captionRows(), false},
		{ready, title + axis + v.nodes, false}, {nodes, flatBoxHeight, true}, {messages, bareArrows, true}, {messages, electionWaves, false},
		{nodes, voteBoxHeight, false}, {messages, electionWaves + 1, false}, {nodes, usualBoxHeight, false}, {messages, electionWaves + 3, false},
		{ready, title + axis + 2*v.nodes, true}, {caption, v.captionRows() + 1, false}, {nodes, diskBoxHeight, true}, {messages, 2*electionWaves + 1, false},
	}
	if v.hasEventsBeside {
		return append(all, target{nodes, 22, false}, target{ready, allRows, false})
	}
	return append(all, target{events, minEventsRows, true}, target{events, allRows, false})
}

// simpleTargets returns the order for a lesson that has not introduced the Ready yet.
func (v *clusterView) simpleTargets() []target {
	const arrows = 6
	all := []target{{nodes, 1, false}, {caption, 1, false}, {nodes, flatBoxHeight, false}}
	if !v.lessonDetail.HasMessages() {
		return all
	}
	box := voteBoxHeight
	if !v.lessonDetail.HasLogs() {
		box--
	}
	return append(all, target{messages, minMessages, false}, target{nodes, box, false}, target{messages, arrows, false})
}

// heights divides the rows of the view between its sections. The network gets those that no section wants, unless a lesson
// shows only some sections.
func (v *clusterView) heights(left int) (heights [sections]int) {
	targets := v.targets()
	switch least := ClusterPage.minHeight(v.width, v.nodes) + 1; {
	case !v.lessonDetail.HasReady():
		targets = v.simpleTargets()
	case v.hasTick:
		targets = v.tickTargets()
	case !v.belowLesson || left > littlePage || left < least:
	case v.needsReady:
		targets = taskTargets()
	case left == least && v.boxRows == 1:
		return [sections]int{nodes: voteBoxHeight, messages: bareArrows, caption: 1}
	default:
		targets = v.lessonTargets()
	}
	for _, t := range targets {
		wanted, step := t.height, 1
		if t.section == nodes && t.height > 1 { // else all nodes share one row
			wanted, step = v.boxHeight(t.height)*v.boxRows, v.boxRows
		}
		height := min(wanted, (heights[t.section]+left)/step*step)
		isTooLow := t.whole && height < wanted || height < v.leastHeight(t.section)
		if more := height - heights[t.section]; more > 0 && (!isTooLow || t.height == 1) {
			heights[t.section], left = height, left-more
		}
	}
	if v.lessonDetail.HasReady() {
		heights[messages] += left
	}
	return heights
}

// boxHeight limits the height of narrow boxes, because higher ones would need more rows of boxes: see Boxes.
func (v *clusterView) boxHeight(wanted int) int {
	if v.hasNarrowBoxes {
		return min(wanted, narrowBoxHeight)
	}
	return wanted
}

// leastHeight returns the height below which a section shows nothing useful.
func (v *clusterView) leastHeight(section int) int {
	switch section {
	case nodes:
		return flatBoxHeight * v.boxRows
	case events:
		return minEventsRows
	}
	return 1
}

// arrangeCluster arranges the cluster view. The pane of the messages still has the rows of the caption: see placeCaption.
func arrangeCluster(body grid.Rect, n needs, panes *[Panes]grid.Rect) {
	v := newClusterView(body.W, n)
	if v.hasEventsBeside {
		body, panes[EventsPane] = beside(body, v.width)
	}
	heights := v.heights(body.H)
	panes[NodesPane], body = above(body, heights[nodes])
	panes[MessagesPane], body = above(body, heights[messages]+heights[caption])
	if !n.lessonDetail.HasReady() {
		return
	}
	if !v.hasEventsBeside {
		body, panes[EventsPane] = above(body, heights[ready])
	}
	if n.hasTick {
		panes[FieldsPane] = body
		return
	}
	if v.wantsLoop() && body.H >= fieldRows {
		panes[FieldsPane], panes[SourcePane] = beside(body, body.W-v.loopColumns()-gap)
		return
	}
	stages := stagesRow
	if body.H > partRows+stagesRow && n.namesStages {
		stages = laneRows
	}
	fields := max(partRows, n.detail, body.H-stages)
	if n.needsReady && body.H > usualParts {
		fields = body.H - stages
	}
	panes[FieldsPane], panes[StagesPane] = above(body, fields)
}

// placeCaption puts the status between the network and the Ready. A long text takes the lower rows of the network. If those
// are too few, it moves the Ready down.
func (l *Layout) placeCaption(s *Screen, body grid.Rect) {
	v := newClusterView(body.W, s.needs())
	network := &l.Panes[MessagesPane]
	rows := min(max(s.Status, v.heights(body.H)[caption]), body.Bottom()-network.Y)
	moved := max(rows-network.H, 0)
	network.H -= rows - moved
	l.HasCaption = true
	l.Status = grid.Rect{X: network.X, Y: network.Bottom(), W: network.W, H: rows}
	for _, p := range []Pane{FieldsPane, StagesPane, SourcePane} {
		if r := &l.Panes[p]; !r.Empty() {
			r.Y += moved
			r.H = min(r.H, max(body.Bottom()-r.Y, 0))
		}
	}
}
