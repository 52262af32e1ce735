package frame

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// only returns an arrangement that gives the whole space to one pane.
func only(p Pane) arrangement {
	return func(body grid.Rect, _ needs, panes *[Panes]grid.Rect) { panes[p] = body }
}

// arrangeSmall shows the main pane of a view on a small screen. A cluster view without a Ready has one row with the
// nodes, and the events below it. The Ready view has the same panes as on a large screen.
func arrangeSmall(body grid.Rect, p Page, panes *[Panes]grid.Rect) {
	switch p {
	case ClusterPage:
		panes[NodesPane], panes[EventsPane] = above(body, 1)
	case ReadyPage:
		arrangeLoop(body, needs{}, panes)
	default:
		panes[p.Main()] = body
	}
}

// Sizes of a view at which it changes its arrangement.
const (
	minPair   = 100 // the width for two panes side by side
	minBands  = 160 // the width for two wide panes side by side
	largePage = 46  // the height for an additional pane
)

// LoopRows is the number of rows for a title and the eight stages of a Ready.
const LoopRows = 9

// Heights of the pane with the fields of a Ready.
const (
	usualParts = 4 // a title and three parts; most Readies have no more
	partRows   = 6 // a title and the five parts
	fieldRows  = 9 // and the other three fields
)

// Heights of the pane with the messages.
const (
	minMessages = 3 // the client and two arrows
	bareArrows  = 2 // two arrows without the client. A long lesson leaves no more below the boxes.
)

// Sizes of a node's box.
const (
	minBoxWidth  = 26
	minBoxHeight = 4
	// flatBoxHeight is the height of a box with only the log. Boxes are flat if the Ready needs their rows.
	flatBoxHeight = 3
	// voteBoxHeight is the height of a box with the log, the commit index, the vote and the timer. usualBoxHeight adds
	// the indexes of the entries, and diskBoxHeight the disk.
	voteBoxHeight  = 6
	usualBoxHeight = 7
	diskBoxHeight  = 9
	// Boxes can be as narrow as slimBoxWidth if this saves a row of boxes. In one row, messages can travel between them.
	// A box that could be higher than narrowBoxHeight has room for its usual width instead.
	slimBoxWidth    = 10
	narrowBoxHeight = 9
)

// Boxes divides a pane between the nodes. It places as many boxes side by side as fit, and
// about the same number in each row. columns is the number of boxes in a row.
func Boxes(pane grid.Rect, nodes int) (boxes []grid.Rect, columns int) {
	rows, columns := boxRows(pane.W, nodes, slimBoxWidth)
	if pane.H > rows*narrowBoxHeight {
		rows, columns = boxRows(pane.W, nodes, minBoxWidth)
	}
	boxes = make([]grid.Rect, nodes)
	height := pane.H / rows
	for i := range boxes {
		column, row := i%columns, i/columns
		x, right := column*pane.W/columns, (column+1)*pane.W/columns
		boxes[i] = grid.Rect{X: x, Y: row * height, W: right - x, H: height}
	}
	return boxes, columns
}

// boxRows returns the number of rows of boxes with a least width, and the number of boxes in a row.
func boxRows(width, nodes, least int) (rows, columns int) {
	most := max(min(width/least, nodes), 1)
	rows = (nodes + most - 1) / most
	return rows, (nodes + rows - 1) / rows
}

// fewestRows returns the least number of rows of boxes. narrow is set if the boxes are narrower than minBoxWidth then.
func fewestRows(width, nodes int) (rows int, narrow bool) {
	rows, columns := boxRows(width, nodes, slimBoxWidth)
	return rows, columns > 1 && width/columns < minBoxWidth
}

// recordedBox is the height of a node's box if the files of the cluster say everything that logs and data
// directories can say.
const recordedBox = 8

// arrangeRecorded shows the nodes, the messages in flight and the last events. On a wide screen, messages and
// events are side by side.
func arrangeRecorded(body grid.Rect, n needs, panes *[Panes]grid.Rect) {
	rows, _ := boxRows(body.W, n.nodes, minBoxWidth)
	panes[NodesPane], body = above(body, n.title+rows*max(min(recordedBox, (body.H-n.title-2*minMessages)/rows), minBoxHeight))
	if body.W >= minBands {
		panes[MessagesPane], panes[EventsPane] = beside(body, (body.W-gap)/2)
		return
	}
	panes[MessagesPane], panes[EventsPane] = above(body, max(body.H/6, minMessages-n.title))
}

// minReported is the least height of the report view that has a space-time diagram below the report.
const minReported = 30

// arrangeReport shows the report. A large screen has the steps of the selected incident below it.
func arrangeReport(body grid.Rect, _ needs, panes *[Panes]grid.Rect) {
	if body.H < minReported {
		panes[ReportPane] = body
		return
	}
	panes[ReportPane], panes[SpaceTimePane] = above(body, body.H*45/100)
}

// Heights of a view that has the cluster above a detail.
const (
	minDetail    = 21 // the least rows of the detail
	narratorRows = 3  // the rows that a tall status takes from it
	lowMessages  = 5  // four arrows, and a row for the client
	highMessages = 8
	manyMessages = 14 // for a cluster of manyNodes or more
	manyNodes    = 5
	minLogsBelow = 35 // the rows of a detail that has the logs below it
)

// wantsBoxes reports whether a view has the cluster above its detail, if there is room.
func (s *Screen) wantsBoxes() bool {
	usesRow := !s.PrefersRing || s.Lesson > 0 // a lesson can mark nodes and messages
	lessonAllowsIt := !s.Presented && s.LessonDetail.HasReady()
	return s.listRows() > 0 && usesRow && lessonAllowsIt && !s.isRecording()
}

// clusterAbove gives the spare rows of the views logs, progress and kv to the boxes of the nodes and to the messages. It
// returns the rest of the view. The boxes stay if the detail needs more rows than it gets, because a detail can scroll.
func (s *Screen) clusterAbove(body grid.Rect, panes *[Panes]grid.Rect) grid.Rect {
	rows, _ := fewestRows(body.W, max(s.Nodes, 1))
	if !s.wantsBoxes() || body.H-rows*voteBoxHeight < minDetail {
		return body
	}
	box, arrows := voteBoxHeight, 0
	spare := body.H - s.needs().detail - narratorRows
	if s.Page == ProgressPage && body.W < minPair {
		spare -= minConfig
	}
	logsBelow := s.Page != LogsPage && body.W >= minPair // they would lose their place
	switch {
	case spare >= rows*usualBoxHeight+manyMessages && s.Nodes >= manyNodes && !logsBelow:
		box, arrows = usualBoxHeight, manyMessages
	case spare >= rows*usualBoxHeight+highMessages:
		box, arrows = usualBoxHeight, highMessages
	case spare >= usualBoxHeight+lowMessages && rows == 1:
		box, arrows = usualBoxHeight, lowMessages
	case spare >= voteBoxHeight+lowMessages && rows == 1:
		arrows = lowMessages
	case spare >= rows*voteBoxHeight+highMessages:
		arrows = highMessages
	}
	panes[NodesPane], body = above(body, s.pictureTitle()+rows*box)
	panes[MessagesPane], body = above(body, arrows)
	return body
}

// Default heights of the lists in the logs, progress and kv views, and minimum heights of the panes below them.
const (
	usualLogs     = 22 // thirteen entries
	usualStores   = 13 // ten keys, beside the operations
	stackedStores = 16 // five keys, above as many operations
	minSpareLogs  = 11 // the headings and seven entries
	minSpareSteps = 8
)

// listRows returns the usual height of the logs, the progress or the stores, and 0 for other views. A longer list scrolls.
func (s *Screen) listRows() int {
	switch s.Page {
	case LogsPage:
		return usualLogs
	case KeyValuePage:
		return stackedStores
	case ProgressPage:
		members := s.Nodes + (s.Nodes+1)/2 // half of them can have a remark
		return aroundMembers + members + wrappedFacts*rowIf(s.W < FullWidth)
	}
	return 0
}

// ownRows returns the rows that the logs, the progress or the stores keep while other panes share their view.
func (s *Screen) ownRows(body grid.Rect) int {
	switch rows := s.listRows(); {
	case s.Page == LogsPage:
		return max(rows, body.H*3/5)
	case s.Page == ProgressPage && body.W < minBesideConfig:
		return rows + usualConfig
	case s.Page == ProgressPage:
		return max(rows, body.H/3)
	case storesWidth(body.W, s.Nodes) > 0:
		return max(usualStores, body.H/3)
	default:
		return max(rows, body.H*3/5)
	}
}

// cutSpareRows gives the rows that the views logs, progress and kv do not need to the logs or the events, and to the Ready.
func (s *Screen) cutSpareRows(body grid.Rect, panes *[Panes]grid.Rect) (rest, ready grid.Rect) {
	hasOnlyList := s.listRows() > 0 && s.Lesson == 0 && panes[NodesPane].Empty()
	isWanted := hasOnlyList && s.hasFrames() && !s.Unknown.Has(view.FactReady)
	own := s.ownRows(body)
	if !isWanted || body.H-own < partRows {
		return body, grid.Rect{}
	}
	other, least, wanted := LogsPane, minSpareLogs, body.H/2
	if s.Page == LogsPage {
		other, least, wanted = EventsPane, minSpareSteps+partRows, minSpareSteps
	}
	rest, spare := above(body, own)
	if spare.H < least {
		return below(body, partRows)
	}
	if spare.H-partRows >= wanted {
		spare, ready = below(spare, partRows)
	}
	panes[other] = spare
	return rest, ready
}

// Heights of the panes of the progress view, if they are below one another.
const (
	aroundMembers      = 8 // the rows of the progress pane besides one row for each member
	tightAroundMembers = 6 // the same on a small screen
	wrappedFacts       = 6 // the additional rows for the texts about the majority on a narrow screen
	usualConfig        = 8
	minConfig          = 4
	titledConfig       = 2 // a title and one row
)

// narrowConfig is the least width of the configurations beside the progress.
const narrowConfig = 41

// minBesideConfig is the least width at which the progress has all its columns beside the configurations.
const minBesideConfig = 120

// arrangeProgress shows what the leader knows of the members, and the configurations. A large
// screen has the logs below them.
func arrangeProgress(body grid.Rect, n needs, panes *[Panes]grid.Rect) {
	if body.W >= minPair && body.H >= minLogsBelow {
		body, panes[LogsPane] = above(body, max(body.H/2, min(n.detail, body.H*2/3)))
	}
	if hasRows := body.H >= n.detail+usualConfig; body.W < minPair || body.W < minBands && hasRows {
		least := n.nodes + tightAroundMembers
		wanted := max(n.nodes+aroundMembers, body.H*2/3, min(n.detail, body.H-usualConfig))
		rows := max(min(wanted, body.H-minConfig), least)
		if body.H-rows < titledConfig {
			rows = body.H // all members are more important than the configurations
		}
		panes[ProgressPane], panes[ConfigPane] = above(body, rows)
		return
	}
	panes[ProgressPane], panes[ConfigPane] = beside(body, max(body.W*55/100, min(FullWidth, body.W-gap-narrowConfig)))
}

// Sizes of the panes of the key-value view.
const (
	storeKeys       = 18 // the width for the keys
	storeColumn     = 12 // the width for the values of one node
	operationsWidth = 84
	lowStores       = 6 // the height of the stores in a view with fewer rows than lowPage
	lowPage         = 16
)

// storesWidth returns the width of the stores beside the operations, 0 if a view of that width has no room for both.
func storesWidth(width, nodes int) int {
	if left := max(storeKeys+nodes*storeColumn, width*2/5); width-left-gap >= operationsWidth {
		return left
	}
	return 0
}

// arrangeKeyValue shows the stores and the clients' operations. A large screen has the logs
// below them.
func arrangeKeyValue(body grid.Rect, n needs, panes *[Panes]grid.Rect) {
	if left := storesWidth(body.W, n.nodes); left > 0 {
		if body.H >= minLogsBelow {
			body, panes[LogsPane] = above(body, body.H/2)
		}
		panes[StoresPane], panes[OperationsPane] = beside(body, left)
		return
	}
	rows := (body.H + 1) / 2 // the stores have one more row of headings
	if body.H < lowPage {
		rows = min(rows, lowStores)
	}
	panes[StoresPane], panes[OperationsPane] = above(body, rows)
}

// usualRecovery is the height of a recovery below the files, with its notes on snapshots.
const usualRecovery = 8

// arrangeDisk shows the selected node's files, and what a restart would recover. A large screen
// has the calls of the Ready that writes the files, too.
func arrangeDisk(body grid.Rect, _ needs, panes *[Panes]grid.Rect) {
	if body.W < minPair {
		panes[FilesPane], panes[RecoveryPane] = above(body, max(body.H*2/3, body.H-usualRecovery))
		return
	}
	panes[FilesPane], body = beside(body, body.W*5/8)
	if body.H >= largePage {
		body, panes[SourcePane] = above(body, body.H/2)
	}
	panes[RecoveryPane] = body
}

// Sizes of a lesson's text.
const (
	minBeside    = 118 // the screen width at which the text is beside the view, not above it
	narrowLesson = 38
	wideLesson   = 64
	minView      = 8 // the least height of a view below the text
)

// LessonWidth returns the width of a lesson's text on a screen of that width. beside is set if the
// text is beside the view, and not above it.
func LessonWidth(width int) (columns int, beside bool) {
	if width < minBeside {
		return width, false
	}
	return min(max(width-FullWidth, narrowLesson), wideLesson), true
}

// hasTextAbove reports whether the screen has a lesson whose text is not beside the view.
func (s *Screen) hasTextAbove() bool {
	return s.Lesson > 0 && (s.W < minBeside || s.Presented || s.Slide.HidesText)
}

// placeText divides the space between a lesson's text and the view. A text above the view gets the rows that it needs, but
// leaves at least minView rows, or half of a small screen.
func (s *Screen) placeText(body grid.Rect) (text, rest grid.Rect) {
	if columns, _ := LessonWidth(body.W); !s.hasTextAbove() {
		return beside(body, columns)
	}
	return above(body, min(s.Lesson, max(body.H-minView-s.pictureTitle(), body.H/2)))
}

// minPage is the height that most views need to show more than their main pane.
const minPage = 11

// minHeight returns the height that a view beside or below a lesson needs to show more than its
// main pane. It is 0 for views that fit in any height.
func (p Page) minHeight(width, nodes int) int {
	switch p {
	case KeyValuePage, ReadyPage:
		return 0
	case DiskPage:
		return recordRows
	case ClusterPage:
		rows, _ := fewestRows(width, max(nodes, 1))
		if rows == 1 {
			return voteBoxHeight + bareArrows
		}
		return rows*minBoxHeight + minMessages
	}
	return minPage
}
