package readycause

import (
	"reflect"
	"slices"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file explains the calls that have added nothing to a Ready. The history does not keep these, so they are read from the
// events of their step.

// recentSteps limits the searches that a frame can start.
const recentSteps = 1024

// callsOfEvents has the function of raft that a node has called if it has an event of a kind.
var callsOfEvents = map[view.EventKind]string{
	view.Campaigned: "Campaign", view.TransferStarted: "TransferLeader", view.ToldToForget: "ForgetLeader",
	view.Unreachable: "ReportUnreachable", view.SnapshotReported: "ReportSnapshot", view.ConfigProposed: "ProposeConfChange",
	view.ConfigChanged: "ApplyConfChange", view.Took: "Ready", view.Advanced: "Advance",
}

// sayInputs names the node's calls into raft that the events of the step show, each kind once.
func (e *effect) sayInputs() (inputs []say.Sayer) {
	var named []string
	for i := range e.step.Events {
		ev := &e.step.Events[i]
		if ev.Node != e.now.ID {
			continue
		}
		if ev.Kind == view.Delivered {
			m := e.step.Message
			inputs = append(inputs, say.New("%v #%d from %v", m.Type, m.ID, m.From))
		} else if method := e.methodOf(ev); method != "" && !slices.Contains(named, method) {
			named, inputs = append(named, method), append(inputs, say.New("call of %s", method))
		}
	}
	return inputs
}

// methodOf returns the function of raft whose call an event shows, "" for none.
func (e *effect) methodOf(ev *view.Event) string {
	isProgram := e.now.Kind == view.SteppedProgram // it decides itself what it does with a request
	switch {
	case ev.Kind == view.Ticked && e.hasTicked():
		return "Tick"
	case ev.Kind == view.Proposed && !isProgram && ev.Request().Kind == view.ReadRequest:
		return "ReadIndex"
	case ev.Kind == view.Proposed && !isProgram:
		return "Propose"
	case ev.Kind == view.ConfigProposed && isProgram:
		return ""
	}
	return callsOfEvents[ev.Kind]
}

// hasTicked reports whether a tick has reached raft. That of a stalled node does not.
func (e *effect) hasTicked() bool {
	isTick := func(c raftcalls.Call) bool { return c.Method == raftcalls.Tick }
	return e.now.ElectionElapsed != e.was.ElectionElapsed || slices.ContainsFunc(e.calls, isTick)
}

// isFruitless reports whether the step has given raft an input, and that has added nothing to a Ready.
func (e *effect) isFruitless() bool {
	isOfReady := e.step.Kind.IsWork() && e.step.Kind != view.KindDeliver
	adds := func(c raftcalls.Call) bool { return c.Added != raftcalls.Added{} }
	return !isOfReady && !slices.ContainsFunc(e.calls, adds) && e.keepsWork() && len(e.sayInputs()) > 0
}

// keepsWork reports whether the node's state and its waiting Ready are as before. A node that omits Advance gets no Ready, so
// its calls do not tell what they have added.
func (e *effect) keepsWork() bool {
	keepsState := e.was.Term == e.now.Term && e.was.Commit == e.now.Commit && e.was.Log.Last() == e.now.Log.Last()
	return keepsState && reflect.DeepEqual(e.was.Waiting, e.now.Waiting)
}

// hasWork reports whether a Ready waits on a node, or is in progress.
func hasWork(n *view.Node) bool {
	waits := n.Waiting != nil || n.ReadyWaiting
	isInProgress := n.Ready != nil || n.BusyLane() != view.NoLane || n.HasResponses()
	return waits || isInProgress
}

// lastFruitless returns the node's last step if it is fruitless, and else nil.
func (f Finder) lastFruitless(id view.NodeID) *effect {
	if f.unobserved(id) != nil {
		return nil
	}
	for step := f.at; step > max(f.h.Oldest(), f.at-recentSteps); step-- {
		if f.h.Step(step).Node != id {
			continue
		}
		if e := effectOf(f.h, step, id); e != nil && e.isFruitless() {
			return e
		}
		break
	}
	return nil
}

// EndsWithoutReady reports whether the step has given a message or a request to the node's raft, and the node has no Ready
// after it. NoReady then explains that.
func (f Finder) EndsWithoutReady(id view.NodeID) bool {
	if f.h == nil {
		return false
	}
	s := f.h.Step(f.h.BeforeArrivals(f.at))
	n := s.View.Node(id)
	isInput := s.Node == id && s.Kind != view.KindTick
	isIdle := n != nil && !hasWork(n)
	return isInput && isIdle && f.lastFruitless(id) != nil
}

// NoReady returns a note if the node's last step has called raft, and that has added nothing to a Ready.
func (f Finder) NoReady(id view.NodeID) []Note {
	e := f.lastFruitless(id)
	if e == nil {
		return nil
	}
	step, input := e.step.Step, say.Join(e.sayInputs(), ", ")
	n := Note{Step: step, Heading: say.New("%s has led to no Ready on %v in step %d", input, id, step)}
	if hasWork(e.now) {
		n.Heading = say.New("%s has added nothing to a Ready of %v in step %d", input, id, step)
	}
	p := &Part{Step: step, Call: raftcalls.Call{Node: id}}
	n.Details = withoutNil(slices.Concat(sayReasons(f.h, p), sayLacks(f.h, p), []say.Sayer{e.sayTimer()}))
	if len(n.Details) == 0 {
		n.Details = e.quoteLog()
	}
	n.Details = withoutNil(append(n.Details, sayChanges(f.h, p)))
	return []Note{n}
}

// sayTimer has the timer that a tick has moved, or why raft ignores it. It is nil for another step or if the timer has run out.
func (e *effect) sayTimer() say.Sayer {
	switch n := e.now; {
	case e.step.Kind != view.KindTick:
	case n.Role == view.Leader && n.HeartbeatElapsed > 0:
		return say.New("its heartbeat timer is at %d, and runs out at %d", n.HeartbeatElapsed, e.step.Timing.Heartbeat)
	case n.Role == view.Leader || n.Unknown.Has(view.FactConfig):
	case !n.Config.IsVoter(n.ID): // see promotable in raft.go
		return say.New("raft ignores its election timer: it is no voter in its configuration, so it does not campaign")
	case n.AwaitsSnapshot():
		return say.New("raft ignores its election timer until it has applied its snapshot")
	case 0 < n.ElectionElapsed && n.ElectionElapsed < n.ElectionTimeout:
		return say.New("its election timer is at %d, and runs out at %d", n.ElectionElapsed, n.ElectionTimeout)
	}
	return nil
}
