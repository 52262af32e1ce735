package explore

import (
	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/say"
)

// Story tells a finding in plain words.
type Story struct {
	// Sentences has the promise, the faults and the harm. There are at most three.
	Sentences []harmstory.Sentence
	// Mistake is that of the loop. It is zero for a loop in Go, and if the run shows none.
	Mistake harmstory.Mistake
}

// Story replays a finding of raftviz's own nodes, and tells it.
func (f *Finding) Story() (*Story, error) {
	p := f.goal().inMemory()
	p.patience = 0 // the lines have the check of recovery
	if _, err := p.play(f.Lines); err != nil {
		return nil, err
	}
	run := engine.RunOf(p.Lab, p.Steps())
	var harm *say.Text
	switch f.Kind() {
	case NoRecovery:
		harm = run.SayWait(f.Node, p.probeKey())
	case nodeFailure:
		harm, _ = run.SayStop()
	default:
		harm = run.SayViolation()
	}
	cause := run.Cause()
	return &Story{Sentences: run.Tell(cause, harm), Mistake: run.Mistake(cause)}, nil
}
