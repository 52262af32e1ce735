package main

import "testing"

func TestTheIntervalIsThatOfTheSignTest(t *testing.T) {
	for n, want := range map[int]int{1: 0, 5: 0, 6: 1, 10: 2, 20: 6, 40: 14, 100: 40} {
		if got := lowestRank(n); got != want {
			t.Errorf("of %d values, the interval begins with number %d, want %d", n, got, want)
		}
	}
}

func TestASlowRoundCancelsOut(t *testing.T) {
	var results, baseline []result
	for i, speed := range []float64{100, 10, 400, 50, 200, 30, 90, 70, 300, 20} {
		results, baseline = append(results, result{rate: speed * float64(10-i)}), append(baseline, result{rate: speed})
	}
	if got := compare(results, baseline, func(r result) float64 { return r.rate }); got != (interval{5.5, 2, 9}) {
		t.Error(got)
	}
}
