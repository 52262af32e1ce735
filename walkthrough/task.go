package walkthrough

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/grade"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// Task is a goal that the reader reaches with commands of their own. Its solution is also in the Lines of its step, after
// the setup. So the lesson goes on from the solution, whatever the reader has done.
type Task struct {
	grade.Task
	// Line is the line of the block in the file.
	Line int
	// Text is the goal in words.
	Text  []Span
	Hints [][]Span
	// hintsDone has the condition under which each hint is no longer needed, nil for none.
	hintsDone []*condition.Condition
	// solutionLine is the line "solution:" in the file, and endLine the one that ends the block.
	solutionLine, endLine int
	// withoutSolution is the task for an audience from which the solution is withheld. All of them share it.
	withoutSolution *Task
}

// NeededHints reports for each hint whether it is still needed, because its condition does not hold.
func (t *Task) NeededHints(v *view.View) []bool {
	needed := slices.Repeat([]bool{true}, len(t.Hints))
	for i, done := range t.hintsDone {
		if done != nil {
			holds, _ := done.Fresh().Holds(v) // a condition that fails does not hold
			needed[i] = !holds
		}
	}
	return needed
}

// maxChecks limits the work after each step of a student.
const maxChecks = 20

// Tasks returns the indexes of the steps that have a task.
func (l *Lesson) Tasks() (steps []int) {
	for i := range l.Steps {
		if l.Steps[i].Task != nil {
			steps = append(steps, i)
		}
	}
	return steps
}

// line returns a script line that verifies the task in the session that runs the script.
func (t *Task) line(on *session.Session) script.Line {
	look := func(*cluster.Lab, int, command.Args) (say.Sayer, error) { return nil, t.Verify(on) }
	return script.Line{Number: t.Line, Command: command.Command{Spec: &command.Spec{Name: "task", Look: look}}}
}

// The lines that begin the parts of a task.
var (
	studentLine  = withAnySpace(`^\s*student(\s*$|\s+ordered\b|\s+\w+\s*[=＝])`)
	hintLine     = withAnySpace(`(?i)^\s*hint\s*[:：]`)
	solutionLine = withAnySpace(`(?i)^\s*solution\s*[:：]\s*$`)
)

// withAnySpace compiles a pattern whose \s also matches the non-breaking and wide spaces of pasted text.
func withAnySpace(pattern string) *regexp.Regexp {
	return regexp.MustCompile(strings.ReplaceAll(pattern, `\s`, `[\s\p{Zs}]`))
}

// task reads a block "task". options are the words after it. A block that lacks the parts of a task is code that is only
// shown, as it was before there were tasks.
func (p *parser) task(n ast.Node, options []string, line int) {
	lines := strings.Split(p.doc.lines(n), "\n")
	student, solution, isTask := partsOfTask(lines)
	s := p.step
	switch {
	case !isTask:
		p.warn(line, say.Errorf(`this block is only shown as code; a task has a line "student", and below it a line "solution:"`))
		p.text(n, line)
		return
	case s.Task != nil || s.Question != nil:
		p.wrong(line, say.Errorf("the step has a task or a question already; one is allowed"))
		return
	}
	s.Task, s.setup, p.hasCommands = &Task{Line: line}, len(s.Lines), true
	s.Before, s.After = append(s.Before, s.After...), nil
	for _, option := range options {
		p.wrong(line, s.Looks.set(option))
	}
	errorsBefore, first := len(p.errors), line+1
	p.warnOfPoints(lines[:solution], first)
	p.warnOfSetup(lines[:student], first)
	s.Task.Text = p.taskText(lines[:student], first)
	p.limits(lines[student], first+student)
	p.checksAndHints(lines[student+1:solution], first+student+1)
	p.solution(lines[solution+1:], first+solution+1)
	s.Task.solutionLine, s.Task.endLine = first+solution, first+n.Lines().Len()
	s.Task.withoutSolution = new(*s.Task)
	s.Task.withoutSolution.Solution = nil
	if l := p.lesson; l.Withholds {
		l.LacksSolutions = l.LacksSolutions || l.IsLinked() && s.Task.Moves() == 0
	}
	if len(p.errors) == errorsBefore {
		p.wrong(line, s.Task.checkParts(!p.lesson.LacksSolutions))
	}
}

// pointsComment matches a comment that begins with points, also in a form that a goal does not accept.
var pointsComment = withAnySpace(`(?i)^\s*#\s*[(\[]?\d[\d.,]*\s*(points?\b|pts?\b|marks?\b|分(\PL|$))`)

// warnOfPoints warns at the first comment of a task that gives points.
func (p *parser) warnOfPoints(lines []string, first int) {
	if at := slices.IndexFunc(lines, pointsComment.MatchString); at >= 0 {
		p.warn(first+at, say.Errorf("points in a task have no effect; each task is worth one point"))
	}
}

// warnOfSetup warns at the first line of a task's text that reads as a command. The first line is the goal in words.
func (p *parser) warnOfSetup(lines []string, first int) {
	for i := 1; i < len(lines); i++ {
		c, err := command.Parse(lines[i])
		hasArguments := len(strings.Fields(lines[i])) > 1 // a sentence can end with the name of a command
		if err == nil && hasArguments && c.Spec != nil && c.Spec.Run != nil && !c.Spec.Does(command.AddsNote) {
			p.warn(first+i, say.Errorf(`this line is a part of the task's text, and does not run; write the setup into a block "raft" above the task`))
			return
		}
	}
}

// partsOfTask returns the positions of the lines "student" and "solution:". isTask is set if both are there, in this order.
func partsOfTask(lines []string) (student, solution int, isTask bool) {
	student, solution = slices.IndexFunc(lines, studentLine.MatchString), slices.IndexFunc(lines, solutionLine.MatchString)
	return student, solution, student >= 0 && solution > student
}

// checkParts returns an error if a part of the task is missing or too large.
func (t *Task) checkParts(needsSolution bool) error {
	switch {
	case len(t.Checks) == 0 || len(t.Checks)+len(t.Always) > maxChecks:
		return say.Errorf(`a task needs 1-%d checks below "student", such as expect, happened or violated`, maxChecks)
	case needsSolution && t.Moves() == 0:
		return say.Errorf(`the task has no command below "solution:"`)
	}
	return nil
}

// taskText reads the goal in words, or a hint.
func (p *parser) taskText(lines []string, line int) []Span {
	text, err := paragraph(strings.Join(say.Each(lines, strings.TrimSpace), "\n"))
	if err != nil {
		p.wrong(line, say.Errorf("the goal in words and each hint are one paragraph without marks: %w", err))
	}
	return text
}

// limits reads the line "student".
func (p *parser) limits(source string, line int) {
	c, err := p.lines.Parse(source)
	if err != nil {
		p.wrong(line, err)
		return
	}
	p.step.Task.Limits = grade.Limits(c.Args)
	p.publishCommand(line, source, c.String())
	for _, name := range p.step.Task.Limits.Allowed() {
		isMove := slices.Contains(command.RuleBreakers, name) || name == grade.WrongApplied
		if !isMove && !slices.Contains(rule.Algorithm.Names(), name) {
			p.wrong(line, say.Errorf("student: a task cannot allow the setting %s, because its cluster runs already", name))
		}
	}
}

// checksAndHints reads the lines between "student" and "solution:". A hint goes on in indented lines.
func (p *parser) checksAndHints(lines []string, first int) {
	indent := func(s string) int { return len(s) - len(strings.TrimLeft(s, " \t")) }
	afterHint := 0
	for i := 0; i < len(lines); i++ {
		if !hintLine.MatchString(lines[i]) {
			p.taskCheck(lines[i], lines[afterHint:i], first+i)
			continue
		}
		begin, hint := i, []string{hintLine.ReplaceAllString(lines[i], "")}
		for ; i+1 < len(lines) && indent(lines[i+1]) > indent(lines[begin]); i++ {
			hint = append(hint, lines[i+1])
		}
		p.hint(strings.Join(hint, "\n"), first+begin)
		afterHint = i + 1
	}
}

// hint reads "TEXT" or "TEXT :: CONDITION". If no condition follows the mark, all of it is text, as it was before hints had
// conditions.
func (p *parser) hint(source string, line int) {
	var done *condition.Condition
	if text, end, hasMark := strings.CutLast(source, conditionMark); hasMark {
		var err error
		if done, err = condition.Compile(strings.TrimSpace(end)); err == nil {
			source = text
			p.refuseMistake(line, done.Mistake())
		} else {
			p.warn(line, say.Errorf(`the hint is shown with its end, because no condition follows "::": %w`, err))
		}
	}
	t := p.step.Task
	t.Hints, t.hintsDone = append(t.Hints, p.taskText(strings.Split(source, "\n"), line)), append(t.hintsDone, done)
}

// taskCheck reads a check, and its words from the lines above it.
func (p *parser) taskCheck(source string, above []string, line int) {
	t := p.step.Task
	list, described, name := &t.Checks, &t.CheckWords, "expect"
	if words := strings.Fields(source); len(words) > 0 && words[0] == "always" {
		source, list, described, name = strings.Replace(source, "always", "expect", 1), &t.Always, &t.AlwaysWords, "always"
	}
	switch c, err := p.lines.Parse(source); {
	case c.Spec == nil:
		p.wrong(line, err)
		p.publishCommand(line, source, "")
	case !c.Spec.Checks || c.Spec.Run != nil:
		p.wrong(line, say.Errorf(`%s: this is no check of a task; write the setup into a block "raft" above the task`, c.Spec.Name))
	default:
		p.refuseMistake(line, c.Mistake())
		*list = append(*list, c)
		words, public := grade.WordsAbove(above), strings.Replace(c.String(), "expect", name, 1)+"\n"
		*described = append(*described, words)
		if words != "" { // the screen shows this comment
			public = "# " + words + "\n" + public
		}
		p.publish(line, 1, public)
	}
}

// solution reads the lines below "solution:". The lesson also expects the violations that are the goal.
func (p *parser) solution(lines []string, first int) {
	s := p.step
	for i, source := range lines {
		c, err := p.lines.Parse(source)
		p.publishCommand(first+i, source, c.String())
		switch {
		case c.Spec == nil:
			p.wrong(first+i, err)
		case c.Spec.StartsLab():
			p.wrong(first+i, say.Errorf("%s: the goal does not allow this command", c.Spec.Name))
		default:
			p.wrong(first+i, p.refuse(c))
			p.refuseMistake(first+i, c.Mistake())
			s.Task.Solution = append(s.Task.Solution, script.Line{Number: first + i, Command: c})
		}
	}
	s.Lines = append(s.Lines, s.Task.Solution...)
	for _, c := range s.Task.Checks {
		if c.Spec.Does(command.ExpectsViolation) {
			s.Lines = append(s.Lines, script.Line{Number: s.Task.Line, Command: c})
		}
	}
}
