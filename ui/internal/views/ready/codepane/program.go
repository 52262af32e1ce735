package codepane

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"sort"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/usercode"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// This file draws the source of the user's program. Its stages are not known in advance, so the marks follow from past steps.

// steppedCode is the user's code as one node runs it at the shown step.
type steppedCode struct {
	codeView
	// states has the marks of the loop's lines, and steps the step that has run each one for the shown Ready.
	states map[int]readystate.State
	steps  map[int]*view.Step
	// present is the line that must be visible.
	present view.Source
	// failure is the event with which the process has ended by itself, nil for none.
	failure *view.Event
}

func (v codeView) steppedCode() *steppedCode {
	p := &steppedCode{codeView: v, states: map[int]readystate.State{}, steps: map[int]*view.Step{}}
	p.present = view.Source{File: v.Program.Loop.File, Line: v.Program.Waits}
	if v.Owner == nil {
		return p
	}
	if v.Value != nil {
		p.markStatements()
	}
	if v.InProgress() {
		p.present.Line = v.Value.Code.Next()
	}
	if v.Owner.Up {
		p.states[p.present.Line] = readystate.Next
	} else {
		p.markEnd()
	}
	for _, b := range v.Breaches {
		if b.Step == v.At && b.Node == v.Owner.ID && b.Source != nil && p.failure == nil {
			p.present = *b.Source
		}
	}
	return p
}

func (p *steppedCode) markStatements() {
	for _, s := range p.Ready {
		if e := readystate.EventOf(s, view.RanStatement); e != nil {
			p.states[e.Line()], p.steps[e.Line()] = readystate.Done, s
			p.markInnerLines(s, e.Line())
		}
	}
}

// markEnd marks where the process of a node has ended.
func (p *steppedCode) markEnd() {
	if line, s := p.Interruption(); line != 0 {
		p.present.Line, p.states[line] = line, s
	}
	if p.failure = p.lastFailure(); p.failure == nil {
		return
	}
	if place := p.failure.PanicSource(); place != nil {
		p.present = *place
	}
}

// lastFailure returns the event of the node's Failure, nil if it has none or the step is not kept.
func (p *steppedCode) lastFailure() *view.Event {
	if p.Owner.Failure == nil {
		return nil
	}
	hasFailed := func(i int) bool {
		n := p.Step(p.Oldest + i).View.Node(p.Owner.ID)
		return n != nil && n.Failure == p.Owner.Failure
	}
	for _, e := range p.Step(p.Oldest + sort.Search(p.At-p.Oldest, hasFailed)).Events {
		if e.Kind == view.Stopped && e.Node == p.Owner.ID {
			return &e
		}
	}
	return nil
}

// listing returns the loop, the functions that its selected or present line calls, or the function that has panicked.
func (p *steppedCode) listing(l listing) listing {
	parts := []usercode.Part{p.Program.Loop}
	if !parts[0].Has(p.present.File, p.present.Line) {
		parts[0] = p.Program.FunctionAt(p.present.File, p.present.Line)
	}
	if p.RealSource {
		if callees := p.Program.Callees(p.openedLine()); callees != nil && parts[0] == p.Program.Loop {
			parts = callees
		} else {
			l.notes = []string{p.T("raftviz finds no function of your module to open here.")}
		}
	}
	first := parts[0]
	l.file = fileName(first.File)
	l.title = cmp.Or(strings.Join(say.Each(parts, func(f usercode.Part) string { return f.Name }), ", "), l.file)
	l.shift = indentation(p.Program.Text(first.File, first.First))
	for i, part := range parts {
		if i > 0 {
			l.rows = append(l.rows, codeRow{})
		}
		p.addRows(&l, part)
	}
	if first == p.Program.Loop {
		l.top = max(l.find(func(r codeRow) bool { return r.number == p.Program.Waits }), 0)
		l.end = endOfCase(l.rows, l.top)
		l.footRows, l.values = min(l.height/rowsPerFootRow, maxValueRows), p.lastValues()
	}
	return l
}

// endOfCase returns the index of the first line that follows the body of the statement in row i, 0 for none.
func endOfCase(rows []codeRow, i int) int {
	isOutside := func(r codeRow) bool {
		return r.number > rows[i].number && strings.TrimSpace(r.text) != "" && indentation(r.text) <= indentation(rows[i].text)
	}
	return max(slices.IndexFunc(rows, isOutside), 0)
}

// The foot of a program's loop gets one of rowsPerFootRow rows, and at most maxValueRows.
const rowsPerFootRow, maxValueRows = 10, 2

// lastValues returns what the last statement has done, after the number of its line. Its own row can be too short for that.
func (p *steppedCode) lastValues() []paint.Piece {
	if r := p.row(p.present); r.remark != "" && r.state != readystate.Next {
		return withRemark(fmt.Sprintf(":%d %s", r.number, r.remark), p.changesIn(p.steps[r.number]))
	}
	for _, s := range slices.Backward(p.Ready) {
		e := readystate.EventOf(s, view.RanStatement)
		if e == nil || p.Value == nil {
			continue
		}
		if values := withRemark(p.seenIn(s), p.changesIn(s)); values != nil {
			return slices.Concat(paint.CellOf(paint.Faint, fmt.Sprintf(":%d ", e.Line())), values)
		}
	}
	return nil
}

// openedLine returns the line of the loop whose calls the user has opened.
func (p *steppedCode) openedLine() int {
	if chosen := p.Cursors[frame.StagesPane]; chosen.Kind == frame.Code && chosen.Step == p.At {
		return int(chosen.Number)
	}
	return p.present.Line
}

func fileName(path string) string { return say.Printable(filepath.Base(path)) }

// reasonMargin has the columns of a row that the reason of a breach cannot use.
const reasonMargin = 4

// addRows adds the lines of a part. Below a line, it tells the node's breaches there.
func (p *steppedCode) addRows(l *listing, part usercode.Part) {
	for line := part.First; line <= part.Last; line++ {
		place := view.Source{File: part.File, Line: line}
		var changes []paint.Piece
		if part == p.Program.Loop {
			changes = p.changesIn(p.steps[line])
		}
		l.addWrapped(p.row(place), changes)
		for _, b := range p.breachesAt(place) {
			l.rows = append(l.rows, codeRow{note: p.F("↑ breach of %v in step %d", b.Obligation, b.Step)})
			for _, reason := range grid.Wrap(p.Say(b.Text), max(l.width-reasonMargin, 1)) {
				l.rows = append(l.rows, codeRow{note: "  " + reason})
			}
		}
	}
}

func (p *steppedCode) row(place view.Source) codeRow {
	r := codeRow{file: fileName(place.File), number: place.Line, text: p.Program.Text(place.File, place.Line), isPresent: place == p.present}
	if place.File == p.Program.Loop.File {
		r.state, r.hasMark = p.states[place.Line]
		r.remark = p.seenIn(p.steps[place.Line])
	}
	switch {
	case r.isPresent && p.failure != nil && p.failure.PanicSource() != nil:
		r.state, r.hasMark, r.remark = readystate.Failed, true, "panic"
	case r.state == readystate.Lost, r.state == readystate.Needless, r.state == readystate.Failed: // a statement that blocks has begun before the kill
		r.remark = p.T("not finished")
	case r.state != readystate.Next && p.breachesAt(place) != nil:
		r.state, r.hasMark = readystate.Breached, true
	}
	return r
}

func (p *steppedCode) breachesAt(place view.Source) (found []*view.Breach) {
	for _, b := range p.Breaches {
		if b.Node == p.ReadyNode() && b.Source != nil && *b.Source == place {
			found = append(found, b)
		}
	}
	return found
}

// callNames has the function of etcd for each event that stands for a program's call.
var callNames = map[view.EventKind]string{
	view.SavedSnapshot: "SaveSnapshot", view.AppliedSnapshot: "ApplySnapshot", view.TriggeredSnapshot: "CreateSnapshot",
	view.Compacted: "Compact", view.ConfigChanged: "ApplyConfChange", view.ConfigSwitched: "ApplyConfChange", view.Advanced: "Advance",
}

// seenIn says in a few words what raftviz has seen in a statement. s can be nil.
func (p *steppedCode) seenIn(s *view.Step) string {
	if s == nil {
		return ""
	}
	var words []string
	for i := range s.Events {
		if word := p.wordFor(&s.Events[i]); word != "" && !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	const maxWidth = 24 // the code needs the rest of the row
	return grid.ClipWords(strings.Join(words, p.T(", ")), maxWidth)
}

func (p *steppedCode) wordFor(e *view.Event) string {
	switch {
	case e.Kind == view.SavedWAL && e.Synced:
		return "WAL + fsync"
	case e.Kind == view.SavedWAL:
		return p.T("WAL, no fsync")
	case e.Kind == view.AppendedStorage:
		return "MemoryStorage"
	case e.Kind == view.Sent:
		return p.T("sent")
	}
	return callNames[e.Kind]
}

// drawPresentLine draws the marked line alone, where there is no room for the code.
func (p *steppedCode) drawPresentLine(c grid.Canvas) {
	r := p.row(p.present)
	x := c.Text(3, 0, paint.Dim, frame.Short(&p.present))
	r.number, r.text = 0, strings.TrimSpace(r.text)
	r.draw(c.Row(0), x+1, 0)
}

// listStatements adds what each statement has done for the shown Ready, after the number of its line.
func (v codeView) listStatements(to *actions) {
	for i := 1; i < len(v.Ready) && v.Value != nil; i++ {
		events := v.Ready[i].Events
		label := fmt.Sprintf(":%d", events[0].Line())
		for _, e := range events[1:] {
			if e.Kind == view.Raft {
				continue
			}
			style := paint.Text
			if e.Kind.Weight() >= view.Warning {
				style = paint.Warn
			}
			to.add(label, style, withoutNode(v.Frame, &e, v.Owner.ID))
			label = ""
		}
	}
	if to.rows == nil {
		to.add("", paint.Faint, v.T("The calls of each statement appear here."))
	}
}
