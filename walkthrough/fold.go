package walkthrough

import (
	"slices"
	"strings"

	"raftviz/cluster/script"
)

// folding is what the author of a step has said about its commands.
type folding uint8

const (
	unsaid folding = iota
	shown
	folded
)

// ShowsCommands reports whether the screen lists the commands of the step. Otherwise it folds them. Unless the author has
// chosen, it lists them if the step is about them: it asks a question, has no text before them, or names one of them there.
func (s *Step) ShowsCommands() bool {
	if s.folding != unsaid {
		return s.folding == shown
	}
	return s.Question != nil || len(s.Before) == 0 || slices.ContainsFunc(s.Before, s.namesCommand)
}

// namesCommand reports whether a block has code that begins with the name of one of the commands after the setup.
func (s *Step) namesCommand(b Block) bool {
	return slices.ContainsFunc(b.Spans, func(span Span) bool {
		name, _, _ := strings.Cut(strings.TrimLeft(span.Text, ":："), " ")
		isNamed := func(l script.Line) bool { return l.Command.Spec.Name == name }
		return span.Style == Literal && slices.ContainsFunc(s.Lines[s.setup:], isNamed)
	})
}
