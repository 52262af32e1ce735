package seeds

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Text returns the report for a reader.
func (r Report) Text() say.Sayer {
	var l say.Lines
	if r.Changes == "" {
		l.Linef("seeds 1-%d, with the present settings", len(r.Runs))
	} else {
		l.Linef("seeds 1-%d, with %s", len(r.Runs), r.Changes)
	}
	r.addCaveats(&l)
	if spreads := r.spreads(); spreads != nil {
		l.Append(formatTable(spreads))
	}
	if split := r.filter(func(run Run) bool { return run.counts() && run.Totals[SplitVotes] > 0 }); split != nil {
		l.Linef("the votes have split in %d of the runs", len(split))
	}
	for _, p := range view.Properties() {
		if bad := r.filter(func(run Run) bool { return slices.Contains(run.Violated, p) }); bad != nil {
			l.Linef("%v is violated in %d of the runs: seed %s", p, len(bad), formatSeeds(bad))
		}
	}
	return &l
}

// addCaveats names the runs that the table lacks, or has only in part.
func (r Report) addCaveats(l *say.Lines) {
	if omitted := r.filter(func(run Run) bool { return !run.counts() }); omitted != nil {
		l.Linef("the totals leave out %d of the runs, which stopped early: seed %s", len(omitted), formatSeeds(omitted))
		l.Linef("seed %d: %s", omitted[0].Seed, omitted[0].Stopped)
	}
	if cut := r.filter(func(run Run) bool { return run.counts() && run.Stopped != nil }); cut != nil {
		l.Linef("%d of the runs stopped early without a leader: seed %s", len(cut), formatSeeds(cut))
		l.Linef("seed %d: %s", cut[0].Seed, cut[0].Stopped)
	}
	if open := r.filter(func(run Run) bool { return run.counts() && run.endsLeaderless() }); open != nil {
		l.Linef("≥ means at least: the outage has not ended in %d of the runs; run longer", len(open))
	}
	if never := r.filter(func(run Run) bool { return run.counts() && !run.hadLeader() }); never != nil {
		l.Linef("%d of the runs never had a leader; only the ticks without a working leader show that", len(never))
	}
}

func (r Report) filter(keep func(Run) bool) (kept []Run) {
	for _, run := range r.Runs {
		if keep(run) {
			kept = append(kept, run)
		}
	}
	return kept
}

// maxListed is the number of ranges of seeds that a line names. JSON has all seeds.
const maxListed = 20

// formatSeeds returns "2, 5-9".
func formatSeeds(runs []Run) string {
	var parts []string
	for len(runs) > 0 && len(parts) < maxListed {
		count := 1
		for count < len(runs) && runs[count].Seed == runs[0].Seed+count {
			count++
		}
		part := strconv.Itoa(runs[0].Seed)
		if count > 1 {
			part += "-" + strconv.Itoa(runs[count-1].Seed)
		}
		parts, runs = append(parts, part), runs[count:]
	}
	if len(runs) > 0 {
		parts = append(parts, "…")
	}
	return strings.Join(parts, ", ")
}

func formatTable(spreads []spread) *say.Table {
	var t say.Table
	t.Row("", say.Word("median"), say.Word("mean"), say.Word("worst"), say.Word("seed"), say.Word("histogram"))
	for _, s := range spreads {
		mean := fmt.Sprintf("%.1f", float64(s.sum)/float64(len(s.sorted)))
		median, hasBounds := Median(s.sorted), len(s.bounds) > 0
		t.Row(s.figure.Title(), MarkBound(strconv.Itoa(median), hasBounds && slices.Min(s.bounds) <= median),
			MarkBound(mean, hasBounds), MarkBound(strconv.Itoa(s.worst), hasBounds), s.worstSeed, formatHistogram(s.sorted))
	}
	return &t
}

const maxBars = 8

// bars has the heights of a histogram. The first one is only for an empty range.
var bars = []rune("·▁▂▃▄▅▆▇")

// formatHistogram draws a bar for each of some equal ranges, between the lowest and the highest value. It returns "-" if
// all values are equal.
func formatHistogram(sorted []int) string {
	low, high := sorted[0], sorted[len(sorted)-1]
	if low == high {
		return "-"
	}
	width := (high-low)/maxBars + 1
	counts := make([]int, (high-low)/width+1)
	for _, value := range sorted {
		counts[(value-low)/width]++
	}
	most := slices.Max(counts)
	drawn := say.Each(counts, func(count int) rune { return bars[(count*(len(bars)-1)+most-1)/most] })
	return fmt.Sprintf("%d %s %d", low, string(drawn), high)
}
