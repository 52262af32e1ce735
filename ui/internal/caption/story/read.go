package story

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/summary"
)

// lastRead returns the last linearizable read among the recent operations, nil if there is none.
func (t *teller) lastRead() *summary.Operation {
	all := t.past.OperationsUpTo(t.at)
	recent := all[max(len(all)-lookBack, 0):]
	for i := range slices.Backward(recent) {
		if recent[i].Kind == view.ReadRequest {
			return &recent[i]
		}
	}
	return nil
}

// read tells about the last read. The captions of the Readies tell how the leader confirms it.
func (t *teller) read() Line {
	o := t.lastRead()
	if o == nil {
		return Line{}
	}
	key := grid.Clip(o.Brief().Key, maxWritten)
	switch fate := o.FateAt(t.at); {
	case fate == summary.Pending:
		l := ongoing(o.Asked, say.New("The read of %s waits until %v has a confirmed read index, and has applied it.", key, o.Node))
		if !seesApplying(t.Node(o.Node)) {
			l.Text = say.New("The read of %s has no answer from %v yet.", key, o.Node)
		}
		l.Ended = !t.reached(t.Node(o.Node))
		return l
	case fate != summary.Acknowledged:
		return ended(o.End, say.New("The read of %s gets no answer from %v.", key, o.Node))
	case o.Found:
		return ended(o.End, say.New("%v has answered the read with %s.", o.Node, written(o)))
	}
	return ended(o.End, say.New("%v has answered the read: %s has no value.", o.Node, key))
}
