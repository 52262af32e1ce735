package command

import (
	"raftviz/cluster"
	"raftviz/cluster/say"
)

var staleSpec = &Spec{
	Name:    "got-stale",
	Summary: "fail the script unless a get has returned a stale value",
	Help: "A value is stale if a put of another value was acknowledged before, and the asked node has not applied it. " +
		`For "read", use "violated linearizability".`,
	Examples: []string{"got-stale"},
	traits:   traits{onNodes, SearchesGets, keepsClock, causesNoFault, withPrograms},
	Checks:   true,
	Look: func(l *cluster.Lab, at int, _ Args) (say.Sayer, error) {
		if t := l.Step(at).Timing; t != nil && t.StaleGet > 0 {
			return nil, nil
		}
		return nil, NewUnmet("got-stale", say.New("does not hold"), say.New("steps %d-%d have no such get", l.Oldest(), at))
	},
}

// getsStale reports whether a step answers a get with a stale value.
func getsStale(l *cluster.Lab, step int) bool {
	t := l.Step(step).Timing
	return t != nil && step > 0 && t.StaleGet == step
}
