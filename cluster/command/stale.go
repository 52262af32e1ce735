package command

import (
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
			get := e.Subject.(*view.Request)
			value, index := newestPut(l, get.Key, step)
			return index > s.View.Node(e.Node).Applied && (!get.Found || get.Value != value)
		}
	}
	return false
}

// newestPut returns the put of a key with the highest index that was acknowledged before a step. The index is 0 for none.
func newestPut(l *cluster.Lab, key string, before int) (value string, index uint64) {
	for step := l.Oldest(); step < before; step++ {
		for _, e := range l.Step(step).Events {
			if e.Kind != view.Acknowledged || e.Index <= index {
				continue
			}
			if r := e.Subject.(*view.Request); r.Kind == view.PutRequest && r.Key == key {
				value, index = r.Value, e.Index
			}
		}
	}
	return value, index
}
