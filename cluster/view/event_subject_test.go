package view

import (
	"reflect"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
)

// A run keeps millions of events.
func TestAnEventKeepsItsSize(t *testing.T) {
	if size := reflect.TypeFor[Event]().Size(); size > 72 {
		t.Errorf("an event has %d bytes, want at most 72", size)
	}
}

// The first value of Role, Timer and Start is 0, which an event without such a subject must not seem to have.
func TestEachMethodReadsOnlyItsOwnSubject(t *testing.T) {
	cases := map[string]struct {
		event Event
		has   func(*Event) bool
	}{
		"message":   {Event{Kind: Delivered}.About(&Message{}), func(e *Event) bool { return e.Message() != nil }},
		"Ready":     {Event{Kind: Took}.About(&Ready{}), func(e *Event) bool { return e.Ready() != nil }},
		"entry":     {Event{Kind: Applied}.About(&raftpb.Entry{}), func(e *Event) bool { return e.Entry() != nil }},
		"request":   {Event{Kind: Proposed}.About(&Request{}), func(e *Event) bool { return e.Request() != nil }},
		"violation": {Event{Kind: Violated}.About(&Violation{}), func(e *Event) bool { return e.Violation() != nil }},
		"rejection": {Event{Kind: Rejected}.About(&Rejection{}), func(e *Event) bool { return e.Rejection() != nil }},
		"panic":     {Event{Kind: Stopped}.About(&Source{}), func(e *Event) bool { return e.PanicSource() != nil }},
		"loss":      {Event{Kind: Crashed}.About(say.New("x")), func(e *Event) bool { return e.Loss() != nil }},
		"read":      {Event{Kind: ReadIndexed}.About(say.New("x")), func(e *Event) bool { return e.Kind == ReadIndexed && e.ReadContext() == "x" }},
		"stage":     {Event{Kind: Armed}.About(SaveSnapshot), func(e *Event) bool { return e.Stage() != NoStage }},
		"lane":      {Event{Kind: Queued}.About(RaftLane), func(e *Event) bool { return e.Lane() != NoLane }},
		"rule":      {Event{Kind: Omitted}.About(rule.SendBeforeSave), func(e *Event) bool { return e.Rule() != rule.None }},
		"role":      {Event{Kind: RoleChanged}.About(Follower), func(e *Event) bool { return e.Became(Follower) }},
		"timer":     {Event{Kind: Ticked}.About(ElectionTimer), func(e *Event) bool { return e.IsTickOf(ElectionTimer) }},
		"start":     {Event{Kind: Started}.About(StartEmpty), func(e *Event) bool { return e.StartedAs(StartEmpty) }},
	}
	for asked, reader := range cases {
		if reader.has(&Event{Kind: Noted}) {
			t.Errorf("an event without a subject has a %s", asked)
		}
		for name, c := range cases {
			if got := reader.has(&c.event); got != (name == asked) {
				t.Errorf("an event about a %s has a %s: %v", name, asked, got)
			}
		}
	}
}

func TestAnEventIsCompleteOnlyWithTheSubjectOfItsKind(t *testing.T) {
	for name, tt := range map[string]struct {
		event Event
		want  bool
	}{
		"the right subject":  {Event{Kind: Delivered}.About(&Message{}), true},
		"another type":       {Event{Kind: Delivered}.About(&Ready{}), false},
		"a missing subject":  {Event{Kind: Delivered}, false},
		"a kind without one": {Event{Kind: Noted}, true},
		"a surplus subject":  {Event{Kind: Noted}.About(Leader), false},
	} {
		if got := tt.event.Complete(); got != tt.want {
			t.Errorf("%s: Complete returns %v", name, got)
		}
	}
}

func TestANumberMeansNothingInAnotherKindOfEvent(t *testing.T) {
	for kind, number := range map[EventKind]func(*Event) int{
		SavedWAL: (*Event).EntryCount, Overwrote: (*Event).RemovedEntryCount, Sent: (*Event).MessageCount,
		Duplicated: (*Event).CopyID, Delayed: (*Event).DueTick, Ticked: (*Event).TimeoutTicks, VoteIgnored: (*Event).LeaseTicks,
		Abandoned: (*Event).HTTPStatus, RanStatement: (*Event).Line, Recovered: (*Event).BootstrapPeerCount,
	} {
		own, other := Event{Kind: kind, Count: 7, Bytes: 7}, Event{Kind: SavedSnapshot, Count: 7, Bytes: 7}
		if number(&own) != 7 || number(&other) != 0 {
			t.Errorf("the number of %v is %d, and %d in another kind; want 7 and 0", kind, number(&own), number(&other))
		}
	}
}
