package ringlayout

import "raftviz/ui/grid"

// This file divides the room beside or below the ring.

// Side has the places of all that is not in the ring. A low picture lacks some.
type Side struct {
	// Title is the upper border of the logs. It is empty without frames, and if the indexes stand in it.
	Title grid.Rect
	// Logs has the row of the indexes, and then a row for each node.
	Logs grid.Rect
	// Stride is the number of rows from one log to the next.
	Stride int
	// Numbers has a row of titles, and a row for each node. It is empty if the numbers stand beside the logs.
	Numbers grid.Rect
	// Commit is a row for the commit index of the cluster.
	Commit grid.Rect
	// List has a title, and the messages in flight.
	List grid.Rect
	// Quorum is a row below the ring, or above the list. With HasQuorumInList, a quorum takes the last row of the list instead.
	Quorum                              grid.Rect
	HasQuorumBelowRing, HasQuorumInList bool

	logsPanel, numbersPanel, networkPanel grid.Rect
}

// Rows of the side. Those that begin with "for" are the rows below the title of the list from which a part exists.
const indexAndTitle, fewestLogs, forQuorum, forOwnRow, forAir = 2, 2, 2, 4, 9

// Widths of the logs at which all numbers fit beside two entries, and beside four.
const tightWidth, roomyWidth = 76, 93

// take cuts some rows from the top of the list.
func (p *Side) take(rows int) grid.Rect {
	part := p.List
	part.H, p.List.Y, p.List.H = rows, p.List.Y+rows, p.List.H-rows
	return part
}

// takeIf takes a row if the list keeps so many below its title.
func (p *Side) takeIf(isWanted bool, kept int) grid.Rect {
	if !isWanted || p.List.H-1 <= kept {
		return grid.Rect{}
	}
	return p.take(1)
}

// divideSide places the parts in a rectangle. The title of the list keeps its row in each step.
func (s Spec) divideSide(side, cluster grid.Rect) (p Side) {
	const forSharedRow = 66 // columns for the quorum and the commit index together
	p.List = side
	p.List.W -= s.titleRows() // no text touches the frame
	logs := min(1+s.Nodes, side.H-1)
	hasNumbers := s.HasProgress && s.hasNumbersBelow(side.W, side.H-2*logs)
	belowLogs := 0
	if hasNumbers {
		belowLogs = logs
	} else if s.HasProgress && side.W < tightWidth {
		belowLogs = s.CountLines(side.H - logs)
	}
	p.Title = p.takeIf(s.HasFrames, logs+belowLogs+forOwnRow)
	if p.Stride = 1; s.HasFrames && p.List.H-2*logs-belowLogs >= forAir {
		p.Stride, logs = 2, 2*s.Nodes+1
	}
	if side.H >= indexAndTitle+min(s.Nodes, fewestLogs) {
		p.Logs = p.take(logs)
	}
	if hasNumbers {
		p.Numbers = p.take(belowLogs)
		belowLogs = 0
	}
	p.Commit = p.takeIf(!s.HasProgress && (side.W < forSharedRow || !p.Title.Empty()), forOwnRow)
	if p.HasQuorumBelowRing = s.hasQuorumBelowRing(cluster); p.HasQuorumBelowRing {
		p.Quorum = grid.Rect{Y: cluster.Bottom() - 1, W: cluster.W, H: 1}
		p.takeIf(p.Commit.Empty(), belowLogs+forOwnRow)
	} else {
		p.Quorum = p.takeIf(true, belowLogs+forOwnRow)
	}
	p.logsPanel, p.networkPanel = splitAt(side, p.List.Y)
	if hasNumbers {
		p.logsPanel, p.numbersPanel = splitAt(p.logsPanel, p.Numbers.Y)
	}
	spare := p.List.H - 2
	p.HasQuorumInList = p.Quorum.Empty() && (spare >= forQuorum || spare == forQuorum-1 && !hasNumbers)
	return p
}

// splitAt returns the rows of a rectangle above row y, and the others.
func splitAt(r grid.Rect, y int) (upper, lower grid.Rect) {
	upper, lower = r, r
	upper.H, lower.Y, lower.H = y-r.Y, y, r.Bottom()-y
	return upper, lower
}

// CountLines returns how many of the given rows can show, as text lines, the values that have no column. The message list
// keeps its title, the quorum and a row for each follower. In a lesson, it keeps three rows.
func (s Spec) CountLines(rows int) int {
	const lines, leastList = 2, 3
	switch {
	case s.IsOfLesson:
		return min(max(rows-leastList, 0), lines)
	case rows-lines > s.Nodes:
		return lines
	}
	return 0
}

func (s Spec) hasQuorumBelowRing(cluster grid.Rect) bool {
	const leastWidth, leastHeight, perCorner = 52, 14, 3
	return s.HasFrames && cluster.W >= leastWidth && cluster.H >= leastHeight+perCorner*max(s.Nodes-3, 0)
}

// hasNumbersBelow reports whether the numbers stand below logs of that width, if this leaves so many rows for the rest.
func (s Spec) hasNumbersBelow(width, rowsLeft int) bool {
	const shortList, usualList = 3, 6
	switch {
	case width >= roomyWidth:
		return false
	case width >= tightWidth, s.Level != WithNumbers:
		return rowsLeft >= usualList
	}
	return rowsLeft >= shortList
}
