package lessons

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// completions have what a reader types where the words of an exercise add something to a command.
var completions = map[string]string{
	"election :timeout":                   ":timeout 1 10",
	"save-before-send :violate NAME on 1": ":violate no-fsync on 1",
	"snapshot :isolate 3":                 ":isolate 3; put k 1; put l 1; put m 1; put n 1; put o 1; put p 1; put q 1; put r 1",
	"versions :restart 1 raft=3.7":        ":crash 1; restart 1 raft=3.7",
	"rules :violate":                      ":violate vote-twice",
	"rules :can len(violations) > 0":      ":check", // a search takes seconds
}

// listExercises returns the keys and commands of each aside of a step that has a command.
func listExercises(step walkthrough.Step) (exercises [][]string) {
	for _, block := range slices.Concat(step.Before, step.After) {
		var inputs []string
		for _, span := range block.Spans {
			if span.IsAside && span.Style == walkthrough.Literal && (len(span.Text) == 1 || span.Text[0] == ':') {
				inputs = append(inputs, span.Text)
			}
		}
		if slices.ContainsFunc(inputs, func(input string) bool { return len(input) > 1 }) {
			exercises = append(exercises, inputs)
		}
	}
	return exercises
}

func TestEachExerciseOfTheCourseWorksAsWritten(t *testing.T) {
	for _, language := range lang.Languages() {
		count := 0
		for _, l := range walkthrough.Own(language.Code()).All() {
			for i, step := range l.Steps {
				for _, inputs := range listExercises(step) {
					s := openOwn(t, l, screen.Appearance{Language: language, NoMotion: true})
					s.goTo(lessonstate.Position{Step: i, Ran: true})
					s.doExercise(l.Name, inputs)
					count++
				}
			}
		}
		if count < 15 {
			t.Errorf("the course in %s has only %d exercises", language.Code(), count)
		}
	}
}

func (s *lessonScreen) doExercise(lesson string, inputs []string) {
	for _, input := range inputs {
		if line, isCommand := strings.CutPrefix(cmp.Or(completions[lesson+" "+input], input), ":"); isCommand {
			s.Enter(line)
		} else {
			s.Press(input)
		}
		if s.M.Status.Current().Error {
			s.failf("%s: %s fails", lesson, input)
		}
	}
}
