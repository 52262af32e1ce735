package session

import (
	"context"
	"errors"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/flood"
	"raftviz/cluster/say"
)

// runNotingFlood is runWatched, and names a flood in the output or in the error. Only UntilFlood ends the command there,
// because a script must make the same steps in each release.
func (b *branch) runNotingFlood(c command.Command, options []Option, watch func(step int) error) (say.Sayer, error) {
	continued := slices.Contains(options, Continued)
	if !canFlood(c.Whole()) || b.lab.Live() != nil {
		return b.runWatched(c, continued, watch)
	}
	stops := slices.Contains(options, UntilFlood) && canFlood(c) // "first" has its own number of steps
	var detector flood.Detector
	output, err := b.runWatched(c, continued, func(step int) (err error) {
		detector.See(b.lab.Step(step))
		if watch != nil {
			err = watch(step)
		}
		if err == nil && stops && detector.Found != nil {
			return say.Errorf(`%s: stopped early, and "step COUNT" goes on`, c.Spec.Name)
		}
		return err
	})
	userHasStopped := errors.As(err, new(*Break)) || errors.Is(err, context.Canceled)
	switch {
	case detector.Found == nil:
		return output, err
	case endingOf(err) == stoppedEarly && !userHasStopped:
		return output, say.Errorf("%w; %s", err, detector.Found)
	}
	return say.Join([]say.Sayer{output, say.Line("%s", detector.Found)}, ""), err
}

// canFlood reports whether a command goes on for as long as the nodes answer each other.
func canFlood(c command.Command) bool {
	return c.Spec.Does(command.Settles, command.RunsTicks, command.RunsUntil)
}
