//go:build race

package screen

// raceEnabled reports whether the race detector is on.
const raceEnabled = true
