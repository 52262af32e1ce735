package subject

import (
	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// Arrival is how the user has come to the shown step.
type Arrival struct {
	// Line is the last command, "" for none. ByKey is set if the user has not typed it.
	Line  string
	ByKey bool
	// StoodStill is set if it has found the cluster idle, without waiting for two election timeouts.
	StoodStill bool
	// From is the step that was shown before it. It is negative if the caption need not count the way.
	From int
}

// GoesByReady reports whether a command is "next" or "prev".
func GoesByReady(line string) bool {
	return command.SpecOf(line).Does(command.RunsToReady, command.GoesBackToReady)
}

// TickedAll reports whether the last command has ticked every node.
func (a Arrival) TickedAll() bool {
	c, err := command.Parse(a.Line)
	return err == nil && c.TicksAll()
}

// WentByStep reports whether the last command was about the shown step, and not about a state or a Ready.
func (s Steps) WentByStep(a Arrival) bool {
	spec := command.SpecOf(a.Line)
	goesFar := GoesByReady(a.Line) || spec.Does(command.Settles, command.RunsUntil, command.RunsTicks)
	return spec != nil && !spec.Checks && !goesFar && !s.Plays
}

// EndedIdle reports whether "next" has found the cluster idle at the shown step.
func (s Steps) EndedIdle(a Arrival) bool {
	if !GoesByReady(a.Line) {
		return false
	}
	_, idle := s.Lab.Idle(s.ownStep().Step)
	return idle || a.StoodStill
}

// ShowsIdleHeartbeats reports whether "next" has gone to a Ready with heartbeats, because the cluster is idle.
func (s Steps) ShowsIdleHeartbeats(a Arrival) bool {
	return s.EndedIdle(a) && s.ownStep().Kind == view.KindTake && s.ownStep().NewReady() == nil
}
