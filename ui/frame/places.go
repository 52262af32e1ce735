package frame

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// placesRows is the height of the picture of the entries' places: a title, the indexes and five places.
const placesRows = 7

// programPlacesRows is placesRows for a user's program, of which the applied index and the store are unknown.
const programPlacesRows = 5

// namedCodeWidth is the width for the lines of the loop, with the names of their stages.
const namedCodeWidth = 57

// narrowLoop is the width for the calls of the loop alone.
const narrowLoop = 40

// addPlaces puts the picture beside the code, or above it if the code can spare the rows. The zoomed code always makes room.
// At 80×24, the picture stands right of a narrow loop.
func (l *Layout) addPlaces(s *Screen, zoom Pane) {
	switch code := &l.Panes[SourcePane]; {
	case zoom != NoPane && zoom != SourcePane:
	case s.Kind == view.SteppedProgram && zoom == NoPane && code.H < codeRows+programPlacesRows:
	case s.Kind == view.SteppedProgram: // its lines need the whole width
		*code, l.Places = below(*code, programPlacesRows)
	case code.W >= minPair && code.H >= placesRows:
		l.Places, *code = beside(*code, code.W-gap-max(namedCodeWidth, code.W*2/5))
	case zoom == SourcePane || code.H >= codeRows+placesRows:
		l.Places, *code = above(*code, min(placesRows, max(code.H-stagesRow, 0)))
	case !s.NeedsWideCode && code.W >= FullWidth && code.H >= LoopRows:
		l.Places = grid.Rect{X: code.X + narrowLoop + 1, Y: code.Y, W: code.W - narrowLoop - 1, H: code.H}
		code.W = narrowLoop
	}
}
