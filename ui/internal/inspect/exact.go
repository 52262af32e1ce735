package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/explain/exact"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/messages"
	"raftviz/ui/internal/views/ready"
)

// This file explains the rows of the exact Ready.

// shownReady is a Ready with its exact form.
type shownReady struct {
	*frame.Frame
	exact *exact.Ready
	node  view.NodeID
	// rd is nil for a Ready that waits. step is a step in which the Ready exists.
	rd   *view.Ready
	step int
}

// describeReadyField explains the row of a path. Without a path, it describes the whole Ready.
func describeReadyField(f *frame.Frame, item frame.Item) *Description {
	r := shownReady{Frame: f, node: item.Node, rd: readyOf(f, item.Node), step: f.At}
	switch {
	case r.rd != nil && r.rd.IsStart() && !ready.ShowsWaiting(f):
		return &Description{Title: say.New("start of %v", item.Node), sentences: []any{say.Word("a start has stages, but no fields")}}
	case item.Node == f.ReadyNode():
		r.exact = ready.Exact(f)
		if ready.ShowsWaiting(f) {
			r.rd = nil
		} else if len(f.Ready) > 0 {
			r.step = f.Ready[0].Step
		}
	case r.rd != nil:
		r.exact = f.ExactReadies.Taken(f.At, f.View().Node(item.Node), r.rd)
	}
	if r.exact == nil {
		return nil
	}
	rows := r.exact.Rows(exact.FoldNothing, item.Name)
	if i := rows.Find(item.Name); i >= 0 {
		return r.describeRow(&rows[i])
	}
	return r.describeWhole()
}

// describeTaken describes the Ready that a step takes.
func describeTaken(f *frame.Frame, item frame.Item, rd *view.Ready) *Description {
	exact := f.ExactReadies.Taken(item.Step, f.Step(item.Step).View.Node(item.Node), rd)
	return shownReady{Frame: f, exact: exact, node: item.Node, rd: rd, step: item.Step}.describeWhole()
}

func (r shownReady) name() say.Sayer {
	if r.rd == nil {
		return say.New("the Ready that waits on %v", r.node)
	}
	return say.New("Ready #%d of %v", r.rd.Number, r.node)
}

// describeWhole has the eight fields, and all calls that have filled them.
func (r shownReady) describeWhole() *Description {
	d := &Description{Title: r.name(), Term: "Ready", causes: r.Causes.At(max(r.step, r.Oldest)).Ready(r.node, r.rd, "")}
	var g group
	for _, row := range r.exact.Rows(exact.FoldNothing, "") {
		if row.Depth == 0 {
			values := strings.Join(say.Each(row.Fields, exact.Field.String), " ")
			g.add(row.Label, say.Join([]any{values, row.Gloss}, " · "), termOf(row.Part))
		}
	}
	d.add(g)
	if r.rd == nil {
		return d
	}
	d.see = []string{fmt.Sprintf("goto %d", r.step)}
	if i, ok := r.Summary.Readies.Find(r.step, 0); ok {
		if row := r.Summary.Readies.Rows()[i]; row.CutAt > 0 && row.CutAt <= max(r.At, r.SeenUpTo) {
			d.sentences = []any{say.New("%s.", row.SayCut(r.Step))}
		}
	}
	return d
}

// describeRow says what the fields of a row mean here, what the paper calls them, and which calls have set them.
func (r shownReady) describeRow(row *exact.Row) *Description {
	d := &Description{Title: say.New("%s of %v", row.Path, r.name()), Term: termOf(row.Part)}
	if row.Gloss != nil {
		d.sentences = []any{say.New("Here: %s.", row.Gloss)}
	}
	d.add(exactFields(row))
	causes := r.Causes.At(max(r.step, r.Oldest))
	switch isInList := row.Part == view.PartEntries || row.Part == view.PartCommittedEntries; {
	case row.Message != nil:
		r.addMessage(d, row)
	case row.Entry != nil && isInList:
		d.Term, d.causes = "entry", causes.EntryOfReady(r.node, r.rd, string(row.Part), row.Entry.Index)
	default:
		if isInList && row.Depth == 0 {
			r.addPlaces(d, row.Part)
		}
		if row.Path == string(view.PartMessages) && r.rd != nil {
			d.add(numberMessages(r.rd))
		}
		d.causes = causes.Ready(r.node, r.rd, string(row.Part))
	}
	return d
}

// maxQuotedBytes is the number of bytes that a description spells out.
const maxQuotedBytes = 4096

func exactFields(row *exact.Row) (g group) {
	for _, f := range row.Fields {
		name, value := cmp.Or(f.Name, row.Label), any(f.Value)
		if f.Paper != "" {
			value = say.New("%s; the Raft paper calls it %s", f.Value, f.Paper)
		}
		g.add(name, value, f.Term, termOf(row.Part))
		if len(f.Bytes) > 0 {
			g.add("", f.Quote(maxQuotedBytes))
			g.add("hex", hexOf(f.Bytes))
		}
	}
	return g
}

// addMessage adds what a message is for, its cause, and what has become of it.
func (r shownReady) addMessage(d *Description, row *exact.Row) {
	m, v := row.Message, r.View()
	d.Term = m.Type.String()
	if !m.Partial && (v.RunsRaft() || m.Rejection != nil) {
		d.sentences = append(d.sentences, messages.Explain(m))
	}
	d.causes = r.Causes.At(max(r.step, r.Oldest)).Ready(r.node, r.rd, string(row.Part))
	if r.rd != nil { // a message gets its number when the node takes the Ready
		if causes := r.Causes.At(max(r.step, r.At)).Message(m.ID); causes != nil {
			d.causes = causes
		}
		d.addDelivery(r.Frame, say.New("message #%d", m.ID), deliveryOf(r.Frame, m.ID, r.step))
	}
	d.add(logLineOf(v, m))
}

// addPlaces adds what new entries replace, and where the node's entries are.
func (r shownReady) addPlaces(d *Description, part view.ReadyPart) {
	if part == view.PartEntries && r.rd != nil && r.step > r.Oldest {
		d.add(group{rows: listEntries(r.rd.Entries, r.Step(r.step-1).View.Node(r.node), r.View().HasFill())})
	}
	d.add(placesGroup(r.View().Node(r.node)))
}

// numberMessages lists the messages of a Ready with the numbers that commands and other views use.
func numberMessages(rd *view.Ready) (g group) {
	for _, m := range slices.Concat(rd.Messages, rd.PeerResponses()) {
		g.add(say.New("message #%d", m.ID), m, "message")
	}
	return g
}
