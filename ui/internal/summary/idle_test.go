package summary

import (
	"testing"
	"time"

	"raftviz/cluster/view"
)

// tickAt returns a step in which n1 only ticks. n2 runs in another process.
func tickAt(number int, at time.Duration, n2IsWatched bool) *view.Step {
	s := &view.Step{Node: 1, Events: []view.Event{{Kind: view.Ticked, Node: 1}}}
	s.Step, s.Origin = number, &view.Origin{Time: int64(at)}
	s.Nodes = []*view.Node{{ID: 1, Up: true}, {ID: 2, Remote: true, Watched: n2IsWatched}}
	return s
}

func TestAStepAfterSomethingUnseenIsNotIdle(t *testing.T) {
	for _, tt := range []struct {
		name                  string
		pause                 time.Duration
		wasWatched, isWatched bool
		isIdle                bool
	}{
		{name: "a short pause", pause: time.Second - 1, wasWatched: true, isWatched: true, isIdle: true},
		{name: "a long pause", pause: time.Second, wasWatched: true, isWatched: true},
		{name: "a node stays unobserved", isIdle: true},
		{name: "a node becomes unobserved", wasWatched: true},
		{name: "a node becomes observed", isWatched: true},
	} {
		s := &Summary{}
		s.addIdle(tickAt(2, time.Minute+tt.pause, tt.isWatched), tickAt(1, time.Minute, tt.wasWatched), &nodeWork{})
		if isIdle := len(s.idle) > 0; isIdle != tt.isIdle {
			t.Errorf("%s: the step is idle: %v, want %v", tt.name, isIdle, tt.isIdle)
		}
	}
}
