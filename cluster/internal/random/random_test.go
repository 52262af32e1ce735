package random

import "testing"

func TestBelowIsAPureFunction(t *testing.T) {
	for key := range uint64(100) {
		if a, b := Below(10, 7, key, 1), Below(10, 7, key, 1); a != b {
			t.Fatalf("key %d gives %d and %d", key, a, b)
		}
	}
}

// Every number is about equally frequent, for every seed. A cluster in which all election
// timeouts are equal would never elect a leader.
func TestBelowIsSpreadEvenly(t *testing.T) {
	const draws, sides = 10_000, 10
	for seed := range uint64(5) {
		var counts [sides]int
		for key := range uint64(draws) {
			counts[Below(sides, seed, key/10, key%10)]++
		}
		for side, n := range counts {
			if n < draws/sides*8/10 || n > draws/sides*12/10 {
				t.Errorf("seed %d: %d comes up %d times in %d", seed, side, n, draws)
			}
		}
	}
}
