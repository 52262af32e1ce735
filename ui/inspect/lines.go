package inspect

import (
	"raftviz/ui/frame"
	"raftviz/ui/glossary"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

const (
	valueColumn = 18  // the column in which values begin
	minMeaning  = 110 // in a narrower text, the explanations are below all fields, not beside the values
)

// Lines returns the description in lines of at most columns columns. If several fields have the
// same explanation, only the first of them shows it.
func (d *Description) Lines(columns int) []frame.Line {
	w := writer{Language: d.Language, columns: columns}
	w.paragraph(paint.Text, d.paragraph())
	w.causes(d.causes)
	if t, ok := glossary.Of(d.Term); ok {
		w.paragraph(paint.Dim, t.Name+" — "+w.Say(explained(d.Term)))
	}
	var below []row
	seen := map[string]bool{}
	for _, g := range d.groups {
		w.title(w.Say(g.title))
		for _, r := range g.rows {
			meaning := w.Say(r.means)
			if r.means == nil || seen[meaning] {
				meaning = ""
			}
			seen[meaning] = true
			if columns < minMeaning && meaning != "" {
				below = append(below, row{name: r.name, value: meaning})
				meaning = ""
			}
			w.field(r.name, r.value, paint.Strong, meaning)
		}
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
	if len(below) > 0 {
		w.title(w.T("what the words mean"))
	}
	for _, r := range below {
		w.field(r.name, r.value, paint.Dim, "")
	}
	return w.lines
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

// field writes the name and the value of a field, and its meaning beside them if there is one.
func (w *writer) field(name, value any, style grid.Style, meaning string) {
	room, beside := w.columns-valueColumn, w.columns
	if w.columns >= minMeaning {
		beside = valueColumn + room*2/5
		room = beside - valueColumn - 2
	}
	values, meanings := grid.Wrap(w.Say(value), room), grid.Wrap(meaning, w.columns-beside)
	for i := range max(len(values), len(meanings)) {
		var line frame.Line
		if i == 0 {
			line = frame.Words(paint.Dim, grid.Clip(w.Say(name), valueColumn-1))
		}
		if i < len(values) {
			line = append(line, frame.Part{At: valueColumn, Style: style, Text: values[i]})
		}
		if i < len(meanings) {
			line = append(line, frame.Part{At: beside, Style: paint.Dim, Text: meanings[i]})
		}
		w.lines = append(w.lines, line)
	}
}
