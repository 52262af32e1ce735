package inspect

import (
	"fmt"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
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

func describeReadyField(f *frame.Frame, item frame.Item) *Description {
	rd := readyOf(f, item.Node)
	if rd == nil {
		return nil
	}
	d := &Description{Title: say.New("%s of Ready #%d of %v", item.Name, rd.Number, item.Node), Term: item.Name}
	if item.Name == "Entries" || item.Name == "Snapshot" {
		d.Term = "Ready " + item.Name // the glossary also has the fields of messages with these names
	}
	for _, g := range readyGroups(rd) {
		// The title begins with the name of the field. No other field has a name that begins so.
		// The responses are inside one of the Messages, the MsgStorageAppend.
		if strings.HasPrefix(fmt.Sprint(g.title), item.Name) || item.Name == "Messages" && g.title == any("Responses") {
			d.add(g)
		}
	}
	if len(d.groups) == 0 {
		d.sentences = []any{say.New("This field is empty. This Ready has %v.", rd)}
	}
	return d
}

// readyGroups returns a group for each field of a Ready that is not empty.
func readyGroups(rd *view.Ready) []group {
	soft := group{title: "SoftState"}
	if s := rd.Soft; s != nil {
		lead := any(view.NodeID(s.Lead))
		if s.Lead == 0 {
			lead = "—"
		}
		soft.add("Lead", lead, "Lead")
		soft.add("RaftState", strings.TrimPrefix(s.RaftState.String(), "State"), "RaftState")
	}
	hard := fieldsOf("HardState", rd.Hard) // without fields if it is empty
	hard.title = "HardState"
	reads := group{title: "ReadStates"}
	for _, s := range rd.ReadStates {
		reads.add(fmt.Sprintf("%q", s.RequestCtx), fmt.Sprintf("Index %d", s.Index), "ReadIndex")
	}
	messages := group{title: "Messages"}
	for _, m := range rd.Messages {
		messages.add(fmt.Sprintf("#%d", m.ID), m)
	}
	responses := group{title: "Responses"}
	if rd.Append != nil {
		for _, m := range rd.Append.Responses {
			responses.add(fmt.Sprintf("#%d", m.ID), m)
		}
		if r := rd.Append.Stable; r != nil {
			responses.add("MsgStorageAppendResp", fmt.Sprintf("Term:%d Log:%d/%d", r.Term, r.LogTerm, r.Index))
		}
	}
	sync := group{title: "MustSync"}
	sync.add("MustSync", fmt.Sprint(rd.MustSync), "MustSync")
	var d Description
	d.add(soft, hard, reads, entriesGroup("Entries", rd.Entries), snapshotGroup(rd.Snapshot),
		entriesGroup("CommittedEntries", rd.CommittedEntries), messages, responses, sync)
	return d.groups
}

// entriesGroup returns entries, each with its position and its content.
func entriesGroup(title string, entries []raftpb.Entry) group {
	g := group{title: say.New("%s: %s", title, view.Entries(len(entries)))}
	for i := range entries {
		e := &entries[i]
		g.add(position(e.Term, e.Index), view.SayData(e))
	}
	return g
}

// maxSnapshotBytes is the number of bytes that snapshotGroup shows of a snapshot's data.
const maxSnapshotBytes = 400

// snapshotGroup returns the fields of a snapshot. The group is empty for nil.
func snapshotGroup(s *view.Snapshot) group {
	if s == nil {
		return group{}
	}
	g := fieldsOf("configuration", record.ConfigurationOf(&s.Config))
	g.title = say.New("Snapshot %s", position(s.Term, s.Index))
	g.add("data", say.New("%d bytes: %s", len(s.Data), fmt.Sprintf("%q", s.Data[:min(len(s.Data), maxSnapshotBytes)])), "Snapshot")
	return g
}
