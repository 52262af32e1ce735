package story

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/membernews"
	"raftviz/ui/internal/caption/ticksummary"
)

// earlier has events of a node since its previous Ready, nil for none. A Ready itself has only the new state.
type earlier struct {
	steppedDown, overwrote, indexedRead *view.Event
	// backtrack is the newest result of view.Step.Backtrack.
	backtrack *say.Text
	// autoLeave is the newest result of membernews.FindAutoLeave, and replacedChange tells of a change that raft has replaced.
	autoLeave      *raftpb.Entry
	replacedChange *say.Text
}

// earlierThan returns those events of the node that takes a Ready in the step `at`.
func earlierThan(step func(int) *view.Step, oldest, at int) (found earlier) {
	id := step(at).Node
	for i := at; i >= max(oldest, at-lookBack); i-- {
		s := step(i)
		if s.Node != id {
			continue
		}
		if isPrevious := s.Kind == view.KindTake && i < at; isPrevious || !s.View.Node(id).Up {
			break
		}
		if found.backtrack == nil && i > oldest {
			found.backtrack = s.Backtrack(&step(i - 1).View)
		}
		if found.autoLeave == nil && i > oldest {
			found.autoLeave = membernews.FindAutoLeave(&step(i-1).View, s)
		}
		for k := range s.Events {
			switch e := &s.Events[k]; e.Kind {
			case view.Refused:
				if e.ReplacedChange() && found.replacedChange == nil {
					found.replacedChange = ticksummary.SayReplacedChange(s, e)
				}
			case view.SteppedDown:
				found.steppedDown = e
			case view.ReadIndexed:
				found.indexedRead = e
			case view.Overwrote:
				found.overwrote = e
			}
		}
	}
	return found
}

// replaced tells about the entries that those of the Ready replace.
func (c caption) replaced() *say.Text {
	e := c.overwrote
	if e == nil || len(c.Entries) == 0 {
		return nil
	}
	lost := c.last([]raftpb.Entry{*e.Entry()})
	if e.RemovedEntryCount() > 0 {
		return say.New("%v overwrites %s and %d more, because the leader has an entry of term %d there.", e.Node, lost, e.RemovedEntryCount(), e.Term)
	}
	return say.New("%v overwrites %s, because the leader has an entry of term %d there.", e.Node, lost, e.Term)
}
