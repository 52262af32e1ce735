package player

import (
	"testing"
	"time"
)

func TestOnlyAFloodOfStepsSlowsTheFrames(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name         string
		steps        int
		waited, want time.Duration
	}{
		{"no step", 0, Frame, Frame},
		{"a tick of nine nodes", 90, Frame, Frame},
		{"a flood begins", 500, Frame, floodFrame},
		{"it goes on", 2_000, floodFrame, floodFrame},
		{"three ticks of nine nodes follow it", 270, floodFrame, Frame},
	} {
		if got := NextPoll(c.steps, c.waited); got != c.want {
			t.Errorf("%s: the next poll is after %v, want %v", c.name, got, c.want)
		}
	}
}
