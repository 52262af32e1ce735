package safety

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// repeats says where the entries of a put were applied after its MsgProp was duplicated.
type repeats struct {
	// first is the entry that was applied first, nil for none yet.
	first *raftpb.Entry
	// overwrote has the indexes of the later entries that have replaced another value.
	overwrote []uint64
}

// findRepeats records the duplicated puts that a step has applied. was is the view before the step.
func (p *linearizability) findRepeats(was *view.View, s *view.Step) {
	written := map[string]string{}
	for _, e := range s.Events {
		if e.Kind != view.Applied || was.Node(e.Node) == nil {
			continue
		}
		entry := e.Entry()
		put, err := kv.Decode(entry.Data)
		if err != nil {
			continue
		}
		old, inStep := written[put.Key]
		if !inStep {
			old, _ = was.Node(e.Node).KV.Get(put.Key)
		}
		written[put.Key] = put.Val
		if o := valueAt(p.operations, put.ID); o != nil && o.repeats != nil {
			o.repeats.applied(s.View.Node(e.Node).Log, entry, old != put.Val)
		}
	}
}

// applied records that the node with this log has applied an entry of the put. changed says whether the value has changed.
func (r *repeats) applied(log *view.Log, e *raftpb.Entry, changed bool) {
	switch {
	case r.first == nil || !holds(log, r.first): // a node that breaks a rule can apply an entry that is lost later
		r.first = e
	case e.Index > r.first.Index && changed && !slices.Contains(r.overwrote, e.Index):
		r.overwrote = append(r.overwrote, e.Index)
	}
}

// repeatedPutIn describes the second entry of a put if a read has returned its value, and returns nil otherwise.
func (r *register) repeatedPutIn(read *call) *say.Text {
	for _, put := range r.calls {
		if put.operation == nil || put.operation.repeats == nil || put.answer != read.answer {
			continue
		}
		for _, again := range put.operation.repeats.overwrote {
			replaces := func(c call) bool { return !c.read && !c.seen && c.index > again && c.index <= read.index }
			if again <= read.index && !slices.ContainsFunc(r.calls, replaces) {
				return say.New("a duplicated MsgProp. The nodes applied %v at index %d, and again at index %d, where it replaced a newer value. "+
					"raft does not recognize a repeated proposal; the application must do that", put.request, put.operation.repeats.first.Index, again)
			}
		}
	}
	return nil
}
