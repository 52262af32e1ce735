package walkpane

import (
	"slices"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/explain/exact"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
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
		field.Value, field.Recorded = formatField(f, rows[i:], false), formatField(f, rows[i:], true)
		switch used := slices.IndexFunc(all, func(v linelog.Variable) bool { return v.Name == field.Name }); {
		case used >= 0:
			all[used].Value, all[used].Recorded = field.Value, field.Recorded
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

// maxListedBytes limits the data of an entry or a snapshot in the list of variables.
const maxListedBytes = 256

// formatField returns the value of the field that begins with the first row. Each item of a list has a line, and an entry has its gloss.
func formatField(f *frame.Frame, rows []exact.Row, withBytes bool) string {
	var text strings.Builder
	for i, row := range rows {
		if i > 0 && row.Depth == 0 {
			break
		}
		if i > 0 && row.Label != "" {
			text.WriteString("\n" + row.Label)
		}
		for _, field := range row.Fields {
			text.WriteString(" " + field.String())
			if withBytes && len(field.Bytes) > 0 && !strings.Contains(field.Value, `"`) {
				text.WriteString(" " + field.Quote(maxListedBytes))
			}
		}
		if row.Entry != nil && row.Gloss != nil {
			text.WriteString(" (" + f.Say(row.Gloss) + ")")
		}
		if row.Note != nil {
			text.WriteString(" " + f.Say(row.Note))
		}
	}
	return strings.TrimSpace(text.String())
}
