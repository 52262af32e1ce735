package inside

import (
	"math"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/examplestate"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/ui/paint"
)

// pane draws one node. During a motion, the calls of the step run one after another.
type pane struct {
	*examplestate.Process
	f *frame.Frame
	// begun are the calls that have begun. In a still picture these are all calls.
	begun []examplestate.Call
	// moving is the call that runs now, and part the part of its way that its data has behind it, from 0 to 1. before is the
	// node before the step. moving and before are nil in a still picture.
	moving *examplestate.Call
	part   float64
	before *examplestate.Process
	// chosen is the name of the selected item, "" for none.
	chosen string
}

// newPane returns nil if the inside of the node is not known.
func newPane(f *frame.Frame, id view.NodeID) *pane {
	now := examplestate.At(f, f.At, id)
	if now == nil {
		return nil
	}
	p := &pane{Process: now, f: f, begun: now.Calls}
	if item := f.Cursors[frame.InsidePane]; item.Kind == frame.Identifier && id == f.ReadyNode() {
		p.chosen = item.Name
	}
	if f.Motion > 0 && f.At > f.Oldest && movesData(now.Calls) {
		i, part := math.Modf((1 - f.Motion) * float64(len(now.Calls)))
		p.begun, p.moving, p.part, p.before = now.Calls[:int(i)+1], &now.Calls[int(i)], part, now.Before()
	}
	return p
}

// Acts reports whether the view has something to show for the node on which a step happened.
func Acts(s *view.Step) bool { return len(examplestate.AppendCalls(nil, s, s.Node)) > 0 }

// Motions returns the number of calls that the view shows one after another in a step. It is 0 if no data moves.
func Motions(s *view.Step) int {
	if calls := examplestate.AppendCalls(nil, s, s.Node); movesData(calls) {
		return len(calls)
	}
	return 0
}

func movesData(calls []examplestate.Call) bool {
	return slices.ContainsFunc(calls, func(c examplestate.Call) bool { return c.Way != "" })
}

// lastOn returns the last call that has begun on one of the ways, nil for none.
func (p *pane) lastOn(ways ...string) *examplestate.Call {
	for i := range slices.Backward(p.begun) {
		if slices.Contains(ways, p.begun[i].Way) {
			return &p.begun[i]
		}
	}
	return nil
}

// stateAfter returns the node for a box that the data on some ways changes. Until that data has arrived, this is the node
// before the step. A stop changes all boxes with its last call. In a start, nothing serves before startRaft has ended.
func (p *pane) stateAfter(ways ...string) *examplestate.Process {
	if p.before == nil {
		return p.Process
	}
	serves := slices.Contains(ways, "httpKVAPI") || slices.Contains(ways, "transport.Send")
	for _, c := range p.Calls[len(p.begun)-1:] {
		waitsForStart := serves && c.Line.Function == raftexample.StartRaft
		if waitsForStart || c.Way == "errorC" || slices.Contains(ways, c.Way) {
			return p.before
		}
	}
	return p.Process
}

// chosenValue returns the value of the selected item. During a motion, it agrees with the picture.
func (p *pane) chosenValue() string {
	switch {
	case slices.Contains(fields, p.chosen):
		return p.stateAfter(intoRaftNode...).Value(p.chosen)
	case p.chosen == "httpKVAPI", p.chosen == "kvStore":
		return p.stateAfter(p.chosen).Value(p.chosen)
	}
	return p.Value(p.chosen)
}

// style returns the style for the lines and names of a part, which is bright if data has gone one of the ways.
func (p *pane) style(ways ...string) grid.Style {
	switch {
	case p.lastOn(ways...) != nil:
		return paint.AccentStrong
	case !p.Up && !p.Starting():
		return paint.Faint
	}
	return paint.Dim
}

// drawCargo draws the data that moves on a way now into a row. It comes in at one end, and stops at the other.
func (p *pane) drawCargo(row grid.Canvas, way string, rightwards bool) {
	if p.moving == nil || p.moving.Way != way {
		return
	}
	text := "●"
	if cargo := p.Cargo(p.moving); cargo != "" {
		text = grid.Clip(cargo, row.W())
	}
	covered := max(int(math.Ceil(p.part*float64(row.W()))), 1)
	x := row.W() - covered
	if rightwards {
		x = covered - grid.Width(text)
	}
	row.Text(x-1, 0, paint.Changed, " ")
	row.Text(row.Text(x, 0, paint.Changed, text), 0, paint.Changed, " ")
}

// selectable has the names that the arrow keys go through, in the order of the picture. The goroutines follow them.
var selectable = slices.Concat(
	[]string{"httpKVAPI", "confChangeC", "kvstore", "mu", "kvStore", "proposeC", "commitC", "applyDoneC", "wal", "raftStorage", "snapshotter", "transport"},
	[]string{"raftNode", "node", "node.Ready"}, fields, []string{"snapshotterReady"}, signals)

func (p *pane) item(name string) frame.Item {
	return frame.Item{Kind: frame.Identifier, Node: p.ID, Name: name}
}

// offerItems lets the arrow keys select all items, also those for which the pane has no room.
func (p *pane) offerItems() {
	offer := func(name string) { p.f.Hit(frame.InsidePane, grid.Canvas{}, grid.Rect{}, p.item(name)) }
	for _, name := range selectable {
		if p.Has(name) {
			offer(name)
		}
	}
	for g := range examplestate.Goroutines {
		offer(g.Name())
	}
	p.f.Ends[frame.InsidePane] = [2]frame.Item{p.item(selectable[0]), p.item(examplestate.Peers.Name())}
}

// hit lets the mouse select a name in a canvas, and highlights the canvas if that name is selected.
func (p *pane) hit(c grid.Canvas, name string) {
	p.f.HitClickOnly(frame.InsidePane, c, grid.Rect{W: c.W(), H: c.H()}, p.item(name))
	if name == p.chosen {
		c.Row(0).Select()
	}
}

// cells returns the columns of a row from x to the one before end.
func cells(c grid.Canvas, x, y, end int) grid.Canvas {
	return c.Sub(grid.Rect{X: x, Y: y, W: end - x, H: 1})
}
