package forecast

import (
	"cmp"
	"slices"

	"raftviz/cluster/internal/entryfate"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file chooses the events of a replay that the rows "next" and "then" tell.

// maxEvents is the number of events in a row.
const maxEvents = 3

// rank is a kind of event. A row prefers the earlier kinds.
type rank uint8

const (
	violation rank = iota
	goalReached
	entryLost
	stop
	election
	stepDown
	overwrite
	abortedTransfer
	endOfStall
)

// event is something that has happened in a step of a replay, some ticks after the question.
type event struct {
	rank rank
	// node is 0 for a kind of which a row tells only one.
	node        view.NodeID
	step, ticks int
	text        *say.Text
}

func fateOf(p raftlog.Position, v *view.View) entryfate.Fate {
	return v.FateOf(p.Term, p.Index, nil).Fate
}

// eventOf returns what a row would tell of an event of the lab. Its text is nil for nothing. before is the view before the
// step, and watched the entry whose fate matters.
func eventOf(e *view.Event, before *view.View, s *view.Step, watched raftlog.Position) event {
	told := func(r rank, text *say.Text) event { return event{rank: r, node: e.Node, text: text} }
	switch {
	case e.Kind == view.Violated:
		return event{rank: violation, text: say.New("the property %v is violated", e.Violation().Property)}
	case e.Kind == view.Crashed || e.Kind == view.Stopped:
		return told(stop, sayStop(e, before.Node(e.Node)))
	case e.Became(view.Leader):
		return event{rank: election, text: say.New("%v is elected", e.Node)}
	case e.Kind == view.SteppedDown:
		return event{rank: stepDown, text: sayStepDown(e, s)}
	case e.Kind == view.Overwrote && watched == raftlog.At(e.Entry().Term, e.Index):
		return told(overwrite, say.New("%v overwrites %d/%d", e.Node, watched.Term, watched.Index))
	case e.Kind == view.TransferAborted:
		return told(abortedTransfer, say.New("%v aborts its transfer to %v", e.Node, e.Peer))
	case e.Kind == view.LaneResumed, e.Kind == view.Ticked && e.EndsStall():
		return told(endOfStall, say.New("a stall of %v ends", e.Node))
	}
	return event{}
}

// sayStop says how a node goes down, nil if a command does it. n is the node before that.
func sayStop(e *view.Event, n *view.Node) *say.Text {
	switch cause := e.StopCause(); {
	case cause == view.StoppedByRemoval:
		return say.New("%v stops after its removal", e.Node)
	case cause == view.StoppedByFailure:
		return say.New("%v stops with an error", e.Node)
	case e.Kind == view.Crashed && n.CrashAt != view.NoStage:
		return say.New("%v crashes", e.Node)
	}
	return nil
}

func sayStepDown(e *view.Event, s *view.Step) *say.Text {
	switch {
	case e.Peer != 0:
		return say.New("%v steps down for the higher term of %v", e.Node, e.Peer)
	case s.Kind == view.KindTick:
		return say.New("%v steps down for lack of a quorum", e.Node)
	}
	return say.New("%v steps down", e.Node)
}

// choose returns the events that matter most, in their order. Of repeated events it takes the first, except that it takes the
// last election and the last reaching of the goal if the replay has a good end: those have lasted.
func choose(all []event, endsWell bool) (chosen []event) {
	for _, e := range all {
		i := slices.IndexFunc(chosen, func(other event) bool { return other.rank == e.rank && other.node == e.node })
		switch {
		case e.rank == goalReached && !endsWell:
		case i < 0:
			chosen = append(chosen, e)
		case endsWell && (e.rank == goalReached || e.rank == election):
			chosen[i] = e
		}
	}
	if slices.ContainsFunc(chosen, func(e event) bool { return e.rank == entryLost }) {
		chosen = slices.DeleteFunc(chosen, func(e event) bool { return e.rank == overwrite })
	}
	slices.SortStableFunc(chosen, func(a, b event) int { return cmp.Compare(a.rank, b.rank) })
	chosen = chosen[:min(len(chosen), maxEvents)]
	slices.SortFunc(chosen, func(a, b event) int { return slices.Index(all, a) - slices.Index(all, b) })
	return chosen
}

// tell returns one clause for each tick that has events.
func tell(events []event) (clauses []*say.Text) {
	for len(events) > 0 {
		ticks, count := events[0].ticks, 1
		for count < len(events) && events[count].ticks == ticks {
			count++
		}
		texts := say.Each(events[:count], func(e event) *say.Text { return e.text })
		what := texts[count-1]
		if count > 1 {
			what = say.New("%s, and %s", say.Join(texts[:count-1], ", "), what)
		}
		clauses, events = append(clauses, sayWhen(what, ticks)), events[count:]
	}
	return clauses
}

func sayWhen(what *say.Text, ticks int) *say.Text {
	if ticks == 0 {
		return say.New("in this tick, %s", what)
	}
	return say.New("after %d ticks, %s", ticks, what)
}

// sayRole says what a node does in the last view of a replay, nil if it does not run. then is the view of the question.
func sayRole(then, v *view.View, id view.NodeID) *say.Text {
	switch n := v.Node(id); {
	case n == nil || !n.Up:
		return nil
	case n.Role == view.Leader:
		return sayLead(then, v, n)
	case n.Role == view.Candidate:
		return say.New("%v is a candidate at term %d", id, n.Term)
	case n.Role == view.PreCandidate:
		return say.New("%v is a pre-candidate at term %d", id, n.Term)
	case n.Lead == 0:
		return say.New("%v knows no leader", id)
	case v.Obstacle(n.Lead, id).Lasting():
		return say.New("%v gets no messages from its leader %v", id, n.Lead)
	case v.Obstacle(id, n.Lead).Lasting():
		return say.New("%v follows %v, which gets no answers from it", id, n.Lead)
	default:
		return say.New("%v takes %v for its leader, at term %d", id, n.Lead, n.Term)
	}
}

// sayLead is sayRole for a leader.
func sayLead(then, v *view.View, l *view.Node) *say.Text {
	text := say.New("%v is the leader of term %d", l.ID, l.Term)
	if was := then.Node(l.ID); was != nil && was.Up && was.Role == view.Leader && was.Term == l.Term {
		text = say.New("%v still leads term %d", l.ID, l.Term)
	}
	if !l.Config.Majority(func(id view.NodeID) bool { return !v.Exchange(l.ID, id).Exists() }) {
		return say.New("%s, without a quorum", text)
	}
	return text
}
