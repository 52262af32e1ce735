package codepane

import (
	"fmt"
	"slices"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/linewalk"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/internal/views/walkpane"
	"raftviz/ui/paint"
)

// This file has the code of a walk through the lines that a program has run.

// walkListing returns the function of the walk's line. The lines that have run in this call have their changes beside them.
func (v codeView) walkListing(l listing) listing {
	now, ran := v.Walk.Line(), v.Walk.Done()
	part := v.Program.FunctionAt(now.File, now.Line)
	l.file = fileName(now.File)
	l.title = walkTitle(v.Node(v.Walk.Node), v.Walk.Stack(), l.width-grid.Width(l.file)-paint.Width(walkpane.Position(v.Frame)))
	for number := part.First; number <= part.Last; number++ {
		r := codeRow{number: number, text: v.Program.Text(part.File, number)}
		var changes []paint.Piece
		if number == now.Line {
			r.state, r.hasMark, r.isPresent = readystate.Next, true, true
			if now.IsFatal {
				r.state = readystate.Lost
			}
		} else if line := ran[number]; line != nil {
			r.state, r.hasMark, changes = readystate.Done, true, walkpane.Changes(v.Frame, line.Changes())
		}
		l.addWrapped(r, changes)
	}
	return l
}

// walkTitle names the node and the calls. It leaves out the outer calls that do not fit.
func walkTitle(node string, stack []*linelog.Site, width int) string {
	title := fmt.Sprintf("%s · %s", node, linewalk.Path(stack))
	for ; grid.Width(title) > width && len(stack) > 1; stack = stack[1:] {
		title = fmt.Sprintf("%s · … › %s", node, linewalk.Path(stack[1:]))
	}
	return title
}

// changesIn returns what a statement of the loop has changed in its step, also through other goroutines. s can be nil.
func (v codeView) changesIn(s *view.Step) []paint.Piece {
	if s == nil || v.Lines == nil {
		return nil
	}
	isNewOrSame := func(v linelog.Variable) bool { return v.Before == "" }
	return walkpane.Changes(v.Frame, slices.DeleteFunc(v.Lines(s.Node).Variables(s.Step), isNewOrSame))
}

// markInnerLines marks the lines within a statement of the loop that have run in its step, such as the body of an "if".
func (p *steppedCode) markInnerLines(s *view.Step, statement int) {
	if p.Lines == nil {
		return
	}
	lines, loop := p.Lines(s.Node).In(s.Step), p.Program.Loop
	first := slices.IndexFunc(lines, func(l *linelog.Line) bool { return l.File == loop.File && l.Line == statement })
	if first < 0 {
		return
	}
	for _, l := range lines[first:] {
		switch {
		case l.Call != lines[first].Call:
		case l.Line < statement: // the loop has begun its next round
			return
		case l.IsFatal:
			p.states[l.Line] = readystate.Lost
		default:
			p.states[l.Line] = readystate.Done
		}
	}
}
