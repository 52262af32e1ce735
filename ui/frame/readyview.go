package frame

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// This file has the layouts of view 2. testdata/TestLayouts has a drawing of each.

// Sizes of the panes of the Ready view.
const (
	codeRows    = 12 // a title and the shortest form of the whole loop
	fullCode    = 19 // the same with the lines around the calls, and with the rows of a long caption
	lowCode     = 8  // a title, some calls and the rows of a long caption
	leastFields = partRows + 1
	clusterRows = 8  // the nodes, and also the messages
	codeWidth   = 44 // the width for the lines of the loop
	stagesRow   = 1  // the stages in one row
)

// Heights of the table of Readies, with its title.
const (
	minTable   = 3
	lowTable   = 5
	usualTable = 7
)

// hasTable reports whether the screen has view 2 with the table of Readies.
func (s *Screen) hasTable() bool {
	isWanted := !s.ShowsCode && s.Lesson == 0 || s.LessonDetail.HasTable()
	return s.Page == ReadyPage && isWanted && !s.Unknown.Has(view.FactReady)
}

// placeTable chooses the layout of view 2 with the table. Only the size and the kind of source decide.
func (l *Layout) placeTable(s *Screen, body grid.Rect) {
	if hasNoLoop := s.Presented || body.H < usualCaption+lowTable+leastFields+placesRows+codeRows; s.Lesson > 0 && hasNoLoop {
		l.placeLessonTable(s, body)
		return
	}
	caption := usualCaption
	if body.W < FullWidth && body.H >= fullHeight {
		caption = phoneCaptionRows(body.H)
	}
	body, l.Status = below(body, caption)
	places := 0 // the rows that they need above the loop
	if body.W < minPair && !s.Unknown.Foreign() {
		places = placesRows
	}
	switch {
	case s.Kind == view.SteppedProgram && body.W >= minPair && body.H >= lowTable+fullCode:
		l.Panes[EventsPane], body = above(body, body.H/4)
		arrangeCode(body, s.needs(), &l.Panes)
	case body.H >= lowTable+leastFields+places+codeRows:
		l.placeTableWithLoop(s, body, places)
	default:
		l.placeTableAlone(s, body)
	}
}

// placeTableAlone has the table above the Ready. The code pane has room only for the names of the stages.
func (l *Layout) placeTableAlone(s *Screen, body grid.Rect) {
	const drawnTable = 11 // at 80×24; the Ready gets further rows first
	body, l.Panes[SourcePane] = below(body, s.stageRows())
	if body.H < minTable+partRows {
		l.Panes[FieldsPane] = body
		return
	}
	l.Panes[EventsPane], l.Panes[FieldsPane] = below(body, clamp(body.H-drawnTable, partRows, fieldRows))
}

// placeTableWithLoop also has the loop and the places of the entries, below the Ready.
func (l *Layout) placeTableWithLoop(s *Screen, body grid.Rect, places int) {
	const usualCode = codeRows + 2 // all calls stay while the lines of a client stand below them
	spare := body.H - usualTable - places
	fields := clamp(spare-usualCode, leastFields, fieldRows+1) // the last row says what a crash would lose
	fields = clamp(spare-fullCode, fields, 2*fieldRows)        // for wrapped values, and the items of a selected field
	body, l.Panes[SourcePane] = below(body, places+clamp(spare-fields, codeRows, fullCode))
	l.Panes[EventsPane], l.Panes[FieldsPane] = below(body, fields)
	if s.Places {
		l.addPlaces(NoPane)
	}
}

// arrangeLoop shows the fields of a Ready, and below them the calls that process it. A large screen has
// the nodes and their messages above them.
func arrangeLoop(body grid.Rect, n needs, panes *[Panes]grid.Rect) {
	if rows, _ := fewestRows(body.W, max(n.nodes, 1)); body.H >= largePage && n.nodes > 0 && rows == 1 {
		panes[NodesPane], body = above(body, clusterRows)
		panes[MessagesPane], body = above(body, clusterRows)
	}
	if body.H < leastFields+lowCode {
		panes[SourcePane], panes[FieldsPane] = above(body, stagesRow) // a tall status would cover the calls at the bottom
		return
	}
	spare := body.H - fullCode
	if body.W < minPair {
		spare = body.H - codeRows - placesRows - narratorRows + 1
	}
	panes[FieldsPane], panes[SourcePane] = above(body, max(min(spare, body.H*2/5), leastFields))
}
