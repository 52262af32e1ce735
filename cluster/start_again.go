package cluster

import (
	"errors"

	"raftviz/cluster/internal/givenlogs"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/processes"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
)

// This file starts a Lab as another one was started.

// StartAgain starts a new Lab as this one was started, with its files in a temporary directory.
func (l *Lab) StartAgain() (*Lab, error) { return l.StartTraced(nil) }

// StartInMemory is StartAgain for a lab like that of NewInMemory. A lab from Restore keeps real files, which can be large.
func (l *Lab) StartInMemory() (*Lab, error) {
	if l.startAgain != nil {
		return l.StartAgain()
	}
	return newInMemory(l.Sim.Settings, l.Sim.Starter.Given)
}

// StartTraced is StartAgain for a lab that collects the stacks of one step in t.
func (l *Lab) StartTraced(t *raftcalls.Trace) (*Lab, error) {
	if l.startAgain != nil {
		return startWith(l.startAgain, t)
	}
	return newTraced(l.Sim.Settings, "", l.Given(), t)
}

// WithFirstCrash returns a new Lab whose program crashes in step 0, and closes this one, which must have no other step.
func (l *Lab) WithFirstCrash(c processes.LineCrash) (*Lab, error) {
	next, err := labOf(l.Processes().WithFirstCrash(c))
	if err != nil {
		return nil, err
	}
	inherit(next, l)
	if err := l.Close(); err != nil {
		return nil, errors.Join(err, next.Close())
	}
	return next, nil
}

// inherit gives a Lab what a session has set in the one that it replaces.
func inherit(next, old *Lab) {
	next.Files, next.startAgain = old.Files, old.startAgain
	next.Keep(old.Sim.Log.Limit())
	next.Watch(old.Sim.Log.Watch)
}

// ErrGivenLate is the error for logs that are given to a cluster which has begun.
var ErrGivenLate = say.Errorf(`given: this works only before the first step of a new lab, directly after "cluster"`)

// WithGiven returns a Lab that starts as l did, but in which nodes have a given state. command is the line that asks for
// this. The new Lab takes over the directory, so the caller must neither use nor close l any more. If the state is
// refused, l is unchanged. The files stay for a later run only if CheckGiven accepts them.
func (l *Lab) WithGiven(command string, n givenlogs.Node) (*Lab, error) {
	isPlain := l.startAgain == nil && l.Live() == nil && !l.Recorded()
	switch {
	case !isPlain || l.Len() > 1:
		return nil, ErrGivenLate
	case l.Sim.Starter.Resumed:
		return nil, say.Errorf("given: the nodes have started from the files of an earlier run; use a new or empty directory")
	case l.Sim.Settings.Index > 0:
		return nil, say.Errorf(`given: the logs begin at index 1, without a snapshot; remove index= from "cluster"`)
	}
	state, err := l.Sim.Starter.Given.With(command, n, l.Sim.Starter.First)
	if err == nil {
		err = l.Sim.Dir.SetDraft(true)
	}
	if err == nil {
		err = l.Sim.Starter.RemoveNodes()
	}
	if err != nil {
		return nil, say.Errorf("%s: %w", "given", err)
	}
	c := sim.New(l.Sim.Settings, l.Sim.Dir)
	c.Starter.Given, c.Log.SkipsPastFiles = state, l.Sim.Log.SkipsPastFiles
	next, err := labOf(c, c.Starter.Start())
	if err != nil {
		return nil, err
	}
	if next.CheckGiven() == nil {
		if err := c.Dir.SetDraft(false); err != nil {
			return nil, errors.Join(err, next.Close())
		}
	}
	inherit(next, l)
	c.Log.Charge = l.Sim.Log.Charge
	return next, nil
}

// Given returns what WithGiven has given to the nodes.
func (l *Lab) Given() givenlogs.State { return l.Sim.Starter.Given }

// CheckGiven returns an error if the cluster must not make its first step, because an entry that was given as committed
// can be lost. WithGiven cannot know this while more logs can follow.
func (l *Lab) CheckGiven() error {
	if !l.Sim.Starter.Given.Exists() || l.Len() > 1 {
		return nil
	}
	if err := l.Sim.Starter.Given.CheckCommits(); err != nil {
		return say.Errorf("%s: %w", "given", err)
	}
	return nil
}
