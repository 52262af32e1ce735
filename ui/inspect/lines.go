package inspect

import (
	"raftviz/ui/frame"
	"raftviz/ui/glossary"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// valueColumn is the column in which values begin.
const valueColumn = 18

// Lines returns the description in lines of at most columns columns: what is true of the item, its values, its causes, and
// last what the words mean.
func (d *Description) Lines(columns int) []frame.Line {
	w := writer{Language: d.Language, columns: columns}
	w.paragraph(paint.Text, d.paragraph())
	for _, g := range d.groups {
		w.title(w.Say(g.title))
		w.notes(g.notes)
		for _, r := range g.rows {
			w.field(r.name, r.value, paint.Strong)
		}
	}
	if len(d.causes) > 0 {
		w.title(w.T("cause"))
		w.notes(d.causes)
	}
	if d.line != "" {
		w.title(w.T("the line in the log"))
		for _, line := range grid.Wrap(d.line, columns) {
			w.lines = append(w.lines, frame.Words(paint.Text, line))
		}
	}
	if len(d.see) > 0 {
		w.title("")
		line, at := frame.Words(paint.Dim, w.T("see also")), valueColumn
		for _, c := range d.see {
			line = append(line, frame.Part{At: at, Style: paint.Command, Text: ":" + c})
			at += grid.Width(c) + 4
		}
		w.lines = append(w.lines, line)
	}
	meanings := d.meanings()
	if len(meanings) > 0 {
		w.title(w.T("what the words mean"))
	}
	for _, r := range meanings {
		w.field(r.name, r.means, paint.Dim)
	}
	return w.lines
}

// meanings returns the explanations of the item's kind and of its fields. If several have the same one, only the first
// of them is listed.
func (d *Description) meanings() (all []row) {
	seen := map[string]bool{"": true}
	add := func(r row) {
		if meaning := d.Say(r.means); !seen[meaning] {
			seen[meaning], all = true, append(all, r)
		}
	}
	if t, ok := glossary.Of(d.Term); ok {
		add(row{name: t.Name, means: explained(d.Term)})
	}
	for _, g := range d.groups {
		for _, r := range g.rows {
			add(r)
		}
	}
	return all
}

// writer writes the lines of a description.
type writer struct {
	lang.Language
	columns int
	lines   []frame.Line
}

// title writes a blank line, except at the beginning, and then the title. For "", it writes only
// the blank line.
func (w *writer) title(text string) {
	if len(w.lines) > 0 {
		w.lines = append(w.lines, nil)
	}
	if text != "" {
		w.lines = append(w.lines, frame.Words(paint.Title, text))
	}
}

// paragraph writes a text with a blank line before it. It writes nothing for "".
func (w *writer) paragraph(style grid.Style, text string) {
	if text == "" {
		return
	}
	w.title("")
	for _, line := range grid.Wrap(text, w.columns) {
		w.lines = append(w.lines, frame.Words(style, line))
	}
}

// field writes the name and the value of a field. A long name has a line of its own.
func (w *writer) field(name, value any, style grid.Style) {
	line := frame.Words(paint.Dim, grid.Clip(w.Say(name), w.columns))
	if grid.Width(w.Say(name)) >= valueColumn {
		w.lines, line = append(w.lines, line), nil
	}
	for _, text := range grid.Wrap(w.Say(value), w.columns-valueColumn) {
		w.lines, line = append(w.lines, append(line, frame.Part{At: valueColumn, Style: style, Text: text})), nil
	}
	if line != nil {
		w.lines = append(w.lines, line)
	}
}
