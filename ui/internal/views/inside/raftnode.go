package inside

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/ui/grid"
	"raftviz/ui/internal/code/examplestate"
	"raftviz/ui/paint"
)

// fields has the fields of raftNode that are no box and no channel, the most important one first.
var fields = []string{"appliedIndex", "snapshotIndex", "lastIndex", "confState", "snapCount", "join", "id", "peers", "waldir", "snapdir", "getSnapshot"}

// intoRaftNode has the ways whose data changes the box of raftNode, and throughRaftNode all ways that touch it.
var (
	intoRaftNode    = []string{"proposeC", "confChangeC", "commitC", "node.Ready", "confState", "snapshotIndex", "transport.Send"}
	throughRaftNode = slices.Concat(intoRaftNode, []string{"wal.Save", "raftStorage.Append", "raftNode.saveSnap", "stopc"})
)

// field is a row in the box of raftNode.
type field struct {
	// name is the identifier that a click selects.
	name, label, value string
	style              grid.Style
}

func (f field) width() int { return grid.Width(f.label) + 1 + grid.Width(f.value) }

// height returns more than 1 if the value needs rows of its own. The rows about raft and its Ready never get one, because their
// values change at most steps, and the rows below them would jump.
func (f field) height(width int) int {
	if f.width() <= width || strings.HasPrefix(f.name, "node") {
		return 1
	}
	return 1 + len(grid.Wrap(f.value, width))
}

// maxFields is the number of rows that the box can have: four about raft, the fields of a Ready, and those of raftNode.
const maxFields = 20

// drawRaftNode draws the box of raftNode. If not all fields fit, it scrolls to the selected one.
func (p *pane) drawRaftNode(c grid.Canvas) {
	inner := p.drawBox(c, box{"raftNode", "raftNode", throughRaftNode})
	rows := appendFields(make([]field, 0, maxFields), p.stateAfter(intoRaftNode...), inner.H() >= maxFields)
	first, y := firstField(rows, p.chosen, inner), 0
	for i, f := range rows[first:] {
		height := f.height(inner.W())
		if y+height > inner.H() {
			c.Text(c.W()-4, c.H()-1, p.style(throughRaftNode...), " ↓ ")
			break
		}
		row, needs := inner.Sub(grid.Rect{Y: y, W: inner.W(), H: height}), f.width()
		if height > 1 {
			needs = grid.Width(f.value)
		}
		if needs < row.W() {
			row = left(row, row.W()-1) // the margin
		}
		p.drawField(row, f)
		if isFirstOfName := i == 0 || rows[first+i-1].name != f.name; isFirstOfName {
			p.drawCargo(row.Row(0), f.name, true)
		}
		y += height
	}
}

// firstField returns the index of the first field to draw, so that the field with a name is visible in a canvas.
func firstField(rows []field, name string, c grid.Canvas) int {
	first := slices.IndexFunc(rows, func(f field) bool { return f.name == name })
	if first < 0 {
		return 0
	}
	for used := rows[first].height(c.W()); first > 0; first-- {
		if used += rows[first-1].height(c.W()); used > c.H() {
			break
		}
	}
	return first
}

// drawField draws the label on the left, and the value on the right, or in the rows below. A long value shortens the label, but
// leaves it half of the row.
func (p *pane) drawField(c grid.Canvas, f field) {
	room, labelWidth := c.W(), c.W()
	if c.H() == 1 && f.value != "" {
		room = c.W() - min(grid.Width(f.label), c.W()/2) - 1
		labelWidth = c.W() - min(grid.Width(f.value), room) - 1
	}
	style := f.style
	if style == paint.Text {
		style = p.style(f.name)
	}
	c.Within(0, 0, labelWidth, style, f.label)
	if c.H() == 1 {
		c.Right(c.W(), 0, valueStyle(f.value), grid.Clip(f.value, room))
	} else {
		for y, line := range grid.Wrap(f.value, room) {
			c.Right(c.W(), 1+y, valueStyle(f.value), line)
		}
	}
	p.hit(c, f.name)
}

// appendFields appends the rows of the box. withReady adds the fields of the Ready.
func appendFields(rows []field, p *examplestate.Process, withReady bool) []field {
	term, commit := examplestate.Unset, examplestate.Unset
	if p.Up {
		term, commit = strconv.FormatUint(p.Term, 10), strconv.FormatUint(p.Commit, 10)
	}
	rows = append(rows, field{name: "node", label: p.Value("raftNode"), style: paint.StateOf(p.Node).Style})
	if withReady {
		rows = append(rows, field{name: "node", label: "Term", value: term})
	}
	ready := p.Value("node.Ready")
	if withReady && p.Ready != nil {
		ready, _, _ = strings.Cut(ready, " ") // its content follows
	}
	rows = append(rows, field{name: "node", label: "Commit", value: commit}, field{name: "node.Ready", label: "Ready", value: ready})
	if withReady {
		for i, value := range p.ReadyValues() {
			f := field{name: "node.Ready", label: readyLabels[i], value: value, style: paint.Dim}
			if value == "" {
				f.style = paint.Faint
			}
			rows = append(rows, f)
		}
	}
	for _, name := range fields {
		if p.Has(name) {
			rows = append(rows, field{name: name, label: name, value: p.Value(name)})
		}
	}
	return rows
}

// readyLabels has the indented names of the fields of a Ready.
var readyLabels = func() (labels [len(examplestate.ReadyFields)]string) {
	for i, name := range examplestate.ReadyFields {
		labels[i] = " " + name
	}
	return labels
}()
