package inspect

import (
	"fmt"
	"slices"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/views/ready"
)

// readyOf returns the Ready that a node is processing, nil for none. For the selected node, it can
// also be the last Ready, because the screen shows that one.
func readyOf(f *frame.Frame, id view.NodeID) *view.Ready {
	if id == f.ReadyNode() {
		return f.ShownReady()
	}
	if n := f.View().Node(id); n != nil {
		return n.Ready
	}
	return nil
}

// readyOfRow returns the Ready of a row in the table of Readies, nil for any other event.
func readyOfRow(f *frame.Frame, item frame.Item) *view.Ready {
	if e := &f.Step(item.Step).Events[item.Number]; item.Node != 0 && e.Kind == view.Took {
		return e.Ready()
	}
	return nil
}

// describeCall describes the stage of a line of code or of a name, with the whole text of its caption.
func describeCall(f *frame.Frame, item frame.Item) *Description {
	stage, text := ready.Explain(f, item)
	d := describeStage(f, frame.Item{Kind: frame.Stage, Node: f.ReadyNode(), Number: uint64(stage)})
	d.sentences = []any{text}
	if item.Kind == frame.Code {
		d.Title = say.Join([]any{d.Title, fmt.Sprintf("%s:%d", item.Name, item.Number)}, " · ")
	}
	return d
}

func describeStage(f *frame.Frame, item frame.Item) *Description {
	n := f.View().Node(item.Node)
	if n == nil || item.Number == 0 || item.Number > uint64(view.ReportApplied) {
		return nil
	}
	stage := view.Stage(item.Number)
	d := &Description{Title: say.New("%s of %v", stage, n.ID), Term: stage.String()}
	if rd := readyOf(f, item.Node); rd != nil {
		g := group{title: say.New("Ready #%d", rd.Number)}
		if rd.IsStart() {
			g.title = say.New("start of %v", n.ID)
		} else {
			g.add("Ready", rd, "Ready")
		}
		g.add("Plan", say.Join(rd.Plan, ", "), "Plan")
		d.add(g)
	}
	for _, s := range f.Ready {
		if s.Kind == view.KindStage && s.Stage == stage {
			d.see = []string{fmt.Sprintf("goto %d", s.View.Step)}
			d.add(eventsOf(s))
		}
	}
	return d
}

// placesGroup returns the numbers behind the picture of where a node's entries are.
func placesGroup(n *view.Node) group {
	g := fieldsOf("node", record.WithoutLog(n).Node)
	g.title = n.ID
	g.rows = slices.DeleteFunc(g.rows, func(r row) bool {
		name := fmt.Sprint(r.name)
		return !slices.Contains(placeFields, name) || !record.Knows(n, name)
	})
	return g
}

var placeFields = []string{"commit", "applied", "raftApplied", "unstable", "unstableOffset", "storageFirst", "storageLast"}

// termOf returns the glossary's name for a part of a Ready. It also has fields of messages named Entries and Snapshot.
func termOf(part view.ReadyPart) string {
	if part == view.PartEntries || part == view.PartSnapshot {
		return "Ready " + string(part)
	}
	return string(part)
}

// maxSnapshotBytes is the number of bytes that snapshotGroup shows of a snapshot's data.
const maxSnapshotBytes = 400

// snapshotGroup returns the fields of a snapshot. The group is empty for nil.
func snapshotGroup(s *view.Snapshot) group {
	if s == nil {
		return group{}
	}
	g := configFields(&s.Config)
	g.title = say.New("Snapshot %s", notate.Position(s.Term, s.Index))
	g.add("data", say.New("%d bytes: %s", len(s.Data), fmt.Sprintf("%q", s.Data[:min(len(s.Data), maxSnapshotBytes)])), "Snapshot")
	g.endsWithData = true
	return g
}
