// Package reportview shows what went wrong in a real cluster, and why. It lists the incidents. Below the selected one are
// its cause, the evidence, and what to do.
package reportview

import (
	"fmt"
	"strings"

	"raftviz/cluster/walltime"
	"raftviz/internal/open/diagnose"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Draw shows the state at the end of the logs, and lists the incidents, the most important one first. Below them is what
// limits the report.
func (r files) Draw(f *frame.Frame, c grid.Canvas) {
	l := list{f: f, r: r, width: c.W() - margin - 1, chosen: -1, selected: f.Report.Selected(f.Cursors[frame.ReportPane])}
	for _, line := range r.State() {
		l.text(0, paint.Text, f.Say(line))
	}
	if len(l.rows) > 0 {
		l.blank()
	}
	for i := range r.Incidents {
		l.incident(i)
	}
	if len(r.Incidents) == 0 {
		l.text(0, paint.Text, f.Say(r.NoIncident()))
		l.blank()
	}
	below := len(l.rows)
	l.copies()
	l.notes()
	l.makeSelectable(below)

	body := paint.Heading(c, []paint.Piece{paint.In(paint.Title, f.T("report"))}, l.period()...)
	rows := body
	if len(l.rows) > body.H() {
		rows = body.Sub(grid.Rect{W: body.W(), H: body.H() - 1})
	}
	l.reveal(rows.H())
	top := f.List(rows, frame.List{
		Pane: frame.ReportPane, Len: len(l.rows), Chosen: l.chosen,
		Item: func(i int) frame.Item { return l.rows[i].item },
		Draw: func(c grid.Canvas, i int) { paint.Write(c, margin+l.rows[i].x, 0, c.W()-1, l.rows[i].pieces...) },
	})
	if more := len(l.rows) - top - rows.H(); more > 0 {
		paint.Write(body, margin, body.H()-1, body.W(), f.MoreRows(more)...)
	}
}

// margin is the number of columns on the left, where the mark of the selected row is.
const margin = 3

// row is a row of the list. item is the zero Item if the row cannot be selected.
type row struct {
	item   frame.Item
	x      int
	pieces []paint.Piece
}

// list collects the rows.
type list struct {
	r     files
	f     *frame.Frame
	width int
	rows  []row
	// selected is the selected item, and chosen its row, -1 for none. end is the row after the selected incident.
	selected    frame.Item
	chosen, end int
}

func (l *list) add(r row) {
	if r.item.Kind != frame.Nothing && r.item == l.selected {
		l.chosen = len(l.rows)
	}
	l.rows = append(l.rows, r)
}

func (l *list) blank() { l.add(row{}) }

// text adds a text from column x on, with as many rows as it needs.
func (l *list) text(x int, style grid.Style, text string) {
	for _, line := range grid.Wrap(text, l.width-x) {
		l.add(row{x: x, pieces: paint.CellOf(style, line)})
	}
}

// incident adds the headline of an incident, and all other texts of the selected one.
func (l *list) incident(i int) {
	in, open := &l.r.Incidents[i], l.selected.Number == uint64(i)
	style := paint.Text
	if open {
		style = paint.Strong
	}
	for k, line := range grid.Wrap(l.f.Say(in.Headline), l.width) {
		r := row{pieces: paint.CellOf(style, line)}
		if k == 0 {
			r.item = l.f.Report.Incident(i)
		}
		l.add(r)
	}
	if open {
		l.details(i, in)
		l.end = len(l.rows)
	}
	l.blank()
}

// details adds the sections of an incident. number is the index of the incident in the report.
func (l *list) details(number int, in *diagnose.Incident) {
	sections := in.Sections()
	x := 0
	for _, s := range sections {
		x = max(x, grid.Width(l.f.Say(s.Label))+2)
	}
	l.blank()
	source := 0
	for _, s := range sections {
		first := len(l.rows)
		for _, item := range s.Items {
			l.text(x, paint.Text, l.f.Say(item.Text))
			for _, place := range item.Lines {
				l.add(row{item: frame.Item{Kind: frame.Source, Number: uint64(number), Name: fmt.Sprint(source)}, x: x, pieces: paint.CellOf(paint.Accent, grid.Fit(l.width-x, place.String(), frame.Short(&place)))})
				source++
			}
		}
		label := l.f.Say(s.Label)
		r := &l.rows[first]
		r.pieces = append([]paint.Piece{paint.Label(label + strings.Repeat(" ", x-grid.Width(label)))}, r.pieces...)
		r.x = 0
	}
}

// makeSelectable lets the user select the rows from row `first` on, so that the arrow keys scroll to them.
func (l *list) makeSelectable(first int) {
	item := frame.Item{Kind: frame.ReportRow, Number: l.selected.Number}
	if len(l.r.Incidents) > 0 {
		item.Step = l.f.Report.Steps[l.selected.Number]
	}
	for i := first; i < len(l.rows); i++ {
		if item.Name = fmt.Sprint(i - first); len(l.rows[i].pieces) > 0 {
			l.rows[i].item = item
			if item == l.selected {
				l.chosen = i
			}
		}
	}
}

// reveal scrolls the list, so that as many rows of the selected incident as possible are visible.
func (l *list) reveal(height int) {
	top := &l.f.Tops[frame.ReportPane]
	if l.selected.Kind == frame.Incident && l.selected.Number == 0 {
		*top = 0 // the state is above the first incident
		return
	}
	*top = min(max(*top, l.end-height), max(l.chosen, 0))
}

// copies adds what the data directories show.
func (l *list) copies() {
	if len(l.r.Copies) == 0 {
		return
	}
	for _, note := range l.r.DataNotes {
		l.text(0, paint.Text, l.f.Say(note))
	}
	l.blank()
	for line := range strings.Lines(l.f.Say(l.r.Table())) {
		l.add(row{x: 2, pieces: paint.CellOf(paint.Dim, strings.TrimSuffix(line, "\n"))})
	}
	l.blank()
}

// notes adds what limits the report.
func (l *list) notes() {
	for _, note := range l.r.Notes() {
		l.text(0, paint.Dim, l.f.Say(note))
	}
}

// period returns the number of files, and the time from the first line to the last one.
func (l *list) period() []paint.Piece {
	e := l.r.Evidence
	if len(e.Lines) == 0 {
		return nil
	}
	from, to := e.Lines[0].Time, e.Lines[len(e.Lines)-1].Time
	end := walltime.Clock(to)
	if walltime.Date(from) != walltime.Date(to) {
		end = walltime.String(to)
	}
	if l.r.FileCount() == 1 {
		return []paint.Piece{paint.Label(l.f.F("1 file, %s to %s", walltime.String(from), end))}
	}
	return []paint.Piece{paint.Label(l.f.F("%d files, %s to %s", l.r.FileCount(), walltime.String(from), end))}
}
