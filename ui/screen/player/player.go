// Package player decides when a screen that plays shows its next steps, and how many.
package player

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftviz/ui/config"
)

// Player is paused until Start is called. Speed must be set.
type Player struct {
	Speed Speed
	// Motion belongs to the shown step, also while the player is paused.
	Motion      Motion
	on, replays bool
	// generation changes with each pause and each new timer. A timer of an older generation is ignored.
	generation int
}

// Start starts playing. replays is set if the player begins with recorded steps, and ends at the newest one.
func (p *Player) Start(replays bool) { p.on, p.replays = true, replays }

// Pause stops playing.
func (p *Player) Pause() {
	p.on = false
	p.generation++
}

// On reports whether the player plays.
func (p *Player) On() bool { return p.on }

// Replays returns the argument of the last Start.
func (p *Player) Replays() bool { return p.replays }

// Due returns the function for the next timer. It calls play, unless the player has paused or has a newer timer.
func (p *Player) Due(play func()) func() {
	p.generation++
	generation := p.generation
	return func() {
		if p.on && p.generation == generation {
			play()
		}
	}
}

// Steps returns the number of steps for one frame.
func (p *Player) Steps() int { return int(max(p.Speed/framesPerSecond, 1)) }

// Interval returns the time between two frames.
func (p *Player) Interval() time.Duration { return max(time.Second/time.Duration(p.Speed), Frame) }

// ChangeSpeed chooses the next higher speed, or the next lower one if by is -1. It reports whether there is one.
func (p *Player) ChangeSpeed(by int) bool {
	i := slices.Index(config.Speeds, float64(p.Speed)/float64(Normal)) + by
	if i < 0 || i >= len(config.Speeds) {
		return false
	}
	p.Speed, _ = ParseSpeed(config.Speeds[i])
	return true
}

// Speed is in steps per second.
type Speed int

// Normal is the speed 1×.
const Normal Speed = 4

func (s Speed) String() string {
	return fmt.Sprintf("%g×", float64(s)/float64(Normal))
}

// ParseSpeed returns the normal speed multiplied by times. If times is 0, it returns the normal
// speed. ok is false if config.Speeds does not have this number.
func ParseSpeed(times float64) (s Speed, ok bool) {
	times = cmp.Or(times, 1)
	return Speed(times * float64(Normal)), slices.Contains(config.Speeds, times)
}

// framesPerSecond limits how often per second the screen shows new steps.
const framesPerSecond = 16

// Frame is the shortest time for which a step is shown.
const Frame = time.Second / framesPerSecond
