package ringlayout

// Level is the detail of the ring. The caption and the Ready have the same places with and without numbers.
type Level uint8

// The levels.
const (
	// NoRing is the level of all other views.
	NoRing Level = iota
	// WithoutNumbers is for watching: plain words on the lanes, and timers as bars.
	WithoutNumbers
	// WithNumbers is for debugging: it adds the values that decide what raft does next.
	WithNumbers
)
