package ringview

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// This file writes the values that have no column as lines: "applied  n1…n3: 4  n4: 0".

// countFixedLines returns the number of lines that get their rows before the list does. The list keeps a row for each
// follower, its title and the quorum. A lesson gives rows only to the progress that it is about.
func (p *picture) countFixedLines() int {
	const lines, leastList = 2, 3
	rows := p.plan.Commit.H + p.plan.Quorum.H + p.plan.List.H
	switch {
	case p.Lesson != nil && wantsProgress(p.Frame):
		return min(max(rows-leastList, 0), lines)
	case p.Lesson == nil && rows-lines > len(p.nodes):
		return lines
	}
	return 0
}

// hasFixedLine reports whether a column that is left out gets one of these lines. The state does, because it names the leader.
// A minor field gets a further one while it changes.
func (p *picture) hasFixedLine(t table, c column) bool {
	if c.isMinor {
		return p.countFixedLines() > 0 && p.hasChange(c)
	}
	before := 0
	for i, other := range t.leftOut {
		isEarlier := other.field == stateField || i < indexOfField(t.leftOut, c.field) && !other.isMinor
		if isEarlier && c.field != stateField {
			before++
		}
	}
	return before < p.countFixedLines()
}

// drawFixedLines draws these lines below the logs, and moves the other rows down. It keeps the other columns in p.leftOut.
func (p *picture) drawFixedLines(t table) {
	p.hasCommitColumn = p.has(commitField)
	var lines [][]paint.Piece
	for _, c := range t.leftOut {
		if p.hasFixedLine(t, c) {
			lines = append(lines, p.formatLines(c.field)...)
			continue
		}
		p.leftOut = append(p.leftOut, c)
		p.hasCommitColumn = p.hasCommitColumn && c.field != commitField
	}
	for _, line := range lines[:min(len(lines), p.plan.List.H-1)] {
		paint.Write(p.c.Sub(p.takeRow()), 1, 0, p.plan.List.W, line...)
	}
}

// takeRow returns the first row below the logs. The list loses it.
func (p *picture) takeRow() grid.Rect {
	row := p.plan.List
	row.Y, row.H = row.Y-p.plan.Commit.H-p.plan.Quorum.H, 1
	p.plan.Commit.Y++
	p.plan.Quorum.Y++
	p.plan.List.Y++
	p.plan.List.H--
	return row
}

// group is the nodes that have the same value.
type group struct {
	value []paint.Piece
	nodes []view.NodeID
}

// groupNodes returns the groups of the nodes for which format returns a value.
func (p *picture) groupNodes(format func(*view.Node) []paint.Piece) (groups []group) {
	for _, n := range p.nodes {
		value := format(n)
		if paint.Width(value) == 0 {
			continue
		}
		i := slices.IndexFunc(groups, func(g group) bool {
			return slices.EqualFunc(g.value, value, func(a, b paint.Piece) bool { return a.Text == b.Text })
		})
		if i < 0 {
			i, groups = len(groups), append(groups, group{value: value})
		}
		groups[i].nodes = append(groups[i].nodes, n.ID)
	}
	return groups
}

// flowGroups returns as many lines as some groups need. Each one begins with the title.
func (p *picture) flowGroups(title string, groups []group) (lines [][]paint.Piece) {
	for _, g := range groups {
		text := append([]paint.Piece{paint.Label("  " + p.formatNodes(g.nodes) + ": ")}, g.value...)
		if lines == nil || paint.Width(lines[len(lines)-1])+paint.Width(text) >= p.plan.List.W {
			lines = append(lines, []paint.Piece{paint.Label(title)})
		}
		lines[len(lines)-1] = append(lines[len(lines)-1], text...)
	}
	return lines
}

// formatLines returns the lines of a field. It abbreviates the usual state if that saves a row.
func (p *picture) formatLines(f *field) [][]paint.Piece {
	least, wanted := f.measure(p)
	groups := p.groupNodes(func(n *view.Node) []paint.Piece { return []paint.Piece{p.formatCell(f, n, max(least, wanted))} })
	lines := p.flowGroups(p.nameOwner(f), groups)
	for _, g := range groups {
		if g.value[0].Text == view.StateReplicate.String() {
			g.value[0].Text = abbreviateState(view.StateReplicate)
		}
	}
	if short := p.flowGroups(p.nameOwner(f), groups); len(short) < len(lines) {
		return short
	}
	return lines
}

// needsStoreLine reports whether a store has a key, and the stores have no column.
func (p *picture) needsStoreLine() bool {
	lacksColumn := !p.hasStoreColumn && !p.plan.Logs.Empty()
	hasKey := func(n *view.Node) bool { return showsStore(n) && n.KV.Len() > 0 }
	return lacksColumn && !p.Unknown().Has(view.FactStore) && slices.ContainsFunc(p.nodes, hasKey)
}

func showsStore(n *view.Node) bool { return n.Up && isKnown(view.FactStore, n) }

// formatStores returns the stores in one line: "kv  n1 n3: a=1  n2: empty". The last ones get the room that is left.
func (p *picture) formatStores() []paint.Piece {
	const cutSign = "  …"
	groups := p.groupNodes(func(n *view.Node) []paint.Piece {
		if !showsStore(n) {
			return nil
		}
		return nodestate.Of(p.Frame, n).Keys(p.plan.List.W)
	})
	line := []paint.Piece{paint.Label("kv")}
	for i, g := range groups {
		names := paint.Label("  " + p.formatNodes(g.nodes) + ": ")
		room := p.plan.List.W - 1 - paint.Width(line) - grid.Width(names.Text)
		if i < len(groups)-1 {
			room -= grid.Width(cutSign)
		}
		keys := nodestate.Of(p.Frame, p.View().Node(g.nodes[0])).Keys(room)
		if paint.Width(keys) > room {
			return append(line, paint.Label(cutSign))
		}
		line = append(append(line, names), keys...)
	}
	return line
}

// fillFreeRows draws into the rows that the list has left: the values that have no column, and the key. The key has the last
// row, because directly below the logs it would look like one of them.
func (r *ruler) fillFreeRows(free freeRows) {
	const leastListWithKey = 5
	list := free.list
	draw := func(line []paint.Piece) {
		row := free.quorum
		if free.quorum = (grid.Rect{}); row.Empty() && list.H > 0 {
			row = grid.Rect{X: list.X, Y: list.Y, W: list.W, H: 1}
			list.Y, list.H = list.Y+1, list.H-1
		}
		paint.Write(r.c.Sub(row), 1, 0, row.W, line...)
	}
	if r.needsStoreLine() {
		draw(r.formatStores())
	}
	for _, c := range r.leftOut {
		if rows := free.quorum.H + list.H; rows > 0 && c.field != timerField {
			if lines := r.formatLines(c.field); len(lines) <= rows {
				for _, line := range lines {
					draw(line)
				}
			}
		}
	}
	if list.H > 0 && (r.plan.List.H >= leastListWithKey || r.Lesson != nil) {
		r.drawLegend(r.c.Sub(grid.Rect{X: list.X, Y: r.plan.List.Bottom() - 1, W: list.W, H: 1}))
	}
}
