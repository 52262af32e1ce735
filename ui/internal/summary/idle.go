package summary

import (
	"slices"
	"sort"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// Idle is a range of steps that have only ticks, and heartbeats that change nothing.
type Idle struct {
	First, Last int
	// Rounds has the steps in which a leader sends its heartbeats. It must not be changed.
	Rounds []int
	// firstLoss is the first step that loses a heartbeat or an answer, 0 for none.
	firstLoss int
}

func (i Idle) step() int { return i.First }

// Within returns the part of the range in the steps first..last.
func (i Idle) Within(first, last int) Idle {
	i.First, i.Last = max(i.First, first), min(i.Last, last)
	i.Rounds = i.Rounds[sort.SearchInts(i.Rounds, i.First):]
	i.Rounds = i.Rounds[:sort.SearchInts(i.Rounds, i.Last+1)]
	return i
}

// HasLost reports whether a message was lost since the cluster became idle, up to the step Last.
func (i Idle) HasLost() bool { return i.firstLoss > 0 && i.firstLoss <= i.Last }

// IdleIn returns the idle ranges that have one of the steps first..last. It leaves out those without heartbeats.
func (s *Summary) IdleIn(first, last int) []Idle {
	list := upTo(s.idle, last)
	if n := len(list); n > 0 && len(list[n-1].Rounds) == 0 {
		list = list[:n-1]
	}
	return list[sort.Search(len(list), func(i int) bool { return list[i].Last >= first }):]
}

// addIdle adds a step to the idle ranges, if it is idle. work belongs to the node of the step.
func (s *Summary) addIdle(step, before *view.Step, work *nodeWork) {
	if !isIdle(step, work) || isInterrupted(step, before) {
		return
	}
	switch n := len(s.idle); {
	case n > 0 && s.idle[n-1].Last == step.Step-1:
	case n > 0 && len(s.idle[n-1].Rounds) == 0:
		s.idle[n-1] = Idle{First: step.Step}
	default:
		s.idle = append(s.idle, Idle{First: step.Step})
	}
	idle := &s.idle[len(s.idle)-1]
	idle.Last = step.Step
	for i := range step.Events {
		switch e := &step.Events[i]; {
		case e.Kind == view.Lost && idle.firstLoss == 0:
			idle.firstLoss = step.Step
		case !work.counted && slices.ContainsFunc(e.SentMessages(), isHeartbeat):
			idle.Rounds, work.counted = append(idle.Rounds, step.Step), true
		}
	}
}

func isHeartbeat(m *view.Message) bool { return m.Type == raftpb.MsgHeartbeat }

func isIdle(step *view.Step, work *nodeWork) bool {
	if worksOnReady(step) && !work.onlyHeartbeats {
		return false
	}
	for i := range step.Events {
		if !isRoutine(step, &step.Events[i]) {
			return false
		}
	}
	return len(step.Events) > 0
}

// isRoutine reports whether an idle cluster has such an event again and again.
func isRoutine(step *view.Step, e *view.Event) bool {
	switch e.Kind {
	case view.Ticked, view.TickMissed, view.Advanced, view.Raft, view.RanStatement:
		return true
	case view.Unreachable:
		return step.Kind.IsWork()
	case view.Took, view.Sent, view.SavedWAL:
		rd := e.Ready()
		return rd != nil && rd.OnlyHeartbeats()
	case view.Arrived, view.Delivered, view.Lost:
		m := e.Message()
		return m.IsPlainHeartbeat()
	}
	return false
}

// isInterrupted reports whether something may have happened unseen between two steps.
func isInterrupted(step, before *view.Step) bool {
	hasUnobserved := func(s *view.Step) bool { return slices.ContainsFunc(s.Nodes, (*view.Node).Unobserved) }
	return time.Duration(step.Time()-before.Time()) >= time.Second || hasUnobserved(step) != hasUnobserved(before)
}

// forgetIdle removes the idle steps before step oldest.
func (s *Summary) forgetIdle(oldest int) {
	s.idle = slices.DeleteFunc(s.idle, func(i Idle) bool { return i.Last < oldest })
	if len(s.idle) > 0 {
		s.idle[0] = s.idle[0].Within(oldest, s.steps)
	}
}
