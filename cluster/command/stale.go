package command

import (
	"iter"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

var staleSpec = &Spec{
	Name:    "got-stale",
	Summary: "fail the script unless a get has returned a stale value",
	Help: "A value is stale if a put of another value was acknowledged before, and the asked node has not applied it. " +
		`For "read", use "violated linearizability".`,
	Examples: []string{"got-stale"},
	traits:   traits{onNodes, SearchesGets, keepsClock, causesNoFault},
	Checks:   true,
	Look: func(l *cluster.Lab, at int, _ Args) (say.Sayer, error) {
		for step := l.Oldest(); step <= at; step++ {
			if getsStale(l, step) {
				return nil, nil
			}
		}
		return nil, NewUnmet("got-stale", say.New("does not hold"), say.New("steps %d-%d have no such get", l.Oldest(), at))
	},
}

// getsStale reports whether a step answers a get with a stale value.
func getsStale(l *cluster.Lab, step int) bool {
	s := l.Step(step)
	for i := range s.Events {
		if e := &s.Events[i]; e.Kind == view.Got {
			return e.Subject.(*view.Request).MissedPut(s.View.Node(e.Node).Applied, acknowledgedPuts(l, step)) != nil
		}
	}
	return false
}

// acknowledgedPuts returns the puts that were acknowledged before a step.
func acknowledgedPuts(l *cluster.Lab, before int) iter.Seq[view.AcknowledgedPut] {
	return func(yield func(view.AcknowledgedPut) bool) {
		for step := l.Oldest(); step < before; step++ {
			for _, e := range l.Step(step).Events {
				r, _ := e.Subject.(*view.Request)
				isPut := e.Kind == view.Acknowledged && r.Kind == view.PutRequest
				if isPut && !yield(view.AcknowledgedPut{Put: r, Index: e.Index, Step: step}) {
					return
				}
			}
		}
	}
}
