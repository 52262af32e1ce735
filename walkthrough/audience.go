package walkthrough

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// This file makes the lesson that an audience may have. Links, handouts and screens get no other.

// Audience says which solutions the readers of a lesson may have. The zero value has all of them.
type Audience struct {
	// Withholds is set if they have only the solutions of Known.
	Withholds bool
	// Known has the TaskKey of each task that they have solved, or whose solution they were shown.
	Known []string
}

// Knowing returns a copy of the audience with the task of a step added to Known.
func (a Audience) Knowing(l *Lesson, task int) Audience {
	if !a.Knows(l, task) {
		a.Known = append(slices.Clip(a.Known), TaskKey(l.TaskID(task)))
	}
	return a
}

// Knows reports whether the task of a step is among the known ones.
func (a Audience) Knows(l *Lesson, task int) bool {
	return slices.Contains(a.Known, TaskKey(l.TaskID(task)))
}

// For returns the lesson that an audience may have. It has no notes, and its Source has no comments that the screen does not
// show. The steps keep their numbers.
//
// If the solutions are withheld, no Task has one. A known task keeps the text below it, and its step runs the solution only
// if later steps build on that. After any other task, those later steps are closed: they are empty. A step with only text
// stays open, unless it quotes a solution that the audience lacks.
func (l *Lesson) For(a Audience) *Lesson {
	if l.whole != nil && l.Audience.Withholds == a.Withholds && slices.Equal(l.Audience.Known, a.Known) {
		return l // so a class shares its presenter's lesson, and the cached clicks of the slide
	}
	whole := l.Whole()
	part := *whole
	part.whole, part.Audience, part.Steps = whole, a, slices.Clone(whole.Steps)
	lines, closedBy := slices.Clone(whole.publicLines), 0
	for i := range part.Steps {
		s := &part.Steps[i]
		s.Notes = ""
		if s.StartsCluster() {
			closedBy = 0
		}
		switch {
		case closedBy > 0 && s.isOnlyText() && !whole.quotesSolution(i, closedBy-1):
			s.Unsolved = closedBy
		case closedBy > 0:
			*s = Step{Line: s.Line, ClosedBy: closedBy, Unsolved: closedBy}
			clear(lines[s.Line-1 : whole.lastLineOf(i)])
		case s.Task != nil && a.Withholds:
			s.Task = s.Task.withoutSolution
			isKnown := a.Knows(whole, i)
			clear(lines[s.Task.solutionLine : s.Task.endLine-1])
			if !isKnown {
				s.After = nil
				clear(lines[min(s.Task.endLine, len(lines)):whole.lastLineOf(i)])
			}
			if !isKnown || !whole.BuildsOn(i) {
				s.Lines = s.Lines[:s.setup:s.setup]
			}
			if !isKnown && whole.BuildsOn(i) {
				closedBy = i + 1
			}
		}
	}
	part.source, part.publicLines = strings.Join(lines, ""), nil
	return &part
}

// ForLink returns the lesson for the recipients of a link, who have solved no task.
func (l *Lesson) ForLink() *Lesson { return l.For(Audience{Withholds: l.Withholds}) }

// Whole returns the lesson from which For has made this one, or else the lesson itself. It identifies the lesson and its
// steps. Nothing of it may be shown.
func (l *Lesson) Whole() *Lesson { return cmp.Or(l.whole, l) }

// BuildsOn reports whether later steps need the cluster after the solution of a step's task, or quote that solution.
func (l *Lesson) BuildsOn(task int) bool {
	steps := l.Whole().Steps
	for _, s := range steps[task+1:] {
		if !s.isOnlyText() || s.quotes(steps[task].ActsAfterSetup()) {
			return !s.StartsCluster()
		}
	}
	return false
}

func (s *Step) isOnlyText() bool { return len(s.Lines) == 0 && s.Question == nil && s.Task == nil }

// quotesSolution reports whether a step quotes the solution of an earlier task, from the step firstTask on.
func (l *Lesson) quotesSolution(step, firstTask int) bool {
	isQuoted := func(s Step) bool { return s.Task != nil && l.Steps[step].quotes(s.ActsAfterSetup()) }
	return slices.ContainsFunc(l.Steps[firstTask:step], isQuoted)
}

// quotes reports whether the title or the text of a step has one of the commands. A command of one word can be a part of any sentence.
func (s *Step) quotes(commands []string) bool {
	texts := append(say.Each(slices.Concat(s.Before, s.After), Block.String), s.Title)
	return slices.ContainsFunc(commands, func(c string) bool { return strings.Contains(c, " ") && contains(texts, c) })
}

// lastLineOf returns the number of the last line of a step.
func (l *Lesson) lastLineOf(step int) int {
	if step+1 == len(l.Steps) {
		return len(l.publicLines)
	}
	return l.Steps[step+1].Line - 1
}

// publish replaces count elements of publicLines, from a line on, with text. text is empty or ends with a newline.
func (p *parser) publish(line, count int, text string) {
	lines := p.lesson.publicLines[line-1:][:count]
	clear(lines)
	lines[0] = text
}

// publishCommand removes the comment of a line from publicLines. command is the rest of the line, and can be "".
func (p *parser) publishCommand(line int, source, command string) {
	if strings.Contains(source, "#") {
		p.publish(line, 1, strings.TrimPrefix(command+"\n", "\n"))
	}
}
