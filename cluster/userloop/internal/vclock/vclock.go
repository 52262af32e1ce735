// Package vclock has vector clocks, which say what happens before what in the sense of Go's memory model.
package vclock

import (
	"cmp"
	"slices"
)

// Epoch is the work of a goroutine between two synchronisations. All goroutines take their times from one counter.
type Epoch struct{ Goroutine, Time int }

// Clock has the last known Epoch of some goroutines, sorted by goroutine. It is immutable.
type Clock []Epoch

// Has reports whether an Epoch happens before the clock.
func (c Clock) Has(e Epoch) bool {
	i, found := slices.BinarySearchFunc(c, e.Goroutine, func(e Epoch, g int) int { return cmp.Compare(e.Goroutine, g) })
	return found && c[i].Time >= e.Time
}

// Join returns a clock with the Epochs of both. It leaves out those before the time `from`, so that a clock does not
// grow with each goroutine that has ever run.
func (c Clock) Join(other Clock, from int) Clock {
	joined := make(Clock, 0, max(len(c), len(other))+1)
	for len(c) > 0 || len(other) > 0 {
		var next Epoch
		switch {
		case len(other) == 0, len(c) > 0 && c[0].Goroutine < other[0].Goroutine:
			next, c = c[0], c[1:]
		case len(c) == 0, other[0].Goroutine < c[0].Goroutine:
			next, other = other[0], other[1:]
		default:
			next = Epoch{c[0].Goroutine, max(c[0].Time, other[0].Time)}
			c, other = c[1:], other[1:]
		}
		if next.Time >= from {
			joined = append(joined, next)
		}
	}
	return joined
}

// Moment is an Epoch with all that happens before it. Zero moments follow each other.
type Moment struct {
	Epoch
	Past Clock
}

// Follows reports whether an Epoch happens before the moment, or is its own.
func (m Moment) Follows(e Epoch) bool {
	if e.Goroutine == m.Goroutine {
		return e.Time <= m.Time
	}
	return m.Past.Has(e)
}
