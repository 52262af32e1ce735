package grade

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/grade/internal/phrase"
	"raftviz/cluster/say"
)

// Parts returns a sentence for each of Checks, and then for each of Always. None has the source of a condition.
func (t *Task) Parts() (parts []say.Sayer) {
	for i, c := range t.Checks {
		words := describePart(t.CheckWords, i, c, i+1)
		if t.Limits.ordered() && len(t.Checks) > 1 {
			words = say.New("(%d) %s", i+1, words)
		}
		parts = append(parts, words)
	}
	for i, c := range t.Always {
		words := describePart(t.AlwaysWords, i, c, len(parts)+1)
		parts = append(parts, say.New("at every step: %s", words))
	}
	return parts
}

// describePart returns the author's words at an index, or else a sentence for the check. number is its number among the parts.
func describePart(ofAuthor []string, index int, c command.Command, number int) say.Sayer {
	switch {
	case index < len(ofAuthor) && ofAuthor[index] != "":
		return say.New("%s", ofAuthor[index])
	case c.Spec.Does(command.ExpectsViolation):
		return say.New("the property %v is violated", c.Args["PROPERTY"])
	case c.Spec.Does(command.ExpectsBreach):
		return say.New("a node has breached %v", c.Args["OBLIGATION"])
	case c.Spec.Does(command.SearchesGets):
		return say.Word("a get has missed an acknowledged put")
	case c.Condition() == nil:
		return say.Word("no node has breached the Ready contract")
	}
	words := phrase.Of(c.Condition().String())
	if words == nil {
		words = say.New("condition %d of the task holds", number)
	}
	if c.Spec.Does(command.SearchesSteps) {
		return say.New("at some step: %s", words)
	}
	return words
}

// WordsAbove returns the comment at the end of the lines before a check, without its points. A check that is commented out
// is no part of it, and neither are the words above that check.
func WordsAbove(before []string) string {
	for i, line := range slices.Backward(before) {
		source := strings.Replace(strings.TrimLeft(line, "# \t"), "always ", "expect ", 1)
		if c, _ := command.Parse(source); c.Spec != nil && c.Spec.Checks {
			before = before[i+1:]
			break
		}
	}
	_, words, _ := readComment(before) // a task has no points
	return words
}

// Held is the set of the parts of a goal that hold at a step. A part of Always holds if it has held at each step so far.
type Held uint64

// Has reports whether a part holds. The index is that in Task.Parts, below 64.
func (h Held) Has(index int) bool { return h&(1<<index) != 0 }

// Held returns the parts that hold at the shown step. Outside the attempt, it returns those of the attempt's newest step.
// All parts hold after the goal was reached.
func (a *Attempt) Held() Held {
	if _, ok := a.on.Moves(); !ok {
		return a.progress.heldAt(a.standing.Newest)
	}
	return a.progress.heldAt(max(a.on.At(), a.standing.Start))
}
