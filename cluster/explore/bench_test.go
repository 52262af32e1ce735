//go:build unix

package explore_test

import (
	"slices"
	"syscall"
	"testing"
	"time"

	"raftviz/cluster/explore"
	"raftviz/cluster/rule"
)

// cpuTime returns the time that the process has run, which does not depend on other processes as the wall clock does.
func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// BenchmarkExplore measures the time to the bug: from the start of a search with the default flags and a broken rule, to
// the shortened script. The iterations begin with the seeds 1, 1001, 2001 and so on, so they share no run.
func BenchmarkExplore(b *testing.B) {
	for _, r := range rule.All() {
		b.Run(r.String(), func(b *testing.B) {
			o := breaking(r)
			o.Workers = 1
			var seconds, lines []float64
			for ; b.Loop(); o.Seed += 1000 {
				began := cpuTime(b)
				f := minimise(b, find(b, o))
				seconds = append(seconds, (cpuTime(b) - began).Seconds())
				lines = append(lines, float64(len(commandsOf(b, f))))
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(median(seconds), "median-cpu-s")
			b.ReportMetric(slices.Max(seconds), "worst-cpu-s")
			b.ReportMetric(median(lines), "median-lines")
			b.ReportMetric(slices.Max(lines), "most-lines")
		})
	}
}

func median(values []float64) float64 {
	slices.Sort(values)
	return (values[len(values)/2] + values[(len(values)-1)/2]) / 2
}

// BenchmarkNothingFound measures seeds in which no node breaks a rule, with the check of recovery.
func BenchmarkNothingFound(b *testing.B) {
	o := options()
	o.Seeds, o.Workers, o.Recovery = 1, 1, true
	var all explore.Result
	for ; b.Loop(); o.Seed++ {
		r := search(b, o)
		if r.Finding != nil {
			b.Fatal(r.Finding.Text)
		}
		all.Steps += r.Steps + r.MoreSteps
	}
	b.ReportMetric(float64(all.Steps)/b.Elapsed().Seconds(), "steps/s")
}
