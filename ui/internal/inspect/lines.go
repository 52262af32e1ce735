package inspect

import (
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

const (
	// valueColumn is the column in which values begin.
	valueColumn = 18
	// linkIndent leaves room for the cursor before a line that leads to another page.
	linkIndent = 2
	// minSideWidth is the width from which on the meanings stand beside the values.
	minSideWidth = 160
	// columnGap separates texts that stand side by side.
	columnGap = 3
	// fieldWidth is the width of a name with a short value. A line has as many of these as fit.
	fieldWidth = 36
)

// Layout returns the description in lines of at most columns columns: what is true of the item, its values, its causes, and
// what the words mean. With much room, the meanings stand at the right.
//
// links has the places of the lines that lead to another description, from top to bottom. open takes an index of links.
func (d *Description) Layout(columns int) (lines []frame.Line, links []grid.Rect, open func(*frame.Frame, int) *Description) {
	w, meanings := writer{Language: d.Language, columns: columns}, d.meanings()
	hasSide := columns >= minSideWidth && len(meanings) > 0
	if hasSide {
		w.columns = (columns - columnGap) / 2
	}
	w.paragraph(paint.Text, d.paragraph())
	for _, g := range d.groups {
		w.group(g)
	}
	if len(d.causes) > 0 {
		w.title(w.T("cause"))
		w.notes(d.causes)
	}
	if d.line != "" {
		w.title(w.T("the line in the log"))
		w.wrap(0, paint.Text, d.line)
	}
	w.commands(d.see)
	if hasSide {
		side := writer{Language: d.Language, columns: columns - w.columns - columnGap}
		side.meanings(meanings)
		w.addBeside(side.lines, w.columns+columnGap)
	} else {
		w.meanings(meanings)
	}
	return w.lines, w.links, w.openLink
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
			add(row{name: r.name, means: r.means})
		}
	}
	return all
}

// writer writes the lines of a description.
type writer struct {
	lang.Language
	columns int
	lines   []frame.Line
	// links and targets have an item for each line that leads to another description.
	links   []grid.Rect
	targets []func(*frame.Frame) *Description
}

func (w *writer) openLink(f *frame.Frame, link int) *Description {
	return w.targets[link](f).adaptTo(f)
}

// group writes the title and the rows of a group. Short fields share their lines.
func (w *writer) group(g group) {
	w.title(w.Say(g.title))
	w.notes(g.notes)
	isLong := func(r row) bool {
		return r.write != nil || r.open != nil || w.Say(r.name) == "" ||
			grid.Width(w.Say(r.name)) >= valueColumn || grid.Width(w.Say(r.value)) > fieldWidth-valueColumn-1
	}
	if perLine := w.columns / fieldWidth; perLine > 1 && len(g.rows) > maxSingleColumn && !slices.ContainsFunc(g.rows, isLong) {
		w.fieldsInColumns(g.rows, perLine)
		return
	}
	for _, r := range g.rows {
		if r.write != nil {
			w.item(r)
		} else {
			w.field(r.name, r.value, paint.Strong)
		}
	}
}

// maxSingleColumn is the most fields of a group that stand below each other at any width.
const maxSingleColumn = 4

// fieldsInColumns writes short fields in some columns, each from top to bottom.
func (w *writer) fieldsInColumns(rows []row, columns int) {
	lines := make([]frame.Line, (len(rows)+columns-1)/columns)
	for i, r := range rows {
		x, line := i/len(lines)*fieldWidth, &lines[i%len(lines)]
		*line = append(*line, frame.Part{At: x, Style: paint.Dim, Text: w.Say(r.name)}, frame.Part{At: x + valueColumn, Style: paint.Strong, Text: w.Say(r.value)})
	}
	w.lines = append(w.lines, lines...)
}

// item writes a row of the notation in one line.
func (w *writer) item(r row) {
	line, x := frame.Line{{At: linkIndent, Style: paint.Dim, Text: w.Say(r.name)}}, valueColumn+1
	if r.name == nil {
		x = linkIndent
	}
	for _, piece := range notate.Paint(r.write(notate.In(w.Language), w.columns-x)) {
		line, x = append(line, frame.Part{At: x, Style: piece.Style, Text: piece.Text}), x+grid.Width(piece.Text)
	}
	w.link(line, r.open)
}

// link writes a line that leads to another page, unless open is nil.
func (w *writer) link(line frame.Line, open func(*frame.Frame) *Description) {
	if open != nil {
		w.links, w.targets = append(w.links, grid.Rect{Y: len(w.lines), W: w.columns, H: 1}), append(w.targets, open)
	}
	w.lines = append(w.lines, line)
}

// commands writes the commands that show more.
func (w *writer) commands(all []string) {
	if len(all) == 0 {
		return
	}
	w.title("")
	line, at := frame.Words(paint.Dim, w.T("see also")), valueColumn
	for _, c := range all {
		line = append(line, frame.Part{At: at, Style: paint.Command, Text: ":" + c})
		at += grid.Width(c) + 4
	}
	w.lines = append(w.lines, line)
}

func (w *writer) meanings(all []row) {
	if len(all) > 0 {
		w.title(w.T("what the words mean"))
	}
	for _, r := range all {
		w.field(r.name, r.means, paint.Dim)
	}
}

// addBeside adds lines that begin in column x to those that are written.
func (w *writer) addBeside(lines []frame.Line, x int) {
	for y, line := range lines {
		if y == len(w.lines) {
			w.lines = append(w.lines, nil)
		}
		for _, part := range line {
			part.At += x
			w.lines[y] = append(w.lines[y], part)
		}
	}
}

// wrap writes a text in as many lines as it needs, from column x on.
func (w *writer) wrap(x int, style grid.Style, text string) {
	for _, line := range grid.Wrap(text, w.columns-x) {
		w.lines = append(w.lines, frame.Line{{At: x, Style: style, Text: line}})
	}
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
	w.wrap(0, style, text)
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
