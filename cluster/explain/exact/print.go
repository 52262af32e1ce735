package exact

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file breaks rows into lines, and prints them for the command "show exact".

// Line is a line of a row. Its Fields begin in the column X.
type Line struct {
	X      int
	Fields []Field
}

const (
	indentColumns = 2
	// valueColumn is the column in which the values of the Ready's own fields begin.
	valueColumn = len(view.PartCommittedEntries) + 1
)

// LabelColumn returns the column of the row's Label.
func (r *Row) LabelColumn() int {
	if r.Depth > 1 { // below the fields that follow "[0]"
		return (r.Depth + 1) * indentColumns
	}
	return r.Depth * indentColumns
}

// Lines breaks the fields into lines of a width. The first line also has the Label. A field that is too long is not cut.
func (r *Row) Lines(width int) []Line {
	x := r.LabelColumn()
	switch {
	case r.Label != "" && r.Depth == 0:
		x = valueColumn
	case r.Label != "":
		x += len([]rune(r.Label)) + 1
	}
	lines, end := []Line{{X: x}}, x-1
	for i, f := range r.Fields {
		if end += 1 + len(f.String()); i > 0 && end > width {
			x = min(x, r.LabelColumn()+2*indentColumns)
			lines, end = append(lines, Line{X: x}), x+len(f.String())
		}
		last := &lines[len(lines)-1]
		last.Fields = append(last.Fields, f)
	}
	return lines
}

// String returns "Term:2".
func (f Field) String() string {
	if f.Name == "" {
		return f.Value
	}
	return f.Name + ":" + f.Value
}

func (r *Ready) sayName() say.Sayer {
	if r.number == 0 {
		return say.New("the Ready that waits on %v", r.node.ID)
	}
	return say.New("Ready #%d of %v", r.number, r.node.ID)
}

// Sizes of the printed form.
const (
	printedWidth = 50
	printedItems = 1000
	printedBytes = 4096
	printedGloss = 60
)

// Print returns the rows of the Ready that a node processes after a step, or else of the one that waits, or else of its last one.
func Print(s Source, step int, n *view.Node) say.Sayer {
	r := s.current(step, n)
	if r == nil {
		return say.Line("%v has no Ready to show", n.ID)
	}
	title, next := r.sayName(), view.NoStage
	switch {
	case n.Ready != nil && n.Ready.Number == r.number && !n.IsRecorded():
		title, next = say.New("%s; next: %v", title, n.NextStage()), n.Stage
	case r.number != 0 && n.Down():
		title = say.New("%s; %v is down", title, n.ID)
	case r.number != 0:
		title = say.New("%s, the last one", title)
	}
	rows := (&builder{Ready: r, page: printedItems}).build()
	return say.Func(func(p say.Printer) string {
		var b strings.Builder
		b.WriteString(p.Say(title) + "\n")
		for i := range rows {
			mark := " "
			if slices.Contains(rows[i].Stages, next) {
				mark = "▶"
			}
			b.WriteString(mark + " " + strings.Join(rows[i].Format(p, printedWidth, printedBytes), "\n  ") + "\n")
		}
		return b.String()
	})
}

// Format returns the lines of a row, and then the bytes that they leave out. The fields get a width, and the gloss follows them.
func (r *Row) Format(p say.Printer, width, maxBytes int) (lines []string) {
	label, gloss := strings.Repeat(" ", r.LabelColumn())+r.Label, say.OneLine(p.Say(say.Cut(p.Say(r.Gloss), printedGloss)))
	for _, line := range r.Lines(width) {
		text := fmt.Sprintf("%-*s%s", line.X, label, strings.Join(say.Each(line.Fields, Field.String), " "))
		if r.Note != nil {
			text = strings.TrimRight(text, " ") + " " + p.Say(r.Note)
		}
		lines = append(lines, strings.TrimRight(fmt.Sprintf("%-*s  %s", width, text, gloss), " "))
		label, gloss = "", ""
	}
	for _, f := range r.Fields {
		if f.Bytes != nil && f.Value == formatSize(f.Bytes) {
			lines = append(lines, fmt.Sprintf("%*s%s=%s", r.LabelColumn()+2*indentColumns, "", f.Name, f.Quote(maxBytes)))
		}
	}
	return lines
}

// Quote returns the Bytes as a Go string in ASCII. If they are more than a limit, "…" follows the first ones.
func (f Field) Quote(maxBytes int) string {
	if len(f.Bytes) > maxBytes {
		return fmt.Sprintf("%+q…", f.Bytes[:maxBytes])
	}
	return fmt.Sprintf("%+q", f.Bytes)
}
