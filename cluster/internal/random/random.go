// Package random derives pseudo-random numbers from a seed. The same seed gives the same numbers on
// every machine.
package random

// Below returns a number in 0..n-1 that depends only on its arguments. n is at least 1. key says
// what the number is for, for example a message's number or a node's term.
//
// The algorithm is splitmix64 (Steele, Lea and Flood 2014), with one step per word of the key. It
// is fast enough to run after every call into raft.
func Below(n int, seed uint64, key ...uint64) int {
	x := mix(seed)
	for _, k := range key {
		x = mix(x ^ k)
	}
	return int(x % uint64(n))
}

func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// Stream is a sequence of numbers from one seed. It is not safe for concurrent use.
type Stream struct{ seed, drawn uint64 }

// NewStream returns the stream of a seed.
func NewStream(seed uint64) *Stream { return &Stream{seed: seed} }

// Below returns the next number, in 0..n-1. n is at least 1.
func (s *Stream) Below(n int) int {
	s.drawn++
	return Below(n, s.seed, s.drawn)
}

// OneIn returns true with a probability of 1/n. n is at least 1.
func (s *Stream) OneIn(n int) bool { return s.Below(n) == 0 }

// Between returns the next number, in low..high.
func (s *Stream) Between(low, high int) int { return low + s.Below(high-low+1) }
