package explore

import (
	"fmt"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// line is a parsed command with its text. A script keeps the text, because it can name defaults, such as nodes=3. The
// Command is zero if the text is not valid. A line is immutable.
type line struct {
	command.Command
	text string
}

func parse(text string) line {
	c, _ := command.Parse(text) // a run skips what is not possible
	return line{c, text}
}

func parsef(format string, args ...any) line { return parse(fmt.Sprintf(format, args...)) }

// parseAll reads the lines of a run.
func parseAll(texts []string) []line {
	var parser command.Parser
	lines := make([]line, len(texts))
	for i, text := range texts {
		c, _ := parser.Parse(text)
		lines[i] = line{c, text}
	}
	return lines
}

// anyDoes reports whether a line of a run has one of the effects.
func anyDoes(texts []string, effects ...command.Effect) bool {
	return slices.ContainsFunc(parseAll(texts), func(l line) bool { return l.does(effects...) })
}

// misbehaviour has the effects that can make a node wrong.
var misbehaviour = []command.Effect{command.BreaksRule, command.SetsLoop}

// does reports whether the line has one of the effects, also behind `first`.
func (l line) does(effects ...command.Effect) bool { return l.Whole().Spec.Does(effects...) }

// arg returns the value of an argument, also behind `first`. It is the zero value if the command has no such argument.
func arg[T any](l line, key string) T {
	value, _ := l.Whole().Args[key].(T)
	return value
}

func (l line) choosesLane() bool { return arg[view.Lane](l, "lane") != view.NoLane }

func (l line) isOneTick() bool { return l.Spec.Does(command.RunsTicks) && l.Args.Int("TICKS") == 1 }

// editable returns a deep copy of the command.
func (l line) editable() command.Command { return parse(l.String()).Command }

// with returns the line with another value of an argument.
func (l line) with(key string, value any) line {
	c := l.editable()
	c.Whole().Args[key] = value
	return line{c, c.String()}
}

// first returns a line that runs l, but stops it after a number of steps.
func (l line) first(count int) line {
	whole := l.Whole()
	switch {
	case l.does(command.RunsSteps):
		return parsef("%s %d", whole.Spec.Name, count)
	case whole.Spec != l.Spec:
		l.text = whole.String()
	}
	return line{l.First(count), fmt.Sprintf("first %d %s", count, l.text)}
}

// join returns one line that does the same as a and then b: `stage 2 3` and `stage 2` are `stage 2 4`. ok is false if it
// knows none.
func join(a, b line) (joined line, ok bool) {
	switch {
	case a.Spec != b.Spec:
		return b, a.does(command.Delivers) && b.Spec.Does(command.Delivers) && a.text == b.first(1).text
	case b.isOneTick():
		return a.with("TICKS", a.Args.Int("TICKS")+1), true
	case !b.Spec.Does(command.RunsStages, command.TicksNodes) || b.choosesLane():
		return line{}, false
	}
	repeatsOnce := b.text == a.with("COUNT", 1).text
	return a.with("COUNT", a.Args.Int("COUNT")+1), repeatsOnce
}
