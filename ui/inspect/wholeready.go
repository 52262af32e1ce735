package inspect

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// This file lists a Ready. Each entry and each message has one row, which leads to its fields.

// describeRow describes the whole Ready of a row in the table of Readies.
func describeRow(f *frame.Frame, item frame.Item, rd *view.Ready) *Description {
	d := &Description{Title: say.New("Ready #%d of %v", rd.Number, item.Node), Term: "Ready", see: []string{fmt.Sprintf("goto %d", item.Step)}, isOverview: true}
	if i, ok := f.Summary.Readies.Find(item.Step, int(item.Number)); ok {
		if row := f.Summary.Readies.Rows()[i]; row.CutAt > 0 && row.CutAt <= max(f.At, f.SeenUpTo) {
			d.sentences = []any{say.New("%s.", row.SayCut(f.Step))}
		}
	}
	l := listing{Ready: rd, step: item.Step, folds: f.View().HasFill()}
	if item.Step > f.Oldest {
		l.saver = f.Step(item.Step - 1).View.Node(item.Node)
	}
	d.add(l.listParts(readyParts...))
	return d
}

// readyOfRow returns the Ready of a row in the table of Readies, nil for any other event.
func readyOfRow(f *frame.Frame, item frame.Item) *view.Ready {
	if e := &f.Step(item.Step).Events[item.Number]; item.Node != 0 && e.Kind == view.Took {
		return e.Subject.(*view.Ready)
	}
	return nil
}

// readyParts has the parts of a Ready in the order of its box.
var readyParts = []view.ReadyPart{
	view.PartSoftState, view.PartHardState, view.PartEntries, view.PartMessages, view.PartResponses,
	view.PartCommittedEntries, view.PartSnapshot, view.PartReadStates, view.PartMustSync,
}

// listing makes the rows of a Ready.
type listing struct {
	*view.Ready
	// step is a step in which the Ready exists. saver is its node before it took the Ready, nil if that is unknown.
	step  int
	saver *view.Node
	// folds is as in view.Folded.
	folds bool
}

// listParts returns the rows of some parts. The first row of each part has its name. An empty part has no row.
func (l listing) listParts(parts ...view.ReadyPart) (g group) {
	for _, part := range parts {
		rows := l.listPart(part)
		for i := range rows {
			rows[i].name = ""
		}
		if len(rows) > 0 {
			rows[0].name, rows[0].means = part, explained(termOf(part))
		}
		g.rows = append(g.rows, rows...)
	}
	return g
}

func (l listing) listPart(part view.ReadyPart) []row {
	switch part {
	case view.PartEntries:
		return listEntries(l.Entries, l.saver, l.folds)
	case view.PartCommittedEntries:
		return listEntries(l.CommittedEntries, nil, l.folds)
	case view.PartMessages:
		return l.listMessages(l.Messages)
	case view.PartResponses:
		return l.listResponses()
	case view.PartMustSync:
		return []row{plainRow(fmt.Sprint(l.MustSync))}
	}
	fields := partFields(l.Ready, part)
	if len(fields.rows) == 0 {
		return nil
	}
	r := plainRow(say.Join(say.Each(fields.rows, func(r row) any { return say.New("%v %s", r.name, r.value) }), ", "))
	if part == view.PartSnapshot {
		r.write = func(w cluster.Notation, width int) cluster.NotationText { return w.Snapshot(l.Snapshot, width) }
	}
	r.open = func(*frame.Frame) *Description {
		return &Description{Title: part, Term: termOf(part), groups: []group{fields}}
	}
	return []row{r}
}

// plainRow returns a row of one line that has no entry and no message.
func plainRow(value any) row {
	return row{write: func(w cluster.Notation, width int) cluster.NotationText {
		return cluster.NotationText{{Text: w.Clip(w.Say(value), width)}}
	}}
}

// listEntries returns a row for each entry, or run of no-op entries. saver is as in cluster.Notation.Entries.
func listEntries(entries []raftpb.Entry, saver *view.Node, folds bool) (rows []row) {
	for run := range view.Folded(entries, folds) {
		replacedOn, first := saver, &run[0]
		rows = append(rows, row{
			write: func(w cluster.Notation, width int) cluster.NotationText { return w.Entries(run, replacedOn, width) },
			open: func(*frame.Frame) *Description {
				return &Description{Title: sayEntry(first), Term: "entry", groups: []group{entryFields(first)}}
			},
		})
		saver = nil // the first row has said what they replace
	}
	return rows
}

// listMessages returns a row for each message: "#25 MsgApp → n1  2/6 y=2 after 2/5, commit 5, term 2".
func (l listing) listMessages(messages []*view.Message) []row {
	widest := 0
	formatHead := func(w cluster.Notation, m *view.Message) string {
		return fmt.Sprintf("#%d %v → %s", m.ID, m.Type, w.Say(m.To))
	}
	return say.Each(messages, func(m *view.Message) row {
		write := func(w cluster.Notation, width int) cluster.NotationText {
			if widest == 0 { // the names of the nodes are known only now
				widest = slices.Max(say.Each(messages, func(m *view.Message) int { return grid.Width(formatHead(w, m)) }))
			}
			head := formatHead(w, m)
			head += strings.Repeat(" ", max(widest-grid.Width(head), 0)+1)
			details := w.DetailsWithTerm(m, width-grid.Width(head))
			if grid.Width(head+details.String()) > width {
				return cluster.NotationText{{Text: w.Clip(formatHead(w, m)+" …", width)}}
			}
			return append(cluster.NotationText{{Text: head}}, details...)
		}
		return row{write: write, open: func(f *frame.Frame) *Description { return l.openMessage(f, m) }}
	})
}

// openMessage describes a message of the Ready, with its delivery if the steps have that.
func (l listing) openMessage(f *frame.Frame, m *view.Message) *Description {
	item := frame.Item{Kind: frame.Message, Number: uint64(m.ID), Step: l.step}
	if found := MessageOf(f, item); found == nil || found.Type != m.Type || found.To != m.To {
		return aboutMessage(f.View(), m)
	}
	d := describeMessage(f, item)
	d.causes = causesOf(f, item)
	return d
}

// listResponses returns the responses inside the MsgStorageAppend.
func (l listing) listResponses() []row {
	if l.Append == nil {
		return nil
	}
	rows := l.listMessages(l.Append.Responses)
	if r := l.Append.Stable; r != nil {
		at := cluster.Notation{}.Position(r.LogTerm, r.Index)
		rows = append(rows, plainRow(say.Join([]any{"MsgStorageAppendResp " + at, say.New("term %d", r.Term)}, ", ")))
	}
	return rows
}
