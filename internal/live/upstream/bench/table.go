package main

import (
	"fmt"
	"slices"
	"time"
)

// result has the figures of one cluster, or the medians of several.
type result struct {
	round, program string
	// rate is the number of answered PUTs per second.
	rate float64
	// p50 and p99 are percentiles of the time from a PUT to its answer.
	p50, p99 time.Duration
	// catchUp is the time from the last answer until all nodes had applied all PUTs.
	catchUp time.Duration
	// commitRate is the number of committed PUTs per second until then.
	commitRate float64
	// cpu is the processor time of all three processes per commit.
	cpu time.Duration
	// lost is the percentage of answered PUTs that were not committed.
	lost float64
}

// heading prints the settings and the names of the columns.
func heading(s settings) {
	fmt.Printf("%d connections, %d s; raftviz draws: %v\n\n", s.connections, s.seconds, s.screen)
	fmt.Printf("%-7s %-9s %8s %9s %9s %9s %12s %11s %7s\n", "round", "program", "PUT/s", "p50", "p99", "commit/s", "caught up", "CPU/commit", "lost")
}

func (r result) String() string {
	return fmt.Sprintf("%-7s %-9s %8.0f %6.0f µs %6.0f µs %9.0f %9.1f ms %8.0f µs %5.1f %%", r.round, r.program,
		r.rate, micro(r.p50), micro(r.p99), r.commitRate, micro(r.catchUp)/1000, micro(r.cpu), r.lost)
}

// micro returns a duration in microseconds.
func micro(d time.Duration) float64 { return float64(d) / float64(time.Microsecond) }

// figures are those that summary compares.
var figures = []struct {
	name  string
	value func(result) float64
}{
	{"PUT/s", func(r result) float64 { return r.rate }},
	{"p50", func(r result) float64 { return micro(r.p50) }},
	{"p99", func(r result) float64 { return micro(r.p99) }},
	{"commit/s", func(r result) float64 { return r.commitRate }},
	{"CPU/commit", func(r result) float64 { return micro(r.cpu) }},
}

// summary prints the medians of each program, and compares the first one with each other.
func summary(all []*contender) {
	fmt.Println()
	for _, c := range all {
		fmt.Println(medians(c.results))
	}
	for _, other := range all[1:] {
		fmt.Printf("\n%s divided by %s: the median of the rounds, and its %.0f %% interval\n", all[0].name, other.name, 100*confidence)
		for _, f := range figures {
			fmt.Printf("  %-10s  %v\n", f.name, compare(all[0].results, other.results, f.value))
		}
	}
}

// medians returns the median of each figure.
func medians(of []result) result {
	return result{
		round: "median", program: of[0].program,
		rate:       median(of, func(r result) float64 { return r.rate }),
		p50:        median(of, func(r result) time.Duration { return r.p50 }),
		p99:        median(of, func(r result) time.Duration { return r.p99 }),
		catchUp:    median(of, func(r result) time.Duration { return r.catchUp }),
		commitRate: median(of, func(r result) float64 { return r.commitRate }),
		cpu:        median(of, func(r result) time.Duration { return r.cpu }),
		lost:       median(of, func(r result) float64 { return r.lost }),
	}
}

// median returns the median of one figure.
func median[T float64 | time.Duration](all []result, figure func(result) T) T {
	var values []T
	for _, r := range all {
		values = append(values, figure(r))
	}
	slices.Sort(values)
	return values[len(values)/2]
}
