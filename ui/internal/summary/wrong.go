package summary

import (
	"slices"

	"raftviz/cluster/view"
)

// addComparison adds the comparison that a step has ended, if it has found a wrong answer.
func (s *Summary) addComparison(step *view.Step) {
	if step.Timing == nil {
		return
	}
	if c := step.Timing.Compared; c != nil && c.Step == step.Step && c.FirstWrong() != nil {
		s.failed = append(s.failed, c)
	}
}

// DisputedBy returns the first comparison up to a step that has got the answer of a get or a read too, from the same node,
// and disputes it. It returns nil for none.
func (s *Summary) DisputedBy(o *Operation, step int) *view.Comparison {
	if o.Kind == view.PutRequest || o.FateAt(step) != Acknowledged {
		return nil
	}
	for _, c := range s.failed {
		disputes := func(row view.ComparedRow) bool { return row.Key == o.Key && isDisputed(c, &row, o) }
		if c.Step <= step && slices.ContainsFunc(c.Rows, disputes) && !s.hasPutBetween(o.Key, o.applied, c.Applied) {
			return c
		}
	}
	return nil
}

// IsDisputed is DisputedBy for the event that answers a request.
func (s *Summary) IsDisputed(e *view.Event, step int) bool {
	if len(s.failed) == 0 || e.Kind != view.Got && e.Kind != view.Acknowledged {
		return false
	}
	r := e.Request()
	i, ok := s.Find(r.Step, r.ID)
	return ok && s.DisputedBy(&s.Operations[i], step) != nil
}

func isDisputed(c *view.Comparison, row *view.ComparedRow, o *Operation) bool {
	i := slices.Index(c.Nodes, o.Node)
	if i < 0 || !row.Disputes(c.Nodes, o.Node) {
		return false
	}
	answer := row.Answers[i]
	return answer.ShowsStore() && answer.HasValue() == o.Found && (!o.Found || answer.Body == o.Value)
}

// hasPutBetween reports whether a put of a key is committed after one of two indexes, and up to the other.
func (s *Summary) hasPutBetween(key string, a, b uint64) bool {
	return a != b && slices.ContainsFunc(s.Operations, func(put Operation) bool {
		isCommitted := put.Kind == view.PutRequest && put.Committed > 0
		return isCommitted && put.Key == key && put.Index > min(a, b) && put.Index <= max(a, b)
	})
}
