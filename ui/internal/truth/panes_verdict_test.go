package truth

import (
	"fmt"
	"math"
	"slices"

	"raftviz/cluster/view"
)

// This file has the checks of what the pane of the operations says about linearizability.

func verdictChecks() checks {
	checked := func(s *statement) int {
		return count(s.requestsUpTo(s.pane().f.Verdict.Step), func(r *view.Request) bool { return r.Kind != view.GetRequest })
	}
	newer := fact(func(s *statement) bool {
		return len(s.requestsUpTo(s.pane().f.Verdict.Step))+s.int(0) == len(s.requestsUpTo(s.at))
	})
	unchecked := fact(func(s *statement) bool { return s.pane().f.Verdict == nil })
	return checks{
		"✓ linearizable up to step %d (%s)": fact(func(s *statement) bool { return s.hasLinearization(s.int(0)) }),
		"✗ not linearizable: %s":            fact(func(s *statement) bool { return !s.hasLinearization(s.at) }),
		"1 operation":                       fact(func(s *statement) bool { return checked(s) == 1 }),
		"%d operations":                     fact(func(s *statement) bool { return checked(s) == s.int(0) }),
		"without GETs": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.requestsUpTo(s.at), func(r *view.Request) bool { return r.Kind == view.GetRequest })
		}),
		"linearizability: only puts and reads are checked": fact(func(s *statement) bool { return checked(s) == 0 }),

		"; %d not checked": newer, "; %d not checked, :check checks them": newer,
		"linearizability: not checked yet": unchecked, "linearizability: not checked; :check checks it": unchecked, "not checked; :check checks it": unchecked,
	}.and(elsewhere("linearizability: no read was answered up to step %d"))
}

// timedRequest is a request with the step of its answer, which is math.MaxInt for none.
type timedRequest struct {
	*view.Request
	answered int
}

// hasLinearization reports whether the puts and reads up to a step have an order that explains each answer.
func (m *moment) hasLinearization(last int) bool {
	byKey := map[string][]timedRequest{}
	for _, r := range m.requestsUpTo(last) {
		e, step := m.endOfRequest(r, view.Acknowledged)
		switch {
		case e != nil && step <= last:
			byKey[r.Key] = append(byKey[r.Key], timedRequest{e.Request(), step})
		case r.Kind == view.PutRequest && m.step(r.Step).Refusal() == nil:
			byKey[r.Key] = append(byKey[r.Key], timedRequest{r, math.MaxInt})
		}
	}
	return every(sortedKeys(byKey), func(key string) bool {
		// A put without an answer matters only if a read has seen it.
		requests := slices.DeleteFunc(slices.Clone(byKey[key]), func(put timedRequest) bool {
			sees := func(r timedRequest) bool { return r.Kind == view.ReadRequest && r.Value == put.Value }
			return put.answered == math.MaxInt && !slices.ContainsFunc(byKey[key], sees)
		})
		return canOrderRequests(requests, "", map[string]bool{})
	})
}

// canOrderRequests tries each order of the remaining requests of a key that has a value. failed has the states that were tried.
func canOrderRequests(rest []timedRequest, value string, failed map[string]bool) bool {
	state := value
	for _, r := range rest {
		state += fmt.Sprint(" ", r.ID)
	}
	if len(rest) == 0 || failed[state] {
		return len(rest) == 0
	}
	for i, next := range rest {
		canBeFirst := every(rest, func(other timedRequest) bool { return other.answered >= next.Step })
		isPossible := next.Kind == view.PutRequest || next.Value == value
		if canBeFirst && isPossible && canOrderRequests(slices.Concat(rest[:i], rest[i+1:]), next.Value, failed) {
			return true
		}
	}
	failed[state] = true
	return false
}
