package truth

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// This file has what the speakers of the views ready, disk, inside, messages and spacetime share.

// drawing is a pane that was drawn for a topic. It is the field topic.more.
type drawing struct {
	grid *grid.Grid
	// rows are the lines of the pane, nil until a check asks for them.
	rows []string
	// stage and message are selected in the pane, if they are not zero.
	stage   view.Stage
	message *view.Message
}

// judgeDrawing judges the texts of a pane with a size of w by h.
func (m *moment) judgeDrawing(about topic, d drawing, w, h int, draw func(c grid.Canvas)) {
	d.grid = grid.New(w, h)
	about.more = &d
	m.listen(about, func() { draw(d.grid.Canvas()) })
}

// frameWithoutFiles returns a frame of the moment that the caller can change. It does not have the node's files.
func (m *moment) frameWithoutFiles(page frame.Page, selected view.NodeID) *frame.Frame {
	f := *remember(m, "frame without files", func() *frame.Frame { return m.frame(frame.ReadyPage, selected) })
	f.Page, f.Focus, f.Selected = page, page.Main(), selected
	f.Ready = frame.ReadySteps(f.Step, selected, f.Oldest, f.At)
	return &f
}

// nodesOfPanes returns the nodes whose panes are judged: all in a script, else the one that has acted and another one.
func (m *moment) nodesOfPanes() []view.NodeID {
	if !strings.HasPrefix(m.name, "seed") {
		return m.v.Where(func(*view.Node) bool { return true })
	}
	other := m.v.Nodes[m.at%len(m.v.Nodes)].ID
	if acted := m.step(m.at).Node; m.v.Node(acted) != nil && acted != other {
		return []view.NodeID{acted, other}
	}
	return []view.NodeID{other}
}

func (s *statement) drawing() *drawing { return s.more.(*drawing) }

// rowsWith returns the lines of the pane that have a text.
func (s *statement) rowsWith(text string) []string {
	d := s.drawing()
	if d.rows == nil {
		d.rows = strings.Split(d.grid.Render(grid.Plain()), "\n")
	}
	return slices.DeleteFunc(slices.Clone(d.rows), func(row string) bool { return !strings.Contains(row, text) })
}

// paneShows reports whether the pane has a text. Labels are checked in this way, because their values are no arguments.
func (s *statement) paneShows(text string) bool { return len(s.rowsWith(text)) > 0 }

// eventIn returns the first event of a kind on a node in some steps, nil for none.
func eventIn(steps []*view.Step, id view.NodeID, kind view.EventKind) *view.Event {
	for _, step := range steps {
		for i := range step.Events {
			if e := &step.Events[i]; e.Node == id && e.Kind == kind {
				return e
			}
		}
	}
	return nil
}

// lastEventOn returns the newest event of the subject that has one of the kinds, and its step.
func (s *statement) lastEventOn(kinds ...view.EventKind) (*view.Event, int) {
	return s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && slices.Contains(kinds, e.Kind) })
}

// snapshotIndexAt returns the index of the last snapshot that the subject has made, applied or started from, up to a step.
func (s *statement) snapshotIndexAt(step int) uint64 {
	for ; ; step-- {
		steps := []*view.Step{s.step(step)}
		if e := cmp.Or(eventIn(steps, s.id, view.TriggeredSnapshot), eventIn(steps, s.id, view.AppliedSnapshot)); e != nil {
			return e.Index
		}
		if eventIn(steps, s.id, view.Started) != nil {
			return steps[0].View.Node(s.id).Log.Compacted
		}
	}
}
