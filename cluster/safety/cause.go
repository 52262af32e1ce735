package safety

import (
	"slices"

	"raftviz/cluster/say"
)

// A cluster can give answers that are not linearizable although each node keeps the Ready contract. The causes are a
// lease, a duplicated MsgReadIndex, a read with only one voter on raft 3.7.0 (stale_read.go), and a duplicated MsgProp (repeated_put.go).

// cause returns the known causes that make calls not linearizable, nil for none. A read is a suspect if the steps show
// that one of the causes has decided its answer. cause names suspects only if the other calls are linearizable, and it
// names only those that are needed for this.
func (p *linearizability) cause(r *register, wrong *wrongPart) *say.Text {
	suspects := map[*operation]*say.Text{}
	for i := range wrong.calls {
		if c := &wrong.calls[i]; c.read {
			if text := p.causeOfAnswer(r, c); text != nil {
				suspects[c.operation] = text
			}
		}
	}
	suffice := func() bool {
		others := slices.DeleteFunc(slices.Clone(wrong.calls), func(c call) bool { return suspects[c.operation] != nil })
		return r.linearizable(wrong.begins, others)
	}
	if len(suspects) == 0 || !suffice() {
		return nil
	}
	var causes *say.Text
	for _, c := range wrong.calls {
		text := suspects[c.operation]
		if text == nil {
			continue
		}
		delete(suspects, c.operation)
		if suffice() {
			continue
		}
		suspects[c.operation] = text
		if causes == nil {
			causes = text
		} else {
			causes = say.New("%s. Also: %s", causes, text)
		}
	}
	return causes
}

// causeOfAnswer returns the known cause that has decided the answer of a read, nil for none.
func (p *linearizability) causeOfAnswer(r *register, read *call) *say.Text {
	if newer := r.missedBy(read); newer != nil {
		return p.causeOfStaleRead(read.operation, newer.operation)
	}
	return r.repeatedPutIn(read)
}

// missedBy returns the call with the highest index that makes a read stale, nil for none. Such a call was answered before
// the read was requested, is later in the log, and has another value.
func (r *register) missedBy(read *call) (newest *call) {
	for i := range r.calls {
		c := &r.calls[i]
		endedBefore := c.operation != nil && !c.seen && c.answered < read.asked
		hasNewerValue := c.index > read.index && c.answer != read.answer
		isNewest := newest == nil || c.index > newest.index
		if endedBefore && hasNewerValue && isNewest {
			newest = c
		}
	}
	return newest
}
