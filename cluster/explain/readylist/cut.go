package readylist

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// cut is a Ready that its node has not finished.
type cut struct {
	number int
	// next is the first stage, or the line of a program, that has not run to its end. It is nil if unknown.
	next any
	// isInside is set if the node went down while it ran next.
	isInside bool
}

// findCuts returns the Readies that a node leaves unfinished when it goes down in a step, oldest first.
func findCuts(s, before *view.Step, id view.NodeID) (cuts []cut) {
	n := before.View.Node(id)
	if n == nil {
		return nil
	}
	ranStage := s.Kind == view.KindStage && s.Node == id
	switch rd := n.Ready; {
	case rd == nil || rd.IsStart():
	case n.Kind == view.RecordedProgram:
		cuts = append(cuts, cut{number: rd.Number})
	default:
		cuts = append(cuts, cut{rd.Number, n.NextStage(), ranStage && (rd.Foreign || s.Stage == n.Stage)})
	}
	if n.Threads != nil {
		cuts = append(cuts, findQueued(s, n, view.AppendLane)...)
		cuts = append(cuts, findQueued(s, n, view.ApplyLane)...)
	}
	if first := s.Events[0]; first.Kind == view.Took && first.Node == id {
		cuts = append(cuts, cut{number: int(first.Index)})
	}
	slices.SortStableFunc(cuts, func(a, b cut) int { return a.number - b.number })
	return slices.CompactFunc(cuts, func(a, b cut) bool { return a.number == b.number })
}

// findQueued returns a cut for each Ready in the queue of a storage thread.
func findQueued(s *view.Step, n *view.Node, lane view.Lane) (cuts []cut) {
	thread := n.Threads.Thread(lane)
	for i, rd := range thread.Queue {
		c := cut{number: rd.Number}
		if stages := rd.StagesIn(lane); i > 0 && len(stages) > 0 {
			c.next = stages[0]
		} else if i == 0 {
			c.next, c.isInside = thread.Stage, s.Node == n.ID && s.Stage == thread.Stage
		}
		cuts = append(cuts, c)
	}
	return cuts
}

func (c cut) say() *say.Text {
	switch {
	case c.next == nil:
		return say.New("Ready #%d is cut short", c.number)
	case c.isInside:
		return say.New("Ready #%d is cut short in %v", c.number, c.next)
	}
	return say.New("Ready #%d is cut short before %v", c.number, c.next)
}
