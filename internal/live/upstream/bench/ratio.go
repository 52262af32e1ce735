package main

import (
	"fmt"
	"math"
	"slices"
)

// confidence is the probability with which an interval contains the true median.
const confidence = 0.95

// interval is the median of some ratios, with its confidence interval. low and high are 0 if there are too few ratios.
type interval struct{ median, low, high float64 }

// compare divides a figure of each round by that of the baseline in the same round. A slow phase of the machine then
// cancels out.
func compare(results, baseline []result, figure func(result) float64) interval {
	ratios := make([]float64, len(results))
	for i := range results {
		ratios[i] = figure(results[i]) / figure(baseline[i])
	}
	slices.Sort(ratios)
	n := len(ratios)
	in := interval{median: (ratios[(n-1)/2] + ratios[n/2]) / 2}
	if rank := lowestRank(n); rank > 0 {
		in.low, in.high = ratios[rank-1], ratios[n-rank]
	}
	return in
}

// lowestRank returns the rank, from 1, of the value with which the interval for the median of n values begins. It is 0 if
// there is none. This is the sign test: each value is below the median with a probability of one half.
func lowestRank(n int) (rank int) {
	logExactly := -float64(n) * math.Ln2 // the probability that exactly `rank` values are below it
	for atMost := math.Exp(logExactly); atMost <= (1-confidence)/2; atMost += math.Exp(logExactly) {
		logExactly += math.Log(float64(n-rank) / float64(rank+1))
		rank++
	}
	return rank
}

func (in interval) String() string {
	if in.high == 0 {
		return fmt.Sprintf("%.2f (too few rounds for an interval)", in.median)
	}
	return fmt.Sprintf("%.2f (%.2f to %.2f)", in.median, in.low, in.high)
}
