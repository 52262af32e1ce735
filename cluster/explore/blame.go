package explore

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/say"
)

// blameOf says whether the broken rules and the loops of a finding are its cause. They are only if the script passes
// without them.
func blameOf(f *Finding) (string, error) {
	var suspects []string
	for _, l := range engine.ParseAll(f.faults()) {
		if l.Does(engine.Misbehaviour...) {
			suspects = append(suspects, fmt.Sprintf("`%s`", l.Text))
		}
	}
	if len(suspects) == 0 {
		return blameRaft(f), nil
	}
	found, err := withoutMisbehaviour(f)
	named := strings.Join(suspects, " and ")
	if found != nil {
		return fmt.Sprintf("It is not certain that %s is the cause. Without it, the script has this problem: %s.", named, found.Text), err
	}
	return fmt.Sprintf("The cause is %s: without it, the same actions do no harm.", named), err
}

// withoutMisbehaviour plays the lines of a finding with correct nodes, and returns their finding, nil for none.
func withoutMisbehaviour(f *Finding) (*Finding, error) {
	p := goal{contract: f.breached != 0, patience: f.goal().patience, key: f.key}.inMemory()
	correct := slices.DeleteFunc(engine.ParseAll(f.faults()), func(l engine.Line) bool { return l.Does(engine.Misbehaviour...) })
	return p.play(append(say.Each(correct, func(l engine.Line) string { return l.Text }), "check"))
}

// needsMisbehaviour reports whether a finding has a broken rule or a loop, and does not occur without them.
func needsMisbehaviour(f *Finding) (bool, error) {
	if !engine.AnyDoes(f.Lines, engine.Misbehaviour...) {
		return false, nil
	}
	without, err := withoutMisbehaviour(f)
	return without == nil || !without.like(f), err
}

// blameRaft names the cause of a finding in which each node has the usual loop.
func blameRaft(f *Finding) string {
	const correct = "The script needs no broken rule, and each node has the usual Ready loop"
	switch {
	case f.hasKnownCause:
		return correct + ": raft itself is the cause."
	case engine.AnyDoes(f.Lines, command.LosesFiles):
		return correct + ". But a node loses its files, which Raft does not allow."
	}
	return correct + ". So the cause is raft itself, or a bug of raftviz."
}
