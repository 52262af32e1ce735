package engine

import (
	"fmt"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// Line is a parsed command with its text. A script keeps the text, because it can name defaults, such as nodes=3. The
// Command is zero if the text is not valid. A line is immutable.
type Line struct {
	command.Command
	Text string
}

// Parse reads a line.
func Parse(text string) Line {
	c, _ := command.Parse(text) // a run skips what is not possible
	return Line{c, text}
}

// Parsef formats a line, and reads it.
func Parsef(format string, args ...any) Line { return Parse(fmt.Sprintf(format, args...)) }

// ParseAll reads the lines of a run.
func ParseAll(texts []string) []Line {
	var parser command.Parser
	lines := make([]Line, len(texts))
	for i, text := range texts {
		c, _ := parser.Parse(text)
		lines[i] = Line{c, text}
	}
	return lines
}

// AnyDoes reports whether a line of a run has one of the effects.
func AnyDoes(texts []string, effects ...command.Effect) bool {
	return slices.ContainsFunc(ParseAll(texts), func(l Line) bool { return l.Does(effects...) })
}

// Misbehaviour has the effects that can make a node wrong.
var Misbehaviour = []command.Effect{command.BreaksRule, command.SetsLoop}

// Does reports whether the line has one of the effects, also behind `first`.
func (l Line) Does(effects ...command.Effect) bool { return l.Whole().Spec.Does(effects...) }

// Arg returns the value of an argument, also behind `first`. It is the zero value if the command has no such argument.
func Arg[T any](l Line, key string) T {
	value, _ := l.Whole().Args[key].(T)
	return value
}

func (l Line) choosesLane() bool { return Arg[view.Lane](l, "lane") != view.NoLane }

func (l Line) isOneTick() bool { return l.Spec.Does(command.RunsTicks) && l.Args.Int("TICKS") == 1 }

// Editable returns a deep copy of the command.
func (l Line) Editable() command.Command { return Parse(l.String()).Command }

// With returns the line with another value of an argument.
func (l Line) With(key string, value any) Line {
	c := l.Editable()
	c.Whole().Args[key] = value
	return Line{c, c.String()}
}

// CutAfter returns a line that runs l, but stops it after a number of steps.
func (l Line) CutAfter(count int) Line {
	whole := l.Whole()
	switch {
	case l.Does(command.RunsSteps):
		return Parsef("%s %d", whole.Spec.Name, count)
	case whole.Spec != l.Spec:
		l.Text = whole.String()
	}
	return Line{l.First(count), fmt.Sprintf("first %d %s", count, l.Text)}
}

// Uncut returns the line without its limit of steps.
func (l Line) Uncut() Line {
	if whole := l.Whole(); whole.Spec != l.Spec {
		return Line{whole, whole.String()}
	}
	return l
}

// join returns one line that does the same as a and then b: `stage 2 3` and `stage 2` are `stage 2 4`. ok is false if it
// knows none.
func join(a, b Line) (joined Line, ok bool) {
	switch {
	case a.Spec != b.Spec:
		return b, a.Does(command.Delivers) && b.Spec.Does(command.Delivers) && a.Text == b.CutAfter(1).Text
	case b.isOneTick():
		return a.With("TICKS", a.Args.Int("TICKS")+1), true
	case !b.Spec.Does(command.RunsStages, command.TicksNodes) || b.choosesLane():
		return Line{}, false
	}
	repeatsOnce := b.Text == a.With("COUNT", 1).Text
	return a.With("COUNT", a.Args.Int("COUNT")+1), repeatsOnce
}
