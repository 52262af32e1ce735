package subject

import (
	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// Arrival is how the user has come to the shown step.
type Arrival struct {
	// Line is the last command, zero for none. ByKey is set if the user has not typed it.
	Line  command.Line
	ByKey bool
	// StoodStill is set if it has found the cluster idle, without waiting for two election timeouts.
	StoodStill bool
	// From is the step that was shown before it. It is negative if the caption need not count the way.
	From int
}

// WentByStep reports whether the last command was about the shown step, and not about a state or a Ready.
func (s Steps) WentByStep(a Arrival) bool {
	spec := a.Line.Spec
	goesFar := a.Line.GoesByReady() || spec.Does(command.Settles, command.RunsUntil, command.RunsTicks)
	return spec != nil && !spec.Checks && !goesFar && !s.Plays
}

// EndedIdle reports whether "next" has found the cluster idle at the shown step.
func (s Steps) EndedIdle(a Arrival) bool {
	if !a.Line.GoesByReady() {
		return false
	}
	_, idle := act.Idle(s.Lab.Sim, s.ownStep().Step)
	return idle || a.StoodStill
}

// ShowsIdleHeartbeats reports whether "next" has gone to a Ready with heartbeats, because the cluster is idle.
func (s Steps) ShowsIdleHeartbeats(a Arrival) bool {
	return s.EndedIdle(a) && s.ownStep().Kind == view.KindTake && s.ownStep().NewReady() == nil
}
