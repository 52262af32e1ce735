package screen

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
)

// optionsInScript returns the options for the first of a script's remaining lines. The screen shows only the output of
// the last line. But a stack stays in the code pane until the cluster changes.
func optionsInScript(lines []string) []session.Option {
	replacesStack := func(line string) bool {
		s := command.SpecOf(line)
		return s.Does(command.TracesStep) || s != nil && s.Run != nil && s.Look == nil
	}
	if len(lines) == 1 || command.SpecOf(lines[0]).Does(command.TracesStep) && !slices.ContainsFunc(lines[1:], replacesStack) {
		return nil
	}
	return []session.Option{session.WithoutOutput}
}
