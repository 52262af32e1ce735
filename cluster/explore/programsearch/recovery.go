package programsearch

import (
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file decides whether a user's program recovers from its faults. A tick of three processes takes some 50 steps, so the
// wait ends early if more time cannot help.

const (
	caughtUp     = "caughtUp"
	caughtUpLine = "until " + caughtUp
)

// The limits of the wait, in election timeouts.
const (
	// steadyTimeouts applies to one leader. Each of its heartbeats lets it send what a member lacks.
	steadyTimeouts = 3
	// gapTimeouts applies while the transports lose messages, which elections do not change.
	gapTimeouts = 5
)

// leaderGapHeartbeats applies while the leader's own messages are lost. The member can later campaign, and so hide the mistake.
const leaderGapHeartbeats = 5

// maxWaitSteps ends a wait in which the nodes answer each other for ever.
const maxWaitSteps = 30_000

// recoveryWait runs the line caughtUpLine.
type recoveryWait struct {
	// ticks is the time that it has taken. isInVain is set if a correct program would have caught up.
	ticks    int
	isInVain bool
}

// errGivenUp is the error of a wait that has ended before the members have caught up.
var errGivenUp = errors.New("the members have not caught up")

// run waits until the members have caught up. It also ends when a node stops, or when a fault is left.
func (w *recoveryWait) run(l *cluster.Lab) error {
	begin, election := l.View(), l.Settings().Election
	steadySince, term := begin.Tick, begin.Term()
	return act.Until(l.Sim, func(v *view.View) (bool, error) {
		if v.CaughtUp() {
			return true, nil
		}
		if v.Leader() == 0 || v.Term() != term || hasLateMessage(v) {
			steadySince, term = v.Tick, v.Term()
		}
		w.ticks = v.Tick - begin.Tick
		isAtRest := len(v.Messages) == 0 && v.Timing.Ticked == 0 && !slices.ContainsFunc(v.Nodes, hasWork)
		switch {
		case failedNode(l, v) != nil, v.Step-begin.Step > maxWaitSteps, isAtRest && !hasNoFault(l, v):
			return false, errGivenUp
		case isAtRest:
			w.isInVain = w.isLongEnough(l, v.Tick-steadySince)
		}
		if w.isInVain {
			return false, errGivenUp
		}
		return false, nil
	}, 2*engine.RecoveryTimeouts*election)
}

// isLongEnough reports whether a correct program would have caught up. The present leader has led for steadyTicks.
func (w *recoveryWait) isLongEnough(l *cluster.Lab, steadyTicks int) bool {
	election := l.Settings().Election
	switch {
	case steadyTicks >= steadyTimeouts*election, w.ticks >= engine.RecoveryTimeouts*election:
		return true
	case steadyTicks >= leaderGapHeartbeats*l.Settings().Heartbeat && lastGap(l, 1, l.View().Leader()) != nil:
		return true
	}
	return w.ticks >= gapTimeouts*election && lastGap(l, 2*election, 0) != nil
}

func hasWork(n *view.Node) bool {
	return nodefacts.Halt(n) == nil && (n.Ready != nil || n.ReadyWaiting)
}

func hasLateMessage(v *view.View) bool {
	return slices.ContainsFunc(v.Messages, func(m view.InFlight) bool { return int(m.Due) > v.Tick })
}

// downMembers returns the members that do not run in a view of a lab, also those that have never started. The running nodes
// need not know the members, so a node counts until the steps show its removal.
func downMembers(l *cluster.Lab, v *view.View) []view.NodeID {
	past := whycause.At(l.Kept(), v.Step)
	down := v.Where(func(n *view.Node) bool { return !n.Up && !n.Removed && !past.IsUnwanted(n) })
	for _, id := range engine.NewestMembers(v).Voters {
		if n := v.Node(id); (n == nil || !n.Up) && !slices.Contains(down, id) {
			down = append(down, id)
		}
	}
	return down
}

// formerMembers returns the nodes that still run after their removal. Raft lets them disturb the others.
func formerMembers(v *view.View) []view.NodeID {
	members := engine.NewestMembers(v)
	return v.Where(func(n *view.Node) bool { return n.Up && !members.Has(n.ID) && (n.Removed || n.Config.Has(n.ID)) })
}

// hasNoFault reports whether Raft promises that the cluster recovers from a view of a lab.
func hasNoFault(l *cluster.Lab, v *view.View) bool {
	return !v.Links.IsDisturbed() && len(downMembers(l, v)) == 0 && len(formerMembers(v)) == 0 && !engine.QuorumLost(v)
}

// isHealthy reports whether a request must succeed now.
func isHealthy(l *cluster.Lab) bool {
	v := l.View()
	return v.CaughtUp() && !hasLateMessage(v) && hasNoFault(l, v)
}

// lastGap returns why the transports have lost a message between two members in the last ticks, nil if they have lost none.
// There must have been no fault in that time. If sender is not 0, only its messages count.
func lastGap(l *cluster.Lab, ticks int, sender view.NodeID) *say.Text {
	now := l.View()
	members := engine.NewestMembers(now)
	for step := now.Step; step > 0 && l.Step(step).Tick > now.Tick-ticks; step-- {
		for _, e := range l.Step(step).Events {
			m := e.Message()
			isAmongMembers := m != nil && members.Has(m.From) && members.Has(m.To)
			if e.Kind == view.Lost && isAmongMembers && (sender == 0 || m.From == sender) {
				return e.Reason
			}
		}
	}
	return nil
}
