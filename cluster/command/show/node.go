package show

import (
	"cmp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Node returns the fields of a node, without its log and its store.
func Node(n *view.Node) say.Sayer {
	whole := record.WithoutLog(n)
	var l say.Lines
	l.Linef("%v: %s", n.ID, role(n))
	known, unknownNames := splitKnown(n, record.Fields(whole))
	l.Append(fields(n, known, "disk.commit"))
	if len(n.Progress) > 0 {
		l.Linef("progress")
		l.Append(progress(whole.Progress))
	}
	if len(unknownNames) > 0 {
		l.Linef("unknown: %s", strings.Join(unknownNames, ", "))
	}
	return &l
}

// fields returns a table with the names and values of a record's fields. It omits empty fields.
// savedCommit is the name of the field with the commit index in the WAL of node n.
func fields(n *view.Node, all []record.Field, savedCommit string) say.Sayer {
	return say.Func(func(p say.Printer) string {
		var t say.Table
		for _, f := range markUnsynced(p, n, all, savedCommit) {
			if f.Value != "" {
				t.Row("  "+f.Name, f.Value)
			}
		}
		return t.In(p)
	})
}

// progress returns a table with a row for each member, and a column for each field that is
// set for one of them.
func progress(members []record.Progress) say.Sayer {
	head, rows := []any{" "}, make([][]any, len(members))
	for i, field := range record.Fields(members[0]) {
		value := func(p record.Progress) string { return record.Fields(p)[i].Value }
		if !slices.ContainsFunc(members, func(p record.Progress) bool { return value(p) != "" }) {
			continue
		}
		head = append(head, field.Name)
		for m, p := range members {
			rows[m] = append(rows[m], cmp.Or(value(p), "-"))
		}
	}
	var t say.Table
	t.Row(head...)
	for _, row := range rows {
		t.Row(append([]any{" "}, row...)...)
	}
	return &t
}

// Ready returns the fields and the stages of the Ready that the node processes.
// With AsyncStorageWrites, the queues of the threads follow.
func Ready(n *view.Node) say.Sayer {
	current := say.Func(func(p say.Printer) string { return currentReady(n, p.Folds).In(p) })
	if n.Threads == nil {
		return current
	}
	var l say.Lines
	l.Append(current)
	l.Append(lanes(n))
	return &l
}

func currentReady(n *view.Node, folds bool) say.Sayer {
	r := n.Ready
	switch {
	case !record.Knows(n, "ready"):
		return say.Line("the Ready of %v is unknown", n.ID)
	case r == nil && n.ReadyWaiting:
		return say.Line("a Ready of %v waits to be taken", n.ID)
	case r == nil:
		return say.Line("%v has no Ready", n.ID)
	}
	if r.IsStart() {
		return say.Line("%v is starting; stages: %s", n.ID, plan(n))
	}
	var t say.Table
	if r.Soft != nil {
		t.Row("SoftState", say.New("lead %s, %s", orNone(view.NodeID(r.Soft.Lead)), r.Soft.RaftState))
	}
	if !raft.IsEmptyHardState(r.Hard) {
		t.Row("HardState", hardState(r.Hard.Term, view.NodeID(r.Hard.Vote), r.Hard.Commit))
	}
	if s := r.Snapshot; s != nil {
		t.Row("Snapshot", say.New("%d/%d %s, %d bytes", s.Term, s.Index, s.Config.String(), len(s.Data)))
	}
	if reads := len(r.ReadStates) + int(r.RecordedReads); reads > 0 {
		t.Row("ReadStates", reads)
	}
	for row := range view.Folded(r.Entries, folds) {
		t.Row("Entries", view.SayRow(row))
	}
	for row := range view.Folded(r.CommittedEntries, folds) {
		t.Row("CommittedEntries", view.SayRow(row))
	}
	for _, m := range r.Messages {
		t.Row("Messages", say.New("#%d %s", m.ID, m))
	}
	if r.Append != nil {
		for _, m := range r.Append.Responses {
			t.Row("Responses", say.New("#%d %s", m.ID, m))
		}
	}
	t.Row("MustSync", r.MustSync)
	var l say.Lines
	l.Linef("Ready #%d of %v", r.Number, n.ID)
	l.Append(&t)
	if n.Kind == view.SteppedProgram {
		l.Linef("next line: %s", n.NextStage())
	} else {
		l.Linef("stages: %s", plan(n))
	}
	return &l
}

// plan lists the stages of the node's Ready. A ▶ marks the next stage.
func plan(n *view.Node) any {
	if n.Ready.Foreign {
		return n.NextStage()
	}
	words := make([]string, len(n.Ready.Plan))
	for i, s := range n.Ready.Plan {
		words[i] = s.String()
		if s == n.Stage {
			words[i] = "▶ " + words[i]
		}
	}
	return strings.Join(words, ", ")
}

// Disk returns the fields of view.Disk, the state in the node's WAL and snapshot files.
func Disk(n *view.Node) say.Sayer {
	if !record.Knows(n, "disk") {
		return say.Line("the files of %v are unknown", n.ID)
	}
	if n.Disk == nil {
		return say.Line("%v has no files", n.ID)
	}
	return fields(n, record.Fields(record.WithoutLog(n).Disk), "commit")
}

func hardState(term uint64, vote view.NodeID, commit uint64) *say.Text {
	return say.New("term %d, vote %s, commit %d", term, orNone(vote), commit)
}
