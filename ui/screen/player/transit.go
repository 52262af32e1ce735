package player

import (
	"time"

	"raftviz/cluster/view"
)

// Picture is a step, and the part of its motion that is left. It is shown for MotionFrame.
type Picture struct {
	Step   int
	Motion float64
}

// transitTimes are the allowances of a transit. The way from one Ready to the next usually takes less than a second.
var transitTimes = [interests]allowance{
	idle:     {usual: 15 * time.Millisecond, most: 200 * time.Millisecond},
	beat:     {usual: 30 * time.Millisecond, most: 200 * time.Millisecond},
	routine:  {usual: 70 * time.Millisecond, most: 400 * time.Millisecond},
	moving:   {usual: 240 * time.Millisecond, most: time.Second},
	event:    {usual: 240 * time.Millisecond, most: time.Second},
	decisive: {usual: 240 * time.Millisecond, most: time.Second},
}

// Transit returns the pictures that quickly show the steps between from and to, without these two.
func Transit(read func(step int) *view.Step, from, to int, speed Speed) (pictures []Picture) {
	steps, counts := Subject{}.interestsOf(read, from, to)
	var due time.Duration // short steps share a picture
	for i, in := range steps {
		due += transitTimes[in].ofOne(counts[in]) * time.Duration(Normal) / time.Duration(speed)
		all := int(due / MotionFrame)
		due %= MotionFrame
		for left := all - 1; left >= 0; left-- {
			pictures = append(pictures, Picture{Step: from + 1 + i, Motion: float64(left) / float64(all)})
		}
	}
	return pictures
}
