package view

import (
	"reflect"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
)

// This file sets and reads the subject of an event. The comment of each kind names its subject.

// Subject lists the types that the subject of an event can have.
type Subject interface {
	*Message | *Ready | *raftpb.Entry | *Request | *Violation | *Rejection | *Source | *say.Text |
		Role | Stage | Timer | Start | Lane | rule.Rule
}

// SetSubject sets the subject of the event. It must not be a nil pointer.
func (e *Event) SetSubject[S Subject](subject S) { e.subject = subject }

// About returns the event with a subject. See SetSubject.
func (e Event) About[S Subject](subject S) Event {
	e.subject = subject
	return e
}

// Message returns the message that the event is about, nil for none.
func (e *Event) Message() *Message { return subjectOf[*Message](e) }

// Ready returns the Ready that the event is about, nil for none.
func (e *Event) Ready() *Ready { return subjectOf[*Ready](e) }

// Entry returns the log entry that the event is about, nil for none.
func (e *Event) Entry() *raftpb.Entry { return subjectOf[*raftpb.Entry](e) }

// Request returns the client's request that the event is about, nil for none.
func (e *Event) Request() *Request { return subjectOf[*Request](e) }

// Violation returns the violation of a Violated event, nil for another kind.
func (e *Event) Violation() *Violation { return subjectOf[*Violation](e) }

// Rejection returns the cause of a Rejected event, nil for another kind.
func (e *Event) Rejection() *Rejection { return subjectOf[*Rejection](e) }

// PanicSource returns the line in which a stepped program has panicked, nil if the event names none.
func (e *Event) PanicSource() *Source { return subjectOf[*Source](e) }

// Loss says which data a Crashed event has lost. It is nil for another kind.
func (e *Event) Loss() *say.Text {
	if e.Kind != Crashed {
		return nil
	}
	return subjectOf[*say.Text](e)
}

// Stage returns the stage that the event is about, NoStage for none.
func (e *Event) Stage() Stage { return subjectOf[Stage](e) }

// Lane returns the lane that the event is about, NoLane for none.
func (e *Event) Lane() Lane { return subjectOf[Lane](e) }

// Rule returns the rule that the event is about, rule.None for none.
func (e *Event) Rule() rule.Rule { return subjectOf[rule.Rule](e) }

// Role returns the new role. The event must be a RoleChanged event; use Became if it can be another one.
func (e *Event) Role() Role { return e.subject.(Role) }

// Became reports whether the event gives its node this role.
func (e *Event) Became(role Role) bool { return e.subject == role }

// IsTickOf reports whether the event is a tick of this timer.
func (e *Event) IsTickOf(timer Timer) bool { return e.subject == timer }

// StartedAs reports whether the event is a start of this kind.
func (e *Event) StartedAs(how Start) bool { return e.subject == how }

func subjectOf[S Subject](e *Event) S {
	subject, _ := e.subject.(S)
	return subject
}

// SubjectField returns the private field of the event, which can be set. It is only for code that copies whole steps by
// reflection. After setting it, check Complete.
func (e *Event) SubjectField() reflect.Value { return reflect.ValueOf(&e.subject).Elem() }

// Complete reports whether the event's subject has the type that its kind declares. A kind without one must have none.
func (e *Event) Complete() bool { return eventKinds[e.Kind].subject == reflect.TypeOf(e.subject) }

// These are the values of eventKind.subject.
var (
	noSubject        reflect.Type
	subjectMessage   = reflect.TypeFor[*Message]()
	subjectReady     = reflect.TypeFor[*Ready]()
	subjectEntry     = reflect.TypeFor[*raftpb.Entry]()
	subjectRequest   = reflect.TypeFor[*Request]()
	subjectViolation = reflect.TypeFor[*Violation]()
	subjectRole      = reflect.TypeFor[Role]()
	subjectStage     = reflect.TypeFor[Stage]()
	subjectTimer     = reflect.TypeFor[Timer]()
	subjectRule      = reflect.TypeFor[rule.Rule]()
	subjectStart     = reflect.TypeFor[Start]()
	subjectLane      = reflect.TypeFor[Lane]()
	subjectRejection = reflect.TypeFor[*Rejection]()
	subjectText      = reflect.TypeFor[*say.Text]()
)
