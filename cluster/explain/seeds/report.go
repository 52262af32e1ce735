package seeds

import (
	"maps"
	"math"
	"slices"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Report has the runs of at least one seed with the same settings, by seed.
type Report struct {
	// Changes has the settings that differ from those of the branch, "" for none.
	Changes string
	Runs    []Run
}

// ranking has the figures that make one run worse than another, the most important first.
var ranking = []Figure{UnansweredPuts, LeaderlessLater, LongestWait, DiskBlocked, Elections, Leaderless}

// SayRanking tells how WorstSeed chooses.
func SayRanking() say.Sayer {
	return say.Line("runs rank by violations, timeouts, unanswered puts, outages, waits")
}

// WorstSeed returns the seed of the worst run. A violation is worst, and then a run that has timed out or has elected nobody.
// A run that has stopped for another reason has no comparable totals, so it comes last.
func (r Report) WorstSeed() int {
	score := func(run Run) []int {
		all := []int{len(run.Violated)}
		switch {
		case run.Stopped != nil && !run.TimedOut:
			return all
		case run.TimedOut || !run.hadLeader():
			return append(all, math.MaxInt)
		}
		return append(all, say.Each(ranking, func(f Figure) int { return run.Totals[f] })...)
	}
	return slices.MaxFunc(r.Runs, func(a, b Run) int { return slices.Compare(score(a), score(b)) }).Seed
}

// spread has the values of a figure in the runs that count.
type spread struct {
	figure Figure
	// sorted has at least one value.
	sorted           []int
	worst, worstSeed int
	sum              int
	// bounds has the values that are only lower bounds.
	bounds []int
}

func (r Report) spreads() (all []spread) {
	for f := range Count {
		s := spread{figure: f, worst: -1}
		for _, run := range r.Runs {
			value, has := run.Totals[f]
			if !has || !run.counts() {
				continue
			}
			s.sorted, s.sum = append(s.sorted, value), s.sum+value
			if run.Totals.IsLowerBound(f) {
				s.bounds = append(s.bounds, value)
			}
			if value > s.worst {
				s.worst, s.worstSeed = value, run.Seed
			}
		}
		if s.sorted != nil {
			slices.Sort(s.sorted)
			all = append(all, s)
		}
	}
	return all
}

// Record returns the report for JSON.
func (r Report) Record() record.Seeds {
	out := record.Seeds{Changes: r.Changes, WorstSeed: r.WorstSeed(), Totals: []record.Spread{}}
	for _, run := range r.Runs {
		one := record.SeedRun{Seed: run.Seed, Stopped: run.Stopped.String(), Violated: say.Each(run.Violated, view.Property.String)}
		for _, f := range slices.Sorted(maps.Keys(run.Totals)) {
			one.Totals = append(one.Totals, record.Total{Name: f.Name(), Value: run.Totals[f]})
		}
		out.Seeds = append(out.Seeds, one)
	}
	for _, s := range r.spreads() {
		out.Totals = append(out.Totals, record.Spread{Name: s.figure.Name(), Median: Median(s.sorted), Worst: s.worst, WorstSeed: s.worstSeed})
	}
	return out
}
