package view

import "slices"

// This file reads the numbers in Event.Count and Event.Bytes by their meaning. Each method returns 0 for an event of
// another kind. The codes in Count are in event_facts.go.

// EntryCount returns the number of entries that the event has saved, appended, applied, skipped or asked for, or that a
// Deviated event concerns.
func (e *Event) EntryCount() int {
	return e.countOf(SavedWAL, AppendedStorage, Published, Overtaken, SkippedApplied, Filled, Deviated)
}

// RemovedEntryCount returns the number of entries that an Overwrote event has removed after the overwritten one.
func (e *Event) RemovedEntryCount() int { return e.countOf(Overwrote) }

// MessageCount returns the number of messages of a Sent event.
func (e *Event) MessageCount() int { return e.countOf(Sent) }

// CopyID returns the ID of the new message of a Duplicated event.
func (e *Event) CopyID() int { return e.countOf(Duplicated) }

// DueTick returns the tick at which the message of a Delayed event is due.
func (e *Event) DueTick() int { return e.countOf(Delayed) }

// TimerTicks returns the ticks that the timer of a Ticked event has counted.
func (e *Event) TimerTicks() int { return e.countOf(Ticked) }

// TimeoutTicks returns the timeout of the timer of a Ticked event. It is 0 in a recording.
func (e *Event) TimeoutTicks() int {
	if e.Kind != Ticked {
		return 0
	}
	return int(e.Bytes)
}

// LeaseTicks returns the rest of the lease for which a node has ignored a request for its vote. It is 0 if the node leads.
func (e *Event) LeaseTicks() int { return e.countOf(VoteIgnored) }

// ReadNumber returns the number with which heartbeats name the read of the event. See Message.ReadNumber.
func (e *Event) ReadNumber() uint64 {
	return uint64(e.countOf(ReadPostponed, ReadIndexed, ReadConfirmed))
}

// HTTPStatus returns the error status with which a user's program has ended the request of an Abandoned event, 0 for none.
func (e *Event) HTTPStatus() int { return e.countOf(Abandoned) }

// Line returns the line of the statement of a RanStatement event.
func (e *Event) Line() int { return e.countOf(RanStatement) }

// BootstrapPeerCount returns the number of members with which the stage start-node has bootstrapped a cluster.
func (e *Event) BootstrapPeerCount() int { return e.countOf(Recovered) }

func (e *Event) countOf(kinds ...EventKind) int {
	if !slices.Contains(kinds, e.Kind) {
		return 0
	}
	return int(e.Count)
}
