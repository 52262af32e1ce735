package diagnose

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// requestErrors are parts of the errors about requests and health checks that fail if a member is slow or has no leader.
var requestErrors = []string{
	"etcdserver: request timed out", "etcdserver: leader changed", "etcdserver: no leader", "context deadline exceeded",
	"timed out sending read state", "/health error", "Health check error",
}

// absorbFailedRequests adds the errors about failed requests to the fault during which they were logged. It returns the
// other unknown errors. The most important incident must come first.
func (h *history) absorbFailedRequests(incidents []Incident) (others []int) {
	faults, absorbed := delayingFaults(incidents), map[int][]int{}
	for _, i := range h.All(evidence.UnknownError) {
		causes := faults.During(h.Lines[i].Member, h.Time(i)-aftermath, h.Time(i)+aftermath)
		if causes == nil || h.Time(i) == 0 || !h.isFailedRequest(i) {
			others = append(others, i)
			continue
		}
		n := slices.Min(causes)
		absorbed[n] = append(absorbed[n], i)
	}
	for n, lines := range absorbed {
		var count uint64
		for _, i := range lines {
			count += h.Lines[i].Count
		}
		text := say.New("number of errors about requests or health checks in this time: %d", count)
		incidents[n].Because = append(incidents[n].Because, Reason{text, h.source(lines[0], last(lines))})
	}
	return others
}

func (h *history) isFailedRequest(line int) bool {
	return slices.ContainsFunc(requestErrors, func(part string) bool { return strings.Contains(h.Text(line).Reason, part) })
}

// delayingFaults returns the indexes of the known faults that delay the requests of each member.
func delayingFaults(incidents []Incident) (faults facts.Index[view.NodeID, int]) {
	for n, in := range incidents {
		if in.group() != knownFaults || in.symptoms&(delays|leaderless) == 0 {
			continue
		}
		span := in.span
		if in.Cause == Killed || in.Cause == Stopped {
			span.To = min(span.To, in.Begin+aftermath) // the others go on without the member, or have lost their quorum
		}
		for _, id := range slices.Concat(in.blamed(), in.affected, in.deposes) {
			faults.Add(id, span, n)
		}
	}
	return faults
}
