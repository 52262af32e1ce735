package session

import (
	"raftviz/cluster"
	"raftviz/cluster/say"
)

// maxStepsInTick ends a replay that does not settle. With broken rules or a wrong loop, nodes can answer each other for ever.
const maxStepsInTick = 20_000

// replayer starts the replays of a forecast or a trial, one at a time, and checks their steps.
type replayer struct {
	session *Session
	// checkSession fails if the user cancels, or at a guest's limit.
	checkSession func() error
	// lab is the newest replay. It is nil until that has reached the shown step.
	lab *cluster.Lab
	// steps counts the steps that lab has made in the tick.
	tick, steps int
}

// start returns a new cluster at the shown step. The caller must close it.
func (r *replayer) start() (_ *cluster.Lab, err error) {
	r.lab, r.steps = nil, 0
	r.lab, err = r.session.scratchLab(r.session.Lab().StartInMemory, r.check)
	return r.lab, err
}

// check must be called after each step of the newest replay. Its error ends the replay.
func (r *replayer) check() error {
	if r.lab == nil {
		return r.checkSession()
	}
	if tick := r.lab.View().Tick; tick != r.tick {
		r.tick, r.steps = tick, 0
	}
	if r.steps++; r.steps > maxStepsInTick {
		return say.Errorf("a replay does not settle within %d steps", maxStepsInTick)
	}
	return r.checkSession()
}
