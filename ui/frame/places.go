package frame

// placesRows is the height of the picture of the entries' places: a title, the indexes and five places.
const placesRows = 7

// minPlacesWidth is the width from which the picture is worth rows of the code.
const minPlacesWidth = 58

// addPlaces gives the picture rows that the panes of the view ready can spare. The zoomed stages always make room.
func (l *Layout) addPlaces(zoom Pane) {
	stages, source, fields := &l.Panes[StagesPane], &l.Panes[SourcePane], &l.Panes[FieldsPane]
	switch {
	case zoom == StagesPane:
		l.Places, *stages = above(*stages, min(placesRows, max(stages.H-stagesRow, 0)))
	case zoom != NoPane:
	case source.H >= codeRows+placesRows && source.W >= minPlacesWidth:
		l.Places, *source = above(*source, placesRows)
	case fields.H >= fieldRows+placesRows:
		*fields, l.Places = above(*fields, fields.H-placesRows)
	}
}
