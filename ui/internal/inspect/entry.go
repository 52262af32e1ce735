package inspect

import (
	"bytes"
	"fmt"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/notate"
)

func describeEntry(f *frame.Frame, item frame.Item) *Description {
	n := f.View().Node(item.Node)
	if n == nil {
		return nil
	}
	d := &Description{Title: nameOf(item), Term: "entry", see: []string{fmt.Sprintf("why %d %d", n.ID, item.Number)}}
	e := n.Log.Entry(item.Number)
	switch {
	case n.Unknown.Has(view.FactLog):
		d.sentences = []any{say.Word("its entries are unknown")}
		return d
	case e == nil && item.Number < n.Log.First():
		d.Term = "Compacted"
		d.sentences = []any{say.New("%v has compacted its log up to %s. The snapshot replaces this entry.",
			n.ID, notate.Position(n.Log.CompactedTerm, n.Log.Compacted))}
		return d
	case e == nil:
		d.sentences = []any{say.New("%v has no entry at this index. Its log ends at index %d.", n.ID, n.Log.Last())}
		return d
	}
	d.Title = say.New("%s of %v", sayEntry(e), n.ID)
	if run := f.View().FoldLogs([]*view.Node{n}).Around(e.Index); run.Len() > 1 {
		d.sentences = []any{say.New("It is one of %s.", run.SayEmpty(e.Term))}
	}
	nodes := group{title: say.Word("on the nodes")}
	for _, n := range f.Nodes() {
		nodes.add(n.ID, statusOf(f.View(), n, e))
	}
	d.add(entryFields(e), nodes)
	return d
}

// listEntries returns a row for each entry, or run of no-op entries. saver is as in notation.Writer.Entries.
func listEntries(entries []raftpb.Entry, saver *view.Node, folds bool) (rows []row) {
	for run := range view.Folded(entries, folds) {
		replacedOn, first := saver, &run[0]
		rows = append(rows, row{
			write: func(w notation.Writer, width int) notation.Text { return w.Entries(run, replacedOn, width) },
			open: func(*frame.Frame) *Description {
				return &Description{Title: sayEntry(first), Term: "entry", groups: []group{entryFields(first)}}
			},
		})
		saver = nil // the first row has said what they replace
	}
	return rows
}

// sayEntry returns "2/5 x=1".
func sayEntry(e *raftpb.Entry) say.Sayer {
	return say.Join([]any{notate.Position(e.Term, e.Index), notation.Writer{}.SayContent(e)}, " ")
}

// entryFields returns the fields of an entry. The entry's data is in two fields: as a text, and in
// hexadecimal.
func entryFields(e *raftpb.Entry) group {
	g := fieldsOf("entry", record.EntryOf(&raftpb.Entry{Term: e.Term, Index: e.Index, Type: e.Type}))
	g.set("data", notation.Writer{}.SayContent(e))
	if len(e.Data) > 0 {
		g.add("hex", hexOf(e.Data))
		g.endsWithData = true
	}
	return g
}

// hexBytes is the largest number of bytes that hexOf returns.
const hexBytes = 256

// hexOf returns the beginning of data in hexadecimal.
func hexOf(data []byte) string {
	if len(data) > hexBytes {
		return fmt.Sprintf("% x …", data[:hexBytes])
	}
	return fmt.Sprintf("% x", data)
}

// statusOf says whether a node has the entry e, and whether the entry is committed, applied and saved
// there.
func statusOf(v *view.View, n *view.Node, e *raftpb.Entry) any {
	have := n.Log.Entry(e.Index)
	byTerm, byIndex := v.SupersededBy(e.Term, e.Index)
	switch {
	case n.Unknown.Has(view.FactLog):
		return say.Word("its entries are unknown")
	case e.Index < n.Log.First() && byIndex > 0:
		return say.New("no: its snapshot has %v instead", raftlog.At(byTerm, byIndex))
	case e.Index < n.Log.First() && !v.RunsRaft(): // the snapshot can have another entry
		return say.New("its log is compacted up to index %d", n.Log.Compacted)
	case e.Index < n.Log.First():
		return say.Word("compacted: the snapshot replaces it")
	case have == nil:
		return say.New("no: its log ends at index %d", n.Log.Last())
	case have.Term != e.Term || !bytes.Equal(have.Data, e.Data):
		return say.New("no: it has %s at this index", sayEntry(have))
	}
	return stateOfEntry(v, n, e)
}

// stateOfEntry is statusOf for a node that has the entry.
func stateOfEntry(v *view.View, n *view.Node, e *raftpb.Entry) any {
	text := say.Word("not committed, as far as the node knows")
	switch {
	case n.Commit >= e.Index && n.Unknown.Has(view.FactApplied):
		text = say.Word("is committed")
	case n.Applied >= e.Index && n.Commit < e.Index:
		text = say.Word("applied, but not committed, as far as the node knows")
	case n.Applied >= e.Index:
		text = say.Word("committed and applied")
	case n.Commit >= e.Index:
		text = say.Word("committed, not applied yet")
	}
	if n.Disk != nil && v.KnowsSaved(n) && n.Saved() < e.Index {
		return say.New("%s; not on its disk yet", text)
	}
	return text
}
