package trace

import (
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// tracer follows a request through the steps. It has what puts and reads share: the client, and the messages between
// the client's node and the leader.
type tracer struct {
	h     *history.Kept
	story *Story
	// last is the last step to read.
	last  int
	kind  kind
	route route
	// answered is set when the client has its answer. ended is set when it will get none.
	answered, ended bool
	// hasLate204 is set when a program has answered a put that has hung, before its commit.
	hasLate204 bool
	// acknowledged is the step of an answer for which the client has waited, 0 for none.
	acknowledged int
	// ignoredBy has the nodes of the calls of tellIgnored.
	ignoredBy []view.NodeID
}

// kind has what differs between puts and reads.
type kind interface {
	// carries reports whether a message takes the request to a leader, or its result back.
	carries(m *view.Message) bool
	// received handles a step in which raft has accepted the request from the client, or the message m that carries it.
	// m is nil in the first case. n is the node after the step.
	received(step int, n *view.Node, m *view.Message, events []view.Event)
	// event handles each event.
	event(step int, e *view.Event)
	// outcome says what has become of the request in the last step.
	outcome(v *view.View) *say.Text
}

// tell adds a moment to the story, after the others of its step. It ignores duplicates, because two events of a step can
// lead to the same text.
func (t *tracer) tell(step int, format string, args ...any) {
	text, moments := say.New(format, args...), t.story.Moments
	at := len(moments)
	for at > 0 && moments[at-1].Step > step {
		at--
	}
	brief := say.Printer{Brief: true}
	if !slices.ContainsFunc(moments, func(m Moment) bool { return m.Step == step && m.Text.In(brief) == text.In(brief) }) {
		v := &t.h.Step(step).View
		t.story.Moments, t.story.HasTicks = slices.Insert(moments, at, Moment{step, text, v.Tick}), !v.IsRecorded()
	}
}

// tellIgnored tells an Ignored event about a message that raft repeats. It tells only the first one of each node.
func (t *tracer) tellIgnored(step int, e *view.Event) {
	if !slices.Contains(t.ignoredBy, e.Node) {
		t.ignoredBy = append(t.ignoredBy, e.Node)
		t.tell(step, "%s", e)
	}
}

// node returns a node as it was after a step, nil if there was none.
func (t *tracer) node(step int, id view.NodeID) *view.Node { return t.h.Step(step).View.Node(id) }

// waits reports whether the client still waits for an answer.
func (t *tracer) waits() bool { return !t.answered && !t.ended }

// step reads the events of a step. It reports whether to read the next step.
func (t *tracer) step(step int, events []view.Event) bool {
	for i := range events {
		e := &events[i]
		if r := e.Request(); r != nil && !t.isOfChange() {
			t.client(step, e, r, events)
		}
		t.follow(step, e, events)
		t.kind.event(step, e)
	}
	return step < t.last
}

// client handles an event whose subject is the request r.
func (t *tracer) client(step int, e *view.Event, r *view.Request, events []view.Event) {
	switch request := t.story.Request; {
	case r.ID != request.ID || r.Kind != request.Kind || r.Node != request.Node:
		// It is another request. Requests in other processes can have the same ID.
	case e.Kind == view.Proposed:
		t.asked(step, e.Node)
		isAccepted := t.receive(step, e.Node, nil, events)
		t.ended = !isAccepted && !t.story.OfProgram // a program can answer anyway
		if r.NoWait && !t.ended {
			t.answered = true
			t.tell(step, "%v answered 204, and did not wait for the commit", e.Node)
		}
	case r.NoWait, t.hasLate204:
		// The client learns nothing more.
	case e.Kind == view.Acknowledged && r.Kind == view.ReadRequest:
		t.answered, t.acknowledged = true, step
		t.tell(step, "answered by %v: %s", e.Node, r.Answer())
	case e.Kind == view.Acknowledged && t.story.OfProgram:
		t.answered, t.acknowledged = true, step
		t.tell(step, "acknowledged: %s", e.Reason)
	case e.Kind == view.Acknowledged:
		t.answered, t.acknowledged = true, step
		t.tell(step, "acknowledged: %v applied %d/%d", e.Node, e.Term, e.Index)
	case e.Kind == view.Answered, e.HTTPStatus() != 0: // a program's early 204, or its error
		t.ended, t.hasLate204 = true, e.Kind == view.Answered
		t.tell(step, "the client's %s", e.Reason)
	case e.Kind == view.Abandoned:
		t.ended = true
		t.tell(step, "the client gets no answer: %s", e.Reason)
	}
}

// asked handles the step in which the client asked a node.
func (t *tracer) asked(step int, id view.NodeID) {
	n := t.node(step, id)
	// The request can have made it fail, and minority-elect can have elected it after the request.
	if !n.Up || n.Role == view.Leader && n.Broken.Has(rule.MinorityElect) {
		n = t.node(step-1, id)
	}
	var state *say.Text
	switch {
	case n == nil || !n.Up: // a live node has gone down while the put waited in a batch
		t.tell(step, "the client asked %v", id)
		return
	case n.Role == view.Leader:
		state = say.New("which leads term %d", n.Term)
	case n.Lead != 0:
		state = say.New("which follows %v at term %d", n.Lead, n.Term)
	default:
		state = say.New("a %v that knows no leader at term %d", say.Word(n.Role.String()), n.Term)
	}
	t.tell(step, "the client asked %v, %s", id, state)
}

// receive handles a step in which a node got the request from the client, or in the message m. It reports whether the
// node has accepted it.
func (t *tracer) receive(step int, id view.NodeID, m *view.Message, events []view.Event) bool {
	for i := range events {
		switch e := &events[i]; {
		case e.Node != id:
		case e.Kind == view.Ignored, e.Kind == view.Refused && t.isOfChange():
			t.tell(step, "%s", e)
			return false
		case e.Kind == view.Refused && !e.ReplacedChange(): // a configuration change can be in the same message
			t.tell(step, "lost: %s", e.Reason)
			return false
		case e.Kind == view.Stopped:
			t.tell(step, "%s", e)
			return false
		}
	}
	t.kind.received(step, t.node(step, id), m, events)
	return true
}

// wentDown reports whether an event ends the process of its node.
func wentDown(e *view.Event) bool {
	return e.Kind == view.Crashed || e.Kind == view.Stopped || e.Kind == view.Ended
}
