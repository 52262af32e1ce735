package player

import "time"

const (
	// floodStepsPerSecond is over twice the rate of nine idle nodes. Above it, a frame shows under 1 % of the steps.
	floodStepsPerSecond = 2_000
	// floodFrame is the time between two frames above that rate. At the usual one, drawing would take a tenth of the
	// processor time of a busy cluster. A key still draws its frame at once.
	floodFrame = 4 * Frame
)

// NextPoll returns the time until the next frame of a live cluster, if it has made a number of steps while the last frame waited.
func NextPoll(steps int, waited time.Duration) time.Duration {
	if float64(steps) > floodStepsPerSecond*waited.Seconds() {
		return floodFrame
	}
	return Frame
}
