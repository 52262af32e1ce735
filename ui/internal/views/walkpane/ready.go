package walkpane

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/explain/exact"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/notate"
)

// withExactReady replaces the variable that has a Ready by the fields of that Ready, as raft has returned them. step is the one
// after which the node's loop has that Ready. The fields that a line uses stay in their places, and the empty ones go last. A
// Ready that the program has changed, or an older one, keeps its recorded value.
func withExactReady(f *frame.Frame, id view.NodeID, step int, all []linelog.Variable) []linelog.Variable {
	n := f.Step(step).View.Node(id)
	if n == nil || n.Ready == nil {
		return all
	}
	received := receivedReady(f, id, step)
	at := slices.IndexFunc(all, func(v linelog.Variable) bool { return v.IsReady && v.Value == received })
	if at < 0 {
		return all
	}
	rd := all[at]
	var set, empty []linelog.Variable
	rows := f.ExactReadies.Taken(step, n, n.Ready).Rows(exact.FoldRepeats, "")
	for i, row := range rows {
		if row.Depth > 0 {
			continue
		}
		field := linelog.Variable{Name: rd.Name + "." + row.Label, IsUsed: rd.IsUsed && !row.IsEmpty()}
		field.Value, field.Table = formatField(f, rows[i:])
		switch used := slices.IndexFunc(all, func(v linelog.Variable) bool { return v.Name == field.Name }); {
		case used >= 0:
			all[used].Value, all[used].Recorded, all[used].Table = field.Value, "", field.Table
		case row.IsEmpty():
			empty = append(empty, field)
		default:
			set = append(set, field)
		}
	}
	return append(slices.Replace(all, at, at+1, set...), empty...)
}

// receivedReady returns the recorded value of a node's Ready at the step in which its loop has received it, "" if that is unknown.
func receivedReady(f *frame.Frame, id view.NodeID, step int) string {
	if steps := frame.ReadySteps(f.Step, id, f.Oldest, step); steps != nil {
		for _, v := range f.Lines(id).Variables(steps[0].Step) { // the innermost variable comes first
			if v.IsReady {
				return v.Value
			}
		}
	}
	return ""
}

// A table has fieldsWidth columns before its glosses, so that it fits into a dialog on 80 columns. maxListedBytes limits the data of an
// entry or a snapshot.
const fieldsWidth, maxListedBytes = 45, 256

// formatField returns the field that begins with the first row. Its value names each item. Only a field with items has a table.
func formatField(f *frame.Frame, rows []exact.Row) (value, table string) {
	var lines []string
	for i, row := range rows {
		if i > 0 && row.Depth == 0 {
			break
		}
		lines = append(lines, f.Say(say.Func(func(p say.Printer) string { return strings.Join(row.Format(p, fieldsWidth, maxListedBytes), "\n") })))
		switch {
		case row.Depth > 1:
		case row.Entry != nil:
			value += fmt.Sprintf("  %s (%s)", notate.Position(row.Entry.Term, row.Entry.Index), f.Say(row.Gloss))
		case row.Message != nil:
			value += fmt.Sprintf("  %v→%v", row.Message.Type, row.Message.To)
		default:
			value += strings.TrimRight("  "+strings.Join(say.Each(row.Fields, exact.Field.String), " ")+" "+f.Say(row.Note), " ")
		}
	}
	if len(lines) > 1 {
		table = strings.TrimSpace(strings.TrimPrefix(strings.Join(lines, "\n"), rows[0].Label))
	}
	return strings.TrimSpace(value), table
}
