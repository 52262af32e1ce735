package story

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// losses has the events in which a node has lost its lead or entries since its previous Ready. They are nil for none. A
// Ready itself has only the new state.
type losses struct{ steppedDown, overwrote *view.Event }

// lossesBefore returns the losses of the node that takes a Ready in the step `at`.
func lossesBefore(step func(int) *view.Step, oldest, at int) (l losses) {
	id := step(at).Node
	for i := at; i >= max(oldest, at-lookBack); i-- {
		s := step(i)
		if s.Node != id {
			continue
		}
		if isPrevious := s.Kind == view.KindTake && i < at; isPrevious || !s.View.Node(id).Up {
			break
		}
		for k := range s.Events {
			switch e := &s.Events[k]; e.Kind {
			case view.SteppedDown:
				l.steppedDown = e
			case view.Overwrote:
				l.overwrote = e
			}
		}
	}
	return l
}

// replaced tells about the entries that those of the Ready replace.
func (c caption) replaced() *say.Text {
	e := c.overwrote
	if e == nil || len(c.Entries) == 0 {
		return nil
	}
	lost := c.last([]raftpb.Entry{*e.Subject.(*raftpb.Entry)})
	if e.Count > 0 {
		return say.New("%v overwrites %s and %d more, because the leader has %d/%d there.", e.Node, lost, e.Count, e.Term, e.Index)
	}
	return say.New("%v overwrites %s, because the leader has %d/%d there.", e.Node, lost, e.Term, e.Index)
}
