package frame

import (
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file has the sizes of the picture in view 1: the ring, or the row of boxes with its arrows.

// Heights of the ring.
const (
	minRingHeight     = 9
	usualRingHeight   = 12
	wideRingHeight    = 15
	crowdedRingHeight = 16
	roomyRingHeight   = 18
	twoRowsHeight     = 20
	maxRingHeight     = 22
	stackedRingHeight = 26 // above the logs and the network
)

// Heights in the row.
const (
	usualArrows  = 4 // the client, and three arrows
	roomyArrows  = 6
	maxBoxHeight = 22
)

func (s *Screen) hasRing() bool { return s.Ring.Nodes > 0 && s.Ring.Nodes <= view.MaxNodes }

// seatedNodes returns the number of nodes for which the view keeps rows. A join must not resize the ring.
func (s *Screen) seatedNodes() int {
	if s.hasRing() {
		return ringlayout.Seated(s.Nodes)
	}
	return s.Nodes
}

// isCrowded reports whether the logs of the ring would leave few rows to its list.
func (s *Screen) isCrowded() bool {
	return s.hasRing() && s.Ring.Level != ringlayout.NoRing && s.Nodes > ringlayout.SteadyNodes
}

// wideRing returns the height of the ring on a large screen. Two rows of boxes need more than a triangle.
func (s *Screen) wideRing() int {
	if s.Nodes > ringlayout.Corners {
		return twoRowsHeight
	}
	return wideRingHeight
}

// withinFrame returns the columns that the borders leave of a picture.
func (s *Screen) withinFrame(width int) int { return min(width, s.W-2*s.pictureTitle()) }

func (s *Screen) rowsOfBoxes() int {
	rows, _ := fewestRows(s.withinFrame(s.W), max(s.Nodes, 1))
	return rows
}

// leastRing returns the height below which the row replaces the ring. Above the stages or the timers, the ring of a lesson
// can be lower, so that a long text or a hint removes neither of them.
func (s *Screen) leastRing() int {
	ring := s.Ring
	ring.W, ring.HasFrames = s.W, s.hasFrames()
	if (s.Slide.NeedsStages || s.HasTick) && s.hasTextAbove() {
		return ringlayout.LeastHeight(ring)
	}
	return max(ringlayout.LeastHeight(ring), minRingHeight)
}

// leastPicture returns the least height of the picture. The row can name all nodes in one line.
func (s *Screen) leastPicture() int {
	if s.hasRing() {
		return minRingHeight + s.pictureTitle()
	}
	return 1
}

// pictureBeforeStages returns the height that the picture gets before the Ready gets a row for its stages.
func (s *Screen) pictureBeforeStages() int {
	if s.hasRing() && s.Kind == view.SteppedProgram { // that row has the user's next statement
		return minRingHeight
	}
	if s.hasRing() || s.rowsOfBoxes() > 1 {
		return s.usualPicture()
	}
	return flatBoxHeight
}

// usualPicture returns the height of the picture at 80×24.
func (s *Screen) usualPicture() int {
	switch rows := s.rowsOfBoxes(); {
	case s.hasRing():
		return usualRingHeight
	case rows > 1:
		return s.pictureTitle() + rows*flatBoxHeight + roomyArrows
	}
	return s.pictureTitle() + usualBoxHeight + usualArrows
}

// roomyPicture returns the height at which the picture leaves out nothing of a usual step.
func (s *Screen) roomyPicture() int {
	if s.hasRing() {
		return roomyRingHeight
	}
	return s.roomyRow()
}

// roomyRow is roomyPicture for the row of boxes.
func (s *Screen) roomyRow() int {
	return s.pictureTitle() + s.rowsOfBoxes()*usualBoxHeight + s.allArrows()
}

// pictureBesideTable returns the least height of a picture that shares the view with the table.
func (s *Screen) pictureBesideTable() int {
	const usualHeight, rowsPerRow = 35, 5
	switch {
	case s.isCrowded():
		return crowdedRingHeight + max(s.H-usualHeight, 0)/rowsPerRow
	case s.hasRing():
		return usualRingHeight
	}
	return s.pictureTitle() + s.rowsOfBoxes()*usualBoxHeight + roomyArrows
}

// allArrows returns the rows for the client, and for a request and an answer of each follower.
func (s *Screen) allArrows() int { return max(roomyArrows, 2*s.Nodes-1) }

// boxesHeight returns the part of the picture's height that the boxes get. The arrows get the rest.
func (s *Screen) boxesHeight(p plan) int {
	p.picture.H -= s.pictureTitle()
	height := p.picture.H
	rows, areNarrow := fewestRows(s.withinFrame(p.picture.W), max(s.Nodes, 1))
	roomy := (height - s.allArrows()) / rows
	switch {
	case height < rows*flatBoxHeight:
		return 1
	case !s.LessonDetail.HasReady():
		return rows * clamp((height-minMessages)/rows, flatBoxHeight, s.simpleBoxHeight())
	case roomy >= diskBoxHeight && areNarrow: // higher ones would need more rows of boxes: see Boxes
		return rows * narrowBoxHeight
	case roomy >= diskBoxHeight:
		return rows * min(roomy, maxBoxHeight)
	case s.Lesson > 0:
		return rows * s.lessonBoxHeight(p, rows)
	case rows > 1:
		return rows * clamp((height-roomyArrows)/rows, flatBoxHeight, usualBoxHeight)
	}
	broadcast := clamp(s.Nodes, usualArrows, lowMessages)
	return min(clamp(height-broadcast, voteBoxHeight, usualBoxHeight), height)
}
