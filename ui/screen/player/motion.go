package player

import "time"

// MotionFrame is the time between two pictures of a motion.
const MotionFrame = time.Second / 30

// Numbers of pictures in a motion. Fewer than minPictures would only flicker.
const minPictures, maxPictures = 4, 10

// Motion counts the pictures in which the things that a step has moved go to their places. The zero value is still.
type Motion struct {
	left, all int
	// waits is set while a timer for the next picture runs.
	waits bool
}

// Start begins the motion of a step that is shown for the given time. If this is too short, nothing moves.
func (m *Motion) Start(shownFor time.Duration) { m.StartSeries(shownFor, 1) }

// StartSeries works like Start, for a step in which several things move one after another.
func (m *Motion) StartSeries(shownFor time.Duration, things int) {
	m.all = min(int(shownFor*3/4/MotionFrame), things*maxPictures)
	if m.left = m.all; m.all < minPictures {
		m.Stop()
	}
}

// Stop puts all things at their places.
func (m *Motion) Stop() { m.left = 0 }

// Left returns the part of the way that is left, from 1 to 0.
func (m *Motion) Left() float64 { return float64(m.left) / float64(m.all+1) }

// NeedsTimer reports whether the caller must start a timer, which calls Next after MotionFrame.
func (m *Motion) NeedsTimer() bool {
	needs := m.left > 0 && !m.waits
	m.waits = m.waits || needs
	return needs
}

// Next goes to the next picture.
func (m *Motion) Next() { m.left, m.waits = max(m.left-1, 0), false }
