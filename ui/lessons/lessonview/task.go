package lessonview

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/script"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// task adds a step with a task. Above a view, the text before the task gives way to the first move, a hint or the result.
func (p *page) task() {
	t, isOver := p.Step.Task, p.Ran || p.Task.Reached
	if p.loose || !hasBegunTask(p.Lesson) && !p.Presented {
		p.blocks(p.Step.Before, paint.Text)
		p.gap()
	}
	first := len(p.rows)
	p.wrap("? ", p.pieces(t.Text, paint.Strong)...)
	afterText := len(p.rows)
	switch {
	case p.Ran || p.Solves:
		p.script(p.T("solution:"), p.Step.ActsAfterSetup())
	case p.Task.IsUndone:
		p.wrap("! ", paint.In(paint.Warn, p.F("The goal no longer holds. You had reached it in %s, and that still counts.", p.moves(p.Task.Moves))))
	case p.Task.Reached:
		if p.loose {
			p.goal()
		}
		p.solved()
	default:
		first = p.unsolved(first)
	}
	if p.Task.Students > 0 {
		p.wrap("  ", paint.Label(p.F("%d of %d have solved it", p.Task.Solvers, p.Task.Students)))
	}
	p.gap()
	if isOver && !p.Task.IsUndone {
		p.blocks(p.Step.After, paint.Text)
		p.outputs()
		p.gap()
	}
	p.dropSolvedTask(first, afterText)
	if !p.Presented || len(p.rows) < slideRows { // on a slide, they are not worth a row of the picture
		p.buttons()
	}
	p.asked = [2]int{first, len(p.rows)}
	p.gap()
	if isOver {
		p.terms(p.Terms.After)
	} else if p.loose || p.Task.Moves == 0 {
		p.terms(p.Terms.Before)
	}
}

// dropSolvedTask removes the rows with the text of a task if a slide needs them for the solution.
func (p *page) dropSolvedTask(first, end int) {
	if p.Presented && p.Ran && len(p.rows) > slideRows {
		p.rows = slices.Delete(p.rows, first, end)
	}
}

// hasBegunTask reports whether the reader has moved, or has asked for help.
func hasBegunTask(l *frame.Lesson) bool {
	showsHelp := l.Task.Hints > 0 || l.Task.Searched || l.Solves
	return l.Ran || l.Task.Reached || showsHelp || l.Task.Moves > 0
}

// unsolved adds the parts of the goal, the limits and the hints. It returns the row that must stay visible on a small
// screen: textRow at the beginning, and later that of the parts or of the hint.
func (p *page) unsolved(textRow int) int {
	goalRow := len(p.rows)
	p.goal()
	if p.Task.Broken == grade.WrongApplied {
		p.wrap("! ", paint.In(paint.Warn, p.T("Only a wrong Config.Applied has reached the goal. That needs allow=restart-applied, so undo your moves up to that restart.")))
	}
	if !p.Presented || len(p.rows)-textRow < slideRows || hasBegunTask(p.Lesson) {
		p.standing()
	}
	hintRow := len(p.rows)
	p.hints()
	switch hasHint := p.Task.Hints > 0 || p.Task.Searched; {
	case hasHint && p.Task.Broken == "":
		return hintRow
	case p.Task.Moves > 0:
		return goalRow
	}
	return textRow
}

// Limits says in words what a student who has caused this number of faults may do.
func Limits(in lang.Language, t *walkthrough.Task, faults int) []string {
	parts := []string{faultsLeft(in, t, faults)}
	if names := t.Limits.Only(); names != nil {
		parts = append(parts, in.F("allowed: running, %s", strings.Join(names, ", ")))
	}
	if names := t.Limits.Without(); names != nil {
		parts = append(parts, in.F("not allowed: %s", strings.Join(names, ", ")))
	}
	return append(parts, permissions(in, t.Limits.Allowed())...)
}

func faultsLeft(in lang.Language, t *walkthrough.Task, faults int) string {
	switch most, limited := t.Limits.Faults(); {
	case !limited:
		return in.T("any number of faults")
	case most == 0:
		return in.T("no faults")
	default:
		return in.F("faults left: %d of %d", most-faults, most)
	}
}

// permissions names the commands that only this task allows, nil for none.
func permissions(in lang.Language, names []string) []string {
	if len(names) > 0 {
		return []string{in.F("also allowed: %s", strings.Join(names, ", "))}
	}
	return nil
}

func (p *page) moves(count int) string { return p.Plural(count, "1 move", "%d moves") }

// standing adds the moves and the faults. It does not list the allowed commands, because a refused move names them.
func (p *page) standing() {
	parts := []string{p.moves(p.Task.Moves), faultsLeft(p.Language, p.Step.Task, p.Task.Faults)}
	hasKeys := func(name string) bool { return name == "loop" } // the bottom line has them
	typed := slices.DeleteFunc(slices.Clone(p.Step.Task.Limits.Allowed()), hasKeys)
	most, limited := p.Step.Task.Limits.Faults()
	if isAboutLoop := len(typed) < len(p.Step.Task.Limits.Allowed()); isAboutLoop && limited && most == 0 {
		parts = nil // the faults that try the loop are not the reader's, and its moves are not compared
	}
	if parts = append(parts, permissions(p.Language, typed)...); parts != nil {
		p.wrap("  ", paint.Plain(strings.Join(parts, " · ")))
	}
}

func (p *page) solved() {
	text := p.F("Solved in %s. The solution has %s.", p.moves(p.Task.Moves), p.moves(p.Step.Task.Moves()))
	setsLoop := func(l script.Line) bool { return l.Command.Spec.Does(command.SetsLoop) }
	if p.Step.Task.Solution == nil || slices.ContainsFunc(p.Step.Task.Solution, setsLoop) { // one such command stands for many keys
		text = p.F("Solved in %s.", p.moves(p.Task.Moves))
	}
	p.wrap("✓ ", paint.In(paint.Good, text))
	if p.Task.Student != 0 {
		p.script(p.F("student %d:", p.Task.Student), strings.Split(p.Task.Script, "\n"))
	}
}

func (p *page) script(label string, lines []string) {
	p.wrap("▶ ", paint.Label(spaced(label)), paint.In(paint.Command, strings.Join(lines, "; ")))
}

// hints adds the hints that the reader has asked for, and still needs. Above a view, it adds only the last one.
func (p *page) hints() {
	var hints [][]walkthrough.Span
	for i, hint := range p.Step.Task.Hints[:min(p.Task.Hints, len(p.Step.Task.Hints))] {
		if p.Task.NeededHints == nil || p.Task.NeededHints[i] {
			hints = append(hints, hint)
		}
	}
	for i, hint := range hints {
		if p.loose || i == len(hints)-1 && !p.Task.Searched {
			p.gap()
			p.wrap("→ ", p.pieces(hint, paint.Text)...)
		}
	}
	p.gap()
	switch {
	case p.Task.Move != "":
		p.wrap("→ ", paint.Plain(spaced(p.T("A way from here begins with:"))), paint.In(paint.Command, p.Task.Move))
	case p.Task.Searched:
		p.wrap("→ ", paint.Plain(p.T("No way was found from here. Take a move back, or start again.")))
	}
}

// button is a part of a row that presses a key.
type button struct {
	x, width int
	item     frame.Item
}

// buttons adds the actions of the task, in as many rows as they need.
func (p *page) buttons() {
	gap, x := "  ", p.width
	if p.OptionRows > 1 { // the buttons have brackets
		gap = ""
	}
	first := len(p.rows)
	for _, h := range p.Task.Buttons {
		width := grid.Width(h.Key + " " + h.Does)
		if x+len(gap)+width > p.width {
			p.enlarge(first)
			first, x = len(p.rows), 0
			p.line()
		}
		r := &p.rows[len(p.rows)-1]
		r.pieces = append(r.pieces, paint.Plain(gap), paint.In(paint.Key, h.Key), paint.Label(" "+h.Does))
		r.buttons = append(r.buttons, button{x + len(gap), width, frame.Item{Kind: frame.Press, Name: h.Action}})
		x += len(gap) + width
	}
	p.enlarge(first)
}
