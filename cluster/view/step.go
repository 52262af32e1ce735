package view

import (
	"fmt"
	"slices"

	"raftviz/cluster/say"
)

// Kind is the kind of a step.
type Kind uint8

// The kinds of steps.
const (
	KindStart     Kind = iota // a start or restart of a node; step 0 is the start of the cluster
	KindTick                  // one tick of one node's RawNode
	KindTake                  // a node took a Ready from raft (RawNode.Ready)
	KindStage                 // one stage of one Ready
	KindDeliver               // one message was given to its receiver's raft
	KindNetwork               // a message was dropped, duplicated or delayed, or a link changed
	KindRequest               // a client's request: put, get, read
	KindMember                // a request for a configuration change or a leadership transfer
	KindControl               // a user's action on a node: campaign, crash, timeout, snapshot
	KindNote                  // a note, or the result of a check of the history
	KindResponses             // raft got the responses of one of its node's storage threads
)

var kindNames = [...]string{"start", "tick", "take", "stage", "deliver", "network", "request", "member", "control", "note", "responses"}

func (k Kind) String() string { return kindNames[k] }

// IsWork reports whether a node works in a step of this kind: it takes a Ready, runs a stage, or gives raft a message or
// responses.
func (k Kind) IsWork() bool {
	return k == KindTake || k == KindStage || k == KindDeliver || k == KindResponses
}

// Step is one thing that happened, with the view after it. A Step is immutable.
type Step struct {
	// View is the cluster after the step. View.Step is the step's number.
	View
	// Command is the number of the command that caused the step, from 1. It is 0 at the start.
	Command int32
	Kind    Kind
	// Stage is the stage that ran, if Kind is KindStage.
	Stage Stage
	// Node is the node that the step happened on, 0 for the network.
	Node NodeID
	// Message is the message that was delivered, dropped, duplicated or delayed, else nil.
	Message *Message
	// Events are in the order in which they happened. The first one describes the step.
	Events []Event
}

// Refusal returns the event that says why raft refused the request of the step: a client's request, a change of the
// members, or a user's action. It returns nil if the step has no such request, or if raft accepted it.
func (s *Step) Refusal() *Event {
	i := slices.IndexFunc(s.Events, func(e Event) bool { return e.Kind == Refused })
	if i < 0 || s.Kind != KindRequest && s.Kind != KindMember && s.Kind != KindControl {
		return nil
	}
	return &s.Events[i]
}

// Origin says where a step of a recording comes from.
type Origin struct {
	// Time is the wall-clock time in nanoseconds since 1970 in UTC, 0 if it is unknown.
	Time int64
	// Source is the place in a file, nil for none.
	Source *Source
}

// Source is a place in a file.
type Source struct {
	// File is the path as the user wrote it.
	File string
	// Line is the number of the line, from 1. It is 0 in a file that has no lines.
	Line int
	// Offset is the position in the file in bytes.
	Offset int64
}

// String returns "gamma.log:100", or "0000.wal at byte 4096" for a file without lines.
func (s *Source) String() string {
	if s.Line == 0 {
		return fmt.Sprintf("%s at byte %d", say.UTF8(s.File), s.Offset)
	}
	return fmt.Sprintf("%s:%d", say.UTF8(s.File), s.Line)
}
