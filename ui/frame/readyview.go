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
	minTable = 3
	lowTable = 5
	// usualTable is the height at 80×24.
	usualTable = 10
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
	body, l.Status = s.cutStatus(body, caption)
	if body.H < minTable+partRows+s.stageRows() {
		l.Panes[FieldsPane], l.Panes[SourcePane] = below(body, s.stageRows())
		return
	}
	l.Panes[EventsPane], body = above(body, min(s.tableRows(), body.H-partRows-s.stageRows()))
	places := 0 // the rows that they need above the loop
	if body.W < minPair && !s.Unknown.Foreign() {
		places = placesRows
	}
	switch {
	case s.Kind == view.SteppedProgram && body.W >= minPair && body.H >= codeRows:
		arrangeCode(body, s.needs(), &l.Panes)
		if s.Places {
			l.addPlaces(s, NoPane)
		}
	case body.H >= partRows+places+codeRows:
		l.placeLoop(s, body, places)
	case body.H >= partRows+codeRows:
		l.placeLoop(s, body, 0)
	default: // the code pane has room only for the names of the stages
		l.Panes[FieldsPane], l.Panes[SourcePane] = below(body, s.stageRows())
	}
}

// tableRows returns the height of the table. It depends only on the height of the screen, so that a larger screen never has
// fewer rows. Above 80×24, the Ready and the loop get the first new rows.
func (s *Screen) tableRows() int {
	const (
		slowGrowth = 37 // from this height on, the table gets each eighth row
		fastGrowth = 48 // the loop is whole, and the table gets all further rows
	)
	return usualTable + max((s.H-slowGrowth)/8, s.H-fastGrowth, 0)
}

// placeLoop has the loop and the places of the entries below the Ready.
func (l *Layout) placeLoop(s *Screen, body grid.Rect, places int) {
	const usualCode = codeRows + 2 // all calls stay while the lines of a client stand below them
	spare := body.H - places
	fields := clamp(spare-usualCode, min(leastFields, spare-codeRows), leastFields+1) // the last row says what a crash would lose
	fields = clamp(spare-fullCode, fields, 2*fieldRows)                               // for the empty fields, and the items of a selected one
	l.Panes[FieldsPane], l.Panes[SourcePane] = above(body, fields)
	if s.Places {
		l.addPlaces(s, NoPane)
	}
}

// arrangeLoop shows the fields of a Ready, and below them the calls that process it. A large screen has
// the nodes and their messages above them.
func arrangeLoop(body grid.Rect, n needs, panes *[Panes]grid.Rect) {
	if rows, _ := fewestRows(body.W, max(n.nodes, 1)); body.H >= largePage && n.nodes > 0 && rows == 1 {
		panes[NodesPane], body = above(body, n.title+clusterRows)
		panes[MessagesPane], body = above(body, clusterRows)
	}
	if body.H < leastFields+lowCode {
		panes[SourcePane], panes[FieldsPane] = above(body, stagesRow) // a tall status would cover the calls at the bottom
		if n.title > 0 {
			panes[FieldsPane], panes[SourcePane] = below(body, stagesRow)
		}
		return
	}
	spare := body.H - fullCode
	if body.W < minPair {
		spare = body.H - codeRows - placesRows - narratorRows + 1
	}
	panes[FieldsPane], panes[SourcePane] = above(body, max(min(spare, body.H*2/5), leastFields))
}
