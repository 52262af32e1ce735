package reportview

import (
	"cmp"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// reportOn returns a report with the step of a recording at which each incident began.
func (r files) reportOn(recording *cluster.Recording) *frame.Report {
	step, newest := recording.Step, recording.Len()-1
	out := &frame.Report{Files: r, Steps: make([]int, len(r.Incidents)), Unknown: ^view.Facts(0)}
	for _, n := range step(newest).Nodes {
		out.Unknown &= n.Unknown
	}
	var byTime []int
	oldest, p := 0, r.Evidence.Program
	if p != nil {
		oldest = p.Steps.Oldest()
	}
	for i := range r.Incidents {
		if p != nil && i < len(p.Findings) {
			out.Steps[i] = max(p.Findings[i].Step, oldest)
		} else if r.Incidents[i].Begin != 0 || p != nil {
			byTime = append(byTime, i)
		} else {
			out.Steps[i] = r.saved(i, step, newest)
		}
	}
	slices.SortFunc(byTime, func(a, b int) int { return cmp.Compare(r.Incidents[a].Begin, r.Incidents[b].Begin) })
	for at := oldest; len(byTime) > 0; at++ {
		for len(byTime) > 0 && (at == newest || r.clock(step(at)) >= secondOf(r.Incidents[byTime[0]].Begin)) {
			out.Steps[byTime[0]] = at
			byTime = byTime[1:]
		}
	}
	return out
}

// saved returns the step that saved the first record that proves an incident, or the newest step. It is for incidents
// without a time, which come from data directories.
func (r files) saved(incident int, step func(i int) *view.Step, newest int) int {
	if places := r.Sources(incident); len(places) > 0 {
		for at := range newest {
			if s := step(at).Source(); s != nil && s.File == places[0].File && s.Offset >= places[0].Offset {
				return at
			}
		}
	}
	return newest
}

// secondOf returns the beginning of a time's second. The headline of an incident has it.
func secondOf(time int64) int64 { return time - time%1e9 }

// clock returns the time of a step by a common clock of all members.
func (r files) clock(s *view.Step) int64 {
	if m := r.Evidence.Member(s.Node); m != nil {
		return s.Time() - m.ClockAhead
	}
	return s.Time()
}
