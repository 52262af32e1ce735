package view

import "iter"

// AcknowledgedPut is a put with the index of its entry, and the step in which it was acknowledged.
type AcknowledgedPut struct {
	Put   *Request
	Index uint64
	Step  int
}

// MissedPut returns the put that makes the answer r of a get or a read stale, nil if it is not stale. That is the key's
// newest put that was acknowledged before the client asked, if it has another value and the asked node has not applied it.
// applied is that node's index at the answer. The puts can have any order.
func (r *Request) MissedPut(applied uint64, puts iter.Seq[AcknowledgedPut]) *Request {
	var newest AcknowledgedPut
	for p := range puts {
		// Two puts have the same index only after a violation. Then the first one counts.
		isNewer := p.Index > newest.Index || p.Index == newest.Index && p.Step < newest.Step
		if isNewer && p.Step < r.Step && p.Put.Key == r.Key {
			newest = p
		}
	}
	if newest.Index <= applied || r.Found && r.Value == newest.Put.Value {
		return nil
	}
	return newest.Put
}
