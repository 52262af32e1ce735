package frame

import "raftviz/ui/grid"

// This file has the layouts of a lesson. A page shows what its text is about, and no other panes.

// planLesson chooses the layout of view 1 for a page.
func (s *Screen) planLesson(body grid.Rect) (p plan) {
	switch {
	case s.hasRing() && (s.Slide.IsRingAlone || !s.LessonDetail.HasReady()):
		return s.planPictureAlone(body)
	case !s.LessonDetail.HasReady():
		return s.planBeginner(body)
	case s.hasRing() && !s.hasTextAbove() && s.hasFrames(): // each such page with a Ready has the same places
		if s.HasTick {
			body, p.ready = below(body, aroundTimers+s.Nodes+1) // and the row of the tick's Readies
			break
		}
		body, p.stages = below(body, s.stageRows())
		body, p.ready = below(body, clamp(body.H+s.stageRows()-stackedRingHeight, leastFields, fieldRows))
	case s.HasTick:
		body, p.ready = below(body, clamp(body.H-s.statusRows(1)-s.leastPicture(), usualParts, aroundTimers+s.Nodes))
	case body.W >= wideWidth && body.H >= loopHeight && !s.NamesStages:
		body, p.ready = below(body, clamp(body.H-usualCaption-s.roomyPicture(), codeRows, wholeLoop))
		p.ready, p.loop = s.cutLoop(p.ready)
	default:
		fields, stages := s.lessonReadyRows(body.H)
		body, p.stages = below(body, stages)
		body, p.ready = below(body, fields)
	}
	p.picture, p.caption = s.cutStatus(body, clamp(body.H-usualRingHeight, 1, usualCaption))
	return p
}

// lessonReadyRows returns the heights of the Ready and of its stages in a view of that height. A low view has no Ready unless
// the page needs it, because most texts point at nodes and messages.
func (s *Screen) lessonReadyRows(height int) (fields, stages int) {
	const pictureAndCaption = usualBoxHeight + usualArrows + 1
	switch spare := height - pictureAndCaption; {
	case spare <= partRows && s.hasStagesBelowRing(height):
		ring := minRingHeight + rowIf(!s.Presented || !s.hasFrames()) // and its title or its caption; on a slide, the ring gives that row
		return clamp(height-ring-stagesRow, usualParts, partRows), stagesRow
	case spare >= partRows:
		return clamp(height-s.roomyPicture()-usualCaption-s.stageRows(), partRows, spacedParts), min(spare-partRows, s.stageRows())
	case s.NeedsReady && s.hasRing():
		fields = clamp(height-1-minRingHeight, usualParts, partRows)
		if height-s.statusRows(1)-s.leastRing() == usualParts-1 { // two rows of nodes need one of its rows
			fields = usualParts - 1
		}
		return fields, 0
	case s.NeedsReady:
		return usualParts, stagesRow
	case spare >= usualParts:
		return usualParts, 0
	}
	return 0, 0
}

// hasStagesBelowRing reports whether a view of that height has the stages for a page that needs them. A task does without them
// to keep its ring. A marked stage must be visible, even if the row of boxes then replaces the ring.
func (s *Screen) hasStagesBelowRing(height int) bool {
	keepsRing := height >= s.leastRing()+s.statusRows(1)+usualParts+stagesRow
	return s.Slide.NeedsStages && s.hasRing() && (keepsRing || s.NamesStages)
}

// planBeginner has only the row, for a lesson that has not introduced the Ready yet. The rows below the caption stay empty.
func (s *Screen) planBeginner(body grid.Rect) (p plan) {
	if s.hasFrames() {
		return plan{picture: body}
	}
	rows, _ := fewestRows(body.W, max(s.Nodes, 1))
	height := rows * s.simpleBoxHeight()
	if s.LessonDetail.HasMessages() {
		height += roomyArrows
	}
	p.picture, body = above(body, min(height, body.H-1))
	p.caption, _ = above(body, 1+narratorRows)
	return p
}

// simpleBoxHeight returns the height of a box in planBeginner.
func (s *Screen) simpleBoxHeight() int {
	switch {
	case !s.LessonDetail.HasMessages():
		return flatBoxHeight
	case !s.LessonDetail.HasLogs():
		return voteBoxHeight - 1
	}
	return voteBoxHeight
}

// lessonBoxHeight returns the height of a box in a picture with so many rows of boxes. Some arrows always have room.
func (s *Screen) lessonBoxHeight(p plan, rows int) int {
	least, wanted := bareArrows, minMessages
	switch {
	case s.HasTick:
		least, wanted = usualArrows, lowMessages
	case s.NeedsReady || p.ready.H >= partRows:
		wanted = lowMessages
	}
	if rows > 1 {
		least = wanted
	}
	if p.picture.H >= rows*usualBoxHeight+wanted {
		return usualBoxHeight
	}
	return clamp((p.picture.H-least)/rows, flatBoxHeight, voteBoxHeight)
}

// placeLessonTable has the table above a Ready with all its fields.
func (l *Layout) placeLessonTable(s *Screen, body grid.Rect) {
	const fewRows, manyRows = 4, 11
	stages := stagesRow
	if s.NamesStages && body.H > fullHeight {
		stages = laneRows
	}
	body, l.Status = s.cutStatus(body, 1)
	rows := body.H - stagesRow
	body, l.Panes[SourcePane] = below(body, stages)
	if table := clamp(rows-fieldRows, min(rows-leastFields, fewRows), manyRows); table >= minTable {
		l.Panes[EventsPane], body = above(body, table)
	}
	l.Panes[FieldsPane] = body
}

// The least sizes of the pictures that a lesson chooses with show=.
const (
	lessonLoopWidth = 76
	lowLoop         = 6 // a title and five calls
	lessonLoopRows  = leastFields + lowLoop
	structRows      = 11
	partsRows       = 12
	recordRows      = 13 // the headings and four records, above the recovery
)

// rowsOfPicture returns the height for which the picture of a page takes the rows of the bars, 0 for none.
func (s *Screen) rowsOfPicture() int {
	showsRing := s.Page == ClusterPage && s.Ring.Nodes > 0
	switch detail := s.LessonDetail; {
	case !s.hasTextAbove():
	case s.HasExact:
		return partRows + lowExact
	case showsRing && detail.HasTicks():
		return minRingHeight + 1 + aroundTimers + s.Nodes
	case showsRing && s.Slide.NeedsStages:
		return minRingHeight + partRows + stagesRow
	case showsRing && s.NeedsReady:
		return minRingHeight + usualParts
	case showsRing && s.hasFrames():
		return usualRingHeight - forFrames
	case showsRing:
		return usualRingHeight
	case s.Page == ReadyPage && detail.HasLoop():
		return lessonLoopRows + narratorRows
	case s.Page == ReadyPage && detail.HasOnlyFields():
		return structRows
	case s.Page == InsidePage && detail.HasParts():
		return partsRows
	case s.Page == DiskPage:
		return recordRows
	}
	return 0
}

// hasLessonLoop reports whether a page has the loop beside the places of the entries. A high and narrow view has them one
// above the other, as outside a lesson. body includes the row of the status.
func (s *Screen) hasLessonLoop(body grid.Rect) bool {
	hasRoom := body.W >= lessonLoopWidth && body.H >= partRows+lowLoop+s.statusRows(1)
	canStack := body.W < minPair && body.H > leastFields+placesRows+codeRows+narratorRows
	return s.Page == ReadyPage && s.LessonDetail.HasLoop() && hasRoom && !canStack
}

// placeLessonLoop has the Ready above the loop and the places of the entries.
func (l *Layout) placeLessonLoop(s *Screen, body grid.Rect) {
	body, l.Status = s.cutStatus(body, 1)
	fields := max(min(body.H-lowLoop, leastFields), min(body.H-codeRows, fieldRows))
	l.Panes[FieldsPane], body = above(body, fields)
	if width := body.W / 2; s.Places {
		l.Places = grid.Rect{X: body.X + width + 1, Y: body.Y, W: body.W - width - 1, H: body.H}
		body.W = width
	}
	l.Panes[SourcePane] = body
}

// The size of the largest slide. A larger one would only have longer lines.
const maxSlideWidth, maxSlideHeight = 120, 35

// computeSlide returns the layout of a slide in the middle of the screen. The keys stay in the last row.
func computeSlide(s Screen) Layout {
	whole := grid.Rect{W: s.W, H: s.H}
	s.W, s.H = min(s.W, maxSlideWidth), min(s.H, maxSlideHeight)
	l := compute(s)
	if l.TooSmall {
		return l
	}
	for _, r := range append(l.parts(), &l.Alert, &l.Playing, &l.Tabs, &l.Lesson, &l.Status, &l.Faults, &l.Foot, &l.Panes[TimelinePane]) {
		r.X += (whole.W - s.W) / 2
		r.Y += (whole.H - s.H) / 2
	}
	l.Screen, l.Address.W, l.Header = whole, whole.W, l.Foot
	if !l.HasFrames {
		l.Header, _ = above(whole, 1)
	}
	_, l.Keys = below(whole, 1)
	return l
}
